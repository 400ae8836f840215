// The page says when it rewinds or replaces the user's run, and offers the way back.

import {
  choose,
  chooseCluster,
  chooseInHeader,
  currentTime,
  halt,
  open,
  openSandboxTab,
  server,
  toSandbox,
} from "../support/cluster.js";
import { playFor, playToStop, runElement, settled } from "../support/playback.js";
import { expect, test } from "../support/playground.js";

const FIGURE = `embed.html?sandbox#text=${encodeURIComponent("consensus 1\nprotocol raft\nservers 5\n")}`;

const notice = (page) => page.locator(".notice");
const wayBack = (page) => notice(page).getByRole("button", { name: "Back to your run" });
const runOnScreen = (page) => runElement(page).evaluate(({ run }) => [run.text, run.at, run.frame.position]);

/** Crashes n1, lets the cluster react and pauses it. Returns the run. */
async function changeRun(page, address) {
  await open(page, address);
  await choose(page, server(page, "n1"), /^Crash/);
  await playFor(page, 5_000);
  await runElement(page).evaluate(({ player }) => player.pause());
  await settled(page);
  return runOnScreen(page);
}

async function goBackToRun(page) {
  await wayBack(page).click();
  await settled(page);
  await expect(notice(page)).toBeHidden();
  return runOnScreen(page);
}

async function setOption(page, key, value) {
  await page.getByLabel(`Option: ${key}`).fill(value);
  await page.keyboard.press("Enter");
  await settled(page);
}

test("options that rewind the run offer to play on to where the user was before the first", async ({
  page,
}) => {
  const [, at] = await changeRun(page, "?play=free");
  await openSandboxTab(page, "Rules");
  await page.getByText(/^Options/).click();
  await setOption(page, "election-timeout-min", "350ms");
  await setOption(page, "heartbeat-interval", "60ms");
  expect(await currentTime(page)).toBe(0);

  await notice(page).getByRole("button", { name: "Play on to 0.500 s" }).click();
  await playToStop(page);
  expect(await currentTime(page)).toBe(at);
  await expect(notice(page)).toBeHidden();
});

test("an option that has made no difference yet leaves the clock alone", async ({ page }) => {
  const [, at] = await changeRun(page, "?play=free");
  await runElement(page).evaluate((app) => app.act(["setOption", ["reads", "local"]]));
  await settled(page);
  expect(await currentTime(page)).toBe(at);
  await expect(notice(page)).toBeHidden();
});

for (const [where, address] of Object.entries({ "the page": "?play=free", "a figure": FIGURE }))
  test(`in ${where}, only another size or protocol replaces the run, which can be brought back`, async ({
    page,
  }) => {
    const run = await changeRun(page, address);
    for (const chosen of ["Raft", "5"]) await chooseCluster(page, chosen);
    expect(await runOnScreen(page)).toEqual(run);
    await expect(notice(page)).toBeHidden();

    for (const other of ["3", "ZAB"]) await chooseCluster(page, other);
    await expect(notice(page)).toContainText("your earlier Raft run");
    expect(await goBackToRun(page)).toEqual(run);
  });

test("a notice leaves the panel's last control within reach", async ({ page }) => {
  await changeRun(page, "?play=free");
  await chooseCluster(page, "3");
  await openSandboxTab(page, "Network");
  await expect(wayBack(page)).toBeVisible();

  await page.getByRole("button", { name: "Apply", exact: true }).click({ trial: true });
});

test("a cluster that the user hasn't touched is replaced without a notice", async ({ page }) => {
  await open(page, "?play=free");
  await playFor(page, 5_000);
  await chooseCluster(page, "Paxos");
  await expect(notice(page)).toBeHidden();
});

test("taking another run into the sandbox offers the one that was there", async ({ page }) => {
  const run = await changeRun(page, "?play=free");
  await changeRun(page, "");
  await toSandbox(page);
  expect(await goBackToRun(page)).toEqual(run);
});

test("the front page offers the run that the user left there, but not after a reload", async ({ page }) => {
  const run = await changeRun(page, "");
  await page.reload();
  await halt(page);
  await expect(notice(page)).toBeHidden();

  await chooseInHeader(page, "Learn");
  await page.getByRole("link", { name: "Consensus Playground" }).first().click();
  expect(await goBackToRun(page)).toEqual(run);
});
