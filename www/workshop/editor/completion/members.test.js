import { expect, test } from "vitest";
import { EXAMPLES } from "../../program/examples.js";
import { membersAt } from "./members.js";

/** Returns the completions at the ¦ in a program. */
const optionsAt = (text) => membersAt(text.replace("¦", ""), text.indexOf("¦"));
const namesAt = (text) => optionsAt(text).map(({ label }) => label);

const RAFT = EXAMPLES[0].source;
const COMMAND = ["client", "seq", "op", "key", "value", "old"];

/** Returns the Raft example with some code typed on a new line, after the first line that contains `anchor`. */
function inRaft(anchor, typed) {
  const end = RAFT.indexOf("\n", RAFT.indexOf(anchor));
  return `${RAFT.slice(0, end)}\n${typed}${RAFT.slice(end)}`;
}

test.each([
  ["function countVotes", "disk.¦", ["term", "votedFor", "log"]],
  ["function countVotes", "disk.¦vo", ["term", "votedFor", "log"]],
  ["function countVotes", "disk.log.at(-1)?.¦", ["term", "command"]],
  ["function countVotes", "if (disk.log[1].command.¦", COMMAND],
  ["function countVotes", "sessions[me].¦", ["seq", "result"]],
  ["onRequest(", "command.¦", COMMAND],
  ['on("RequestVote"', "m.¦", ["term", "lastIndex", "lastTerm"]],
  ['on("AppendEntriesReply"', "m.¦", ["term", "success", "index"]],
  ["for (const entry of", "entry.¦", ["term", "command"]],
])("in Raft's %s, %s has exactly its fields", (anchor, typed, names) => {
  expect(namesAt(inRaft(anchor, typed))).toEqual(names);
});

test.each([
  ["others.¦", "filter"],
  ["let votes = []; votes.¦", "push"],
  ["servers.filter((name) => name.¦)", "startsWith"],
  ["const votes = new Set(); votes.¦", "has"],
  ["on('Ping', (m, from) => from.¦)", "slice"],
  ["Object.keys({}).¦", "length"],
  ["Math.¦", "min"],
  ["console.¦", "assert"],
])("%s offers %s", (text, name) => {
  expect(namesAt(text)).toContain(name);
});

test.each([
  ["a Map's values", "const m = new Map(); m.set(1, { a: 1 }); m.get(1).¦", ["a"]],
  ["a callback's results", "others.map((to) => ({ to })).find(Boolean).¦", ["to"]],
  ["a function that is declared later", "make().¦\nfunction make() { return { a: 1 }; }", ["a"]],
  ["a frozen enum", "const Role = Object.freeze({ A: 0, B: 1 }); Role.¦", ["A", "B"]],
  ["spreading", "const a = { x: 1 }; const b = { ...a, y: 2 }; b.¦", ["x", "y"]],
  ["destructuring", "const { a: [b] } = { a: [{ c: 1 }] }; b.¦", ["c"]],
  ["a field that is added later", "const a = {}; a.¦\nfunction f() { a.b = 1; }", ["b"]],
  ["the innermost variable", "const a = { x: 1 }; function f() { const a = { y: 1 }; a.¦ }", ["y"]],
  ["a variable that hides a built-in", "const Math = { a: 1 }; Math.¦", ["a"]],
  [
    "a kind in a constant",
    "const K = 'A'; send(me, K, { a: 1 }); send(me, 'B', { b: 1 }); on(K, (m) => m.¦)",
    ["a"],
  ],
  ["a named handler", "broadcast('A', { a: 1 }); on('A', handle); function handle(m) { m.¦ }", ["a"]],
  [
    "other uses, if nothing is sent yet",
    "on('A', (m) => { if (m.term) m.¦ }); on('B', (m) => m.b)",
    ["term"],
  ],
  ["nothing, for an unknown name", "mystery.¦", []],
])("members follow from %s", (_, text, names) => {
  expect(namesAt(text)).toEqual(names);
});

const CLASSES = `
class Log {
  entries = [];
  get last() { return this.entries.at(-1); }
  append(entry) { this.entries.push(entry); }
}
class Base { constructor(id) { this.id = id; } }
class Server extends Base {
  static count = 0;
  constructor() { super(me); this.log = new Log(); }
  onPing(message) { this.log.append({ term: 1 }); HERE }
}
const server = new Server();
broadcast("Ping", { round: 1 });
on("Ping", server.onPing.bind(server));`;

test.each([
  ["this.¦", ["id: string", "log: Log", "onPing(message)"]],
  ["this.log.¦", ["append(entry)", "entries: array", "last: object"]],
  ["server.log.last.¦", ["term: number"]],
  ["message.¦", ["round: number"]],
  ["Server.¦", ["count: number"]],
])("in a class, %s lists members with their types", (typed, expected) => {
  const options = optionsAt(CLASSES.replace("HERE", typed));
  expect(options.map(({ label, detail }) => label + detail).sort()).toEqual(expected);
});

test("a program that is cut off at any dot can be completed", () => {
  const dots = [...CLASSES.matchAll(/\./g)].map(({ index }) => index + 1);
  for (const dot of dots) expect(() => membersAt(CLASSES.slice(0, dot), dot)).not.toThrow();
});
