// Locators and actions shared by the browser tests. Most find controls by the names that users see.

import { playToStop, playUntilLasting, settled } from "./playback.js";
import { expect } from "./playground.js";

/**
 * Opens the page and waits until the run reaches the position given in the URL.
 * @param {import("@playwright/test").Page} page
 * @param {string} [hash]
 */
export async function open(page, hash = "") {
  await page.goto(`./${hash}`);
  await settled(page);
}

/**
 * Follows a link without reloading the page, and waits until it has opened. The URL changes at once, while the
 * previous run is still on screen.
 * @param {import("@playwright/test").Page} page
 * @param {string} hash
 */
export async function follow(page, hash) {
  await page.evaluate((hash) => (location.hash = hash), hash);
  await settled(page);
}

/** Opens the sandbox with three servers and one client. */
export const openSandbox = (page) => open(page, SMALL_CLUSTER);
export const SMALL_CLUSTER = `#text=${encodeURIComponent("consensus 1\nprotocol raft\nseed 10\noption no-op off\n")}`;

/** The maximum number of moments to step through while waiting for something. */
const MAX_MOMENTS = 200;

/** The breadcrumb in the top bar. */
export const breadcrumb = (page) => page.getByRole("navigation", { name: "Breadcrumb" });
export const clock = (page) => page.locator("playground-track .clock");
export const playhead = (page) => page.getByRole("slider", { name: /^Playhead/ }).first();
export const bar = (page) => page.locator("playground-story");
export const caption = (page) => bar(page).locator(".text");
/** The button that advances the story. */
export const storyButton = (page) => bar(page).locator(".go");
export const step = (page) => page.getByLabel("Story step").locator("option:checked");
export const server = (page, name) => page.getByRole("button", { name: new RegExp(`^${name} `) });
export const servers = (page) => page.getByRole("button", { name: /^n\d+ / });
export const leaders = (page) => page.getByRole("button", { name: /^n\d+ (stale |.*, )?leader[,.]/ });
export const client = (page, status) =>
  page.getByRole("button", { name: new RegExp(`^client (c1 )?.*${status}`) });
/** A rule's line on the sheet. */
export const ruleLine = (page, rule) => page.locator(`playground-sheet [data-rule="${rule}"]`);
/** The switches below the question of a rule's story. */
export const ruleSwitch = (page, options) =>
  page.getByRole("region", { name: "Question" }).getByRole("switch", options);
export const menuItem = (page, name) =>
  page
    .getByRole("menuitem", { name })
    .or(page.getByRole("menuitemradio", { name }))
    .or(page.getByRole("menuitemcheckbox", { name }));
export const playbackButton = (page, name) =>
  page.getByRole("group", { name: "Playback" }).getByRole("button", { name });

/**
 * Plays until the story's button shows a label.
 * @param {string | RegExp} label
 */
export function playToOffer(scope, label) {
  const exactly = typeof label === "string" ? new RegExp(`^${label}$`) : label;
  return playUntilLasting(scope, storyButton(scope), exactly);
}

/** Clicks the story's button. It ignores a click just after its label has changed, so the page must settle first. */
export async function proceed(scope) {
  await settled(scope);
  await storyButton(scope).click();
}

/** Plays until the story's button shows a label, and clicks it. */
export async function playAndPress(scope, label) {
  await playToOffer(scope, label);
  await storyButton(scope).click();
}

/** Steps through a story until its button shows a label. */
export async function stepToOffer(scope, label) {
  await playToStop(scope);
  while ((await storyButton(scope).innerText()).trim() !== label) {
    await expect(storyButton(scope), `the way to “${label}”`).toHaveText(
      /^\s*(Next|Switch the rules? on)\s*$/,
    );
    await proceed(scope);
    await playToStop(scope);
  }
}

/** Opens the page paused at the start of the run. */
export async function openAtStart(page, hash = "") {
  await open(page, hash);
  await halt(page);
  await page.evaluate(() => document.querySelector("consensus-app").player.seek(0));
  await settled(page);
}

/** Pauses, then steps until the locator is visible. Stepping reaches the same moment on every machine. */
export async function stepUntilVisible(page, shown) {
  await halt(page);
  for (let n = 0; n < MAX_MOMENTS && !(await shown.isVisible()); n += 1) {
    await page.evaluate(() => document.querySelector("consensus-app").player.move((cursor) => cursor.next()));
    await settled(page);
  }
  await expect(shown).toBeVisible();
}

/** Steps until there is a leader, and returns its name. */
export async function stepUntilLeader(page) {
  await halt(page);
  await page.evaluate(async (most) => {
    const { player } = document.querySelector("consensus-app");
    const hasLeader = () => player.frame?.nodes.some(({ up, role }) => up && role === "Leader");
    for (let n = 0; n < most && !hasLeader(); n += 1) await player.move((cursor) => cursor.next());
  }, MAX_MOMENTS);
  await settled(page);
  await expect(leaders(page)).toBeVisible();
  return (await leaders(page).getAttribute("aria-label")).slice(0, 2);
}

/** The header's button for the current view's options, which also shows how many rules are off. */
export const optionsButton = (page) => page.locator("header .cluster:visible");

/**
 * Opens the first story of the given protocol.
 * @param {string} label
 */
export async function openFirstStory(page, label) {
  await page.evaluate((key) => document.querySelector("consensus-app").page.enter(key), label.toLowerCase());
}

/** Takes the current run into the sandbox, unless it's already there. */
export async function toSandbox(page) {
  await settled(page);
  if (await page.locator(".sandbox").isVisible()) return;
  const button = page.getByRole("button", { name: "Open in Sandbox" });
  // Short windows and the first visit hide the button.
  if (await button.isVisible()) await button.click();
  else await page.evaluate(() => void document.querySelector("consensus-app").page.sandbox.reveal());
  await settled(page);
}

/** Chooses an item from the sandbox's Tools menu. */
export async function useTool(page, name) {
  await toSandbox(page);
  await page.getByRole("button", { name: /^More tabs/ }).click();
  await menuItem(page, "Tools…").click();
  await menuItem(page, name).click();
}

/** Chooses an item from the menu at the end of the time bar, after any submenus that lead to it. */
export async function chooseOption(page, ...names) {
  await page.getByTitle("Options", { exact: true }).click();
  for (const name of names) await menuItem(page, name).click();
  await settled(page);
}

/** Chooses a protocol, a number of servers or another item from the menu that starts a new cluster. */
export async function chooseCluster(page, name) {
  await page.getByRole("button", { name: /\d+ servers?$/ }).click();
  await menuItem(page, new RegExp(`^${name}$`)).click();
  await settled(page);
}

/** Switches to the side-by-side comparison. */
export async function compareProtocols(page) {
  await page.evaluate(() => void document.querySelector("consensus-app").page.modes.open("comparison"));
  await settled(page);
}

/** Opens one of the sandbox's tabs. */
export async function openSandboxTab(page, name) {
  await toSandbox(page);
  await expect(page.locator(".sandbox")).toBeVisible();
  const panel = page.locator("playground-panel");
  const tab = panel.getByRole("tab", { name });
  if (await tab.isVisible()) await tab.click();
  else {
    await panel.getByRole("button", { name: /^More tabs/ }).click();
    await menuItem(page, name).click();
  }
  await settled(page);
}

/** Opens the scenario editor. */
export const openEditor = (page) => openSandboxTab(page, "Scenario");

/** Returns the names of the invariants that are violated at the current position. */
export const violatedInvariants = (page) =>
  page.evaluate(() =>
    document.querySelector("consensus-app").player.frame?.checks.broken.map(({ name }) => name),
  );

/** Presses a section's link, Help or the theme switch in the header, opening its menu first on a phone. */
export async function chooseInHeader(page, name) {
  const header = page.getByRole("banner");
  const menu = header.getByRole("button", { name: "Menu" });
  if (await menu.isVisible()) await menu.click();
  await header.getByRole("link", { name, exact: true }).or(header.getByRole("button", { name })).click();
}

/** Chooses an item from the header's menu for the current view. */
export async function chooseInMenu(page, name) {
  await optionsButton(page).click();
  await page.getByRole("group", { name: "Options" }).getByRole("button", { name }).click();
}

/** Starts presenting, from the Share dialog. */
export async function present(page) {
  await (await share(page, "More")).getByRole("button", { name: "Present" }).click();
}

/** Opens the Share dialog, presses some of its buttons in turn, and returns it. */
export async function share(page, ...buttons) {
  await page.getByRole("button", { name: "Share" }).click();
  const dialog = page.getByRole("dialog", { name: "Share", exact: true });
  for (const name of buttons) await dialog.getByRole("button", { name, exact: true }).click();
  return dialog;
}

/**
 * Starts a new run in the sandbox, with the current protocol and the given number of servers.
 * @param {number | string} count
 */
export async function setServers(page, count) {
  await settled(page);
  await page.keyboard.press("Shift"); // the page leaves its address alone until the user has acted
  await page.evaluate((count) => {
    const app = document.querySelector("consensus-app");
    return app.openText(
      `consensus 1
protocol ${app.player.info.protocol.key}
servers ${count}
`,
      true,
    );
  }, count);
}

/** Resumes playback. */
export async function play(page) {
  await playbackButton(page, /^Play/).click();
}

/** Pauses playback until `play` is called. */
export async function halt(page) {
  await settled(page);
  // Not every screen has a pause button.
  await page.evaluate(async () => {
    const { player, page } = document.querySelector("consensus-app");
    page.firstScreen.end();
    player.pause();
  });
  await settled(page);
}

/** Returns the run's current time in microseconds. */
export const currentTime = (page) => page.evaluate(() => document.querySelector("consensus-app").player.at);

/** Chooses an item from a server's or client's menu, looking under "More…" if necessary. */
export async function choose(page, target, name) {
  await settled(page); // a pending redraw could move the target in the middle of the click
  await target.click();
  await expect(menuItem(page, /./).first()).toBeVisible();
  if (!(await menuItem(page, name).isVisible())) await menuItem(page, "More…").click();
  await menuItem(page, name).click();
  await settled(page);
}

/** Types a command for the client. */
export async function submitCommand(page, command) {
  await choose(page, page.getByRole("button", { name: /^client (c1 )?/ }), "Requests and commands…");
  const field = page.getByRole("form", { name: "Send a command from c1" }).getByRole("textbox");
  await expect(field).toBeFocused();
  await field.fill(command);
  await page.keyboard.press("Enter");
}

/** Returns a digest of the engine's current frame. Equal digests mean the same moment of the same run. */
export async function frameDigest(page) {
  await settled(page);
  return page.evaluate(async () => {
    const app = document.querySelector("consensus-app");
    const frame = await app.run.do("frame");
    // The story to return to and the outcome of the user's actions belong to the visit, so links don't carry
    // them.
    const ofRun = { ...frame, storyWaits: undefined, userActions: undefined, outcome: undefined };
    const bytes = new TextEncoder().encode(JSON.stringify(ofRun));
    const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", bytes));
    return `${frame.at} ${frame.position} ${await app.run.do("fingerprint")} ${digest.join(" ")}`;
  });
}

/** Expects a field to have the focus, to be marked as invalid and to say why in a note above it. */
export async function expectRefusal(field, message) {
  await expect(field).toHaveAttribute("aria-invalid", "true");
  await expect(field).toBeFocused();
  await expect(field).toHaveAccessibleDescription(message instanceof RegExp ? message : new RegExp(message));

  const note = field.page().getByRole("alert").and(field.page().locator(".field-error"));
  await expect(note).toBeInViewport({ ratio: 1 });
  await expect(note).toHaveCSS("opacity", "1");
  const [above, below] = await Promise.all([note.boundingBox(), field.boundingBox()]);
  expect(above.y + above.height).toBeLessThan(below.y);
}
