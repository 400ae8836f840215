// Keeps the code that runs in a browser to the browsers in docs/compatibility.md.

import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, test } from "vitest";
import { OLDEST_BROWSERS } from "../../scripts/build/targets.mjs";
import { unsupportedApis } from "../../scripts/test/browser-apis.mjs";
import { at, readText } from "../../scripts/tools.mjs";

test("the oldest supported browsers have every API that the page uses", () => {
  expect(unsupportedApis()).toEqual([]);
});

test("those are the browsers that the manual promises", () => {
  const { chrome, firefox, safari } = OLDEST_BROWSERS;
  expect(readText(at("docs", "compatibility.md"))).toContain(
    `Chrome ${chrome}, Firefox ${firefox}, Safari ${safari} or`,
  );
});

test("a newer API is found by its type, and not by its name", () => {
  const tooNew = [
    "new Map().getOrInsert(1, 2);",
    'Uint8Array.fromBase64("");',
    "[1].values().map(String);",
    "new Float16Array();",
    'URL.parse("a");',
    "document.body.moveBefore(document.head, null);",
    "requestIdleCallback(() => {});",
    'new Request("a").body;',
  ];
  const supported = [
    "[1].map(String);",
    'JSON.parse("1");',
    "new Response().body;",
    "Promise.withResolvers();",
    "({ getOrInsert() {} }).getOrInsert();",
    "globalThis.requestIdleCallback?.(() => {}); // optional API: nothing depends on it",
  ];
  using folder = mkdtempDisposableSync(path.join(tmpdir(), "apis-"));
  const file = path.join(folder.path, "uses.js");
  writeFileSync(file, [...tooNew, ...supported].join("\n"));

  const lines = unsupportedApis([file]).map((finding) => Number(/js:(\d+):/.exec(finding)[1]));
  expect(lines).toEqual(tooNew.map((_, n) => n + 1));
});
