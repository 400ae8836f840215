import { expect, test } from "vitest";
import { momentOf, openRun } from "../../../../scripts/picture/draw.mjs";
import { latenessNote } from "./late.js";
import { titleSentence, transcript } from "./transcript.js";

const BROKEN = `consensus 1
protocol raft
without one-vote-per-term
hold timers
fire n1 election
fire n3 election
deliver RequestVote n1->n2
deliver RequestVote n3->n2
deliver RequestVoteReply n2->n1
deliver RequestVoteReply n2->n3
`;

/** Returns the transcript of a scenario that has run to its end. */
async function written(text, form, words = {}, oncut = undefined) {
  const run = await openRun({ text });
  const { frame } = momentOf(run);
  const ask = async (calls) => calls.map(([method, args = []]) => run[method](...args));
  return { text: await transcript(ask, form, { address: "", finding: "", ...words }, oncut), frame };
}

test("a list of events that is cut at the limit says so, in its text and to the caller", async () => {
  const long = "consensus 1\nprotocol raft\nservers 9\nrun 125s\n";
  const notes = [];
  const json = await written(long, "jsonl", {}, (note) => notes.push(note));
  const [head, first] = json.text.split("\n", 2).map((line) => JSON.parse(line));
  expect([head.omitted, first.position]).toEqual([json.frame.position - 20_000, head.omitted + 1]);
  expect(notes).toEqual([expect.stringContaining("only has the last 20,000 of")]);

  expect((await written(long, "shiviz")).text.split("\n")[2]).toBe(notes[0]);
});

test("the Markdown has the finding, the steps, the disabled rules and a link that replays the run", async () => {
  const { text } = await written(BROKEN, "markdown", { address: "https://playground.example/#x" });
  expect(text).toMatch(/^\*\*Election Safety is violated: .*\*\*\n/);
  expect(text).toContain("Off in this run: `one-vote-per-term`");
  expect(text).toContain("  n1->>n2: RequestVote term 1\n");
  expect(text).toContain("[Open this run](<https://playground.example/#x>)");
  const [, link] = /consensus run "(.+)" --trace\n```\n$/.exec(text);
  expect((await openRun({ link })).info().protocol.key).toBe("raft");
});

test("user-supplied text is never interpreted as Markdown", async () => {
  const scenario = 'consensus 1\ntitle "<img> *a* `b`?"\nprotocol raft\nuntil leader within 2s\n';
  const { text } = await written(scenario, "markdown", { finding: "[x](y) <b>" });
  expect(text).toMatch(/^\*\*\\\[x\\\]\(y\) \\<b\\>\*\*/);
  expect(text).toContain("\\<img\\> \\*a\\* \\`b\\`? Raft, 3 servers.");
});

test("a diagram is valid Mermaid, and starts at the beginning", async () => {
  for (const [protocol, lines] of [
    ["raft", 'partition n1 | n2 n3\nrun 2s\nheal\nsubmit c1 set x="a;b#<i>"\nrun 1s\ncrash leader\nrun 3s\n'],
    ["zab", "crash leader\nrun 3s\n"],
    ["multi-paxos", "submit c1 set x=1\ncrash n2\nrun 3s\n"],
  ]) {
    const scenario = `consensus 1\nprotocol ${protocol}\nuntil leader within 5s\n${lines}`;
    const [first, ...rest] = (await written(scenario, "mermaid")).text.trimEnd().split("\n");
    expect(first).toBe("sequenceDiagram");
    const place = "[nc]\\d+";
    const text = '(?:[^#;<>&%$`"\\\\{}]|#\\d+;|<br/>)+';
    const known = new RegExp(
      `^  (?:participant ${place}|Note over ${place}(?:,${place})?: ${text}|${place}--?(?:>>|x|\\))${place}: ${text})$`,
    );
    for (const line of rest) expect(line, protocol).toMatch(known);
    expect(rest.join(), protocol).not.toContain("earlier events");
  }
});

test("an overtaken message shows its term and when it was sent", async () => {
  const scenario = `consensus 1
protocol raft
hold timers
fire n1 election
fire n1 election
deliver RequestVote n1->n2#2
deliver RequestVote n1->n2
`;
  const arrows = ["RequestVote term 2", "RequestVote term 1 (sent 3 events earlier)"];
  const lines = arrows.map((arrow) => `  n1->>n2: ${arrow}\n`).join("");
  for (const form of ["mermaid", "markdown"])
    expect((await written(scenario, form)).text, form).toContain(lines);
  const { text } = await written(scenario, "text");
  expect(text).toMatch(/^event 6 {2}n1 -> n2 {4}RequestVote term 1 \(sent 3 events earlier\)$/m);
});

test("only delayed messages say when they were sent", async () => {
  const scenario = `consensus 1
protocol multi-paxos
until leader within 2s
submit c1 -> leader set x=1
until leader.last == 1 within 1s
delay Accept leader->n3 by 300ms
run 1s
`;
  const { text } = await written(scenario, "text");
  const late = text.match(/^.*sent .* earlier.*$/gm);
  expect(late).toEqual([expect.stringMatching(/Accept [\d.]+ slot 1 \[x=1\] \(sent 3\d\d ms earlier\)$/)]);
});

test("a message isn't late while its link's jitter explains the delay", () => {
  const links = [{ ends: [], network: { most: 20_000, jitter: 5_000 } }];
  const noteAfter = (took) =>
    latenessNote({ from: "n1", to: "n2" }, { end: 9, took, since: "25 ms" }, [], links);

  expect(noteAfter(25_000)).toBe("");
  expect(noteAfter(25_001)).toBe("sent 25 ms earlier");
});

test("every event is a line of JSON, and every received message was sent earlier", async () => {
  const scenario = "consensus 1\nprotocol raft\nuntil leader within 2s\ncrash leader\nrun 2s\n";
  const { text, frame } = await written(scenario, "jsonl");
  const [head, ...events] = text
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line));
  expect([head.protocol, events.length]).toEqual(["raft", frame.position]);
  const sent = new Set();
  for (const [n, { position, received, sent: left = [] }] of events.entries()) {
    expect(position).toBe(n + 1);
    if (received) expect(sent).toContain(received.id);
    for (const { id } of left) sent.add(id);
  }
  expect(events.flatMap(({ lost = [] }) => lost.map(({ why }) => why))).toContain("the receiver is down");
  expect(events.at(-1).at).toBeGreaterThan(1_900_000);
});

test("the vector clocks are valid for ShiViz", async () => {
  const scenario = "consensus 1\nprotocol zab\nuntil leader within 5s\nsubmit c1 set x=1\nrun 1s\n";
  const lines = (await written(scenario, "shiviz")).text.trimEnd().split("\n").slice(2);
  const last = {};
  for (let n = 0; n < lines.length; n += 2) {
    const [, place, text] = /^(\S+) (\{.*\})$/.exec(lines[n + 1]);
    const clock = JSON.parse(text);
    last[place] = (last[place] ?? 0) + 1;
    expect(clock[place]).toBe(last[place]);
    for (const [other, count] of Object.entries(clock)) expect(last[other]).toBeGreaterThanOrEqual(count);
  }
  expect(Object.keys(last).length).toBeGreaterThanOrEqual(4);
});

test.each(["raft", "paxos", "multi-paxos", "zab"])(
  "%s's ShiViz log credits each message to its sender",
  async (protocol) => {
    const script = "run 1s\nsubmit c1 set x=1\ncrash n2\npartition n3\nrun 1s\nrestart n2\nheal\nrun 1s\n";
    const scenario = `consensus 1\nprotocol ${protocol}\n${script}`;
    const log = (await written(scenario, "shiviz")).text;
    const clocks = [...log.matchAll(/^(\S+) (\{.*\})$/gm)].map(([, place, json]) => ({
      place,
      clock: JSON.parse(json),
    }));
    const events = (await written(scenario, "jsonl")).text
      .trimEnd()
      .split("\n")
      .map((line) => JSON.parse(line));

    // A server has an entry for each of its events, and for each message that it sent during someone else's.
    const counts = {};
    const count = (place) => {
      counts[place] = (counts[place] ?? 0) + 1;
      return counts[place];
    };
    const sentAt = new Map();
    for (const { place, received, lost, sent = [] } of events) {
      const n = place && !lost ? count(place) : 0;
      if (received && n) {
        const { clock } = clocks.find((entry) => entry.place === place && entry.clock[place] === n);
        expect(clock[received.from], JSON.stringify(received)).toBeGreaterThanOrEqual(
          sentAt.get(received.id),
        );
      }
      for (const { id, from } of sent) sentAt.set(id, n && from === place ? n : count(from));
    }
    expect(sentAt.size).toBeGreaterThan(5);
  },
);

test("a message that is stalled at a cut is waiting, rather than lost or in flight", async () => {
  const cut =
    "consensus 1\nprotocol zab\nrun 1s\npartition leader c1\nsubmit c1 -> leader set x=1\nrun 100ms\n";
  expect((await written(cut, "mermaid")).text).toMatch(/PROPOSAL.*\(waiting at the cut/);
});

test("plain text shows each message's sender and receiver", async () => {
  const { text } = await written(BROKEN, "text");
  expect(text).toMatch(/^ *event \d+ {2}n1 -> n2 {4}RequestVote term 1$/m);
});

test("a transcript skips routine events and keeps all the author's captions", async () => {
  const scenario = `consensus 1
protocol raft
until leader within 2s
caption "{leader} leads."
run 2s
caption "Nothing happened for two seconds."
submit c1 set x=1
run 300ms
cut leader <-> follower.1
run 150ms
`;
  const { text } = await written(scenario, "text");
  expect(text).not.toContain("heartbeat timer");
  const said = ["n2 leads.", "Nothing happened for two seconds.", "cut n1↔n2"];
  const places = said.map((words) => text.indexOf(`              ${words}`));
  expect(places).toEqual([...places].sort((a, b) => a - b));
  expect(places[0]).toBeGreaterThan(text.indexOf("leader, term 1"));
  const long = scenario + "submit c1 set x=2\nrun 300ms\n".repeat(8);
  expect((await written(long, "text")).text).toMatch(/leader, term 1.* n2 leads\./s);
});

test("Mermaid has the diagram's notes, values and verdicts, and leaves the captions to the Markdown", async () => {
  const scenario = `${BROKEN.replace(/without.*\n/, "")}caption "n1 leads."\nsubmit c1 -> n1 set x=1\ndeliver all\n`;
  const { text } = await written(scenario, "mermaid");
  expect(text).toContain("n2-->>n1: ✓ vote\n  Note over n1: leader, term 1\n  n2-->>n3: ✗ no vote\n");
  expect(text).toContain("n1->>n2: AppendEntries indexes 1–2 [no-op] [x=1]\n");
  expect((await written(scenario, "markdown")).text).toContain("```\n\n1. n1 leads.\n");
});

test("a title only gets a full stop if it has no punctuation of its own, in any script", () => {
  expect(["A split", "谁会当选？"].map(titleSentence)).toEqual(["A split. ", "谁会当选？ "]);
});
