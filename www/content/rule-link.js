// Resolves a rule's short link outside the Rules page: in a figure, and in the commands that draw or transcribe a run.

/** Matches `rules/PROTOCOL`, then optionally a rule and a step. Trailing punctuation is ignored, as for a lesson. */
const SHORT_LINK = /^rules\/([a-z-]+)(?:\/([a-z-]+)(?:\/(\d+|answer))?)?\W*$/;

/**
 * Returns the scenario that a short link names, and its step if the link has one. Only the Rules page shows an answer,
 * so a link to one gets an infinite step, which means the last. Throws if there is no such story.
 * @param {string} fragment such as `rules/raft/up-to-date-log/3`
 * @param {Pick<typeof import("./rule-stories.js"), "recordedStory" | "openingRun">} stories the page's or Node's
 * @returns {{ text: string, step?: number }}
 */
export function resolveRuleLink(fragment, { recordedStory, openingRun }) {
  const [, protocol = "", rule, step] = SHORT_LINK.exec(fragment) ?? [];
  const text = rule ? recordedStory(protocol, rule) : openingRun(protocol);
  if (!text) throw new Error("no rule has a story at this address; copy a story's link from the Rules page");
  return step ? { text, step: step === "answer" ? Infinity : Number(step) } : { text };
}
