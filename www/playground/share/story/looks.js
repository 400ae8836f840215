// Chooses what a proposed step highlights, so that its picture shows what its caption is about.

/** @import { Frame } from "../../../engine/types" */
/** @import { StoryEvent } from "../../../views/player/story/key-steps.js" */

/**
 * Returns a step's `look` lines: the voters of an election that was won, the entry of a commit, the client that
 * submits a command or gets its result, and otherwise the events' servers.
 * @param {StoryEvent[]} step
 * @param {Frame} frame the frame just after the step
 * @returns {string[]}
 */
export function looksAt(step, frame) {
  const { kind, index, op } = step[step.length - 1];
  const voters = step[0].kind === "elected" && lookAtVoters(frame);
  if (voters) return [voters];
  if (kind === "committed") return [`look entry ${index}`];
  if (op && index === undefined) return [`look ${op.client}`];

  // Highlighting every server would point at nothing.
  const servers = new Set(step.flatMap((event) => (event.kind === "stalled" ? [] : event.servers)));
  const isEveryone = servers.size === frame.nodes.length && servers.size > 1;
  return isEveryone ? [] : Array.from(servers, (server) => `look ${server}`);
}

/** @param {Frame} frame */
function lookAtVoters({ majority, nodes }) {
  if (!majority?.reached || majority.data) return "";

  const voters = nodes.filter(({ id }) => majority.nodes.includes(id)).map(({ name }) => name);
  const count = majority.groups ?? `${voters.length} of ${majority.of}`;
  return `look group "${count} ${majority.what}" ${voters.join(" ")}`;
}
