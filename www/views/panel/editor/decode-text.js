// Decodes a file's bytes as text, for the page, a figure, the npm CLI and the scripts.

/** The size of the largest scenario that the engine accepts, if it's saved as UTF-16. The engine checks smaller files. */
export const MAX_SCENARIO_BYTES = 2 * 256 * 1024 + 2;

/** Says where and why a file can't be decoded. */
export class EncodingError extends Error {
  /**
   * @param {string} before the text that precedes the invalid bytes
   * @param {string} cause
   */
  constructor(before, cause) {
    const lines = before.split(/\r\n?|\n/);
    const [line, column] = [lines.length, [...lines[lines.length - 1]].length + 1];
    const message = `${cause}; save the file as UTF-8`;
    super(`line ${line}, column ${column}: ${message}`);
    this.mistake = { line, column, message };
  }
}

/**
 * Returns the encoding given by the byte order mark, or UTF-8 if there is none. Windows tools often write
 * UTF-16.
 * @param {Uint8Array} bytes
 */
export function encodingOf([first, second]) {
  if (first === 0xff && second === 0xfe) return "utf-16le";
  return first === 0xfe && second === 0xff ? "utf-16be" : "utf-8";
}

/**
 * Decodes UTF-8, or UTF-16 with a byte order mark. Throws an `EncodingError` for anything else.
 * @param {Uint8Array} bytes
 */
export function decodeText(bytes) {
  const text = decoded(bytes, false);
  const valid = text ?? validStart(bytes);

  // Unmarked UTF-16 is often valid UTF-8, but then its first line has null characters.
  if (/^[^\n]*\n?\0/.test(valid))
    throw new EncodingError("", "this looks like UTF-16 without a byte order mark, UTF-32 or a binary file");
  if (text === null)
    throw new EncodingError(valid, encodingOf(bytes) === "utf-8" ? "invalid UTF-8" : "invalid UTF-16");
  return text;
}

/**
 * Returns the text, or null if any byte is invalid.
 * @param {Uint8Array} bytes
 * @param {boolean} stream true if the bytes may end in the middle of a character
 */
function decoded(bytes, stream) {
  try {
    return new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes, { stream });
  } catch {
    return null;
  }
}

/**
 * Returns the text before the first invalid byte. `TextDecoder` doesn't say where that is, so this bisects.
 * @param {Uint8Array} bytes
 */
function validStart(bytes) {
  let [valid, invalid] = [0, bytes.length + 1];
  while (invalid - valid > 1) {
    const middle = Math.ceil((valid + invalid) / 2);
    if (decoded(bytes.subarray(0, middle), true) === null) invalid = middle;
    else valid = middle;
  }
  return decoded(bytes.subarray(0, valid), true) ?? "";
}
