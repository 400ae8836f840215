// Checks the examples that authors copy from the guides to their own pages.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { at } from "../../scripts/tools.mjs";

const GUIDES = ["README.md", "docs/embed.md", "docs/recipes.md", "www/package/README.md"];
const DEFAULT_HEIGHT = "420";

const blocks = GUIDES.flatMap((guide) =>
  Array.from(readFileSync(at(guide), "utf8").matchAll(/^(`{3,})\w+\n(.*?)^\1$/gms), ([, , code]) => code),
);
const tags = blocks.flatMap((code) => code.match(/<consensus-playground\b[^>]*>/g) ?? []);

test("every figure reserves its height before the script has loaded", () => {
  expect(tags).not.toEqual([]);
  for (const tag of tags) {
    const [, height = DEFAULT_HEIGHT] = / height="(\d+)"/.exec(tag) ?? [];
    expect(tag).toMatch(new RegExp(`display: "?block"?[;,] min-?height: ${height}\\D`, "i"));
  }
});

test("a figure with a scenario inside is in a div, which closes it after Pandoc has moved its end tag", () => {
  const examples = blocks.filter((code) => /<consensus-playground\b[^>]*>\s*(<pre|<div|```)/.test(code));
  expect(examples).not.toEqual([]);
  for (const code of examples)
    expect(code).toMatch(/<div>\s*<consensus-playground.*<\/consensus-playground>\s*<\/div>/s);
});

test("no scenario is written where a minifier would join its lines", () => {
  for (const code of [...blocks, readFileSync(at("www/article.html"), "utf8")])
    expect(code).not.toMatch(/<script type="text\/plain"|<template|\btext="[^"]*\n/);
});

test("no figure listens through a prop, which React doesn't attach when it hydrates a page", () => {
  for (const tag of tags) expect(tag).not.toMatch(/ on\w+=\{/);
});

test("the recipes and the package's README have the same component and the same settings for Vite", () => {
  for (const beginning of ['"use client"', "export default {\n  optimizeDeps"]) {
    const [inRecipes, inReadme] = blocks.filter((code) => code.startsWith(beginning));
    expect(inReadme).toBe(inRecipes);
    expect(inReadme).toBeDefined();
  }
});
