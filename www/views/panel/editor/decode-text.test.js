import { expect, test } from "vitest";
import { decodeText } from "./decode-text.js";

const TEXT = "caption “é”\r\nstop\n";
const utf16 = (/** @type {boolean} */ little) => {
  const view = new DataView(new ArrayBuffer(2 * (TEXT.length + 1)));
  for (const [index, character] of [...`\ufeff${TEXT}`].entries()) {
    view.setUint16(2 * index, character.charCodeAt(0), little);
  }
  return new Uint8Array(view.buffer);
};

test("decodes UTF-8 with or without a byte order mark, and UTF-16 in both byte orders", () => {
  const utf8 = new TextEncoder().encode(TEXT);
  const marked = Uint8Array.of(0xef, 0xbb, 0xbf, ...utf8);
  for (const bytes of [utf8, marked, utf16(true), utf16(false)]) expect(decodeText(bytes)).toBe(TEXT);
});

test("keeps a replacement character that the file really contains", () => {
  expect(decodeText(Buffer.from("# \ufffd"))).toBe("# \ufffd");
});

const UNMARKED =
  "line 1, column 1: this looks like UTF-16 without a byte order mark, UTF-32 or a binary file";

test.each([
  ["Latin-1", Buffer.from('stop\ncaption "café"', "latin1"), "line 2, column 13: invalid UTF-8"],
  [
    "a bad byte after U+FFFD",
    Uint8Array.of(...Buffer.from("\ufffd\rab"), 0xff),
    "line 2, column 3: invalid UTF-8",
  ],
  ["truncated UTF-8", Buffer.from("# é").subarray(0, -1), "line 1, column 3: invalid UTF-8"],
  ["truncated UTF-16", utf16(true).subarray(0, -1), "line 2, column 5: invalid UTF-16"],
  ["a lone surrogate", Buffer.from("\ufeff# \ud800!", "utf16le"), "line 1, column 3: invalid UTF-16"],
  ["unmarked ASCII in UTF-16", Buffer.from("\nstop", "utf16le"), UNMARKED],
  ["unmarked UTF-16 with accents", utf16(false).subarray(2), UNMARKED],
  ["UTF-32", Uint8Array.of(0xff, 0xfe, 0, 0, 0x23, 0, 0, 0), UNMARKED],
])("refuses %s, with the position and the cause", (_, bytes, message) => {
  expect(() => decodeText(bytes)).toThrow(`${message}; save the file as UTF-8`);
});
