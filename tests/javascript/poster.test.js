import { opening } from "virtual:opening";
import { expect, test } from "vitest";
import { drawPoster, POSTER_FILE } from "../../scripts/build/poster.mjs";
import { Run } from "./engines.js";

test("the poster shows the first story as the engine plays it (update with `npm run golden`)", async () => {
  await expect(drawPoster(Run, opening)).toMatchFileSnapshot(POSTER_FILE);
});
