// `npm run site -- [--address https://example.org/playground/] [--out FOLDER]`: builds a static site that
// works on any host and under any path. It adds lesson and question pages, preview images, licence notices and
// offline support to the built playground. With --one-file, it writes a single HTML file instead, which opens
// from disk.
//
// Link previews need absolute URLs, so pages only get a preview image if --address is given.

import { writeFileSync } from "node:fs";
import path from "node:path";
import { parseArgs } from "node:util";
import { build } from "./build.mjs";
import { main, say, UserError } from "./tools.mjs";

/** @param {string[]} args */
function read(args) {
  const options = { address: { type: "string" }, out: { type: "string" }, "one-file": { type: "boolean" } };
  const { values } = parseArgs({ args, options });
  const { address = "", "one-file": isOne = false, out = isOne ? "." : "site" } = values;
  if (address && !/^https?:\/\/[^?#]+$/.test(address))
    throw new UserError(
      `--address ${address}: expected the site's base URL, such as https://example.org/playground/`,
    );
  return {
    isOne,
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

await main(async (args) => {
  const { isOne, ...site } = read(args);
  await build();
  if (isOne) return writeSingleFile(site);
  say("generating a page for each lesson and each rule's question");
  // Imported late because it needs the npm packages, which the build installs.
  const { makeSite } = await import("./site/make.mjs");
  await makeSite(site);
  say(`the site is in ${site.out}; serve it with any static file server, under any path`);
});
