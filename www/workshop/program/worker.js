// The browser's worker for users' programs. It plays runs for the page, or batches for an attack.

import { loadPrograms } from "../../engine/load-wasm.js";
import { serve } from "../../engine/worker/serve.js";
import { ProgramSession } from "./session.js";

// Download the engine in parallel with the interpreter. If this fails, the first call reports the error.
loadPrograms().catch(() => {});

serve(async (report) => new ProgramSession(loadPrograms, report));
