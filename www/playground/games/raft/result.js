// Says how a Raft attack ended: how the invariant was violated, or else why it wasn't.

import { answerText, listed } from "../../../ui/format.js";
import { writtenBy } from "../picture.js";

/** @import { Frame, NodeFrame } from "../../../engine/types" */
/** @import { Network } from "../network/network.js" */

/**
 * The function that describes an attack on each invariant. `from` is the index of the frame in which the player began.
 * @type {Record<string, (frames: Frame[], isWon: boolean, from: number) => string>}
 */
const DESCRIBERS = {
  linearizability: describeAnswers,
  "election-safety": describeElections,
  "leader-completeness": describeNewLeader,
  "quorum-durability": describeLosses,
  "state-machine-safety": (frames, isWon) =>
    isWon ? describeConflict(frames) : describeLosses(frames, false),
};

/**
 * @param {Frame[]} frames
 * @param {Pick<Network, "puzzle" | "turns">} network
 */
export function describeResult(frames, { puzzle: { invariant }, turns }) {
  const isWon = frames[frames.length - 1].checks.broken.some(({ key }) => key === invariant);
  return DESCRIBERS[invariant](frames, isWon, turns[0].played.moves.length);
}

/** @param {NodeFrame} server */
const valuesOn = ({ cells }) => cells.map(writtenBy).filter(Boolean);

/**
 * Returns the values that any server has treated as saved.
 * @param {Frame[]} frames
 */
function savedIn(frames) {
  const cells = frames.flatMap(({ nodes }) => nodes.flatMap((node) => node.cells));
  return [...new Set(cells.filter(({ committed }) => committed).map(writtenBy))].filter(Boolean);
}

/**
 * Returns each election's winner, as it was when it won, and the index of that frame.
 * @param {Frame[]} frames
 */
function winnersIn(frames) {
  return frames.flatMap(({ nodes }, at) =>
    nodes
      .filter(({ kind }, n) => kind === "leading" && frames[at - 1]?.nodes[n].kind !== "leading")
      .map((server) => ({ server, at })),
  );
}

/**
 * Describes the last refused vote, or returns an empty string.
 * @param {Frame[]} frames
 */
function describeRefusal(frames) {
  const messages = frames.flatMap((frame) => frame.messages);
  const refusal = messages.findLast((one) => one.family === "support" && one.refusal);
  return refusal ? ` ${refusal.from} refused to vote for ${refusal.to}.` : "";
}

/** @type {(typeof DESCRIBERS)[string]} */
function describeAnswers(frames, isWon) {
  const [write, read] = frames[frames.length - 1].clients.map(({ ops }) => ops[0]);
  if (write.outcome !== "ok") return `${write.chip} was never saved.`;
  return isWon
    ? `c1 was told that ${write.chip} is saved, but c2 was told that ${answerText(read)}.`
    : `${write.chip} didn't vanish, because the new leader had a copy.`;
}

/** @type {(typeof DESCRIBERS)[string]} */
function describeElections(frames, isWon) {
  const winners = winnersIn(frames).map(({ server }) => server);
  const { term } = winners[winners.length - 1] ?? {};
  const rivals = winners.filter((one) => one.term === term).map(({ name }) => name);
  if (isWon) return `${listed(rivals.sort())} have both won term ${term}.`;

  if (winners.length > 1)
    return `No term had two leaders: ${listed(winners.map((one) => `${one.name} won term ${one.term}`))}.`;
  return `${winners.length > 0 ? `Only ${winners[0].name}` : "Nobody"} was elected.${describeRefusal(frames)}`;
}

/** @type {(typeof DESCRIBERS)[string]} */
function describeNewLeader(frames, isWon, from) {
  const winner = winnersIn(frames).findLast(({ at }) => at > from);
  if (!winner) return `No new leader was elected.${describeRefusal(frames)}`;

  const { server, at } = winner;
  const saved = savedIn(frames.slice(0, at + 1));
  const missing = saved.filter((value) => !valuesOn(server).includes(value));
  if (isWon) return `${listed(missing)} is saved, but ${server.name} has become leader without it.`;
  return saved.length > 0
    ? `${server.name} was elected, but it had ${listed(saved)}.`
    : `${server.name} was elected, but nothing had been saved yet.`;
}

/**
 * @param {Frame[]} frames
 * @param {boolean} isWon
 */
function describeLosses(frames, isWon) {
  const losses = frames.slice(1).flatMap(({ nodes }, at) =>
    nodes.flatMap((server, n) =>
      valuesOn(frames[at].nodes[n])
        .filter((value) => !valuesOn(server).includes(value))
        .map((value) => ({
          name: server.name,
          value,
          isSaved: savedIn(frames.slice(0, at + 1)).includes(value),
        })),
    ),
  );

  const loss = losses.findLast(({ isSaved }) => isSaved) ?? losses.at(-1);
  if (!loss) return "No server lost an entry.";

  const { name, value, isSaved } = loss;
  if (isWon) return `${value} was saved, but ${name} has lost it.`;
  if (isSaved) return `${name} lost ${value}, but a majority still had it.`;
  return `${value} ${savedIn(frames).includes(value) ? "wasn't saved yet" : "was never saved"}, so ${name} was free to drop it.`;
}

/** @param {Frame[]} frames */
function describeConflict(frames) {
  const { nodes } = frames[frames.length - 1];
  const [odd] = nodes.filter(({ cells }) => cells.some((cell) => cell.committed && cell.conflicts));
  const [value] = valuesOn(odd);
  const others = savedIn(frames).filter((one) => one !== value);
  return `${odd.name} treats ${value} as saved, but the saved entry is ${listed(others)}.`;
}
