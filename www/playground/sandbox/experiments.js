// The classic experiments. Each is a scenario in the folder of its protocol. See experiment-story.js for
// their form.

import { experimentName } from "./experiment-story.js";

/** @typedef {{ name: string, text: string }} Experiment */

/** @type {Record<string, ScenarioFile>} */
const FILES = import.meta.glob("./experiments/*/*.scenario", {
  query: "?raw",
  eager: true,
});

/**
 * Returns a protocol's experiments, in the order of their file names.
 * @param {string} protocol
 * @returns {Experiment[]}
 */
export function experimentsOf(protocol) {
  return Object.keys(FILES)
    .filter((path) => path.startsWith(`./experiments/${protocol}/`))
    .sort()
    .map((path) => ({ name: experimentName(FILES[path].title), text: FILES[path].default }));
}

/**
 * Returns the experiment that follows this run, or null if the run is the last one or isn't among them.
 * @param {Pick<import("../../engine/types").Info, "protocol" | "title">} info
 */
export function experimentAfter({ protocol, title }) {
  const experiments = experimentsOf(protocol.key);
  const index = experiments.findIndex(({ name }) => name === experimentName(title));
  return index < 0 ? null : (experiments[index + 1] ?? null);
}
