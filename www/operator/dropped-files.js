// Opens a cluster's logs or a client history that is dropped on the main page.

import { isScenario } from "../content/is-scenario.js";
import { loadFiles } from "../engine/load-wasm.js";
import { readBytes } from "../engine/read-bytes.js";
import { listed } from "../ui/format.js";
import { encodingOf } from "../views/panel/editor/decode-text.js";

/** @import { FileKind } from "../engine/types" */

/** How many bytes at the start of a file are used to classify it. */
const BEGINNING = 256 * 1024;

/** Matches file names that are treated as logs when their content isn't recognised. */
const LOGS = /\.(log|jsonl|ndjson|trace|out)(\.gz)?$/i;

/**
 * The kinds of file that can only be opened one at a time.
 * @type {FileKind[]}
 */
const ALONE = ["scenario", "history"];

/** The modes that read files and report their own errors. */
const VIEWS = ["logs", "history"];

/**
 * Opens files in the mode that reads them. Returns false for a single file that no mode claims.
 * @param {import("../playground/modes/types").Page} page
 * @param {File[]} files
 * @param {import("../playground/app/router.js").Navigation} to
 */
export async function openLogsOrHistory({ modes }, files, to) {
  const openView = VIEWS.find((name) => modes.loaded.get(name)?.isOpen);
  try {
    const kinds = await Promise.all(files.map(kindOf));
    rejectMixture(files, kinds);

    const mode = files.length > 1 ? "logs" : modeOf(files[0], kinds[0], openView);
    if (mode) await modes.enter(to, mode, files);
    return Boolean(mode);
  } catch (error) {
    if (openView) await modes.enter(to, openView); // or the last verdict would seem to be about these files
    throw error;
  }
}

/**
 * Returns the kind of a file. Recognising a scenario doesn't need an engine.
 * @param {File} file
 * @returns {Promise<FileKind>}
 */
export async function kindOf(file) {
  const beginning = await readBytes(file, 0, BEGINNING); // throws a helpful error for a folder
  // Invalid bytes don't matter yet: a log may have some, and a scenario is decoded again when it's opened.
  const text = new TextDecoder(encodingOf(beginning)).decode(beginning);
  if (/\.scenario$/i.test(file.name) || isScenario(text)) return "scenario";
  return (await loadFiles()).kindOf(file.name, beginning);
}

/**
 * Throws if there are several files, and one of them must be opened alone.
 * @param {File[]} files
 * @param {FileKind[]} kinds
 */
function rejectMixture(files, kinds) {
  const kind = ALONE.find((one) => kinds.includes(one));
  if (!kind || files.length === 1) return;

  const names = files.filter((_, n) => kinds[n] === kind).map(({ name }) => `“${name}”`);
  // Checking each client's file by itself would miss any violation between clients.
  const isJoinable = kind === "history" && names.length > 1;
  const advice = isJoinable
    ? "if these are from the same test, join them into one file with a time in every entry"
    : "drop it without other files";
  throw new Error(`The page shows one ${kind} at a time, so ${advice}: ${listed(names)}.`);
}

/**
 * Returns the mode that reads a single file, if any.
 * @param {File} file
 * @param {FileKind} kind
 * @param {string} [openView] the mode that is open, which gets any file that isn't recognised
 */
function modeOf(file, kind, openView) {
  if (kind === "history") return "history";
  if (kind === "log") return "logs";
  if (kind === "scenario") return undefined;

  // A log may go on for a long time before its first line about Raft.
  return openView ?? (LOGS.test(file.name) || file.size > BEGINNING ? "logs" : undefined);
}
