// Checks the headline without quoting it, so that rewording one only fails the engine's tests of that sentence.

import { leadersOf } from "../../../www/engine/leaders.js";
import { playUntil, runElement, settled } from "./playback.js";
import { expect } from "./playground.js";

const textOf = (parts) => parts.map(({ text }) => text).join("");

/** Returns the state of each entry that a sentence names, such as `{ "x=1": "committed" }`. */
const entriesOf = (parts) =>
  Object.fromEntries(parts.filter(({ kind }) => kind === "entry").map(({ text, state }) => [text, state]));

/**
 * Asks the engine for the headline of the moment on screen. `servers` and `entries` are those that its title names,
 * and `leaders` has the term of each server that leads.
 * @param {import("./playback.js").Scope} scope
 */
export async function currentHeadline(scope) {
  await settled(scope);
  const { headline, nodes } = await runElement(scope).evaluate(async ({ player }) => ({
    headline: (await player.run.do("feed", 0, 0)).headline,
    nodes: player.frame.nodes,
  }));

  const { kind, title, titleParts, body, sentences, dormant } = headline;
  return {
    kind,
    title,
    sentences: sentences.map(textOf),
    dormant,
    servers: title.match(/\bn\d+\b/g) ?? [],
    entries: entriesOf(titleParts),
    entriesInBody: entriesOf(body),
    leaders: Object.fromEntries(leadersOf({ nodes }).map(({ name, term }) => [name, term])),
  };
}

/**
 * Expects the engine's headline to have some facts, and an element to show its title. Returns the headline.
 * @param {import("./playback.js").Scope} scope
 * @param {import("@playwright/test").Locator} element
 * @param {object} facts some of the fields that `currentHeadline` returns
 */
export async function expectHeadline(scope, element, facts) {
  const headline = await currentHeadline(scope);
  expect(headline).toEqual(expect.objectContaining(facts));
  await expect(element).toContainText(headline.title);
  return headline;
}

/**
 * Plays until an element shows a headline that has some facts. Returns the headline.
 * @param {import("./playback.js").Scope} scope
 * @param {import("@playwright/test").Locator} element
 * @param {object} facts
 */
export async function playUntilHeadline(scope, element, facts) {
  await playUntil(scope, async () => {
    const headline = await currentHeadline(scope);
    const hasFacts = expect.objectContaining(facts).asymmetricMatch(headline);
    return hasFacts && element.filter({ hasText: headline.title }).isVisible();
  });
  return currentHeadline(scope);
}

/** The facts of the headline that introduces a new leader. */
export const leading = (name, term) => ({ kind: "steady", servers: [name], leaders: { [name]: `${term}` } });

/** The facts of the headline that reports a committed write. */
export const committed = (write) => ({ entries: { [write]: "committed" } });

/** The facts of the headline that says which of two writes has survived. */
export const survived = (winner, loser) => ({
  kind: "truncated",
  entries: { [winner]: "committed", [loser]: "discarded" },
});
