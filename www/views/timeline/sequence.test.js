import { expect, test } from "vitest";
import { Run } from "../../../tests/unit/engines.js";
import { DirectEngine } from "../../engine/direct.js";
import { WIDTHS } from "../../engine/window-format.js";
import { sequenceOf, windowAt } from "./sequence.js";
import { rows } from "./window.js";

const run = Run.fromText("consensus 1\nprotocol raft\n");
const engine = new DirectEngine(Run, run);
const stopAt = (time, caption = "") => {
  run.seekTime(time);
  return { position: run.frame().position, caption };
};
const messagesIn = ({ messages }) => rows(messages, WIDTHS.messages);

test("a stretch of heartbeats takes no room, unless a step is about them", async () => {
  const early = await sequenceOf(engine, [stopAt(1_000_000)]);
  const late = await sequenceOf(engine, [stopAt(2_000_000)]);
  const explained = await sequenceOf(engine, [stopAt(2_000_000, "The leader sends heartbeats.")]);

  expect(Math.abs(late.slots.length - early.slots.length)).toBeLessThanOrEqual(1);
  expect(messagesIn(explained.window).length).toBeGreaterThan(messagesIn(late.window).length);
});

test("a step doesn't show what happens after it", async () => {
  const sequence = await sequenceOf(engine, [stopAt(1_000_000)]);
  const [, , , sent] = messagesIn(sequence.window)[0];

  expect(messagesIn(windowAt(sequence, sent - 1))).toEqual([]);
  const window = windowAt(sequence, sent);
  expect(messagesIn(window)).toHaveLength(2);
  expect(rows(window.lanes, WIDTHS.lanes).filter(([, , to]) => to > window.to)).toEqual([]);
});
