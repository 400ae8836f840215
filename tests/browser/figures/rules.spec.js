// Tests a rule's story and the sheet of rules in an embedded figure.

import { openSandboxTab, ruleLine, stepToOffer } from "../support/cluster.js";
import { expectHeadline } from "../support/headline.js";
import { playToStop, settled } from "../support/playback.js";
import { expect, figureWith, read, storyButton, test, three } from "./article.js";

const LINE = "Vote for only one candidate per term";

test("a figure of a rule's story shows its line struck out, and then beside the restored one", async ({
  page,
  show,
}) => {
  await show(figureWith(read("www/content/rules/raft/one-vote-per-term.scenario")));
  await stepToOffer(page, "Switch the rule on");
  await expect(page.getByRole("deletion")).toHaveText(LINE);

  await storyButton(page).click();
  await playToStop(page);
  await expect(page.getByRole("insertion")).toHaveText(LINE);
  await expect(page.getByRole("deletion")).toHaveText(LINE);
});

test("a line can be struck out in a figure's sandbox, which has no links to the Rules page", async ({
  page,
  show,
}) => {
  await show(figureWith(three, 'sandbox style="display: block; width: 1100px"'));
  await openSandboxTab(page, "Rules");
  await ruleLine(page, "one-vote-per-term").click();
  await settled(page);
  await expect(ruleLine(page, "one-vote-per-term")).not.toBeChecked();
  const headline = page.locator("playground-headline .text");
  const { sentences } = await expectHeadline(page, headline, { dormant: ["one-vote-per-term"] });
  await expect(headline).toContainText(sentences.at(-1));
  await expect(page.getByRole("button", { name: /what breaks|needs it/ })).toHaveCount(0);
});
