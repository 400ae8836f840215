// Opens every screen of the main page on a laptop and a phone, and checks that its main controls can be pressed.

import { SCREENS } from "../../www/playground/app/screens.js";
import {
  bar,
  chooseOption,
  open,
  playbackButton,
  playhead,
  ruleLine,
  server,
  storyButton,
} from "./support/cluster.js";
import { settled } from "./support/playback.js";
import { expect, test } from "./support/playground.js";

const LAPTOP = { width: 1366, height: 650 };
const PHONE = { width: 390, height: 664 };
const LESSON = "#a-leader-makes-six-messy-logs-its-own/3";
const RULE_STORY = "#rules/raft/commit-own-term-only";

const button = (page, name) => page.getByRole("button", { name }).first();
const play = (page) => playbackButton(page, /^(Play|Pause)/);
const steps = (page) => page.getByRole("slider", { name: "Steps" });
/** The first line of Raft's sheet, the last of its longest column, and its last folded box. */
const corners = (page) => [
  ruleLine(page, "term-survives-crash"),
  ruleLine(page, "compare-term-first"),
  page.locator("playground-sheet summary").last(),
];
const inSandbox = (page) => [
  button(page, /^Submit/),
  button(page, /^Partition/),
  button(page, /^Step/),
  play(page),
];

/**
 * For each screen, some addresses that show it, with a button to press first and the controls to check. `sizes` is for
 * a screen that doesn't appear at every size.
 */
const EXAMPLES = {
  game: [{ address: "#build-raft", controls: (page) => [storyButton(page)] }],
  report: [{ address: "#plan", controls: (page) => [storyButton(page), page.getByLabel("System")] }],
  cards: [{ address: "?play=drop", controls: (page) => [storyButton(page), button(page, "Show all rules")] }],
  page: [{ address: "?play=logs", controls: (page) => [storyButton(page)] }],
  comparison: [
    {
      address: "#same-failure-three-protocols-the-entry-dies",
      controls: (page) => [storyButton(page), play(page)],
    },
  ],
  recording: [
    {
      address: "?play=logs",
      press: "Show an example",
      controls: (page) => [playhead(page), play(page), button(page, "Sequence diagram"), storyButton(page)],
    },
  ],
  rules: [
    {
      address: "?play=rules",
      sizes: [LAPTOP],
      controls: (page) => [button(page, /^Step/), play(page), playhead(page), ...corners(page)],
    },
  ],
  sheet: [
    { address: "?play=rules", sizes: [PHONE], controls: (page) => [ruleLine(page, "term-survives-crash")] },
    { address: "?present&play=rules", sizes: [LAPTOP], controls: corners },
  ],
  "rule story": [4, 8, "answer"].map((place) => ({
    address: `${RULE_STORY}/${place}`,
    controls: (page) => [
      storyButton(page),
      button(page, /^Back$/),
      button(page, /^Answer/),
      button(page, "All rules"),
    ],
  })),
  sandbox: [
    {
      address: "?play=free",
      controls: (page) => [...inSandbox(page), playhead(page), button(page, "Share")],
    },
    { address: "?present&play=free", controls: inSandbox },
  ],
  commentary: [
    {
      address: "?play=quiz",
      press: "Show the answer",
      controls: (page) => [storyButton(page), play(page), playhead(page)],
    },
  ],
  lesson: [{ address: LESSON, controls: (page) => [storyButton(page), play(page), steps(page)] }],
  "first story": [
    { address: "", controls: (page) => [storyButton(page), play(page), playhead(page), server(page, "n1")] },
  ],
};

for (const { name } of SCREENS)
  test(`the main controls of the ${name} screen are in view and uncovered`, async ({ page }) => {
    for (const { address, press, controls, sizes = [LAPTOP, PHONE] } of EXAMPLES[name]) {
      await page.setViewportSize(sizes[0]);
      await open(page, address);
      if (press) await button(page, press).click();
      await expect(page.locator("consensus-app")).toHaveAttribute("screen", name);

      for (const size of sizes) {
        await page.setViewportSize(size);
        await settled(page);
        for (const control of controls(page)) {
          await expect(control, `${address} at ${size.width}`).toBeInViewport({ ratio: 0.99 });
          await control.click({ trial: true });
        }
      }
    }
  });

/** Opens and closes the sequence diagram, and checks that some parts of the screen stay as they were. */
async function expectUnchangedByDiagram(page, parts) {
  const look = () =>
    Promise.all(parts.map(async (part) => [await part.boundingBox(), await part.ariaSnapshot()]));
  const before = await look();

  await chooseOption(page, "Sequence diagram");
  await expect(page.locator("playground-diagram")).toBeVisible();
  expect(await look()).toEqual(before);

  await chooseOption(page, "Sequence diagram");
  await expect(page.locator("playground-diagram")).toHaveCount(0);
  expect(await look()).toEqual(before);
}

test("the sequence diagram leaves a lesson's captions and steps alone", async ({ page }) => {
  await open(page, LESSON);
  await expectUnchangedByDiagram(page, [bar(page), steps(page)]);
});
