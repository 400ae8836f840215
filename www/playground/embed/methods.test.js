import { readFileSync } from "node:fs";
import { expect, onTestFinished, test, vi } from "vitest";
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

test("the element's own methods ignore a surplus argument, and warn about it", () => {
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const element = { highlight: (target) => target };
  addMethods(element);

  expect(element.highlight("n1")).toBe("n1");
  expect(warn).not.toHaveBeenCalled();

  expect(element.highlight("n1", "n2")).toBe("n1");
  expect(warn.mock.calls).toEqual([['consensus-playground: highlight() ignores the extra argument "n2".']]);
});
