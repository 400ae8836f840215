import { expect, test } from "vitest";
import { layoutOf } from "../../../www/views/diagram/layout.js";
import { layoutErrorsOf } from "../diagram/layout-errors.js";
import { load, play } from "./harness.js";

test("a program's messages are drawn in order, including those that a server sends to itself", async () => {
  await load(`onRequest(() => servers.forEach((server) => send(server, "Note")));
on("Note", (m, from) => send(from, "NoteReply", { ok: true }));
on("NoteReply", () => {});`);
  const run = play("submit c1 -> n1 set x=1\nrun 200ms");
  const layout = layoutOf(run.diagramEvents(run.frame().position, 400, ""), run.info(), 375);

  const own = layout.arrows.filter(({ message }) => message.from === message.to);
  expect(own.map(({ message, y, row }) => [message.kind, y > row.y])).toEqual([
    ["Note", true],
    ["NoteReply", true],
  ]);
  expect(layoutErrorsOf(layout)).toEqual([]);
});

test("a program's messages show their commands", async () => {
  await load(`onRequest((command) => send(servers[1], "Store", { entries: [{ command }] }));
on("Store", () => {});`);
  const run = play("submit c1 -> n1 set x=1\nrun 200ms");
  const { rows } = layoutOf(run.diagramEvents(run.frame().position, 400, ""), run.info(), 375);
  expect(rows.at(-1).box).toMatchObject({ text: "Store", chips: [{ text: "x=1" }] });
});
