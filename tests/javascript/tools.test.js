// Tests how the npm scripts and the package's CLI start.

import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { at, readText } from "../../scripts/tools.mjs";

const TOOLS = new URL("../../scripts/tools.mjs", import.meta.url);

const node = (...args) => spawnSync(process.execPath, args, { encoding: "utf8" });

test("a script gets its arguments without a pasted comment", () => {
  const script = `import { main } from "${TOOLS}"; await main(async (args) => console.log(args.join()));`;
  const { stdout } = node(
    "--input-type=module",
    "-e",
    script,
    "script",
    "#a-link",
    "unit",
    "#",
    "run",
    "tests",
  );
  expect(stdout).toBe("#a-link,unit\n");
});

test.each(["scripts/build.mjs", "www/package/cli.js"])(
  "on an old Node, %s names the version that it needs",
  (file) => {
    const needed = JSON.parse(readText(at("package.json"))).engines.node.replace(">=", "");
    const pretend =
      'data:text/javascript,Object.defineProperty(process.versions, "node", { value: "26.9.0" })';

    expect(node("--import", pretend, at(file))).toMatchObject({
      status: 2,
      stderr: expect.stringContaining(`Node ${needed} or later is required (this is 26.9.0)`),
    });
  },
);
