// Starts a worker even when the playground is embedded in another site, so that the engine never blocks that
// site's main thread. A page can only start workers from its own origin, so a cross-origin page gets a small
// blob script that imports ours.

/** How long the blob URL stays valid, in milliseconds. The browser will have read the script by then. */
const REVOKE_AFTER_MS = 30_000;

/**
 * @param {() => Worker} start starts the worker directly if the page and the script have the same origin
 * @param {string} address the script's URL
 */
export function startAnywhere(start, address) {
  const { href, origin, protocol } = new URL(address, import.meta.url);
  // A bundler that inlines the script as a `data:` URL has also bundled the worker for `start`.
  if (origin === globalThis.origin || protocol === "data:") return start();

  const source = `import ${JSON.stringify(href)};`;
  const blobUrl = URL.createObjectURL(new Blob([source], { type: "text/javascript" }));
  setTimeout(() => URL.revokeObjectURL(blobUrl), REVOKE_AFTER_MS);
  return new Worker(trusted(blobUrl), { type: "module" });
}

/**
 * The policy that approves the script URL on pages that require Trusted Types.
 * @type {{ createScriptURL: (address: string) => any } | undefined}
 */
let policy;

/**
 * @param {string} address
 * @returns {string}
 */
function trusted(address) {
  const { trustedTypes } = /** @type {*} */ (globalThis);
  if (!trustedTypes) return address;

  policy ??= trustedTypes.createPolicy("consensus-playground", {
    createScriptURL: (/** @type {string} */ one) => one,
  });
  return policy?.createScriptURL(address) ?? address;
}
