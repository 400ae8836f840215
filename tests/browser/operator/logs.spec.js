import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { bar, caption, compareProtocols, open } from "../support/cluster.js";
import { drop } from "../support/drop.js";
import { expect, test } from "../support/playground.js";

const FOLDER = "www/operator/logs/a-disk-forgets-a-vote";
const VIOLATION = "c95f1d27a08b64e3 went back from term 5 to term 4.";

/** Drops a folder, which the browser presents as a file that can't be read. */
async function dropFolder(page, path) {
  const session = await page.context().newCDPSession(page);
  const data = { items: [], files: [path], dragOperationsMask: 1 };
  for (const type of ["dragEnter", "dragOver", "drop"])
    await session.send("Input.dispatchDragEvent", { type, x: 300, y: 300, data });
}

const logs = () =>
  [1, 2, 3].map((n) => ({
    name: `server-${n}.log`,
    text: readFileSync(`${FOLDER}/server-${n}.log`, "utf8"),
  }));

const lines = (page) => page.locator("playground-observed");
const press = (page, name) => bar(page).getByRole("button", { name, exact: true }).click();

test("dropped log files show servers, messages and the first violation", async ({ page }) => {
  await open(page);
  await drop(page, logs());
  const view = lines(page);
  await expect(caption(page)).toContainText(`Safety violation: ${VIOLATION}`);
  await expect(view.locator(".first .what")).toHaveText(VIOLATION);
  for (const name of ["n1", "n2", "n3"])
    await expect(page.locator(`playground-stage [data-target="${name}"]`)).toBeVisible();
  await press(page, "Show details");
  await view.locator(".leaders").getByRole("button", { name: "7a31c04be1d5f902 in term 5" }).click();
  await expect(caption(page)).toContainText("7a31c04be1d5f902 is the leader in term 5.");
  await page.keyboard.press("ArrowLeft"); // back to when a vote was in flight
  await page.keyboard.press("ArrowLeft");
  await expect(page.locator("playground-stage [data-target^='m']").first()).toBeAttached();
  await press(page, "Back to your run");
  await expect(view).toHaveCount(0);
  await expect(page.locator("playground-stage")).toBeVisible();
});

test("the page explains why a cluster has no leader, and quotes the evidence verbatim", async ({ page }) => {
  await open(page);
  const [a, b, c] = ["a1a1a1a1a1", "b2b2b2b2b2", "c3c3c3c3c3"];
  const refused = (peer) => `health check for peer ${peer} could not connect: dial tcp: connection refused`;
  const seeks = (own, other) =>
    [10, 12, 14].flatMap((second, n) =>
      [
        `raft: ${own} is starting a new election at term ${n + 4}`,
        `raft: ${own} became candidate at term ${n + 5}`,
        `rafthttp: ${refused(other)}`,
        `rafthttp: ${refused(b)}`,
      ].map((text) => `2026-03-05 02:00:${second} ${text}`),
    );
  const first = "2026-03-05 02:00:00 raft";
  const earlier = `2026-03-05 01:00:00 raft: ${b} became leader at term 2`; // too old for the timeline
  await drop(page, [
    { name: "1.log", text: [`${first}.node: ${a} elected leader ${b} at term 4`, ...seeks(a, c)].join("\n") },
    { name: "2.log", text: `${earlier}\n${first}: ${b} became leader at term 4` },
    { name: "3.log", text: seeks(c, a).join("\n") },
  ]);
  const answer = "The cluster has had no leader since 02:00:10.000 or earlier.";
  await expect(caption(page)).toContainText(answer);
  await expect(caption(page)).toContainText(`${a} can't reach ${b} or ${c} (connection refused)`);
  await expect(page.locator('playground-stage [data-target="n1"]')).toContainText("a1a1a1a…");
  await expect(page.locator("playground-overview")).toContainText("a1a1a1a…"); // the timeline
  await expect(lines(page).locator(".legend")).toContainText(`a1a1a1a… = ${a}`);
  const proof = lines(page).locator(".proof");
  await expect(proof).toContainText("1.log, line 4 02:00:10.000");
  await expect(proof).toContainText(`2026-03-05 02:00:10 rafthttp: ${refused(c)}`);
  await press(page, "Watch it happen");
  await expect(caption(page)).toContainText(`${b} is the leader in term 4.`);
  await press(page, "Back to the answer");
  await expect(caption(page)).toContainText(answer);
});

test("a sealed Vault is not drawn as a crashed one", async ({ page }) => {
  await open(page);
  await drop(page, [
    { name: "1.log", text: "08:05:05 ==> Vault server started! Log data will stream in below:" },
  ]);
  await expect(page.locator('playground-stage [data-target="n1"]')).toContainText("sealed");
});

test("a server whose log has ended is drawn as silent, and the timeline uses the servers' names", async ({
  page,
}) => {
  await page.goto("./?play=logs");
  await press(page, "Show an example");

  const server = (name) => page.locator("playground-stage [data-target^='n']", { hasText: name });
  await expect(server("etcd-1")).toContainText("silent");
  await expect(server("etcd-2")).not.toContainText(/silent|down/);
  await expect(server("etcd-3")).toContainText("down");

  await expect(page.locator("playground-overview .name")).toHaveText(["etcd-1", "etcd-2", "etcd-3"]);
});

test("invalid input is reported, and the example is a cluster without a leader", async ({ page }) => {
  await page.goto("./?play=logs"); // this mode opens before the run has loaded
  const view = page.getByRole("main", { name: "A recorded cluster" });
  await view.getByRole("textbox", { name: "Log lines" }).fill('{"server":"n1","currentTerm":"two"}');
  await view.getByRole("button", { name: "Analyse these lines" }).click();
  await expect(page.getByRole("alert")).toContainText("line 1, column 16: expected currentTerm");
  await drop(page, [{ name: "notes.txt", text: "Dear all,\nhello" }]); // this mode treats any file as a log
  await expect(page.getByRole("alert")).toContainText("No Raft events were recognised");
  await press(page, "Show an example");
  await expect(caption(page)).toContainText("The cluster has had no leader since");
  await expect(caption(page)).toContainText("etcd-2 can't reach etcd-3 (connection refused) or etcd-1");
  await expect(lines(page).locator(".errors")).toContainText("most recently in etcd-2.log");
});

test("many leaders are listed in batches", async ({ page }) => {
  await open(page);
  const events = Array.from({ length: 450 }, (_, n) => ({
    server: "n1",
    at: n,
    currentTerm: n,
    role: "Leader",
  }));
  await drop(page, [{ name: "n1.log", text: events.map((line) => JSON.stringify(line)).join("\n") }]);
  await press(page, "Show details");
  const leaders = lines(page).locator(".leaders li");
  await expect(leaders).toHaveCount(200);
  await expect(lines(page)).toContainText("the first 200 of 450.");
  await lines(page).getByRole("button", { name: "Show 200 more" }).click();
  await lines(page).getByRole("button", { name: "Show 50 more" }).click();
  await expect(leaders).toHaveCount(450);
});

test("a drop that can't be opened is reported in every mode", async ({ page }) => {
  await open(page);
  const alert = page.getByRole("alert");
  await dropFolder(page, resolve(FOLDER));
  await expect(alert).toContainText("“a-disk-forgets-a-vote” can't be read");
  const scenario = { name: "a.scenario", text: "consensus 1\nprotocol raft\n" };
  await drop(page, [scenario, scenario]);
  await expect(alert).toContainText("The page shows one scenario at a time");
  await compareProtocols(page);
  await expect(page.locator("playground-lanes .side >> nth=0")).toBeVisible();
  await dropFolder(page, resolve(FOLDER));
  await expect(alert).toContainText("can't be read");
  await drop(page, logs());
  await expect(lines(page).locator(".first .what")).toHaveText(VIOLATION);
  await dropFolder(page, resolve(FOLDER));
  await expect(alert).toContainText("can't be read");
  await expect(lines(page).locator(".first .what")).toHaveCount(0);
});

test("the planner opens in a new tab, so the diagnosis stays", async ({ page, context }) => {
  const text = [
    "08:00:01.100 a1 became leader at term 2",
    "08:00:09.100 W | wal: sync duration of 4.1s, expected less than 1s",
  ].join("\n");
  await open(page);
  await drop(page, [{ name: "a1.log", text }]);

  const opened = context.waitForEvent("page");
  await lines(page).getByRole("link", { name: "Plan timeouts for it" }).click();
  await expect(await opened).toHaveURL(/#plan\/etcd/);
  await expect(caption(page)).toContainText("a1 has been the leader");
});
