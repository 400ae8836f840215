import { bar, open, openSandboxTab, ruleLine, stepToOffer } from "../support/cluster.js";
import { playToStop, playUntil, settled } from "../support/playback.js";
import { expect, test } from "../support/playground.js";

/** Returns all text on the page, including its title and URL. Runs in the page. */
function allPageText() {
  const parts = (node) => [...(node.shadowRoot?.childNodes ?? []), ...node.childNodes];
  const read = (node) =>
    node.nodeType === Node.TEXT_NODE
      ? node.data
      : [node.title ?? "", node.ariaLabel ?? "", ...parts(node).map(read)].join(" ");
  return [read(document.documentElement), document.title, location.href].join(" ");
}

test("the quiz switches off a random rule and doesn't reveal it before the answer", async ({ page }) => {
  await open(page, "?play=quiz");
  const box = bar(page);
  const playToQuestion = () => playUntil(page, box, "One rule is off in this run. Which one?");
  await playToQuestion();
  await expect(box.locator(".answer")).toHaveCount(4);
  const off = await page.evaluate(
    () => document.querySelector("consensus-app").page.modes.loaded.get("quiz").view.off,
  );
  await openSandboxTab(page, "Events");
  await playToStop(page);
  const before = await page.evaluate(allPageText);
  const wrong = (await box.locator(".answer span").allTextContents()).find((words) => words !== off.words);
  const mentions = (words) => before.split(words).length - 1;
  expect(mentions(off.words), "only as often as a wrong choice").toBe(mentions(wrong));
  expect(before).not.toContain(off.key);
  expect(before).not.toContain(off.whenOff);
  expect(await page.title()).toContain("a rule is off");
  await page.getByRole("button", { name: "Share" }).click();
  await expect(page.getByRole("alert")).toContainText("give the answer away");
  await page.getByRole("button", { name: "Close this message" }).click();

  await box.getByRole("button", { name: wrong }).click();
  await expect(box.locator(".heading")).toContainText("Not that one.");
  await expect(box).toContainText(off.whenOff);
  await expect(page.getByTitle(`Off: ${off.words}`)).toBeVisible();

  await box.getByRole("button", { name: "Try another" }).click();
  await playToQuestion();
  const next = await page.evaluate(
    () => document.querySelector("consensus-app").page.modes.loaded.get("quiz").view.off,
  );
  expect(next.key).not.toBe(off.key);
  const choices = await box.locator(".answer span").allTextContents();
  await settled(page);
  await page.keyboard.press(String(choices.indexOf(next.words) + 1));
  await expect(box.locator(".heading")).toContainText("Correct.");
  const described = await box.locator(".red").innerText(); // read before any of this run has played

  await box.getByRole("button", { name: "Watch it break" }).click();
  await settled(page);
  await expect(ruleLine(page, next.key)).not.toBeChecked();
  await stepToOffer(page, "Switch the rule on");
  expect(await page.locator("consensus-app").evaluate(({ player }) => player.frame.harm.harm)).toBe(
    described,
  );

  await page.getByRole("button", { name: "Back to the quiz" }).click();
  await playToQuestion();
});
