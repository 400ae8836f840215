// The registry of modes. A mode's code is loaded the first time it opens. The fields are
// described in types.d.ts. If several activities are open, the page is named after the one listed last.

import { OPERATOR_MODES } from "../../side-products/pages.js";
import { track } from "../../ui/pending.js";
import { isPresentKey } from "../../views/player/keys.js";

/** @type {Record<string, import("./types").Entry>} */
export const MODES = {
  rules: {
    load: async () => (await track(import("./rules/mode.js"))).RulesMode,
    section: "rules",
    link: /^rules(\/[a-z-]+){0,2}(\/\d+|\/answer)?$/,
    suits: ({ struck }, memory) => Boolean(struck || memory.isOnRulesPage),
  },
  counterexample: {
    load: async () => (await track(import("./counterexample/mode.js"))).Counterexample,
    isTool: true,
  },
  late: { load: async () => (await track(import("./late/mode.js"))).TooLate, isTool: true, option: true },
  drop: {
    load: async () => (await track(import("./drop/mode.js"))).RuleCardsMode,
    section: "learn",
    link: /^six-rules$/,
  },
  quiz: { load: async () => (await track(import("./quiz/mode.js"))).RuleQuiz, section: "play" },
  comparison: {
    load: async () => (await track(import("./comparison/mode.js"))).ComparisonMode,
    suits: ({ comparison }) => comparison !== undefined,
  },
  ...OPERATOR_MODES,
  build: {
    load: async () => (await track(import("../games/mode.js"))).BuildMode,
    section: "play",
    link: /^build-(paxos|raft)(-\d+=.*|\W*)$/,
  },
  present: {
    load: async () => (await track(import("./present/mode.js"))).Presentation,
    isTool: true,
    offeredIn: "menu",
    name: "Present",
    end: "Stop presenting",
    key: isPresentKey,
    option: true,
  },
  chaos: {
    load: async () => (await track(import("./chaos/mode.js"))).ChaosMode,
    isTool: true,
    offeredIn: "faults",
    name: "Random faults",
    end: "Stop random faults",
  },
};
