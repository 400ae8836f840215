// Whatever the user does in the sandbox, its parts stay where they are and its text stays within reach.

import { clippedTexts } from "../support/clipped-text.js";
import { halt, open, openSandboxTab } from "../support/cluster.js";
import { playFor, playToStop, settled } from "../support/playback.js";
import { expect, test } from "../support/playground.js";
import { SCREENS } from "../support/screens.js";

const MOVES_PER_RUN = process.env.CAMPAIGN === "full" ? 40 : 12;

const button = (page, name) => page.getByRole("button", { name, exact: true });

/** Presses a button if it's there and enabled. */
async function press(locator) {
  if ((await locator.count()) > 0 && (await locator.first().isEnabled())) await locator.first().click();
}

const MOVES = {
  submit: (page) => page.keyboard.press("s"),
  partition: (page) => press(button(page, "Partition")),
  play: async (page) => {
    await button(page, "Play").click();
    await playFor(page, 8_000);
    await halt(page);
  },
  heal: (page) => press(button(page, "Heal")),
  step: (page) => button(page, "Step").click(),
  back: (page) => button(page, "Back").click(),
  why: async (page) => {
    await openSandboxTab(page, "Events");
    await press(page.getByRole("button", { name: /^Why\? / }));
  },
  whyTerm: (page) => page.locator("consensus-app").evaluate((app) => app.askWhy("n1.term")),
  crash: (page) => page.locator("consensus-app").evaluate((app) => app.act(["act", ["try crash n3"]])),
  inspect: (page) => openSandboxTab(page, "Inspect"),
  rules: (page) => openSandboxTab(page, "Rules"),
  messages: (page) => openSandboxTab(page, "Messages"),
};

/** A student's first experiment comes first, so that every run has two leaders and a discarded write. */
const OPENING = ["partition", "submit", "play", "submit", "play", "heal", "step", "play", "why"];

/** Returns moves from a linear congruential generator. */
function seededMoves(seed) {
  const names = Object.keys(MOVES);
  let state = seed;
  return Array.from({ length: MOVES_PER_RUN }, () => {
    state = (state * 48_271) % 2_147_483_647;
    return names[state % names.length];
  });
}

/** Returns the rectangles of the sandbox's parts, main buttons, seats and log rows. */
function layoutOf(page) {
  const parts = [
    ".sandbox > .head",
    "playground-stage",
    "playground-log-grid",
    "playground-panel",
    "playground-track",
    "playground-panel [role=tab]",
    ".playback button",
    "playground-toolbar :is(.submit, button:not(.submit > *))", // Submit splits in two within its own box
    "playground-log-grid tbody th",
  ];
  const rectangles = (elements) =>
    elements.map((element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      return [x, y, width, height].map(Math.round).join(" ");
    });
  const seats = (servers) =>
    servers.map((server) => {
      const { x, y, width } = server.querySelector(".halo").getBoundingClientRect();
      return `${server.getAttribute("aria-label").split(" ")[0]} ${[x, y, width].map(Math.round).join(" ")}`;
    });

  return Promise.all([
    ...parts.map(async (part) => [part, await page.locator(part).evaluateAll(rectangles)]),
    page
      .locator("playground-stage .server")
      .evaluateAll(seats)
      .then((all) => ["seats", all.sort()]),
  ]).then(Object.fromEntries);
}

const WITHOUT_LOGS = { "playground-log-grid": [], "playground-log-grid tbody th": [] };
const ANY_PANEL = { "playground-panel": expect.anything(), "playground-panel [role=tab]": expect.anything() };

for (const { width, height } of SCREENS) {
  test(`nothing moves when the user steps, acts, asks why or opens a tab, at ${width}×${height}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await open(page, "?play=free");
    await playFor(page, 10_000);
    await halt(page);

    const layout = await layoutOf(page);
    for (const [part, boxes] of Object.entries(layout)) expect(boxes, part).not.toEqual([]);
    for (const part of ["playground-stage", "playground-log-grid", "playground-panel", "playground-track"])
      await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });

    for (const [n, move] of [...OPENING, ...seededMoves(width)].entries()) {
      await MOVES[move](page);
      await settled(page);
      // A phone's logs are one of its tabs.
      const isOnOtherTab = await page.getByRole("tab", { name: "Logs", selected: false }).isVisible();
      const expected = isOnOtherTab ? { ...layout, ...WITHOUT_LOGS } : layout;
      // A phone's rules take the ring's place.
      const coversRing =
        width < 520 && (await page.getByRole("tab", { name: "Rules", selected: true }).isVisible());
      await expect(page.locator("playground-stage")).toBeVisible({ visible: !coversRing });
      expect(await layoutOf(page), `move ${n + 1}, ${move}`).toEqual({
        ...expected,
        ...(coversRing && ANY_PANEL),
      });
      expect(await clippedTexts(page), `move ${n + 1}, ${move}`).toEqual([]);
    }
  });
}

test("nothing moves during Figure 8 on a phone, and the timeline labels its steps", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await open(page, "?play=free");
  await button(page, "Experiments").click();
  await page.getByRole("menuitem", { name: "Figure 8", exact: true }).click();
  await expect(page.locator(".playback .go")).toContainClass("first");
  await settled(page);

  const layout = await layoutOf(page);
  await expect(page.locator("playground-track .stop text")).toHaveText(["(a)", "(b)", "(c)", "(d)"]);
  for (const label of "abcd") {
    await button(page, "Next").click();
    await playToStop(page);
    await expect(page.locator("playground-headline h2")).toContainText(`(${label})`);
    expect(await layoutOf(page), label).toEqual(layout);
  }
});
