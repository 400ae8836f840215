import { basename } from "node:path";
import { expect, test, vi } from "vitest";
import {
  claims,
  course,
  essentialLessons,
  isQuestion,
  movedLessons,
  unlisted,
} from "../../scripts/build/course.mjs";
import { listFiles } from "../../scripts/files.mjs";
import { endOfEssentials, lesson, lessonAfter, parseLessonAddress, START_TITLE } from "./scenarios.js";

test("every lesson is in the course once or is unlisted, and titles are unique", () => {
  const files = listFiles(new URL("../lessons", import.meta.url), ".scenario");
  const keys = files.map((file) => basename(file, ".scenario"));
  const listed = [...course(), unlisted()].flatMap(({ lessons }) => lessons);
  expect(listed.map(({ key }) => key).sort()).toEqual(keys.sort());
  expect(new Set(listed.map(({ title }) => title)).size).toBe(keys.length);
  for (const { key, minutes } of listed) expect(minutes, key).toBeLessThanOrEqual(6);
});

test("each chapter ends with a question that is answered on the stage and shows what would make a wrong answer right", async () => {
  const isPicture = (/** @type {string} */ text) =>
    /^(n\d|(Up to )?\w+=\w+|Raft|Multi-Paxos|ZAB)(:|$)/.test(text);
  for (const { key, lessons } of course()) {
    const questions = lessons.filter(isQuestion);
    if (["bugs-of-real-systems", "puzzles"].includes(key)) continue;
    expect(questions, key).toEqual([lessons.at(-1)]);
    const text = await lesson(questions[0].key);
    const answers = [...text.matchAll(/^ {2}answer "(.+?)" if (.*)$/gm)];
    expect(answers.filter(([, words]) => isPicture(words)).length, key).toBeGreaterThanOrEqual(2);
    if (!/^compare /m.test(text)) expect(answers.join(), key).toContain(" without ");
  }
});

test("the essential lessons lead from the first story to the Rules page", () => {
  const titles = new Map(course().flatMap(({ lessons }) => lessons.map(({ key, title }) => [key, title])));
  const names = essentialLessons().map(({ key }) => titles.get(key));
  const next = [START_TITLE, ...names].map((title) => lessonAfter(title ?? "").next?.title);
  expect(next).toEqual([...names, "Switch off any of Raft's rules"]);
  expect(lessonAfter("Who will lead?").next?.title).toBe("Rejoining after a partition");
  expect(lessonAfter("Somebody's own run").next).toBe(null);
});

test("every lesson but a puzzle ends by saying that it's complete", () => {
  for (const { key, lessons } of course())
    for (const { title } of lessons)
      expect(lessonAfter(title).ending.startsWith("Lesson complete"), title).toBe(key !== "puzzles");
});

test("the last essential lesson only says that they're all finished if the others are", () => {
  const keys = essentialLessons().map(({ key }) => key);
  const titles = new Map(course().flatMap(({ lessons }) => lessons.map(({ key, title }) => [key, title])));
  const endingAfter = (finished, key) => {
    const lessons = Object.fromEntries(finished.map((one) => [one, { step: 1, of: 1, isDone: true }]));
    vi.stubGlobal("localStorage", { getItem: () => JSON.stringify({ lessons }) });
    return endOfEssentials(titles.get(key));
  };

  expect(endingAfter(keys.slice(0, -1), keys.at(-1))).toContain("finished all");
  expect(endingAfter(keys.slice(1), keys.at(-1))).toContain("the last of");
  expect(endingAfter(keys, keys[0])).toBe("");
});

test("every puzzle has a hint", async () => {
  const puzzles = course().find(({ key }) => key === "puzzles")?.lessons ?? [];
  expect(puzzles).toHaveLength(12);
  for (const { key } of puzzles) expect(await lesson(key), key).toMatch(/^goal .*\n# hint: .*[.?]$/m);
});

test("every true-or-false claim has a verdict and a lesson step that demonstrates it", async () => {
  const all = claims();
  expect(all.length).toBeGreaterThanOrEqual(15);
  for (const { verdict, claim, answer, step } of all) {
    expect(["right", "loose", "wrong"], claim).toContain(verdict);
    expect(answer, claim).toMatch(/\.$/);
    const [key, number] = step.split("/");
    const steps = [...(await lesson(key)).matchAll(/^(caption|ask|goal) /gm)];
    expect(Number(number), claim).toBeLessThanOrEqual(steps.length);
  }
});

test("a step cross-listed from another chapter mentions the report it's listed under", async () => {
  const steps = course().flatMap(({ elsewhere }) => elsewhere);
  expect(steps.length).toBeGreaterThan(0);
  for (const { step, report } of steps) {
    const [key, number] = step.split("/");
    const captions = (await lesson(key)).match(/^(caption|ask|goal) .*$/gm) ?? [];
    for (const word of report.match(/\w+(-\w+)?/g) ?? [])
      expect(captions[Number(number) - 1], step).toContain(word);
  }
});

test("a lesson's old key or title leads to its replacement", async () => {
  const keys = [...course(), unlisted()].flatMap(({ lessons }) => lessons.map(({ key }) => key));
  for (const [former, target] of Object.entries(movedLessons())) {
    expect(keys).not.toContain(former);
    expect(keys).toContain(target.split("/")[0]);
  }
  const same = { key: "a-single-server-is-a-single-point-of-failure", step: 3 };
  expect(await parseLessonAddress("one-server-is-no-service-when-it-dies/3")).toEqual(same);
  const another = { key: "the-lower-term-gives-way-when-a-cut-heals", step: 1 };
  expect(await parseLessonAddress("an-isolated-server-cannot-stop-a-majority/3")).toEqual(another);
  expect(lessonAfter("One server is no service when it dies").ending).toContain("single point of failure");
});

test("an address resolves to a lesson and step despite trailing punctuation", async () => {
  const key = "a-split-vote-elects-nobody";
  for (const [suffix, step] of Object.entries({
    "": 1,
    "/": 1,
    ".": 1,
    "/4": 4,
    "/4).": 4,
    "/1000": 1000,
    "/abc": Number.NaN,
  }))
    expect(await parseLessonAddress(key + suffix), suffix).toEqual({ key, step });
  for (const other of [`${key}%20`, `text=${key}/4`, "134reaoOMj3AnPN", "a-title.134reaoOMj3AnPN"])
    expect(await parseLessonAddress(other), other).toBe(null);
});

test("a mistyped lesson name gets a suggestion", async () => {
  for (const typo of ["a-split-vote-elect-nobody", "a-split-vote-elects", "a-spilt-vote-elects-no-body"]) {
    const named = await parseLessonAddress(typo);
    const meant = "there is no lesson with this name; did you mean “a-split-vote-elects-nobody”?";
    await expect(lesson(named.key), typo).rejects.toThrow(meant);
  }
  await expect(lesson("this-is-something-else")).rejects.toThrow(/^there is no lesson with this name$/);
});

test("an unlisted lesson opens at any step under its own name, and no lesson leads to it", async () => {
  const key = "two-leaders-at-once-are-legal-in-two-terms";
  expect(await parseLessonAddress(`${key}/10`)).toEqual({ key, step: 10 });
  expect(await lesson(key)).toContain('title "Two leaders in different terms"');

  for (const { title } of [course().at(-1).lessons.at(-1), ...unlisted().lessons])
    expect(lessonAfter(title).next.key, title).toBe("course");
});
