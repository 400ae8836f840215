// The oldest browsers that the site supports, as docs/compatibility.md promises.

export const OLDEST_BROWSERS = { chrome: "125", firefox: "126", safari: "17.4" };

/** Makes Vite compile newer syntax for those browsers. Its default target changes from one release to the next. */
export const BUILD_TARGET = Object.entries(OLDEST_BROWSERS).map(([name, version]) => name + version);
