// Presses controls in a seeded order, and describes what a user sees.

import { playFor, runElement } from "./playback.js";

/** The screen time that passes after each press, in milliseconds. */
const WATCH_MS = 2_000;

/** The controls that open a dialog or a file picker, copy something, start a search or leave the page. */
const LEFT_ALONE =
  /^(Share|Help|Switch theme|Options|More|Why|Copy|Challenge|Open |Choose|Save|Print|Start the course|Search|Attack|Find|Drafts|Random|Present|Stop presenting|Skip to|Next lesson|Close)|…$/;
const OPEN_OVERLAY = "[role=menu]:visible, dialog[open], :popover-open";
const ROLES = ["button", "tab", "checkbox", "switch", "radio"];

const hasRun = (page) => page.locator("consensus-app, write-page").count();

export async function settledPage(page, ms = 0) {
  if (await hasRun(page)) await playFor(page, ms);
}

/** Stops a cluster that would run forever. */
async function comeToRest(page) {
  if (!(await hasRun(page))) return;
  await runElement(page).evaluate(({ player }) => player.isPlaying && player.pause());
  await settledPage(page);
}

async function press(page, control) {
  await control.focus();
  await page.keyboard.press((await control.evaluate((one) => one.localName === "input")) ? "Space" : "Enter");
  await settledPage(page);
}

/** Returns the controls with these roles that a walk may press. */
async function choices(page, roles) {
  const snapshot = await page.locator("body").ariaSnapshot();
  const found = [...snapshot.matchAll(/- '?(\w+) "((?:[^"\\]|\\.)*)"(.*)/g)];
  return found
    .filter(
      ([, role, name, rest]) => roles.includes(role) && !LEFT_ALONE.test(name) && !/disabled/.test(rest),
    )
    .map(([, role, name]) => ({ role, name: JSON.parse(`"${name.replaceAll("''", "'")}"`) }));
}

/**
 * Presses the named controls, and then some others. Returns the names of those others.
 * @param {import("@playwright/test").Page} page
 * @param {(string | RegExp)[]} presses
 */
export async function walkOn(page, presses, { seed, count }) {
  await settledPage(page, 2 * WATCH_MS);
  for (const name of presses) {
    await press(page, page.getByRole("button", { name }).or(page.getByRole("menuitem", { name })).first());
    if (!(await page.getByRole("menu").count())) await settledPage(page, WATCH_MS);
  }

  let state = seed;
  const pressOneOf = async (list) => {
    state = (state * 48_271) % 2_147_483_647;
    const { role, name } = list[state % list.length];
    await press(page, page.getByRole(role, { name, exact: true }).first());
    return name;
  };

  const made = [];
  for (let n = 0; n < count; n += 1) {
    const controls = await choices(page, ROLES);
    if (controls.length > 0) made.push(await pressOneOf(controls));

    const items = await choices(page, ["menuitem"]);
    if (items.length > 0) made.push(await pressOneOf(items));
    while (await page.locator(OPEN_OVERLAY).count()) {
      await page.keyboard.press("Escape");
      await settledPage(page);
    }
    await settledPage(page, WATCH_MS);
  }

  // The heading above the sheet describes the line that has the focus, which a reload doesn't keep.
  if (await page.locator("playground-sheet:focus-within").count()) await page.keyboard.press("Escape");
  await comeToRest(page);
  return made.join(" > ");
}

/** Returns the accessibility tree, without notices and announcements, which are about the last press. */
export async function visibleState(page) {
  await page.locator("[aria-live], [role=status], [role=alert]").evaluateAll((all) => {
    for (const one of all) one.ariaHidden = "true";
  });
  const snapshot = await page.locator("body").ariaSnapshot();
  // The log grid offers a leader's variables from the time that it has first drawn a leader.
  return snapshot.replace(/^ *- switch "nextIndex.*\n/m, "");
}
