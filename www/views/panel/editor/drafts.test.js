import { afterEach, expect, test, vi } from "vitest";
import { stubStorage } from "../../../engine/testing/fake-storage.js";
import { discard, heldText, isUnsaved, keep, migrateDrafts, savedDrafts } from "./drafts.js";

const texts = () => savedDrafts().map(({ text }) => text);

/** Returns both storage areas, with a session that an earlier version of the editor has written to. */
function earlierSession() {
  const session = stubStorage();
  vi.stubGlobal("sessionStorage", session);
  session.setItem("consensus-playground.draft", "# edited\n");
  session.setItem("consensus-playground.draft.base", "# first\n");
  session.setItem("consensus-playground.draft.kept", '["# second\\n","# first\\n"]');
  session.setItem("consensus-playground.draft.file", "# first\n");
  return { session, local: stubStorage() };
}

afterEach(() => {
  for (const text of texts()) discard(text);
});

test("edits change one draft, and erasing its text removes it", () => {
  stubStorage();
  keep("a");
  keep("ab", ["a"]);
  keep("ab");
  expect(texts()).toEqual(["ab"]);

  keep("", ["ab"]);
  expect(texts()).toEqual([]);
});

test("two tabs that edit one text both keep their work", () => {
  stubStorage();
  keep("a");
  keep("first tab", ["a"]);
  keep("second tab", ["a"]);
  expect(texts().sort()).toEqual(["first tab", "second tab"]);
});

test("storing a scenario doesn't request persistent storage, which Firefox would ask the user about", () => {
  const persist = vi.fn();
  vi.stubGlobal("navigator", { storage: { persist } });
  stubStorage();
  keep("a");
  expect(persist).not.toHaveBeenCalled();
});

test("an earlier version's texts are moved into the store, and its draft stays in the editor", () => {
  earlierSession();
  migrateDrafts();
  expect(texts().sort()).toEqual(["# edited\n", "# first\n", "# second\n"]);
  expect(heldText()).toBe("# edited\n");

  discard("# first\n");
  migrateDrafts();
  expect(texts()).toHaveLength(2);
});

test("an earlier version's texts stay where they are if the store has no room", () => {
  const { session, local } = earlierSession();
  local.isFull = true;
  migrateDrafts();
  expect([texts().length, isUnsaved()]).toEqual([3, true]);
  expect(session.getItem("consensus-playground.draft.kept")).toContain("# second");
});
