import { expect, test } from "vitest";
import { Run, toScriptEnd } from "../../../tests/javascript/engines.js";
import { NO_MENTIONS } from "./mentions.js";
import { gridOf, haveSameLogs } from "./model.js";
import { reserveFor } from "./reserve.js";
import { surveyOf } from "./survey.js";
import { namesWidth, sum } from "./widths.js";

const SIZE = 13;
const FOUR_KEYS = ["set name=alice", "set city=paris", "set email=a@b.com", "set x=1"];

const submit = (command) => `submit c1 -> leader ${command}\nrun 300ms`;

/** Plays some lines once there is a leader, and returns the last moment. */
function played(lines, settings = "protocol raft") {
  const run = Run.fromText(`consensus 1\n${settings}\nservers 3\nrun 2s\n${lines.join("\n")}\n`);
  run.seek(toScriptEnd(run));
  return { frame: run.frame(), info: run.info(), losses: new Map(), size: SIZE, footerSize: SIZE };
}

/** Returns the distinct stores in the state column, and the parts of the line below the grid. */
function stateOf(input) {
  const { columns, values, sideWidth, rows, stateLine } = gridOf(input);
  const widths = [...columns, ...values].map(({ width }) => width);
  expect(namesWidth(input) + sideWidth + sum(widths)).toBeLessThanOrEqual(input.width);
  return {
    column: [...new Set(rows.flatMap((row) => row.values))].sort(),
    line: stateLine.map(({ label, pairs }) => [label.replace(/n\d/g, "n"), ...pairs].join(" ")),
  };
}

test.each(["raft", "multi-paxos", "zab"])(
  "in %s, a read shows the old and the new value in full at every width, in a story too",
  (protocol) => {
    const key = "flags/new-checkout";
    const lines = [
      submit(`set ${key}=enabled`),
      "partition follower.1",
      submit(`cas ${key} enabled disabled`),
      submit(`get ${key}`),
    ];
    const moment = played(lines, `protocol ${protocol}`);
    const survey = surveyOf(moment.info, [moment.frame], [`It was ${key}=enabled.`]);

    for (let width = 240; width < 1000; width += 20) {
      const base = { ...moment, width };
      const story = { ...survey.steps[0], longest: survey.longest, reserve: reserveFor(survey, base) };
      for (const input of [base, { ...base, ...story }]) {
        const { column, line } = stateOf(input);
        const values = [...column, ...line].map((text) => text.split("=")[1]);
        expect(values, `at ${width}`).toEqual(["disabled", "enabled"]);
      }
    }
  },
);

test.each([
  [900, { column: ["city=paris email=a@b.com name=alice x=1"], line: [] }],
  [400, { column: [], line: ["state: city=paris email=a@b.com name=alice x=1"] }],
  [260, { column: [], line: ["state: email=a@b.com x=1 and 2 more"] }],
])("at a width of %i, the state is shown once, and says if it isn't whole", (width, shown) => {
  expect(stateOf({ ...played(FOUR_KEYS.map(submit)), width })).toEqual(shown);
});

test("the line names the servers that differ, and only what is different", () => {
  const before = ["set name=alice", "set city=paris"].map(submit);
  const after = ["set city=rome", "set plan=pro"].map(submit);
  expect(stateOf({ ...played([...before, "partition follower.1", ...after]), width: 400 }).line).toEqual([
    "state: city=rome name=alice plan=pro",
    "n differs: city=paris (plan missing)",
  ]);
});

test("a state that can't be compared with the other servers' is only called that server's", () => {
  const moment = { ...played(FOUR_KEYS.map(submit)), width: 400 };
  expect(stateOf({ ...moment, seenAs: "n2" }).line).toEqual([expect.stringMatching(/^n’s state: city/)]);

  // The frame only has the first keys of a large store.
  for (const node of moment.frame.nodes) node.hasMoreKeys = true;
  delete moment.frame.nodes.find(({ kind }) => kind !== "leading").store.x;
  expect(stateOf(moment).line).toEqual([expect.stringMatching(/^n’s state: .* and more$/)]);
});

test("a read that isn't logged still brings its key into view", () => {
  const [before, after] = [FOUR_KEYS, [...FOUR_KEYS, "get name"]].map((commands) =>
    played(commands.map(submit), "protocol raft\noption reads local"),
  );
  expect(stateOf({ ...after, width: 240 }).line[0]).toContain("name=alice");
  expect(haveSameLogs(before.frame, { ...before.frame, clients: after.frame.clients })).toBe(false);
});

test.each([
  ["services/payments/settlement/locks/nightly/holder", "worker-17"],
  ["x", "abcdefghij".repeat(6)],
])("one long command leaves room for the other entries and the state: %s", (key, value) => {
  const moment = played(["set x=1", "set x=2", `set ${key}=${value}`].map(submit));
  const mentions = { ...NO_MENTIONS, commands: [`${key}=${value}`] };

  for (let width = 420; width < 1000; width += 20) {
    const input = { ...moment, mentions, width };
    const texts = gridOf(input).rows[0].cells.map(({ text }) => text);
    expect(texts, `at ${width}`).toEqual(expect.arrayContaining(["x=1", "x=2"]));
    expect(Object.values(stateOf(input)).join(), `at ${width}`).toContain(value.slice(0, 3));
  }
});

test("a long key that every command repeats gives way to the other entries, and is whole in the state", () => {
  const commands = ["off", "on", "beta"].map((value) => `flags/checkout/new-cart=${value}`);
  const moment = played(commands.map((command) => submit(`set ${command}`)));
  const input = { ...moment, mentions: { ...NO_MENTIONS, commands: commands.slice(-1) }, width: 340 };

  const texts = gridOf(input).rows[0].cells.map(({ text }) => text);
  expect(texts).toEqual(expect.arrayContaining(["…=off", "…=on", "…=beta"]));
  expect(stateOf(input).line).toEqual([`state: ${commands[2]}`]);
});
