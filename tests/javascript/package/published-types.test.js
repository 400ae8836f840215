// Code that was written against the published TypeScript declarations must still compile. This checks today's
// declarations against the frozen copy in tests/data/frozen/types, which has the layout of the npm package. At a release,
// `FREEZE=1` replaces that copy, provided that the check passes.

import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { loadEngine } from "../../../scripts/build/engine.mjs";
import { elementTypes } from "../../../scripts/package/element-types.mjs";
import { root } from "../engines.js";
import { compilerErrors } from "../methods/compiler.js";

const FROZEN = "tests/data/frozen/types";
const ENTRY = "engine/types.d.ts";
const ENGINE = "types/engine/types.d.ts";
const ANSWERS = "types/engine/answers.d.ts";
const ELEMENT = "types/embed/types.d.ts";
/** The source of each declaration file that the package includes unchanged. */
const SOURCES = {
  [ENTRY]: "www/package/engine.d.ts",
  [ENGINE]: "www/engine/types.d.ts",
  [ANSWERS]: "www/engine/answers.d.ts",
};

const read = (file) => readFileSync(new URL(file, root), "utf8");
const filesFrom = (contentOf) =>
  Object.fromEntries([ENTRY, ENGINE, ANSWERS, ELEMENT].map((file) => [file, contentOf(file)]));
const published = filesFrom((file) => read(`${FROZEN}/${file}`));
const current = filesFrom((file) => (file === ELEMENT ? elementTypes() : read(SOURCES[file])));

/**
 * `Promised<T>` is what a published type guarantees. A union of strings may gain members. Methods become
 * function properties, because TypeScript only checks the parameters of those strictly. `Passed<T>` is an argument, which
 * stays as it is, except that a listener receives its event with the same guarantees as a result.
 */
const PROMISED = `
  type Promised<T> =
    T extends string ? string :
    T extends HTMLElement ? HTMLElement :
    T extends ArrayBufferView ? T :
    T extends CustomEvent<infer Detail> ? { detail: Promised<Detail> } :
    T extends Promise<infer Result> ? Promise<Promised<Result>> :
    T extends (...args: infer Args) => infer Result ? (...args: { [N in keyof Args]: Passed<Args[N]> }) => Promised<Result> :
    T extends new (...args: infer Args) => infer Result ?
      (new (...args: Args) => Promised<Result>) & { [Key in keyof T]: Promised<T[Key]> } :
    T extends object ? { [Key in keyof T]: Promised<T[Key]> } :
    T;
  type Passed<T> = T extends (event: infer Event) => infer Result ? (event: Promised<Event>) => Result : T;`;

/** Returns the checks for every type that a file exports. Optional fields need a check of their own. */
function checksOf(text, module) {
  const names = [...text.matchAll(/^export (?:type|interface) (\w+)/gm)].map(([, name]) => name);
  return names.flatMap((name) => {
    const [old, now] = [`Old${module}.${name}`, `New${module}.${name}`];
    return [`(value: ${now}): Promised<${old}> => value;`, `(field: keyof ${old}): keyof ${now} => field;`];
  });
}

/** Returns the compiler's errors about incompatible changes, or an empty string if there are none. */
function incompatibilities(before, after) {
  const target = fileURLToPath(new URL("target/", root));
  mkdirSync(target, { recursive: true });
  const folder = mkdtempSync(path.join(target, "published-"));
  onTestFinished(() => rm(folder, { recursive: true }));

  const imports = [];
  for (const [version, files] of Object.entries({ Old: before, New: after })) {
    for (const [file, text] of Object.entries(files)) {
      mkdirSync(path.dirname(path.join(folder, version, file)), { recursive: true });
      writeFileSync(path.join(folder, version, file), text);
    }
    const from = `../${path.basename(folder)}/${version}`;
    imports.push(`import type * as ${version}Engine from "${from}/engine/types.js";`);
    imports.push(`import type * as ${version}Element from "${from}/types/embed/types.js";`);
  }
  const checks = [
    ...[ENTRY, ENGINE, ANSWERS].flatMap((file) => checksOf(before[file], "Engine")),
    ...checksOf(before[ELEMENT], "Element"),
    "(load: typeof NewEngine.loadEngine): Promised<typeof OldEngine.loadEngine> => load;",
  ];
  return compilerErrors(imports.join("\n") + PROMISED, checks);
}

/** Returns the files with one replacement in one of them. */
function edited(files, file, from, to) {
  expect(files[file]).toContain(from);
  return { ...files, [file]: files[file].replace(from, to) };
}

test("today's declarations are compatible with the published ones", () => {
  expect(incompatibilities(published, current)).toBe("");

  if (process.env.FREEZE)
    for (const [file, text] of Object.entries(current))
      writeFileSync(new URL(`${FROZEN}/${file}`, root), text);
});

test("changing NodeFrame.fault from a string to an object is reported", () => {
  const earlier = edited(published, ENGINE, "fault?: Answers.Fault", "fault?: string");
  expect(incompatibilities(earlier, published)).toMatch(/'Fault' is not assignable to type 'string'/);
});

test.each([
  ["removing an optional field", ENGINE, "isWrong?: boolean;", "", /isWrong/],
  ["making a field optional", ENGINE, "known: number", "known?: number", /known/],
  ["renaming a type", ENGINE, "export type FileKind", "export type Kind", /FileKind/],
  ["narrowing a parameter", ENGINE, "act(line: ActionLine)", 'act(line: "heal")', /"heal"/],
  ["requiring an argument", ENGINE, "toLink(atCursor?:", "toLink(atCursor:", /toLink/],
  ["changing an event", ELEMENT, "CustomEvent<{ message: string }>", "CustomEvent<string>", /failure/],
])("%s is reported", (_, file, from, to, expected) => {
  expect(incompatibilities(published, edited(published, file, from, to))).toMatch(expected);
});

test("new fields and new members of a string union are allowed", () => {
  const withField = edited(published, ENGINE, "known: number", "known: number; extra: number");
  const withKind = edited(withField, ENGINE, '"log" | "other"', '"log" | "plan" | "other"');
  const withPause = edited(withKind, ANSWERS, '"back" | "without"', '"back" | "without" | "skip"');
  expect(incompatibilities(published, withPause)).toBe("");
});

test("the type of loadEngine() declares everything that the engine offers", async () => {
  const [, members] = /export interface Engine \{(.*?)\n\}/s.exec(current[ENTRY]);
  const declared = [...members.matchAll(/^ {2}(\w+)[:(]/gm)].map(([, name]) => name);
  const plumbing = ["default", "initSync", "memory", "start"];
  const offered = Object.keys(await loadEngine()).filter((name) => !plumbing.includes(name));
  expect(declared.sort()).toEqual(offered.sort());
});
