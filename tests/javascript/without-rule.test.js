// When a lesson offers a run without a rule, that run must turn out differently, and the page must be able to
// say how.

import { expect, test } from "vitest";
import { open, playTo, scenarios } from "./engines.js";

const invitations = scenarios("www/lessons")
  .filter(({ text }) => /^invite .* without /m.test(text))
  .map(({ path, text }) => [/([\w-]+)\.scenario$/.exec(path)[1], text]);

test.each(invitations)("%s", async (_, text) => {
  const run = await open(text);
  playTo(run, ({ does }) => does === "without");
  run.proceed();
  playTo(run, () => false);
  const { harm, clients } = run.frame();
  const isWaiting = clients.some(({ ops }) => ops.some(({ endedAt }) => endedAt === null));
  if (harm || isWaiting) return; // the page describes these outcomes instead of the difference
  expect(run.difference("").text).toMatch(/ here, but .* in the story\.$/);
});
