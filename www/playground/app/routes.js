// Entry points for links from other pages. For example, `?play=hand` opens a plain cluster in manual mode.

import { FIRST, PROTOCOLS } from "../../content/protocols.js";
import { firstStory, freePlay } from "../../content/scenarios.js";
import { freshCluster } from "../sandbox/fresh-cluster.js";

/** @import { Page } from "../modes/types" */

/** The scenario lines that start a run in manual mode. */
const MANUAL_MODE = "\nhold timers\nhold messages *\n";
/** Delivering every message by hand is only practical in a small cluster. */
const MANUAL_SERVERS = 3;

/** The rule whose absence clients notice soonest in the default protocol. */
const RULE = "up-to-date-log";

/** Matches the route of a rule, which names its protocol and key, as in `rule/raft/up-to-date-log`. */
const RULE_ROUTE = /^rule\/([\w-]+)\/([\w-]+)$/;

/** The modes that open on top of a plain cluster. */
const MODES = ["quiz", "logs", "history"];

/**
 * Opens a route.
 * @param {Page} page
 * @param {string} name a route, or a protocol's key for its first story. Unknown names are ignored
 * @param {boolean} [addsHistory] true to add a history entry, so that Back returns to the previous run
 */
export async function openRoute(page, name, addsHistory = true) {
  if (name === "rules") return page.modes.open("rules", { addsHistory });
  if (name === "drop") return page.openLink("six-rules");
  if (page.modes.linked(name)) return page.openLink(name);
  if (PROTOCOLS.some(({ key }) => key === name))
    return page.openText(await firstStory(name), true, addsHistory);

  const current = page.player.info?.protocol.key ?? FIRST;
  const { lastRun } = page.sandbox;
  if (name === "sandbox" && lastRun) return page.open({ link: lastRun }, addsHistory);
  if (name === "sandbox" || name === "free") return page.openText(freshCluster(current), true, addsHistory);
  if (name === "hand") return openManual(page, current, addsHistory);

  const [, protocol, rule] = RULE_ROUTE.exec(name) ?? [];
  if (rule) return page.modes.open("rules", { protocol, rule, addsHistory });
  if (name === "breaks") return page.modes.open("rules", { protocol: FIRST, rule: RULE, addsHistory });

  if (!MODES.includes(name)) return;
  await page.modes.expect(async () => {
    if (await page.openText(await freePlay(current), false, addsHistory)) await page.modes.open(name);
  });
}

/**
 * Opens a plain cluster in manual mode, on the tab where the user chooses each event.
 * @param {Page} page
 * @param {string} protocol
 * @param {boolean} addsHistory
 */
async function openManual(page, protocol, addsHistory) {
  if (!(await page.openText(freshCluster(protocol, MANUAL_SERVERS) + MANUAL_MODE, false, addsHistory)))
    return;
  await page.player.runTo(0); // manual mode starts with the scenario's two actions
  page.sandbox.select({ tab: "hand" });
}
