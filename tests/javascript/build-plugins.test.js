// The build must work however the system spells its paths and ends its lines.

import { mkdtempSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { build } from "vite";
import { afterAll, expect, test } from "vitest";
import { rawTextPlugin } from "../../scripts/build/raw-text.mjs";
import { substitutePlugin } from "../../scripts/build/substitute.mjs";

const folder = mkdtempSync(path.join(tmpdir(), "build-"));
afterAll(() => rm(folder, { recursive: true }));

/**
 * Bundles some files with a plugin, and returns the default export of `entry.js`.
 * @param {Record<string, string>} files
 * @param {import("vite").Plugin} plugin
 */
async function bundled(files, plugin) {
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(folder, name), text);

  const [{ output }] = await build({
    configFile: false,
    root: folder,
    logLevel: "silent",
    plugins: [plugin],
    build: { lib: { entry: "entry.js", formats: ["iife"], name: "result" }, write: false },
  });
  return new Function(`${output[0].code}; return result;`)();
}

test("text that was saved on Windows is imported with LF and without its byte order mark", async () => {
  const files = {
    "entry.js": 'export { default } from "./list.txt?raw";',
    "list.txt": "\uFEFFa\r\n\r\nb\r\n",
  };

  expect(await bundled(files, rawTextPlugin)).toBe("a\n\nb\n");
});

test("a module is substituted even if its path isn't spelled like its module ID", async () => {
  const files = {
    "entry.js": 'export { default } from "./old.js";',
    "old.js": 'export default "old";',
    "new.js": 'export default "new";',
  };
  const substitutes = new Map([[[folder, ".", "old.js"].join(path.sep), path.join(folder, "new.js")]]);

  expect(await bundled(files, substitutePlugin(substitutes))).toBe("new");
});
