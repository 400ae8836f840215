// Reads the texts of an author in a worker of its own.

import { loadSearch } from "../../../engine/load-wasm.js";
import { serve } from "../../../engine/worker/serve.js";

serve(async () => (await loadSearch()).Author);
