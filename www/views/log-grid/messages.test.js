import { expect, test } from "vitest";
import { bundlesOf, MARGINS } from "./messages.js";

const info = { protocol: { support: "vote" } };
const nodes = ["n1", "n2", "n3"].map((name) => ({ name, term: "1", hue: 1 }));
const reply = (id, from, verdict) => ({
  id,
  kind: "Vote",
  family: "support",
  reply: true,
  from,
  to: "n1",
  verdict,
  routine: false,
});

/** A step that looks back at two replies, while another message is in flight. */
const frame = {
  nodes,
  messages: [{ id: 3, kind: "Append", from: "n2", to: "n3", routine: false }],
  pastMessages: [reply(1, "n2", "yes"), reply(2, "n3", "no")],
  looks: [1, 2].map((id) => ({ kind: "message", id })),
};

test("the replies that a step looks at come first with their discs, and other messages fade", () => {
  const [votes, other] = bundlesOf(frame, info, MARGINS.wide);
  expect(votes).toMatchObject({
    label: "votes",
    routes: [
      { from: 1, disc: "yes" },
      { from: 2, disc: "no" },
    ],
  });
  expect(other).toMatchObject({ label: "", look: expect.stringContaining("aside") });
});

test.each([MARGINS.narrow, 0])("a margin of %i only keeps what the step is about", (margin) => {
  expect(bundlesOf(frame, info, margin).map(({ routes }) => routes.map(({ disc }) => disc))).toEqual([
    ["yes", "no"],
  ]);
});
