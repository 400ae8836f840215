// Vitest's global setup: brings the engines up to date, because most unit tests run them.

import { buildTestEngines } from "../../scripts/build/engine.mjs";

export const setup = () => buildTestEngines();
