import { expect, test } from "vitest";
import { serveOptions } from "../../scripts/serve/options.mjs";

test.each([
  ["--dev", {}],
  ["--port 4880 --host ::1", { host: "::1", port: 4880, strictPort: true }],
  ["--host --port=4880", { host: "0.0.0.0", port: 4880, strictPort: true }],
  ["--host", { host: "0.0.0.0" }],
])("`%s` only overrides what it names", (args, address) => {
  expect(serveOptions(args.split(" ")).address).toEqual(address);
});

test.each(["--port", "--port=", "--port http", "--port 70000"])("`%s` is refused", (args) => {
  expect(() => serveOptions(args.split(" "))).toThrow("--port needs a number");
});
