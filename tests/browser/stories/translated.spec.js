// Simulates Google Translate, which replaces each text node with a <font> element containing the translation.

import { caption, halt, open, proceed, server } from "../support/cluster.js";
import { playToStop } from "../support/playback.js";
import { expect, test } from "../support/playground.js";

/** A lesson whose captions contain glossary terms. */
const LESSON = "#a-split-vote-elects-nobody";
/** Every word is translated to this one. */
const WORD = "Wort";

/**
 * Translates all text, including in shadow roots. With `ignoresOptOut`, it ignores `translate=no`. Runs in
 * the page.
 */
function translate({ ignoresOptOut, WORD }) {
  const each = (root) => {
    const texts = [];
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_ELEMENT | NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      const { currentNode: node } = walker;
      if (node.shadowRoot) each(node.shadowRoot);
      const { parentElement } = node;
      const isLeft =
        parentElement?.closest("style, font") || (!ignoresOptOut && parentElement?.closest("[translate=no]"));
      if (node instanceof Text && /\p{L}/u.test(node.data) && !isLeft) texts.push(node);
    }
    for (const text of texts) {
      const [outer, inner] = [document.createElement("font"), document.createElement("font")];
      inner.textContent = text.data.replace(/[\p{L}\p{N}]+/gu, WORD);
      outer.append(inner);
      text.parentNode.insertBefore(outer, text);
      text.remove();
    }
  };
  each(document.body);
}

/** Returns the caption that is on screen. */
const shownCaption = (page) => caption(page).evaluate((element) => element.textContent.trim());
/** Returns the caption that the story bar should be showing. */
const expectedCaption = (page) =>
  page.evaluate(() => {
    const { text, headline } = document.querySelector("consensus-app").page.runMode.content;
    return [text, headline].filter(Boolean).join(" ");
  });

test("a caption is never half translated, and servers keep their names", async ({ page }) => {
  await open(page, LESSON);
  await page.evaluate(translate, { ignoresOptOut: false, WORD });
  await expect(caption(page)).toContainText(WORD);
  for (const [n, ignoresOptOut] of [true, false, true].entries()) {
    await proceed(page);
    await playToStop(page);
    expect(await page.evaluate(() => document.querySelector("consensus-app").story.now)).toBe(n + 1);
    await halt(page);
    const words = await shownCaption(page);
    expect(words).toBe(await expectedCaption(page));
    await expect(server(page, "n1").locator("text.name")).toHaveText("n1");
    await page.evaluate(translate, { ignoresOptOut, WORD });
    expect(await shownCaption(page)).toMatch(/^(Wort|\P{L})+$/u);
  }
});

test("unchanged text stays translated after a re-render", async ({ page }) => {
  await open(page, LESSON);
  await halt(page);
  await page.evaluate(translate, { ignoresOptOut: false, WORD });
  const words = await shownCaption(page);
  await page.evaluate(() => document.querySelector("consensus-app").page.runMode.bar.renderNow());
  expect(await shownCaption(page)).toBe(words);
});
