// The page imports lessons, programs and lists as text, as in `import text from "./order.txt?raw"`, and splits them at
// "\n". An editor on Windows may save them with CRLF, so their line endings are normalised here for all those parsers.

import { readText } from "../tools.mjs";

const QUERY = "?raw";

/**
 * Handles imports that end in `?raw`, in place of Vite's own loader.
 * @satisfies {import("vite").Plugin}
 */
export const rawTextPlugin = {
  name: "raw-text",
  enforce: "pre",
  load(id) {
    if (!id.endsWith(QUERY)) return undefined;

    const file = id.slice(0, -QUERY.length);
    this.addWatchFile(file);
    return { code: `export default ${JSON.stringify(readText(file))};`, moduleType: "js" };
  },
};
