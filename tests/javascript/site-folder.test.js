// Publishes small builds into a folder that also has its owner's files.

import { linkSync, mkdirSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { filesIn } from "../../scripts/files.mjs";
import { checkFolder, publish } from "../../scripts/site/publish.mjs";

const UNCHANGED = { "embed.js": "1", "lesson.js": "1", "site.css": "1" };
const FIRST = { ...UNCHANGED, "index.html": "one\n", "lessons/gone.html": "1", "assets/a-1.js": "1" };
const SECOND = { ...UNCHANGED, "index.html": "two\n", "lessons/new.html": "2", "assets/a-2.js": "2" };
const CHECKOUT = { ".git/HEAD": "ref: refs/heads/gh-pages", CNAME: "example.org" };
const OWNERS = { ...CHECKOUT, "my.scenario": "mine", "lessons/mine.html": "mine", "assets/mine.css": "mine" };

function write(folder, files) {
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
    writeFileSync(path.join(folder, file), text);
  }
}

function folderWith(files) {
  const folder = mkdtempSync(path.join(tmpdir(), "site-folder-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  write(folder, files);
  return folder;
}

function build(files, out) {
  checkFolder(out);
  publish(folderWith(files), out);
}

/** Returns the text of every file except the build's record. */
function contentsOf(folder) {
  const files = filesIn(folder).filter((file) => file !== "site-files.json");
  return Object.fromEntries(files.map((file) => [file, readFileSync(path.join(folder, file), "utf8")]));
}

test("a rebuild keeps the owner's files and the old assets, and deletes its own outdated pages", () => {
  const out = folderWith(CHECKOUT);
  build(FIRST, out);
  write(out, OWNERS);
  build(SECOND, out);

  expect(contentsOf(out)).toEqual({ ...OWNERS, ...SECOND, "assets/a-1.js": "1" });
});

test.each([
  ["an edited page", { "index.html": "mine" }, "index.html"],
  [
    "the owner's page with a name that the site now needs",
    { "lessons/new.html": "mine" },
    "lessons/new.html",
  ],
  ["a file where the site now needs a folder", { rules: "mine" }, "rules"],
])("%s stops a rebuild before it changes anything", (_, owners, name) => {
  const out = folderWith({});
  build(FIRST, out);
  write(out, owners);

  expect(() => build({ ...SECOND, "rules/raft/a.html": "2" }, out)).toThrow(`added or edited: ${name}. `);
  expect(contentsOf(out)).toEqual({ ...FIRST, ...owners });
});

test("an outdated page that was edited stays, and Git's line endings aren't an edit", () => {
  const out = folderWith({});
  build(FIRST, out);
  write(out, { "lessons/gone.html": "mine", "index.html": "one\r\n" });
  build(SECOND, out);

  expect(contentsOf(out)).toMatchObject({ "lessons/gone.html": "mine", "index.html": "two\n" });
});

test("a backup that is a hard link keeps its contents", () => {
  const [out, backup] = [folderWith({}), folderWith({})];
  build(FIRST, out);
  linkSync(path.join(out, "index.html"), path.join(backup, "index.html"));
  build(SECOND, out);

  expect(contentsOf(backup)).toEqual({ "index.html": "one\n" });
});

// Windows needs extra rights for a symbolic link to a file.
test.skipIf(process.platform === "win32")("a rebuild never writes through a symbolic link", () => {
  const [out, elsewhere] = [folderWith({}), folderWith({ "page.html": "mine" })];
  build(UNCHANGED, out);
  symlinkSync(path.join(elsewhere, "page.html"), path.join(out, "index.html"));

  expect(() => build(SECOND, out)).toThrow("added or edited: index.html. ");
  expect(contentsOf(elsewhere)).toEqual({ "page.html": "mine" });
});

test.each([
  [{ "index.html": "mine" }, "has no site-files.json"],
  [{ ...FIRST, "index.html": "edited" }, "has no site-files.json"],
  [{ ...UNCHANGED, "site-files.json": '["mine"]' }, "wasn't written by this command"],
])("the folder %j is refused", (files, message) => {
  const out = folderWith(files);
  const before = contentsOf(out);

  expect(() => build(FIRST, out)).toThrow(message);
  expect(contentsOf(out)).toEqual(before);
});
