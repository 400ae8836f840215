// The frozen links to programs, and how to replay one on any host. Node and the browsers must all reproduce
// the fingerprint that each link had when it was frozen.

import { existsSync, readFileSync } from "node:fs";
import { decodeProgramLink } from "../../../www/workshop/program/link.js";

export const FROZEN_FILE = new URL("../../data/frozen/programs/links.json", import.meta.url);

/** The number of events that are replayed. */
const EVENTS = 300;

/** @returns {{ name: string, fingerprint: string, link: string }[]} */
export const frozenLinks = () =>
  existsSync(FROZEN_FILE) ? JSON.parse(readFileSync(FROZEN_FILE, "utf8")) : [];

/**
 * Replays a link and returns its fingerprint, followed by the engine's notice if the run has changed.
 * @param {(calls: unknown[]) => Promise<unknown[]>} call makes calls on a host for programs
 * @param {string} link
 */
export async function fingerprintOf(call, link) {
  const { source, stage, run } = decodeProgramLink(link);
  const opening = ["withProgram", [{ source, stage }, ["fromLink", [run]]]];
  const [, differs, , fingerprint] = await call([
    opening,
    ["differs"],
    ["seek", [EVENTS]],
    ["fingerprint"],
    ["free"],
  ]);
  return `${fingerprint}${differs ?? ""}`;
}

/**
 * Returns the names of the frozen links that play differently on a host.
 * @param {(calls: unknown[]) => Promise<unknown[]>} call
 */
export async function changedLinks(call) {
  const changed = [];
  for (const { name, link, fingerprint } of frozenLinks())
    if ((await fingerprintOf(call, link)) !== fingerprint) changed.push(name);
  return changed;
}
