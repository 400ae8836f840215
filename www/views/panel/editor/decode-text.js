// Decodes a file's bytes as text. The npm CLI uses this module too.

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
 * Decodes bytes as text. Throws an error with the line and column of the first invalid byte.
 * @param {Uint8Array} bytes
 */
export function decodeText(bytes) {
  const encoding = encodingOf(bytes);
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    const [before] = new TextDecoder(encoding).decode(bytes).split("\ufffd");
    const lines = before.split("\n");
    const column = [...lines[lines.length - 1]].length + 1;
    throw new Error(`${lines.length}:${column}: invalid UTF-8; save the file as UTF-8`);
  }
}
