import { expect, test } from "vitest";
import { checkHighlight, looksOf, withServerNames } from "./highlight.js";

const FRAME = { nodes: [{ name: "n1" }, { name: "n2" }], clients: [{ name: "c1" }] };

test("a target is a server, a client, one server's entry or an index in every log", () => {
  expect(looksOf("c1, n2.log[3] log[1]", FRAME)).toEqual([
    { kind: "place", place: "c1" },
    { kind: "place", place: "n2" },
    { kind: "entry", index: 3, place: "n2" },
    { kind: "entry", index: 1, place: null },
  ]);
});

test("a role stands for the server that has it", async () => {
  const serverOf = async (role) => ({
    name: { leader: "n2", "follower.1": "n1", "last-crashed": "n3" }[role],
  });
  expect(await withServerNames("leader,follower.1.log[2] last-crashed c1 leaders", serverOf)).toBe(
    "n2,n1.log[2] n3 c1 leaders",
  );
});

test.each([null, undefined, " "])("%j clears the highlight", (target) => {
  expect(looksOf(target, FRAME)).toBeNull();
});

test.each([
  ["n9", "This run doesn't have n9. It has n1, n2, c1."],
  ["n1.log[0]", "“n1.log[0]” can't be highlighted."],
  ["c1.log[1]", "“c1.log[1]” can't be highlighted."],
  [5, "takes a string"],
])("%j is rejected", (target, message) => {
  expect(() => looksOf(target, FRAME)).toThrow(message);
});

test("a given name stands for its server", async () => {
  const serverOf = async (name) => ({ name: name.replace("s", "n") });
  expect(await withServerNames("s1, s2.log[1] s10", serverOf, ["s1", "s2"])).toBe("n1, n2.log[1] s10");
});

test("a target only fails its check if no moment of the run could have it", async () => {
  const player = { frame: { ...FRAME, onStory: true }, info: { labels: ["Lima", "Oslo"] } };
  const live = { player, survey: null, live: { isPossible: true } };
  const story = { ...live, survey: { longest: 2 } };

  for (const targets of ["Oslo", "leader.log[2]", "follower.1, last-crashed"])
    await checkHighlight(targets, story);
  await checkHighlight("c2 log[9]", live);
  for (const target of ["n3", "Tokyo", "c2", "log[3]"])
    await expect(checkHighlight(target, story), target).rejects.toThrow();
});
