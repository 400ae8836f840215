// The Cargo command of the long campaigns. Stages that use the same one share a build.

export const CARGO_CAMPAIGN = ["cargo", "test", "--profile", "campaign", "--features", "tests/stateright"];
