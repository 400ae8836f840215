// Formats a program's values compactly, for display beside its source. The values are in the JSON form that
// values.js describes.

import { truncate } from "../../ui/format.js";

/** The length at which a changed value is abbreviated. */
const WIDTH = 48;

/** @param {any} value */
export const isRecord = (value) => typeof value === "object" && value !== null && !Array.isArray(value);

/** @param {any} value */
export const isCommand = (value) =>
  isRecord(value) && ["client", "op", "key"].every((name) => typeof value[name] === "string");

/** @param {any} command */
export function formatCommand({ op, key, old, value }) {
  if (op === "cas") return `cas ${key} ${old}→${value}`;
  return value === undefined ? `${op} ${key}` : `${op} ${key}${op === "set" ? "=" : " "}${value}`;
}

/**
 * @param {any} value
 * @param {boolean} [isBrief] Whether to show a log entry as just its command.
 * @returns {string}
 */
export function formatValue(value, isBrief = false) {
  if (typeof value === "string") return /^[A-Za-z][\w.-]*$/.test(value) ? value : JSON.stringify(value);
  if (typeof value !== "object" || value === null) return String(value);

  const format = (/** @type {unknown} */ part) => formatValue(part, isBrief);
  if (Array.isArray(value)) return `[${value.map(format).join(", ")}]`;
  if (isCommand(value)) return isBrief ? formatCommand(value).replace(/^set /, "") : formatCommand(value);

  const { $type: type = "", ...fields } = value;
  const list = (/** @type {any[][]} */ pairs) => pairs.map(([key, part]) => `${key}: ${format(part)}`);

  if (Array.isArray(fields.items) && ["Set", "Map", "Array"].includes(type)) {
    /** @type {any[]} */
    const parts = fields.items;
    const items = type === "Map" ? list(parts.map(([key, part]) => [format(key), part])) : parts.map(format);
    const text = [...items, ...list(Object.entries(fields.fields ?? {}))].join(", ");
    return type === "Array" ? `[${text}]` : `${type} {${text}}`;
  }

  if (hasFields(value)) {
    const command = isBrief ? Object.values(fields).find(isCommand) : undefined;
    return command ? format(command) : `{${list(Object.entries(fields)).join(", ")}}`;
  }

  if (type === "RegExp") return `/${fields.source}/${fields.flags}`;
  return type === "hole" ? "empty" : String(fields.value ?? fields.id ?? type);
}

/**
 * Whether a value is a plain object or an instance of a class.
 * @param {any} value
 */
export const hasFields = (value) => isRecord(value) && /^(class .*|dictionary|)$/.test(value.$type ?? "");

/**
 * Formats the two sides of a change. Long values are abbreviated around the first difference.
 * @param {unknown} before
 * @param {unknown} after
 */
export function formatChange(before, after) {
  const isList = Array.isArray(before) && Array.isArray(after);
  let texts = [before, after].map((value) => formatValue(value, isList));

  if (isList) {
    let same = 0;
    while (same < before.length && JSON.stringify(before[same]) === JSON.stringify(after[same])) same++;
    // Two entries with the same command can only be told apart by their other fields.
    const isBrief = formatValue(before[same], true) !== formatValue(after[same], true);
    texts = [before, after].map((list) => formatValue(list, isBrief));
    if (same > 1 && texts.some((text) => text.length > WIDTH)) {
      const tail = (/** @type {unknown[]} */ list) =>
        list.slice(same).map((item) => formatValue(item, isBrief));
      texts = [before, after].map((list) => `[${[`…${same} more`, ...tail(list)].join(", ")}]`);
    }
  }

  let common = 0;
  while (common < texts[0].length && texts[0][common] === texts[1][common]) common++;
  const cut = common > WIDTH - 12 && texts.some((text) => text.length > WIDTH) ? common - 16 : 0;
  const [old, current] = texts.map((text) => truncate(cut > 0 ? `…${text.slice(cut)}` : text, WIDTH));
  return { before: old, after: current };
}
