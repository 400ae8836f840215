import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { listFiles } from "../../scripts/files.mjs";

test("files are listed in order with forward slashes, and stray ones are skipped", () => {
  const folder = mkdtempSync(path.join(tmpdir(), "files-"));
  onTestFinished(() => rm(folder, { recursive: true }));

  mkdirSync(path.join(folder, "a"));
  for (const name of ["b.txt", "a/c.txt", ".DS_Store", "a/._c.txt", "b.txt~", "#b.txt#", "Thumbs.db"])
    writeFileSync(path.join(folder, name), "");

  expect(listFiles(folder, ".txt")).toEqual(["a/c.txt", "b.txt"]);
});
