// Uses the page as a visitor would, and takes the documentation's pictures along the way. The script drives the
// page's clock, as the browser tests do, so the pictures are the same on every run.

import { PNG } from "pngjs";
import { controlledContext, playFor, playUntil, settled } from "../../tests/browser/support/playback.js";
import { gifOf } from "../../www/playground/share/gif.js";

/** @import { Browser, Page } from "@playwright/test" */

const SCREEN = { width: 1280, height: 800 };
const LAPTOP = { width: 1366, height: 680 };
const DIAGRAM = { width: 820, height: 480 };
const FIGURE = { width: 820, height: 460 };
const LIVE_FIGURE = { width: 640, height: 420 };
/** The longest that a press in a live figure plays, in milliseconds. */
const PRESS_MS = 4_500;
/** The screen time between two frames of the animation, and how long a frame is shown, in milliseconds. */
const STRIDE_MS = 900;
const DELAY_MS = { playing: 140, reading: 2_600, ending: 5_000 };
/** An upper bound on the frames that lead up to one key moment. */
const MAX_FRAMES = 40;
/** How long the page's CSS transitions take to finish, in milliseconds. */
const TRANSITION_MS = 500;

/**
 * Returns the pictures by file name.
 * @param {Browser} browser
 * @param {string} address
 */
export async function takeScreenshots(browser, address) {
  const open = async (/** @type {string} */ path, /** @type {typeof SCREEN} */ viewport) => {
    const context = await controlledContext(browser, { viewport, colorScheme: "light" });
    const page = await context.newPage();
    await page.goto(`${address}${path}`);
    await page.locator("playground-stage .server, playground-diagram svg").first().waitFor();
    await settled(page);
    return page;
  };
  const { gif, still, link } = await partitionAndHeal(await open("?play=free", SCREEN));
  return {
    "sandbox.gif": gif,
    "sandbox.png": still,
    "rules.png": await shotOf(await open("#rules/raft", LAPTOP)),
    "fork.png": await shotOf(await open("#rules/raft/commit-own-term-only/8", LAPTOP)),
    "diagram.png": await shotOf(
      await open("embed.html?show=messages+caption#a-proposer-takes-up-what-it-finds/7", DIAGRAM),
    ),
    "figure.png": await shotOf(await open(`embed.html${link}`, FIGURE)),
    "live.png": await writeOnBothSides(await open("embed.html", LIVE_FIGURE)),
    "failure.png": await failingProgram(await open("write.html", SCREEN)),
  };
}

/** @param {Page} page */
async function shotOf(page) {
  await page.waitForTimeout(TRANSITION_MS);
  return page.screenshot();
}

/**
 * Plays the classic experiment: partition the cluster, write on both sides, and heal.
 * @param {Page} page
 */
async function partitionAndHeal(page) {
  const app = page.locator("consensus-app");
  const press = (/** @type {string} */ name) => page.getByRole("button", { name, exact: true }).click();
  /** Returns the leaders, newest first. */
  const leaders = () =>
    app.evaluate(({ player }) =>
      player.frame.nodes.filter(({ kind }) => kind === "leading").sort((a, b) => b.term - a.term),
    );
  const frames = [];
  const record = async (/** @type {() => Promise<boolean>} */ isReached, delay = DELAY_MS.reading) => {
    for (let n = 0; !(await isReached()); n += 1) {
      if (n === MAX_FRAMES) throw new Error("the experiment didn't reach its next moment");
      await playFor(page, STRIDE_MS);
      frames.push({ png: await page.screenshot(), delay: DELAY_MS.playing });
    }
    frames.push({ png: await shotOf(page), delay });
  };
  const doomedEntries = page.locator("playground-log-grid td .conflicts");

  await playUntil(page, async () => (await leaders())[0]?.commit > 0);
  const [{ name: old }] = await leaders();
  await record(async () => true, DELAY_MS.reading / 2);
  await press("Partition");
  await press(`Submit to ${old}`);
  await record(async () => (await leaders()).length === 2);
  await press(`Submit to ${(await leaders())[0].name}`);
  await record(() => page.locator("playground-stage .client.ok").isVisible());
  const still = frames.at(-1).png;
  await settled(page);
  const link = new URL(page.url()).hash;
  await press("Heal");
  await record(async () => (await doomedEntries.count()) === 0, DELAY_MS.ending);
  return { gif: await gifOf(frames, ({ png }) => PNG.sync.read(png)), still, link };
}

/**
 * Partitions a live figure, and writes on both sides.
 * @param {Page} page
 */
async function writeOnBothSides(page) {
  for (const name of ["Submit x=1", "Partition", "Submit to minority", "Submit to majority"]) {
    await page.getByRole("button", { name, exact: true }).click();
    await settled(page);
    await playFor(page, PRESS_MS);
  }

  await page.mouse.move(0, 0);
  return shotOf(page);
}

/**
 * Deletes a line of Raft, and lets the attack find the run that needs it.
 * @param {Page} page
 */
async function failingProgram(page) {
  await page.getByRole("group", { name: "Lines to delete" }).getByRole("button").first().click();
  await page.getByRole("button", { name: "Attack", exact: true }).click();
  await settled(page);
  return shotOf(page);
}
