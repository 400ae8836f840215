// The recorded story of each rule, and the run that each protocol's sheet opens with. They are bundled together and
// loaded with the Rules page, so that switching off a rule needs no request.

/** @type {Record<string, ScenarioFile>} */
const FILES = import.meta.glob("./rules/*/*.scenario", { query: "?raw", eager: true });
const OPENING = "opening";

/** @type {(protocol: string, name: string) => ScenarioFile | undefined} */
const read = (protocol, name) => FILES[`./rules/${protocol}/${name}.scenario`];

/**
 * Returns the scenario of a rule's recorded story, or an empty string if it has none.
 * @param {string} protocol
 * @param {string} rule
 */
export function recordedStory(protocol, rule) {
  return rule === OPENING ? "" : (read(protocol, rule)?.default ?? "");
}

/**
 * Returns the question that a rule's story answers, if it has a story.
 * @param {string} protocol
 * @param {string} rule
 */
export function questionOf(protocol, rule) {
  return rule === OPENING ? undefined : read(protocol, rule)?.title;
}

/**
 * Returns a short run with every rule on.
 * @param {string} protocol
 */
export function openingRun(protocol) {
  return read(protocol, OPENING)?.default ?? "";
}
