// A page without a DOM: the real router, player, engine and address, on top of a list of history entries.

import { vi } from "vitest";
import { Address } from "../../../www/playground/app/address.js";
import { Router } from "../../../www/playground/app/router.js";
import { Player } from "../../../www/views/player/player.js";
import { Run } from "../engines.js";
import { connectTo } from "./open-player.js";

/** Installs a history with one entry, and returns its fragments. */
function stubHistory() {
  const entries = [""];
  const write = (state, url) => {
    location.href = url;
    history.state = structuredClone(state);
    return location.hash.slice(1);
  };

  vi.stubGlobal("addEventListener", () => {});
  vi.stubGlobal("location", new URL("https://playground.example/"));
  vi.stubGlobal("history", {
    state: {},
    replaceState: (state, _, url) => entries.splice(-1, 1, write(state, url)),
    pushState: (state, _, url) => entries.push(write(state, url)),
  });
  return entries;
}

export class RoutedPage {
  entries = stubHistory();
  connection = connectTo(Run);
  player = new Player(() => {});
  /** A run's link is its title, unless this is set. */
  link = null;
  address = new Address(
    async () => ({ link: this.link ?? this.run.info?.title ?? null, memory: this.run.memory }),
    () => {},
  );
  router = new Router(this);
  errors = [];

  get run() {
    return this.player.run;
  }

  async loadScreenFor() {
    return [];
  }

  showRun(run, { enter }) {
    this.player.show(run);
    return enter?.();
  }

  fail(_, error) {
    this.errors.push(error.message);
  }
}
