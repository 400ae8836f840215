// A WebKit smoke test: the page opens and plays, clicks work, figures start on other sites, and the engine matches the
// native one. Run it with `npm test -- webkit`, which locates the driver.

import assert from "node:assert/strict";
import { after, afterEach, before, test } from "node:test";
import { preview } from "vite";
import { generated, written } from "../../javascript/records.js";
import { embeddings, foreignScenario, hasFigureStarted } from "../figures/snippets.js";
import { foreignSite } from "../figures/third-party-site.js";
import { isProgramRunning, programsPlayedOtherwise } from "../support/play-programs.js";
import { playedOtherwise } from "../support/play-records.js";
import { patiently, startWebKit } from "./driver.js";

/** Only every nth recorded run is replayed. */
const EVERY = 8;

/** @type {Awaited<ReturnType<typeof startWebKit>>} */
let webkit;
let server;
let site;

before(async () => {
  server = await preview({ preview: { port: 0, open: false }, logLevel: "warn" });
  site = await foreignSite();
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
function transport() {
  const { shadowRoot, player, page } = document.querySelector("consensus-app");
  return {
    name: shadowRoot.querySelector(".playback button").getAttribute("aria-label"),
    clock: player.at,
    isPlaying: player.isPlaying,
    isReplaying: page.firstScreen.isReplaying,
  };
}

function mainKey() {
  return document.querySelector("consensus-app").shadowRoot.querySelector(".playback button");
}

test("the page opens and the cluster starts automatically", async () => {
  const first = await patiently(() => webkit.run(transport), "the page to be drawn");
  // The first scene rests between its replays, so it may not be playing at this very moment.
  await patiently(async () => (await webkit.run(transport)).isPlaying, "it to play");
  await patiently(async () => (await webkit.run(transport)).clock !== first.clock, "time to pass");
  const leads = () =>
    document.querySelector("consensus-app").player.frame.nodes.some(({ role }) => role === "Leader");
  await patiently(() => webkit.run(leads), "a leader");
  assert.match(await webkit.run(() => document.title), /Consensus Playground/);
});

test("at a story stop, one click resumes playback and another pauses it", async () => {
  const says = (wanted) =>
    patiently(async () => wanted.test((await webkit.run(transport)).name), `the button to say ${wanted}`);
  // The story's prompt moves the button, so an earlier click could miss.
  await patiently(async () => !(await webkit.run(transport)).isReplaying, "the opening replay to end");
  await says(/^Play/);
  for (const wanted of [/^Pause/, /^Play/]) {
    await webkit.click(mainKey);
    await says(wanted);
  }
});

test("the engine matches the native engine", async () => {
  const records = [...generated(), ...written()].filter((_, n) => n % EVERY === 0);
  assert.deepEqual(await playedOtherwise((work, ...args) => webkit.run(work, ...args), records), []);
});

test("frozen links to programs replay as they do in Node", async () => {
  await webkit.open(`${server.resolvedUrls.local[0]}write.html`);
  await patiently(() => webkit.run(isProgramRunning), "the program to start");
  assert.deepEqual(await programsPlayedOtherwise((work, ...args) => webkit.run(work, ...args)), []);
});

for (const { name, isFrame, snippet } of embeddings)
  test(`${name} starts on another site`, async () => {
    await webkit.open(site.put("/article", `<!doctype html>${snippet(server.resolvedUrls.local[0])}`));
    if (isFrame) await webkit.enterFrame(0);
    await patiently(() => webkit.run(hasFigureStarted), "the figure to start");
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
  assert.equal(await patiently(() => webkit.run(outcome), "the figure to try the scenario"), "failed");
  assert.equal(requests.length, 0);
});
