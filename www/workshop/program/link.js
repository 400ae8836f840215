// Encodes a program and one of its runs as a URL fragment:
//
//     program1=LENGTH DATA CHECKSUM
//
// DATA is a JSON object, deflated and written in base64url. LENGTH is its number of characters, which marks
// the end of the link even if it was wrapped or other text follows it. CHECKSUM detects a truncated or edited
// link, and makes it end in a letter or digit, which email clients won't mistake for punctuation. Both are in
// base 36.

import { deflateSync, Inflate } from "fflate";
import { PROGRAM_PREFIX } from "./address.js";
import { STAGES } from "./stages.js";

/** @import { ProgramLink } from "./types" */

/** The version of the encoding. */
const FORMAT = 1;
/** The version of the programs' API. Raise it if an old program would run differently. */
const API = 1;

const LENGTH_DIGITS = 4;
const CHECKSUM_DIGITS = 7;
/** The maximum size of the JSON, in bytes. */
const MAX_INFLATED = 1 << 20;
/** Data is inflated in chunks of this many bytes. Deflate expands each to at most about a megabyte. */
const CHUNK = 1024;
const MAX_UINT32 = 2 ** 32 - 1;
/** Each redirect adds a layer of escapes. */
const MAX_ESCAPES = 3;

const DAMAGED = "this link was truncated or edited (checksum mismatch)";
const NEWER = "this link was made by a newer version; open it where it came from, or update this copy";
const INVALID = "this link doesn't contain a valid program";

/**
 * Returns a link's fragment, without the `#`.
 * @param {ProgramLink} link
 */
export function encodeProgramLink({ source, stage, run, passed }) {
  const claim = passed && { seed: passed.seed, schedules: passed.schedules };
  const json = new TextEncoder().encode(JSON.stringify({ api: API, stage, source, passed: claim, run }));
  if (json.length > MAX_INFLATED) throw new Error("this program and its run are too large for a link");

  const binary = Array.from(deflateSync(json, { level: 9 }), (byte) => String.fromCharCode(byte)).join("");
  const data = btoa(binary).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  return `program${FORMAT}=${base36(data.length, LENGTH_DIGITS)}${data}${checksum(data)}`;
}

/**
 * Decodes a URL or its fragment, ignoring the punctuation, escapes, line breaks and redirects that other
 * programs add to links. The error for an invalid link is written for the person who followed it.
 * @param {string} address
 * @returns {ProgramLink}
 */
export function decodeProgramLink(address) {
  const joined = address.replace(/=?\r?\n[>\s]*/g, (lineBreak, at) =>
    // Quoted-printable email ends each wrapped line with `=`, but so does a line that ends with the prefix.
    lineBreak.startsWith("=") && /program\d+$/.test(address.slice(Math.max(0, at - 12), at)) ? "=" : "",
  );

  const prefix = PROGRAM_PREFIX.exec(joined);
  if (!prefix) throw new Error("this link doesn't contain a program");
  if (Number(prefix[1]) > FORMAT) throw new Error(NEWER);

  const code = restored(joined.slice(prefix[0].length));
  const end = LENGTH_DIGITS + Number.parseInt(code.slice(0, LENGTH_DIGITS), 36);
  const data = code.slice(LENGTH_DIGITS, end);
  if (code.slice(end, end + CHECKSUM_DIGITS) !== checksum(data)) throw new Error(DAMAGED);
  return validated(unpack(data));
}

/**
 * Undoes escapes and typographic dashes, and removes every character that can't be part of the code.
 * @param {string} pasted the text after the prefix
 */
function restored(pasted) {
  let text = pasted.replace(/^=?3D/, ""); // quoted-printable email writes `=` as `=3D`
  for (let n = 0; n < MAX_ESCAPES; n += 1)
    text = text.replace(/%([\da-f]{2})/gi, (_, hex) => String.fromCharCode(Number.parseInt(hex, 16)));
  // An escaped dash has now become the three bytes of its UTF-8 encoding.
  return text
    .replace(/[\u2010-\u2013]|\xe2\x80[\x90-\x93]/g, "-")
    .replace(/\u2014|\xe2\x80\x94/g, "--")
    .replace(/[^\w-]/g, "");
}

/**
 * Inflates and parses the data. Returns null if it is malformed or too large.
 * @param {string} data
 */
function unpack(data) {
  const decoder = new TextDecoder("utf-8", { fatal: true });
  let json = "";
  let size = 0;
  const inflater = new Inflate((bytes, isLast) => {
    size += bytes.length;
    json += decoder.decode(bytes, { stream: !isLast });
  });

  try {
    const binary = atob(data.replaceAll("-", "+").replaceAll("_", "/"));
    const bytes = Uint8Array.from(binary, (character) => character.charCodeAt(0));
    for (let at = 0; at < bytes.length; at += CHUNK) {
      inflater.push(bytes.subarray(at, at + CHUNK), at + CHUNK >= bytes.length);
      if (size > MAX_INFLATED) return null;
    }
    return JSON.parse(json);
  } catch {
    return null;
  }
}

/**
 * @param {any} contents
 * @returns {ProgramLink}
 */
function validated(contents) {
  const { api, stage, source, run, passed = null } = contents ?? {};
  const isCount = (/** @type {any} */ value) => Number.isInteger(value) && value >= 0 && value <= MAX_UINT32;

  if (isCount(api) && api > API) throw new Error(NEWER);
  if (api !== API || [stage, source, run].some((text) => typeof text !== "string")) throw new Error(INVALID);
  if (!STAGES.some(({ key }) => key === stage)) throw new Error(NEWER);

  if (passed === null) return { source, stage, run, passed };
  const { seed, schedules } = passed;
  if (!isCount(seed) || !isCount(schedules) || schedules === 0) throw new Error(INVALID);
  return { source, stage, run, passed: { seed, schedules } };
}

/**
 * Returns the 32-bit FNV-1a hash of a string.
 * @param {string} data
 */
export function checksum(data) {
  let hash = 0x811c9dc5;
  for (let n = 0; n < data.length; n += 1) hash = Math.imul(hash ^ data.charCodeAt(n), 0x01000193);
  return base36(hash >>> 0, CHECKSUM_DIGITS);
}

/**
 * @param {number} value
 * @param {number} digits
 */
const base36 = (value, digits) => value.toString(36).padStart(digits, "0");
