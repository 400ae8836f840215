import { expect, test } from "vitest";
import { EventReporter } from "./events.js";

test("each event is sent once", () => {
  const dispatched = [];
  const news = new EventReporter({ dispatch: (type, detail) => dispatched.push([type, detail]) });
  const caption = { position: 3, text: "n1 leads" };
  const pause = { line: 7 };
  const broken = [{ key: "one-leader" }];
  news.report({ caption, pause: null, checks: { broken: [] } });
  news.report({ caption: { ...caption }, pause, checks: { broken: [] } });
  news.report({ caption, pause: { ...pause }, checks: { broken } });
  news.report({ caption, pause: null, checks: { broken } });
  expect(dispatched).toEqual([
    ["moment", caption],
    ["pause", pause],
    ["violation", broken[0]],
  ]);
  news.report({ caption, pause, checks: { broken: [] } });
  expect(dispatched.at(-1)).toEqual(["pause", pause]);
});
