// Adapts a client's menu to a puzzle, so that its goal can be reached without the sandbox.

import { goalAt } from "../../engine/goals.js";
import { leadersOf } from "../../engine/leaders.js";
import { submenu } from "../../ui/menu-item.js";

/** @import { ActionView, Frame } from "../../engine/types" */
/** @import { MenuItem } from "../../ui/menu.js" */

/** @typedef {ActionView & { client: string, command: string }} Request */

/** Matches an action that submits a request, and captures its client and its command. */
const SUBMIT = /^submit (c\d+) (?:-> \S+ )?(.+)$/;
/** Matches a write that a condition looks for in a log. The engine already offers those that it looks for in a state. */
const LOGGED_WRITE = /\.log\[[^\]]+\] == "set ([^"\\]+)"/g;

/**
 * Returns a target's actions. At a goal, a client's requests include the writes that the goal asks for. They go to the
 * leader, since a redirect would defeat a move such as duplicating the request, and a submenu sends them anywhere else.
 * @param {ActionView[]} actions
 * @param {import("../player/open-run.js").OpenRun} run
 * @returns {(ActionView | MenuItem & Pick<ActionView, "rank">)[]}
 */
export function withGoalRequests(actions, run) {
  const { frame } = run;
  const goal = goalAt(run);
  const offered = actions.flatMap((action) => {
    const [, client, command] = SUBMIT.exec(action.line) ?? [];
    return client ? [{ ...action, client, command }] : [];
  });
  if (!frame || !goal || offered.length === 0) return actions;

  const requests = [...missingWrites(goal.condition, offered, frame), ...offered];
  const [leader] = leadersOf(frame);
  const requestsTo = (/** @type {string} */ server) => requests.map((request) => sentTo(server, request));
  const servers = frame.nodes.map(({ name, up, role }) =>
    submenu(`To ${name} (${up ? role.toLowerCase() : "down"})`, requestsTo(name)),
  );

  return [
    ...(leader ? requestsTo(leader.name) : requests),
    { ...submenu("Send to a particular server", servers), rank: offered[0].rank },
    ...actions.filter(({ line }) => !SUBMIT.test(line)),
  ];
}

/**
 * Returns requests for the writes that a condition looks for in the logs, unless they are on offer or in a log already.
 * @param {string} condition
 * @param {Request[]} offered
 * @param {Frame} frame
 * @returns {Request[]}
 */
function missingWrites(condition, offered, { nodes }) {
  const [model] = offered;
  const wanted = new Set([...condition.matchAll(LOGGED_WRITE)].map(([, pair]) => pair));
  for (const { chip } of nodes.flatMap(({ cells }) => cells)) wanted.delete(chip);

  const writes = [...wanted].map((pair) => {
    const command = `set ${pair}`;
    return { ...model, label: `Write ${pair}`, command, line: `submit ${model.client} ${command}` };
  });
  return writes.filter(({ command }) => !offered.some((request) => request.command === command));
}

/**
 * @param {string} server
 * @param {Request} request
 * @returns {Request}
 */
function sentTo(server, request) {
  return { ...request, line: `submit ${request.client} -> ${server} ${request.command}` };
}
