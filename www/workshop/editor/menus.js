// The menus above the editor, which open the examples, the lessons, the user's drafts and files.

import { counted } from "../../ui/format.js";
import { menuItem, submenu } from "../../ui/menu-item.js";
import { EXAMPLES } from "../program/examples.js";
import { LESSONS } from "../program/lessons.js";
import { WORKSHOP } from "../program/workshop.js";
import { deleteDraft, savedDrafts } from "./drafts.js";
import { download, pickFile } from "./files.js";
import { defaultOpening, workshopDraft } from "./routes.js";

/** @import { MenuItem } from "../../ui/menu.js" */
/** @import { Draft } from "./drafts.js" */
/** @import { WritePage } from "./page.js" */

/** @typedef {MenuItem & { open?: () => unknown }} Item */

const DATE = new Intl.DateTimeFormat("en-GB", {
  day: "numeric",
  month: "short",
  hour: "2-digit",
  minute: "2-digit",
});

/**
 * @param {WritePage} page
 * @returns {Item[]}
 */
export function exampleItems(page) {
  const item = (/** @type {string} */ label, /** @type {string} */ fragment, note = "") => ({
    ...menuItem(label, () => page.navigate(fragment)),
    note,
  });

  return [
    ...EXAMPLES.map(({ key, name, summary }) => item(name, `example/${key}`, summary)),
    ...LESSONS.map(({ key, title }) => item(`Lesson: ${title}`, `lesson/${key}`)),
    item("Workshop", "workshop", "Write Raft yourself, in five stages."),
  ];
}

/**
 * @param {WritePage} page
 * @param {Draft} current
 * @returns {Item[]}
 */
export function fileItems(page, current) {
  const drafts = savedDrafts().map((draft) => {
    const when = draft.id === current.id ? "Open now" : DATE.format(draft.savedAt);
    const length = counted(draft.source.trimEnd().split("\n").length, "line");
    return { ...menuItem(draft.name, () => page.switchTo({ draft })), note: `${when} · ${length}` };
  });

  const remove = menuItem(`Delete “${current.name}” for good`, () => {
    deleteDraft(current.id);
    page.switchTo(defaultOpening());
  });
  const deletion = submenu("Delete this draft", [menuItem("Keep it", () => {}), remove]);

  return [
    menuItem("Start from nothing", () => page.switchTo({ draft: workshopDraft(WORKSHOP[0].stage) })),
    menuItem("Open a file…", () => pickFile((file) => page.openFile(file))),
    menuItem("Download this program", () => download(current)),
    ...(current.id ? [deletion] : []),
    ...drafts,
  ];
}
