// A fake comparison for tests: two protocols that share the same sample run, plus a story about them.

import { sampleRun } from "./sample-run.js";

const run = sampleRun();

export const info = run.info();

export const window = run.window(0, 2_000_000, 20_000, "time");

export const gap = { lost: 500_000, again: 900_000, answer: 1_100_000 };

export const comparison = {
  title: "",
  until: 2_000_000,
  openAt: null,
  passed: 0,
  story: { steps: [], lines: 0, endsAt: 0 },
  sentence: "",
  terms: "",
  sides: ["One", "Other"].map((name) => ({ key: name, name, gaps: [gap], without: 400_000, lacks: [] })),
  faults: [
    { at: 500_000, text: "hold messages *", words: "hold messages *", info: { effect: "control" } },
    {
      at: 500_000,
      text: "crash leader",
      words: "crash the leader",
      info: { kind: "crash", effect: "fault" },
    },
    {
      at: 1_500_000,
      text: "restart last-crashed",
      words: "restart last-crashed",
      info: { effect: "maintenance" },
    },
  ],
  difference: { at: 1_000_000, text: "" },
  counters: [],
  words: [],
};

const ANSWERS = ["A", "B"].map((text) => ({ text, place: null, without: [] }));

/**
 * @param {number} line
 * @param {string} kind
 * @param {number} at
 * @param {object} [more]
 */
const step = (line, kind, at, more) => ({
  line,
  kind,
  text: `${kind} ${line}`,
  at,
  answers: [],
  decided: null,
  looks: [],
  spotlights: [],
  ...more,
});

export const script = {
  steps: [
    step(0, "caption", 0),
    step(2, "caption", 300, { spotlights: [{ looks: [{ kind: "place", place: "n1" }] }, { looks: [] }] }),
    step(3, "stop", 300),
    step(4, "ask", 300, { answers: ANSWERS, decided: { line: 6, right: 1 } }),
    step(6, "caption", 800),
    step(7, "invite", 800),
    step(9, "caption", 900),
  ],
  lines: 10,
  endsAt: 900,
};
