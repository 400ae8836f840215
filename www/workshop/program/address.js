// Recognises links to programs. The front page uses this to redirect them, so it has no dependencies.

/** Matches a link up to its data, in a bare fragment, a URL or a redirect, and captures its version. */
export const PROGRAM_PREFIX =
  /^(?:[^#]*#|[^#]*?(?:%(?:25){0,2}23|\*)|(?!.*#))\W{0,8}program(\d+)(?:=|%(?:25){0,2}3D)/i;

/**
 * True if a URL or fragment is a link to a program. The link may still be damaged or from a newer version.
 * @param {string} address
 */
export const isProgramLink = (address) => PROGRAM_PREFIX.test(address);
