// Checks every step of every lesson for the misleading pictures that a frame's typed fields can reveal.

import path from "node:path";
import { expect, test } from "vitest";
import { loadEngine } from "../../scripts/build/engine.mjs";
import { comparisonRun } from "../../www/engine/comparison/run.js";
import { lineOfStep, stepsOf } from "../../www/views/player/story/story.js";
import { drawnMessages, hasSpotlight, isLookedAt } from "../../www/views/stage/spotlight.js";
import { scenarios } from "./engines.js";

const { Beside, Run } = await loadEngine();

/** Returns the frame at each of a lesson's steps, or one for each protocol in a comparison. */
function picturesOf({ path: file, text }) {
  const run = /^compare /m.test(text) ? comparisonRun(Beside.fromText(text)) : Run.fromText(text);
  const info = run.info();

  const pictures = stepsOf(info).flatMap(({ line }, step) => {
    run.seekLine(lineOfStep(info.story, line));
    const whole = run.frame();
    const address = `${path.basename(file, ".scenario")}/${step + 1}`;
    return (whole.sides ?? [whole]).map((frame) => ({ address, frame }));
  });

  run.free();
  return pictures;
}

const pictures = scenarios("www/lessons").flatMap(picturesOf);

/** Returns the addresses of the steps whose frames have a fault. */
const stepsWhere = (hasFault) =>
  pictures.filter(({ frame }) => hasFault(frame)).map(({ address }) => address);

const highlighted = (frame) => drawnMessages(frame).filter((message) => isLookedAt(message, frame));

const tickedVotes = (frame) =>
  highlighted(frame).filter(({ family, verdict }) => family === "support" && verdict === "yes");

/**
 * Returns the majority that gets a band. A violation or an author's groups replace it, and the sides of a partition
 * replace a count of votes.
 */
function bandOf({ majority, harm, looks, groups }) {
  if (!majority || majority.nodes.length < 2) return null;
  if (harm || looks.some(({ kind }) => kind === "group")) return null;
  return groups.length === 0 || majority.data ? majority : null;
}

test("the lessons have steps with votes and bands to check", () => {
  expect(stepsWhere((frame) => tickedVotes(frame).length > 0).length).toBeGreaterThan(50);
  expect(stepsWhere(bandOf).length).toBeGreaterThan(50);
});

test("no step ticks a vote that was lost", () => {
  expect(stepsWhere((frame) => tickedVotes(frame).some(({ lost }) => lost))).toEqual([]);
});

test("a step only ticks more promises than were needed if the leader has every value that they report", () => {
  const ticksIgnoredPromise = (frame) => {
    const arrived = tickedVotes(frame).filter(({ isPast }) => isPast);
    const needed = frame.quorums?.lead ?? Math.floor(frame.nodes.length / 2) + 1;

    return arrived.some(({ to, entries }) => {
      const { cells } = frame.nodes.find(({ name }) => name === to);
      const votes = 1 + arrived.filter((vote) => vote.to === to).length;
      return votes > needed && entries.some(({ chip }) => cells.every((cell) => cell.chip !== chip));
    });
  };

  expect(stepsWhere(ticksIgnoredPromise)).toEqual([]);
});

test("a band beside highlighted votes counts the votes for that candidate", () => {
  const countsSomethingElse = (frame) => {
    const band = bandOf(frame);
    const isCounted = ({ to }) => !band.data && band.nodes.some((node) => `n${node}` === to);
    return band && !tickedVotes(frame).every(isCounted);
  };

  expect(stepsWhere(countsSomethingElse)).toEqual([]);
});

test("a step about synchronization has no band that still counts the election", () => {
  const countsElection = (frame) =>
    bandOf(frame)?.data === false && highlighted(frame).some(({ family }) => family === "synchronise");

  expect(stepsWhere(countsElection)).toEqual([]);
});

test("a step with messages in flight says what to look at", () => {
  const hasStrayMessages = (frame) => !hasSpotlight(frame) && frame.messages.some(({ routine }) => !routine);

  expect(stepsWhere(hasStrayMessages)).toEqual([]);
});
