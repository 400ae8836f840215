// Says that the arrows in a resting figure are no longer in flight. The note also names their messages, because a small
// stage may have no room for a label.

import { plainTextOf } from "./message-text.js";

/** @import { Frame, Info } from "../../engine/types" */

/**
 * Returns the note, or an empty string if the frame has no earlier messages.
 * @param {Pick<Frame, "isRecap" | "pastMessages">} frame
 * @param {Pick<Info, "kinds" | "protocol">} info
 * @param {Pick<import("./presets.js").Preset, "hasEverydayWords">} [preset]
 */
export function recapNote({ isRecap, pastMessages = [] }, info, preset) {
  if (!isRecap) return "";

  // A recap is one message or one round, whose requests are all of one kind.
  const [first, ...others] = pastMessages;
  const words = first.forRead ?? (preset?.hasEverydayWords && plainTextOf(first, info));
  const name = words ? `“${words}”` : first.kind;
  if (others.length === 0) return `→ Earlier message: ${name}`;

  const replies = others.filter(({ reply }) => reply).length;
  return `→ Earlier messages: ${name}${["", " and a reply"][replies] ?? " and replies"}`;
}
