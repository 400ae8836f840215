// The service worker that makes the site work offline. Files under assets/ have a content hash in their names
// and are served from the cache. Everything else is fetched from the network first, with the cache as a
// fallback. The site build prepends the definitions of `globalThis.precache` and `globalThis.storyOfPage`.
//
// The folder may hold other pages too, so the worker only handles the files that the build has listed.
//
// Each version of the site has its own cache, whose pages always match its scripts. An update takes over at
// once, but earlier caches stay for as long as an open tab might load one of their scripts.

const CACHE_PREFIX = `consensus-playground ${registration.scope} `;
const CACHE = CACHE_PREFIX + globalThis.precache.version;

/** The paths of this version's files, relative to the scope. */
const OWN_FILES = new Set([...globalThis.precache.files, ...globalThis.precache.onDemand]);

/** Matches the name that any version gives to an asset, with its content hash. */
const HASHED_ASSET = /^assets\/[^/]+-[\w-]{8}\.[^/]+$/;

/** The engine and the interpreter for users' programs, which are only cached for visitors who use them. */
const FOR_PROGRAMS = /\/assets\/(program_bg|emscripten-module)-[^/]*\.wasm$/;

/** Hosts let browsers reuse a page for minutes, by which time it may name scripts that no longer exist. */
const REVALIDATE = { cache: "no-cache" };

/** @param {string} url */
const isAsset = (url) => url.startsWith(`${registration.scope}assets/`);

/**
 * Returns true if a web page has arrived in place of another kind of file. A host's fallback page or a network's
 * sign-in page can do that with status 200.
 * @param {string} url
 * @param {Response} response
 */
function isStrayPage(url, { ok, headers }) {
  const isPageUrl = /(\/[^./]*|\.html)$/.test(new URL(url).pathname);
  return ok && !isPageUrl && /^text\/html/i.test(headers.get("Content-Type") ?? "");
}

addEventListener("install", (event) => {
  event.waitUntil(install());
});

addEventListener("activate", (event) => {
  event.waitUntil(clients.claim());
});

addEventListener("fetch", (event) => {
  const { request } = event;
  if (request.method !== "GET" || !request.url.startsWith(registration.scope)) return;

  const file = request.url.slice(registration.scope.length).replace(/[?#].*/, "") || "index.html";
  const isNavigation = request.mode === "navigate";
  if (OWN_FILES.has(file) || OWN_FILES.has(`${file}.html`))
    event.respondWith(isAsset(request.url) ? cacheFirst(event) : networkFirst(event));
  else if (HASHED_ASSET.test(file) && !isNavigation) event.respondWith(earlierAsset(request));

  if (isNavigation) event.waitUntil(deleteUnusedCaches(event.resultingClientId));
});

async function install() {
  const all = globalThis.precache.files.map((file) => new URL(file, registration.scope).href);
  const wanted = (await usesPrograms()) ? all : all.filter((url) => !FOR_PROGRAMS.test(url));

  // Nothing is stored until every file has arrived, so a failure leaves the earlier version as it was.
  const responses = await Promise.all(wanted.map(download));
  const cache = await caches.open(CACHE);
  await Promise.all(wanted.map((url, n) => cache.put(url, responses[n])));
  await skipWaiting();
}

/**
 * Downloads a file to its end. Throws if it's missing, or if a page came instead.
 * @param {string} url
 */
async function download(url) {
  const response = await (isAsset(url) ? fetchAsset(new Request(url)) : fetch(url, REVALIDATE));
  if (!response.ok || isStrayPage(url, response)) throw new Error(`${url} couldn't be downloaded`);

  await response.clone().blob(); // an unread body would keep its connection from the next file
  return response;
}

/**
 * Fetches an asset. A stray page may have come from the browser's HTTP cache, so the second attempt bypasses that.
 * @param {Request} request
 */
async function fetchAsset(request) {
  const response = await fetch(request);
  return isStrayPage(request.url, response) ? fetch(request, { cache: "reload" }) : response;
}

/** Returns true if any version has cached the files for programs, or if an open editor got them without a worker. */
async function usesPrograms() {
  for (const name of await cacheNames()) {
    const requests = await (await caches.open(name)).keys();
    if (requests.some(({ url }) => FOR_PROGRAMS.test(url))) return true;
  }
  const pages = await clients.matchAll({ includeUncontrolled: true });
  return pages.some(({ url }) => url.startsWith(`${registration.scope}write`));
}

/** Returns the names of this site's caches, oldest first. */
async function cacheNames() {
  return (await caches.keys()).filter((name) => name.startsWith(CACHE_PREFIX));
}

/**
 * Deletes the caches of earlier versions, unless another page is open. A later cache is left alone, because
 * it belongs to an update that is being installed.
 * @param {string} openingId the client ID of the page that is being opened
 */
async function deleteUnusedCaches(openingId) {
  const pages = await clients.matchAll();
  if (pages.some(({ id }) => id !== openingId)) return;
  const names = await cacheNames();
  if (!names.includes(CACHE)) return;
  await Promise.all(names.slice(0, names.indexOf(CACHE)).map((name) => caches.delete(name)));
}

/**
 * Serves one of this version's assets.
 * @param {FetchEvent} event
 */
async function cacheFirst(event) {
  const { request } = event;
  const cache = await caches.open(CACHE);
  const cached = await findCached(request.url, cache);
  if (cached) return cached;

  const response = (await findInAnyVersion(request.url)) ?? (await fetchAsset(request));
  store(event, cache, response);
  return response;
}

/**
 * Serves a script to a tab that was opened before an update. The name may also be that of someone else's file, so the
 * host's copy comes first and nothing is stored.
 * @param {Request} request
 */
async function earlierAsset(request) {
  const response = await fetchAsset(request).catch(() => Response.error());
  if (response.ok && !isStrayPage(request.url, response)) return response;
  return (await findInAnyVersion(request.url)) ?? response;
}

/**
 * Looks up an asset in all of this site's caches.
 * @param {string} url
 */
async function findInAnyVersion(url) {
  for (const cacheName of await cacheNames()) {
    const cached = await caches.match(url, { cacheName });
    if (cached && !isStrayPage(url, cached)) return cached; // an earlier worker may have kept a stray page
  }
}

/**
 * Serves a file whose name doesn't change between versions. Its cached copy is never replaced, because the
 * network's copy may belong to a later version, whose scripts aren't in this cache.
 * @param {FetchEvent} event
 */
async function networkFirst(event) {
  const { request } = event;
  const cache = await caches.open(CACHE);
  const cached = await findCached(request.url, cache);
  try {
    const response = await fetch(request, REVALIDATE);
    if (!cached) store(event, cache, response);
    return response;
  } catch (error) {
    if (cached) return cached;

    // The questions' pages are too large to precache, but the playground has their stories.
    const story = globalThis.storyOfPage(request.url.replace(registration.scope, "/"));
    if (!story || request.mode !== "navigate") throw error;
    return Response.redirect(`${registration.scope}#${story}`);
  }
}

/**
 * Caches a successful response in the background.
 * @param {FetchEvent} event
 * @param {Cache} cache
 * @param {Response} response
 */
function store(event, cache, response) {
  if (!response.ok || isStrayPage(event.request.url, response)) return;
  event.waitUntil(cache.put(event.request, response.clone()).catch(() => {})); // the storage may be full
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
