// Stores the user's programs and workshop progress in the browser.

import { DraftStore } from "../../ui/draft-store.js";
import { storedText, storeText } from "../../ui/storage.js";
import { STAGES } from "../program/stages.js";

/** @import { StageKey } from "../program/types" */

/**
 * A program in the editor.
 * @typedef {object} Draft
 * @property {string} id empty until the user edits the program and it is saved
 * @property {string} name
 * @property {string} source
 * @property {StageKey} stage
 * @property {string} example the key of the example that it started from, if any
 * @property {boolean} isWorkshop
 * @property {{ stage: StageKey, returnsTo: string } | null} solution the stage whose solution it started from, and the
 *   ID of the draft that the user left to see it
 * @property {boolean} isTrusted false for code from a link, until the user agrees to run it
 * @property {StageKey[]} starters the workshop stages whose starter code has been added
 * @property {number} savedAt when it was last edited, in milliseconds since 1970
 * @property {number} storedAt the `savedAt` of the last version that reached the browser's storage
 */

/** @typedef {import("../../ui/draft-store.js").SaveOutcome} SaveOutcome */

const PASSED = "consensus-playground.workshop";
const HAS_ASKED = "consensus-playground.asked-to-persist";

/** @type {DraftStore<Draft>} */
const store = new DraftStore("consensus-playground.program.", draftFrom);

/**
 * Returns a program that hasn't been saved.
 * @param {Pick<Draft, "name" | "source" | "stage"> & Partial<Draft>} fields
 * @returns {Draft}
 */
export function newDraft(fields) {
  return {
    id: "",
    example: "",
    isWorkshop: false,
    solution: null,
    isTrusted: true,
    starters: [],
    savedAt: 0,
    storedAt: 0,
    ...fields,
  };
}

/**
 * Returns a saved draft, or null if it is missing or damaged.
 * @param {string} id
 */
export const readDraft = (id) => store.read(id);

/** @param {any} stored */
function draftFrom(stored) {
  const texts = [stored?.id, stored?.name, stored?.source, stored?.stage];
  if (texts.some((field) => typeof field !== "string")) return null;

  // An unknown stage mustn't cost the user their program.
  const hasStage = STAGES.some(({ key }) => key === stored.stage);
  const starters = Array.isArray(stored.starters) ? stored.starters : [];
  return newDraft({ ...stored, starters, ...(hasStage ? {} : { stage: "retries", isWorkshop: false }) });
}

/**
 * Returns the newest version of a draft that a history entry remembers, at the entry's stage. Null if it is damaged.
 * @param {unknown} remembered
 * @returns {Draft | null}
 */
export function recallDraft(remembered) {
  const draft = draftFrom(remembered);
  if (!draft?.id) return draft;

  const saved = readDraft(draft.id);
  if (saved && saved.savedAt >= draft.savedAt) return { ...saved, stage: draft.stage };
  if (draft.savedAt === draft.storedAt) return { ...draft, id: "" }; // it has been deleted

  store.unsaved.set(draft.id, draft);
  return draft;
}

/**
 * True for a workshop solution. It becomes the user's own file once they have edited it and taken it to another stage.
 * @param {Draft} draft
 */
export function isSolution({ id, stage, solution }) {
  return solution !== null && (!id || solution.stage === stage);
}

/** Returns the saved drafts, most recently edited first. */
export const savedDrafts = () => store.list();

/**
 * Saves a draft. If another tab has saved it in the meantime, this version becomes a new draft with another name.
 * @param {Draft} draft
 */
export function saveDraft(draft) {
  const result = store.save(draft, () => ({ name: unusedName(draft.name) }));
  if (result.outcome !== "failed") askToPersist();
  return result;
}

/** @type {typeof store.amend} */
export const amendDraft = (id, fields) => store.amend(id, fields);

/**
 * Asks the browser not to evict the drafts when it runs short of space. It only asks once, because Firefox passes the
 * question on to the user. The API needs HTTPS or localhost, and the drafts are saved whatever the answer is.
 */
function askToPersist() {
  if (storedText(HAS_ASKED)) return;
  storeText(HAS_ASKED, "yes");
  globalThis.navigator?.storage?.persist().catch(() => {});
}

/**
 * Returns a name that no other draft has.
 * @param {string} wanted
 */
function unusedName(wanted) {
  const drafts = savedDrafts();

  let name = wanted;
  for (let copy = 2; drafts.some((draft) => draft.name === name); copy += 1) {
    name = `${wanted.replace(/ \(\d+\)$/, "")} (${copy})`;
  }
  return name;
}

/** @param {string} id */
export const deleteDraft = (id) => store.delete(id);

/**
 * True if closing the page would lose a draft, because the browser refused to store it.
 * @param {Draft} [draft] defaults to any draft
 */
export function isUnsaved(draft) {
  return draft ? store.unsaved.has(draft.id) : store.unsaved.size > 0;
}

/** Returns the keys of the workshop stages that the user's own code has passed. */
export function passedStages() {
  return storedText(PASSED).split(" ").filter(Boolean);
}

/**
 * Gives a workshop stage its tick, or takes it away.
 * @param {StageKey} stage
 * @param {boolean} isPassed
 */
export function markStage(stage, isPassed) {
  const others = passedStages().filter((key) => key !== stage);
  storeText(PASSED, [...others, ...(isPassed ? [stage] : [])].join(" "));
}
