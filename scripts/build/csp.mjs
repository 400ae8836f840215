// The site's content security policy. It allows same-origin resources and WebAssembly, and blocks inline
// scripts and styles.

const POLICY = {
  "default-src": "'none'",
  "script-src": "'self' 'wasm-unsafe-eval'",
  "style-src": "'self'",
  "img-src": "'self' blob:", // blob: is for pictures that the page draws itself
  "font-src": "'self'",
  "connect-src": "'self'",
  "worker-src": "'self' blob:", // sandboxed iframes start their worker from a blob: URL
  "manifest-src": "'self'",
  "base-uri": "'none'",
  "form-action": "'none'",
};

/**
 * Formats a policy as a header value.
 * @param {Record<string, string>} policy
 */
export const policyText = (policy) =>
  Object.entries(policy)
    .map(([directive, sources]) => `${directive} ${sources}`)
    .join("; ");

/** The policy for the <meta> tag, which works on any host. */
export const metaPolicy = policyText(POLICY);

/** The policy for the HTTP header. It also forbids framing, which a <meta> tag can't do. */
export const headerPolicy = policyText({ ...POLICY, "frame-ancestors": "'none'" });

/** Matches the path of embed.html, the only page that other sites may frame. */
export const FRAMED_PAGE = /\/embed(\.html)?$/;

/**
 * The policy that embed.html starts with. WebKit doesn't match 'self' in a frame with an opaque origin, so the page's
 * script narrows each `*` to the site's origin: see www/playground/embed/narrow-policy.js.
 */
export const framedPolicy = metaPolicy.replaceAll("'self'", "*");
