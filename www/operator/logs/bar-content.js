// The text next to the picture: the request for logs, the diagnosis, or the event that is being shown.

import { ALONE } from "../../views/player/story/content.js";

/** @import { Caption, ObservedView } from "../../engine/types" */
/** @import { Content } from "../../views/player/story/story-bar.js" */

const DETAILS = { kind: "lines", words: "Show details" };
const OTHER_LOGS = { kind: "others", words: "Open other logs" };

/**
 * Returns the text that asks for logs.
 * @returns {Content}
 */
export function question() {
  return {
    ...ALONE,
    headline: "Why doesn't my cluster have a leader?",
    detail: "Drop the logs of all its servers on this page, just as they are. Nothing leaves your browser.",
    offer: { kind: "choose", words: "Choose files", lit: true },
    links: [{ kind: "example", words: "Show an example" }],
  };
}

/**
 * Returns the headline, the first sentence after it and the next step. The other sentences go under the
 * button.
 * @param {Pick<ObservedView, "files" | "headline" | "details" | "advice" | "steps" | "broken">} observed
 * @returns {Content}
 */
export function answer({ files, headline, details, advice, steps, broken }) {
  return {
    ...ALONE,
    tone: broken.length ? "failure" : "standalone",
    heading: files.join(", "),
    headline,
    text: details[0] ?? "",
    detail: advice?.text.replaceAll("`", "") ?? "",
    offer: { kind: "watch", words: steps.length ? "Watch it happen" : "Next", lit: true },
    links: [DETAILS, OTHER_LOGS],
  };
}

/**
 * Returns the text for one event.
 * @param {(Pick<Caption, "text"> & Partial<Caption>) | null | undefined} caption
 * @param {string} when the formatted time
 * @param {boolean} isLast
 * @returns {Content}
 */
export function event(caption, when, isLast) {
  const toAnswer = { kind: "verdict", words: "Back to the answer" };
  return {
    ...ALONE,
    heading: when,
    text: caption?.text ?? "Nothing has happened yet.",
    tone: caption?.rule ? "failure" : "standalone",
    offer: isLast ? { ...toAnswer, lit: true } : { kind: "watch", words: "Next", lit: true },
    links: [...(isLast ? [] : [toAnswer]), DETAILS, OTHER_LOGS],
  };
}
