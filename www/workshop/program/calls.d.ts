// The methods that the host for programs adds to `Engine.do`.

import type { Violation } from "../../engine/answers";
import type { Inspection, OutputSlice, StepNotes } from "./types";

declare module "../../engine/calls" {
  interface Calls {
    /** Returns what the program did during the event before the cursor, on each server that ran it. */
    notes(): StepNotes[];
    /** Returns the next slice of what the program prints up to a position. Only one caller may use this. */
    output(until: number): OutputSlice;
    /** Returns what is known about the run's program. */
    inspect(): Inspection;
    /** See `ProgramRun.hints`. */
    hints(): Violation[];
  }
}
