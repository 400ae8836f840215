import { expect, test } from "vitest";
import { searchable } from "../../../scripts/build/course.mjs";
import { courseIndex, SearchIndex } from "./search.js";

const lesson = (key, keywords, ...sentences) => ({
  kind: "lesson",
  key,
  name: key,
  note: "",
  keywords,
  sentences,
});
const index = new SearchIndex([
  lesson("one", ["leader election", "split vote"], "A server times out.", "It starts an election."),
  lesson("two", ["pre-vote", "partition"], "{leader} is cut off by a partition.", "The leader steps down."),
  lesson("three", ["ReadIndex", "linearizability"], "The leader has an entry.", "An election may follow."),
  lesson("four", ["log replication", "partition"], "Please release the timers."),
]);
const course = await courseIndex();
const keys = (query, from = index) => from.search(query).results.map(({ key }) => key);

test.each([
  ["a keyword outranks a mention", "leader election", ["one", "three"]],
  ["word order doesn't matter", "vote split", ["one"]],
  ["plurals match", "entries", ["three"]],
  ["prefixes match", "lineariz", ["three"]],
  ["other forms of a word match", "replicated", ["four"]],
  ["British spellings match", "linearisable", ["three"]],
  ["typos match", "replciation", ["four"]],
  ["a question works", "What is a split vote?", ["one"]],
])("%s", (_, query, expected) => {
  const found = keys(query);
  expect(found[0]).toBe(expected[0]);
  expect(expected).toEqual(expect.arrayContaining(found));
});

test("every spelling of a compound matches", () => {
  for (const query of ["PreVote", "prevote", "pre-vote", "pre vote", "pre_vote"])
    expect(keys(query), query).toEqual(["two"]);
  for (const query of ["readindex", "read index", "read-index"])
    expect(keys(query), query).toEqual(["three"]);
});

test("a query that only matches in part says so, and one that doesn't match has topics to suggest", () => {
  expect(index.search("kubernetes replication")).toMatchObject({
    isPartial: true,
    results: [{ key: "four" }],
  });
  for (const query of ["kubernetes", "(*", "the", "__proto__"]) expect(keys(query), query).toEqual([]);
  expect(index.topics(1)).toEqual(["partition"]);
});

test("the excerpt is the best matching sentence that has no placeholder", () => {
  const excerpt = (query) => index.search(query).results[0].excerpt;
  expect(excerpt("election")).toBe("It starts an election.");
  expect(excerpt("pre-vote")).toBe("The leader steps down.");
});

test("a lesson's keywords, sentences and settings are extracted from its file", () => {
  const text =
    'option pre-vote on\n# keywords: partition,  split brain,\ncaption "It says \\"no\\"." # "why"\n';
  expect(searchable(text)).toEqual({
    keywords: ["partition", "split brain"],
    sentences: ['It says "no".'],
    settings: ["pre-vote on"],
  });
});

test("the course's index covers the lessons, the glossary and the rules", () => {
  const kinds = course.search("PreVote").results.map(({ kind }) => kind);
  expect(new Set(kinds)).toEqual(new Set(["term", "lesson", "rule"]));
  expect(keys("Figure 8", course)).toContain("a-majority-is-not-enough-for-an-entry-of-an-older-term");
  expect(keys("one-vote-per-term", course)).toContain("rule/raft/one-vote-per-term");
  for (const topic of course.topics(8)) expect(keys(topic, course), topic).not.toEqual([]);
});

test.each([
  "partition",
  "split brain",
  "leader election",
  "stale read",
  "linearizability",
  "membership",
  "log compaction",
])("“%s” finds a lesson", (query) => {
  const { results, isPartial } = course.search(query);
  expect(isPartial).toBe(false);
  expect(results.map(({ kind }) => kind)).toContain("lesson");
});

test.each([
  ["total order broadcast", "the-consensus-problem"],
  ["failure detector", "the-zab-paper-and-primary-order"],
  ["sequential consistency", "a-local-read-may-be-old-and-sync-makes-it-new"],
  ["ACK-E", "four-phases-lead-from-looking-to-serving"],
])("“%s” finds a definition and the lesson that shows it", (query, key) => {
  const { results } = course.search(query);
  expect(results.map(({ kind }) => kind)).toContain("term");
  expect(
    results
      .filter(({ kind }) => kind === "lesson")
      .slice(0, 2)
      .map((result) => result.key),
  ).toContain(key);
});

test.each(["raft vs paxos", "Paxos vs. Raft", "raft versus zab", "difference between Raft and Paxos"])(
  "“%s” finds the chapter that compares the protocols",
  (query) => {
    const { results, isPartial } = course.search(query);
    expect(isPartial).toBe(false);
    expect(results.find(({ kind }) => kind === "lesson")?.note).toMatch(/^Comparing the protocols/);
  },
);

test("an excerpt never gives away a puzzle's solution or the answer to a chapter's question", () => {
  const { items } = course;
  const puzzles = items.filter(({ note }) => note.startsWith("Puzzles"));
  expect(puzzles).not.toEqual([]);
  for (const { key, sentences } of puzzles) expect(sentences.join(), key).not.toContain("solution");
  const question = items.find(({ key }) => key === "who-will-lead");
  expect(question?.sentences.at(-1)).toBe("Who will lead term 1?");
});

test.each([
  ["byzantine", "lesson/pbft-lying-primary"],
  ["3f+1", "lesson/pbft-three-servers"],
  ["viewstamped", "lesson/viewstamped-view-change"],
  ["implement raft", "workshop/elect"],
])("“%s” leads to Write your own", (query, part) => {
  expect(keys(query, course)).toContain(part);
});

// These are shortened from questions on Stack Overflow and in issue trackers.
test.each([
  ["How does Figure 8's rule help?", "raft/commit-own-term-only"],
  ["Accepting without a Prepare?", "paxos/accepting-is-promising"],
  ["Do late replies spoil matchIndex?", "raft/count-what-was-sent"],
  ["When is votedFor cleared?", "raft/keep-vote-on-step-down"],
  ["Why a no-op?", "raft/no-op-at-term-start"],
  ["Must commitIndex be saved?", "raft/keep-higher-commit"],
  ["What stops an isolated server's term climbing?", "raft/ask-before-standing"],
  ["Why fill gaps with no-ops?", "multi-paxos/fill-holes"],
])("“%s” finds the question that answers it", (query, rule) => {
  const best = course.search(query).results.find(({ kind }) => kind === "rule");
  expect(best).toMatchObject({ key: `rule/${rule}`, name: expect.stringMatching(/\?$/) });
});

test("definitions come first, and then the kind of result with the best match", () => {
  const first = (query, count) => course.search(query).results.slice(0, count);
  const terms = first("matchIndex, commitIndex or lastApplied?", 3).map(({ name }) => name);
  expect(terms.sort()).toEqual(["commitIndex", "lastApplied", "matchIndex"]);

  expect(first("Do late replies spoil matchIndex?", 2)).toMatchObject([{ kind: "term" }, { kind: "rule" }]);
  expect(first("split vote", 2)).toMatchObject([{ kind: "term" }, { kind: "lesson" }]);
});
