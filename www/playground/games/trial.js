// Plays a round's run, either as it is or with a card's rules. The engine's verdict on the round's invariant
// decides whether the card prevents the failure. If it does, an everyday test checks that the servers still
// answer their clients.

/** @import { Edit, Frame, Info, MessageFrame, NewLine, Outline } from "../../engine/types" */
/** @import { Call } from "../../engine/worker-host.js" */
/** @import { Card, Round } from "./rounds.js" */

/**
 * Opens a scenario and makes some calls on it.
 * @typedef {(source: Settings, calls: Call[]) => Promise<unknown[]>} Ask
 */
/** @typedef {{ text: string, edits: Edit[] }} Settings a round's scenario, and the changes to its rules */
/**
 * A `strict` card prevents the failure but stops the servers from doing their job.
 * @typedef {"broken" | "prevented" | "strict"} Outcome
 */
/**
 * A finished run: its text and description, its moves, and the frames from before the first move to after the
 * last.
 * @typedef {{ text: string, info: Info, moves: string[], frames: Frame[] }} Played
 */
/**
 * A card's trial. `everyday` is null if the attack wasn't prevented; otherwise its last frame shows the
 * result.
 * @typedef {{ outcome: Outcome, attack: Played, everyday: Played | null }} Trial
 */

/** How long clients may have to wait for an answer, in seconds. */
export const MAX_WAIT_SECONDS = 4;

/**
 * Plays a round's attack to its last move, with a card's rules if one is given.
 * @param {Ask} ask
 * @param {Round} round
 * @param {Card} [card]
 * @param {{ moves: string[], invariant: string }} [own] the player's attack, to play instead of the written one
 * @returns {Promise<Trial>}
 */
export async function play(ask, { text, everyday, after, later }, card, own) {
  /** @type {(keys: string[] | undefined, on: boolean) => Edit[]} */
  const switched = (keys = [], on) => keys.map((key) => ({ rule: [key, on] }));
  const settings = { text, edits: [...switched(card?.rules, true), ...switched(card?.off, false)] };
  const { moves, invariant } = own ?? (await writtenAttack(ask, text));
  const isBroken = (/** @type {Frame} */ { checks }) => checks.broken.some(({ key }) => key === invariant);

  const attack = await playMoves(ask, settings, moves, later ? MAX_WAIT_SECONDS : 0);
  if (attack.frames.some(isBroken)) return { outcome: "broken", attack, everyday: null };

  const test = await playMoves(ask, settings, everyday.moves, MAX_WAIT_SECONDS);
  if (unservedIn(test).length > 0) return { outcome: "strict", attack, everyday: test };
  if (own) return { outcome: "prevented", attack, everyday: test };

  // Play until every client has an answer.
  const whole = await playMoves(ask, settings, [...moves, ...(after ?? [])], after ? 0 : MAX_WAIT_SECONDS);
  return { outcome: "prevented", attack: whole, everyday: test };
}

/**
 * Returns the moves in a round's scenario, and the invariant that they violate.
 * @param {Ask} ask
 * @param {string} text
 */
export async function writtenAttack(ask, text) {
  const [{ actions, violations }] = /** @type {Outline[]} */ (
    await ask({ text, edits: [] }, [["outline", [text]]])
  );
  return { moves: actions, invariant: violations[0] };
}

/**
 * Returns the clients whose requests have no result. A rejection counts as a result if another client
 * succeeded.
 * @param {Played} played
 */
export function unservedIn({ frames }) {
  const clients = frames.at(-1)?.clients ?? [];
  const has = (/** @type {string[]} */ ...outcomes) =>
    clients.filter(({ ops }) => ops.some(({ outcome }) => outcomes.includes(outcome)));
  const served = has("ok").length > 0;
  return has("pending", "unknown", ...(served ? [] : ["failed"])).map(({ name }) => name);
}

/** The maximum number of automatic moves after one message. */
const MAX_AUTOMATIC_MOVES = 40;

/**
 * Plays some moves, followed by any automatic ones.
 * @param {Ask} ask
 * @param {Settings} settings
 * @param {string[]} moves
 * @param {(frame: Frame) => MessageFrame | string | undefined} next returns the next message to deliver or
 *   move to make, or undefined to stop
 * @returns {Promise<Played>}
 */
export async function playUntilSettled(ask, settings, moves, next) {
  let run = await playMoves(ask, settings, moves);
  for (let n = 0; n < MAX_AUTOMATIC_MOVES; n += 1) {
    const frame = /** @type {Frame} */ (run.frames.at(-1));
    const move = next(frame);
    if (!move) break;
    const line = typeof move === "string" ? move : arrivalOf(frame, move);
    run = await playMoves(ask, settings, [...run.moves, line]);
  }
  return run;
}

/**
 * Returns the move that delivers a message.
 * @param {Frame} frame
 * @param {MessageFrame} message
 */
export function arrivalOf({ messages }, { id, kind, from, to }) {
  const same = messages.filter((one) => one.kind === kind && one.from === from && one.to === to);
  const at = same.findIndex((one) => one.id === id) + 1;
  return `deliver ${kind} ${from}->${to}${at > 1 ? ` #${at}` : ""}`;
}

/**
 * Plays some moves, one event each, skipping any that are no longer possible. Time is paused during the
 * moves, and then runs for `seconds`.
 * @param {Ask} ask
 * @param {Settings} settings
 * @param {string[]} moves
 * @param {number} [seconds]
 * @returns {Promise<Played>}
 */
async function playMoves(ask, settings, moves, seconds = 0) {
  /** @type {NewLine[]} */
  const script = [
    ...moves.map((move) => ({ try: move })),
    ...(seconds ? [{ run: seconds * 1_000_000 }] : []),
  ];
  /** @type {Edit[]} */
  const edits = [...settings.edits, "withoutScript", { add: script }];

  // The calls come in pairs, a seek and then a frame, so every second result is a frame.
  /** @type {Call[]} */
  const eachMove = [...moves, ""].flatMap((_, n) => [["seek", [n + 1]], ["frame"]]);
  /** @type {Call[]} */
  const end = seconds ? [["seekTime", [seconds * 1_000_000]], ["frame"]] : [];
  const [info, text, ...answers] = await ask({ ...settings, edits }, [
    ["info"],
    ["toText"],
    ...eachMove,
    ...end,
  ]);

  return {
    text: String(text),
    info: /** @type {Info} */ (info),
    moves,
    frames: answers.filter((_, n) => n % 2 === 1).map((frame) => /** @type {Frame} */ (frame)),
  };
}
