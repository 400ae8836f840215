// Parses and checks the editor's scenario in a separate worker.

import { loadSearch } from "../../../engine/load-wasm.js";
import { serve } from "../../../engine/worker/serve.js";

serve(async () => (await loadSearch()).Author);
