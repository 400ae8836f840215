// Runs accessibility checks with axe.

import { readFileSync } from "node:fs";

const axe = readFileSync(new URL("../../../node_modules/axe-core/axe.min.js", import.meta.url), "utf8");

/** The axe rules whose results depend on the colour scheme. */
const ON_COLOURS = ["color-contrast", "link-in-text-block"];

/** @typedef {import("@playwright/test").Page | import("@playwright/test").Frame} PageOrFrame */

/**
 * Returns one line per violated rule, listing the affected elements.
 * @param {PageOrFrame} frame
 * @param {string[]} [rules] the rules to check (all by default)
 */
export async function violations(frame, rules) {
  return find(frame, await frame.evaluateHandle(() => document), rules);
}

/**
 * Like `violations`, but checks only one part of the page.
 * @param {import("@playwright/test").Locator} part
 */
export async function violationsIn(part, rules = undefined) {
  const element = await part.elementHandle();
  return find(await element.ownerFrame(), element, rules);
}

/**
 * Runs all checks in light mode, then repeats the colour checks in dark mode.
 * @param {PageOrFrame} frame
 * @param {import("@playwright/test").Locator} [part]
 */
export async function violationsInBothThemes(frame, part) {
  const check = (rules) => (part ? violationsIn(part, rules) : violations(frame, rules));
  const page = "page" in frame ? frame.page() : frame;
  const found = await check();
  await page.emulateMedia({ colorScheme: "dark" });
  found.push(...(await check(ON_COLOURS)).map((fault) => `in dark: ${fault}`));
  await page.emulateMedia({ colorScheme: "light" });
  return found;
}

/**
 * @param {PageOrFrame} frame
 * @param {import("@playwright/test").JSHandle} root
 */
async function find(frame, root, rules) {
  if (!(await frame.evaluate(() => "axe" in globalThis))) await frame.evaluate(axe);
  return root.evaluate(async (within, rules) => {
    const only = rules && { runOnly: rules };
    const { violations } = await globalThis.axe.run(within, { resultTypes: ["violations"], ...only });
    return violations.map(
      ({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target.flat().join(" ")).join(" | ")}`,
    );
  }, rules);
}
