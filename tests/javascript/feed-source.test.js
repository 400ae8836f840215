// Checks that the page's copy of the feed stays current, and that it's only fetched when something is new.

import { expect, test } from "vitest";
import { loadEngine } from "../../scripts/build/engine.mjs";
import { FeedSource } from "../../www/views/player/feed-source.js";
import { connectTo, openPlayer } from "./player/open-player.js";

const { Run } = await loadEngine();

/** Returns a player whose cluster has just elected n5, and its feed. */
async function elected() {
  const player = await openPlayer(connectTo(Run), "consensus 1\nprotocol raft\nservers 5\nseed 16\n");
  await player.move((cursor) => cursor.seekTime(1_000_000));
  const source = FeedSource.of(player);
  await source.refresh();
  return { player, source };
}

test("heartbeats don't make the feed stale", async () => {
  const { player, source } = await elected();
  expect(source.feed.events.find(({ kind }) => kind === "elected").servers).toContain("n5");
  expect(source.feed.headline.kind).toBe("steady");
  for (let n = 0; n < 100; n++) {
    await player.move((cursor) => cursor.step());
    expect(source.isStale).toBe(false);
  }
});

test("the feed matches the engine's after every step of an election", async () => {
  const { player, source } = await elected();
  await player.move((cursor) => cursor.act(["act", ["crash n5"]]));
  for (let n = 0; n < 60; n++) {
    await source.refresh();
    const { headline, events } = await player.run.do("feed", 0, source.limit);
    expect(source.feed).toMatchObject({ headline, events, later: [] });
    await player.move((cursor) => cursor.step());
  }
  expect(source.feed.events.filter(({ kind }) => kind === "elected")).toHaveLength(2);
});

test("later events stay in the feed after seeking, until the user branches off", async () => {
  const { player, source } = await elected();
  await player.move((cursor) => cursor.act(["act", ["crash n5"]]));
  const { position } = player.frame;
  await player.seek(position - 1);
  await source.refresh();
  expect(source.feed.later).toMatchObject([{ kind: "action", position, servers: ["n5"] }]);

  await player.move((cursor) => cursor.act(["act", ["crash n1"]]));
  await source.refresh();
  expect(source.feed.later).toEqual([]);
  expect(source.feed.events[0]).toMatchObject({ kind: "action", position, servers: ["n1"] });
});
