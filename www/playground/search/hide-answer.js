// Filters the engine's results during the quiz. Events are described in plain sentences, with nothing that
// the rules or the checks said about them. The run has no link until the user has answered.

/** @import { Caption, Explanation, Feed, Frame, Moment, StepCard } from "../../engine/types" */
/** @import { Call } from "../../engine/worker-host.js" */

/** @typedef {(calls: Call[]) => Promise<unknown[]>} Ask */
/**
 * Describes the event at a position in a plain sentence.
 * @typedef {(position: number) => string} Describe
 */

const HIDDEN = "That would give the answer away. Choose one of the four rules first.";
/**
 * The methods whose results would name the rule.
 * @type {Set<Call[0]>}
 */
const REFUSED = new Set(["why", "toLink", "shared", "scenarioForAnswer", "namedBranches", "difference"]);
/** An empty verdict, because a violated invariant would be a clue. */
const NO_VERDICT = { holds: 0, of: 0, broken: [], promises: [] };

/**
 * Removes anything that would reveal the rule from the results of some calls.
 * @param {Call[]} calls
 * @param {unknown[]} results
 * @param {Ask} ask calls the engine without this filter
 * @returns {Promise<unknown[]>}
 */
export async function hideAnswer(calls, results, ask) {
  if (calls.some(([method]) => REFUSED.has(method))) throw new Error(HIDDEN);

  const mentioned = calls.flatMap(([method], n) => positions(method, results[n]));
  const wanted = [...new Set(mentioned)];
  if (wanted.length === 0) return results.map((result, n) => redactResult(calls[n][0], result, () => ""));

  const questions = wanted.map((position) => /** @satisfies {Call} */ (["explain", [position]]));
  const events = /** @type {Explanation[]} */ (await ask(questions));
  /** @type {Describe} */
  const describe = (position) => events[wanted.indexOf(position)].event;
  return results.map((result, n) => redactResult(calls[n][0], result, describe));
}

/**
 * Returns the positions of the events that a result describes.
 * @param {Call[0]} method
 * @param {unknown} result
 * @returns {number[]}
 */
function positions(method, result) {
  if (method === "moments") return /** @type {Moment[]} */ (result).map(({ position }) => position);
  if (method !== "frame") return [];
  const { caption, told } = /** @type {Frame} */ (result);
  return [caption, told].flatMap((one) => (one ? [one.position] : []));
}

/**
 * @param {Call[0]} method
 * @param {unknown} result
 * @param {Describe} describe
 */
function redactResult(method, result, describe) {
  switch (method) {
    case "frame": {
      const frame = /** @type {Frame} */ (result);
      const redactCaption = (/** @type {Caption | null} */ caption) =>
        caption && { ...caption, text: describe(caption.position), rule: null, authored: false };
      return {
        ...frame,
        checks: NO_VERDICT,
        harm: undefined,
        outcome: undefined,
        off: [],
        caption: redactCaption(frame.caption),
        told: redactCaption(frame.told),
      };
    }
    case "moments":
      return /** @type {Moment[]} */ (result).map((moment) => ({
        ...moment,
        text: describe(moment.position),
      }));
    case "explain":
      return { .../** @type {Explanation} */ (result), sentences: [] };
    case "feed": {
      const feed = /** @type {Feed} */ (result);
      // The rows for actions include those that name the rule that is off.
      const visible = (/** @type {Feed["events"]} */ events) =>
        events.filter(({ kind }) => kind !== "violation" && kind !== "action");
      const headline = {
        ...feed.headline,
        title: "",
        titleParts: [],
        body: [],
        sentences: [],
        hint: "",
        dormant: [],
      };
      return { ...feed, headline, events: visible(feed.events), later: visible(feed.later) };
    }
    case "stepCard":
    case "broadcastCard":
      return { .../** @type {StepCard} */ (result), checks: [], rule: null };
    case "causes":
      return { causes: [], rule: null, isRuleOff: false, note: HIDDEN };
    case "rules":
    case "appliedRules":
      return [];
    case "toText":
      return "";
    default:
      return result;
  }
}
