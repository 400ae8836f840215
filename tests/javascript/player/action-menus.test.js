import { expect, test } from "vitest";
import { ActionMenus } from "../../../www/views/run/action-menus.js";
import { Run } from "../engines.js";

const run = Run.fromText("consensus 1\nprotocol raft\n");
const menuOf = (target) => new ActionMenus({ run: { do: async () => run.actions(target) } }).items(target);
const linesOf = (items) => items.map(({ line, label }) => line ?? label);

test("a server's menu lists common actions first and puts the rest under More", async () => {
  const items = await menuOf("n1");
  expect(linesOf(items)).toEqual(["crash n1", "partition n1", "fire n1 election", "More"]);
  expect(linesOf(items.at(-1).more)).toEqual(expect.arrayContaining(["pause n1", "wipe n1"]));
});

test("other menus keep the engine's order", async () => {
  const lines = linesOf(await menuOf("n1-n2"));
  expect(lines).toContain("cut n1<->n2");
  expect(lines).toEqual(linesOf(run.actions("n1-n2")));
});
