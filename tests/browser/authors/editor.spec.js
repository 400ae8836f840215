// Tests the scenario editor: actions on the stage appear as lines, and typed text is checked and run.

import { halt, menuItem, open, openEditor, server, servers, stepUntilLeader } from "../support/cluster.js";
import { settled } from "../support/playback.js";
import { expect, test } from "../support/playground.js";

const field = (page) => page.getByRole("textbox", { name: "Scenario text" });
const status = (page) => page.locator("playground-text .said");
const suggestions = (page) => page.locator(".cm-tooltip-autocomplete li");
const run = (page) => page.getByRole("button", { name: "Run", exact: true });

/** Returns the editor's full text, including lines that are scrolled out of view. */
const editorText = (page) =>
  page.evaluate(
    () =>
      document
        .querySelector("consensus-app")
        .renderRoot.querySelector("playground-panel")
        .renderRoot.querySelector("playground-text").text,
  );

/** Opens a plain run and the editor. */
async function openInEditor(page, text = "consensus 1\nprotocol raft\n") {
  await open(page, `#text2=${encodeURIComponent(text)}`);
  await halt(page);
  await openEditor(page);
  await expect(field(page)).toBeVisible();
  await expect.poll(() => editorText(page)).toContain("protocol raft");
}

/** Replaces the editor's text using the keyboard. */
async function fill(page, text) {
  await field(page).click();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.press("Delete");
  await page.keyboard.insertText(text);
}

test("a click on the stage adds a readable line to the scenario", async ({ page }) => {
  await openInEditor(page);
  const leader = await stepUntilLeader(page);
  await server(page, leader).click();
  await menuItem(page, /^Crash/).click();
  await expect.poll(() => editorText(page)).toMatch(/\nuntil leader within 2s\ncrash leader\n$/);
});

test("a syntax error is reported while typing, and the text is kept", { tag: "@everyday" }, async ({
  page,
}) => {
  await openInEditor(page);
  await fill(page, "consensus 1\nprotocol raft\nservers 5\nwait 2s\n");
  await expect(status(page)).toHaveText("Line 4: unknown keyword `wait`; did you mean `run`?");
  await run(page).click();
  await settled(page);
  await expect(servers(page)).toHaveCount(3);
  expect(await editorText(page)).toContain("wait 2s");
  await page.keyboard.press("Delete"); // the error is selected
  await page.keyboard.insertText("run");
  await expect(status(page)).toHaveText("");
  await page.keyboard.press("ControlOrMeta+Enter");
  await expect(servers(page)).toHaveCount(5);
});

test("the editor suggests completions at the cursor", async ({ page }) => {
  await openInEditor(page);
  await field(page).click();
  await page.keyboard.press("ControlOrMeta+End");
  await page.keyboard.type("\ncra");
  await expect(suggestions(page).first()).toContainText("crash");
  await suggestions(page).first().click();
  await page.keyboard.type(" ");
  await expect(suggestions(page).first()).toContainText("leader");
  await page.keyboard.press("Escape");
  await expect(suggestions(page)).toHaveCount(0);
  await expect(field(page)).toBeVisible();
  expect(await editorText(page)).toMatch(/\ncrash $/);
});

test("running from the cursor's line reports failed expectations", async ({ page }) => {
  await openInEditor(page);
  await fill(page, "consensus 1\nprotocol raft\n\nuntil leader within 2s\nrun 1s\nexpect leaders == 2\nstop");
  await page.keyboard.press("ArrowUp");
  await page.keyboard.press("ArrowUp");
  await page.getByRole("button", { name: "Run from line 5" }).click();
  await expect(status(page)).toContainText("Line 6: leaders == 2 does not hold: leaders is 1");
  await settled(page);
  const at = await page.evaluate(() => document.querySelector("consensus-app").player.frame.at);
  expect(at).toBeGreaterThan(1_000_000);
});

test("an expectation that couldn't be checked is reported, ahead of any hint", async ({ page }) => {
  await openInEditor(page);
  await fill(
    page,
    'consensus 1\nprotocol raft\ncaption "n2 waits."\nrun 1ms\nexpect never(leader.term > 1)\n',
  );
  await run(page).click();
  await expect(status(page)).toContainText("Line 5: never(leader.term > 1) couldn't be checked");
});

test("a draft survives a change to the run and a reload", async ({ page }) => {
  await openInEditor(page);
  await fill(page, "consensus 1\nprotocol raft\nservers 4\n# not yet");
  await server(page, "n1").click();
  await menuItem(page, /^Crash/).click();
  const show = page.getByRole("button", { name: "Show that run's text" });
  await expect(show).toBeVisible();
  expect(await editorText(page)).toContain("# not yet");
  await settled(page);
  await page.reload();
  await expect(field(page)).toBeVisible(); // the editor reopens automatically
  await expect.poll(() => editorText(page)).toContain("# not yet");
  await show.click();
  await expect.poll(() => editorText(page)).not.toContain("# not yet");
  await field(page).click();
  await page.keyboard.press("ControlOrMeta+z");
  expect(await editorText(page)).toContain("# not yet");
});

test("the page warns before unloading if the draft can't be stored", async ({ page }) => {
  await openInEditor(page);
  const asked = [];
  page.on("dialog", (dialog) => {
    asked.push(dialog.type());
    dialog.accept();
  });
  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("no room", "QuotaExceededError");
    };
  });
  await fill(page, "consensus 1\nprotocol raft\n# not yet");
  const warnsOnUnload = () => !dispatchEvent(new Event("beforeunload", { cancelable: true }));
  await expect.poll(() => page.evaluate(warnsOnUnload)).toBe(true);
  await page.reload();
  expect(asked).toEqual(["beforeunload"]);
  await expect(field(page)).toBeVisible();
  // Otherwise the run's text could overwrite what we type next.
  await expect.poll(() => editorText(page)).toContain("protocol raft");
  await fill(page, "consensus 1\nprotocol raft\n# still not");
  await page.waitForFunction(() => sessionStorage["consensus-playground.draft"]?.endsWith("# still not"));
  expect(await page.evaluate(warnsOnUnload)).toBe(false);
});

test("a file can be opened with the button or dropped anywhere", async ({ page }) => {
  await openInEditor(page);
  const file = (servers) => `consensus 1\nprotocol zab\nservers ${servers}\n`;
  const buffer = Buffer.from(file(5));
  await page.locator("playground-text input").setInputFiles({ name: "a.scenario", mimeType: "", buffer });
  await expect(servers(page)).toHaveCount(5);
  await page.getByRole("tab", { name: "Events" }).click();
  await page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], "b.scenario"));
    const event = new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true });
    document.querySelector("consensus-app").dispatchEvent(event);
  }, file(4));
  await expect(servers(page)).toHaveCount(4);
  await expect(field(page)).toBeVisible();
});
