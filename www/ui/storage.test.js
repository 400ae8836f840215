import { expect, test, vi } from "vitest";
import { stubStorage } from "../engine/testing/fake-storage.js";
import { storedText, storeText } from "./storage.js";

test("without storage, each area's text stays in memory until it is cleared", () => {
  vi.stubGlobal("localStorage", undefined);
  expect(storeText("theme", "dark")).toBe(false);
  expect([storedText("theme"), storedText("theme", "sessionStorage")]).toEqual(["dark", ""]);
  storeText("theme", "");
  expect(storedText("theme")).toBe("");
});

test("when storage is full, the new value is read from memory until another tab stores one", () => {
  const storage = stubStorage();
  expect(storeText("step", "1")).toBe(true);
  storage.isFull = true;
  storeText("step", "2");
  expect(storedText("step")).toBe("2");

  storage.isFull = false;
  storage.setItem("step", "3");
  expect(storedText("step")).toBe("3");
  storeText("step", "");
  expect(storage.length).toBe(0);
});
