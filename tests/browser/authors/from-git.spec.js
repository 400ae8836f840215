// Tests the documented ways to install from the Git repository, each in an empty folder. They install the
// last commit and compile from scratch, so they only run in `npm run verify:full`.

import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { expect, servers, test } from "../figures/article.js";
import { filesIn, serve } from "./files.js";

const root = fileURLToPath(new URL("../../../", import.meta.url));
const address = pathToFileURL(root).href.replace(/\/$/, "");
/** This is outside the repository, because npm would otherwise install into the repository itself. */
const folder = path.join(tmpdir(), "consensus-playground-from-git");
const LESSON = "consensus 1\nprotocol raft\nservers 4\n\nuntil leader within 2s\nexpect leaders == 1\n";

const CARGO_INSTALL = `cargo install --git "${address}" cli`;
const NPM_INSTALL = `npm install --allow-git=root "git+${address}"`;

/**
 * Creates a folder that contains only a lesson, and returns a function that runs commands in it.
 * @param {string} name
 */
async function emptyFolder(name) {
  const cwd = path.join(folder, name);
  await rm(cwd, { recursive: true, force: true });
  mkdirSync(cwd, { recursive: true });
  writeFileSync(path.join(cwd, "lesson.scenario"), LESSON);
  return (/** @type {string} */ line, env = {}) => {
    const done = spawnSync("/bin/sh", ["-c", line], {
      cwd,
      encoding: "utf8",
      // Playwright sets FORCE_COLOR, which makes Node print a warning if the user has set NO_COLOR.
      env: { ...process.env, GITHUB_ACTIONS: "", FORCE_COLOR: undefined, ...env },
    });
    return { code: done.status, output: `${done.stdout}${done.stderr}` };
  };
}

const HOUR = 3_600_000;
const VERIFIED = { code: 0, output: "ok    lesson.scenario\n" };

if (process.env.CAMPAIGN === "full") {
  test("cargo installs a CLI that can verify a scenario and create a link", async () => {
    test.setTimeout(HOUR);
    const run = await emptyFolder("cargo");
    expect(run(`${CARGO_INSTALL} --root .`)).toMatchObject({ code: 0 });
    expect(run("bin/consensus verify lesson.scenario")).toEqual(VERIFIED);
    expect(run("bin/consensus link lesson.scenario").output).toMatch(/^#\w+\n$/);
  });

  test("npm installs the package, which verifies a scenario and shows a figure", async ({ page, site }) => {
    test.setTimeout(HOUR);
    const run = await emptyFolder("npm");
    expect(run(NPM_INSTALL)).toMatchObject({ code: 0 });
    expect(run("node_modules/.bin/consensus-playground verify lesson.scenario")).toEqual(VERIFIED);
    serve(site, filesIn(path.join(folder, "npm", "node_modules", "consensus-playground")));
    const figure = `<consensus-playground text="${LESSON}"></consensus-playground>`;
    site.put("/", `<!doctype html>${figure}<script type="module" src="element/embed.js"></script>`);
    await page.goto(`${site.origin}/`);
    await expect(servers(page)).toHaveCount(4);
  });

  test("npm install fails with a helpful message if Rust is missing", async () => {
    test.setTimeout(HOUR);
    const run = await emptyFolder("without-rust");
    const hasCargo = (/** @type {string} */ directory) => existsSync(path.join(directory, "cargo"));
    const directories = (process.env.PATH ?? "")
      .split(path.delimiter)
      .filter((directory) => !hasCargo(directory));
    const env = { PATH: directories.join(path.delimiter), HOME: path.join(folder, "without-rust") };
    const { code, output } = run(NPM_INSTALL, env);
    expect(code).not.toBe(0);
    expect(output).toContain("install Rust with rustup, from https://rustup.rs");
  });
}
