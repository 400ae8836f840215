// Properties of the WebAssembly modules that ship.

import { readFileSync } from "node:fs";
import { homedir } from "node:os";
import { describe, expect, test } from "vitest";
import { ENGINE_NAMES } from "../../scripts/build/engine.mjs";
import { root } from "./engines.js";

describe.each(ENGINE_NAMES)("%s_bg.wasm", (name) => {
  const file = readFileSync(new URL(`www/wasm/${name}_bg.wasm`, root));
  const module = new WebAssembly.Module(file);

  test("imports no clock and no random numbers", () => {
    const imports = WebAssembly.Module.imports(module).map(({ name }) => name.replace(/_[0-9a-f]{16}$/, ""));
    expect(imports.filter((name) => /now|date|time|performance|random|crypto/i.test(name))).toEqual([]);
  });

  test("contains no debug names", () => {
    expect(WebAssembly.Module.customSections(module, "name")).toEqual([]);
  });

  test("contains no paths from the machine that built it", () => {
    expect(file.includes(homedir())).toBe(false);
    expect(file.includes(".cargo")).toBe(false);
  });
});
