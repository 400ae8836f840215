// Makes a story's animation as a GIF, for places where scripts aren't allowed.

import { pictureFile } from "../still/markup.js";
import { APPROACH_FRAMES, animationOf } from "../still/story.js";
import { storyMoments } from "../still/story-moments.js";
import { gifOf } from "./gif.js";

/**
 * @param {Pick<import("./story/script.js").Scratch, "all">} engine an engine with the story open
 * @param {import("../still/story.js").Look} look
 * @param {(svg: string) => import("./gif.js").Bitmap | Promise<import("./gif.js").Bitmap>} rasterise
 * @param {Parameters<typeof gifOf>[2]} [watch]
 */
export async function storyGif(engine, look, rasterise, watch) {
  const steps = await storyMoments(engine, APPROACH_FRAMES);
  // A GIF can't follow the viewer's theme.
  const frames = animationOf(steps, { ...look, colours: look.colours === "dark" ? "dark" : "light" });
  return gifOf(frames, ({ draw }) => rasterise(pictureFile(draw())), watch);
}
