// The npm CLI's commands for scenarios, and its wildcards.

import { spawnSync } from "node:child_process";
import { linkSync, mkdirSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, expect, test, vi } from "vitest";
import { link, verify } from "../../../www/package/cli/scenarios.js";
import { expandWildcards } from "../../../www/package/cli/wildcards.js";

const CLI = fileURLToPath(new URL("../../../www/package/cli.js", import.meta.url));

const folder = mkdtempSync(path.join(tmpdir(), "scenarios-"));
afterAll(() => rm(folder, { recursive: true }));

function write(name, lines = "") {
  const file = path.join(folder, name);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, `consensus 1\nprotocol raft\n${lines}`);
  return file;
}

/** Runs a command on a built-in protocol, and returns its exit code and the lines that it printed. */
async function run(command, files, ...rest) {
  const log = vi.spyOn(console, "log").mockImplementation(() => {});
  const code = await command(files, () => null, ...rest);
  const lines = log.mock.calls.flat().filter((line) => !line.startsWith("::"));
  log.mockRestore();
  return { code, lines };
}

test("verify starts with what it couldn't check and exits with 3, unless another file fails", async () => {
  const unchecked = write(
    "unchecked.scenario",
    'caption "n2 waits."\nrun 1ms\nexpect never(leader.term > 1)\n',
  );
  expect(await run(verify, [unchecked])).toEqual({
    code: 3,
    lines: [
      `${unchecked}:5:8: inconclusive: never(leader.term > 1) couldn't be checked at any moment: there is no leader`,
      expect.stringContaining(":3:1: hint: "),
    ],
  });

  const others = [write("passes.scenario"), write("fails.scenario", "expect leader\n")];
  expect((await run(verify, [unchecked, others[0]])).code).toBe(3);
  expect((await run(verify, [others[1], unchecked])).code).toBe(1);
});

test("link replaces the fragment of the page's address", async () => {
  const file = write("linked.scenario");
  const page = "https://playground.example/?present";
  expect(await run(link, file, `${page}#old`)).toEqual(await run(link, file, page));
});

test("a picture never replaces its own scenario", () => {
  const [scenario, picture] = [write("drawn.scenario"), path.join(folder, "drawn.svg")];
  linkSync(scenario, picture);

  const { status, stderr } = spawnSync(process.execPath, [CLI, "picture", scenario, picture]);
  expect([status, String(stderr)]).toEqual([2, expect.stringContaining("also reads this file")]);
  expect(readFileSync(scenario, "utf8")).toBe("consensus 1\nprotocol raft\n");
});

test.each([
  ["**/*.txt", ["1.txt", "a/2.txt", "a/b/3.txt", "lab [1] (copy)/{4}.txt"]],
  ["*/*.txt", ["a/2.txt", "lab [1] (copy)/{4}.txt"]],
  ["lab [1] (copy)/{*}.txt", ["lab [1] (copy)/{4}.txt"]],
  ["a/*", ["a/2.txt", "a/b"]],
  ["a/.*.txt", ["a/.5.txt"]],
  ["a/*.none", ["a/*.none"]],
])("the wildcards in %s match what they do in a shell", (pattern, expected) => {
  const files = ["1.txt", "a/2.txt", "a/b/3.txt", "lab [1] (copy)/{4}.txt", "a/.5.txt", ".c/6.txt"];
  for (const file of files) write(`tree/${file}`);

  for (const tree of [path.join(folder, "tree"), path.relative(".", path.join(folder, "tree"))])
    expect(expandWildcards(path.join(tree, pattern))).toEqual(expected.map((file) => path.join(tree, file)));
});

test("a wildcard matches a link to a folder", () => {
  const [ann, bob] = [write("class/ann/raft.js"), write("elsewhere/bob/raft.js")].map(path.dirname);
  const linked = path.join(folder, "class", "bob");
  symlinkSync(bob, linked, "junction");

  expect(expandWildcards(path.join(folder, "class", "*"))).toEqual([ann, linked]);
  expect(expandWildcards(path.join(folder, "class", "*", "*.js"))).toHaveLength(2);
});

test("a wildcard that starts above the working folder also matches inside it", () => {
  write("weeks/2/passes.scenario");
  const cwd = path.dirname(write("weeks/1/fails.scenario", "expect leader\n"));

  for (const weeks of ["..", path.dirname(cwd)]) {
    const pattern = path.join(weeks, "*", "*.scenario");
    expect(spawnSync(process.execPath, [CLI, "verify", pattern], { cwd }).status, pattern).toBe(1);
  }
});
