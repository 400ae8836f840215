// Checks the instructions for publishing a site or a figure. The browser tests follow them.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { recipe, TOOLS } from "../browser/authors/tools.js";

test("the workflow uploads the folder that the build writes", () => {
  const workflow = readFileSync(new URL("../../.github/workflows/site.yml", import.meta.url), "utf8");
  const [, out] = /run: npm run site -- --address "\$ADDRESS" --out (\S+)$/m.exec(workflow) ?? [];
  const [, uploaded] = /upload-pages-artifact@v\d+\n +with:\n +path: (\S+)$/m.exec(workflow) ?? [];
  expect(out).toBeTruthy();
  expect(uploaded).toBe(out);
});

test.each(Object.keys(TOOLS))("the docs have a recipe for %s", (name) => {
  const written = recipe(name, "https://here.example/").join("\n");
  expect(written).toContain("https://here.example/embed.js");
  expect(written, "the figure names a scenario file or contains the scenario").toMatch(
    /<consensus-playground(?: :?src=|[^>]*>\s*<pre hidden>)/,
  );
});
