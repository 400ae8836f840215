// Replaces www/playground/course/card-pictures.js under `npm start` and `npm run dev`: reloads the pictures once the server has an
// engine to draw them with.

import { whenBuilt } from "./wasm-files.js";

export async function reloadPicturesWhenBuilt() {
  await whenBuilt("engine");
  for (const picture of document.querySelectorAll("img")) picture.src += "?drawn";
}
