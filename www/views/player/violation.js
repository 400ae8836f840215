// Illustrates a violation by marking the affected servers and the incorrect client results in a frame. The
// explanation itself comes from the engine.

/** @import { Frame } from "../../engine/types" */

/**
 * The engine's description of a violation, plus the marked-up frame for the stage.
 * @typedef {import("../../engine/types").Harm & { picture: Frame }} Impact
 */

/**
 * Caches the result, because the same frame is drawn many times.
 * @type {WeakMap<Frame, Impact>}
 */
const cache = new WeakMap();

/**
 * Returns the violation in a frame, or null if all invariants hold.
 * @param {{ frame: Frame }} seen
 * @returns {Impact | null}
 */
export function explainViolation({ frame }) {
  if (!frame.harm) return null;
  const impact = cache.get(frame) ?? { ...frame.harm, picture: pictureOf(frame, frame.harm) };
  cache.set(frame, impact);
  return impact;
}

/**
 * Marks up a frame. The majority outline is removed because it would suggest that the servers agree.
 * @param {Frame} frame
 * @param {NonNullable<Frame["harm"]>} impact
 * @returns {Frame}
 */
function pictureOf(frame, { faults, falseAnswers }) {
  /** @type {(name: string, number: number) => boolean} */
  const isWrong = (name, number) => falseAnswers.some(({ client, seq }) => client === name && seq === number);

  return {
    ...frame,
    isHarmed: true,
    majority: null,
    nodes: frame.nodes.map((node) => ({ ...node, fault: faults.find(({ place }) => place === node.name) })),
    clients: frame.clients.map((client) => ({
      ...client,
      ops: client.ops.map((op) => ({ ...op, isWrong: isWrong(client.name, op.seq) })),
    })),
  };
}
