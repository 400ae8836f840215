// A WebKit smoke test: the page opens and plays, clicks work, figures start on other sites, and the engine matches the
// native one. Run it with `npm test -- webkit`, which locates the driver.

import assert from "node:assert/strict";
import { after, afterEach, before, test } from "node:test";
import { preview } from "vite";
import { checkedInRecords, generatedRecords } from "../../javascript/records.js";
import { embeddings, foreignScenario, hasFigureStarted } from "../figures/snippets.js";
import { startThirdPartySite } from "../figures/third-party-site.js";
import { findMismatchedPrograms, isProgramRunning } from "../support/play-programs.js";
import { findMismatchedRuns } from "../support/play-records.js";
import { pointerEffects, pointsInFigure, shrunkenFigure } from "../support/shrunken.js";
import { startWebKit, waitFor } from "./driver.js";

/** Only every nth recorded run is replayed. */
const EVERY = 8;

/** @type {Awaited<ReturnType<typeof startWebKit>>} */
let webkit;
let server;
let site;

before(async () => {
  server = await preview({ preview: { port: 0, open: false }, logLevel: "warn" });
  site = await startThirdPartySite();
  webkit = await startWebKit(process.env.WEBKIT_DRIVER);
  console.log(webkit.version);
  const [address] = server.resolvedUrls.local;
  await webkit.open(address);
  await webkit.run(() => {
    localStorage.setItem("consensus-playground.knows-the-page", "yes"); // show all controls immediately
  });
  await webkit.open(`${address}?`);
});

afterEach(async () => assert.deepEqual(await webkit.takeUncaught(), []));

after(async () => {
  await webkit?.close();
  await server?.close();
  await site?.close();
});

/** Returns the play/pause button's label and the state of playback. Runs in the page. */
function playbackState() {
  const { shadowRoot, page } = document.querySelector("consensus-app");
  return {
    name: shadowRoot.querySelector(".small-playback button").getAttribute("aria-label"),
    isReplaying: page.firstScreen.isReplaying,
  };
}

function playButton() {
  return document.querySelector("consensus-app").shadowRoot.querySelector(".small-playback button");
}

test("the page opens and the cluster starts automatically", async () => {
  await waitFor(() => webkit.run(playbackState), "the page to be drawn");
  // The opening only plays once, so it may be over before the first look.
  const isHeld = () => document.querySelector("consensus-app").player.frame.pause !== null;
  await waitFor(() => webkit.run(isHeld), "the opening to play to its end");
  const leads = () =>
    document.querySelector("consensus-app").player.frame.nodes.some(({ role }) => role === "Leader");
  await waitFor(() => webkit.run(leads), "a leader");
  assert.match(await webkit.run(() => document.title), /Consensus Playground/);
});

test("at a story stop, one click resumes playback and another pauses it", async () => {
  const waitForLabel = (wanted) =>
    waitFor(async () => wanted.test((await webkit.run(playbackState)).name), `the button to say ${wanted}`);
  // The story's prompt moves the button, so an earlier click could miss.
  await waitFor(async () => !(await webkit.run(playbackState)).isReplaying, "the opening replay to end");
  await waitForLabel(/^Play/);
  for (const wanted of [/^Pause/, /^Play/]) {
    await webkit.click(playButton);
    await waitForLabel(wanted);
  }
});

test("the engine matches the native engine", async () => {
  const records = [...generatedRecords(), ...checkedInRecords()].filter((_, n) => n % EVERY === 0);
  assert.deepEqual(await findMismatchedRuns((work, ...args) => webkit.run(work, ...args), records), []);
});

test("frozen links to programs replay as they do in Node", async () => {
  await webkit.open(`${server.resolvedUrls.local[0]}write.html`);
  await waitFor(() => webkit.run(isProgramRunning), "the program to start");
  assert.deepEqual(await findMismatchedPrograms((work, ...args) => webkit.run(work, ...args)), []);
});

for (const { name, isFrame, snippet } of embeddings)
  test(`${name} starts on another site`, async () => {
    await webkit.open(site.put("/article", `<!doctype html>${snippet(server.resolvedUrls.local[0])}`));
    if (isFrame) await webkit.enterFrame(0);
    await waitFor(() => webkit.run(hasFigureStarted), "the figure to start");
  });

test("pointing and dragging hit their targets in a picture that is scaled down", async () => {
  await webkit.open(site.put("/article", shrunkenFigure(server.resolvedUrls.local[0])));
  const { scale, n2, stroke } = await webkit.run(pointsInFigure);
  assert.ok(scale < 0.9);

  const [toServer, toStart, toEnd] = [n2, ...stroke].map((point) => ({ type: "pointerMove", ...point }));
  await webkit.mouse(toServer);
  await waitFor(async () => (await webkit.run(pointerEffects)).pointedAt === "n2", "the pointer to reach n2");

  await webkit.mouse(toStart, { type: "pointerDown", button: 0 }, toEnd, { type: "pointerUp", button: 0 });
  assert.equal(await waitFor(async () => (await webkit.run(pointerEffects)).cuts, "a cut"), "n1-n2,n2-n1");
});

test("an iframe with an opaque origin doesn't load a scenario from another site", async () => {
  const { frame, requests } = foreignScenario(site, server.resolvedUrls.local[0]);
  await webkit.open(site.put("/article", `<!doctype html>${frame}`));
  await webkit.enterFrame(0);

  const outcome = () =>
    document
      .querySelector("consensus-playground")
      .frame()
      .then(
        () => "opened",
        () => "failed",
      );
  assert.equal(await waitFor(() => webkit.run(outcome), "the figure to try the scenario"), "failed");
  assert.equal(requests.length, 0);
});
