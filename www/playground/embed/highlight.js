// Turns the argument of `highlight()` into the things that the picture points at.

/** @import { Frame, Look } from "../../engine/types" */

/** Matches `n5`, `c1`, `n5.log[2]` and `log[2]`. */
const TARGET = /^(?:([nc]\d+)|(?:(n\d+)\.)?log\[([1-9]\d*)\])$/;

const ROLES = ["leader", String.raw`follower\.\d+`, "last-crashed"];

/**
 * Replaces each role or given name at the start of a target, as in `follower.1.log[2]`, with that server's own name.
 * @param {unknown} targets
 * @param {(role: string) => Promise<{ name: string }>} serverOf
 * @param {string[]} [labels] the servers' given names
 */
export async function withServerNames(targets, serverOf, labels = []) {
  if (typeof targets !== "string") return targets;

  const pattern = new RegExp(String.raw`(?<=^|[\s,])(?:${[...ROLES, ...labels].join("|")})(?=$|[\s,.])`, "g");
  const servers = await Promise.all((targets.match(pattern) ?? []).map((role) => serverOf(role)));
  return targets.replace(pattern, () => servers.shift()?.name ?? "");
}

/**
 * Throws if a target can't be highlighted at any moment of a figure's run.
 * @param {string} targets
 * @param {import("./figure.js").Figure} figure
 */
export async function checkHighlight(targets, { player: { frame, info }, survey, live }) {
  if (!frame || !info) return;
  if (frame.sides) throw new Error("A side-by-side comparison can't be highlighted.");

  // Any server may come to have a role.
  const { labels = [] } = info;
  const serverOf = async (/** @type {string} */ name) => ({ name: `n${labels.indexOf(name) + 1 || 1}` });
  const named = await withServerNames(targets, serverOf, labels);
  // A partition gives a live figure a second client.
  const gainsClient = !survey && live.isPossible && frame.clients.length === 1;
  const clients = gainsClient ? [...frame.clients, { ...frame.clients[0], name: "c2" }] : frame.clients;

  for (const look of looksOf(named, { nodes: frame.nodes, clients }) ?? [])
    if (survey && frame.onStory && look.kind === "entry" && look.index > survey.longest)
      throw new Error(`No log reaches index ${look.index} at any step.`);
}

/**
 * @param {unknown} targets one or more targets, separated by spaces or commas
 * @param {Pick<Frame, "nodes" | "clients">} frame
 * @returns {Look[] | null} null if there is nothing to highlight
 */
export function looksOf(targets, { nodes, clients }) {
  if (targets === null || targets === undefined) return null;
  if (typeof targets !== "string")
    throw new Error('highlight() takes a string such as "n1" or "n1.log[2]", or null.');

  const names = [...nodes, ...clients].map(({ name }) => name);
  const looks = targets
    .split(/[\s,]+/)
    .filter(Boolean)
    .flatMap((target) => looksAt(target, names));
  return looks.length > 0 ? looks : null;
}

/**
 * @param {string} target
 * @param {string[]} names the run's servers and clients
 * @returns {Look[]}
 */
function looksAt(target, names) {
  const [isValid, endpoint, owner, index] = TARGET.exec(target) ?? [];
  if (!isValid)
    throw new Error(
      `“${target}” can't be highlighted. Name a server, a client or an entry, as in n1, c1 or n1.log[2].`,
    );

  const place = endpoint ?? owner ?? null;
  if (place && !names.includes(place))
    throw new Error(`This run doesn't have ${place}. It has ${names.join(", ")}.`);

  /** @type {Look[]} */
  const server = place ? [{ kind: "place", place }] : [];
  return index ? [...server, { kind: "entry", index: Number(index), place }] : server;
}
