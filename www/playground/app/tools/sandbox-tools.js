// The page's items in the sandbox's Tools menu: searches, comparisons and the run's other branches.

import { menuItem, submenu } from "../../../ui/menu-item.js";

/** @import { App } from "../app.js" */

/** @param {App} app */
export async function sandboxTools(app) {
  const { page, player } = app;
  const { modes, sandbox } = page;
  const { off = [], extra = [], harm } = player.frame ?? {};

  const findCounterexample = async () => {
    if (off.length > 0) return page.runMode.showWhatBreaks();
    await sandbox.reveal("rules");
    page.notify("Switch off a rule, then press “Show what breaks” to see a run that needs it.", true);
  };

  const whyNoRule = off.length + extra.length > 0 ? "" : "No rule has been switched off";
  const whyNotLate = harm ? whyNoRule : "No invariant has been violated";
  return [
    menuItem("Find a counterexample", () => page.reportErrors(findCounterexample())),
    menuItem("When was it too late?", () => modes.open("late"), whyNotLate),
    menuItem("Compare protocols", () => modes.open("comparison")),
    ...(await branchItems(app)),
  ];
}

/**
 * Returns a submenu for switching between and comparing branches, if the user has acted in the past.
 * @param {App} app
 */
async function branchItems(app) {
  const { run, page } = app;
  const branches = run.hideAnswer ? [] : await run.do("namedBranches");
  if (branches.length < 2) return [];

  const more = [
    menuItem("Compare side by side", () => page.modes.open("comparison", branches)),
    ...branches.map(({ id, name, current }) =>
      menuItem(name, () => page.act(["switchBranch", [id]]), current ? "You're on this branch" : ""),
    ),
  ];
  return [submenu("Branches", more)];
}
