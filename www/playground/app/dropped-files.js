// Opens files dropped on the page in the right view: a scenario, a cluster's logs or a client history.

import { kindOf } from "../../operator/logs/files.js";
import { html } from "../../ui/element.js";
import { listed } from "../../ui/format.js";
import { writeAt } from "../../ui/urls.js";
import { readScenario } from "../../views/panel/editor/read-file.js";

/** @import { FileKind } from "../../engine/types" */
/** @import { Page } from "../modes/types" */

/** Matches file names that are treated as logs when their content isn't recognised. */
const LOGS = /\.(log|jsonl|ndjson|trace|out)(\.gz)?$/i;

/** Matches the file name of a program, which belongs on the Write your own page. */
const PROGRAM = /\.m?js$/i;

/**
 * The kinds of file that can only be opened one at a time.
 * @type {FileKind[]}
 */
const ALONE = ["scenario", "history"];

/** The modes that read files and report their own errors. */
const VIEWS = ["logs", "history"];

/**
 * @param {Page} page
 * @param {File[]} files
 */
export async function openDropped({ modes, sandbox, written, notify }, files) {
  if (files.length === 1 && PROGRAM.test(files[0].name))
    return notify(
      html`“${files[0].name}” looks like a program. To run it, go to <a href=${writeAt()}>Write your own</a> and drop it there.`,
      true,
    );
  const kinds = await Promise.all(files.map(kindOf));
  const named = (/** @type {string} */ kind) =>
    listed(files.filter((_, n) => kinds[n] === kind).map(({ name }) => `“${name}”`));
  for (const kind of ALONE)
    if (kinds.includes(kind) && files.length > 1)
      throw new Error(
        `The page shows one ${kind} at a time, so drop it without other files: ${named(kind)}.`,
      );
  if (kinds[0] === "history") return modes.open("history", files);
  if (files.length > 1 || kinds[0] === "log" || (kinds[0] === "other" && LOGS.test(files[0].name)))
    return modes.open("logs", files);
  const asked = VIEWS.find((name) => modes.loaded.get(name)?.isOpen);
  if (kinds[0] === "other" && asked) return modes.open(asked, files);
  const text = await readScenario(files[0]);
  await modes.uncover();
  written.handed = { text };
  await sandbox.reveal("text");
}
