import { expect, test } from "vitest";
import { Router } from "../app/router.js";
import { Modes } from "./modes.js";

/** A mode that records the calls it receives. */
class Game {
  isOpen = false;
  received = [];

  open(request) {
    this.isOpen = true;
    this.received.push(request);
  }

  leave() {
    this.isOpen = false;
  }

  onFrame(frame) {
    this.received.push(frame);
  }

  onKey({ key }) {
    return key === "g";
  }

  wants = { screen: "game", picture: () => "the board", menu: [{ label: "Restart" }] };
}

class Layer extends Game {
  stays = true;
  wants = { picture: undefined, projector: "active", menu: [{ label: "Stop" }] };
}

const load = async () => Game;
const registry = {
  game: { load, isTool: true, offeredIn: "menu", name: "A game" },
  layer: { load: async () => Layer, isTool: true, offeredIn: "menu", name: "A layer", end: "End the layer" },
  suited: { load, suits: ({ comparison }) => comparison !== undefined },
};

function modes() {
  const player = { stopUntilAction() {} };
  const page = {
    player,
    router: new Router({}),
    reportErrors: (doing) => doing,
    runMode: { onKey: () => false },
  };
  return new Modes(page, registry);
}

test("a registry entry is all a mode needs to be listed, opened and sent events", async () => {
  const all = modes();
  const [item] = all.menuItems("menu");
  expect(item.name).toBe("A game");
  expect(all.screens).toEqual([]);
  await item.open("a request");
  all.onFrame("a frame");
  expect(all.loaded.get("game").received).toEqual(["a request", "a frame"]);
  expect(all.screens).toEqual(["game"]);
  expect(all.onKey({ key: "g" })).toBe(true);
});

test("opening another run ends ordinary modes, while a persistent mode is ended from the menu", async () => {
  const all = modes();
  for (const item of all.menuItems("menu")) await item.open();
  all.leave();
  expect(all.openModes).toEqual([all.loaded.get("layer")]);
  const [, layer] = all.menuItems("menu");
  expect(layer.name).toBe("End the layer");
  layer.open();
  expect(all.openModes).toEqual([]);
});

test("a mode only overrides what it asks for, and every mode's menu entries are kept", async () => {
  const all = modes();
  for (const name of ["layer", "game"]) await all.open(name);
  expect(all.wants.picture()).toBe("the board");
  expect(all.wants).toMatchObject({ projector: "active", menu: [{ label: "Restart" }, { label: "Stop" }] });
});
