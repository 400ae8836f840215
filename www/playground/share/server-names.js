// Reads the names that an author types for the servers, and takes them out of a caption before it is stored.

import { truncate } from "../../ui/format.js";
import { IN_WORD, PATH, wholeWord } from "../../ui/letters.js";

/** The scenario language's limit on a name, in characters. */
const MAX_LENGTH = 12;
/** The most characters of a name that a message quotes. */
const MAX_QUOTED = 30;
const COMMA = /[,，、]/;
const SEPARATOR = /\s*[,，、]\s*(?:and\s+)?|\s+(?:and\s+)?/;
/** Matches the two ends of a range, such as `s1 to s3` or `A–C`. */
const RANGE = /^(\S+?)\s*(?:\sto\s|[–—…]|\.{2,3})\s*(\S+)$/;
const HYPHENATED_RANGE = /^(\S+?)\s*-\s*(\S+)$/;
const NUMBERED = /^(.*?)(\d+)$/;

/**
 * Returns a name for each server, from a list, a range or the first of a series.
 * @param {string} typed
 * @param {number} count the number of servers
 * @returns {{ names: string[], problem: string }} no names if there is a problem, or if they are the usual ones
 */
export function readNames(typed, count) {
  const names = namesIn(typed.trim(), count);
  const problem = names.length > 0 ? problemWith(names, count) : "";
  const isUsual = names.every((name, n) => name === `n${n + 1}`);
  return { names: problem || isUsual ? [] : names, problem };
}

/**
 * @param {string} typed
 * @param {number} count
 */
function namesIn(typed, count) {
  const [, first = "", last = ""] = RANGE.exec(typed) ?? HYPHENATED_RANGE.exec(typed) ?? [];
  const range = first ? seriesFrom(first, 26) : [];
  const end = range.findIndex((name) => name === last || NUMBERED.exec(name)?.[2] === last);
  // In `node-1`, the hyphen is part of the name.
  if (end > 0 && range[0] === first) return range.slice(0, end + 1);

  const list = typed.split(SEPARATOR).filter(Boolean);
  // In `Node 1, Node 2`, the spaces are meant to be part of the names.
  if (list.length > count && COMMA.test(typed))
    return typed
      .split(COMMA)
      .flatMap((part) => part.split(/\sand\s/))
      .map((name) => name.trim())
      .filter(Boolean);

  const isOneWord = list.length === 1 && count > 1;
  return isOneWord ? seriesFrom(list[0], count) : list;
}

/**
 * Continues `S1` as `S2`, `A` as `B`, and `Acceptor-A` as `Acceptor-B`. Any other word is numbered from 1.
 * @param {string} first
 * @param {number} length
 */
function seriesFrom(first, length) {
  const [, stem = first, digits = "1"] = NUMBERED.exec(first) ?? [];
  return Array.from({ length }, (_, n) =>
    /(^|[-_])a$/i.test(first)
      ? first.slice(0, -1) + String.fromCharCode(first.charCodeAt(first.length - 1) + n)
      : stem + String(Number(digits) + n).padStart(digits.length, "0"),
  );
}

/**
 * @param {string[]} names
 * @param {number} count
 */
function problemWith(names, count) {
  for (const [n, name] of names.entries()) {
    if ([...name].length > MAX_LENGTH)
      return `“${truncate(name, MAX_QUOTED)}” is too long. The limit is ${MAX_LENGTH} characters.`;
    if (/\s/.test(name)) return `A name can't contain a space. Try “${name.replace(/\s+/g, "-")}”.`;
    if (!new RegExp(`^(${IN_WORD}|-)+$`, "u").test(name))
      return "A name can only have letters, digits, hyphens and underscores.";
    if (/^c\d+$/.test(name)) return `“${name}” would be mistaken for a client.`;
    if (/^n\d+$/.test(name) && name !== `n${n + 1}`) return `“${name}” would be mistaken for another server.`;
    if (names.indexOf(name) < n) return `Two servers are called “${name}”.`;
  }
  return names.length === count ? "" : `This run needs ${count} names, not ${names.length}. Try “S1” or “A”.`;
}

/**
 * Returns a caption as it is stored, with `n1` in place of that server's name. A name such as `A` or `1` may also
 * be an ordinary word, so it stays as typed if the author has added one. So does a name in a path.
 * @param {string} typed
 * @param {string[]} names
 * @param {string} [before] the stored caption that the author has edited
 */
export function withoutNames(typed, names, before = "") {
  /** @param {string} word */
  const patternOf = (word) => new RegExp(`${PATH}|(${wholeWord(word)})`, "gu");
  /** @type {(text: string, word: string) => number} */
  const countOf = (text, word) => [...text.matchAll(patternOf(word))].filter(([, name]) => name).length;

  return names.reduce((text, name, n) => {
    const server = `n${n + 1}`;
    const isServer = /\D\d+$/.test(name) || countOf(text, name) <= countOf(before, server);
    return isServer ? text.replace(patternOf(name), (path, found) => (found ? server : path)) : text;
  }, typed);
}
