// The worker thread that runs a user's program for the CLI.

import { parentPort } from "node:worker_threads";
import { answerCalls } from "../../engine/worker/remote.js";
import { loadPrograms } from "../../package/cli/engines.js";
import { ProgramSession } from "../program/session.js";

answerCalls(parentPort, async (report) => new ProgramSession(loadPrograms, report));
