// The worker that checks client histories.

import { serve } from "../../engine/worker/serve.js";
import { openSession } from "./session.js";

serve(openSession);
