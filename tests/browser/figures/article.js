// Fixtures for testing the embedded figure on a third-party site.

import { readFileSync } from "node:fs";
import { test as base, expect } from "../support/playground.js";
import { startThirdPartySite } from "./third-party-site.js";

export { caption, playAndPress, servers, storyButton } from "../support/cluster.js";
export { expect };

/** Reads a file from the repository. */
export const read = (path) => readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");

export const test = base.extend({
  isFirstVisit: [true, { option: true }],
  asksOthers: [true, { option: true }],
  site: async ({ browserName: _ }, use) => {
    const site = await startThirdPartySite();
    await use(site);
    await site.close();
  },
  /** Opens a page on the third-party site that loads the figure's module. */
  show: async ({ page, site, baseURL }, use) => {
    await use((body, head = "", headers = {}) =>
      page.goto(site.put("/article", html(body, head + script(baseURL)), headers)),
    );
  },
});

export const html = (body, head = "") =>
  `<!doctype html><html lang="en"><head><title>Somebody's page</title>${head}</head><body><main><h1>A page</h1>${body}</main></body></html>`;
export const script = (baseURL) => `<script type="module" src="${baseURL}embed.js"></script>`;
const attribute = (text) => text.replaceAll("&", "&amp;").replaceAll('"', "&quot;");
export const figureWith = (text, more = "") =>
  `<consensus-playground text="${attribute(text)}" ${more}></consensus-playground>`;

/** A three-server cluster without a script. */
export const three = "consensus 1\nprotocol raft\nservers 3\nclients 1\n";

export const next = (scope) => scope.getByRole("button", { name: /^(Next|Step|Let time run)$/ });
/** Calls a method on the page's first figure. */
export const callFigure = (page, method, ...args) =>
  page
    .locator("consensus-playground")
    .first()
    .evaluate((figure, [method, args]) => figure[method](...args), [method, args]);

/** Expects a figure's slider to be at a step. The first is 1. */
export const expectStep = (scope, step) =>
  expect(scope.getByRole("slider", { name: "Steps" })).toHaveAttribute("aria-valuenow", `${step}`);
