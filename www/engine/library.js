// What `consensus-playground/engine` exports, for a front end inside this repository such as smallest.html.

export { loadSearch as loadEngine } from "./load-wasm.js";
