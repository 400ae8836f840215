// Turns the page's sources, which are edits for the engine to apply, into scenario text that tests can add lines to.

import { freshCluster } from "../../www/playground/sandbox/fresh-cluster.js";
import { Run } from "./engines.js";

/** Returns the text that a source opens with. */
export const textOf = ({ text, edits }) => Run.edited(text, edits).text;

/** Returns the scenario that the sandbox starts from. */
export const freshText = (protocol, servers) => textOf(freshCluster(protocol, servers));
