import { expect, test } from "vitest";
import { textWidth } from "../draw/labels.js";
import { shownParts } from "./commands.js";
import { fitCommands } from "./fit-commands.js";

/** Returns the labels of some commands in a sentence that has a few other words. */
function labelsOf(commands, width, others = []) {
  const parts = commands.flatMap((text) => [
    { kind: "entry", text, state: null },
    { kind: "plain", text: " survived. " },
  ]);
  const fitted = fitCommands(parts, { width, lines: 1 }, () => others);
  return fitted.filter(({ kind }) => kind === "entry").map(({ text }) => text);
}

/** Each key takes one word from each list. No word is part of another, so a label's words show which it has kept. */
const SCHEMAS = [
  "/registry|pods leases|production staging|web-1 web-2 web-3 cache|status spec|phase ready",
  "accounts|tenant-1 tenant-2 tenant-3|customers vendors|alice bobby carol|balance limit",
  "inventory|europe america|north south|warehouses|ghent turin porto|remaining reserved",
  "заказы|север запад|склад|1041 1042 1043|полка|статус вес",
].map((schema) => schema.split("|").map((words) => words.split(" ")));
const VALUES = ["1", "100", "Running", "worker-17", "10.0.3.12:2379", "3f2b8c1e-7a4d-4e0b-9c55-d1f0a6b7e812"];

/** Returns two to six writes whose keys differ in one to three places. */
function someWrites(below) {
  const pick = (choices) => choices[below(choices.length)];
  const [schema, separator, count] = [pick(SCHEMAS), pick(["/", "/", ":", "."]), 2 + below(5)];
  const variable = [...schema.keys()].filter((n) => schema[n].length > 1);
  const places = Array.from({ length: 1 + below(3) }, () => pick(variable));
  const values = [pick(VALUES), pick(VALUES)];

  const writes = new Map();
  for (let tries = 0; writes.size < 2 || (writes.size < count && tries < 20); tries += 1) {
    const words = schema.map((choices, n) => (places.includes(n) ? pick(choices) : choices[0]));
    const value = pick(values);
    writes.set(words.join(), { words, value, text: `${words.join(separator)}=${value}` });
  }
  return [...writes.values()];
}

test("commands are whole if they fit, and are otherwise cut alike, keeping what tells them apart", () => {
  let state = 11;
  const below = (limit) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % limit;
  };

  let shortened = 0;
  for (let round = 0; round < 500; round += 1) {
    const writes = someWrites(below);
    const texts = writes.map(({ text }) => text);
    const width = [14, 20, 35, 60, 250][below(5)];
    const labels = labelsOf(texts, width);
    const context = `${width} em: ${labels.join(" ")}`;

    if (texts.every((text) => textWidth(`${text} survived. `, 1) + 1 < width / texts.length))
      expect(labels, context).toEqual(texts);
    else if (labels[0].includes("…")) shortened += 1;

    const keys = labels.map((label) => label.slice(0, label.indexOf("=")));
    const kept = writes.map(({ words }, n) => [...words.keys()].filter((at) => keys[n].includes(words[at])));
    for (const [n, { words, value }] of writes.entries()) {
      expect(labels[n].endsWith(`=${value}`), context).toBe(true);
      expect(kept[n], context).toEqual(kept[0]);

      const leftOver = kept[n].reduce((key, at) => key.replace(words[at], ""), keys[n]);
      expect(leftOver, `no word is cut in ${context}`).toMatch(/^[…/:.]*$/);
      for (const other of writes.slice(0, n))
        expect(
          kept[n].some((at) => words[at] !== other.words[at]),
          context,
        ).toBe(true);
    }
  }
  expect(shortened).toBeGreaterThan(250);
});

const balanceOf = (tenant, name) => `accounts/tenant-${tenant}/customers/${name}/balance=100`;

test("a key has the same short form whatever the room, and whichever of the run's keys the sentence has", () => {
  const [alice, bobby, third] = [balanceOf(1, "alice"), balanceOf(1, "bobby"), balanceOf(2, "alice")];
  expect(labelsOf([alice, bobby], 9, [third])).toEqual([
    "…/tenant-1/…/alice/…=100",
    "…/tenant-1/…/bobby/…=100",
  ]);
  expect(labelsOf([alice], 21, [bobby, third])).toEqual(["…/tenant-1/…/alice/…=100"]);
});

test("a command is whole if its sentence has enough lines, even if it's wider than one of them", () => {
  const parts = [
    { kind: "entry", text: "flags/checkout/new-cart=on", state: null },
    { kind: "plain", text: " is committed." },
  ];
  const labelIn = (width, lines) => fitCommands(parts, { width, lines })[0].text;
  expect([labelIn(15, 1), labelIn(10, 2)]).toEqual(["…/new-cart=on", "…/new-cart=on"]);
  expect([labelIn(15, 2), labelIn(10, 3)]).toEqual([parts[0].text, parts[0].text]);
});

test("other operations keep their verb and their values", () => {
  const key = "/services/payments/locks/settlement/holder";
  expect(labelsOf([`cas ${key} none worker-7`, `get ${key}`], 14)).toEqual([
    "cas …/holder none worker-7",
    "get …/holder",
  ]);
});

test("a very long word or value is cut between letters, and the commands still differ", () => {
  for (const letter of ["a", "W", "ж", "名", "स्थि", "👩‍👩‍👧", "🇬🇧", "e\u0301"]) {
    const gap = letter.repeat(40);
    const keys = ["000", "001", "010", "100"].map((bits) => `${gap}${[...bits].join(gap)}${gap}=1`);
    const values = [0, 1, 2].map((n) => `x=${gap}${gap}${letter.repeat(n)}`);

    for (const commands of [keys.slice(0, 2), keys, values]) {
      const labels = labelsOf(commands, 14);
      expect(new Set(labels).size).toBe(commands.length);
      for (const label of labels) expect(label.replaceAll(letter, "")).toMatch(/^[x=\d]*…[x=…\d]*$/);
    }
  }
});

test("a caption is never shortened", () => {
  const command = balanceOf(1, "alice");
  const stateOf = Object.assign(() => null, { commands: () => [command] });
  expect(shownParts(`n1 has ${command}.`, stateOf, { width: 10, lines: 1 })[1].text).toBe(command);
});
