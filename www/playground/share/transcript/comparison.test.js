import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { loadEngine } from "../../../../scripts/build/engine.mjs";
import { comparisonTranscript } from "./comparison.js";

const LESSON = new URL(
  "../../../lessons/three-protocols/same-failure-three-protocols-the-entry-dies.scenario",
  import.meta.url,
);
const WORDS = {
  title: "The <b>",
  said: "Who *leads*?",
  address: "https://playground.example/#x",
  whole: "y",
};

async function written(form, at, scenario = readFileSync(LESSON, "utf8")) {
  const { Beside } = await loadEngine();
  const run = Beside.fromText(scenario);
  const { sides, until, story } = run.comparison();
  const parts = sides.map(({ name }, n) => ({
    name,
    info: run.info(n),
    window: run.window(n, 0, until, 20_000),
    history: run.diagramEvents(n, run.frame(n, at).position, 200),
    broken: run.frame(n, at).checks.broken,
  }));
  return comparisonTranscript(parts, form, { ...WORDS, captions: story.steps, at });
}

test("the Markdown shows what each protocol did up to the same instant, and nothing later", async () => {
  const text = await written("markdown", 1_000_000);
  expect(text).toMatch(
    /^\*\*Who \\\*leads\\\*\?\*\*\n\nThe \\<b\\>\. Raft, Multi-Paxos, ZAB, 5 servers each/,
  );
  expect(text.match(/^### .+$/gm)).toEqual(["### Raft", "### Multi-Paxos", "### ZAB"]);
  expect(text.match(/^sequenceDiagram$/gm)).toHaveLength(3);
  expect(text.match(/n\d: crashes$/gm)).toHaveLength(6);
  expect(text).not.toContain("restarts");
  expect(text.match(/^\d\. The leader crashes/gm)).toHaveLength(1); // the author's caption
  expect(await written("markdown", 2_600_000)).toContain("restarts");
  expect(text).toMatch(/\(<https:\/\/playground\.example\/#x>\)\n\n```sh\nconsensus compare "y"\n```\n$/);
});

test("plain text reports a lost message without inventing a reason", async () => {
  const text = await written("text", 1_300_000);
  expect(text).toMatch(/ ms {2}n\d -x n\d .+ \(lost\)$/m);
  expect(text).toMatch(/^ZAB$/m);
});

test("only delayed messages say when they were sent", async () => {
  const runs = (network) => `consensus 1\nprotocol raft\n${network}beside zab\nrun 2s\n`;
  const reordered = await written("text", 1_500_000, runs("network reorder 30%\n"));
  expect(reordered).toMatch(/ n\d -> n\d .+ \(sent [\d.]+ ms earlier\)$/m);
  expect(await written("text", 1_500_000, runs(""))).not.toContain("sent ");
});

test("reports every action on a server", async () => {
  const done =
    "run 100ms\npause n2\nrun 100ms\nresume n2\nrun 100ms\ncrash n3\nrun 100ms\nrestart n3\nrun 100ms\n";
  const text = await written("text", 500_000, `consensus 1\nprotocol raft\ncompare zab\n${done}`);
  for (const expected of ["n2 pauses", "n2 resumes", "n3 crashes", "n3 restarts"])
    expect(text.replace(/ +/g, " ").split(expected), expected).toHaveLength(3);
});
