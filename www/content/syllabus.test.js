// Tests what a lecturer relies on when assigning the course: that it teaches the Raft paper's vocabulary, that
// students can search it, and that published lesson links keep working.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { course, essentialLessons, movedLessons, readingHtml } from "../../scripts/build/course.mjs";
import { PROGRAMS_CHAPTER } from "../workshop/editor/search-entries.js";
import { loadGlossary } from "./glossary.js";
import { findLesson, lesson, parseLessonAddress } from "./scenarios.js";

/** The terms used in Figures 2 and 3 of the Raft paper. */
const RAFT_TERMS = [
  ["follower", "candidate", "leader", "term", "election timeout", "heartbeat", "majority", "RPC"],
  ["log", "entry", "committed", "applied", "state machine"],
  ["persistent state", "volatile state", "stable storage"],
  ["currentTerm", "votedFor", "commitIndex", "lastApplied", "nextIndex", "matchIndex"],
  ["AppendEntries", "leaderId", "prevLogIndex", "prevLogTerm", "leaderCommit", "success"],
  ["RequestVote", "candidateId", "lastLogIndex", "lastLogTerm", "voteGranted"],
  ["Election Safety", "Leader Append-Only", "Log Matching", "Leader Completeness", "State Machine Safety"],
].flat();

const lessons = course().flatMap((chapter) => chapter.lessons);

/** The key and title of each lesson, as they were published. Lines are only ever added to this file. */
const published = readFileSync(new URL("../../tests/data/frozen/links/lessons.txt", import.meta.url), "utf8")
  .trimEnd()
  .split("\n")
  .map((line) => ({ key: line.slice(0, line.indexOf(" ")), title: line.slice(line.indexOf(" ") + 1) }));

test("the captions of the essential lessons use every term in Figures 2 and 3 of the Raft paper", async () => {
  const texts = await Promise.all(essentialLessons().map(({ key }) => lesson(key)));
  const captions = texts.flatMap((text) => text.match(/^caption .*$/gm) ?? []).join("\n");
  expect(RAFT_TERMS.filter((term) => !new RegExp(`\\b${term}\\b`).test(captions))).toEqual([]);
});

test("the glossary defines every term in Figures 2 and 3 of the Raft paper", async () => {
  const glossary = await loadGlossary("raft");
  expect(RAFT_TERMS.filter((term) => !glossary.has(term))).toEqual([]);
});

test("every reference in a chapter's reading is a link", () => {
  for (const { reading } of [...course(), PROGRAMS_CHAPTER])
    expect(readingHtml(reading).match(/<a href="https:/g), reading).toHaveLength(reading.split("; ").length);
  expect(readingHtml("Paxos Made Simple, §2")).toMatch(/title="Lamport, .*">Paxos Made Simple<\/a>, §2$/);
  expect(() => readingHtml("Raft paper, §7")).toThrow("has no paper for “Raft paper, §7”");
});

test("the rules cite papers by name, not by abbreviation", () => {
  const rules = readFileSync(new URL("../playground/course/rules.txt", import.meta.url), "utf8");
  expect(rules.match(/\b(PMS|PMMC|[A-Z]+'\d\d)\b/g)).toBe(null);
});

test("every lesson has search keywords", async () => {
  for (const { key } of lessons) expect(await lesson(key), key).toMatch(/^# keywords: \S.*, \S/m);
});

test("every published address and title leads to that lesson or its successor", async () => {
  expect(published.length).toBeGreaterThanOrEqual(108);
  const successors = movedLessons();
  for (const { key, title } of published) {
    const [current] = (successors[key] ?? key).split("/");
    expect((await parseLessonAddress(key))?.key, key).toBe(current);
    expect(findLesson({ title })?.key, title).toBe(current);
  }
});

test("every current title leads to its own lesson", () => {
  for (const { key, title } of lessons) expect(findLesson({ title })?.key, title).toBe(key);
});

test("the address of a merged lesson opens a step that exists", async () => {
  for (const [former, target] of Object.entries(movedLessons())) {
    const [key, step = 1] = target.split("/");
    const steps = (await lesson(key)).match(/^(caption|ask|goal) /gm) ?? [];
    expect(Number(step), former).toBeLessThanOrEqual(steps.length);
  }
});
