// The service worker that makes the site work offline. Files under assets/ have a content hash in their names
// and are served from the cache. Everything else is fetched from the network first, with the cache as a
// fallback. The site build prepends the definition of `globalThis.precache`.

const CACHE_PREFIX = `consensus-playground ${registration.scope} `;
const CACHE = CACHE_PREFIX + globalThis.precache.version;

addEventListener("install", (event) => {
  event.waitUntil(install());
});

addEventListener("activate", (event) => {
  event.waitUntil(
    caches
      .keys()
      .then((names) => names.filter((name) => name.startsWith(CACHE_PREFIX) && name !== CACHE))
      .then((old) => Promise.all(old.map((name) => caches.delete(name))))
      .then(() => clients.claim()),
  );
});

addEventListener("fetch", (event) => {
  const { request } = event;
  if (request.method === "GET" && request.url.startsWith(registration.scope))
    event.respondWith(respond(event));
});

async function install() {
  const { files, forPrograms } = globalThis.precache;
  const cache = await caches.open(CACHE);
  await cache.addAll(files);
  // The files for programs are cached on first use, but an open editor has fetched them without this worker.
  const pages = await clients.matchAll({ includeUncontrolled: true });
  if (pages.some(({ url }) => url.startsWith(`${registration.scope}write`))) await cache.addAll(forPrograms);
  await skipWaiting();
}

/** @param {FetchEvent} event */
async function respond(event) {
  const { request } = event;
  const cache = await caches.open(CACHE);
  const cached = await findCached(request.url, cache);
  if (cached && request.url.startsWith(`${registration.scope}assets/`)) return cached;
  try {
    const fresh = await fetch(request);
    if (fresh.ok) event.waitUntil(cache.put(request, fresh.clone()).catch(() => {})); // the storage may be full
    return fresh;
  } catch (error) {
    if (cached) return cached;
    throw error;
  }
}

/**
 * Looks up a URL in the cache. Some hosts redirect `course.html` to `course`, so this tries both. Browsers
 * reject a redirected response to a navigation, so such a response is copied into a new one.
 * @param {string} url
 * @param {Cache} cache
 */
async function findCached(url, cache) {
  const bare = url.replace(/[?#].*/, "");
  const cached = (await cache.match(bare, { ignoreSearch: true })) ?? (await cache.match(`${bare}.html`));
  return cached?.redirected ? new Response(cached.body, cached) : cached;
}
