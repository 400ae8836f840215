import { beforeEach, expect, test, vi } from "vitest";
import { stubStorage } from "../engine/testing/fake-storage.js";
import { PAXOS } from "../playground/games/paxos/paxos.js";
import { SavedGame } from "./saved-game.js";

const KEY = "consensus-playground.build-paxos";
const link = (cards) => `build-paxos-3=${cards}`;

let storage;
beforeEach(() => {
  storage = stubStorage();
});

/** Opens a game in a tab, with what its history entry remembers. */
function open(cards, continued = "") {
  const saved = new SavedGame(PAXOS, continued);
  saved.follow(link(cards), false);
  return saved;
}

/** Tries a card, and returns what is stored and what the player is told. */
function play(saved, cards) {
  saved.follow(link(cards), true);
  return [storage.getItem(KEY), saved.obstacle];
}

test("a new player's link is saved once they try a card", () => {
  const saved = open("2.3.");
  expect([storage.getItem(KEY), saved.obstacle]).toEqual([null, null]);
  expect(play(saved, "2.3.1")).toEqual([link("2.3.1"), null]);
});

test.each(["", "32.3.2.", "2.3.2."])("the game %j only replaces another if the player keeps it", (cards) => {
  storage.setItem(KEY, link("2."));
  const saved = open(cards);
  expect(play(saved, `${cards}3`)).toEqual([link("2."), "differs"]);

  saved.replaceWith(link(`${cards}3`));
  expect(play(saved, `${cards}3${cards ? 1 : 2}.`)).toEqual([link(`${cards}3${cards ? 1 : 2}.`), null]);
});

test("a tab that has fallen behind doesn't overwrite another tab's progress, and says so", () => {
  storage.setItem(KEY, link("2."));
  const [ahead, behind] = [open("2."), open("2.")];
  play(ahead, "2.3.");
  expect(play(behind, "2.1")).toEqual([link("2.3."), "differs"]);
});

test("a restart replaces the saved game at its first card, also after a reload", () => {
  storage.setItem(KEY, link("2.3.2."));
  const before = open("2.3.2.");
  before.follow(link(""), false);

  const after = open("", before.continued);
  expect(storage.getItem(KEY)).toBe(link("2.3.2."));
  expect(play(after, "1")).toEqual([link("1"), null]);
});

test.each([
  ["build-paxos-1=12.3.", "12.3."],
  ["rubbish", ""],
])("the stored text %j is continued", (stored, cards) => {
  storage.setItem(KEY, stored);
  expect(play(open(cards), `${cards}1`)).toEqual([link(`${cards}1`), null]);
});

test("progress from a newer edition is never overwritten", () => {
  storage.setItem(KEY, "build-paxos-40=2.x");
  const saved = open("");
  saved.replaceWith(link(""));
  expect(play(saved, "2.")).toEqual(["build-paxos-40=2.x", "newer"]);
});

test("full or blocked storage is reported, and saving resumes when there is room", () => {
  storage.setItem(KEY, link("2."));
  const saved = open("2.");
  storage.isFull = true;
  expect(play(saved, "2.1")).toEqual([link("2."), "refused"]);
  storage.isFull = false;
  expect(play(saved, "2.13.")).toEqual([link("2.13."), null]);

  vi.stubGlobal("localStorage", undefined);
  expect(play(saved, "2.13.1")[1]).toBe("refused");
});
