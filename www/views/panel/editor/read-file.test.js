import { expect, test } from "vitest";
import { readScenario } from "./read-file.js";

const read = (text, encoding) => readScenario(new File([Buffer.from(text, encoding)], "my.scenario"));

test("a file in Latin-1 is refused, with its name and the position", async () => {
  await expect(read('stop\ncaption "Café"', "latin1")).rejects.toThrow(
    "“my.scenario”, line 2, column 13: invalid UTF-8; save the file as UTF-8.",
  );
});

test("a long file is read to its end or refused, but never cut short", async () => {
  const longest = "#\n".repeat(128 * 1024);
  expect(await read(`\ufeff${longest}`, "utf16le")).toHaveLength(longest.length);
  await expect(read(`\ufeff${longest}#`, "utf16le")).rejects.toThrow("larger than the 256 kB limit");
});
