// `npm run golden`: rewrites every golden file from the current code. Name steps to run only those, as in
// `npm run golden -- rust`. Review the diff before you commit it.

import { prepare } from "./prepare.mjs";
import { CARGO_TEST_BOTH_TIERS, CARGO_TEST_TYPES, VITEST } from "./test/runners.mjs";
import { checkNames, runSteps } from "./test/steps.mjs";
import { runTests } from "./test/tally.mjs";
import { main } from "./tools.mjs";

const UPDATE = { UPDATE_GOLDEN: "1" };

const STEPS = {
  rust: () => runTests(CARGO_TEST_BOTH_TIERS, UPDATE),
  "rust-types": () => runTests(CARGO_TEST_TYPES, UPDATE),
  unit: () => runTests(VITEST, UPDATE),
};

await main(async (args) => {
  const names = args.length > 0 ? args : Object.keys(STEPS);
  checkNames(STEPS, names);

  await prepare();
  await runSteps(STEPS, names);
});
