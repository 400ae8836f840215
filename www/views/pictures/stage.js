// Draws the page's stage as shapes that don't need a stylesheet.

import { stepsOf } from "../player/story/story.js";
import { isBeforeFailure } from "../player/story/struck.js";
import { explainViolation } from "../player/violation.js";
import { computeLayout } from "../stage/layout.js";
import { picture } from "../stage/picture.js";
import { SANDBOX } from "../stage/presets.js";
import { isIdleClient } from "../stage/quiet.js";
import { stageStyles } from "../stage/stage-styles.js";
import { rulesOf, styled } from "./cascade.js";

/** @import { Frame } from "../../engine/types" */
/** @import { Shape } from "../stage/scene.js" */
/** @import { PictureInput } from "./image.js" */

/** @type {import("./cascade.js").CssRule[] | undefined} */
let rules;

/**
 * Applies the stage's styles to shapes.
 * @param {Shape[]} shapes
 * @param {Pick<Frame, "isHarmed">} [frame] determines the background
 */
export function asOnStage(shapes, { isHarmed } = {}) {
  rules ??= rulesOf(stageStyles.cssText);
  return styled(shapes, rules, [], isHarmed ? { "--ground": "var(--red-ground)" } : {});
}

/**
 * @param {PictureInput} moment
 * @param {number} width
 * @param {number} height
 * @param {boolean} hasLogGrid true if the logs are drawn separately
 */
export function stageShapes(moment, width, height, hasLogGrid) {
  const { frame: original, info, preset = SANDBOX, isQuiet } = moment;
  const frame = explainViolation({ frame: original })?.picture ?? original;
  const favoursRoles = stepsOf(info).length === 0;
  const layout = computeLayout(frame, { ...preset, logs: !hasLogGrid, favoursRoles }, width, height, {
    seats: info.seats,
  });
  const scene = { frame, info, at: frame.at, layout, still: true, pointedAt: null, isFixed: true };
  const drawn = picture(scene).filter((shape) => !isQuiet || !isIdleClient(shape));
  /** @type {Shape[]} */
  const shapes = [{ key: "floor", tag: "rect", attrs: { width, height, class: "floor" } }, ...drawn];
  return { shapes: asOnStage(shapes, isBeforeFailure(info, frame) ? {} : frame), height };
}
