import { expect, test } from "vitest";
import { lectureOf, presentationUrl } from "./lecture.js";

const lesson = (key, minutes) => ({ key, title: key, minutes });
const chapters = [{ lessons: [lesson("a", 2), lesson("b", 3)] }, { lessons: [lesson("c", 4)] }];

test("a lecture contains the ticked lessons in course order", () => {
  const lecture = lectureOf(chapters, new Set(["c", "a"]));
  expect(lecture).toEqual({ count: 2, minutes: 6, address: "?lessons=a,c#a" });
  expect(presentationUrl(lecture)).toBe("?present&lessons=a,c#a");
  expect(lectureOf(chapters, new Set(["gone"]))).toBeNull();
});
