import { expect, test } from "vitest";
import { loadEngine } from "../../../scripts/build/engine.mjs";
import { DirectEngine } from "../../../www/engine/direct.js";
import { brokenRuleStory } from "../../../www/playground/share/story/broken-rule.js";

const { Author, Search, Run } = await loadEngine();
const KEY = "up-to-date-log";

/** Returns a scenario that fails without some rules. */
function searched(protocol, keys) {
  const search = Search.ofProtocol(protocol, keys, 3, 2000);
  while (search.advance(100_000));
  return search.view().found.text;
}

/** Returns a failing scenario's drafted story, with the frame at each step. */
async function drafted(scenario) {
  const text = await brokenRuleStory(new DirectEngine(Run), scenario);

  const run = Run.fromText(text);
  const { story, struck } = run.info();
  const steps = story.flatMap(({ kind, text: caption }, n) => {
    if (kind !== "caption") return [];
    run.seekLine(story[n + 1].line);
    return [{ caption, frame: run.frame(), applied: run.appliedRules(run.frame().position) }];
  });
  return { text, struck, steps };
}

test.each([
  ["raft", [KEY]],
  ["raft", [KEY, "one-vote-per-term"]],
  ["paxos", ["adopt-reported-value"]],
])(
  "a search of %s without %j is drafted as a story that shows the rule, the failure and the ending",
  async (protocol, keys) => {
    const { text, struck, steps } = await drafted(searched(protocol, keys));
    expect(Author.verify(text).remarks.filter(({ kind }) => kind !== "hint")).toEqual([]);
    expect(struck.lines.map(({ rule }) => rule).sort()).toEqual(keys.toSorted());
    expect(new Set(steps.map(({ caption }) => caption)).size).toBe(steps.length);

    const broken = steps.filter(({ frame }) => frame.off.length > 0);
    expect(broken.some(({ applied }) => applied.some(({ verdict }) => verdict === "overridden"))).toBe(true);
    expect(broken.at(-1).caption).toContain(broken.at(-1).frame.harm.harm);
    expect(steps.at(-1).frame).toMatchObject({ off: [], checks: { broken: [] } });
  },
);

test("a story doesn't blame an unsaved vote in a run without a crash", async () => {
  const schedule = `
fire n1 election
deliver RequestVote n1->n2
fire n2 election
deliver RequestVoteReply n2->n1
deliver AppendEntries n1->n3
deliver RequestVote n2->n3
deliver AppendEntriesReply n3->n1
deliver RequestVoteReply n3->n2
`;
  const captionsWithout = async (...keys) => {
    const off = keys.map((key) => `without ${key}\n`).join("");
    const { steps } = await drafted(`consensus 1\nprotocol raft\n${off}${schedule}`);
    return steps.map(({ caption }) => caption);
  };

  const captions = await captionsWithout("vote-survives-crash", KEY);
  expect(captions).toContainEqual(expect.stringMatching(/^n3 .* n2.* log/));
  expect(captions).toEqual(await captionsWithout(KEY));
});

test("a story that fails after a restart has a step for the crash", async () => {
  const { steps } = await drafted(searched("raft", ["vote-survives-crash"]));
  const firstDown = steps.find(({ frame }) => frame.nodes.some(({ up }) => !up));
  expect(firstDown.caption).toMatch(/^n\d crashes/);
});
