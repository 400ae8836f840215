// Builds the challenge that a user sends to a friend: their result, and a link to try the same thing.

import { copyText } from "../../../ui/copy.js";
import { counted } from "../../../ui/format.js";

/** @import { Page } from "../types" */

/**
 * Copies the challenge to the clipboard.
 * @param {Pick<Page, "player" | "lesson" | "address" | "notify">} page
 * @param {number} tries the number of attempts on the first screen
 */
export async function dareFriend({ player, lesson, address, notify }, tries) {
  const { attempt } = player.frame ?? {};
  const did = attempt
    ? `“${player.info?.title}”: I did it in ${counted(attempt.moves, "move")}.`
    : `I tried ${tries} times to make Raft lose x=1.`;
  await copyDare({ notify }, `${did} Can you? ${address.withLink(lesson.key)}`);
}

/**
 * @param {Pick<Page, "notify">} page
 * @param {string} text
 */
export async function copyDare({ notify }, text) {
  notify(
    (await copyText(text)) ? `Link copied. Send it to a friend: ${text}` : `Send this to a friend: ${text}`,
    true,
  );
}
