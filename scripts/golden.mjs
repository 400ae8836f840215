// `npm run golden`: rewrites every golden file from the current code. Review the diff before you commit it.

import { prepare } from "./prepare.mjs";
import { CARGO_TEST_BOTH_TIERS, CARGO_TEST_TYPES, VITEST } from "./test/runners.mjs";
import { runSteps } from "./test/steps.mjs";
import { runTests } from "./test/tally.mjs";
import { main } from "./tools.mjs";

const UPDATE = { UPDATE_GOLDEN: "1" };

await main(async () => {
  await prepare();
  const steps = {
    rust: () => runTests(CARGO_TEST_BOTH_TIERS, UPDATE),
    "rust-types": () => runTests(CARGO_TEST_TYPES, UPDATE),
    unit: () => runTests(VITEST, UPDATE),
  };
  await runSteps(steps, Object.keys(steps));
});
