import { expect, test } from "vitest";
import { menuPosition, widthNextTo } from "./menu-position.js";

const WINDOW = { width: 1000, height: 600 };
const MENU = { width: 200, height: 300 };
const squareAt = (left, top) => ({ left, top, right: left + 60, bottom: top + 60 });

test("a menu opens beside its subject, on a side that has room", () => {
  expect(menuPosition(MENU, squareAt(100, 100), WINDOW, true)).toEqual({ x: 164, y: 100 });
  expect(menuPosition(MENU, squareAt(900, 500), WINDOW, true)).toEqual({ x: 696, y: 292 });
});

test("a button's menu opens below it, or else above, or else beside", () => {
  const positions = [100, 500, 270].map((top) => menuPosition(MENU, squareAt(100, top), WINDOW));
  expect(positions).toEqual([
    { x: 100, y: 164 },
    { x: 100, y: 196 },
    { x: 164, y: 270 },
  ]);
});

test("on a phone, a menu is only narrowed if it fits neither above nor below its subject", () => {
  const phone = { width: 390, height: 664 };
  expect([300, 500].map((height) => widthNextTo(squareAt(40, 200), height, phone))).toEqual([374, 278]);
});
