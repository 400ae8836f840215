// Draws what a figure shows. The saved picture and the one in the embed code both come from a figure, so that neither
// can differ from it.

import { withDiagram } from "../../views/pictures/diagram.js";
import { pictureFile } from "../../views/pictures/markup.js";
import { currentPicture } from "../../views/pictures/print.js";
import { FeedSource } from "../../views/player/feed-source.js";
import { standaloneOptionsOf } from "./snippets.js";

/** @import { Appearance } from "../../views/pictures/story.js" */
/** @import { Embedding } from "./snippets.js" */

/**
 * The parts of a figure that are used here. Its class is in a higher layer.
 * @typedef {import("../../views/pictures/print.js").PrintableElement & {
 *   opener: { ready(): Promise<void> },
 *   removal: { onRemoved(): void },
 *   inOrder<T>(call: (cursor: import("../../views/player/cursor.js").Cursor) => Promise<T>): Promise<T>,
 * }} Figure
 */

/** @type {(element: any) => Promise<Figure>} */
const figureIn = (element) => element.load();

/**
 * Returns the step or the moment that an element shows, once it has opened and finished any earlier moves.
 * @param {HTMLElement} element a <consensus-playground>
 * @param {Appearance} appearance
 */
export async function figurePicture(element, appearance) {
  const figure = await figureIn(element);
  await figure.opener.ready();

  return figure.inOrder(async ({ frame, info, run }) => {
    await FeedSource.of(figure.player).refresh();
    const complete = frame.sides
      ? appearance
      : await withDiagram(appearance, run, [{ moment: { frame, info } }]);
    return currentPicture(figure, complete);
  });
}

/**
 * Returns the picture with which an embedded figure opens. The preview may have moved on, so it opens one of its own.
 * @param {Embedding} embedding
 * @param {Appearance} appearance
 * @returns {Promise<import("./snippets.js").Poster>}
 */
export async function posterOf(embedding, appearance) {
  const { link, width, title } = embedding;
  const element = document.createElement("consensus-playground");
  Object.assign(element, { link, show: standaloneOptionsOf(embedding).show });

  try {
    const picture = await figurePicture(element, { ...appearance, width });
    const caption = picture.children?.find(({ tag }) => tag === "title")?.text;
    return { svg: pictureFile(picture), alt: caption || title };
  } finally {
    (await figureIn(element)).removal.onRemoved();
  }
}
