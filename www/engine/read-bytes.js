/**
 * Reads a byte range from a file that the user chose.
 * @param {File} file
 * @param {number} from
 * @param {number} to
 */
export async function readBytes(file, from, to) {
  try {
    return new Uint8Array(await file.slice(from, to).arrayBuffer());
  } catch {
    throw new Error(
      `“${file.name}” can't be read. It may be a folder, it may have changed, ` +
        "or the browser may not have access to it.",
    );
  }
}
