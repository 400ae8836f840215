// A run of the real engine for unit tests: five servers, two of which get cut off. The scenario is
// sample.scenario.

import { Run } from "../../../tests/javascript/engines.js";
import text from "./sample.scenario?raw";

export const SAMPLE = text;

/** Opens the sample run at its start. */
export const sampleRun = () => Run.fromText(SAMPLE);

/** The engine's `Run` class in a form that tests can subclass, to record calls or inject failures. */
export class SampleRun extends Run {
  static fromText(source) {
    // biome-ignore lint/complexity/noThisInStatic: `this` is the test's subclass
    return Object.setPrototypeOf(Run.fromText(source), this.prototype);
  }
}
