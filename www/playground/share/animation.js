// Makes a story's animation as a GIF, for places where scripts aren't allowed.

import { withDiagram } from "../../views/pictures/diagram.js";
import { pictureFile } from "../../views/pictures/markup.js";
import { APPROACH_FRAMES, animationOf } from "../../views/pictures/story.js";
import { storyMoments } from "../../views/pictures/story-moments.js";
import { gifOf } from "./gif.js";

/**
 * @param {Pick<import("./story/script.js").Scratch, "all">} engine an engine with the story open
 * @param {import("../../views/pictures/story.js").Appearance} appearance
 * @param {(svg: string) => import("./gif.js").Bitmap | Promise<import("./gif.js").Bitmap>} rasterise
 * @param {Parameters<typeof gifOf>[2]} [watch]
 */
export async function storyGif(engine, appearance, rasterise, watch) {
  const steps = await storyMoments(engine, APPROACH_FRAMES);
  // A GIF can't follow the viewer's theme.
  const colours = appearance.colours === "dark" ? "dark" : "light";
  const frames = animationOf(steps, await withDiagram({ ...appearance, colours }, engine, steps));
  return gifOf(frames, ({ draw }) => rasterise(pictureFile(draw())), watch);
}
