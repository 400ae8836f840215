// `npm start` and `npm run dev`: serve the page until Ctrl+C. The server starts before anything is compiled, and the page
// shows the build's progress until its engine is ready.
//
// `npm start` serves the production bundle. With `--dev`, Vite serves the sources, and the engines are compiled quickly
// and recompiled whenever their Rust sources change.

import path from "node:path";
import { installPackages } from "./prepare.mjs";
import { serveOptions } from "./serve/options.mjs";
import { main, say, target, UserError } from "./tools.mjs";

await main(async (args) => {
  const { isDev, address } = serveOptions(args);
  await installPackages();

  // These need the packages that were just installed.
  const { build, createServer, preview } = await import("vite");
  const { enginesPlugin, substitutes } = await import("./serve/engines-plugin.mjs");
  const config = { plugins: [substitutes(), enginesPlugin()], worker: { plugins: () => [substitutes()] } };

  let server;
  if (isDev) {
    server = await (await createServer({ ...config, server: address })).listen().catch(cantListen);
  } else {
    const output = { outDir: path.join(target, "start"), emptyOutDir: true };
    await build({ ...config, build: output, logLevel: "warn" });
    server = await preview({ ...config, build: output, preview: address }).catch(cantListen);
  }

  const { local = [], network = [] } = server.resolvedUrls ?? {};
  say(`Consensus Playground is at ${[...local, ...network].join(" and ")} (press Ctrl+C to stop)`);
});

/** @param {Error} error */
function cantListen({ message }) {
  throw new UserError(`The server can't start: ${message}. Choose another --port or --host.`);
}
