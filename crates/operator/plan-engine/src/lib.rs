//! The engine of the cluster planner. It simulates leader crashes with Raft, and is loaded when a plan is opened.

mod plan;

use wasm_bindgen::prelude::*;

/// Runs once, when the module is instantiated.
#[wasm_bindgen(start)]
pub fn start() {
    bridge::log_panics();
}
