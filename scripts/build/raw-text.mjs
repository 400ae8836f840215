// The page imports lessons, programs and lists as text, as in `import text from "./order.txt?raw"`, and splits them at
// "\n". An editor on Windows may save them with CRLF, so their line endings are normalised here for all those parsers.

import { readText } from "../tools.mjs";

const QUERY = "?raw";

/**
 * Returns the title of one of our own scenarios, or an empty string.
 * @param {string} text
 */
export function titleOf(text) {
  return /^title "(.+)"$/m.exec(text)?.[1].replace(/\\(.)/g, "$1") ?? "";
}

/**
 * Handles imports that end in `?raw`, in place of Vite's own loader. A scenario also exports its title, which the page
 * needs before the engine has loaded.
 * @satisfies {import("vite").Plugin}
 */
export const rawTextPlugin = {
  name: "raw-text",
  enforce: "pre",
  load(id) {
    if (!id.endsWith(QUERY)) return undefined;

    const file = id.slice(0, -QUERY.length);
    this.addWatchFile(file);
    const text = readText(file);
    const title = file.endsWith(".scenario") ? `export const title = ${JSON.stringify(titleOf(text))};` : "";
    return { code: `export default ${JSON.stringify(text)};${title}`, moduleType: "js" };
  },
};
