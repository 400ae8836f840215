// Decides which program an address opens. Nothing here saves anything, so following a link can't change a
// draft.

import { isProgramLink } from "../program/address.js";
import { currentEdition } from "../program/editions.js";
import { EXAMPLES } from "../program/examples.js";
import { LESSONS } from "../program/lessons.js";
import { decodeProgramLink } from "../program/link.js";
import { WORKSHOP } from "../program/workshop.js";
import { isSolution, newDraft, savedDrafts } from "./drafts.js";
import { recall } from "./memory.js";

/** @import { ProgramLink, StageKey } from "../program/types" */
/** @import { Draft } from "./drafts.js" */
/** @import { Result, View } from "./memory.js" */
/** @import { Pass, Start } from "./workbench.js" */

/**
 * What to open. Only a history entry's memory has a `result` and a `view`.
 * @typedef {{ draft: Draft, start?: Start, claim?: Pass | null, result?: Result, view?: View }} Opening
 */

/**
 * Returns what an address opens. Throws if it's a damaged link or names something that doesn't exist.
 * @param {string} fragment the part after the #
 * @param {import("./types").Memory} [memory]
 * @returns {Opening}
 */
export function openingAt(fragment, { workshop } = {}) {
  const remembered = workshop && recall(workshop);
  if (remembered) return remembered;

  if (isProgramLink(fragment)) return openLink(decodeProgramLink(fragment));
  if (!fragment) return defaultOpening();

  const [kind, key] = fragment.split("/");
  const example = kind === "example" && EXAMPLES.find((one) => one.key === key);
  if (example) return { draft: exampleDraft(example) };

  const lesson = kind === "lesson" && LESSONS.find((one) => one.key === key);
  if (lesson) return { draft: lessonDraft(lesson), start: { text: lesson.text } };

  const step = kind === "workshop" && WORKSHOP.find(({ stage }) => !key || stage === key);
  if (!step) throw new Error("there is no such example, lesson or workshop stage");
  const draft = ownWorkshopDraft() ?? savedDrafts().find(isSolution) ?? workshopDraft(step.stage);
  return { draft: key ? { ...draft, stage: step.stage } : draft };
}

/**
 * Returns the draft that the user last edited, or the first example.
 * @returns {Opening}
 */
export function defaultOpening() {
  return { draft: savedDrafts()[0] ?? exampleDraft(EXAMPLES[0]) };
}

/**
 * Only the user's own drafts and the programs that ship with the page are trusted to run without a click.
 * @param {ProgramLink} link
 * @returns {Opening}
 */
function openLink({ source, stage, run, passed }) {
  const start = run ? { link: run } : null;
  const edition = currentEdition(source);
  const known =
    savedDrafts().find((draft) => draft.source === source) ??
    shippedDrafts().find((draft) => draft.source === edition);
  const draft = known ?? newDraft({ name: "Shared program", source, stage, isTrusted: false });
  return { draft: { ...draft, stage }, start, claim: passed };
}

function shippedDrafts() {
  return [
    ...EXAMPLES.map(exampleDraft),
    ...LESSONS.map(lessonDraft),
    ...WORKSHOP.map(({ stage }) => solutionDraft(stage)),
    workshopDraft(WORKSHOP[0].stage),
  ];
}

/** @param {(typeof EXAMPLES)[number]} example */
function exampleDraft({ key, name, source, stage }) {
  return newDraft({ name, source, stage, example: key });
}

/** @param {(typeof LESSONS)[number]} lesson */
function lessonDraft({ title, program }) {
  return newDraft({
    name: EXAMPLES.find(({ source }) => source === program.source)?.name ?? title,
    ...program,
  });
}

/** Returns the user's own workshop file that was edited last, if they have one. */
export function ownWorkshopDraft() {
  return savedDrafts().find((draft) => draft.isWorkshop && !isSolution(draft));
}

/**
 * Returns a new workshop file. Someone who joins at a later stage starts from the previous stage's solution.
 * @param {StageKey} stage
 */
export function workshopDraft(stage) {
  const index = WORKSHOP.findIndex((step) => step.stage === stage);
  const source = index > 0 ? WORKSHOP[index - 1].solution : WORKSHOP[0].starter;
  return newDraft({
    name: "Workshop",
    source,
    stage,
    isWorkshop: true,
    starters: stagesBefore(Math.max(1, index)),
  });
}

/**
 * @param {StageKey} stage
 * @param {string} [returnsTo] the ID of the user's own draft
 */
export function solutionDraft(stage, returnsTo = "") {
  const index = WORKSHOP.findIndex((step) => step.stage === stage);
  const { solution: source } = WORKSHOP[index];
  const name = `Solution to stage ${index + 1}`;
  const starters = stagesBefore(index + 1);
  return newDraft({ name, source, stage, isWorkshop: true, solution: { stage, returnsTo }, starters });
}

/** @param {number} index */
function stagesBefore(index) {
  return WORKSHOP.slice(0, index).map(({ stage }) => stage);
}
