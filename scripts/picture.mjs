// `npm run picture -- RUN [FILE] [--at WHERE] [--colours light|dark|auto] [--width N]`: draws one moment of a
// run as SVG or PNG, or its story as a GIF. `--diagram` draws the sequence diagram instead of the servers.
//
// RUN is a scenario file, a link or a lesson name. FILE must end in .svg, .png or .gif; without it, the SVG goes to
// standard output. WHERE is a story step (`3`) or a time (`1.2s`). It defaults to the step in a rule's
// short link, then to the scenario's opening moment, and otherwise to the end.
//
// This is a Node script rather than a `consensus` command so that it can use the page's own drawing code.

import { writeFileSync } from "node:fs";
import { buildEngines, loadEngine } from "./build/engine.mjs";
import { installPackages } from "./prepare.mjs";
import { keepOutputClean, main } from "./tools.mjs";

await main(async (args) => {
  keepOutputClean();
  await installPackages();
  const { readPicture, reportMistakes } = await import("../www/package/cli/picture.js");
  const { stepsOf } = await import("../www/views/player/story/story.js");
  const { gifOf, resolveUserPath, openRun, pngOf, sourceOf, svgOf } = await import("./picture/draw.mjs");
  const { run, file, where, appearance } = readPicture(args, resolveUserPath("."));
  await buildEngines(["engine"]);

  const source = sourceOf(run);
  const opened = await openRun(source);
  if (file.endsWith(".gif")) {
    writeFileSync(resolveUserPath(file), await gifOf(opened, appearance));
  } else {
    const step = source.step === Infinity ? stepsOf(opened.info()).length : source.step;
    const svg = await svgOf(opened, where ?? step?.toString(), appearance);
    if (!file) process.stdout.write(svg);
    else writeFileSync(resolveUserPath(file), file.endsWith(".png") ? await pngOf(svg) : svg);
  }

  if ("text" in source) process.exitCode = reportMistakes((await loadEngine()).Run, run, source.text);
});
