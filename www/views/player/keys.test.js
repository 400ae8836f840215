import { expect, test } from "vitest";
import { answerKey, keyOf, moveOf } from "./keys.js";

test("keys match the shortcuts dialog and are ignored with Ctrl", () => {
  const key = (name, more = {}) =>
    moveOf({ key: name, shiftKey: false, ctrlKey: false, altKey: false, metaKey: false, ...more });
  expect([key(" "), key("ArrowRight"), key("ArrowRight", { shiftKey: true }), key("."), key("Home")]).toEqual(
    ["toggle", "go", "nextTurn", "step", "first"],
  );
  expect(["PageDown", "Enter", "PageUp", "ArrowLeft"].map((name) => key(name))).toEqual([
    "go",
    "go",
    "back",
    "back",
  ]);
  expect(key("ArrowRight", { ctrlKey: true })).toBeNull();
  expect(key("q")).toBeNull();
});

test("a digit selects an answer if that answer exists", () => {
  const chosen = (key, count) => answerKey(/** @type {any} */ ({ key }), count);
  expect([chosen("1", 3), chosen("3", 3), chosen("4", 3), chosen("0", 3), chosen("x", 3)]).toEqual([
    0, 2, -1, -1, -1,
  ]);
  expect(chosen("1", 0)).toBe(-1);
});

test.each([
  ["Russian", "ч", "KeyX", "x"],
  ["Russian", "ю", "Period", "."],
  ["Arabic", "لا", "KeyB", "b"],
  ["Persian", "۲", "Digit2", "2"],
  ["Hindi", "े", "KeyS", "s"],
  ["AZERTY", "q", "KeyA", "q"],
  ["AZERTY", "é", "Digit2", "é"],
  ["Dvorak", ".", "KeyE", "."],
])("on a %s layout, %s on %s counts as %s", (_, key, code, expected) => {
  expect(keyOf({ key, code })).toBe(expected);
});
