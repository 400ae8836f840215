// What the side products add to the playground's pages: the operator tools' modes, and the workshop's part of the
// course. The main page loads this module at once, so everything in it is loaded on demand.

import { track } from "../ui/pending.js";

/** @typedef {import("../workshop/editor/page.js").WritePage} EditorPage */

// biome-ignore format: one line per mode
/** @type {Record<string, import("../playground/modes/types").Entry>} */
export const OPERATOR_MODES = {
  logs: { load: async () => (await track(import("../operator/logs/mode.js"))).LogsMode, section: "cluster" },
  history: { load: async () => (await track(import("../operator/histories/mode.js"))).HistoryMode, section: "cluster" },
  plan: { load: async () => (await track(import("../operator/planner/mode.js"))).PlanMode, section: "cluster", link: /^plan(\/|$)/ },
};

/** Loads the chapter and the entries that the workshop adds to the course. */
export const loadWorkshopEntries = () => track(import("../workshop/editor/search-entries.js"));
