// Entry points for links from other pages. For example, `?play=hand` opens a plain cluster in manual mode.

import { FIRST, PROTOCOLS } from "../../content/protocols.js";
import { firstStory } from "../../content/scenarios.js";
import { freshCluster } from "../sandbox/fresh-cluster.js";
import { openFrontPage } from "./open-link.js";

/** @import { Page } from "../modes/types" */
/** @import { Navigation } from "./router.js" */

/** Delivering every message by hand is only practical in a small cluster. */
const MANUAL_SERVERS = 3;

/** The rule whose absence clients notice soonest in the default protocol. */
const RULE = "up-to-date-log";

/** Matches the route of a rule, which names its protocol and key, as in `rule/raft/up-to-date-log`. */
const RULE_ROUTE = /^rule\/([\w-]+)\/([\w-]+)$/;

/**
 * @param {Page} page
 * @param {string} name a route, or a protocol's key for its first story. An unknown name opens the front page
 * @param {Navigation} to
 */
export async function openRoute(page, name, to) {
  const { modes, sandbox, player, address } = page;
  const linked = modes.nameForLink(name);
  if (linked) return modes.enter(to, linked, name);
  if (["drop", "quiz", "logs", "history"].includes(name)) return modes.enter(to, name);
  if (PROTOCOLS.some(({ key }) => key === name))
    return to.open({ text: await firstStory(name) }, { plays: true });

  const current = player.info?.protocol.key ?? FIRST;
  if (name === "sandbox" && to.entry === "new" && sandbox.isFreePlay)
    return address.entry === "own" || to.keepRun();
  if (name === "sandbox" && sandbox.lastRun.link) {
    const { link, memory } = sandbox.lastRun;
    await sandbox.loadWith(memory.tab);
    // The user didn't ask for this link, so a damaged one gives way to a fresh cluster.
    const run = await to.load(memory.run?.source ?? { link }).catch(() => null);
    if (run) return to.show(run, { memory, enter: () => sandbox.takeRun() });
  }
  if (name === "sandbox" || name === "free") return to.open(freshCluster(current), { plays: true });
  if (name === "hand") return openManual(page, current, to);

  const [, protocol, rule] = RULE_ROUTE.exec(name) ?? [];
  if (rule) return modes.enter(to, "rules", { protocol, rule });
  if (name === "breaks") return modes.enter(to, "rules", { protocol: FIRST, rule: RULE });
  return openFrontPage(to);
}

/**
 * Opens a plain cluster in manual mode, on the tab where the user chooses each event.
 * @param {Page} page
 * @param {string} protocol
 * @param {Navigation} to
 */
async function openManual({ player }, protocol, to) {
  const holds = { add: [{ act: "hold timers" }, { act: "hold messages *" }] };
  await to.open(freshCluster(protocol, MANUAL_SERVERS, [holds]), { memory: { tab: "hand" } });
  await player.move((cursor) => cursor.runTo(0)); // manual mode starts with the scenario's two actions
}
