// The elements' styles are template literals, which the minifier treats as text. This removes their comments and
// indentation, so that explaining a style adds nothing to the download.

/** Matches a template with Lit's `css` tag, or its part up to the first template that is nested in it. */
const STYLES = /(?<=\bcss`)[^`]*/g;
const COMMENT = /\/\*.*?\*\//gs;

/** @param {string} styles */
const compact = (styles) => styles.replace(COMMENT, "").replace(/\s*\n\s*/g, " ");

/** @satisfies {import("vite").Plugin} */
export const compactStylesPlugin = {
  name: "compact-styles",
  apply: "build",
  transform: {
    filter: { id: { include: /\.js$/, exclude: /node_modules/ }, code: "css`" },
    handler: (code) => code.replace(STYLES, compact),
  },
};
