// The entry point of the single-file build. It shows the playground, a landing page or the licences, depending on
// the query string.

import playgroundStyles from "../../../www/playground/app/page.css?inline";
import courseStyles from "../../../www/playground/course/page.css?inline";

const VIEWS = {
  playground: { styles: playgroundStyles, start: () => import("../../../www/playground/app/app.js") },
  course: { styles: courseStyles, start: () => import("../../../www/playground/course/page.js") },
  play: { styles: courseStyles, start: () => import("../../../www/playground/course/play-page.js") },
  cluster: { styles: courseStyles },
  write: { styles: courseStyles, start: () => import("./write-page.js") },
  licences: { styles: courseStyles },
};

const options = new URLSearchParams(location.search);
const asked = options.get("page") ?? ["course", "licences"].find((key) => options.has(key));
const name = Object.hasOwn(VIEWS, asked) ? asked : "playground";
const { styles, start } = VIEWS[name];
const sheet = new CSSStyleSheet();
sheet.replaceSync(styles);
document.adoptedStyleSheets = [sheet];
document.body.replaceChildren(document.getElementById(`page-${name}`).content);
if (name !== "playground") import("../../../www/playground/app/site-header.js");
start?.();
