import { expect, test } from "vitest";
import { glowShape } from "./glow.js";

test("a glow stays on the stage, and keeps its reach on the sides that have room", () => {
  const { children } = glowShape("glow", { x: 60, y: 240 }, { radius: 50, width: 400, height: 300 });
  const { cx, cy, rx, ry } = children.map(({ attrs }) => attrs).sort((a, b) => b.rx - a.rx)[0];

  expect({ left: cx - rx, bottom: cy + ry }).toEqual({ left: 0, bottom: 300 });
  expect({ right: cx + rx, top: cy - ry }).toEqual({ right: 142, top: 158 });
});
