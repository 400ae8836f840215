#!/usr/bin/env node
// The npm package's CLI. It checks scenarios, creates links and pictures from them, and attacks users'
// programs. It only requires Node.

import "./cli/require-node.js";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";
import { attack } from "../workshop/cli/attack.js";
import { programScenario } from "../workshop/cli/program-scenario.js";
import { loadEngine } from "./cli/engines.js";
import { read } from "./cli/files.js";
import { messageOf, printError } from "./cli/output.js";
import { FACES, fileOf, Rasteriser } from "./cli/raster.js";
import { link, open, verify } from "./cli/scenarios.js";
import { expandWildcards } from "./cli/wildcards.js";

const USAGE = `usage:
  consensus-playground verify FILE...              run scenarios; exit 1 if an expectation fails, 3 if one can't be checked
  consensus-playground link FILE [--page ADDRESS]  print a scenario's link, optionally as a full URL
  consensus-playground picture FILE|LINK [FILE.svg|FILE.png] [--at STEP|TIME] [--colours light|dark|auto] [--width N]
                                                   draw one moment (default: where the scenario opens, or its end)
  consensus-playground picture FILE|LINK FILE.gif [--colours light|dark] [--width N]
                                                   animate the story, or the run's key events if it has none
  consensus-playground picture ... --diagram       draw the sequence diagram instead of the servers
  consensus-playground preview FILE|FOLDER...      preview scenarios in a browser as you edit them
  consensus-playground attack FILE|LINK... [--stage NAME] [--highest] [--csv FILE.csv] [--json] (more: attack --help)
                                                   search for a run that breaks each program; exit 1 if one is found`;

/** The commands that only exist in the Rust CLI, `consensus`. */
const RUST_COMMANDS = [
  "run",
  "text",
  "rules",
  "options",
  "compare",
  "explore",
  "plan",
  "assign",
  "grade",
  "history",
  "trace",
];

const loadDrawing = () => import("./cli/picture.js");

async function picture(args) {
  const { animationOf, pictureOf, readPicture, reportMistakes } = await loadDrawing();
  const { run: what, file, where, appearance } = readPicture(args);
  const engine = await loadEngine();
  const text = /#|:\/\//.test(what) ? null : read(what);
  const run = text === null ? engine.Run.fromLink(what) : await open(what, text);

  if (file.endsWith(".gif")) {
    const rasteriser = await loadRasteriser();
    writeFileSync(file, await animationOf(engine.Run, run, appearance, (svg) => rasteriser.bitmap(svg)));
  } else {
    const svg = await pictureOf(engine, run, where, appearance);
    if (file) writeFileSync(file, file.endsWith(".png") ? (await loadRasteriser()).png(svg) : svg);
    else process.stdout.write(svg);
  }

  // Nobody can correct a link.
  return text === null ? 0 : reportMistakes(engine.Run, what, text);
}

/** Returns a rasteriser that has the package's fonts. */
async function loadRasteriser() {
  const { Resvg } = await loadResvg();
  const fonts = FACES.map((face) => fileURLToPath(new URL(`fonts/${fileOf(face)}`, import.meta.url)));
  return new Rasteriser(Resvg, fonts);
}

/**
 * Loads resvg from next to this package or, if npx installed the package elsewhere, from the working
 * directory.
 */
async function loadResvg() {
  const name = "@resvg/resvg-js";
  const fromHere = createRequire(`${process.cwd()}/`);
  try {
    return await import(/* @vite-ignore */ name).catch(() => fromHere(name));
  } catch {
    throw new Error(
      `PNG and GIF output needs an extra package: run npm install ${name} in this folder, or write an SVG instead.`,
    );
  }
}

/** Serves a preview of the lessons until the user stops the process. */
async function preview(paths) {
  const [{ Author }, server] = await Promise.all([loadEngine(), import("./preview.js")]);
  const check = (file) => {
    try {
      const text = read(file);
      return { text, remarks: Author.verify(text).remarks };
    } catch (error) {
      return { text: "", remarks: [{ line: 0, kind: "error", text: messageOf(error) }] };
    }
  };

  const { address } = await server.preview(paths, check);
  console.log(`${address} reloads whenever you save. Press Ctrl+C to stop.`);
  return 0;
}

/** Explains how to install the Rust CLI, from the repository if the package names one. */
function installHint() {
  const { repository } = manifest();
  const url = (repository?.url ?? repository)?.replace(/^git\+/, "");
  return url
    ? `Install it with: cargo install --git ${url} cli`
    : "Install it from a clone of the repository with: cargo install --path crates/cli";
}

/** Returns the package's manifest. In a clone, this file is one folder further from it. */
function manifest() {
  const files = ["../package.json", "../../package.json"].map((name) => new URL(name, import.meta.url));
  return JSON.parse(readFileSync(files.find(existsSync), "utf8"));
}

function version() {
  const { name, version } = manifest();
  console.log(`${name} ${version}`);
  return 0;
}

/** @param {string} argument */
const isHelpFlag = (argument) => argument === "--help" || argument === "-h";

async function main([command, ...rest]) {
  if (command === "--version") return version();
  const sharesUsage = ["verify", "link", "picture", "preview"].includes(command);
  if (sharesUsage && rest.some(isHelpFlag)) return main(["help"]);

  if (command === "verify" && rest.length > 0) return verify(rest.flatMap(expandWildcards), programScenario);
  if (command === "link" && rest.length === 1) return link(rest[0], programScenario);
  if (command === "link" && rest.length === 3 && rest[1] === "--page")
    return link(rest[0], programScenario, rest[2]);
  if (command === "picture" && rest.length > 0) return picture(rest);
  if (command === "preview" && rest.length > 0) return preview(rest.flatMap(expandWildcards));
  if (command === "attack") return attack(rest, manifest().version);

  if (RUST_COMMANDS.includes(command)) {
    console.error(`\`${command}\` is a command of the Rust CLI, \`consensus\`. ${installHint()}`);
    return 2;
  }

  const wantsHelp = command === "help" || isHelpFlag(command);
  console[wantsHelp ? "log" : "error"](USAGE);
  return wantsHelp ? 0 : 2;
}

// A command such as `head` may close the pipe early. The work goes on, so that files and the exit code are complete.
for (const stream of [process.stdout, process.stderr])
  stream.on("error", (error) => {
    if (error.code !== "EPIPE") throw error;
  });

try {
  process.exitCode = await main(process.argv.slice(2));
} catch (error) {
  printError(error);
  process.exitCode = 2;
}
