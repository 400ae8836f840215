import { readFileSync } from "node:fs";
import { beforeEach, expect, test } from "vitest";
import { stubStorage } from "../../engine/testing/fake-storage.js";
import { EXAMPLES } from "../program/examples.js";
import { encodeProgramLink } from "../program/link.js";
import { WORKSHOP } from "../program/workshop.js";
import { newDraft, saveDraft } from "./drafts.js";
import { openingAt } from "./routes.js";

const linkTo = (source) => encodeProgramLink({ source, stage: "elect", run: "", passed: null });
const save = (fields) => saveDraft(newDraft({ name: "Mine", stage: "elect", ...fields })).draft;

beforeEach(() => void stubStorage());

test("the page opens the last draft, or the first example", () => {
  expect(openingAt("").draft).toMatchObject({ id: "", source: EXAMPLES[0].source });
  const mine = save({ source: "mine" });
  expect(openingAt("").draft).toEqual(mine);
  expect(openingAt(`example/${EXAMPLES[0].key}`).draft.id).toBe("");
});

test("only a link to the user's own code or to an example is trusted", () => {
  save({ source: "mine" });
  save({ source: "edited but never run", isTrusted: false });
  const sources = ["mine", EXAMPLES[1].source, "theirs", "edited but never run"];
  expect(sources.map((source) => openingAt(linkTo(source)).draft.isTrusted)).toEqual([
    true,
    true,
    false,
    false,
  ]);
});

test("a link to an earlier edition of an example opens today's, without waiting for Run", () => {
  const link = readFileSync(
    new URL("../../../tests/data/frozen/programs/earlier-edition.txt", import.meta.url),
    "utf8",
  );
  expect(openingAt(link).draft).toMatchObject({
    source: EXAMPLES[1].source,
    example: "paxos",
    isTrusted: true,
  });
});

test("a reload shows the saved draft even if the address is a keystroke behind", () => {
  const { id } = save({ source: "newer" });
  expect(openingAt(linkTo("older"), id).draft).toMatchObject({ id, source: "newer" });
});

test("a workshop stage continues the user's file, or starts from the previous solution", () => {
  const address = `workshop/${WORKSHOP[2].stage}`;
  expect(openingAt(address).draft.source).toBe(WORKSHOP[1].solution);
  save({ source: "mine", isWorkshop: true });
  expect(openingAt(address).draft).toMatchObject({ source: "mine", stage: WORKSHOP[2].stage });
});

test("a damaged link and an unknown name are errors", () => {
  expect(() => openingAt(linkTo("theirs").slice(0, -9))).toThrow("truncated");
  expect(() => openingAt("example/none")).toThrow("no such example");
});
