//! The engine for users' own files: server logs, client histories and class lists.
//!
//! It is separate from the main engine because it is nearly as large and most visitors never open a file.

mod class_list;
mod history;
mod logs;

use wasm_bindgen::prelude::*;

/// Runs once, when the module is instantiated.
#[wasm_bindgen(start)]
pub fn start() {
    bridge::log_panics();
}
