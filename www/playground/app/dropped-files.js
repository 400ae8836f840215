// Opens files that are dropped on the page. A file that no side product claims is opened as a scenario.

import { FIRST } from "../../content/protocols.js";
import { FILE_HANDLERS } from "../../side-products/files.js";
import { readScenario } from "../../views/panel/editor/read-file.js";
import { freshCluster } from "../sandbox/fresh-cluster.js";
import { ownTextMemory } from "./scenario-text.js";

/**
 * @param {import("../modes/types").Page} page
 * @param {File[]} files
 * @param {import("./router.js").Navigation} to
 */
export async function openDropped(page, files, to) {
  for (const handle of FILE_HANDLERS) if (await handle(page, files, to)) return;

  const { sandbox, router, scenarioText } = page;
  const [text] = await Promise.all([readScenario(files[0]), sandbox.loadWith("text")]);
  const enter = () => sandbox.takeRun();

  // The editor points out an invalid scenario's errors. It is a tab, so it needs some run that the sandbox can show.
  const run = await to.load({ text }).catch(() => null);
  if (run?.isFixed) return to.show(run);
  if (run) await to.show(run, { enter, plays: true, memory: ownTextMemory(text) });
  else if (!page.run.frame || page.run.isFixed)
    await (router.returnTo
      ? to.restore(router.returnTo, { enter })
      : to.open(freshCluster(FIRST), { enter }));
  else if (page.screen().name !== "sandbox") await to.keepRun(enter);

  to.signal.throwIfAborted();
  scenarioText.dropped = { text };
  page.reportErrors(sandbox.reveal("text")); // this navigates if a presentation covers the sandbox
}
