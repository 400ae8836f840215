// The HTML snippets that show a run on another page.

import { pageOfLink } from "../../side-products/links.js";
import { escaped } from "../../ui/escape.js";

/** The folder that the player's zip unpacks to. */
export const PLAYER_FOLDER = "consensus";

/**
 * A frame that keeps the playground's origin shares its cache and its engine with the other frames on the page. Its
 * link to the sandbox or the editor opens a new tab.
 */
const PERMISSIONS = "allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox";

/** The height of an element that doesn't name one, in pixels. */
const USUAL_HEIGHT = 420;
/** The height to which that element grows on a phone. */
const NARROW_HEIGHT = 480;
/** The height that it gains below a width of 520 pixels. In padding, a percentage refers to the container's width. */
const GROWTH = `clamp(0px, (520px - 100%) * 999, ${NARROW_HEIGHT - USUAL_HEIGHT}px)`;

/** @typedef {{ svg: string, alt: string }} Poster the picture that an element shows until it has loaded */

/**
 * @typedef {object} Embedding
 * @property {string} root the URL of the playground's folder
 * @property {string} link
 * @property {string} title
 * @property {number} width
 * @property {number} height
 * @property {"auto" | "light" | "dark"} theme
 * @property {boolean} autoplay
 * @property {boolean} [sandbox] true to show the sandbox instead of a figure
 * @property {boolean} [isUntouched] true for a cluster without a story or any actions
 * @property {string} [picture] the values of `show` that make up the picture. Without them, the figure chooses
 * @property {Poster | null} [poster]
 */

/**
 * Returns the height of a figure's iframe. It can't grow on a phone as the element does, so it starts out higher.
 * A sequence diagram has had its height chosen already.
 * @param {Pick<Embedding, "height" | "picture">} figure
 */
export function frameHeight({ height, picture }) {
  return height === USUAL_HEIGHT && !picture?.includes("messages") ? NARROW_HEIGHT : height;
}

/**
 * Returns the iframe snippet. It isn't `loading="lazy"`, because an iframe that hasn't loaded can't prepare to be printed.
 * Its page only fetches the engine once it's in view.
 * @param {Embedding} embedding
 */
export function frameSnippet(embedding) {
  const { root, link, title, width } = embedding;
  const page = new URL("embed.html", root);
  page.search = String(new URLSearchParams(optionsOf(embedding)));
  page.hash = link;

  const inside = attributes({
    src: page.href,
    title,
    width,
    height: frameHeight(embedding),
    style: "max-width: 100%; border-radius: 12px", // or its corners may be opaque: see embed/page.css
    sandbox: PERMISSIONS,
  });
  return `<iframe ${inside} frameborder="0"></iframe>`;
}

/**
 * Returns the custom element snippet. The inner link supplies the scenario and is the fallback without
 * JavaScript.
 * @param {Embedding} embedding
 */
export function elementSnippet(embedding) {
  const { root, link } = embedding;
  const page = new URL(pageOfLink(link) ?? `#${link}`, root);
  const fallback = `<a ${attributes({ href: page.href })}>${contentOf(embedding)}</a>`;
  return withScript(new URL("embed.js", root).href, elementOptionsOf(embedding), fallback);
}

/**
 * Returns the snippet for a site that hosts the player itself, and so has no playground to link to.
 * @param {Embedding} embedding
 */
export function ownSiteSnippet(embedding) {
  const options = { ...standaloneOptionsOf(embedding), link: `#${embedding.link}` };
  return withScript(`/${PLAYER_FOLDER}/embed.js`, options, contentOf(embedding));
}

/**
 * Returns what an element shows until its first frame, and to readers without scripts. The picture has the figure's
 * size even before the element is defined, whatever the host page does to its images.
 * @param {Embedding} embedding
 */
function contentOf({ poster, title, width, height }) {
  if (!poster) return escaped(title);

  const size = `box-sizing: content-box; max-width: 100%; height: ${height}px; max-height: 100%`;
  const spacing = `margin: 0; padding: 0 0 ${height === USUAL_HEIGHT ? GROWTH : 0}`;
  const style = `display: block; ${size}; ${spacing}; object-fit: contain; object-position: top`;
  // Markdown, template languages and editors all leave Base64 alone.
  const bytes = Array.from(new TextEncoder().encode(poster.svg), (byte) => String.fromCharCode(byte));
  const src = `data:image/svg+xml;base64,${btoa(bytes.join(""))}`;
  return `<img ${attributes({ alt: poster.alt, width, style, src })}>`;
}

/**
 * Returns the attributes of an element that doesn't link to the sandbox.
 * @param {Omit<Embedding, "root" | "link" | "title">} embedding
 */
export function standaloneOptionsOf(embedding) {
  return { ...elementOptionsOf(embedding), show: partsOf(embedding) };
}

/**
 * Returns a figure's parts, other than its link to the sandbox. Naming `story` would keep an untouched cluster from
 * being live.
 * @param {Pick<Embedding, "picture" | "isUntouched">} embedding
 */
function partsOf({ picture = "stage", isUntouched }) {
  return `${picture} caption transport ${isUntouched ? "" : "story "}actions`;
}

/**
 * @param {string} src
 * @param {Record<string, string | number>} options
 * @param {string} fallback HTML
 */
function withScript(src, options, fallback) {
  return `<script type="module" ${attributes({ src })}></script>
<consensus-playground ${attributes(options)}>${fallback}</consensus-playground>`;
}

/**
 * Returns the options that differ from the element's defaults.
 * @param {Omit<Embedding, "root" | "link" | "title">} embedding
 * @returns {Record<string, string>}
 */
function optionsOf(embedding) {
  const { theme, autoplay, sandbox, picture } = embedding;
  return {
    ...(theme !== "auto" && { theme }),
    ...(autoplay && { autoplay: "" }),
    ...(sandbox && { sandbox: "" }),
    ...(picture && { show: `${partsOf(embedding)} link` }),
  };
}

/** @param {Omit<Embedding, "root" | "link" | "title">} embedding */
function elementOptionsOf(embedding) {
  const { width, height } = embedding;
  const style = `display: block; min-height: ${height}px`; // reserves space until the script loads

  // An element without a height grows on a phone, where the logs go below the servers.
  return { width, ...(height !== USUAL_HEIGHT && { height }), ...optionsOf(embedding), style };
}

/** @param {Record<string, string | number>} values */
function attributes(values) {
  return Object.entries(values)
    .map(([name, value]) => `${name}="${escaped(String(value))}"`)
    .join(" ");
}
