// `npm start`, the npm package and the single-file build reuse the page's code, but need their own versions of a few
// modules, such as the one that starts workers.

/**
 * Creates a Vite plugin that replaces some modules with others.
 * @param {Map<string, string>} substitutes maps a module's path to the path of its replacement
 * @returns {import("vite").Plugin}
 */
export function substitutePlugin(substitutes) {
  /**
   * The substitutes by module ID. An ID isn't always spelled like the path: on Windows, it has forward slashes.
   * @type {Map<string, string>}
   */
  const byId = new Map();

  return {
    name: "substitute",
    enforce: "pre",

    async buildStart() {
      const { normalizePath } = await import("vite"); // it may not be installed yet when this module loads
      const idOf = async (/** @type {string} */ file) =>
        (await this.resolve(normalizePath(file)))?.id ?? this.error(`can't find the module ${file}`);

      for (const [original, replacement] of substitutes)
        byId.set(await idOf(original), await idOf(replacement));
    },

    async resolveId(source, importer, options) {
      const found = await this.resolve(source, importer, { ...options, skipSelf: true });
      return byId.get(found?.id) ?? found;
    },
  };
}
