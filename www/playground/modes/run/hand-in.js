// Copies the link to a solved puzzle, which a student hands in and `consensus grade` replays.

import { copyText } from "../../../ui/copy.js";

/** @import { Page } from "../types" */

/** @param {Pick<Page, "engine" | "address" | "notify">} page */
export async function copySolution({ engine, address, notify }) {
  const link = address.withLink(await engine.do("link", true));
  const isCopied = await copyText(link);
  notify(isCopied ? "Link copied. It replays your moves." : `This link replays your moves: ${link}`, true);
}
