import { beforeEach, expect, test, vi } from "vitest";
import { Superseded } from "../../../www/engine/errors.js";
import { RoutedPage } from "./routed-page.js";

let page;

const titled = (title) => ({ text: `consensus 1\ntitle "${title}"\nprotocol raft\n` });
const open = (title, arrival, entry) => page.router.navigate((to) => to.open(titled(title), arrival), entry);

/** Returns the titles of the runs that the engine still holds. */
async function unfreedRuns() {
  const { host } = page.connection;
  await host.tail;
  return [...host.table.runs.values()].map((run) => run.info().title);
}

/** Returns a function that never finishes until it is released. */
function gate() {
  let release;
  const released = new Promise((resolve) => {
    release = resolve;
  });
  const pass = vi.fn(() => released);
  const reached = () => vi.waitFor(() => expect(pass).toHaveBeenCalled(), { interval: 1 });
  return { pass, release, reached };
}

beforeEach(async () => {
  page = new RoutedPage();
  await open("mine", {}, "current");
});

test.each([
  ["before it opens its run", (to, pass) => pass().then(() => to.open(titled("slow")))],
  ["with its run open", (to, pass) => to.load(titled("slow")).then((run) => pass().then(() => to.show(run)))],
  ["and then fails", (_, pass) => pass().then(() => Promise.reject(new Error("offline")))],
])("a navigation that is overtaken %s leaves no trace", async (_, work) => {
  const download = gate();
  const slow = page.router.navigate((to) => work(to, download.pass));
  await download.reached();
  expect(await open("quick")).toBe(true);
  download.release();

  expect(await slow).toBe(false);
  expect(page).toMatchObject({ entries: ["mine", "quick"], errors: [] });
  expect(await unfreedRuns()).toEqual(["quick"]);
});

test("a navigation that has changed the screen finishes before the next one starts", async () => {
  const preparation = gate();
  open("first", { enter: preparation.pass });
  await preparation.reached();

  const work = vi.fn((to) => to.open(titled("second")));
  const second = page.router.navigate(work);
  await page.run.do("frame");
  expect(work).not.toHaveBeenCalled();

  preparation.release();
  await second;
  expect(page.entries).toEqual(["mine", "first", "second"]);
});

test("a screen leads back to a run by its memory, which survives in the history entry", async () => {
  const mine = Object.assign(page.run.memory, {
    run: { source: page.run.source },
    edits: { title: "Hello" },
  });
  await open("story", { returnTo: mine });
  await open("next", { returnTo: page.router.returnTo });
  expect(await unfreedRuns()).toEqual(["next"]);

  await open("next", { returnTo: page.run.memory }, "current"); // a reload
  await page.router.navigate((to) => to.restore(page.router.returnTo));
  expect([page.address.memory, page.router.returnTo]).toEqual([mine, null]);
  expect(page.entries).toEqual(["mine", "story", "next", "mine"]);
});

test("a memory that can't be read is ignored", async () => {
  history.replaceState({ run: { source: 5 } }, "", `${location.origin}/#linked`);
  const work = (to) => to.open(to.memory.run?.source ?? titled("linked"));

  expect(await page.router.navigate(work, "current")).toBe(true);
  expect([page.entries, page.errors, page.address.memory]).toEqual([["linked"], [], {}]);
});

test("a run that has left the screen rejects every call, even one in flight", async () => {
  const mine = page.run;
  const inFlight = mine.do("frame");
  page.player.show();
  await expect(inFlight).rejects.toThrow(Superseded);
  await expect(mine.do("frame")).rejects.toThrow(Superseded);
});

test.each([
  ["acts", () => page.address.onAct()],
  ["navigates", () => open("other")],
])("an invalid link leaves the run usable, and keeps its entry when the user %s", async (_, goOn) => {
  history.pushState(null, "", `${location.origin}/#invalid`);
  expect(await page.router.navigate((to) => to.open({ link: "invalid" }), "current")).toBe(false);
  await page.player.seek(5);
  page.link = "later";
  await page.address.save();
  expect(page).toMatchObject({ entries: ["mine", "invalid"], errors: [expect.stringContaining("link")] });

  await goOn();
  await page.address.save();
  expect(page.entries).toEqual(["mine", "invalid", "later"]);
});

test("work for the current screen ends at the next navigation's press", async () => {
  const dialog = page.router.whileHere(gate().pass());
  page.router.navigate(gate().pass);
  await expect(dialog).rejects.toThrow(Superseded);
});
