//! Checks, completions and verification for the scenario editor. None of them needs an open run.

use bridge::{Fallible, fault, to_js};
use protocols::PROTOCOLS;
use wasm_bindgen::prelude::*;

/// Stateless functions on scenario text.
#[wasm_bindgen]
pub struct Author;

#[wasm_bindgen]
impl Author {
    pub fn check(text: &str) -> Fallible<JsValue> {
        to_js(&PROTOCOLS.check(text))
    }

    pub fn offers(text: &str) -> Fallible<JsValue> {
        to_js(&PROTOCOLS.offers(text))
    }

    pub fn verify(text: &str) -> Fallible<JsValue> {
        bridge::views::verdict(PROTOCOLS.verify(text))
    }

    pub fn written(source: &str, text: &str) -> Fallible<String> {
        PROTOCOLS.written(source, text).map_err(fault)
    }
}
