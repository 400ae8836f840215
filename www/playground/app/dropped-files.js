// Opens files that are dropped on the page. A file that no side product claims is opened as a scenario.

import { FILE_HANDLERS } from "../../side-products/files.js";
import { readScenario } from "../../views/panel/editor/read-file.js";

/**
 * @param {import("../modes/types").Page} page
 * @param {File[]} files
 */
export async function openDropped(page, files) {
  for (const handle of FILE_HANDLERS) if (await handle(page, files)) return;

  const text = await readScenario(files[0]);
  await page.modes.revealRun();
  page.scenarioText.dropped = { text };
  await page.sandbox.reveal("text");
}
