import { expect, test } from "vitest";
import { course } from "../../../scripts/build/course.mjs";
import { Run } from "../../../tests/javascript/engines.js";
import { challengeLinkOf, linkOf } from "../../content/game-link.js";
import { Connection } from "../../engine/connection.js";
import { RunTable } from "../../engine/run-table.js";
import { repaired } from "./open-link.js";

const connection = new Connection(() => new RunTable(Run));
const run = Run.fromText('consensus 1\ntitle "Plan B"\nprotocol raft\n').toLink(false);

test("the links that the page writes are the same with or without repair", async () => {
  const lessons = course().flatMap(({ lessons }) => lessons.flatMap(({ key }) => [key, `${key}/12`]));
  const games = ["build-raft", challengeLinkOf("build-raft"), linkOf("build-paxos", ["2", "13", ""])];
  for (const link of [...lessons, ...games, run, "plan", "plan/etcd/paris=3/timeout=1.5s", "text2=a%20b"]) {
    expect(Run.repairLink(link)).toBe(link);
    expect(await repaired(connection, link)).toBe(link);
  }
});

test.each([
  ["build-paxos-3%3D2.3.2%3E", "build-paxos-3=2.3.2"],
  ["build-paxos-3", "build-paxos-3="],
  ["Make-n3-lead%2F2).", "make-n3-lead/2"],
  ["plan%2Fetcd%2Fparis%3D3", "plan/etcd/paris=3"],
  [`${run}?fbclid=a`, run],
])("%s is repaired", async (pasted, link) => {
  expect(await repaired(connection, pasted)).toBe(link);
});

test("a game from the next edition is rejected", async () => {
  const next = linkOf("build-paxos", ["2", ""]).replace(/\d+(?==)/, (edition) => Number(edition) + 1);
  await expect(repaired(connection, next)).rejects.toThrow("made by a newer version");
});
