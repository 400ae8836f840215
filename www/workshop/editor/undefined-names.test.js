import { expect, test } from "vitest";
import { EXAMPLES } from "../program/examples.js";
import { LESSONS } from "../program/lessons.js";
import { WORKSHOP } from "../program/workshop.js";
import { findUndefinedNames } from "./undefined-names.js";

const messagesOf = (source) => findUndefinedNames(source).map(({ message }) => message);

test("no program that ships with the page has a warning", () => {
  const sources = [
    ...EXAMPLES.map(({ source }) => source),
    ...LESSONS.map(({ program }) => program.source),
    ...WORKSHOP.map(({ solution }) => solution),
    WORKSHOP[0].starter,
  ];
  expect(sources.flatMap(findUndefinedNames)).toEqual([]);
});

test("every use is located, whether it reads or writes", () => {
  const warnings = findUndefinedNames("function rare() {\n  total = { extra };\n  [first] = [];\n}");
  expect(warnings.map(({ line, column }) => `${line}:${column}`)).toEqual(["2:3", "2:13", "3:4"]);
});

test.each([
  "later(); function later() { return arguments.length + hoisted; } var hoisted;",
  "if (typeof (missing) === 'undefined') me;",
  "outer: for (const { a: b = majority, ...c } of []) { b.d({ e: c }); continue outer; }",
  "try {} catch ({ message }) { console.log(message, Infinity, undefined); }",
  "const f = function g() { g(); }; class A { b = A; static { let c; c; } d() {} }",
  "let unfinished = ;",
])("nothing is undefined in %s", (source) => {
  expect(messagesOf(source)).toEqual([]);
});

test.each([
  ["{ let inner; } inner;", "`inner` isn't defined."],
  ["let count; cuont;", "`cuont` isn't defined. Did you mean `count`?"],
  ["let votedFor; votedfor;", "`votedfor` isn't defined. Did you mean `votedFor`?"],
  ["brodcast();", "`brodcast` isn't defined. Did you mean `broadcast`?"],
  ["class A { index = 0; f() { indx; } }", "`indx` isn't defined. Did you mean `this.index`?"],
  ["let a; b;", "`b` isn't defined."],
  ["const disk = persistent({ term: 0 }); term;", "`term` isn't defined. Did you mean `disk.term`?"],
  ["class A { f() { this.term = 1; } g() { term; } }", "`term` isn't defined. Did you mean `this.term`?"],
])("%s has a warning", (source, message) => {
  expect(messagesOf(source)).toEqual([message]);
});
