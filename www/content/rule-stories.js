// The recorded story of each rule, and the run that each protocol's sheet opens with. They are bundled together and
// loaded with the Rules page, so that striking out a line needs no request.

/** @type {Record<string, string>} */
const FILES = import.meta.glob("./rules/*/*.scenario", { query: "?raw", import: "default", eager: true });

/**
 * Returns the scenario of a rule's recorded story, or an empty string if it has none.
 * @param {string} protocol
 * @param {string} rule
 */
export function recordedStory(protocol, rule) {
  return FILES[`./rules/${protocol}/${rule}.scenario`] ?? "";
}

/**
 * Returns a short run with every rule on.
 * @param {string} protocol
 */
export function openingRun(protocol) {
  return recordedStory(protocol, "opening");
}

/**
 * Returns a story for a rule that has no recording. It replays the opening run, which may never need the rule, so its
 * captions only say what the switch does.
 * @param {string} protocol
 * @param {{ key: string, kind: string, whenOff: string, inactiveWithout: { option: string, value: string } | null }} rule
 *   the rule as the opening run has it
 */
export function replayedStory(protocol, { key, kind, whenOff, inactiveWithout: setting }) {
  const lines = openingRun(protocol)
    .split("\n")
    .filter((line) => !/^(title|open at|expect|#)/.test(line));
  const start = lines.findIndex((line) => /^(run|try) /.test(line));
  const [changed, usual] = kind === "extra" ? ["with", "without"] : ["without", "with"];
  return [
    ...lines.slice(0, start),
    `title "The opening run ${changed} ${key}"`,
    ...(setting ? [`option ${setting.option} ${setting.value}`] : []),
    `${changed} ${key}`,
    `caption ${JSON.stringify(`Each server now ${kind === "extra" ? "follows" : "ignores"} this line. ${whenOff}`)}`,
    "stop",
    ...lines.slice(start),
    `caption "This is how the run ends ${changed} the line."`,
    `invite "${kind === "extra" ? "Remove" : "Restore"} the line" replay`,
    "replay",
    `caption "This is how it ends ${usual} the line."`,
    "stop",
    "",
  ].join("\n");
}
