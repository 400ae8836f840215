import { defineConfig } from "@playwright/test";
import { chromium, firefox } from "./scripts/test/browsers.mjs";

// Each run gets its own port, which its workers inherit, so that two runs can share a machine.
process.env.PLAYGROUND_PORT ??= String(20000 + (process.pid % 20000));
const baseURL = `http://127.0.0.1:${process.env.PLAYGROUND_PORT}/`;

// The tests are plain JavaScript. Without this, Playwright spends a tenth of its time looking up source maps.
process.env.PW_DISABLE_TS_ESM = "1";
Error.prepareStackTrace = undefined;

/** `npm run verify:full` adds the tests tagged @full, and runs more of the others in Firefox. */
const isFull = process.env.CAMPAIGN === "full";

/** The slow tier, which CI runs in addition to `npm test`: packaging, the published site, long journeys and variants. */
const SLOW = [
  "authors/*",
  "loading/{fresh-clone,lost,site}",
  "figures/{compared,fingers,frameworks,host-page,life}",
  "search/{rival,spot}",
  "share/{long,picture}",
  "stage/labels",
  "stories/{course,look,translated,walk}",
  "{build,everyone,present}",
].map((name) => `**/${name}.spec.js`);

const IN_FIREFOX = ["smoke", ...(isFull ? ["everywhere", "one-file", "play", "link"] : [])];

const inChromium = {
  browserName: "chromium",
  // Every test loads the engine afresh and uses it for seconds, so the optimising compiler costs more than it gains.
  launchOptions: { executablePath: await chromium(), args: ["--js-flags=--liftoff-only"] },
};

export default defineConfig({
  testDir: "tests/browser",
  testMatch: "*.spec.js",
  outputDir: "test-results",
  reporter: "list",
  forbidOnly: !!process.env.CI,
  grepInvert: isFull ? undefined : /@full/,
  fullyParallel: true,
  workers: 3, // tests spend much of their time waiting for animations
  // In CI, a test that only passes on its second attempt is listed as flaky and doesn't block a merge.
  retries: process.env.CI ? 1 : 0,
  timeout: 60_000,
  expect: { timeout: 15_000 },
  use: { baseURL, screenshot: "only-on-failure" },
  projects: [
    {
      // The system's Firefox, driven over WebDriver BiDi. Sizes and pixels are only tested in Chromium.
      name: "firefox",
      workers: 1, // it takes longer to start than most tests take to run
      testMatch: IN_FIREFOX.map((name) => `**/${name}.spec.js`),
      use: {
        browserName: "firefox",
        channel: "moz-firefox",
        launchOptions: { executablePath: await firefox() },
      },
    },
    { name: "slow", testMatch: SLOW, use: inChromium },
    { name: "everyday", testIgnore: SLOW, use: inChromium },
  ],
  webServer: {
    // Building first means that the tests never see a stale page. It takes seconds if the engines are up to date.
    command: `node scripts/build.mjs && node node_modules/vite/bin/vite.js preview --port ${process.env.PLAYGROUND_PORT} --strictPort`,
    url: baseURL,
    stdout: "pipe",
    timeout: 30 * 60_000,
  },
});
