// Packs the npm package and installs it into fresh projects, as a user would.

import { execFileSync, spawnSync } from "node:child_process";
import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { pngOf } from "../../../scripts/picture/draw.mjs";
import { target } from "../../../scripts/tools.mjs";
import { encodeProgramLink } from "../../../www/workshop/program/link.js";
import { callFigure, expect, html, read, servers, test } from "../figures/article.js";
import { filesIn, serve } from "./files.js";
import { folder, install } from "./tools.js";

const root = fileURLToPath(new URL("../../../", import.meta.url));
const project = path.join(root, "target", "fresh-project");
const installed = path.join(project, "node_modules", "consensus-playground");
const local = (...parts) => path.join(root, "node_modules", ...parts);

/**
 * Writes files into a project.
 * @param {Record<string, string>} files
 */
function write(files, directory = project) {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(directory, name)), { recursive: true });
    writeFileSync(path.join(directory, name), text);
  }
}

/** Runs a command in the project, and returns its exit code and combined output. */
function run(program, args, env = {}) {
  const { status, stdout, stderr } = spawnSync(program, args, {
    cwd: project,
    encoding: "utf8",
    env: { ...process.env, GITHUB_ACTIONS: "", FORCE_COLOR: "0", ...env },
  });
  return { code: status, printed: `${stdout}${stderr}` };
}

/** Runs the package's CLI the way `npx` does. */
const consensus = (...args) => run(path.join("node_modules", ".bin", "consensus-playground"), args);

test.describe.configure({ mode: "serial" });

const INSTALL_GUIDE = readFileSync(path.join(root, "docs", "install.md"), "utf8");
/** The command from docs/install.md that runs the tarball without installing it, and the tarball's name. */
const [, TRY_TARBALL, TARBALL] = /^npx (.+?([\w.-]+\.tgz) \S+) /m.exec(INSTALL_GUIDE);
const packed = path.join(target, TARBALL);

test.beforeAll(async () => {
  test.setTimeout(180_000);
  await rm(packed, { force: true });
  execFileSync("npm", ["run", "package"], { cwd: root, stdio: "pipe" });
  await rm(project, { recursive: true, force: true });
  write({ "package.json": '{ "type": "module", "private": true }' });
  execFileSync("npm", ["install", "--offline", "--no-audit", "--no-fund", packed], { cwd: project });
});

const docs = readFileSync(path.join(root, "docs", "author.md"), "utf8");
const [, first] = /```scenario\n([\s\S]*?)```/.exec(docs) ?? [];

test("the CI check in docs/author.md passes for a valid lesson and reports the failing line otherwise", () => {
  const [, command] = / - run: npx --yes --package \S+ (.+)/.exec(docs) ?? [];
  const verify = (env) => run("sh", ["-c", `node_modules/.bin/${command}`], env);
  write({ "lessons/crash.scenario": first });
  expect(verify()).toEqual({
    code: 0,
    printed: "ok    lessons/crash.scenario\n",
  });
  write({ "lessons/crash.scenario": first.replace("term >= 2", "term >= 7") });
  const failure = "lessons/crash.scenario:9:8: leader.term >= 7 does not hold";
  expect(verify()).toMatchObject({ code: 1, printed: expect.stringContaining(failure) });
  const shown = "::error file=lessons/crash.scenario,line=9,col=8::leader.term >= 7 does not hold";
  expect(verify({ GITHUB_ACTIONS: "true" }).printed).toContain(shown);
  write({ "lessons/crash.scenario": first.replace("until", "wait") });
  expect(verify()).toMatchObject({
    code: 2,
    printed: expect.stringContaining("crash.scenario:3:1: unknown keyword `wait`"),
  });
});

test("`picture` draws a scenario whose expectation is false, but fails", () => {
  write({ "false.scenario": first.replace("term >= 2", "term >= 7") });
  expect(consensus("picture", "false.scenario", "false.svg")).toEqual({
    code: 1,
    printed: expect.stringContaining("false.scenario:9:8: leader.term >= 7 does not hold"),
  });
  expect(readFileSync(path.join(project, "false.svg"), "utf8")).toContain("<svg");
});

test("the tarball runs without being installed, and says what it needs to draw a PNG", async () => {
  // This folder is outside the repository, whose packages would otherwise be found.
  const cwd = mkdtempSync(path.join(tmpdir(), "tarball-"));
  copyFileSync(packed, path.join(cwd, TARBALL));
  write({ "lesson.scenario": "consensus 1\nprotocol raft\nuntil leader within 2s\n" }, cwd);
  const shell = (line) => {
    // The runner sets FORCE_COLOR, and Node warns if NO_COLOR is also set.
    const env = { ...process.env, FORCE_COLOR: undefined, GITHUB_ACTIONS: "" };
    const { stdout, stderr, status } = spawnSync("sh", ["-c", line], { cwd, encoding: "utf8", env });
    return { status, output: stdout + stderr };
  };
  const npx = `npx --offline ${TRY_TARBALL.replace("./target/", "./")}`;
  expect(shell(`${npx} verify lesson.scenario`)).toEqual({ status: 0, output: "ok    lesson.scenario\n" });

  const draw = (file) => shell(`${npx} picture lesson.scenario ${file}`);
  const [, advice] = /run (npm install \S+) in this folder/.exec(draw("figure.png").output) ?? [];
  expect(shell(`${advice} --prefer-offline --no-audit --no-fund`).status).toBe(0);
  for (const file of ["figure.png", "figure.svg"]) expect(draw(file)).toEqual({ status: 0, output: "" });
  const same = await pngOf(readFileSync(path.join(cwd, "figure.svg"), "utf8"));
  expect(readFileSync(path.join(cwd, "figure.png")).equals(same), "drawn with the same font").toBe(true);
  await rm(cwd, { recursive: true, force: true });
});

test("the global installation in docs/install.md provides the command", async () => {
  const prefix = mkdtempSync(path.join(tmpdir(), "global-"));
  const [commands] = /^npm install --global .+\n.+/m.exec(INSTALL_GUIDE);
  const env = {
    PATH: [path.join(prefix, "bin"), process.env.PATH].join(path.delimiter),
    npm_config_prefix: prefix,
    npm_config_offline: "true",
  };
  expect(run("sh", ["-ec", `cd "${root}"\n${commands.replace("./target", `"${target}"`)}`], env)).toEqual({
    code: 0,
    printed: expect.stringMatching(/^ok +www\/content\/starts\/raft\.scenario/m),
  });
  await rm(prefix, { recursive: true });
});

test("it contains each engine only once", () => {
  const files = readdirSync(installed, { recursive: true });
  const engines = files.flatMap((file) => /([a-z]+)(?:_bg|-module).*\.wasm$/.exec(file)?.[1] ?? []);
  expect(engines.sort()).toEqual(["emscripten", "engine", "files", "plan", "program"]);
});

test("it attacks every program, verifies a failure, and exits with the highest code", () => {
  const raft = "node_modules/consensus-playground/examples/raft.js";
  write({
    "throws.js": 'onRequest(() => {\r\n  throw new Error("\\n::error::forged");\r\n});',
    "typo.js": "let = ;",
  });
  expect(consensus("attack", raft, "--schedules", "20")).toEqual({
    code: 0,
    printed: expect.stringMatching(/^ok .+ No failure in 20 schedules .+\n +#program1=[\w-]+\n$/),
  });
  const broken = consensus("attack", "throws.js");
  expect(broken).toEqual({ code: 1, printed: expect.stringMatching(/^FAIL {2}throws\.js:2: .+forged/) });
  expect(broken.printed).not.toMatch(/^::/m);
  const { code, printed } = consensus("attack", "typo.js", "throws.js", "--json");
  const [invalid, { failure }] = JSON.parse(printed);
  expect([code, invalid.mistake.line, failure.invariant]).toEqual([2, 1, "no-errors"]);
  write({ "lessons/throws.txt": `# program ../throws.js retries\n${failure.text}` });
  // No shell is involved, so the CLI has to expand the wildcard, as it does on Windows.
  expect(consensus("verify", "lessons/throw*.txt")).toEqual({
    code: 0,
    printed: "ok    lessons/throws.txt\n",
  });
});

test("it explains how to install the Rust CLI", () => {
  expect(consensus("explore")).toEqual({
    code: 2,
    printed: expect.stringMatching(/cargo install --(path crates\/cli|git \w+:)/),
  });
});

test("its commands print the usage when asked for help", () => {
  for (const command of ["verify", "link", "picture", "preview"]) {
    expect(consensus(command, "--help")).toEqual({ code: 0, printed: expect.stringMatching(/^usage:/) });
  }
});

test("it includes the licence texts", () => {
  const files = readdirSync(installed);
  expect(files).toEqual(expect.arrayContaining(["LICENSE-APACHE", "LICENSE-MIT", "licences.md"]));
});

test("it creates a link that the page can open", async ({ page, baseURL }) => {
  expect(consensus("--version").printed).toMatch(/^consensus-playground \d/);
  write({ "a.scenario": "consensus 1\nprotocol zab\nservers 4\n" });
  const { printed } = consensus("link", "a.scenario", "--page", baseURL);
  await page.goto(printed.trim());
  await expect(servers(page)).toHaveCount(4);
});

test("it draws a story step or a linked moment, and rejects an invalid step", { tag: "@full" }, () => {
  write({ "crash.scenario": first });
  const picture = (...args) => consensus("picture", ...args);
  expect(picture("crash.scenario", "--at", "1").printed).toMatch(
    /^<svg .+ leads\. What if it crashes\?.+<\/svg>\n$/s,
  );
  expect(picture("crash.scenario", "figure.png", "--at", "2", "--colours", "dark")).toEqual({
    code: 0,
    printed: "",
  });
  const png = readFileSync(path.join(project, "figure.png"));
  expect([png.toString("latin1", 1, 4), png.readUInt32BE(16)]).toEqual(["PNG", 1280]);
  const link = consensus("link", "crash.scenario").printed.trim();
  expect(picture(link, "--at", "1").printed).toMatch(/^<svg .+ leads\. What if it crashes\?/s);
  expect(picture("crash.scenario", "--at", "9")).toMatchObject({
    code: 2,
    printed: expect.stringContaining("--at 9: expected a time such as 1.2s, or a step of the story"),
  });
});

test("the Node examples in docs/library.md and the package's README work", () => {
  const readme = path.join(installed, "README.md");
  for (const file of [path.join(root, "docs", "library.md"), readme]) {
    const text = readFileSync(file, "utf8");
    const [, code] = /```js\n(import \{ loadEngine[\s\S]*?)```/.exec(text);
    const [, expectedOutput] = /; \/\/ (.+)\n$/.exec(code);
    expect(run(process.execPath, ["--input-type=module", "--eval", code])).toEqual({
      code: 0,
      printed: `${expectedOutput}\n`,
    });
  }
  const count = `import { loadEngine } from "consensus-playground/engine"; console.log((await loadEngine()).protocols().length);`;
  expect(run(process.execPath, ["--input-type=module", "--eval", count]).printed).toBe("4\n");
});

/**
 * Rewrites a module's URLs as Next.js does. A file's URL becomes an object with its path on the site, and
 * `import.meta.url` becomes the module's location on the build machine.
 * @param {string} code
 * @param {string} name the module's path in the package
 */
function withNextUrls(code, name) {
  const onSite = (file) => JSON.stringify(path.posix.join("/", name, "..", file));
  return code
    .replaceAll(
      /new URL\(["`]([^"`]+)["`], ?import\.meta\.url\)/g,
      (_, file) => `({ href: ${onSite(file)}, toString() { return this.href; } })`,
    )
    .replaceAll("import.meta.url", JSON.stringify(pathToFileURL(path.join(installed, name))));
}

/** Serves the package's element with the URLs of Next.js, and returns a page that shows a figure. */
function bundledPage(site, attributes = "") {
  const files = Object.entries(filesIn(path.join(installed, "element"))).map(([file, body]) => {
    const name = `element/${file}`;
    return [name, file.endsWith(".js") ? withNextUrls(String(body), name) : body];
  });
  serve(site, Object.fromEntries(files));

  const script = '<script type="module" src="/element/embed.js"></script>';
  return site.put("/article", html(`<consensus-playground ${attributes}></consensus-playground>`, script));
}

test("a bundled figure runs in a worker, and only the worker requests the engine", async ({ page, site }) => {
  const engines = [];
  page.on("request", (request) => request.url().endsWith(".wasm") && engines.push(request.url()));
  await page.goto(bundledPage(site));

  await expect(servers(page)).toHaveCount(3);
  expect(page.workers()).toHaveLength(1);
  expect(engines).toHaveLength(1);
});

test("a bundled figure runs a program, and doesn't link to an editor", async ({ page, site }) => {
  const source = read("www/workshop/examples/raft.js");
  const link = encodeProgramLink({ source, stage: "retries", run: "", passed: null });
  await page.goto(bundledPage(site, `link="${link}"`));

  const button = page.getByRole("button", { name: "Run", exact: true });
  await expect(button).toBeVisible();
  await expect(page.getByRole("link", { name: "Open in the editor" })).toHaveCount(0);

  await button.click();
  await expect(servers(page)).toHaveCount(3);
});

test("the engine loads in Node after a bundler has rewritten its URLs", () => {
  const code = readFileSync(path.join(installed, "engine", "node.js"), "utf8");
  write({ "engine/bundled.js": withNextUrls(code, "engine/node.js") }, installed);

  const load = `const { loadEngine } = await import("${pathToFileURL(installed)}/engine/bundled.js"); await loadEngine();`;
  expect(run(process.execPath, ["--input-type=module", "--eval", load])).toEqual({ code: 0, printed: "" });
});

test("the browser's loadEngine() tries again after a failed download", async ({ page, site, watch }) => {
  watch.expectError(/ERR_FAILED/);
  serve(site, filesIn(installed));
  await page.route("**/*.wasm", (route) => route.abort(), { times: 1 });
  await page.goto(site.put("/article", html("")));

  const load = async () => (await (await import("/engine/browser.js")).loadEngine()).protocols().length;
  await expect(page.evaluate(load)).rejects.toThrow("Failed to fetch");
  expect(await page.evaluate(load)).toBe(4);
});

test("the types for the element, its events, JSX, the engine and programs work in strict TypeScript", () => {
  write({
    "strict.ts": `import "consensus-playground";
import { loadEngine, type Frame } from "consensus-playground/engine";
const figure = document.createElement("consensus-playground");
figure.text = "consensus 1";
figure.theme = "dark";
figure.addEventListener("moment", ({ detail }) => console.log(detail.text.length));
figure.addEventListener("click", (event) => console.log(event.clientX));
const { Run } = await loadEngine();
const frame: Frame = Run.fromText("consensus 1").frame();
await figure.crash(frame.nodes[0]?.name ?? "n1");
// @ts-expect-error a server has a name, not a number
await figure.crash(1);
`,
    // The least that the JSX types need from React's.
    "node_modules/@types/react/package.json": '{ "types": "index.d.ts" }',
    "node_modules/@types/react/index.d.ts": `export interface HTMLAttributes<Element> {}
export type DetailedHTMLProps<Attributes, Element> = Attributes;
`,
    "jsx.ts": `import type {} from "consensus-playground/react";
import type { JSX } from "react";
type Attributes = JSX.IntrinsicElements["consensus-playground"];
export const sizes: Attributes = { width: 640, height: "480" };
// @ts-expect-error a size is in pixels
export const relative: Attributes = { width: "100%" };
`,
    "program.ts": `/// <reference types="consensus-playground/program" />
on("Ping", (_, from) => send(from, "Pong", { majority }));
`,
  });
  const options = [
    "--strict",
    "--noEmit",
    "--target",
    "es2022",
    "--module",
    "nodenext",
    "--lib",
    "es2023,dom",
    "--types",
    "",
  ];
  expect(
    run(process.execPath, [
      local("typescript", "bin", "tsc"),
      "--ignoreConfig",
      ...options,
      "strict.ts",
      "jsx.ts",
      "program.ts",
    ]),
  ).toEqual({ code: 0, printed: "" });
});

test("Vite bundles the element and the engine", { tag: "@full" }, async ({ page, site }) => {
  const [, settings] = /```js\n(export default[\s\S]*?)```/.exec(
    readFileSync(path.join(installed, "README.md"), "utf8"),
  );
  write({
    "vite.config.js": settings,
    "index.html": `<!doctype html><title>Fresh</title><consensus-playground text="consensus 1\nprotocol zab\nservers 4"></consensus-playground><output></output><script type="module" src="./main.js"></script>`,
    "main.js": `import "consensus-playground";
import { loadEngine } from "consensus-playground/engine";
const { Run } = await loadEngine();
document.querySelector("output").textContent = Run.fromText("consensus 1\\nprotocol paxos\\n").info().protocol.name;`,
  });
  const built = run(process.execPath, [
    local("vite", "bin", "vite.js"),
    "build",
    "--logLevel",
    "error",
    "--target",
    "esnext",
  ]);
  expect(built).toEqual({ code: 0, printed: "" });
  serve(site, filesIn(path.join(project, "dist")));
  await page.goto(`${site.origin}/`);
  await expect(servers(page)).toHaveCount(4);
  await expect(page.getByRole("status").filter({ hasText: "Paxos" })).toBeVisible();
});

test("smallest.html runs against the package once its import is changed", async ({ page, site }) => {
  const guide = readFileSync(path.join(root, "docs", "library.md"), "utf8");
  const [, line] = /Change its import to `(.+?)`/.exec(guide);
  const source = readFileSync(path.join(project, /cp (\S+) index\.html/.exec(guide)[1]), "utf8");
  write({
    "smallest/index.html": source.replace(/import \{ loadEngine \}.+/, line),
    "smallest/icon.svg": readFileSync(path.join(root, "www", "public", "icon.svg"), "utf8"),
  });

  const built = run(process.execPath, [
    local("vite", "bin", "vite.js"),
    "build",
    "smallest",
    "--logLevel",
    "error",
  ]);
  expect(built).toEqual({ code: 0, printed: "" });

  serve(site, filesIn(path.join(project, "smallest", "dist")));
  await page.goto(`${site.origin}/`);
  await expect(page.getByText("Follower", { exact: true })).toHaveCount(3);
  await page.getByRole("button", { name: "Step" }).click();
  await expect(page.getByText("Candidate", { exact: true })).toBeVisible();
});

/**
 * Returns the files of a two-page Next.js site that uses strict TypeScript and React's strict mode.
 * @param {string} figure the component
 */
const nextSite = (figure) => ({
  "package.json": '{ "private": true, "type": "module" }',
  "next.config.mjs": 'export default { output: "export", reactStrictMode: true };',
  "tsconfig.json": JSON.stringify({
    compilerOptions: {
      ...{ strict: true, noEmit: true, target: "es2022", lib: ["es2023", "dom"], module: "esnext" },
      ...{ moduleResolution: "bundler", jsx: "react-jsx", skipLibCheck: true, isolatedModules: true },
      ...{ esModuleInterop: true, allowJs: true, resolveJsonModule: true, incremental: true },
    },
    include: ["**/*.ts", "**/*.tsx"],
  }),
  "app/layout.tsx": `import type { ReactNode } from "react";
export default function Layout({ children }: { children: ReactNode }) {
  return <html lang="en"><body>{children}</body></html>;
}`,
  "app/page.tsx": `import Link from "next/link";
export default function Page() { return <Link href="/crash">To the figure</Link>; }`,
  "app/crash/page.tsx": `import { Figure } from "../figure";
export default function Page() { return <Figure text={"consensus 1\\nprotocol raft\\nservers 4\\n"} />; }`,
  "app/figure.tsx": figure,
});

test("the README's component builds and runs in Next.js", async ({ page, site }) => {
  test.setTimeout(600_000);
  const types = ["typescript@7.1.2", "@types/react@19.3.5", "@types/node@26.6.13"];
  install({ npm: ["next@16.5.3", "react@19.3.1", "react-dom@19.3.1", ...types] });
  execFileSync("npm", ["install", "--no-audit", "--no-fund", packed], { cwd: folder });
  const directory = path.join(folder, "sites", "next");
  await rm(directory, { recursive: true, force: true });
  const readme = readFileSync(path.join(folder, "node_modules", "consensus-playground", "README.md"), "utf8");
  const [, figure] = /```tsx\n([\s\S]*?)```/.exec(readme);
  write(nextSite(figure), directory);
  const next = path.join(folder, "node_modules", "next", "dist", "bin", "next");
  execFileSync(process.execPath, [next, "build"], {
    cwd: directory,
    stdio: "pipe",
    env: { ...process.env, CI: "true" },
  });
  serve(site, filesIn(path.join(directory, "out")));

  // React only hydrates the figure on a direct visit.
  await page.goto(`${site.origin}/crash`);
  await expect(servers(page)).toHaveCount(4);
  expect(page.workers()).toHaveLength(1);

  const logged = page.waitForEvent("console", (message) => /^n1 crashes/.test(message.text()));
  await callFigure(page, "crash", "n1");
  await logged;

  await page.goto(`${site.origin}/`);
  await page.getByRole("link", { name: "To the figure" }).click();
  await expect(servers(page)).toHaveCount(4);
});
