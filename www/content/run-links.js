// Tells a link to a run from the other links that a figure's fallback content may have.

import { PROTOCOLS } from "./protocols.js";
import { findLesson } from "./scenarios.js";
import { fragmentOf, restored, storyOfPage } from "./story-address.js";

/** Matches the start of a fragment that holds a run's code, a scenario or a program. */
const RUN = /^(?:(?:[a-z\d-]+\.)?\d|(?:text|program)\d*(?:=|%3D))/i;

/**
 * True if a URL has a fragment or leads to a story's page, even through a redirect. Other sites have lessons and rules
 * too, so an address in such a folder has to hold a run, or name one of our stories.
 * @param {string} url
 */
export function linksToRun(url) {
  const address = restored(url);
  if (!storyOfPage(address)) return address.includes("#");

  const link = fragmentOf(url);
  const [name, protocol] = link.split("/");
  if (name === "rules") return PROTOCOLS.some(({ key }) => key === protocol);
  return findLesson({ key: name }) !== undefined || RUN.test(fragmentOf(address));
}
