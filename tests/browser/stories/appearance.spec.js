// Tests the first story's appearance: only the cluster moves, there are at most four font sizes, and all text
// is legible. Each step is measured at three window sizes, alternating between light and dark mode.

import { contrast, PALETTE } from "../../../www/ui/colour.js";
import { proceed, storyButton } from "../support/cluster.js";
import { playToStop, settled } from "../support/playback.js";
import { expect, test } from "../support/playground.js";

test.use({ isFirstVisit: true });

/**
 * `ring` is the minimum height of the ring and `server` the minimum width of a server, both as fractions of
 * the window's height.
 */
const WINDOWS = [
  { width: 1440, height: 900, ring: 0.6, server: 0.15 },
  { width: 1024, height: 768, ring: 0.6, server: 0.15 },
  { width: 390, height: 664, ring: 0.42, server: 0.11 },
];
/** The maximum gap between the caption and its button, and the furthest the button may move, in pixels. */
const MAX_GAP = 40;
const MAX_SHIFT = 8;

const MAX_LINKS = 4;
const MAX_FONT_SIZES = 4;
const MIN_FONT_SIZE = 13;
/** The minimum contrast between text and its background (WCAG 2, level AA). */
const MIN_CONTRAST = 4.5;

/** Measures the button, the caption, the stage and the servers. Runs in the page. */
function measureLayout() {
  const app = document.querySelector("consensus-app").renderRoot;
  const story = app.querySelector("playground-story").renderRoot;
  const stage = app.querySelector("playground-stage");
  const box = (element) => element.getBoundingClientRect();
  const targets = [...stage.renderRoot.querySelectorAll("[data-target^=n]:not([data-target*='-'])")].map(box);

  return {
    button: box(story.querySelector(".go")).toJSON(),
    caption: box(story.querySelector(".text")).toJSON(),
    links: story.querySelectorAll(".links > button").length,
    stageHeight: box(stage).height,
    ringHeight: Math.max(...targets.map(({ bottom }) => bottom)) - Math.min(...targets.map(({ top }) => top)),
    servers: [...stage.renderRoot.querySelectorAll(".server .body")].map((body) => {
      const { x, y, width, height } = box(body);
      return { x: x + width / 2, y: y + height / 2, width, isDown: body.closest(".down") !== null };
    }),
  };
}

/** Collects the font sizes around the cluster, and each pair of text and background colour. Runs in the page. */
function collectTextStyles() {
  const hex = (colour) => {
    const scale = colour.startsWith("color(") ? 255 : 1; // mixed colours have channels from 0 to 1
    const channels = colour.match(/[\d.]+/g).map((channel) => Math.round(channel * scale));
    const digits = channels.slice(0, 3).map((channel) => channel.toString(16).padStart(2, "0"));
    return `#${digits.join("")}`;
  };
  const backgroundOf = (element) => {
    const colour = getComputedStyle(element).backgroundColor;
    const parent = element.assignedSlot ?? element.parentElement ?? element.getRootNode().host;
    return /^(rgb|color)\(/.test(colour) ? colour : backgroundOf(parent);
  };
  const hasVisibleText = (element) =>
    [...element.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && node.data.trim()) &&
    element.getBoundingClientRect().width > 2 &&
    element.checkVisibility({ visibilityProperty: true }) &&
    !element.closest("style, option, .sr");

  const sizes = new Set();
  const colours = new Set();
  const collect = (root) => {
    for (const element of root.querySelectorAll("*")) {
      if (element.shadowRoot && element.localName !== "playground-stage") collect(element.shadowRoot);
      if (!hasVisibleText(element)) continue;
      const { fontSize, color } = getComputedStyle(element);
      sizes.add(Number.parseFloat(fontSize));
      colours.add(`${hex(color)} ${hex(backgroundOf(element))}`);
    }
  };
  collect(document.querySelector("consensus-app").renderRoot);
  return { sizes: [...sizes], colours: [...colours] };
}

/** Returns the pairs of labels that overlap in the stage and the overview. Runs in the page. */
function findOverlaps() {
  const app = document.querySelector("consensus-app").renderRoot;
  const labels = [app.querySelector("playground-stage"), app.querySelector("playground-overview")]
    .flatMap((part) => [...(part?.renderRoot.querySelectorAll("text") ?? [])])
    .filter((label) => label.checkVisibility() && label.textContent);
  const overlap = (...pair) => {
    const [a, b] = pair.map((label) => label.getBoundingClientRect());
    const height = Math.min(a.bottom, b.bottom) - Math.max(a.y, b.y); // line boxes are taller than their letters
    return Math.min(a.right, b.right) - Math.max(a.x, b.x) > 2 && height > 4;
  };

  return labels.flatMap((label, n) =>
    labels
      .slice(n + 1)
      .filter((other) => overlap(label, other))
      .map((other) => `${label.textContent} / ${other.textContent}`),
  );
}

function expectNothingMoved(now, first, at) {
  const distance = (a, b) => Math.hypot(a.x - b.x, a.y - b.y);
  expect(distance(now.button, first.button), `${at}: the button has moved`).toBeLessThanOrEqual(MAX_SHIFT);
  for (const [n, server] of now.servers.entries())
    expect(distance(server, first.servers[n]), `${at}: a server has moved`).toBeLessThanOrEqual(MAX_SHIFT);
  expect(now.stageHeight, `${at}: the stage's height`).toBe(first.stageHeight);
}

function expectGoodProportions({ button, caption, links, ringHeight, servers }, size, at) {
  // A server that is down is drawn a little smaller.
  for (const { width } of servers.filter(({ isDown }) => !isDown))
    expect(width / size.height, `${at}: a server's width`).toBeGreaterThanOrEqual(size.server);
  expect(ringHeight / size.height, `${at}: the ring's share of the height`).toBeGreaterThanOrEqual(size.ring);

  expect(links, `${at}: links under the button`).toBeLessThanOrEqual(MAX_LINKS);
  expect(caption.x, `${at}: the caption is aligned with the button`).toBeCloseTo(button.x);
  expect(button.y - caption.bottom, `${at}: the gap above the button`).toBeLessThanOrEqual(MAX_GAP);
}

function expectLegibleText({ sizes, colours }, colorScheme, at) {
  expect(sizes.length, `${at}: ${sizes}`).toBeLessThanOrEqual(MAX_FONT_SIZES);
  expect(Math.min(...sizes), at).toBeGreaterThanOrEqual(MIN_FONT_SIZE);

  const pale = colours.filter((pair) => contrast(...pair.split(" ")) < MIN_CONTRAST);
  expect(pale, `${at}: low-contrast text`).toEqual([]);
  expect(colours.join(), `${at}: blue is for the newest term`).not.toContain(PALETTE[colorScheme].now);
}

test("only the cluster moves during the first story", async ({ page }) => {
  await page.goto("./");
  const firstLayouts = new Map();
  for (const [step, name] of ["Crash n1", "Next", "Switch the rule off", "Start the course", ""].entries()) {
    await playToStop(page);
    await expect(storyButton(page)).toHaveText(name || /./);

    for (const [n, size] of WINDOWS.entries()) {
      const colorScheme = (step + n) % 2 ? "dark" : "light";
      const at = `${name} at ${size.width} × ${size.height}, ${colorScheme}`;
      await page.emulateMedia({ colorScheme });
      await page.setViewportSize(size);
      await settled(page);

      const layout = await page.evaluate(measureLayout);
      if (!firstLayouts.has(size)) firstLayouts.set(size, layout);
      expectNothingMoved(layout, firstLayouts.get(size), at);
      expectGoodProportions(layout, size, at);
      expectLegibleText(await page.evaluate(collectTextStyles), colorScheme, at);
      expect(await page.evaluate(findOverlaps), at).toEqual([]);
    }

    // The last stop is the story's ending, which a link leads to.
    if (name === "Start the course") await page.getByRole("button", { name: "Switch it on again" }).click();
    else if (name) await proceed(page);
  }
});
