import { expect, test } from "vitest";
import { presented, sessionOf } from "./session.js";

const lesson = (key, minutes) => ({ key, title: key, minutes });
const chapters = [{ lessons: [lesson("a", 2), lesson("b", 3)] }, { lessons: [lesson("c", 4)] }];

test("a lecture contains the ticked lessons in course order", () => {
  const session = sessionOf(chapters, new Set(["c", "a"]));
  expect(session).toEqual({ count: 2, minutes: 6, address: "?lessons=a,c#a" });
  expect(presented(session)).toBe("?present&lessons=a,c#a");
  expect(sessionOf(chapters, new Set(["gone"]))).toBeNull();
});
