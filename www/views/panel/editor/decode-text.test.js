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

test("reports the position of invalid bytes", () => {
  const latin1 = Uint8Array.from('stop\ncaption "caf\xe9"', (character) => character.charCodeAt(0));
  expect(() => decodeText(latin1)).toThrow("2:13: invalid UTF-8; save the file as UTF-8");
});
