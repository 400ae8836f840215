// `npm run format`: formats all Rust and JavaScript sources, and applies Biome's safe fixes.

import { prepare } from "./prepare.mjs";
import { prepareCargoCommand } from "./toolchain.mjs";
import { main, packageCommand, run } from "./tools.mjs";

await main(async () => {
  await prepare();
  await prepareCargoCommand("fmt");
  await run(["cargo", "fmt", "--all"]);
  await run([...packageCommand("@biomejs", "biome", "bin", "biome"), "check", "--write"]);
});
