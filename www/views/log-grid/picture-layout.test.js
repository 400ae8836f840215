import { expect, test } from "vitest";
import { pictureLayout } from "./picture-layout.js";

const BOTH = { servers: true, logs: true, logsWidth: 230, stateWidth: 0, rows: 5 };
const ARTICLE = { width: 638, height: 316 };
const PHONE = { width: 358, height: 360 };

test.each([
  ["short logs sit beside the ring in an article", BOTH, ARTICLE, "beside"],
  ["they go below it on a phone", BOTH, PHONE, "stacked"],
  ["long logs go below it in an article too", { ...BOTH, logsWidth: 560 }, ARTICLE, "stacked"],
  ["seven long logs are folded next to it", { ...BOTH, logsWidth: 560, rows: 7 }, ARTICLE, "beside"],
  ["the ring alone takes the whole picture", { ...BOTH, logs: false }, ARTICLE, "ring"],
  ["so do the logs", { ...BOTH, servers: false }, PHONE, "logs"],
])("%s", (_, needs, box, arrangement) => {
  expect(pictureLayout(needs, box).arrangement).toBe(arrangement);
});

test("the logs get room for the state if the ring can spare it", () => {
  expect(pictureLayout({ ...BOTH, stateWidth: 70 }, ARTICLE).logsWidth).toBe(300);
  expect(pictureLayout({ ...BOTH, stateWidth: 120 }, ARTICLE).logsWidth).toBe(244);
});
