// Chooses what a proposed step highlights, so that its picture shows what its caption is about.

/** @import { Frame, KeyEvent } from "../../../engine/types" */

/**
 * Returns the `look` lines for a key event: the voters of an election that was won, the entry of a commit, the
 * client that submits a command, and otherwise the event's servers.
 * @param {KeyEvent | import("./details.js").Detail} event
 * @param {Frame} frame the frame just after the event
 * @returns {string[]}
 */
export function looksAt(event, frame) {
  const voters = event.kind === "elected" ? lookAtVoters(frame) : "";
  const entry = event.kind === "committed" ? lookAtEntry(event, frame) : "";
  const client = event.kind === "action" ? lookAtClient(event, frame) : "";
  if (voters || entry || client) return [voters || entry || client];

  // Highlighting every server would point at nothing.
  const isEveryone = event.servers.length === frame.nodes.length && frame.nodes.length > 1;
  return isEveryone ? [] : event.servers.map((server) => `look ${server}`);
}

/**
 * @param {Pick<KeyEvent, "sentence">} action
 * @param {Frame} frame
 */
function lookAtClient({ sentence }, { at, clients }) {
  const named = sentence.find(({ kind }) => kind === "entry")?.text;
  const client = clients.find(({ ops }) =>
    ops.some(({ chip, invokedAt }) => chip === named && invokedAt === at),
  );
  return client ? `look ${client.name}` : "";
}

/** @param {Frame} frame */
function lookAtVoters({ majority, nodes }) {
  if (!majority?.reached || majority.data) return "";

  const voters = nodes.filter(({ id }) => majority.nodes.includes(id)).map(({ name }) => name);
  const count = majority.groups ?? `${voters.length} of ${majority.of}`;
  return `look group "${count} ${majority.what}" ${voters.join(" ")}`;
}

/**
 * @param {KeyEvent} commit
 * @param {Frame} frame
 */
function lookAtEntry({ sentence, servers }, { nodes, chosen }) {
  const named = sentence.find(({ kind }) => kind === "entry")?.text;
  const cells = nodes.filter(({ name }) => servers.includes(name)).flatMap((node) => node.cells);

  // The same command may have been committed before, so take its latest entry.
  const entry = chosen.findLast(({ index }) =>
    cells.some((cell) => cell.index === index && cell.chip === named),
  );
  return entry ? `look entry ${entry.index}` : "";
}
