// Chooses which views a figure's picture has, and how much room its logs get.

import { isBuiltIn } from "../../content/scenarios.js";
import { decidesOneValue } from "../../engine/terms.js";
import { logNeedsOf } from "../../views/log-grid/picture-layout.js";
import { keyword } from "./properties.js";

/** @import { Info } from "../../engine/types" */
/** @import { Figure } from "./figure.js" */

/**
 * The widths that a figure without a story may keep in its logs, in pixels: for two terms with a no-op and a write in
 * each and for a lost write, and for the state machines.
 */
const LIVE_LOGS = { logsWidth: 275, stateWidth: 43 };
/** The length of the longest write that Submit makes, such as `x=100`. */
const USUAL_WRITE = 5;

/**
 * @param {Figure} figure
 * @param {Set<string>} parts the parts that the figure shows
 * @param {Info} info
 */
export function chooseViews(figure, parts, info) {
  const { survey } = figure;
  const isAutomatic = parts.has("stage"); // this part lets the figure choose its picture
  const wantsLogs = !survey || survey.needsLogs || gainsFromLogs(figure, survey, info);

  return {
    servers: parts.has("servers") || parts.has("messages") || (isAutomatic && (survey?.needsRing ?? true)),
    logs: parts.has("logs") || (isAutomatic && wantsLogs),
    messages: parts.has("messages"),
  };
}

/**
 * True if a story that could do without the log grid is clearer with it.
 * @param {Figure} figure
 * @param {import("../../views/log-grid/survey.js").Survey} survey
 * @param {Info} info
 */
function gainsFromLogs(figure, survey, info) {
  if (survey.hasReads) return !survey.showsValuesOnRing;

  // The course's lessons were written for the entries next to the servers, and a single value always fits there.
  return !isPlain(figure, info) && namesEntries(survey) && !decidesOneValue(info);
}

/**
 * @param {Figure} figure
 * @param {Info} info
 */
export function chooseLogNeeds(figure, info) {
  return { ...logNeedsOf(figure.survey, info), ...(needsWideLogs(figure, info) && LIVE_LOGS) };
}

/**
 * True if the figure gets the plain picture, as the course does.
 * @param {Figure} figure
 * @param {Info} info
 */
export function isPlain({ host }, info) {
  const labels = keyword(host.getAttribute("labels"));
  return labels ? labels === "plain" : info.story.length > 0 && isBuiltIn(info.title);
}

/**
 * True if no-ops or the author's own words would crowd a lost write out of the usual width. Other figures leave that
 * room to the ring, whose labels need it.
 * @param {Figure} figure
 * @param {Info} info
 */
function needsWideLogs({ survey, steps, live }, info) {
  if (survey || decidesOneValue(info)) return false;

  const hasOwnWords = Boolean(info.labels) || info.longestWrite > USUAL_WRITE;
  return hasOwnWords || (live.isBare && live.isPossible && steps.hasNoOps);
}

/**
 * True if any step of a story names a command or an index.
 * @param {import("../../views/log-grid/survey.js").Survey} survey
 */
function namesEntries({ steps }) {
  return steps.some(({ mentions }) => mentions.commands.length + mentions.indexes.length > 0);
}
