// The stories are written by hand, so each of their steps is checked against every run in which it's shown.

import { describe, expect, test } from "vitest";
import { falseClaimsIn, NAMES } from "../../../tests/javascript/claims.js";
import { ROUNDS, replayFor, storyFor, trialFor } from "../../../tests/javascript/games.js";
import { arrives, describePicture, withFailure } from "./picture.js";

/** More arrows would crowd a phone's screen. */
const MAX_ARROWS = 3;
const MAX_STEPS = 6;
/** A round that can only be watched has to be over quickly. */
const MAX_WATCHED_STEPS = 4;

/** The names that each one could be mistaken for. */
const ALTERNATIVES = [
  ["n1", "n2", "n3"],
  ["c1", "c2"],
  ["x=A", "x=B", "y=B"],
  ["1.1", "1.2", "1.3", "2.1"],
  ["1", "2", "3", "4"],
  ["A", "B"],
];

/** Returns every text that differs from the given one in a single name. */
const variantsOf = (text) =>
  [...text.matchAll(NAMES)].flatMap(({ 0: name, index }) =>
    ALTERNATIVES.find((names) => names.includes(name))
      .filter((other) => other !== name)
      .map((other) => text.slice(0, index) + other + text.slice(index + name.length)),
  );

/** Returns every run of four words in a caption. */
const phrasesOf = (text) => {
  const words = text.toLowerCase().match(/[\w=']+(?:\.\d)?/g);
  return words.slice(3).map((_, n) => words.slice(n, n + 4).join(" "));
};

/** Words that don't point to any card. */
const FILLERS = /^(?:a|about|an|and|as|at|for|from|has|have|in|is|it|its|of|that|the|to|with)$/;

/** Returns a text's words, cut short so that “proposes” matches “proposal” and “votes” matches “voted”. */
const stemsOf = (text) =>
  text
    .toLowerCase()
    .match(/\b[a-z]{2,}\b/g)
    .filter((word) => !FILLERS.test(word))
    .map((word) => word.replace(/(?<=...)(?:ing|e[drs]?|s)$/, "").slice(0, 5));

/** Returns every picture of a round: the question, and each step of the attack and of the cards' replays. */
async function picturesOf(subject, n) {
  const attack = await storyFor(subject, n);
  const replays = await Promise.all([1, 2, 3].map((card) => replayFor(subject, n, card)));
  const steps = [attack, ...replays].flatMap(({ steps, ending }) => [...steps, ending]);
  return [attack.turningPoint, ...steps.map(({ picture }) => picture)];
}

describe.each(ROUNDS)("%s, round %i", (_, n, round, subject) => {
  const { story, turningPoint, cards, scene, hint } = round;
  const faultsIn = (step, played, at) => falseClaimsIn(step, played, story[at - 1]?.to ?? 0, story[at].to);

  test("has a short story that moves forwards and shows the turning point", async () => {
    const { steps, ending } = await storyFor(subject, n);
    const ends = story.map(({ to = Number.POSITIVE_INFINITY }) => to);
    const arrows = [...steps, ending].map(({ picture }) => picture.frame.messages.length);

    const isHandsOn = subject.puzzles.some((puzzle) => puzzle.round === n);
    expect(story.length).toBeLessThanOrEqual(isHandsOn ? MAX_STEPS : MAX_WATCHED_STEPS);
    expect(ends).toEqual([...new Set(ends)].sort((a, b) => a - b));
    expect(ends.at(-1)).toBe(Number.POSITIVE_INFINITY);
    expect(arrows).toEqual(story.map((beat) => beat.arrows?.length ?? 0));
    expect(Math.max(...arrows)).toBeLessThanOrEqual(MAX_ARROWS);
    expect(story.flatMap((beat) => beat.arrows ?? [])).toContain(turningPoint);
  });

  test("only claims what happens, in the attack and in every replay that reuses a step", async () => {
    for (const card of [undefined, 1, 2, 3]) {
      const { outcome, attack: played } = await trialFor(subject, n, card);
      const { steps, ending } = await (card ? replayFor(subject, n, card) : storyFor(subject, n));

      for (const step of outcome === "broken" ? [...steps, ending] : steps) {
        const at = story.findIndex(({ says }) => says === step.text);
        const isWritten = at >= 0 && !("move" in step);
        if (isWritten) expect(faultsIn(step, played, at), step.text).toEqual([]);
      }
    }
  });

  test("would fail that check with any one name, value or number changed", async () => {
    const { steps, ending, played } = await storyFor(subject, n);
    const unnoticed = [...steps, ending].flatMap((step, at) =>
      variantsOf(step.text).filter((text) => faultsIn({ ...step, text }, played, at).length === 0),
    );
    expect(unnoticed).toEqual([]);
  });

  test("asks its question before the failure, beside what its scene and hint name and one message on its way", async () => {
    const { turningPoint: picture } = await storyFor(subject, n);
    const [, invariant] = /^expect violation (\S+)$/m.exec(round.text);
    const entryTerms = picture.frame.nodes.flatMap(({ cells }) => cells.map(({ term }) => term));
    const shown = `${describePicture(picture)} ${entryTerms}`;

    expect(picture.frame.checks.broken.map(({ key }) => key)).not.toContain(invariant);
    expect(picture.frame.messages.map(arrives)).toEqual([false]);
    expect(shown.match(NAMES)).toEqual(expect.arrayContaining(`${scene} ${hint}`.match(NAMES)));
  });

  test("has a scene that shares no telling word with the right card alone", () => {
    const right = cards[round.right - 1];
    const wrong = cards.filter((card) => card !== right).flatMap(({ words }) => stemsOf(words));
    const telling = stemsOf(right.words).filter((stem) => !wrong.includes(stem));

    expect(stemsOf(scene).filter((stem) => telling.includes(stem))).toEqual([]);
  });

  test("only outlines servers that show the outlined value, if only struck out", async () => {
    for (const picture of await picturesOf(subject, n)) {
      const { nodes, majority } = picture.frame;
      const valuesOf = ({ cells, lost }) => [...cells, ...(lost?.cells ?? [])];
      const shows = (value) => (node) => valuesOf(node).some(({ chip }) => chip.endsWith(value));

      for (const { label, servers } of picture.groups ?? []) {
        const members = nodes.filter(({ name }) => servers.includes(name));
        expect(members.every(shows(label.match(NAMES)[0])), describePicture(picture)).toBe(true);
      }

      const banded = nodes.filter(({ id }) => majority?.nodes.includes(id));
      const chosen = banded.flatMap(valuesOf).filter((cell) => cell.chosen);
      const isShared = chosen.some(({ chip, brief = chip }) => banded.every(shows(brief)));
      expect(isShared, describePicture(picture)).toBe(banded.length > 0);
    }
  });

  test("sums up its failure with what the picture shows, without repeating the headline", async () => {
    const { ending } = await storyFor(subject, n);
    const shown = describePicture(withFailure(ending.picture));
    const narration = story.map(({ says }) => says).join(" ");

    expect(`${shown} ${narration}`.match(NAMES)).toEqual(
      expect.arrayContaining(round.failure.match(NAMES) ?? []),
    );
    expect(phrasesOf(round.failure).filter((one) => phrasesOf(ending.text).includes(one))).toEqual([]);
  });

  test("replays a wrong card in about as few taps as the attack", async () => {
    for (const card of [1, 2, 3].filter((one) => one !== round.right)) {
      const { steps, opensAt } = await replayFor(subject, n, card);
      const taps = steps.length - opensAt + 1; // the last one is “Choose again”
      expect(taps).toBeLessThanOrEqual(Math.min(story.length + 2, MAX_STEPS));
      for (const { text } of steps) expect(text, "each move has a sentence").toMatch(/^\S+(?: \S+)*$/);
    }
  });

  test("shows the right card's verdict beside the step at which its rule applies", async () => {
    const { messages } = (await replayFor(subject, n, round.right)).ending.picture.frame;
    const { says } = cards[round.right - 1];

    expect(
      messages.some(({ from, to }) => says.includes(from) || says.includes(to)),
      says,
    ).toBe(true);
    expect(
      messages.some(({ refusal }) => refusal),
      says,
    ).toBe(says.includes("refuses"));
  });
});
