// Says how a Paxos attack ended: with two chosen values, or else why one of them wasn't chosen.

import { valueIn, writtenBy } from "../picture.js";
import { chosenIn } from "./picture.js";

/** @import { Frame, MessageFrame } from "../../../engine/types" */

/** @param {Frame[]} frames */
export function describeResult(frames) {
  const chosen = chosenIn(frames).map(({ value }) => value);
  if (chosen.length > 1) return `${chosen.join(" and ")} are both chosen.`;
  if (chosen.length === 0) return "Neither value was chosen.";

  const messages = frames.flatMap((frame) => frame.messages);
  const requests = messages.filter(({ family, reply }) => family === "client" && !reply);
  const request = requests.find((one) => valueIn(one) !== chosen[0]);
  if (!request) return `Only ${chosen[0]} was chosen.`;
  return `${writtenBy(request.entries[0])} was never chosen. ${describeObstacle(request, messages)}`.trim();
}

/**
 * Says what became of the server that a request went to, or returns an empty string.
 * @param {MessageFrame} request
 * @param {MessageFrame[]} messages all of the run's
 */
function describeObstacle(request, messages) {
  const server = request.to;
  const proposal = messages.findLast(({ family, from }) => family === "propose" && from === server);
  if (proposal && valueIn(proposal) !== valueIn(request))
    return `${server} heard about ${valueIn(proposal)}, and proposed that instead.`;

  const refusal = messages.findLast(({ refusal, to }) => refusal && to === server);
  if (refusal) return `${refusal.from} had promised a higher number, so it refused ${server}.`;
  return proposal ? "" : `${server} never proposed it.`;
}
