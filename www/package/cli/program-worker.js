// The worker thread that runs a user's program for the CLI.

import { parentPort } from "node:worker_threads";
import { answerCalls } from "../../engine/worker/remote.js";
import { ProgramSession } from "../../program/session.js";
import { loadPrograms } from "./engines.js";

answerCalls(parentPort, async (report) => new ProgramSession(loadPrograms, report));
