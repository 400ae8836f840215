// The worker that simulates plans.

import { serve } from "../../engine/worker/serve.js";
import { openSession } from "./session.js";

serve(openSession);
