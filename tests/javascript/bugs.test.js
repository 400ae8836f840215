// Checks that each real-world bug is visible to clients: they get different responses with and without the
// rule.

import { expect, test } from "vitest";
import { open, playTo, scenarios } from "./engines.js";

/** Returns one line for each client operation and its outcome. */
function responses(run) {
  return run
    .clients()
    .flatMap(({ name, ops }) =>
      ops.map(({ text, outcome, reply }) => `${name} ${text}: ${outcome} ${reply}`),
    );
}

const bugs = scenarios("www/lessons/bugs-of-real-systems").map(({ path, text }) => [
  /([\w-]+)\.scenario$/.exec(path)[1],
  text,
]);

test.each(bugs)("%s", async (_name, text) => {
  const run = await open(text);
  playTo(run, ({ does }) => does === "without");
  run.proceed();
  playTo(run, () => false);
  const withoutRule = responses(run);
  run.toStory();
  playTo(run, () => false);
  const withRule = responses(run);
  const differs = withoutRule.filter(
    (words) => !withRule.includes(words) && /: (ok|failed|pending|unknown) /.test(words),
  );
  expect(differs, `${withRule.join("; ")} and ${withoutRule.join("; ")}`).not.toEqual([]);
});
