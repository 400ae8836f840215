// The file types that belong to the side products. This module is loaded when the first file is dropped.

import { openLogsOrHistory } from "../operator/dropped-files.js";
import { pointToEditor } from "../workshop/editor/dropped-program.js";

/**
 * Dropped files are offered to each of these in turn, until one returns true.
 * @type {((...drop: Parameters<typeof openLogsOrHistory>) => boolean | Promise<boolean>)[]}
 */
export const FILE_HANDLERS = [pointToEditor, openLogsOrHistory];
