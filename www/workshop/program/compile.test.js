import { expect, test } from "vitest";
import { checkSyntax } from "./compile.js";

test.each([
  ["let = 1", 1, /reserved/],
  ["on('M', () => {", 16, /closing bracket/],
  ["let term\u200b = 0", 9, /invisible character \(U\+200B\)/],
  ["setTimeout(f, 5)", 1, /Use setTimer/],
  ["let t = Math.random()", 9, /random timeout/],
  ["const fs = require('fs')", 12, /single file/],
  ["import fs from 'fs'", 1, /single file/],
  ["async function f() {}", 1, /can't wait/],
  ["class A { #n = 0 }", 11, /from `#n`/],
  ["const n = 0; n++", 14, /Declare it with `let`/],
  ["let { term } = persistent({})", 5, /wouldn't survive a crash/],
  ["let disk = persistent({}); disk = {}", 28, /wouldn't change the disk/],
  ["let term: number = 0", 9, /TypeScript/],
  ["on('M', (m: Message) => {})", 11, /TypeScript/],
  ["interface Message {}", 1, /TypeScript/],
  ["```js\nlet a;\n```", 1, /Markdown/],
  ["let $$fuel", 5, /reserved/],
])("%s is reported with its position", (source, column, message) => {
  expect(checkSyntax(`\r\n${source}`)).toEqual([
    { line: 2, column, message: expect.stringMatching(message) },
  ]);
});

test("a program may declare the names of missing globals, and shadow its constants", () => {
  expect(checkSyntax("const n = 0; function process(n) { n++ } process({ Date: 1 }.Date)")).toEqual([]);
});

test("oversized programs are rejected", () => {
  expect(checkSyntax(" ".repeat(100_001))[0].message).toMatch(/longer than 100,000/);
  expect(checkSyntax("[".repeat(50_000))).toHaveLength(1);
});
