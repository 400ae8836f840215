// Checks that the page's copy of the feed stays current, and that it's only fetched when something is new.

import { expect, test, vi } from "vitest";
import { loadEngine } from "../../scripts/build/engine.mjs";
import { Engine } from "../../www/engine/engine.js";
import { MainThreadHost } from "../../www/engine/main-thread-host.js";
import { DiagramSource } from "../../www/views/diagram/source.js";
import { Lighting } from "../../www/views/panel/sheet/lighting.js";
import { FeedSource } from "../../www/views/player/feed-source.js";
import { Player } from "../../www/views/player/player.js";

const { Run } = await loadEngine();

/** Returns a player whose cluster has just elected n5, and its feed. */
async function elected() {
  const engine = new Engine(() => new MainThreadHost(Run));
  await engine.open({ text: "consensus 1\nprotocol raft\nservers 5\nseed 16\n" });
  const player = new Player(engine, () => {});
  await player.begin();
  await player.seekTime(1_000_000);
  const source = FeedSource.of(player);
  await source.refresh();
  return { player, source };
}

test("heartbeats don't make the feed stale", async () => {
  const { player, source } = await elected();
  expect(source.feed.headline.title).toBe("n5 is the leader of term 1.");
  for (let n = 0; n < 100; n++) {
    await player.step();
    expect(source.isStale).toBe(false);
  }
});

test("the feed matches the engine's after every step of an election", async () => {
  const { player, source } = await elected();
  await player.changeRun(["act", ["crash n5"]]);
  for (let n = 0; n < 60; n++) {
    await source.refresh();
    const { headline, events } = await player.engine.do("feed", 0, source.limit);
    expect(source.feed).toMatchObject({ headline, events, later: [] });
    await player.step();
  }
  expect(source.feed.events.filter(({ kind }) => kind === "elected")).toHaveLength(2);
});

test("later events stay in the feed after seeking, until the user branches off", async () => {
  const { player, source } = await elected();
  await player.changeRun(["act", ["crash n5"]]);
  const { position } = player.frame;
  await player.seek(position - 1);
  await source.refresh();
  expect(source.feed.later).toMatchObject([{ kind: "action", position, servers: ["n5"] }]);

  await player.changeRun(["act", ["crash n1"]]);
  await source.refresh();
  expect(source.feed.later).toEqual([]);
  expect(source.feed.events[0]).toMatchObject({ kind: "action", position, servers: ["n1"] });
});

test("neither the feed nor another view asks an opening run about the old run's position", async () => {
  const { player, source } = await elected();
  await player.changeRun(["act", ["crash n5"]]);
  const opening = player.engine.open({ text: "consensus 1\nprotocol zab\n" });
  const send = vi.spyOn(player.engine, "send");

  source.refresh();
  new Lighting(() => {}).follow(player);
  expect(new DiagramSource().isStale(player)).toBe(false);

  await opening;
  expect(send).not.toHaveBeenCalled();
});
