import { expect, test } from "vitest";
import { Run, toScriptEnd } from "../../../tests/javascript/engines.js";
import { NO_MENTIONS } from "./mentions.js";
import { gridOf, haveSameLogs } from "./model.js";
import { reserveFor } from "./reserve.js";
import { rowsOf } from "./rows.js";
import { statesOf } from "./states.js";
import { surveyOf } from "./survey.js";
import { namesWidth, sum } from "./widths.js";

const SIZE = 13;
const FOUR_KEYS = ["set name=alice", "set city=paris", "set email=a@b.com", "set x=1"];

const submit = (command) => `submit c1 -> leader ${command}\nrun 300ms`;

/** Plays some lines once there is a leader, and returns the last moment. */
function played(lines, settings = "protocol raft") {
  const run = Run.fromText(`consensus 1\n${settings}\nservers 3\nrun 2s\n${lines.join("\n")}\n`);
  run.seek(toScriptEnd(run));
  return { frame: run.frame(), info: run.info(), losses: new Map(), size: SIZE };
}

/** Returns the state column's title and its distinct labels. */
function columnOf(input) {
  const { columns, values, sideWidth, rows } = gridOf(input);
  const widths = [...columns, ...values].map(({ width }) => width);
  expect(namesWidth(input) + sideWidth + sum(widths)).toBeLessThanOrEqual(input.width);
  return { title: values[0]?.title, texts: [...new Set(rows.map((row) => row.values[0]?.text))].sort() };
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
        const values = columnOf(input).texts.map((text) => text?.replace(`${key}=`, ""));
        expect(values, `at ${width}`).toEqual(["disabled", "enabled"]);
      }
    }
  },
);

test("a key that leaves no room for the entries becomes the column's title", () => {
  const moment = played(["set locks/billing=worker-1", "get locks/billing"].map(submit));
  expect(columnOf({ ...moment, width: 300 })).toEqual({ title: "locks/billing", texts: ["worker-1"] });
});

test("four keys fold the entries, and the column says that it only shows one of them", () => {
  const moment = played(FOUR_KEYS.map(submit));
  expect(columnOf({ ...moment, width: 300 })).toEqual({ title: "1 of 4 keys", texts: ["x=1 …"] });
});

test("a read that isn't logged still brings its key into view", () => {
  const [before, after] = [FOUR_KEYS, [...FOUR_KEYS, "get name"]].map((commands) =>
    played(commands.map(submit), "protocol raft\noption reads local"),
  );
  expect(columnOf({ ...after, width: 300 }).texts).toEqual(["name=alice …"]);
  expect(haveSameLogs(before.frame, { ...before.frame, clients: after.frame.clients })).toBe(false);
});

test("after the key that was touched last come those that the servers disagree on", () => {
  const moment = played(["set a=0", "set balance=100", "set y=0"].map(submit));
  moment.frame.nodes[0].store = { a: "1", balance: "100", y: "0" };
  expect(statesOf(rowsOf(moment.frame, [], ""), moment.frame).keys).toEqual(["y", "a", "balance"]);
});

test.each([
  ["services/payments/settlement/locks/nightly/holder", "worker-17"],
  ["x", "abcdefghij".repeat(6)],
])("one long command leaves room for the other entries and the state: %s", (key, value) => {
  const moment = played(["set x=1", "set x=2", `set ${key}=${value}`].map(submit));
  const mentions = { ...NO_MENTIONS, commands: [`${key}=${value}`] };

  for (let width = 420; width < 1000; width += 20) {
    const { rows, values } = gridOf({ ...moment, mentions, width });
    expect(
      rows[0].cells.map(({ text }) => text),
      `at ${width}`,
    ).toEqual(expect.arrayContaining(["x=1", "x=2"]));
    expect(values, `at ${width}`).toHaveLength(1);
    expect(rows[0].values[0].text, `at ${width}`).toContain(value.slice(0, 3));
  }
});

test("a long key that every command repeats gives way to the other entries and the state", () => {
  const commands = ["off", "on", "beta"].map((value) => `flags/checkout/new-cart=${value}`);
  const moment = played(commands.map((command) => submit(`set ${command}`)));
  const { rows } = gridOf({
    ...moment,
    mentions: { ...NO_MENTIONS, commands: commands.slice(-1) },
    width: 420,
  });

  expect(rows[0].cells.map(({ text }) => text)).toEqual(expect.arrayContaining(["…=off", "…=on", "…=beta"]));
  expect(rows[0].values[0].text).toBe("beta");
});
