// The entry point that other sites load to get <consensus-playground>. Its URL must never change, so all it
// does is import the element.

// The element needs this module's file too. Naming it here lets the browser request both in one round trip.
import "./engine/load-wasm.js";
import "./playground/embed/element.js";
