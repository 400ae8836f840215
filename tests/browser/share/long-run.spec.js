// Checks that a run that is too long for a short link is preserved like any other.

import { frameDigest, halt, open, openEditor, openSandbox, share } from "../support/cluster.js";
import { expect, test } from "../support/playground.js";

/** Returns a lesson with too many captions to fit in a short link. */
function lesson(captions = 700) {
  let noise = 1;
  const next = () => {
    noise = (noise * 48_271) % 2_147_483_647;
    return noise.toString(36);
  };
  const words = () => Array.from({ length: 14 }, next).join(" ");
  const steps = Array.from({ length: captions }, (_, n) => `run 1ms\ncaption "Step ${n + 1}: ${words()}."\n`);
  return `consensus 1\ntitle "A long lesson"\nprotocol raft\nservers 4\n\n${steps.join("")}`;
}

const title = (page) => page.evaluate(() => document.querySelector("consensus-app").player.info?.title);
/** Whether the editor holds the whole lesson. */
const editorHasLesson = (page) =>
  page.evaluate(() => {
    const { renderRoot } = document.querySelector("consensus-app");
    const editor = renderRoot.querySelector("playground-panel")?.renderRoot.querySelector("playground-text");
    return editor?.text.includes('caption "Step 700: ') ?? false;
  });

/**
 * Plays a scenario from the editor.
 * @param isMoving whether the run is playing, so that the URL lags behind the run
 */
async function playText(page, text, isMoving = false) {
  await (isMoving ? openSandbox(page) : open(page).then(() => halt(page)));
  await openEditor(page);
  const file = { name: "long.scenario", mimeType: "", buffer: Buffer.from(text) };
  await page.locator("playground-text input").setInputFiles(file);
  await expect.poll(() => editorHasLesson(page)).toBe(true);
}

test("a long lesson keeps its position across reload, Back and Forward", async ({ page }) => {
  await playText(page, lesson());
  await expect.poll(() => title(page)).toBe("A long lesson");
  await halt(page);
  await page.evaluate(() =>
    document.querySelector("consensus-app").player.move((cursor) => cursor.seekTime(300_000)),
  );
  const mine = await frameDigest(page);
  await expect.poll(() => page.evaluate(() => location.hash.includes("open%20at%20300ms"))).toBe(true);
  await page.reload();
  await expect.poll(() => title(page)).toBe("A long lesson");
  await expect.poll(() => frameDigest(page)).toBe(mine);
  await expect.poll(() => editorHasLesson(page)).toBe(true);
  await page.goBack();
  await expect.poll(() => title(page)).not.toBe("A long lesson");
  await page.goForward();
  await expect.poll(() => title(page)).toBe("A long lesson");
  await expect.poll(() => frameDigest(page)).toBe(mine);
});

test("the text survives a reload that happens before the URL is updated", async ({ page }) => {
  await page.addInitScript(() => {
    const push = history.pushState.bind(history);
    history.pushState = (...entry) => {
      push(...entry);
      const replace = history.replaceState.bind(history);
      history.replaceState = (state) => replace(state, ""); // the run's link never arrives
      window.hasStepped = true;
    };
  });
  await playText(page, lesson(), true);
  await page.waitForFunction(() => window.hasStepped);
  await page.reload();
  await openEditor(page);
  await expect.poll(() => editorHasLesson(page)).toBe(true);
});

test("Share warns when a link is too long for email", async ({ page }) => {
  await playText(page, lesson());
  await expect.poll(() => title(page)).toBe("A long lesson");
  await page.getByRole("button", { name: "Share" }).click();
  const dialog = page.getByRole("dialog", { name: "Share", exact: true });
  await expect(dialog).toContainText("Email and chat apps may truncate a link this long.");
  const link = await page.getByLabel("Opens at the beginning", { exact: true }).inputValue();
  await page.goto("about:blank");
  await page.goto(link);
  await expect.poll(() => title(page)).toBe("A long lesson");
});

const MAX_BYTES = 262_144;

/** Opens a run that is within a few bytes of the size limit, at its end. */
async function openFullRun(page) {
  const write = `submit c1 set ${"k".repeat(200)}=1\nrun 1ms\n`;
  const text = `consensus 1\nprotocol raft\nengine 7\n\n${write.repeat(1_150)}run 1s\ncrash n1\n`;
  const waits = "run 1ms\n".repeat((MAX_BYTES - text.length) / 8);
  await open(page, `#text=${encodeURIComponent(text + waits)}`);
  await halt(page);
  await page.evaluate(() =>
    document.querySelector("consensus-app").player.move((c) => c.seekTime(2_500_000)),
  );
}

test("a run at the size limit is shared as a moment, and keeps a caption that doesn't fit", async ({
  page,
}) => {
  await openFullRun(page);
  const dialog = await share(page);
  await expect(dialog).toContainText("too large to add captioned steps to");
  const link = await dialog.getByLabel("Opens at this moment", { exact: true }).inputValue();
  await dialog.getByRole("button", { name: "More" }).click();
  expect((await dialog.getByLabel("Scenario text").inputValue()).length).toBeLessThanOrEqual(MAX_BYTES);

  const caption = "This caption is too long for the room that is left. ".repeat(3);
  await dialog.getByLabel("Caption").fill(caption);
  await expect(dialog).toContainText("Your changes can't be shared");
  await page.keyboard.press("Escape");
  await share(page);
  await expect(dialog).toContainText("Your changes can't be shared");
  await expect(dialog.getByLabel("Caption")).toHaveValue(caption);

  const mine = await frameDigest(page);
  await page.goto("about:blank");
  await page.goto(link);
  await expect.poll(() => frameDigest(page)).toBe(mine);
});

test("a long transcript is only previewed in part, but copied whole", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await open(page, `#text=${encodeURIComponent("consensus 1\nprotocol raft\nopen at 20s\n")}`);
  const dialog = await share(page, "More");
  await dialog.getByText("Transcript", { exact: true }).click();
  await dialog.getByLabel("Transcript format").selectOption("jsonl");
  const preview = dialog.getByLabel("Transcript text");
  await expect(preview).toHaveValue(/\}\n\[This preview only shows the start.*\]\n$/);

  await dialog.getByRole("button", { name: "Copy the transcript" }).click();
  await expect(dialog).toContainText("Copied the transcript.");
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  expect(JSON.parse(copied.trim().split("\n").at(-1)).at).toBeGreaterThan(19_000_000);
});
