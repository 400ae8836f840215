// `npm test`: runs the standard test commands and prints the total. Name checks or tiers to run only those, as in
// `npm test -- rust unit`.

import { OTHER_LIBRARIES } from "./bench/other-libraries.mjs";
import { buildEngines } from "./build/engine.mjs";
import { bundle } from "./build.mjs";
import { checkNode, installPackages } from "./prepare.mjs";
import { provideChromium, provideFirefox, provideWebKit } from "./test/browsers.mjs";
import { fuzz } from "./test/fuzz.mjs";
import {
  CARGO_TEST,
  CARGO_TEST_SLOW,
  CARGO_TEST_TYPES,
  IS_BUILT,
  PLAYWRIGHT,
  VITEST,
} from "./test/runners.mjs";
import { checkNames, currentName, runSteps } from "./test/steps.mjs";
import { NONE, runTests, startTests } from "./test/tally.mjs";
import { prepareRust } from "./toolchain.mjs";
import { local, locked, main } from "./tools.mjs";

/** @import { Step } from "./test/steps.mjs" */

/**
 * The everyday tier shows that a fresh clone works, and catches most mistakes. CI runs the slow tier as well.
 * @type {Record<string, string[]>}
 */
const TIERS = {
  everyday: ["build", "types", "lint", "unit", "page", "rust", "browser"],
  slow: ["fmt", "clippy", "repository", "rust-slow", "rust-types", "unit-slow", "browser-slow", "webkit"],
};

/** These checks need the page as it is published. Without them, it only gets the main engine, as `npm start` builds it. */
const NEED_ALL_ENGINES = ["browser-slow", "webkit"];

/**
 * Returns a function that does some work when it is first called, and shares the result with later callers.
 * @template T
 * @param {() => Promise<T>} work
 */
function once(work) {
  /** @type {Promise<T> | undefined} */
  let result;
  return () => {
    result ??= work();
    return result;
  };
}

/**
 * Returns every check by name. They share one build.
 * @param {boolean} needsAllEngines
 * @returns {Record<string, Step>}
 */
function allChecks(needsAllEngines) {
  const mainEngine = once(() => buildEngines(["engine"], { optimise: false }));
  const allEngines = once(buildEngines);
  const page = once(() => (needsAllEngines ? allEngines() : mainEngine()).then(bundle));
  const unitTests = (/** @type {string} */ project) => runTests([...VITEST, "--project", project], IS_BUILT);
  const browserTests = (/** @type {string[]} */ ...projects) =>
    page().then(() => runTests([...PLAYWRIGHT, ...projects.map((name) => `--project=${name}`)], IS_BUILT));
  return {
    build: () => mainEngine().then(() => NONE),
    types: () => runTests(local("typescript", "bin", "tsc")),
    lint: () => runTests([...local("@biomejs", "biome", "bin", "biome"), "ci"]),
    // The other engines are built after this, so that CI notices if an everyday test needs one.
    unit: () => mainEngine().then(() => unitTests("everyday")),
    page: () => page().then(() => NONE),
    rust: () => runTests(CARGO_TEST),
    browser: () => browserTests("everyday"),
    fmt: () => runTests(["cargo", "fmt", "--all", "--check"]),
    clippy: () =>
      runTests(["cargo", "clippy", ...locked, "--workspace", "--all-targets", "--", "-D", "warnings"]),
    repository: () => runTests([...CARGO_TEST, "--package", "repository-lints"]),
    "rust-slow": () => runTests(CARGO_TEST_SLOW),
    "rust-types": () => runTests(CARGO_TEST_TYPES),
    "unit-slow": () => allEngines().then(() => unitTests("slow")),
    "browser-slow": () => provideFirefox().then(() => browserTests("slow", "firefox")),
    webkit: () => page().then(webkitTests),
    "other-libraries": () => runTests(["cargo", "check", "--locked", "--quiet", ...OTHER_LIBRARIES]),
    fuzz: () => fuzz(10),
  };
}

/** Playwright can't drive the system's WebKit, so this smoke test uses WebDriver. WebKitGTK only exists on Linux. */
async function webkitTests() {
  if (process.platform !== "linux") {
    console.log("NOT TESTED: WebKit's smoke test needs Linux");
    return NONE;
  }
  const command = [process.execPath, "--test", "--test-reporter=spec", "tests/browser/webkit/smoke.test.js"];
  return runTests(command, { WEBKIT_DRIVER: await provideWebKit() });
}

await main(async (args) => {
  const names = (args.length > 0 ? args : ["everyday"]).flatMap((name) => TIERS[name] ?? currentName(name));
  const checks = allChecks(names.some((name) => NEED_ALL_ENGINES.includes(name)));
  checkNames(checks, names);
  checkNode();
  // In GitHub Actions, both CLIs add annotations to the output that the tests compare.
  delete process.env.GITHUB_ACTIONS;
  await prepareRust();
  // Installing packages and linking the engine leave cores idle, so the Rust tests compile and run meanwhile.
  if (names.includes("build") && names.includes("rust")) checks.rust = startTests(CARGO_TEST);
  await installPackages();
  // Look for the browser before the build, so that nobody waits for minutes to hear that it's missing.
  if (names.some((name) => name.startsWith("browser"))) await provideChromium();
  await runSteps(checks, names);
});
