import { expect, test } from "vitest";
import { sourceOf } from "../../scripts/picture/draw.mjs";
import { openingRun, recordedStory } from "../../www/content/rule-stories.js";
import { runOf } from "../../www/playground/embed/attributes.js";

const text = recordedStory("raft", "up-to-date-log");

test.each([
  ["rules/raft/up-to-date-log", { text }],
  ["rules/raft/up-to-date-log/3).", { text, step: 3 }],
  ["rules/raft/up-to-date-log/99", { text, step: 99 }],
  ["rules/raft/up-to-date-log/answer", { text, step: Infinity }],
  ["rules/multi-paxos", { text: openingRun("multi-paxos") }],
])("%s means the same in a figure and in a command", async (link, expected) => {
  expect(await runOf(link)).toEqual(expected);
  expect(sourceOf(`https://playground.example/#${link}`)).toEqual(expected);
});

test.each(["rules/raft/nonsense", "rules/raft/never-delete", "rules/nonsense", "rules/../starts/raft"])(
  "%s has no story",
  async (link) => {
    await expect(runOf(link)).rejects.toThrow("no rule has a story");
    expect(() => sourceOf(link)).toThrow("no rule has a story");
  },
);

test("a lesson's page means the same in a figure and in a command", async () => {
  const link = "https://playground.example/lessons/a-split-vote-elects-nobody?utm_source=mail#3.";
  expect(sourceOf(link)).toEqual(await runOf("a-split-vote-elects-nobody/3"));
});
