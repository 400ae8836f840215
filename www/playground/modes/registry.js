// The registry of modes, one per line. A mode's code is loaded the first time it opens. The fields are
// described in types.d.ts.

import { track } from "../../ui/pending.js";
import { isPresentKey } from "../../views/player/keys.js";

// biome-ignore format: one line per mode
/** @type {Record<string, import("./types").Entry>} */
export const MODES = {
  counterexample: { load: async () => (await track(import("./counterexample/mode.js"))).Counterexample, offeredIn: "rules", name: "What breaks?", suits: ({ rival }) => rival !== null },
  late: { load: async () => (await track(import("./late/mode.js"))).TooLate, offeredIn: "failure", name: "When was it too late?", option: true },
  drop: { load: async () => (await track(import("./drop/mode.js"))).DropMode },
  quiz: { load: async () => (await track(import("./quiz/mode.js"))).RuleQuiz },
  comparison: { load: async () => (await track(import("./comparison/mode.js"))).ComparisonMode, offeredIn: "protocols", name: "Compare protocols", suits: ({ beside }) => beside.length > 0 },
  logs: { load: async () => (await track(import("../../operator/logs/mode.js"))).LogsMode },
  plan: { load: async () => (await track(import("../../operator/planner/mode.js"))).PlanMode, link: /^plan(\/|$)/ },
  history: { load: async () => (await track(import("../../operator/histories/mode.js"))).HistoryMode },
  build: { load: async () => (await track(import("../games/mode.js"))).BuildMode, link: /^build-(paxos|raft)(-\d+=.*|\W*)$/ },
  present: { load: async () => (await track(import("./present/mode.js"))).Presentation, offeredIn: "menu", name: "Present", title: "Present on a projector (P)", end: "Stop presenting", key: isPresentKey, option: true },
  chaos: { load: async () => (await track(import("./chaos/mode.js"))).ChaosMode, offeredIn: "faults", name: "Random faults", end: "Stop random faults" },
};

/**
 * The modes that are activities of their own, each with the section of the site that lists it. The other
 * modes are tools that work on whichever run is open.
 * @type {Record<string, import("../../ui/sections.js").SectionKey>}
 */
export const MODE_SECTIONS = {
  build: "play",
  plan: "cluster",
  history: "cluster",
  logs: "cluster",
  quiz: "play",
  drop: "learn",
};
