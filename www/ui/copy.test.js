import { expect, test, vi } from "vitest";
import { copyText } from "./copy.js";

test("a text is copied, unless the browser forbids it or has no clipboard", async () => {
  const writeText = vi.fn(async () => {});
  vi.stubGlobal("navigator", { clipboard: { writeText } });
  expect(await copyText("a link")).toBe(true);
  expect(writeText).toHaveBeenCalledWith("a link");
  writeText.mockRejectedValue(new Error("not allowed"));
  expect(await copyText("a link")).toBe(false);
  vi.stubGlobal("navigator", {});
  expect(await copyText("a link")).toBe(false);
});
