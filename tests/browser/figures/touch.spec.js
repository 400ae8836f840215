// Tests touch gestures on a phone. A swipe scrolls the page if it can scroll, and cuts network links
// otherwise. The browser makes that decision, so this needs a real one. It also decides what stays in view above a keyboard.

import {
  chooseOption,
  expectRefusal,
  halt,
  openSandbox,
  server,
  stepUntilLeader,
} from "../support/cluster.js";
import { controlledContext, settled } from "../support/playback.js";
import { test as base, callFigure, expect, figureWith, three } from "./article.js";

/** Uses a separate context, because mobile emulation can't be undone on the shared page. */
const test = base.extend({
  page: async ({ browser, baseURL }, use) => {
    const phone = { hasTouch: true, isMobile: true, viewport: { width: 390, height: 664 } };
    const context = await controlledContext(browser, { baseURL, ...phone });
    await use(await context.newPage());
    await context.close();
  },
});

/**
 * Swipes from one point to another.
 * @param {{ x: number, y: number }[]} ends
 */
async function swipe(page, [from, to]) {
  const session = await page.context().newCDPSession(page);
  const touch = (type, ...touchPoints) => session.send("Input.dispatchTouchEvent", { type, touchPoints });
  await touch("touchStart", from);
  for (let n = 1; n <= 10; n += 1)
    await touch("touchMove", {
      x: from.x + ((to.x - from.x) * n) / 10,
      y: from.y + ((to.y - from.y) * n) / 10,
    });
  await touch("touchEnd");
}

const middleOf = async (shape) => {
  const { x, y, width, height } = await shape.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
};

/** Scrolls to the top and returns the offset two frames later, since a swipe may still have momentum. */
const scrolledBack = (page) =>
  page.evaluate(async () => {
    scrollTo(0, 0);
    for (let n = 0; n < 2; n += 1) await new Promise(requestAnimationFrame);
    return scrollY;
  });

test("scrolling past a figure leaves it unchanged, but a sideways swipe seeks", async ({ page, show }) => {
  const width = '<meta name="viewport" content="width=device-width">';
  const words = '<p style="height: 2000px"></p>';
  const story = `${three}until leader within 2s\ncaption "It leads."\nstop\n`;
  // A shorter figure hides its history on a phone.
  await show(figureWith(story, 'height="600"') + words, width);
  await expect(page.getByRole("slider", { name: /^Playhead/ })).toBeVisible();
  const { position } = await callFigure(page, "frame");
  for (const place of [
    page.getByRole("slider", { name: /^Playhead/ }),
    page.getByRole("group", { name: /^Servers/ }),
  ]) {
    const { x, y } = await middleOf(place);
    const before = await page.evaluate(() => scrollY);
    await swipe(page, [
      { x, y },
      { x: x + 8, y: y - 160 },
    ]);
    await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(before + 50);
    expect((await callFigure(page, "frame")).position).toBe(position);
    await expect.poll(() => scrolledBack(page), "the page has stopped").toBe(0);
  }
  const { x, y } = await middleOf(page.getByRole("slider", { name: /^Playhead/ }));
  const { x: start } = await page.getByRole("slider", { name: /^Playhead/ }).boundingBox();
  await swipe(page, [
    { x, y },
    { x: start + 4, y: y + 4 },
  ]);
  await expect.poll(async () => (await callFigure(page, "frame")).position).toBeLessThan(position);
});

test("the page scrolls from an embedded sandbox's ring and tabs, and no link is cut", async ({
  page,
  show,
}) => {
  const width = '<meta name="viewport" content="width=device-width">';
  await show(`${figureWith(three, 'sandbox height="560"')}<p style="height: 2000px"></p>`, width);
  await callFigure(page, "halt");
  await settled(page);

  for (const part of [page.locator("playground-stage"), page.getByRole("tabpanel")]) {
    const { x, y } = await middleOf(part);
    await swipe(page, [
      { x, y: y + 20 },
      { x: x + 8, y: y - 140 },
    ]);
    await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(50);
    await expect.poll(() => scrolledBack(page), "the page has stopped").toBe(0);
  }
  expect((await callFigure(page, "frame")).cuts).toEqual([]);
});

for (const [zoom, viewport] of [
  ["zooms the page", "width=device-width"],
  ["does nothing if the page can't be zoomed", "width=device-width, user-scalable=no"],
])
  test(`a pinch on a figure ${zoom}, and cuts no link`, async ({ page, show }) => {
    await show(figureWith(three), `<meta name="viewport" content="${viewport}">`);
    await callFigure(page, "halt");
    await settled(page);

    const { x, y } = await middleOf(page.locator("playground-stage"));
    const session = await page.context().newCDPSession(page);
    const touch = (type, ...offsets) =>
      session.send("Input.dispatchTouchEvent", {
        type,
        touchPoints: offsets.map((offset, id) => ({ x: x + offset, y, id })),
      });
    await touch("touchStart", -10, 10);
    for (let offset = 30; offset <= 130; offset += 20) await touch("touchMove", -offset, offset);
    await touch("touchEnd");

    await expect.poll(() => page.evaluate(() => visualViewport.scale > 1)).toBe(viewport.endsWith("width"));
    await settled(page);
    expect((await callFigure(page, "frame")).cuts).toEqual([]);
  });

test("a server's menu opens in view in an iframe that is taller than the screen", async ({
  page,
  show,
  baseURL,
}) => {
  const iframe = `<iframe src="${baseURL}embed.html?sandbox" width="360" height="1200"></iframe>`;
  await show(iframe, '<meta name="viewport" content="width=device-width">');
  const figure = page.frameLocator("iframe");

  await server(figure, "n1").tap();
  const { y, height } = await figure.getByRole("menuitem", { name: "Crash n1" }).boundingBox();
  expect(y + height).toBeLessThan(page.viewportSize().height);
});

test("the link to the playground is a full-sized target, apart from Start again", async ({ page, show }) => {
  await show(figureWith(three), '<meta name="viewport" content="width=device-width">');
  await page.getByRole("button", { name: /^Submit/ }).tap();

  const link = await page.getByRole("link", { name: "Open in the playground" }).boundingBox();
  const again = await page.getByRole("button", { name: "Start again" }).boundingBox();
  expect(Math.min(link.width, link.height)).toBeGreaterThanOrEqual(40);
  expect(link.x - (again.x + again.width)).toBeGreaterThanOrEqual(8);
});

test("a swipe cuts any link in the app, including a vertical swipe across the horizontal link", async ({
  page,
}) => {
  await openSandbox(page);
  await stepUntilLeader(page);
  const [top, right, left] = await Promise.all(
    ["n1", "n2", "n3"].map((name) => middleOf(server(page, name))),
  );
  for (const [n, [a, b]] of [
    [left, right],
    [top, left],
    [top, right],
  ].entries()) {
    const [x, y] = [(a.x + b.x) / 2, (a.y + b.y) / 2];
    const [across, down] = n === 0 ? [0, 40] : [40, 0];
    await swipe(page, [
      { x: x - across, y: y - down },
      { x: x + across, y: y + down },
    ]);
    await expect(page.getByRole("button", { name: /^Link .*cut both ways/ })).toHaveCount(n + 1);
    await halt(page);
  }
});

test("a cut may start in the blank space above the ring, but a long headline there still scrolls", async ({
  page,
}) => {
  const cuts = page.getByRole("button", { name: /^Link .*cut both ways/ });
  const swipeFromAboveRing = async (distance) => {
    const { x, y, width } = await page.locator("playground-stage").boundingBox();
    await swipe(page, [
      { x: x + width * 0.65, y: y - 15 },
      { x: x + width * 0.65, y: y - 15 + distance },
    ]);
  };

  await openSandbox(page);
  await stepUntilLeader(page);
  await swipeFromAboveRing(220);
  await expect(cuts).not.toHaveCount(0);

  const caption = `A long caption. ${"It fills the slot above the ring. ".repeat(14)}`;
  const text = page.locator("playground-headline .text");
  await halt(page);
  await page.locator("playground-headline").evaluate((headline, long) => (headline.caption = long), caption);
  await expect(text).toContainText("A long caption.");
  await swipeFromAboveRing(-70);
  await expect.poll(() => text.evaluate(({ scrollTop }) => scrollTop)).toBeGreaterThan(0);
});

test("a mistyped command's field and Send stay in view", async ({ page }) => {
  const field = page.getByRole("textbox", { name: "Command", exact: true });
  const send = page.getByRole("button", { name: "Send", exact: true });
  await openSandbox(page);
  await halt(page);
  await chooseOption(page, "Type a command");

  // A phone in portrait, with its keyboard open, and in landscape.
  for (const [width, height] of [
    [390, 664],
    [390, 360],
    [664, 390],
  ]) {
    await page.setViewportSize({ width, height });
    await settled(page);
    await field.pressSequentially("Hello");
    await field.press("Enter");
    await settled(page);
    await expectRefusal(field, "Unknown operation");
    for (const part of [field, send]) await expect(part).toBeInViewport({ ratio: 0.99 });
  }
});
