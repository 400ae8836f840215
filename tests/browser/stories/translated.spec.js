// Reads the site through a translator that is started once, and then left to notice changes as Chrome's does.

import {
  bar,
  caption,
  open,
  openSandboxTab,
  proceed,
  SMALL_CLUSTER,
  server,
  storyButton,
} from "../support/cluster.js";
import { playFor, playToStop, settled } from "../support/playback.js";
import { expect, test } from "../support/playground.js";
import { crowdedControls, englishOnScreen, startTranslator } from "../support/translator.js";

/** A lesson whose captions contain glossary terms and commands. */
const LESSON = "#which-write-will-stay";
const SANDBOX = "?play=sandbox";
const LIVE_FIGURE = `embed.html${SMALL_CLUSTER}`;

const expectNoEnglish = (page) => expect.poll(() => page.evaluate(englishOnScreen)).toEqual([]);
const shownCaption = async (page) => (await caption(page).textContent()).trim();
const isAtLastStep = (page) =>
  page.locator("consensus-app").evaluate(({ story }) => story.now === story.steps.length - 1);

async function openTranslated(page, address, method) {
  await open(page, address);
  await page.evaluate(startTranslator, method);
  await expectNoEnglish(page);
}

/** Chooses the first answer, or else presses the main button. */
async function advance(page) {
  const answer = bar(page).locator(".answer:enabled").first();
  await settled(page);
  await ((await answer.isVisible()) ? answer.click() : proceed(page));
  await playToStop(page);
}

/** Clicks something, lets the run play for a while, and waits for everything to be translated. */
async function press(page, selector) {
  await settled(page);
  await page.locator(selector).first().click();
  await playFor(page, 3_000);
  await expectNoEnglish(page);
}

for (const address of [
  "",
  LESSON,
  "#a-split-vote-elects-nobody",
  "#a-leader-in-the-minority-talks-to-itself",
  "#rules/raft/one-vote-per-term",
])
  test(`every step of ${address || "the first story"} is translated`, async ({ page }) => {
    await openTranslated(page, address);
    do {
      await advance(page);
      await expectNoEnglish(page);
    } while (!(await isAtLastStep(page)));
  });

test("a round of a game is translated", async ({ page }) => {
  await openTranslated(page, "?play=build-paxos");
  const secondRound = page.getByText(
    await page.evaluate(() => globalThis.translator.translated("Round 2 of")),
  );
  while ((await secondRound.count()) === 0) {
    await advance(page);
    await expectNoEnglish(page);
  }
});

test("the sandbox's card, headline, feed, causes and dialogs are translated", async ({ page }) => {
  await openTranslated(page, SANDBOX);
  for (let n = 0; n < 4; n += 1) await press(page, ".playback .first");
  await press(page, "playground-toolbar .network button");
  await press(page, "playground-feed button[aria-expanded]");

  for (const dialog of ["help", "share"]) {
    await press(page, `[data-press=${dialog}]`);
    await page.keyboard.press("Escape");
  }
});

test("a list's options have values of their own, which a translator leaves alone", async ({ page }) => {
  const expectValues = async (choice) => {
    await expect(page.locator("option", { hasText: choice })).toBeAttached();
    await expect(page.locator("option:not([value])")).toHaveCount(0);
  };

  await open(page, "?play=plan");
  await expectValues("0.3 s");
  await open(page, SANDBOX);
  await openSandboxTab(page, "Rules");
  await expectValues("lease");
});

test("the sheet isn't translated while a rule's story hides it", async ({ page }) => {
  await openTranslated(page, "#rules/raft/one-vote-per-term");
  const requests = await page.evaluate(() => globalThis.translator.requests);
  expect(requests).not.toContain("Show the exact conditions");

  await page.locator(".ways .previous").click();
  await expect(page.locator("playground-sheet")).toBeVisible();
  await expectNoEnglish(page);
});

test("a live figure is translated", async ({ page }) => {
  await openTranslated(page, LIVE_FIGURE);
  for (const button of [".go", ".go", ".submit button", ".network button", ".half", ".network button"])
    await press(page, button);
});

test("a figure that loads after the page was translated is translated too", async ({ page }) => {
  await page.goto("./article.html");
  await page.evaluate(startTranslator);
  const figure = page.locator("consensus-playground").last();
  await figure.scrollIntoViewIfNeeded();
  await expect(caption(figure)).toHaveText(/\p{sc=Cyrillic}/u);
});

test("search results are translated", async ({ page }) => {
  await page.goto("./course.html");
  await page.evaluate(startTranslator);
  for (const query of ["split vote", "snapshot"]) {
    await page.getByRole("searchbox").fill(query);
    await expect(page.locator("#found li").first()).toBeVisible();
    await expectNoEnglish(page);
  }
});

for (const method of ["font", "in place", "rebuilding"])
  test(`a late translation doesn't cover a newer sentence, which is requested whole: ${method}`, async ({
    page,
  }) => {
    await open(page, LESSON);
    await page.evaluate(`(${startTranslator})("${method}"); translator.isHeld = true`);
    await advance(page);
    const english = await shownCaption(page);

    await page.evaluate(() => Object.assign(globalThis.translator, { isHeld: false }));
    await expect(caption(page)).toHaveText(
      await page.evaluate((text) => globalThis.translator.translated(text), english),
    );
    expect(await page.evaluate(() => globalThis.translator.requests)).toContain("n2 keeps x=3.");
    await expect(server(page, "n1").locator("text.name")).toHaveText("n1");

    await advance(page);
    await expectNoEnglish(page);
  });

test("returning to the original brings back the caption's chips", async ({ page }) => {
  await openTranslated(page, `${LESSON}/3`);
  await page.evaluate(() => {
    globalThis.translator.isHeld = true;
    document.documentElement.lang = "en";
    document.documentElement.classList.remove("translated-ltr");
  });

  await expect(caption(page)).toContainText("n2 keeps x=3.");
  await expect(caption(page).locator(".chip")).toBeVisible();
  await expect(storyButton(page)).toHaveText("Next");
});

for (const width of [1366, 390])
  for (const [name, address] of Object.entries({ lesson: LESSON, sandbox: SANDBOX, figure: LIVE_FIGURE }))
    test(`longer words leave the controls of a ${name} usable at ${width} pixels`, async ({ page }) => {
      await page.setViewportSize({ width, height: 660 });
      await openTranslated(page, address);

      const rows = page.locator("header.site, playground-toolbar, playground-panel .bar, .controls");
      const controls = rows.locator(":is(a, button, input):not([data-press=skip]):visible");
      expect(await controls.evaluateAll(crowdedControls)).toEqual([]);
    });
