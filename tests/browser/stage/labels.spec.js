// Checks the headless label test's assumptions with real fonts: no label overlaps another label, a server, a
// client or a message, and none leaves the stage.

import { open } from "../support/cluster.js";
import { expect, test } from "../support/playground.js";

const SIZES = [
  [1440, 900],
  [1024, 700],
  [640, 420],
  [390, 664],
];
const COUNTS = [3, 5, 7, 9];
/**
 * By default, each screen size and server count is tested once. `npm run verify:full` tests every
 * combination.
 */
const isSampled = (size, count) => process.env.CAMPAIGN === "full" || (size + 1) % COUNTS.length === count;

test("stage labels don't overlap at any screen size", async ({ page }) => {
  await open(page);
  for (const [size, [width, height]] of SIZES.entries()) {
    await page.setViewportSize({ width, height });
    for (const servers of COUNTS.filter((_, count) => isSampled(size, count))) {
      expect(await page.evaluate(openCluster, servers)).toBe("plain");
      const seen = await page.evaluate(measure);
      expect.soft(seen.words, `${servers} servers at ${width} × ${height}`).toBeGreaterThan(10);
      expect(seen.clashes, `${servers} servers at ${width} × ${height}`).toEqual([]);
    }
  }
});

test("no shape on the stage falls back to the default black fill", async ({ page }) => {
  for (const size of [
    { width: 390, height: 664 },
    { width: 1280, height: 800 },
  ]) {
    await page.setViewportSize(size);
    await open(page, "#choose-two-values/3");
    await expect(page.locator("playground-stage .link").first()).toBeAttached();
    const black = await page.locator("playground-stage").evaluate((stage) => {
      const shapes = [...stage.renderRoot.querySelectorAll("#shapes :is(path, rect, circle)")];
      return shapes
        .filter((shape) => getComputedStyle(shape).fill === "rgb(0, 0, 0)")
        .map((shape) => `${shape.parentElement.getAttribute("class")} ${shape.getAttribute("class")}`);
    });
    expect([...new Set(black)]).toEqual([]);
    await page.goto("about:blank");
  }
});

/**
 * Opens a cluster under the first story's title, which gives it the preset that the headless test covers. Returns
 * that preset's level of detail. Runs in the page.
 */
async function openCluster(servers) {
  const app = document.querySelector("consensus-app");
  const { title } = app.player.info;
  const setup = `consensus 1\ntitle "${title}"\nprotocol raft\nservers ${servers}\nseed 10\noption no-op off\n`;
  const story = 'caption "An election."\nuntil leader within 2s\nrun 10ms\ncaption "A leader."\nstop\n';
  await app.openText(`${setup}\n${story}`, false);
  await app.player.seek(0);
  await app.settled();
  return app.stage.layout.preset.detail;
}

/** Steps through several moments and measures the labels. Runs in the page. */
async function measure() {
  const app = document.querySelector("consensus-app");
  const root = app.stage.renderRoot;
  const boxes = (selector) =>
    [...root.querySelectorAll(selector)].map((element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      return { name: element.textContent || element.getAttribute("class"), x, y, w: width, h: height };
    });
  /** Whether `a` misses the circle `b`, even though it may overlap a corner of the circle's bounding box. */
  const missesCircle = (a, b) => {
    const x = Math.max(a.x, Math.min(b.x + b.w / 2, a.x + a.w)) - b.x - b.w / 2;
    const y = Math.max(a.y, Math.min(b.y + b.h / 2, a.y + a.h)) - b.y - b.h / 2;
    return b.name === "body" && Math.hypot(x, y) > b.w / 2;
  };
  const touch = (a, b) =>
    !missesCircle(a, b) &&
    Math.min(a.x + a.w, b.x + b.w) - Math.max(a.x, b.x) > 1 &&
    Math.min(a.y + a.h, b.y + b.h) - Math.max(a.y, b.y) > 3;
  const clashes = new Set();
  let words = 0;
  app.player.stopUntilAction();
  for (let n = 0; n < 24; n += 1) {
    // An election alone produces few labels on a small stage.
    if (n === 12) await app.player.move((cursor) => cursor.act(["submit", ["c1", null, "set x=9"]]));
    await app.player.move((cursor) => cursor.next());
    await app.settled();
    // The servers glide to their positions after the cluster has changed.
    for (const glide of root.getAnimations().filter((one) => one instanceof CSSTransition)) glide.finish();
    const stage = app.stage.getBoundingClientRect();
    const texts = boxes("#shapes > text, .label text");
    const things = boxes(".server .body, .client .box, .log .entry");
    words += texts.length;
    texts.forEach((text, index) => {
      for (const other of [...texts.slice(index + 1), ...things])
        if (touch(text, other)) clashes.add(`${text.name} touches ${other.name}`);
      if (
        text.x < stage.x ||
        text.x + text.w > stage.right ||
        text.y < stage.y ||
        text.y + text.h > stage.bottom
      )
        clashes.add(`${text.name} leaves the stage`);
    });
  }
  return { words, clashes: [...clashes] };
}
