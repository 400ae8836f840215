// Steps through the sandbox's ordinary run (elect, write, partition, write on both sides, heal), and shares it.

import { expect, test } from "vitest";
import { DirectEngine } from "../../www/engine/direct.js";
import { leadersOf } from "../../www/engine/leaders.js";
import { clientFor, leaderMinority } from "../../www/playground/sandbox/partitions.js";
import { withEventMarked } from "../../www/playground/sandbox/step-event.js";
import { Draft } from "../../www/playground/share/story/draft.js";
import { transcript } from "../../www/playground/share/transcript/transcript.js";
import { plainText } from "../../www/views/player/commands.js";
import { withoutRoutine } from "../../www/views/stage/quiet.js";
import { playTo, Run, toScriptEnd } from "./engines.js";
import { freshText } from "./sources.js";

const MAX_PRESSES = 300;

function ordinaryRun(protocol, servers = 5) {
  const run = Run.fromText(freshText(protocol, servers));
  const cards = [];
  const leader = () => leadersOf(run.frame())[0]?.name;
  const write = (to, value) => run.submit(clientFor(run.frame(), to), to, `set x=${value}`);
  const stepUntil = (isDone) => {
    const before = cards.length;
    do {
      run.skipBroadcast(true);
      cards.push(run.broadcastCard(run.frame().position));
    } while (!isDone() && cards.length < MAX_PRESSES);
    return cards.length - before;
  };
  const settle = () => stepUntil(() => /(heartbeat|ping) timer/.test(cards.at(-1).title));

  settle();
  const first = leader();
  write(first, 1);
  const pressesPerWrite = settle();

  run.partition([leaderMinority(run.frame())]);
  write(first, 2);
  stepUntil(() => ![first, undefined].includes(leader()));
  settle();
  write(leader(), 3);
  settle();

  run.heal();
  settle();
  return { run, cards, pressesPerWrite };
}

async function storyOf(run) {
  const engine = new DirectEngine(Run);
  const draft = await Draft.propose(engine, run.toText(), run.frame());
  return { steps: draft.steps, story: Run.fromLink(Run.fromText(await draft.text(engine)).toLink(false)) };
}

function mermaidOf(run) {
  run.seek(toScriptEnd(run));
  const ask = async (calls) => calls.map(([method, args = []]) => run[method](...args));
  return transcript(ask, "mermaid", { address: "", finding: "" });
}

test.each([
  ["raft", 60],
  ["multi-paxos", 48],
  ["zab", 86],
])("%s takes at most %i presses", (protocol, limit) => {
  expect(ordinaryRun(protocol).cards.length).toBeLessThanOrEqual(limit);
});

test("a write to nine servers takes at most 12 presses", () => {
  expect(ordinaryRun("raft", 9).pressesPerWrite).toBeLessThanOrEqual(12);
});

test("a broadcast's picture has all of its arrows", () => {
  const { run, cards } = ordinaryRun("raft");
  run.seek(cards[1].position);
  const { pastMessages } = withEventMarked(run.frame(), cards[1]);
  expect(pastMessages.map(({ to }) => to).sort()).toEqual(["n1", "n2", "n3", "n4"]);
});

test("the headline names a split vote while the old leader is stranded", () => {
  const { run } = ordinaryRun("raft");
  run.seek(run.feed(0, 200).events.find(({ kind }) => kind === "split-vote").position);
  expect(plainText(run.feed(0, 0).headline.body)).toContain(
    "The vote for term 2 is split between n1, n2 and n3.",
  );
});

test("a caption leads with the outcome of a command", async () => {
  const { steps } = await storyOf(ordinaryRun("raft").run);
  expect(steps[1].caption).toBe(
    "n5 commits x=1 at index 2, acknowledged by 3 of 5. c1 had submitted x=1 to n5.",
  );
});

test("a fault's step shows the message that it names", async () => {
  const run = Run.fromText("consensus 1\nprotocol raft\nfire n1 election\ndrop RequestVote n1->n2\n");
  run.seek(toScriptEnd(run));
  const { steps } = await storyOf(run);
  expect(steps.at(-1).looks).toEqual([{ message: ["RequestVote", "n1", "n2"] }]);
});

test("a heal doesn't show the messages that the partition has doomed", async () => {
  const run = Run.fromText(
    "consensus 1\nprotocol raft\nfire n1 election\nrun 1s\npartition n3\nfire n3 election\nheal\n",
  );
  run.seek(toScriptEnd(run));
  const { story } = await storyOf(run);
  story.seekLine(story.info().story.find(({ text }) => text?.includes("healed")).line);
  playTo(story, () => true);

  const frame = story.frame();
  expect(frame.messages.some(({ lost }) => lost)).toBe(true);
  expect(withoutRoutine(frame, "").messages).toEqual([]);
});

test.each(["raft", "multi-paxos", "zab"])(
  "%s's Mermaid text is whole, without the retries",
  async (protocol) => {
    const text = await mermaidOf((await storyOf(ordinaryRun(protocol).run)).story);
    expect(text).toMatch(/x=1.*partition.*x=2.*x=3.*heals/s);
    expect(text).not.toContain("earlier events");
    expect(text.match(/n5-xn1: .*x=2/g)?.length ?? 0).toBeLessThanOrEqual(1);
  },
);

test("only a run that is too long for Mermaid loses its beginning", async () => {
  const writes = 'submit c1 set x="style a:b;"\nrun 200ms\n'.repeat(200);
  const text = await mermaidOf(Run.fromText(`consensus 1\nprotocol raft\nservers 5\nrun 1s\n${writes}`));

  expect(text.length).toBeGreaterThan(49_800);
  expect(text.length).toBeLessThanOrEqual(50_000);
  expect(text.match(/earlier events\n/g)).toHaveLength(1);
  expect(text).toContain("style a#58;b#59;");
});

test.each(["raft", "multi-paxos", "zab"])(
  "in %s, a minority's retries don't lengthen the diagram",
  async (protocol) => {
    const [short, long] = await Promise.all(
      [4, 8].map((seconds) => {
        const script = `run 1s\npartition n4 n5 c1 c2\nsubmit c1 -> n5 set x=1\nsubmit c2 -> n5 set x=2\nrun ${seconds}s\n`;
        return mermaidOf(Run.fromText(`${freshText(protocol, 5)}\n${script}`));
      }),
    );
    expect(long).toBe(short);
  },
);
