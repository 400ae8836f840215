// Tests what happens when the host page removes, hides or restyles a figure.

import { proceed } from "../support/cluster.js";
import { playUntil } from "../support/playback.js";
import {
  callFigure,
  caption,
  expect,
  figureWith,
  next,
  servers,
  storyButton,
  test,
  three,
} from "./article.js";
import { dialogFrame } from "./snippets.js";

/** Removes the page's first figure and keeps a reference to it. */
const remove = (page) =>
  page.evaluate(() => {
    globalThis.removed = document.querySelector("consensus-playground");
    globalThis.removed.remove();
  });

test("removed figures are garbage-collected whether or not they were opened", async ({ page, show }) => {
  const far = `<div style="height: 5000px"></div>${figureWith(three)}`;
  await show(figureWith(three) + far);
  await page.evaluate(async (text) => {
    const main = document.querySelector("main");
    const made = [...document.querySelectorAll("consensus-playground")];
    for (const scenario of [
      `${text}beside zab\nuntil leader within 2s\n`,
      text,
      `${text}caption "One."\nstop\n`,
    ]) {
      const figure = document.createElement("consensus-playground");
      figure.text = scenario;
      const opened = new Promise((resolve) => figure.addEventListener("open", resolve, { once: true }));
      main.prepend(figure);
      await opened;
      // This starts a branch in the story, whose engine is kept for as long as the figure is.
      if (scenario.includes("caption")) await figure.crash("n1");
      await figure.play();
      made.push(figure);
    }
    for (const figure of made) figure.remove();
    globalThis.left = made.map((figure) => new WeakRef(figure));
  }, three);
  const alive = async () => {
    await page.requestGC();
    return page.evaluate(() =>
      globalThis.left
        .map((figure) => figure.deref()?.outerHTML)
        .filter(Boolean)
        .join(),
    );
  };
  await expect.poll(alive).toBe("");
  await expect.poll(() => page.workers().length).toBe(0);
});

test("a removed figure doesn't start an engine, and plays again when reinserted", async ({ page, show }) => {
  await show(figureWith(three));
  await expect(next(page)).toBeVisible();
  await remove(page);
  await expect.poll(() => page.workers().length).toBe(0);
  const results = await page.evaluate(async (text) => {
    const { removed } = globalThis;
    await removed.halt(); // as a page's clean-up code would
    const asked = [removed.frame(), removed.crash("n1"), removed.fromText(text), removed.play()];
    return (await Promise.allSettled(asked)).map(({ reason }) => reason?.message);
  }, three);
  expect(results).toEqual(Array(4).fill("This figure has been removed from the page."));
  expect(page.workers()).toHaveLength(0);
  await page.evaluate(() => document.querySelector("main").append(globalThis.removed));
  await proceed(page);
  await playUntil(page, caption(page), /election|leads/);
});

const LESSON = '<consensus-playground link="a-split-vote-elects-nobody/3"></consensus-playground>';
const reinsert = (page) => page.evaluate(() => document.querySelector("main").append(globalThis.removed));

test("a reinserted figure keeps its run, and follows the attributes that changed meanwhile", async ({
  page,
  show,
}) => {
  await show(figureWith(three));
  await callFigure(page, "run", 1_000_000);
  await callFigure(page, "crash", "n2");
  const before = await callFigure(page, "frame");
  await remove(page);
  await expect.poll(() => page.workers().length).toBe(0);
  await reinsert(page);
  expect(await callFigure(page, "frame")).toEqual(before);

  await remove(page);
  await page.evaluate((text) => (globalThis.removed.text = text), three.replace("servers 3", "servers 5"));
  await reinsert(page);
  await expect(servers(page)).toHaveCount(5);
});

test("a reinserted figure keeps its other branches", async ({ page, show }) => {
  await show(LESSON);
  await callFigure(page, "crash", "n2");
  const before = await callFigure(page, "branches");
  expect(before).toHaveLength(2);
  await remove(page);
  await expect.poll(() => page.workers().length).toBe(0);
  await reinsert(page);
  expect(await callFigure(page, "branches")).toEqual(before);
});

test("the link to the playground follows the keyboard", async ({ page, show }) => {
  await show(LESSON);
  const link = page.getByRole("link", { name: "Open in the playground" });
  await link.focus();
  const before = await link.getAttribute("href");
  await page.keyboard.press("ArrowLeft");
  await expect(link).not.toHaveAttribute("href", before);
  expect(await link.getAttribute("href")).toContain(await callFigure(page, "toLink", true));
});

test("a figure that is removed while opening doesn't start an engine or emit events", async ({
  page,
  show,
}) => {
  await show("");
  const results = await page.evaluate(async (text) => {
    const emitted = [];
    const figure = document.createElement("consensus-playground");
    for (const type of ["open", "failure"]) figure.addEventListener(type, () => emitted.push(type));
    figure.text = text;
    document.querySelector("main").append(figure);
    const asked = figure.frame().catch(({ message }) => message);
    while (!figure.figure?.opener.opening) await new Promise((resolve) => setTimeout(resolve));
    figure.remove();
    return [await asked, ...emitted];
  }, three);
  expect(results).toEqual(["This figure has been removed from the page."]);
  expect(page.workers()).toHaveLength(0);
});

test("a figure's methods can be called before it is attached", async ({ page, show }) => {
  await show("");
  await page.evaluate(async (text) => {
    const figure = document.createElement("consensus-playground");
    await figure.fromText(text);
    await figure.crash("n1");
    document.querySelector("main").append(figure);
  }, three);
  await expect(page.getByRole("button", { name: /^n1 .*down/ })).toBeVisible();
});

/** Page-wide styles: one set that elements inherit, and one that is applied to every element. */
const INHERITED =
  "white-space: pre-wrap; line-height: 3; font: 30px serif; text-transform: uppercase; letter-spacing: 4px; text-indent: 3em; text-align: right; word-spacing: 1em; word-break: break-all; font-variant: small-caps; text-shadow: 2px 2px red";
const UNIVERSAL = "color: red !important; letter-spacing: 9px; text-transform: uppercase; --ink: red";

/**
 * Returns the styles and boxes inside a figure that change when the page adds a CSS rule. Both readings are
 * taken in one task, so nothing can load in between. Comparing pixels would be flaky, because the browser
 * doesn't always anti-alias rounded corners the same way.
 */
function changedBy(figure, rule) {
  const descendantsOf = (root) =>
    [...root.querySelectorAll("*")].flatMap((each) => [
      each,
      ...(each.shadowRoot ? descendantsOf(each.shadowRoot) : []),
    ]);
  const read = () =>
    descendantsOf(figure.shadowRoot)
      .filter((each) => each.checkVisibility())
      .flatMap((each, place) => {
        for (const animation of each.getAnimations()) animation.cancel();
        const computed = getComputedStyle(each);
        // Custom properties only matter where they are used.
        const painted = [...computed].filter((name) => !name.startsWith("--"));
        const styles = painted.map((name) => `${name}: ${computed.getPropertyValue(name)}`);
        const [{ x, y, width, height }, origin] = [each, figure].map((one) => one.getBoundingClientRect());
        const box = `box: ${[x - origin.x, y - origin.y, width, height].map(Math.round)}`;
        return [box, ...styles].map((style) => `${place} ${each.localName} ${style}`);
      });
  const before = new Set(read());
  document.head.append(Object.assign(document.createElement("style"), { textContent: rule }));
  return read().filter((style) => !before.has(style));
}

test("styles don't leak between a page and its figures", async ({ page, show }) => {
  await show(`<div style="width: 700px">${figureWith(three)}</div><p>Words</p>`);
  await expect(storyButton(page)).toBeVisible();
  await expect(servers(page)).toHaveCount(3);
  const figure = page.locator("consensus-playground");
  expect(await figure.evaluate(changedBy, `main > div { ${INHERITED} }`)).toEqual([]);
  expect(await figure.evaluate(changedBy, `* { ${UNIVERSAL} }`)).toEqual([]);
  expect(await figure.locator(".figure").boundingBox()).toEqual(await figure.boundingBox());
  await expect(page.getByText("Words", { exact: true })).toHaveCSS("color", "rgb(255, 0, 0)");
  const rules = await page.evaluate(() =>
    document.adoptedStyleSheets.flatMap(({ cssRules }) => [...cssRules].map(({ cssText }) => cssText)),
  );
  // Fonts can't be declared in a shadow root.
  expect(rules.filter((rule) => !rule.startsWith("@font-face"))).toEqual([]);
});

test("a page can hide a figure or disable its pointer events", async ({ page, show }) => {
  await show(`<div id="place">${figureWith(three)}</div>`);
  const place = page.locator("#place");
  await expect(next(page)).toBeVisible();
  const { position } = await callFigure(page, "frame");
  await place.evaluate(({ style }) => Object.assign(style, { visibility: "hidden" }));
  await expect(page.locator("playground-stage")).toBeHidden();
  await place.evaluate(({ style }) => Object.assign(style, { visibility: "", pointerEvents: "none" }));
  const { x, y, width, height } = await next(page).boundingBox();
  await page.mouse.click(x + width / 2, y + height / 2);
  const hit = await page.evaluate(
    ([left, top]) => document.elementFromPoint(left, top)?.localName,
    [x + width / 2, y + height / 2],
  );
  expect(hit).not.toBe("consensus-playground");
  expect((await callFigure(page, "frame")).position).toBe(position);
});

/** Puts an outdated change before every change of visibility, as a busy page may get them. */
function batchVisibilityChanges() {
  globalThis.IntersectionObserver = class extends IntersectionObserver {
    constructor(callback, options) {
      super((entries) => callback([{ isIntersecting: false }, ...entries]), options);
    }
  };
}

test("a figure loads and plays if it came into view in the last of several changes", async ({
  page,
  show,
}) => {
  await page.addInitScript(batchVisibilityChanges);
  await show(figureWith(three));
  await proceed(page);
  await playUntil(page, caption(page), /election|leads/);
});

/** Simulates an early-2023 browser by removing newer APIs. */
function removeNewerApis() {
  Reflect.deleteProperty(ElementInternals.prototype, "states");
  for (const name of ["popover", "showPopover", "hidePopover"])
    Reflect.deleteProperty(HTMLElement.prototype, name);
}

test("a figure and its menus work in an early-2023 browser", async ({ page, watch, show }) => {
  watch.expectError(/Popover is not a function/); // glossary tooltips are unavailable
  await page.addInitScript(removeNewerApis);
  await page.setViewportSize({ width: 390, height: 664 });
  await show(figureWith(three));
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await playUntil(page, page.locator("dfn"));
  await page.locator("dfn").first().hover();
  const words = await caption(page).textContent();
  await playUntil(page, async () => (await caption(page).textContent()) !== words);
  await page.getByRole("button", { name: /^n1 / }).click();
  await page.getByRole("menuitem", { name: /^Crash/ }).click();
  await expect(page.getByRole("button", { name: /^n1 .*down/ })).toBeVisible();
  const height = () => page.locator("consensus-playground").evaluate((figure) => figure.offsetHeight);
  expect(await height()).toBe(480);
  await page.setViewportSize({ width: 900, height: 780 });
  await expect.poll(height).toBe(420);
});

test("printing shows each story as a strip of its steps, even if it is off screen", async ({
  page,
  show,
}) => {
  const lesson = '<consensus-playground link="a-split-vote-elects-nobody"></consensus-playground>';
  await show(`${lesson.repeat(3)}<consensus-playground></consensus-playground>`);

  const print = async () => {
    await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
    const pictures = await page
      .locator(".print")
      .evaluateAll((all) => all.map(({ children }) => children.length));
    await page.evaluate(() => dispatchEvent(new Event("afterprint")));
    return pictures;
  };
  await expect.poll(print).toEqual([7, 7, 7, 1]);
  await expect(page.locator(".print")).toHaveCount(0);
});

test("a figure that has never been in view says so on paper, and is ready for the next attempt", async ({
  page,
  show,
}) => {
  const lesson =
    '<consensus-playground link="a-split-vote-elects-nobody" style="max-height: 480px"></consensus-playground>';
  await show(`<div style="height: 5000px"></div>${lesson}`);
  await page.emulateMedia({ media: "print" });
  const placeholder = await page
    .locator("consensus-playground slot")
    .evaluate((slot) => getComputedStyle(slot, "::before").content);
  expect(placeholder).toContain("hadn't loaded yet");

  const steps = page.locator(".print > svg");
  await expect
    .poll(async () => {
      await page.evaluate(() => ["afterprint", "beforeprint"].map((type) => dispatchEvent(new Event(type))));
      return steps.count();
    })
    .toBe(1);

  const [figure, last] = await Promise.all([
    page.locator("consensus-playground").boundingBox(),
    steps.last().boundingBox(),
  ]);
  expect(last.y + last.height, "the current step fits in the author's max-height").toBeLessThanOrEqual(
    figure.y + 481,
  );
});

test("an iframe that has never been in view is ready for the second print", async ({
  page,
  show,
  baseURL,
}) => {
  await show(`<div style="height: 9000px"></div>${dialogFrame(baseURL)}`);
  const figure = page.frameLocator("iframe");
  await expect(figure.locator("consensus-playground:defined")).toBeAttached();
  await expect(figure.locator("playground-figure")).toHaveCount(0);

  await page.pdf();
  await expect(figure.locator("playground-figure")).toBeAttached();
});

test("a removed figure leaves no listener on the window or the document", async ({ page, show }) => {
  const session = await page.context().newCDPSession(page);
  const listenersOn = async (expression) => {
    const { result } = await session.send("Runtime.evaluate", { expression });
    const { listeners } = await session.send("DOMDebugger.getEventListeners", { objectId: result.objectId });
    return listeners.map(({ type }) => `${expression} ${type}`);
  };
  const listeners = async () => [...(await listenersOn("window")), ...(await listenersOn("document"))];

  await show("<p>Nothing yet.</p>");
  await page.locator("main").evaluate(() => {}); // this makes Playwright add listeners of its own
  const before = await listeners();

  const lesson = '<consensus-playground link="a-split-vote-elects-nobody/3"></consensus-playground>';
  await page.locator("main").evaluate((main, figure) => (main.innerHTML = figure.repeat(2)), lesson);
  await expect(page.getByRole("term"), "both figures have opened").toHaveCount(2);
  await servers(page).first().click();
  await expect(page.getByRole("menu")).toBeVisible();
  await page.getByRole("term").last().dispatchEvent("pointermove");
  await expect(page.getByRole("tooltip")).toBeVisible();

  await page.locator("main").evaluate((main) => main.replaceChildren());
  expect(await listeners()).toEqual(before);
});
