import { expect, test } from "vitest";
import { ActionMenus } from "../../../www/views/run/action-menus.js";

const LINES = ["pause n1", "fire n1 election", "wipe n1", "partition n1", "crash n1"];

/** Returns a server's menu, given the actions that the engine offers. */
async function menuOf(lines) {
  const actions = lines.map((line) => ({ line, label: line, enabled: true, why: "" }));
  const menus = new ActionMenus({ run: { do: async () => actions } });
  return menus.items("n1");
}

const labels = (items) => items.map(({ label }) => label);

test("a server's menu lists common actions first and puts the rest under More", async () => {
  const items = await menuOf(LINES);
  expect(labels(items)).toEqual(["crash n1", "partition n1", "fire n1 election", "More"]);
  expect(labels(items.at(-1).more)).toEqual(["pause n1", "wipe n1"]);
});

test("other menus keep the engine's order", async () => {
  const lines = ["cut n1<->n2", "cut n1->n2", "hold messages n1->n2"];
  expect(labels(await menuOf(lines))).toEqual(lines);
});
