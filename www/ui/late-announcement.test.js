import { expect, test, vi } from "vitest";
import { LateAnnouncement } from "./late-announcement.js";

test("an announcement waits for the picture, and a newer one replaces it", () => {
  vi.useFakeTimers();
  const ondue = vi.fn();
  const late = new LateAnnouncement(ondue);

  expect(late.follow(["n1 crashes."])).toBeNull();
  expect(late.follow(["Who leads?"])).toBeNull();
  vi.runAllTimers();

  expect(ondue).toHaveBeenCalledOnce();
  expect(late.follow(["Who leads?"])).toEqual(["Who leads?"]);
});
