import { expect, test, vi } from "vitest";
import { stubStorage } from "../../engine/testing/fake-storage.js";
import { deleteDraft, isUnsaved, newDraft, saveDraft, savedDrafts } from "./drafts.js";

const create = (source) => saveDraft(newDraft({ name: "Mine", source, stage: "elect" })).draft;
const listed = () => savedDrafts().map(({ name, source }) => `${name}: ${source}`);

test("editing the same example twice makes two drafts with different names", () => {
  stubStorage();
  saveDraft({ ...create("a"), source: "b" });
  create("c");
  expect(listed().sort()).toEqual(["Mine (2): c", "Mine: b"]);
});

test("two tabs that edit one draft both keep their work", () => {
  stubStorage();
  const opened = create("a");
  expect(saveDraft({ ...opened, source: "first tab" }).outcome).toBe("saved");
  const second = saveDraft({ ...opened, source: "second tab" });
  expect(second.outcome).toBe("forked");
  expect(saveDraft({ ...second.draft, source: "second tab, later" }).outcome).toBe("saved");
  expect(listed().sort()).toEqual(["Mine (2): second tab, later", "Mine: first tab"]);
});

test("a draft that doesn't fit stays available, and is saved once there is room", () => {
  const storage = stubStorage();
  const opened = create("a");
  storage.isFull = true;
  const { draft, outcome } = saveDraft({ ...opened, source: "b" });
  expect([outcome, isUnsaved(), listed()]).toEqual(["failed", true, ["Mine: b"]]);
  storage.isFull = false;
  expect(saveDraft({ ...draft, source: "c" }).outcome).toBe("saved");
  expect([isUnsaved(), listed()]).toEqual([false, ["Mine: c"]]);
});

test("persistent storage is requested once, when the first draft has been stored", () => {
  const persist = vi.fn(() => Promise.reject(new TypeError("storage is disabled")));
  vi.stubGlobal("navigator", { storage: { persist } });
  const storage = stubStorage();
  storage.isFull = true;
  deleteDraft(create("refused").id);
  expect(persist).not.toHaveBeenCalled();

  storage.isFull = false;
  saveDraft({ ...create("a"), source: "b" });
  create("c");
  expect(persist).toHaveBeenCalledOnce();
});

test("damaged and deleted drafts aren't listed", () => {
  const storage = stubStorage();
  deleteDraft(create("a").id);
  storage.setItem("consensus-playground.program.1", "{");
  storage.setItem("consensus-playground.program.2", '{"name":"No source"}');
  expect(listed()).toEqual([]);
});

test("a draft with an unknown stage keeps its program", () => {
  stubStorage().setItem("consensus-playground.program.1", '{"name":"Mine","source":"a","stage":"gone"}');
  expect(savedDrafts()).toMatchObject([{ source: "a", stage: "retries" }]);
});
