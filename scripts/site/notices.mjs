// Collects the third-party licence notices. Vite generates the ones for npm packages, and this module adds
// the ones for the engines' crates.

import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { CRATES } from "../build/engine.mjs";
import { at, output, UserError } from "../tools.mjs";

const NOTICE = /^(licen[cs]e|copying|notice|unlicense)/i;

/** Returns all the notices as Markdown. */
export function notices() {
  /**
   * Crates grouped by licence text, since many share the same one.
   * @type {Map<string, string[]>}
   */
  const crates = new Map();
  for (const { name, version, license, manifest_path: manifest } of engineCrates()) {
    const folder = path.dirname(manifest);
    const files = readdirSync(folder).filter((file) => NOTICE.test(file));
    const texts = files.map((file) => readFileSync(path.join(folder, file), "utf8").trim());
    for (const text of texts.length ? texts : [`${license} (the crate doesn't include a licence file).`])
      crates.getOrInsert(text, []).push(`${name} ${version} (${license})`);
  }
  const parts = [...crates].map(([text, names]) => `## ${names.join(", ")}\n\n${text}\n`);
  const packages = readFileSync(at("www", "dist", "licences.md"), "utf8");
  return `${packages}\n# The engine\n\n${parts.join("\n")}`;
}

/** Returns the third-party crates that are linked into the engines. */
function engineCrates() {
  const args = ["metadata", "--format-version", "1", "--filter-platform", "wasm32-unknown-unknown"];
  const text = output(["cargo", ...args]);
  if (!text) throw new UserError("can't collect the licence notices because `cargo metadata` failed");
  const { packages, resolve } = JSON.parse(text);
  const known = new Map(packages.map((one) => [one.id, one]));
  const nodes = new Map(resolve.nodes.map((node) => [node.id, node]));
  const found = new Set();
  const engines = packages.filter(({ name, source }) => !source && Object.values(CRATES).includes(name));
  const open = engines.map(({ id }) => id);
  while (open.length > 0) {
    const id = open.pop();
    if (found.has(id) || known.get(id).targets.some(({ kind }) => kind.includes("proc-macro"))) continue;
    found.add(id);
    const used = nodes.get(id).deps.filter(({ dep_kinds }) => dep_kinds.some(({ kind }) => kind === null));
    open.push(...used.map(({ pkg }) => pkg));
  }
  const thirdParty = [...found].map((id) => known.get(id)).filter(({ source }) => source);
  return thirdParty.sort((a, b) => (a.name < b.name ? -1 : 1));
}
