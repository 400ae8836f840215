// The minifier leaves template literals alone, so every figure would download the comments and indentation in its styles.

/** Matches a `css` template, up to its end or to a template that is nested in it. */
const STYLES = /\bcss`[^`]*`/g;
/** Matches indentation, and a comment on lines of its own, which can't be part of a value. */
const UNUSED = /^ *\/\*[^*]*\*\/$|^ +/gm;

/** @satisfies {import("vite").Plugin} */
export const cssCommentsPlugin = {
  name: "css-comments",
  apply: "build",
  transform: {
    filter: { id: /\.js$/, code: "css`" },
    handler: (code) => ({ code: code.replace(STYLES, (styles) => styles.replace(UNUSED, "")), map: null }),
  },
};
