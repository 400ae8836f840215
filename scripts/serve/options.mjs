// Parses the arguments of `npm start` and `npm run dev`.

import { parseArgs } from "node:util";
import { say, UserError } from "../tools.mjs";

const OPTIONS = /** @type {const} */ ({
  dev: { type: "boolean" },
  host: { type: "string" },
  port: { type: "string" },
});
const MAX_PORT = 65535;

/**
 * @param {string[]} args
 * @returns {{ isDev: boolean, address: import("vite").CommonServerOptions }} `address` only has what the user chose
 */
export function serveOptions(args) {
  // As in Vite, `--host` without a value means every address.
  const isBareHost = (/** @type {number} */ n) =>
    args[n] === "--host" && (args[n + 1] ?? "-").startsWith("-");
  const complete = args.map((arg, n) => (isBareHost(n) ? "--host=0.0.0.0" : arg));
  const { values, positionals } = parseArgs({ args: complete, options: OPTIONS, strict: false });
  const { dev, host, port, ...unknown } = values;

  const ignored = [...Object.keys(unknown).map((name) => `--${name}`), ...positionals];
  if (ignored.length > 0)
    say(`ignoring ${ignored.join(" ")}; the usage is \`npm start -- --port N --host H\``);

  if (port !== undefined && !(/^\d+$/.test(port) && Number(port) <= MAX_PORT))
    throw new UserError(`--port needs a number up to ${MAX_PORT}, as in \`npm start -- --port 8080\``);

  const address = { ...(host && { host }), ...(port && { port: Number(port), strictPort: true }) };
  return { isDev: Boolean(dev), address };
}
