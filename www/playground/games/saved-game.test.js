import { beforeEach, expect, test, vi } from "vitest";
import { hasNewerGame, isOwnGame, migrateGame, savedGame, saveGame } from "./saved-game.js";

const NAME = "build-paxos";
const link = (cards) => `${NAME}-1=${cards}`;

/** Returns a fake Web Storage object. */
function storage() {
  const texts = new Map();
  return { getItem: (key) => texts.get(key) ?? null, setItem: (key, text) => texts.set(key, text) };
}

/** Simulates opening another tab in the same browser. */
const openTab = () => vi.stubGlobal("sessionStorage", storage());

beforeEach(() => {
  vi.stubGlobal("localStorage", storage());
  openTab();
});

/** Saves a game with the given cards and returns the stored link. */
function play(cards, isRestart = false) {
  saveGame(NAME, link(cards), isRestart);
  return savedGame(NAME);
}

test("a tab that is behind doesn't overwrite another tab's progress", () => {
  play("2.3.2.");
  openTab();
  expect(play("2.1")).toBe(link("2.3.2."));
  expect(play("2.13.2.1.")).toBe(link("2.13.2.1."));
});

test("progress from an earlier edition is migrated and still counts as the player's own", () => {
  play("13.2.");
  migrateGame(NAME, (old) => old.replace("-1=", "-2="));
  expect(savedGame(NAME)).toBe(`${NAME}-2=13.2.`);
  expect(isOwnGame(NAME, `${NAME}-2=13.`)).toBe(true);
});

test("progress from a newer edition is never migrated or overwritten, even by a restart", () => {
  const newer = `${NAME}-40=2.x`;
  localStorage.setItem(`consensus-playground.${NAME}`, newer);
  expect(hasNewerGame(NAME)).toBe(true);
  migrateGame(NAME, () => link(""));
  expect([savedGame(NAME), play("2.3.2."), play("1", true)]).toEqual([newer, newer, newer]);
});

test.each(["", `${NAME}-1=2.`, `${NAME}-3=2.`, "rubbish"])("%j isn't from a newer edition", (stored) => {
  localStorage.setItem(`consensus-playground.${NAME}`, stored);
  expect(hasNewerGame(NAME)).toBe(false);
});

test("a deliberate restart resets the saved progress", () => {
  play("2.3.2.");
  expect(play("1", true)).toBe(link("1"));
  expect(play("12.")).toBe(link("12."));
});

test("someone else's game is distinguished from the player's own", () => {
  expect(isOwnGame(NAME, link("2.3.")), "a new player can continue any game").toBe(true);
  play("13.2.");
  expect(isOwnGame(NAME, link("2.3.2.1."))).toBe(false);
  for (const cards of ["", "13", "13.2.", "13.2.2."]) expect(isOwnGame(NAME, link(cards))).toBe(true);
});

test("a tab recognises its own game after a reload, even if another tab is ahead", () => {
  play("13.2.2.");
  openTab();
  play("2.");
  expect(isOwnGame(NAME, link("2."))).toBe(true);
  openTab();
  expect(isOwnGame(NAME, link("2."))).toBe(false);
});
