import { expect, test } from "vitest";
import { runOfFiles } from "./read-files.js";

test("files are read in chunks, in the order that the engine asks for", async () => {
  /** @type {string[]} */
  const calls = [];
  class Logs {
    preview = () => {};
    readingOrder = () => [1, 0];
    /** @param {string} name */
    begin = (name) => calls.push(`begin ${name}`);
    /** @param {Uint8Array} bytes */
    push = (bytes) => calls.push(`${bytes.length} bytes`);
    end = () => calls.push("end");
    read = () => /** @type {any} */ ("a run");
    free = () => calls.push("free");
  }
  const large = new File([new Uint8Array(5 * 1024 * 1024)], "n1.log");
  const engine = { Logs: /** @type {any} */ (Logs) };
  expect(await runOfFiles([new File([], "n2.log"), large], engine)).toBe("a run");
  expect(calls).toEqual(["begin n1.log", "4194304 bytes", "1048576 bytes", "end", "begin n2.log", "end"]);
});
