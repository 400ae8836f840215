// Draws one moment of a run, as a story with one step.

import { withNames } from "../../ui/names.js";
import { changedRules } from "../player/captions.js";
import { detailsOf } from "../player/headline.js";
import { struckState } from "../player/story/struck.js";
import { recapNote } from "../stage/recap-note.js";
import { stepPicture } from "./story.js";

/** @import { PictureInput } from "./image.js" */

/**
 * @param {PictureInput} moment
 * @param {import("./story.js").Appearance} [appearance]
 * @param {string} [sentence] replaces the run's own caption
 * @returns {import("../stage/scene.js").Shape} an `svg`
 */
export function momentPicture(moment, appearance = {}, sentence = "") {
  const { frame, info } = moment;
  const { harm } = frame;
  const account = harm ? [harm.harm, harm.now, harm.clients, harm.how, `That breaks ${harm.promise}.`] : [];
  const violation = account.filter(Boolean).join(" ");
  const given = sentence || captionAt(moment);
  const caption = withNames(given || violation, info);

  // The picture has no earlier steps to explain how its run differs from an ordinary one.
  const rules = struckState(info, frame) ? [] : changedRules(frame);
  const { servers = true, messages, preset } = appearance;
  const notes = [
    { text: servers && !messages ? recapNote(frame, info, preset) : "", colour: "dim" },
    { text: given && withNames(violation, info), colour: "red" },
    { text: [info.synthetic, ...rules].join(" ").trim(), colour: "dim" },
  ].filter(({ text }) => text);

  return stepPicture([{ caption, notes, moment, approach: [] }], 0, appearance);
}

/**
 * Returns what the run says about a moment. A violation matters more than the latest event, so only an author's
 * caption is kept beside it.
 * @param {PictureInput} moment
 */
function captionAt({ frame: { caption, pause, harm }, headline }) {
  if (headline) return `${headline.title} ${detailsOf(headline)}`;

  const text = harm && !caption?.authored ? "" : caption?.text;
  return [text, pause?.kind === "ask" && pause.text].filter(Boolean).join(" ");
}
