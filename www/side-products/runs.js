// The runs that the side products open in the engine's worker.

export { runOfFiles } from "../operator/logs/read-files.js";
