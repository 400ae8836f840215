// The commands of the test runners, shared by `npm test`, `npm run golden` and `npm run verify:full`.

import { local, locked } from "../tools.mjs";

export const CARGO_TEST = ["cargo", "test", ...locked, "--no-fail-fast"];

/** The Rust tests that replay every recording, search for long, run into a limit or use real timers, by parts of their names. */
const SLOW_RUST_TESTS = [
  "bad_input::a_run_stops_at_a_million_events",
  "bad_input::expensive_conditions",
  "bad_input::thousands_of_actions",
  "consensus::an_inconclusive_check",
  "cross_platform::",
  "differences::a_run_is_unchanged",
  "frozen::every_frozen_link_plays",
  "frozen::the_frozen_links_cover",
  "golden::a_link_plays_the_same_run",
  "inputs::only_recognised_lines_count",
  "lessons::every_lesson_fits_a_link",
  "link::a_short_link_that_decodes_to_too_much",
  "logs::a_correct_run_shows_no_violation",
  "logs::a_parsed_trace_gives_the_same_frames",
  "panel::a_rule_only_offers_to_jump",
  "properties::any_calls::",
  "properties::random_runs_exercise_the_rules",
  "search::multi_paxos_counterexamples",
  "search::only_local_reads",
  "search::zab_counterexamples",
  "three_servers_on_threads",
  "validation::",
  "variants::each_variant_is_solved",
];

/** Both tiers use the same executables, so CI only compiles them once. */
export const CARGO_TEST_EVERYDAY = [
  ...CARGO_TEST,
  "--",
  ...SLOW_RUST_TESTS.flatMap((name) => ["--skip", name]),
];
export const CARGO_TEST_SLOW = [...CARGO_TEST, "--tests", "--", ...SLOW_RUST_TESTS];

/**
 * Checks the generated TypeScript declarations. That switches on a feature at the root of the crate graph and so
 * compiles the crates again, which is quickest without optimisation.
 */
export const CARGO_TEST_TYPES = ["cargo", "test", ...locked, "--package", "types", "--profile", "tools"];

/** The Cargo command of the long campaigns. Stages that use the same one share a build. */
export const CARGO_CAMPAIGN = ["cargo", "test", "--profile", "campaign", "--features", "tests/stateright"];

export const VITEST = [...local("vitest", "vitest.mjs"), "run"];

export const PLAYWRIGHT = [...local("@playwright", "test", "cli.js"), "test"];

/** Tells Vitest and Playwright that what they need has just been built. Otherwise they build everything first. */
export const IS_BUILT = { PLAYGROUND_IS_BUILT: "1" };
