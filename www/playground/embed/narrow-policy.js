// Limits embed.html to the files of its own site.
//
// In an iframe that is sandboxed without `allow-same-origin`, WebKit matches nothing against a content
// security policy's 'self'. The build doesn't know the site's origin, so the page's policy says `*` instead
// (see scripts/build/csp.mjs), and a second policy fills in the origin. A request has to satisfy both.

/** Adds the policy that names this page's origin. Call it before acting on anything in the page's URL. */
export function narrowPolicy() {
  const built = document.head.querySelector('meta[http-equiv="Content-Security-Policy"]');
  if (!built) return; // the dev server doesn't add a policy

  const narrow = /** @type {HTMLMetaElement} */ (built.cloneNode());
  // 'self' covers the hosts that a policy can't name, such as IPv6 addresses.
  narrow.content = narrow.content.replaceAll("*", `'self' ${location.origin}`);
  built.after(narrow);
}
