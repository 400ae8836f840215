// Fits a story's log grid to its room, once for all its steps: the font size, the lines that the footer needs, and the
// widths of the servers and the columns.

import { footerLines } from "./footer.js";
import { gridOf } from "./model.js";
import { wholeProposalWidth } from "./proposals.js";
import { neededWidth, reserveFor, storyStateNeeds } from "./reserve.js";
import { serverSpace } from "./servers.js";
import { NAMES_EMS, namesWidth, TWO_LINES } from "./widths.js";

/** @import { Survey } from "./survey.js" */

/**
 * @typedef {object} Room
 * @property {import("../../engine/types").Info} info
 * @property {number} width in pixels, like the other sizes
 * @property {number} size the font size
 * @property {number} row the height of a row
 * @property {boolean} servers true if each row starts with its server
 * @property {boolean} hasStateColumn false to go without that column even if there is room
 */

/** In ems: the least height of an enlarged row, and the heights of the column titles and of a line of the footer. */
const MIN_ROW = 2.35;
const HEAD = 1.5;
const FOOTER_LINE = 1.45;

/**
 * Returns the widths for the servers and a story's columns.
 * @param {Survey | null} survey
 * @param {Room} room
 */
export function widthsFor(survey, room) {
  const { info, width, size, servers, hasStateColumn } = room;
  const stacksNotes = room.row >= TWO_LINES * size;
  const steps = survey?.hasLogs ? survey.steps : null;
  const state = steps && hasStateColumn ? storyStateNeeds(steps, { size }).short : 0;
  const logsWidth =
    steps && servers ? neededWidth(steps, { ...room, stacksNotes }) - namesWidth(room) + state : width;
  const space = servers ? spaceFor(room, logsWidth) : null;

  const grid = { info, width, size, names: space?.names, showsGroups: servers, hasStateColumn, stacksNotes };
  return { space, stacksNotes, reserve: survey?.hasLogs ? reserveFor(survey, grid) : null };
}

/**
 * @param {Room} room
 * @param {number} logsWidth
 */
function spaceFor(room, logsWidth) {
  return serverSpace({ ...room, longName: namesWidth(room) - NAMES_EMS * room.size }, logsWidth);
}

/**
 * Returns the lines that a story's footer needs at its longest, and the largest font size at which the grid still shows
 * everything that it does at the usual one.
 * @param {Survey} survey
 * @param {Omit<Room, "row"> & { height: number, hasFooter: boolean, hasLegend: boolean }} box
 * @param {number[]} larger the larger font sizes, smallest first
 */
export function fitStory(survey, box, larger) {
  const { steps, longest, hasValues } = survey;
  const { info, width, height, size: usual, servers, hasFooter, hasLegend } = box;
  const rows = Math.max(...steps.map(({ frame }) => frame.nodes.length));
  const room = { ...box, row: (height - (HEAD + 2 * FOOTER_LINE) * usual) / rows };
  const { space, reserve, stacksNotes } = widthsFor(survey, room);

  const shown = {
    ...room,
    longest,
    reserve,
    stacksNotes,
    names: space?.names,
    footerSize: hasValues ? usual : undefined,
    explainsRoles: space?.hasDetails === false,
  };
  /** @param {Survey["steps"][number]} step */
  const linesAt = (step) => {
    const { stateLine, legend } = gridOf({ ...shown, ...step });
    // The survey doesn't have the leader's variables, but it knows which of them a step points at.
    const markers = step.mentions.variables.map((name) => ({ words: `n1’s ${name}`, sample: "next" }));
    return footerLines({ stateLine, legend: hasLegend ? [...legend, ...markers] : [] }, room);
  };
  const lines = hasFooter ? Math.max(...steps.map(linesAt)) : 0;

  const needed = survey.hasLogs ? reserve?.needed : wholeProposalWidth(steps, room) - namesWidth(room);
  /** @param {number} size */
  const fits = (size) => {
    const logs = ((needed ?? width) * size) / usual;
    const enlarged = servers ? spaceFor({ ...room, size, row: MIN_ROW * size }, logs) : null;
    if (space && enlarged && (enlarged.margin < space.margin || enlarged.hasDetails < space.hasDetails))
      return false;

    const names = enlarged?.names ?? namesWidth({ info, size });
    return names + logs <= width && (rows * MIN_ROW + HEAD) * size + lines * FOOTER_LINE * usual <= height;
  };
  return { lines, size: larger.findLast(fits) };
}
