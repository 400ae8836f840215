// `npm run site -- [--address https://example.org/playground/] [--out FOLDER]`: builds a static site that
// works on any host and under any path. It adds lesson and question pages, preview images, licence notices and
// offline support to the built playground. With --one-file, it writes a single HTML file instead, which opens
// from disk. With --player, it writes the zip of the files that an author needs to host figures on their own site.
//
// Link previews need absolute URLs, so pages only get a preview image if --address is given.

import { mkdirSync, openAsBlob, writeFileSync } from "node:fs";
import path from "node:path";
import { parseArgs } from "node:util";
import { build } from "./build.mjs";
import { at, main, say, UserError } from "./tools.mjs";

/** @param {string[]} args */
function read(args) {
  const options = {
    address: { type: "string" },
    out: { type: "string" },
    "one-file": { type: "boolean" },
    player: { type: "boolean" },
  };
  const { values } = parseArgs({ args, options });
  const { address = "", "one-file": isOne = false, player: isPlayer = false } = values;
  const { out = isOne || isPlayer ? "." : "site" } = values;
  if (address && !/^https?:\/\/[^?#]+$/.test(address))
    throw new UserError(
      `--address ${address}: expected the site's base URL, such as https://example.org/playground/`,
    );
  if (isOne && isPlayer) throw new UserError("--one-file and --player write different files: choose one");
  return {
    isOne,
    isPlayer,
    address: address.replace(/\/*$/, address ? "/" : ""),
    out: path.resolve(process.env.INIT_CWD ?? ".", out),
  };
}

/**
 * Writes the single-file build.
 * @param {import("./site/make.mjs").Site} site
 */
async function writeSingleFile({ address, out }) {
  const { ONE_FILE, oneFile } = await import("./site/one-file/build.mjs");
  const file = path.join(out, ONE_FILE);
  const text = await oneFile(address);
  writeFileSync(file, text);
  say(`wrote ${file} (${(text.length / 1e6).toFixed(1)} MB), which opens offline in any browser`);
}

/**
 * Writes the player's zip, with the engine for users' programs.
 * @param {import("./site/make.mjs").Site} site
 */
async function writePlayer({ out }) {
  const { playerZip } = await import("../www/playground/share/player-zip.js");
  const file = path.join(out, "consensus-player.zip");
  writeFileSync(file, await playerZip((name) => openAsBlob(at("www", "dist", name)), true));
  say(`wrote ${file}; unzip it in your site, and load consensus/embed.js`);
}

await main(async (args) => {
  const { isOne, isPlayer, ...site } = read(args);
  await build();
  if (isOne || isPlayer) mkdirSync(site.out, { recursive: true });
  if (isPlayer) return writePlayer(site);
  if (isOne) return writeSingleFile(site);
  say("generating a page for each lesson and each rule's question");
  // Imported late because it needs the npm packages, which the build installs.
  const { makeSite } = await import("./site/make.mjs");
  await makeSite(site);
  say(`the site is in ${site.out}; serve it with any static file server, under any path`);
});
