import { defineConfig } from "@playwright/test";
import { CHROMIUM, FIREFOX, findBrowser } from "./scripts/test/browsers.mjs";

// Each run gets its own port, which its workers inherit, so that two runs can share a machine.
process.env.PLAYGROUND_PORT ??= String(20000 + (process.pid % 20000));
const baseURL = `http://127.0.0.1:${process.env.PLAYGROUND_PORT}/`;

// A proxy can't reach this machine's server. Some programs read the variable in lower case, and others in upper case.
const unproxied = [process.env.no_proxy ?? process.env.NO_PROXY, "127.0.0.1", "localhost"]
  .filter(Boolean)
  .join(",");
Object.assign(process.env, { no_proxy: unproxied, NO_PROXY: unproxied });

// The tests are plain JavaScript. Without this, Playwright spends a tenth of its time looking up source maps.
process.env.PW_DISABLE_TS_ESM = "1";
Error.prepareStackTrace = undefined;

/** `npm run verify:full` adds the tests tagged @full, and runs more of the others in Firefox. */
const isFull = process.env.CAMPAIGN === "full";
const LEFT_OUT = isFull ? [] : [/@full/];

/** The tag of the journeys that `npm test` runs. They may only use the main engine. All other tests run in CI. */
const EVERYDAY = /@everyday/;

const IN_FIREFOX = ["smoke", "cross-platform", "snippets", ...(isFull ? ["one-file", "play", "link"] : [])];

const inChromium = {
  testIgnore: "**/cross-platform.spec.js",
  use: {
    browserName: "chromium",
    // Every test loads the engine afresh and uses it for seconds, so the optimising compiler costs more than it gains.
    launchOptions: { executablePath: findBrowser(CHROMIUM), args: ["--js-flags=--liftoff-only"] },
  },
};

const SERVE = `node node_modules/vite/bin/vite.js preview --port ${process.env.PLAYGROUND_PORT} --strictPort`;

export default defineConfig({
  testDir: "tests/browser",
  testMatch: "[^.]*.spec.js", // macOS and some editors leave hidden files, such as `._a.spec.js`
  outputDir: "test-results",
  reporter: "list",
  forbidOnly: !!process.env.CI,
  fullyParallel: true,
  workers: 2,
  timeout: 60_000,
  expect: { timeout: 15_000 },
  use: { baseURL, screenshot: "only-on-failure" },
  projects: [
    {
      // The system's Firefox, driven over WebDriver BiDi. Sizes and pixels are only tested in Chromium.
      name: "firefox",
      workers: 1, // it takes longer to start than most tests take to run
      testMatch: IN_FIREFOX.map((name) => `**/${name}.spec.js`),
      grepInvert: LEFT_OUT,
      use: {
        browserName: "firefox",
        channel: "moz-firefox",
        launchOptions: { executablePath: findBrowser(FIREFOX) },
      },
    },
    { name: "slow", grepInvert: [EVERYDAY, ...LEFT_OUT], ...inChromium },
    { name: "everyday", grep: EVERYDAY, ...inChromium },
  ],
  webServer: {
    // Building first means that the tests never see a stale page. It takes seconds if the engines are up to date.
    command: process.env.PLAYGROUND_IS_BUILT ? SERVE : `node scripts/test/build-page.mjs && ${SERVE}`,
    url: baseURL,
    stdout: "pipe",
    timeout: 30 * 60_000,
  },
});
