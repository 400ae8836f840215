// Describes a client's operations and what has become of them.

import { answerText, operationText, successOf } from "../../ui/format.js";
import { withNames } from "../../ui/names.js";

/** @import { ClientFrame, Frame, Info, OpView } from "../../engine/types" */

const WORDS = { pending: "waiting", ok: "OK", failed: "failed", unknown: "unknown" };
export const NO_ANSWER = "no answer";
const SIGNS = { pending: "…", ok: "✓", failed: "×", unknown: "?" };

/**
 * True for an operation that changes nothing. If it times out, it simply has no answer, and nothing is in doubt.
 * @param {{ kind: string }} op
 */
export const isQuery = ({ kind }) => kind === "get" || kind === "sync";

/**
 * Returns a client's completed operations, followed by the one in progress. Queued operations are left out.
 * @param {Pick<ClientFrame, "ops">} client
 */
export function startedOps({ ops }) {
  const firstPending = ops.findIndex(({ outcome }) => outcome === "pending");
  return firstPending < 0 ? ops : ops.slice(0, firstPending + 1);
}

/**
 * Returns the operation that a client is waiting for, or else its last one.
 * @param {Pick<ClientFrame, "ops">} client
 */
export function currentOp(client) {
  return startedOps(client).at(-1);
}

/**
 * Returns a client's latest operation. A false reply is marked even while the page isn't highlighting the violation.
 * @param {ClientFrame} client
 * @param {Pick<Frame, "harm">} frame
 */
export function shownOp(client, { harm }) {
  const op = currentOp(client);
  const isFalse = harm?.falseAnswers.some((one) => one.client === client.name && one.seq === op?.seq);
  return op && isFalse ? { ...op, isWrong: true } : op;
}

/**
 * Formats an operation and its outcome, such as `set x=1: saved` or `get x → 1: OK`. A refusal speaks for itself.
 * @param {OpView} op
 */
export function opText(op) {
  if (op.replyKind === "refused") return operationText(op);
  if (op.account?.isStale) return `${operationText(op)}: ${op.account.label}`;
  if (op.outcome === "unknown" && isQuery(op)) return `${operationText(op)}: ${NO_ANSWER}`;
  return `${operationText(op)}: ${op.replyKind === "done" ? successOf(op) : WORDS[op.outcome]}`;
}

/**
 * Returns the sign for an operation's outcome. A command that the store refused has failed. After a violation, and in
 * a rule's story, an answer may be harmful although the checker can't single it out, so none gets a tick.
 * @param {OpView} op
 * @param {Pick<Frame, "harm">} frame
 * @param {Pick<Info, "struck">} info
 */
function signOf({ isWrong, outcome, replyKind, account }, { harm }, { struck }) {
  if (isWrong || replyKind === "refused") return SIGNS.failed;
  if (account?.isStale) return `(${account.label})`;
  return outcome === "ok" && (harm || struck) ? "" : SIGNS[outcome];
}

/**
 * Describes a successful operation and its result in several lengths, longest first: `x=1 is saved`, `x=1 saved`, `x=1`.
 * @param {OpView} op
 */
export function answersOf(op) {
  const { chip, key, kind, reply, replyKind } = op;
  if (replyKind === "done") return [answerText(op), op.summary ?? `${chip} ${successOf(op)}`, chip];
  return [answerText(op), replyKind === "missing" ? `no ${key}` : `${kind === "get" ? key : chip}→${reply}`];
}

/**
 * Returns the value that a read, an increment or a refused compare-and-set has reported, or null if there is none.
 * @param {OpView} op
 */
export function returnedValue({ reply, replyKind, found }) {
  if (replyKind === "missing") return "nothing";
  return replyKind === "value" ? reply : (found ?? null);
}

/**
 * Returns the shortest states of an operation that still have the value it was told, longest first.
 * @param {OpView | undefined} op
 * @param {Frame} frame
 * @param {Pick<Info, "struck">} info
 * @param {(value: string) => string} [shorten] fits a long value into the card
 * @returns {string[]} empty if it wasn't told a value
 */
export function valueStates(op, frame, info, shorten = (value) => value) {
  const value = op ? returnedValue(op) : null;
  if (!op || value === null) return [];

  const sign = signOf(op, frame, info);
  // Without a word, the value that a refusal reports would look like the one that was refused.
  if (op.replyKind === "refused") return [`refused: it's ${value}`, `it's ${shorten(value)} ${sign}`];
  return [`→ ${value} ${sign}`, `${shorten(value)} ${sign}`].map((state) => state.trimEnd());
}

/**
 * Describes an operation's state in several lengths, longest first. If it was told a value, every length has that.
 * Otherwise the last one is a sign.
 * @param {OpView | undefined} op
 * @param {Frame} frame
 * @param {Pick<Info, "struck">} info
 * @param {(value: string) => string} [shorten] fits a long value into the card
 * @returns {string[]}
 */
export function statesOf(op, frame, { struck }, shorten) {
  if (!op) return ["no requests yet", "idle"];
  const { outcome, replyKind, tries, isWrong } = op;
  const sign = signOf(op, frame, { struck });

  if (outcome === "pending")
    return tries > 1 ? [`pending · attempt ${tries}`, "retrying…", sign] : ["pending", sign];
  if (outcome === "failed") return [op.summary ?? `failed ${sign}`, sign];
  if (outcome === "unknown") return isQuery(op) ? [NO_ANSWER, sign] : ["outcome unknown", "unknown", sign];

  if (replyKind !== "done" || op.summary) {
    const [answer, short] = answersOf(op);
    const withValue = valueStates(op, frame, { struck }, shorten);
    const valueOr = (/** @type {string[]} */ ...states) => (withValue.length > 0 ? withValue : states);

    // If replies only contradict each other, no single one can be called wrong.
    if (isWrong && frame.harm?.falseAnswers.length !== 0) {
      const wrong = [answer, short, returnedValue(op) ?? short].map((text) => `wrong: ${text}`);
      return [...wrong, ...valueOr("wrong", sign)];
    }
    if (replyKind === "refused") return [answer, op.reply, ...valueOr(`refused ${sign}`, sign)];
    return [`${answer} ${sign}`, `${short} ${sign}`, ...valueOr(`→ ${op.reply} ${sign}`, sign || short)];
  }

  const done = `${successOf(op)} ${sign}`;
  return [...(tries > 1 ? [`${done} attempt ${tries}`] : []), done, sign || "OK"];
}

/**
 * Lists servers in several lengths, longest first: `n1, n2, n3, n5`, `n1–n3, n5`, `n1–3,5` and `n1 +3`.
 * @param {string[]} names in numerical order
 * @param {import("../../ui/names.js").Naming} [naming]
 */
export function serverLists(names, naming) {
  const numbers = names.map((name) => Number(name.slice(1)));
  const firsts = numbers.filter((number) => !numbers.includes(number - 1));
  const lasts = numbers.filter((number) => !numbers.includes(number + 1));
  const ranges = firsts.map((first, n) => (first === lasts[n] ? `n${first}` : `n${first}–n${lasts[n]}`));

  const terse = `n${ranges.join(",").replaceAll("n", "")}`;
  const counted = names.length > 1 ? `${names[0]} +${names.length - 1}` : names[0];
  const lists = [names.join(", "), ranges.join(", "), ...(naming?.labels ? [] : [terse]), counted];
  return lists.map((list) => withNames(list, naming));
}
