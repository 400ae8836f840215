// Tests the scenario editor: actions on the stage appear as lines, and typed text is checked and run.

import { readFile } from "node:fs/promises";
import {
  halt,
  menuItem,
  open,
  openEditor,
  server,
  servers,
  share,
  stepUntilLeader,
} from "../support/cluster.js";
import { playToStop, settled } from "../support/playback.js";
import { expect, test } from "../support/playground.js";

const field = (page) => page.getByRole("textbox", { name: "Scenario text" });
const status = (page) => page.locator("playground-text .said");
const suggestions = (page) => page.locator(".cm-tooltip-autocomplete li");
const run = (page) => page.getByRole("button", { name: "Run", exact: true });
const showRunText = (page) => page.getByRole("button", { name: "Show that run's text" });
const setAside = (page) => page.locator("playground-text .aside");

const LESSON = `consensus 1
title "My lesson"
protocol raft
servers 4

# The election
until leader within 2s
caption "{leader} leads."
stop


# The end
run 1s
caption "Nothing has changed."
stop
`;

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

/** Puts the newest text that is set aside back into the editor. */
async function bringBack(page) {
  if ((await setAside(page).getAttribute("open")) === null) await setAside(page).locator("summary").click();
  await page.getByRole("button", { name: "Bring it back" }).first().click();
}

/** Types the lesson, and plays it up to its first stop. */
async function playLesson(page) {
  await openInEditor(page);
  await fill(page, LESSON);
  await run(page).click();
  await expect(servers(page)).toHaveCount(4);
  await playToStop(page);
}

test("a story with two endings plays its first ending first, and its link shows both", async ({ page }) => {
  const guide = await readFile(new URL("../../../docs/author.md", import.meta.url), "utf8");
  await openInEditor(page);
  await fill(page, /### Before and after.*?```scenario\n(.*?)```/s.exec(guide)[1]);
  await run(page).click();
  await playToStop(page);
  await expect(page.locator("playground-story")).toContainText("eu-b is cut off");
  await expect(page.locator("playground-story")).toContainText("Step 1 of 3");

  const dialog = await share(page);
  await expect(dialog.getByRole("textbox", { name: "Opens at this moment" })).toHaveValue(/^[^?]+#/);
});

const asksToLeave = (page) =>
  page.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));

async function crash(page, name) {
  await server(page, name).click();
  await menuItem(page, /^Crash/).click();
}

const paste = (page, text) =>
  field(page).evaluate((field, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    field.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, text);

const drop = (page, text) =>
  page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], "b.scenario"));
    const event = new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true });
    document.querySelector("consensus-app").dispatchEvent(event);
  }, text);

test("a click on the stage adds a readable line to the scenario", async ({ page }) => {
  await openInEditor(page);
  const leader = await stepUntilLeader(page);
  await server(page, leader).click();
  await menuItem(page, /^Crash/).click();
  await expect.poll(() => editorText(page)).toMatch(/\nuntil leader within 2s\ncrash leader\n$/);
  expect(await asksToLeave(page)).toBe(false); // nothing was typed
});

test("closing the tab asks first, until the words that were typed in Share have been copied", async ({
  page,
}) => {
  await openInEditor(page);
  await page.getByRole("button", { name: "Share" }).click();
  await page.getByRole("textbox", { name: "Title" }).fill("My own words");
  expect(await asksToLeave(page)).toBe(true);

  await page.getByRole("button", { name: "Copy link" }).first().click();
  await expect.poll(() => asksToLeave(page)).toBe(false);
});

test("without storage, the editor says so, and closing asks first until the text is in a file", async ({
  page,
}) => {
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  await playLesson(page);
  await expect(page.getByText("storage is full or blocked")).toBeVisible();

  await page.reload();
  await expect(field(page)).toContainText("# The election");
  expect(await asksToLeave(page)).toBe(true);

  await Promise.all([page.waitForEvent("download"), page.keyboard.press("ControlOrMeta+s")]);
  expect(await asksToLeave(page)).toBe(false);
});

test("pasting one lesson over another keeps both for a later visit, each in its latest version", async ({
  page,
  context,
}) => {
  await playLesson(page);
  for (const line of ["# one\n", "# two\n"]) {
    await field(page).press("ControlOrMeta+End");
    await page.keyboard.insertText(line);
    await run(page).click();
    await settled(page);
  }
  await expect(setAside(page)).toHaveCount(0);

  await field(page).press("ControlOrMeta+a");
  await paste(page, LESSON.replace("My lesson", "Another"));
  await expect(setAside(page)).toContainText("Set aside: “My lesson”");
  expect(await asksToLeave(page)).toBe(false);

  const later = await context.newPage();
  await openInEditor(later);
  await expect(setAside(later).locator("li")).toHaveCount(2);
  await later.close();
});

test("undoing the opening of a file doesn't count as an edit of the text that was opened", async ({
  page,
}) => {
  await playLesson(page);
  await drop(page, LESSON.replace("My lesson", "A file"));
  await expect(setAside(page)).toContainText("Set aside: “My lesson”");
  await drop(page, LESSON);
  await expect(setAside(page)).toHaveCount(0);

  await field(page).press("ControlOrMeta+z");
  await expect(setAside(page)).toContainText("Set aside: “My lesson”");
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
  await crash(page, "n1");
  const show = showRunText(page);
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

test("acting in the middle of a lesson leaves it whole, also after a reload and Back", async ({ page }) => {
  await playLesson(page);
  await crash(page, "n1");
  await expect(showRunText(page)).toBeVisible();
  expect(await editorText(page)).toBe(LESSON);

  await settled(page);
  await page.reload();
  await expect(showRunText(page)).toBeVisible();
  expect(await editorText(page)).toBe(LESSON);

  await page.goBack();
  await expect(setAside(page)).toBeVisible();
  await page.goForward();
  await expect.poll(() => editorText(page)).toBe(LESSON);

  await showRunText(page).click();
  await expect.poll(() => editorText(page)).toMatch(/# The election\n.*\ncrash \w+\n$/s);
  await bringBack(page);
  expect(await editorText(page)).toBe(LESSON);
});

test("opening a file sets a draft aside, and the editor keeps edits when its tab is reopened", async ({
  page,
}) => {
  await openInEditor(page);
  await fill(page, "# unfinished");
  await drop(page, LESSON);
  await expect.poll(() => editorText(page)).toBe(LESSON);

  await field(page).click();
  await page.keyboard.press("ControlOrMeta+End");
  await page.keyboard.insertText("# more");
  await page.getByRole("tab", { name: "Events" }).click();
  await openEditor(page);
  await expect(showRunText(page)).toBeVisible();
  expect(await editorText(page)).toBe(`${LESSON}# more`);

  await bringBack(page);
  expect(await editorText(page)).toBe("# unfinished");
  await bringBack(page);
  expect(await editorText(page)).toBe(`${LESSON}# more`);
});

test("the author's text is saved as a file as it is, even with errors", async ({ page }) => {
  const saved = async (press) => {
    const [file] = await Promise.all([page.waitForEvent("download"), press()]);
    return [file.suggestedFilename(), await readFile(await file.path(), "utf8")];
  };

  await playLesson(page);
  await crash(page, "n1");
  await expect(showRunText(page)).toBeVisible();
  expect(await saved(() => page.keyboard.press("ControlOrMeta+s"))).toEqual(["my-lesson.scenario", LESSON]);

  await fill(page, "not a scenario");
  const button = page.getByRole("button", { name: "Save as a file" });
  expect(await saved(() => button.click())).toEqual(["consensus.scenario", "not a scenario"]);
});

test("a file can be opened with the button or dropped anywhere, also with Windows line endings", async ({
  page,
}) => {
  await openInEditor(page);
  const file = (servers) => `consensus 1\r\nprotocol zab\r\nservers ${servers}\r\n`;
  const buffer = Buffer.from(file(5));
  await page.locator("playground-text input").setInputFiles({ name: "a.scenario", mimeType: "", buffer });
  await expect(servers(page)).toHaveCount(5);
  await page.getByRole("tab", { name: "Events" }).click();
  await drop(page, file(4));
  await expect(servers(page)).toHaveCount(4);
  await expect(field(page)).toBeVisible();
});
