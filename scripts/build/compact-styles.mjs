// The elements' styles are template literals, which the minifier treats as text. This removes their comments and
// spare whitespace, so that explaining a style adds nothing to the download.

/** Matches a template with Lit's `css` tag, or its part up to the first template that is nested in it. */
const STYLES = /(?<=\bcss`)[^`]*/g;
const COMMENT = /\/\*.*?\*\//gs;
/** Matches the space after a property's colon, or after a comma that isn't at the end of a string. */
const SPACE = /(?<=^ *[-\w]+:|,) (?!")/gm;
/** Matches the end of a line that a brace, a semicolon or a comma already separates from the next one. */
const LINE_END = /(?: (?=\{\n)|(?<=[{;,]|^ *\})\s*\n\s*)/gm;

/** @param {string} styles */
function compact(styles) {
  const declarations = styles.replace(COMMENT, "").replace(SPACE, "");
  return declarations
    .replace(LINE_END, "")
    .replace(/\s*\n\s*/g, " ")
    .replaceAll(";}", "}");
}

/** @satisfies {import("vite").Plugin} */
export const compactStylesPlugin = {
  name: "compact-styles",
  apply: "build",
  transform: {
    filter: { id: { include: /\.js$/, exclude: /node_modules/ }, code: "css`" },
    handler: (code) => code.replace(STYLES, compact),
  },
};
