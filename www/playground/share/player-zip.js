// Packs the element's files, for an author who hosts figures on their own site. They are this site's own
// files, so the zip always matches the links that the page makes.

import { zipSync } from "fflate";
import { PLAYER_FOLDER } from "./snippets.js";

/**
 * The list that the build writes (see scripts/build/player-files.mjs). Only a user's program needs
 * `forPrograms`.
 * @typedef {{ files: string[], forPrograms: string[] }} PlayerFiles
 */

const LIST = "player-files.json";
/**
 * The endings that tell the figures that there is no playground next to them to link to.
 * @type {Record<string, string>}
 */
const APPENDED = {
  "embed.js": '\ncustomElements.get("consensus-playground").isDownloaded = true;\n',
  "embed.html": '<script type="module" src="./embed.js"></script>\n',
};

/**
 * @param {(name: string) => Promise<Blob>} read returns one of the site's files
 * @param {boolean} playsPrograms
 */
export async function playerZip(read, playsPrograms) {
  /** @type {PlayerFiles} */
  const { files, forPrograms } = JSON.parse(await (await read(LIST)).text());
  const names = playsPrograms ? [...files, ...forPrograms] : files;

  const entries = await Promise.all(
    names.map(async (name) => {
      const bytes = await new Blob([await read(name), APPENDED[name] ?? ""]).arrayBuffer();
      return [`${PLAYER_FOLDER}/${name}`, new Uint8Array(bytes)];
    }),
  );
  return new Uint8Array(zipSync(Object.fromEntries(entries)));
}

/**
 * Packs the player from a running site.
 * @param {string} root the URL of the playground's folder
 * @param {boolean} playsPrograms
 */
export async function fetchPlayerZip(root, playsPrograms) {
  if (import.meta.env.DEV)
    throw new Error("The development server has no bundled player. Use npm start instead.");

  const zip = await playerZip((name) => fetchFile(root, name), playsPrograms);
  return new Blob([zip], { type: "application/zip" });
}

/**
 * @param {string} root
 * @param {string} name
 */
async function fetchFile(root, name) {
  const response = await fetch(new URL(name, root));
  if (!response.ok)
    throw new Error(`The player's file ${name} couldn't be fetched (status ${response.status}).`);
  return response.blob();
}
