import { violations } from "../support/axe.js";
import { settled } from "../support/playback.js";
import { expect, test } from "../support/playground.js";

test("the example article's three figures play to their ends, and its prose points at one", async ({
  page,
}) => {
  await page.goto("./article.html");
  const endings = { crash: "n3 committed x=2", split: "x=2 survived.", "catch-up": "n3 is back" };
  for (const [id, ending] of Object.entries(endings)) {
    const figure = page.locator(`#${id}`);
    await figure.evaluate(async (element) => {
      const { story } = await element.info();
      await element.goToStep(story.length / 2);
    });
    await expect(figure.locator("playground-story")).toContainText(ending);
  }

  expect(await violations(page)).toEqual([]);

  const split = page.locator("#split");
  await page.getByText("The new leader").hover();
  await settled(split);
  await expect(split.locator("playground-stage")).toHaveAttribute("dims");
});
