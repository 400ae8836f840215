// Clones the last commit and follows the README, as a new user would. Only compiled artefacts are reused,
// because rebuilding them would take minutes.

import { execFileSync, spawn } from "node:child_process";
import { mkdirSync, mkdtempSync, statSync, symlinkSync, utimesSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { expect } from "@playwright/test";
import { cargoOutput } from "../../../scripts/cargo.mjs";
import { server, servers } from "../support/cluster.js";
import { freshTest as test } from "../support/reused-page.js";

const root = fileURLToPath(new URL("../../../", import.meta.url));
/** A generous timeout, so that a busy machine doesn't fail the test. */
const LONG_TIMEOUT = { timeout: 900_000 };

/**
 * Clones the repository and shares the build cache. Modification times are copied because Cargo uses them to
 * detect changes.
 * @param {string} clone
 */
function cloneInto(clone) {
  execFileSync("git", ["clone", "--quiet", root, clone]);
  const files = execFileSync("git", ["ls-files", "-z"], { cwd: clone, encoding: "utf8" }).split("\0");
  for (const file of files.filter(Boolean)) {
    const known = statSync(path.join(root, file), { throwIfNoEntry: false });
    if (known) utimesSync(path.join(clone, file), known.atime, known.mtime);
  }
  mkdirSync(path.join(clone, "target"));
  for (const folder of ["tools", "wasm", "wasm32-unknown-unknown"]) {
    mkdirSync(cargoOutput(folder), { recursive: true });
    symlinkSync(cargoOutput(folder), path.join(clone, "target", folder));
  }
}

/**
 * Puts a cargo wrapper on the PATH that blocks until `release` is called.
 * @param {string} folder
 */
function blockCargo(folder) {
  const [go, bin] = [path.join(folder, "go"), path.join(folder, "bin")];
  const cargo = execFileSync("sh", ["-c", "command -v cargo"], { encoding: "utf8" }).trim();
  mkdirSync(bin);
  const script = `#!/bin/sh\nwhile [ ! -e "${go}" ]; do sleep 0.1; done\nexec "${cargo}" "$@"\n`;
  writeFileSync(path.join(bin, "cargo"), script, { mode: 0o755 });
  return { PATH: `${bin}${path.delimiter}${process.env.PATH}`, release: () => writeFileSync(go, "") };
}

/** Runs `npm start`. The returned `waitForOutput` function waits for matching output. */
function start(cwd, PATH) {
  const env = { ...process.env, PATH, CARGO_TARGET_DIR: "" };
  delete env.CARGO_TARGET_DIR;
  const child = spawn("npm", ["start"], { cwd, env, detached: true });
  let output = "";
  for (const stream of [child.stdout, child.stderr])
    stream.on("data", (text) => {
      output += text;
    });
  const waitForOutput = async (words) => {
    await expect.poll(() => words.test(output) || child.exitCode !== null, LONG_TIMEOUT).toBe(true);
    return words.exec(output)?.[0] ?? expect(output).toMatch(words);
  };
  return { waitForOutput, stop: () => child.exitCode === null && process.kill(-child.pid) };
}

/** Returns every same-origin URL that the page refers to, without its fragment. */
const referencedUrls = (page) =>
  page.evaluate(() => {
    const roots = [document];
    for (const root of roots)
      for (const { shadowRoot } of root.querySelectorAll("*")) if (shadowRoot) roots.push(shadowRoot);
    const named = roots.flatMap((root) => [...root.querySelectorAll("[href], [src]")]);
    const urls = named.map(
      (one) => new URL(one.getAttribute("href") ?? one.getAttribute("src"), location.href),
    );
    return urls.filter(({ origin }) => origin === location.origin).map(({ href }) => href.split("#")[0]);
  });

test("in a fresh clone, the poster appears before compilation and everything works afterwards", async ({
  page,
}) => {
  test.setTimeout(1_800_000);
  const folder = mkdtempSync(path.join(tmpdir(), "nothing-"));
  const clone = path.join(folder, "clone");
  cloneInto(clone);
  const { PATH, release } = blockCargo(folder);
  const started = start(clone, PATH);
  const missing = [];
  page.on("response", (response) => response.status() >= 400 && missing.push(response.url()));
  try {
    const address = await started.waitForOutput(/http:\/\/127\.0\.0\.1:\d+\//);
    await page.goto(address);
    await page.getByRole("button", { name: "Crash n1", exact: true }).click();
    await expect(page.getByRole("progressbar", { name: "Building the engine" })).toBeVisible();
    const course = await page.context().newPage();
    await course.goto(`${address}course.html`);
    const drawn = () =>
      course.evaluate(() => Array.from(document.images, (one) => one.complete && one.naturalWidth > 0));
    await expect.poll(drawn).not.toContain(false); // placeholders are shown for now

    release();
    await expect(server(page, "n1")).toHaveAccessibleName(/down/, LONG_TIMEOUT); // the queued click was handled
    await expect(course.locator('img[src$="?drawn"]')).toHaveCount(12, LONG_TIMEOUT);
    await started.waitForOutput(/all engines are built/);

    const named = new Set([
      ...(await referencedUrls(page)),
      ...(await referencedUrls(course)),
      `${address}embed.html`,
    ]);
    expect(named.size).toBeGreaterThan(25);
    for (const one of named) expect((await page.request.get(one)).status(), one).toBe(200);
    const picture = await page.request.get(`${address}course/a-split-vote-elects-nobody.svg`);
    expect((await picture.text()).match(/<circle/g), "its four servers").toHaveLength(4);
    await page.goto(`${address}#a-dead-epoch-stays-dead`);
    await expect(servers(page).first()).toHaveAccessibleName(/looking|following/i);
    expect(missing).toEqual([]);
  } finally {
    started.stop();
  }

  await rm(folder, { recursive: true, force: true });
});
