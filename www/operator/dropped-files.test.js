import { expect, test } from "vitest";
import { kindOf } from "./dropped-files.js";

const file = (/** @type {string} */ name, /** @type {string} */ text) => new File([text], name);

test("a scenario is recognised without an engine, whatever its captions say", async () => {
  const scenario = 'consensus 1\nprotocol raft\ncaption "n1 leads at term 1"\nstop\n';
  expect(await kindOf(file("a.scenario", "protocol raft"))).toBe("scenario");
  expect(await kindOf(new File([Buffer.from(`${scenario}# é`, "latin1")], "a.txt"))).toBe("scenario");
  expect(await kindOf(file("my.log", `\uFEFF# at term 1\r\n\r\n  # {\r\n${scenario}`))).toBe("scenario");
});
