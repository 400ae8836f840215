import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { EVENTS } from "./events.js";
import { addMethods } from "./methods.js";
import { ATTRIBUTES } from "./properties.js";

const read = (page) => readFileSync(new URL(`../../../docs/${page}.md`, import.meta.url), "utf8");

test("the documentation names every event and attribute of a figure", () => {
  const documented = read("element");
  for (const name of EVENTS) expect(documented).toContain(`| \`${name}\` |`);
  const inTable = ATTRIBUTES.filter((name) => name !== "width" && name !== "height");
  for (const name of inTable) expect(read("embed")).toContain(`| \`${name}\``);
});

test("links in the documentation use the newest engine version", () => {
  const engine = readFileSync(new URL("../../../crates/core/protocol/src/lib.rs", import.meta.url), "utf8");
  const [, newest] = /ENGINE: u16 = (\d+)/.exec(engine);
  const asked = [...(read("embed") + read("recipes")).matchAll(/#text(\d*)=consensus/g)];
  expect(new Set(asked.map(([, version]) => version))).toEqual(new Set([newest]));
});

test("the element's own methods reject a surplus argument, except for halt", async () => {
  const element = { highlight: (target) => target, halt: () => "halted" };
  addMethods(element);

  await expect(element.highlight("n1", "n2")).rejects.toThrow(
    'takes 1 argument, but got the extra argument "n2"',
  );
  expect([await element.highlight("n1"), await element.halt("n2")]).toEqual(["n1", "halted"]);
});
