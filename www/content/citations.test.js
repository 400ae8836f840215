import { expect, test } from "vitest";
import rules from "../playground/course/rules.txt?raw";
import { partsOf } from "./citations.js";

/** Returns the citation with each link's address after its text. */
const linked = (source) =>
  partsOf(source)
    .map(({ text, address }) => (address ? `[${text}](${address})` : text))
    .join("");

test.each([
  ["Raft (extended version) §7; §5.3", "[Raft (extended version)](https://raft.github.io/raft.pdf) §7; §5.3"],
  [
    "Howard and Mortier, Paxos vs Raft",
    "Howard and Mortier, [Paxos vs Raft](https://arxiv.org/abs/2004.05074)",
  ],
  ["etcd issue 8501", "[etcd issue 8501](https://github.com/etcd-io/etcd/issues/8501)"],
  ["ZooKeeper, FileTxnLog", "ZooKeeper, FileTxnLog"],
])("“%s” keeps its text and links to its source", (source, expected) => {
  expect(linked(source)).toBe(expected);
});

test("every rule's reference is a link, unless it is to source code or a manual", () => {
  const references = rules.split("\n").flatMap((line) => line.split("\t")[4]?.split("; ") ?? []);
  const isExempt = (reference) =>
    /^(§|ZooKeeper(,|'s| Programmer)|Zab\.tla|MIT |hashicorp\/raft \(|$)/.test(reference);
  const isLinked = (reference) => partsOf(reference).some(({ address }) => address);
  expect(references.length).toBeGreaterThan(200);
  expect(references.filter((reference) => !isExempt(reference) && !isLinked(reference))).toEqual([]);
});
