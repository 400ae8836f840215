// Applies the user's edits to the text of a plan, such as `etcd/virginia=2,ireland=1/timeout=1.5s`.
// These functions only handle the canonical form that the engine returns. The engine validates the result.

/** @import { PlanAnswer as Answer } from "../../engine/types" */

/** Leaves a round trip to the engine, which uses its built-in figure or asks for one. */
const BUILT_IN = "auto";
/** Matches milliseconds with a thousands separator. A round trip is at most 5,000 ms, so "23,456" has decimals. */
const THOUSANDS = /^([1-9])[,\s](\d{3}(?:\.\d+)?\s*(?:ms)?)$/i;
const CUSTOM_REGION = "my-region";

/** @param {string} text */
function parse(text) {
  const [system, sites = "", ...settings] = text.split("/");
  return { system, sites: sites.split(",").map((site) => site.split("=")), settings };
}

/** @param {ReturnType<typeof parse>} plan */
function format({ system, sites, settings }) {
  return [system, sites.map(([key, count]) => `${key}=${count}`).join(","), ...settings].join("/");
}

/** @param {string} setting */
const nameOf = (setting) => setting.split("=")[0];

/**
 * Returns the plan with a setting added or replaced.
 * @param {string} text
 * @param {string} setting such as `pause=1s`
 */
export function withSetting(text, setting) {
  const plan = parse(text);
  const others = plan.settings.filter((other) => nameOf(other) !== nameOf(setting));
  return format({ ...plan, settings: [...others, setting] });
}

/**
 * Returns the plan for another system, with that system's default timeout.
 * @param {string} text
 * @param {string} system
 */
export function withSystem(text, system) {
  const plan = parse(text);
  const settings = plan.settings.filter((setting) => !["timeout", "multiplier"].includes(nameOf(setting)));
  return format({ ...plan, system, settings });
}

/**
 * Returns an unused name for a custom region.
 * @param {string[]} used
 */
export function customRegion(used) {
  let name = CUSTOM_REGION;
  for (let number = 2; used.includes(name); number += 1) name = `${CUSTOM_REGION}-${number}`;
  return name;
}

/**
 * Returns the plan with a server added to or removed from a region. An empty region is removed.
 * @param {Answer} answer
 * @param {string} key
 * @param {number} change 1 or -1
 */
export function withServers(answer, key, change) {
  const plan = parse(answer.words);
  const before = plan.sites.map(([name]) => name);

  const site = plan.sites.find(([name]) => name === key);
  if (site) site[1] = String(Number(site[1]) + change);
  else if (change > 0) plan.sites.push([key, "1"]);
  const sites = plan.sites.filter(([, count]) => Number(count) > 0);
  const after = sites.map(([name]) => name);

  const settings = plan.settings.filter((setting) => {
    const [name, value] = setting.split("=");
    return name !== "rtt" && (name !== "leads" || after.includes(value));
  });

  const hadRoundTrips = plan.settings.some((setting) => nameOf(setting) === "rtt");
  const [first] = answer.places;
  // A plan with a single custom region needs no round trips until a second region is added.
  const needsRoundTrips = hadRoundTrips || key.startsWith(CUSTOM_REGION) || first.isCustom;
  if (needsRoundTrips && after.length > 1) settings.push(`rtt=${carriedOver(answer, before, after).join()}`);

  return format({ ...plan, sites, settings });
}

/**
 * Returns the round trips between the regions in `after`, keeping the user's own.
 * @param {Answer} answer
 * @param {string[]} before the regions of the answer
 * @param {string[]} after
 */
function carriedOver({ links }, before, after) {
  return after.flatMap((high, index) =>
    after.slice(0, index).map((low) => {
      const link = links.find(({ ends: [from, to] }) => before[from] === low && before[to] === high);
      return spelt(link);
    }),
  );
}

/** @param {Answer["links"][number]} [link] */
const spelt = (link) => (link?.isOwn ? link.roundTrip : BUILT_IN);

/**
 * Returns the plan with one round trip replaced.
 * @param {Answer} answer
 * @param {number} index of the link in the answer
 * @param {string} input what the user typed: milliseconds, a ping summary, or nothing for the built-in figure
 */
export function withRoundTrip({ words, links }, index, input) {
  // In a plan a comma separates round trips, whereas in a field it marks thousands or decimals.
  const roundTrip =
    input
      .trim()
      .replace(THOUSANDS, "$1$2")
      .replace(/,(?=\d)/g, ".") || BUILT_IN;
  const roundTrips = links.map((link, other) => (other === index ? roundTrip : spelt(link)));
  return withSetting(words, `rtt=${roundTrips.join()}`);
}
