// `npm run transcript -- RUN [FORMAT] [--at WHERE] [--address LINK]`: prints a transcript of a run. RUN and
// WHERE work as they do in `npm run picture`, and docs/export.md describes the formats.

import { parseArgs } from "node:util";
import { detailsOf } from "../www/views/player/headline.js";
import { buildEngines } from "./build/engine.mjs";
import { installPackages } from "./prepare.mjs";
import { keepOutputClean, main, UserError } from "./tools.mjs";

await main(async (args) => {
  keepOutputClean();
  await installPackages();
  const { FORMS, transcript } = await import("../www/playground/share/transcript/transcript.js");
  const { momentOf, openRun, sourceOf } = await import("./picture/draw.mjs");
  const options = { at: { type: "string" }, address: { type: "string" } };
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
  const [what, form = "markdown"] = positionals;
  if (!what || positionals.length > 2 || !Object.hasOwn(FORMS, form))
    throw new UserError(
      `usage: npm run -s transcript -- RUN [${Object.keys(FORMS).join("|")}] [--at STEP|TIME] [--address LINK]`,
    );
  await buildEngines(["engine"]);
  const source = sourceOf(what);
  const run = await openRun(source);
  const { headline } = momentOf(run, values.at ?? source.step?.toString());
  const finding = headline ? `${headline.title} ${detailsOf(headline)}`.trim() : "";
  const ask = async (calls) => calls.map(([method, given = []]) => run[method](...given));
  process.stdout.write(await transcript(ask, form, { address: values.address ?? "", finding }, console.warn));
});
