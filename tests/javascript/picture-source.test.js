import { mkdtempSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { sourceOf } from "../../scripts/picture/draw.mjs";

test.each([
  ["utf16le", "\ufeff# café", "# café"],
  ["latin1", "# café au lait", "# caf\ufffd au lait"],
])("the picture script reads a scenario that is saved as %s", (encoding, saved, text) => {
  const folder = mkdtempSync(path.join(tmpdir(), "picture-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const file = path.join(folder, "my.scenario");
  writeFileSync(file, saved, encoding);

  expect(sourceOf(file)).toEqual({ text });
});
