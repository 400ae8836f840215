// Builds the page for `npx playwright test`.

import { buildTestEngines } from "../build/engine.mjs";
import { bundle } from "../build.mjs";
import { main } from "../tools.mjs";

await main(() => buildTestEngines().then(bundle));
