// Draws the player's page of rules as a shareable image with their name on it.

import "../../share/picture-box.js";
import { html } from "../../../ui/element.js";
import { svgImage } from "../../../views/pictures/image.js";
import { pictureFile } from "../../../views/pictures/markup.js";
import { paragraph } from "../../../views/pictures/text-layout.js";

/** @import { Play } from "../play.js" */

const WIDTH = 640;
const EDGE = 40;
/** The width reserved for a rule's number, in pixels. */
const NUMBER = 34;

/**
 * @param {Play["session"]} session
 * @param {string} name the player's name; may be empty
 */
function pictureOf({ subject, found }, name) {
  const title = `${subject.name}, as built by ${name.trim() || "me"}`;
  const head = paragraph(title, EDGE, 30, { size: 26, width: WIDTH - 2 * EDGE, colour: "ink", bold: true });

  let top = head.bottom + 14;
  const rules = found.flatMap(({ words }, n) => {
    const face = { size: 16, width: WIDTH - 2 * EDGE - NUMBER, colour: "ink" };
    const number = paragraph(String(n + 1), EDGE, top, { ...face, colour: "dim" });
    const rule = paragraph(words, EDGE + NUMBER, top, face);
    top = rule.bottom + 9;
    return [...number.shapes, ...rule.shapes];
  });

  const shapes = [...head.shapes, ...rules].map((shape, n) => ({ ...shape, key: String(n) }));
  return pictureFile(svgImage(WIDTH, top + 26, title, shapes, "light"));
}

/**
 * Renders the image and a field for the name.
 * @param {Play} play
 */
export function renderSignedPicture(play) {
  const svg = pictureOf(play.session, play.name);
  const fileName = `${play.session.subject.name} by ${play.name || "me"}`;
  const onInput = (/** @type {{ target: HTMLInputElement }} */ { target }) => play.setName(target.value);

  return html`
    <details class="signature">
      <summary>Share your rules as a picture</summary>
      <input type="text" maxlength="40" placeholder="Your name" aria-label="Your name on the picture"
        .value=${play.name} @input=${onInput}>
      <playground-picture .svg=${svg} .name=${fileName}></playground-picture>
    </details>`;
}
