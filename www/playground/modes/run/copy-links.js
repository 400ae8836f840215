// Copies the links that a user sends to somebody else: a challenge for a friend, or the solution to a puzzle.
// This module isn't loaded on demand, because WebKit forgets the user's click during an import, and then won't copy.

import { copyText } from "../../../ui/copy.js";
import { counted } from "../../../ui/format.js";
import { changedRules } from "../../../views/player/captions.js";

/** @import { Page } from "../types" */

/**
 * Copies the challenge to the clipboard.
 * @param {Pick<Page, "player" | "lesson" | "address" | "notify">} page
 * @param {number} tries the number of attempts on the first screen
 */
export async function challengeFriend({ player, lesson, address, notify }, tries) {
  const text = `${describeResult(player, tries)} Can you? ${address.withLink(lesson.key)}`;
  await copyChallenge({ notify }, text);
}

/**
 * Says what the user has achieved in a puzzle or on the first screen.
 * @param {Pick<Page["player"], "frame" | "info">} player
 * @param {number} tries
 */
export function describeResult({ frame, info }, tries) {
  if (frame?.attempt) return `“${info?.title}”: I did it in ${counted(frame.attempt.moves, "move")}.`;

  const protocol = info?.protocol.name;
  if (!frame?.harm) return `I tried ${tries} times to make ${protocol} lose x=1.`;

  // The run doesn't record which try won, and the user may have acted since.
  const result = frame.harm.lost ? `lose ${frame.harm.lost}` : "break a guarantee";
  const means = changedRules(frame).length > 0 ? ", after changing its rules" : "";
  return `I made ${protocol} ${result}${means}.`;
}

/**
 * @param {Pick<Page, "notify">} page
 * @param {string} text
 */
export async function copyChallenge({ notify }, text) {
  notify(
    (await copyText(text)) ? `Link copied. Send it to a friend: ${text}` : `Send this to a friend: ${text}`,
    true,
  );
}

/**
 * Copies the link to a solved puzzle, which a student hands in and `consensus grade` replays.
 * @param {Pick<Page, "run" | "address" | "notify">} page
 */
export async function copySolution({ run, address, notify }) {
  const link = address.withLink(await run.do("toLink", true));
  const isCopied = await copyText(link);
  notify(isCopied ? "Link copied. It replays your moves." : `This link replays your moves: ${link}`, true);
}
