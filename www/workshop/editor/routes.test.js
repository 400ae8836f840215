import { readFileSync } from "node:fs";
import { beforeEach, expect, test } from "vitest";
import { stubStorage } from "../../engine/testing/fake-storage.js";
import { EXAMPLES } from "../program/examples.js";
import { encodeProgramLink } from "../program/link.js";
import { WORKSHOP } from "../program/workshop.js";
import { deleteDraft, isUnsaved, newDraft, saveDraft } from "./drafts.js";
import { memoryOf } from "./memory.js";
import { openingAt, solutionDraft } from "./routes.js";

const linkTo = (source) => encodeProgramLink({ source, stage: "elect", run: "", passed: null });
const save = (fields) => saveDraft(newDraft({ name: "Mine", stage: "elect", ...fields })).draft;

const PASS = { seed: 1, schedules: 500 };

/** Returns what a history entry holds for a draft. */
function remember(draft, found = {}) {
  const result = { passed: null, reported: null, failure: null, ...found };
  const view = { pane: "code", tab: "task", visited: null };
  return { workshop: structuredClone(memoryOf({ workbench: { draft, claim: null, result }, view }, "run")) };
}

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

test("an opened file and its pass come back as the user's own, although neither is stored", () => {
  const draft = newDraft({ name: "mine.js", source: "mine", stage: "elect" });
  const opening = openingAt(linkTo("mine"), remember(draft, { passed: PASS }));
  expect(opening).toMatchObject({ draft, claim: null, result: { passed: PASS } });
});

test("edits that are newer than the entry keep its run and its failure, but not its pass", () => {
  const draft = save({ source: "older" });
  const memory = remember(draft, { passed: PASS, failure: { link: "", isReplayed: false } });
  saveDraft({ ...draft, source: "newer" });
  expect(openingAt(linkTo("older"), memory)).toMatchObject({
    draft: { source: "newer" },
    start: { link: "run" },
    result: { passed: null, failure: { isReplayed: true } },
  });
});

test("edits that the browser refused to store come back from the entry, and are still unsaved", () => {
  const draft = save({ source: "stored" });
  const refused = { ...draft, source: "refused", savedAt: draft.savedAt + 1 };
  expect(openingAt("", remember(refused)).draft).toEqual(refused);
  expect(isUnsaved(refused)).toBe(true);
  deleteDraft(refused.id);
});

test("a deleted draft's entry still shows it as the user's, without saving it again", () => {
  const draft = save({ source: "mine" });
  deleteDraft(draft.id);
  expect(openingAt(linkTo("mine"), remember(draft)).draft).toEqual({ ...draft, id: "" });
});

test("an edited solution only takes over the workshop once it has gone on to another stage", () => {
  save({ source: "mine", isWorkshop: true });
  const edited = save({ ...solutionDraft("elect"), source: "edited" });
  expect(openingAt("workshop").draft.source).toBe("mine");
  saveDraft({ ...edited, stage: "replicate" });
  expect(openingAt("workshop").draft.source).toBe("edited");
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
