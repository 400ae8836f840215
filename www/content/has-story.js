// Which rules have a recorded story. Only the files' names are bundled, so the sandbox can ask without loading them.

const PATHS = Object.keys(import.meta.glob("./rules/*/*.scenario"));

/**
 * @param {string} protocol
 * @param {string} rule
 */
export function hasStory(protocol, rule) {
  return PATHS.includes(`./rules/${protocol}/${rule}.scenario`);
}
