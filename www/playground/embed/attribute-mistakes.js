// Finds the attributes of a figure, or the parameters of embed.html, that wouldn't have the effect that their author
// expects. Frameworks add attributes of their own, so an unknown name only counts if it's close to one of ours.

import { editDistance } from "../../ui/letters.js";
import { ATTRIBUTES, keyword, PARAMETERS, PARTS, pixels } from "./properties.js";

/** @import { Mistakes } from "../../views/run/mistakes.js" */

/** A scenario's settings, apart from `title`, `open` and `link`, which are also attributes. */
const SETTINGS = [
  ...["protocol", "servers", "clients", "seed", "names", "members", "option", "with", "without", "preset"],
  ...["network", "disk", "client-timeout", "client-retries", "auto-retry", "compare", "engine", "twin"],
];
/** Other words for `servers`. The first is also close to `names`. */
const SERVERS = ["nodes", "replicas"];
/** @type {Record<string, string[]>} */
const CHOICES = { theme: ["light", "dark", "auto"], labels: ["protocol", "plain"] };
/** The values with which people switch on `autoplay` or `sandbox`, besides its own name. */
const ON = ["true", "yes", "on", "1"];
/** The values that describe a figure's default width. */
const FULL_WIDTH = ["100%", "auto"];

/**
 * @param {Iterable<[name: string, value: string]>} given
 * @param {string[]} [supported] the names that have an effect
 * @param {string[]} [options] the keys of the protocol's options
 * @returns {Mistakes}
 */
export function attributeMistakes(given, supported = ATTRIBUTES, options = []) {
  /** @type {Mistakes} */
  const { errors, warnings } = { errors: [], warnings: [] };
  for (const [name, value] of given) {
    const error = errorIn(name, value, options);
    const warning = supported.includes(name) ? valueWarning(name, value) : nameWarning(name);
    if (error) errors.push(`${name}: ${error}`);
    else if (warning) warnings.push(`${name}: ${warning}`);
  }
  return { errors, warnings };
}

/**
 * Describes a mistake that makes the figure show the wrong thing, or returns an empty string.
 * @param {string} name
 * @param {string} value
 * @param {string[]} options
 */
function errorIn(name, value, options) {
  const isOption = options.includes(name);
  const line = isOption ? `option ${name} ${value || "on"}` : `${name} ${value}`.trim();
  if (isOption || SETTINGS.includes(name))
    return `this is a setting, not an attribute. Put the line \`${line}\` in the scenario.`;

  const unknown =
    name === "show" ? value.split(/[\s,]+/).filter((word) => word && !PARTS.includes(keyword(word))) : [];
  return unknown.length ? `unknown part “${unknown.join(" ")}”. Valid parts: ${PARTS.join(", ")}.` : "";
}

/**
 * @param {string} name
 * @param {string} typed
 */
function valueWarning(name, typed) {
  const value = keyword(typed);
  if (!value || (name === "width" && FULL_WIDTH.includes(value))) return "";

  if (CHOICES[name]?.includes(value) === false)
    return `unknown value “${typed}”. Valid values: ${CHOICES[name].join(", ")}.`;
  if (["width", "height"].includes(name) && !pixels(value))
    return `“${typed}” isn't a number of pixels, such as 600 or 600px.`;
  if (["autoplay", "sandbox"].includes(name) && ![name, ...ON].includes(value))
    return `any value switches it on, even “${typed}”. Leave it out to switch it off.`;
  return "";
}

/** @param {string} name one that has no effect */
function nameWarning(name) {
  if (ATTRIBUTES.includes(name))
    return `embed.html doesn't have this parameter. Valid parameters: ${PARAMETERS.join(", ")}.`;
  if (name === "name" || !/^[a-z]+$/i.test(name)) return "";

  const typos = name.length > 4 ? 2 : 1;
  const isNear = (/** @type {string} */ known) => editDistance(keyword(name), known) <= typos;
  const attribute = ATTRIBUTES.find(isNear);
  const setting = SERVERS.includes(keyword(name)) ? "servers" : SETTINGS.find(isNear);
  if (attribute) return `unknown attribute. Did you mean \`${attribute}\`?`;
  return setting ? `unknown attribute. Did you mean the line \`${setting}\` in the scenario?` : "";
}
