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

/** The minimum contrast between text and its background (WCAG 2, level AA). */
const MIN_CONTRAST = 4.5;

/**
 * Measures the button, servers and stage, finds overlapping text, and collects the font sizes and colours
 * used around the cluster. Runs in the page.
 */
function measure() {
  const app = document.querySelector("consensus-app").renderRoot;
  const story = app.querySelector("playground-story").renderRoot;
  const box = (element) => element.getBoundingClientRect();
  const sizes = new Set();
  const colours = new Set();
  const hex = (colour) => {
    const whole = colour.startsWith("color(") ? 255 : 1; // mixed colours have channels from 0 to 1
    const parts = colour.match(/[\d.]+/g).slice(0, 3);
    return `#${parts
      .map((part) =>
        Math.round(part * whole)
          .toString(16)
          .padStart(2, "0"),
      )
      .join("")}`;
  };
  const backgroundOf = (element) => {
    const colour = getComputedStyle(element).backgroundColor;
    const around = element.assignedSlot ?? element.parentElement ?? element.getRootNode().host;
    return /^(rgb|color)\(/.test(colour) ? colour : backgroundOf(around);
  };
  const look = (root) => {
    for (const element of root.querySelectorAll("*")) {
      if (element.shadowRoot && element.localName !== "playground-stage") look(element.shadowRoot);
      const hasText = [...element.childNodes].some(
        (node) => node.nodeType === Node.TEXT_NODE && node.data.trim(),
      );
      const isSeen =
        hasText && box(element).width > 2 && element.checkVisibility({ visibilityProperty: true });
      if (!isSeen || element.closest("style, option, .sr")) continue;
      const { fontSize, color } = getComputedStyle(element);
      sizes.add(fontSize);
      colours.add(`${hex(color)} ${hex(backgroundOf(element))}`);
    }
  };
  look(app);
  const stage = app.querySelector("playground-stage");
  const servers = [...stage.renderRoot.querySelectorAll("[data-target^=n]:not([data-target*='-'])")].map(box);
  const bodies = [...stage.renderRoot.querySelectorAll(".server .body")];
  const drawn = [stage, app.querySelector("playground-overview")].flatMap((part) =>
    [...(part?.renderRoot.querySelectorAll("text") ?? [])].filter(
      (text) => text.checkVisibility() && text.textContent,
    ),
  );
  const isOver = (a, b) =>
    Math.min(a.right, b.right) - Math.max(a.x, b.x) > 2 &&
    Math.min(a.bottom, b.bottom) - Math.max(a.y, b.y) > 4; // line boxes are taller than their letters
  const overlaps = drawn.flatMap((text, n) =>
    drawn
      .slice(n + 1)
      .flatMap((other) =>
        isOver(box(text), box(other)) ? `${text.textContent} / ${other.textContent}` : [],
      ),
  );
  const { x, y } = box(story.querySelector(".go"));
  const words = box(story.querySelector(".text"));
  return {
    x,
    y,
    left: words.x,
    links: story.querySelectorAll(".links > button").length,
    gap: y - words.bottom,
    stage: box(stage).height,
    ring:
      (Math.max(...servers.map(({ bottom }) => bottom)) - Math.min(...servers.map(({ top }) => top))) /
      innerHeight,
    servers: bodies.map((body) => {
      const { x, y, width, height } = box(body);
      return { x: x + width / 2, y: y + height / 2, width, isDown: body.closest(".down") !== null };
    }),
    overlaps,
    sizes: [...sizes],
    colours: [...colours],
  };
}

test("only the cluster moves during the first story", async ({ page }) => {
  await page.goto("./");
  const first = new Map();
  for (const [step, name] of ["Crash n1", "Next", "Switch the rule off", "Start the course", ""].entries()) {
    await playToStop(page);
    await expect(storyButton(page)).toHaveText(name || /./);
    for (const [n, size] of WINDOWS.entries()) {
      const colorScheme = (step + n) % 2 ? "dark" : "light";
      await page.emulateMedia({ colorScheme });
      await page.setViewportSize(size);
      await settled(page);
      const now = await page.evaluate(measure);
      const at = `${name} at ${size.width} × ${size.height}, ${colorScheme}`;
      if (!first.has(size)) first.set(size, now);
      const { x, y, stage, servers } = first.get(size);
      expect(Math.hypot(now.x - x, now.y - y), `${at}: the button has moved`).toBeLessThanOrEqual(MAX_SHIFT);
      for (const [n, one] of now.servers.entries()) {
        const distance = Math.hypot(one.x - servers[n].x, one.y - servers[n].y);
        expect(distance, `${at}: a server has moved`).toBeLessThanOrEqual(MAX_SHIFT);
        if (one.isDown) continue; // it is drawn a little smaller
        expect(one.width / size.height, `${at}: a server's width`).toBeGreaterThanOrEqual(size.server);
      }
      expect(now.links, `${at}: links under the button`).toBeLessThanOrEqual(4);
      expect(now.colours.join(), `${at}: blue is for the newest term`).not.toContain(
        PALETTE[colorScheme].now,
      );
      expect(now.stage, `${at}: the stage's height`).toBe(stage);
      expect(now.left, `${at}: the caption is aligned with the button`).toBeCloseTo(now.x);
      expect(now.gap, `${at}: the gap between caption and button`).toBeLessThanOrEqual(MAX_GAP);
      expect(now.ring, `${at}: the ring's share of the height`).toBeGreaterThanOrEqual(size.ring);
      expect(now.overlaps, at).toEqual([]);
      expect(now.sizes.length, `${at}: ${now.sizes}`).toBeLessThanOrEqual(4);
      expect(Math.min(...now.sizes.map(Number.parseFloat)), at).toBeGreaterThanOrEqual(13);
      const pale = now.colours.filter((pair) => contrast(...pair.split(" ")) < MIN_CONTRAST);
      expect(pale, `${at}: low-contrast text`).toEqual([]);
    }
    // The last stop is the story's ending, which a link leads to.
    if (name === "Start the course") await page.getByRole("button", { name: "Switch it on again" }).click();
    else if (name) await proceed(page);
  }
});
