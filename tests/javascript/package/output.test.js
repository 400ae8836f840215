import { expect, test, vi } from "vitest";
import { plain, printJsonItem } from "../../../www/package/cli/output.js";

const HOSTILE = "::error::x\r\n::stop-commands::y \u001b[2J\u009b1m \u202e ###[error] ##vso[task.complete]";

test("untrusted text can't control the terminal or command a CI runner", () => {
  expect(plain(HOSTILE)).toBe(
    String.raw`\u003a:error::x ::stop-commands::y \u001b[2J\u009b1m \u202e #\u0023#[error] \u0023#vso[task.complete]`,
  );
  expect(plain("zoë/raft.js:3:1: “x” isn't defined")).toBe("zoë/raft.js:3:1: “x” isn't defined");
});

test("JSON output is equally harmless, and parses to the original text", () => {
  const log = vi.spyOn(console, "log").mockImplementation(() => {});
  printJsonItem({ message: HOSTILE }, 0, 1);
  const [[printed]] = log.mock.calls;
  expect(JSON.parse(printed)).toEqual([{ message: HOSTILE }]);
  expect(printed).not.toMatch(/[^\n -~]|##\w*\[|^\s*::/m);
});
