//! Lets the npm package's `attack` read a class list with the same parser as `consensus grade`.

use bridge::{Fallible, js_error, to_js};
use js_sys::Function;
use wasm_bindgen::prelude::*;

/// Parses a class list. `recognise` takes a link, and returns its program, or nothing if it doesn't hold one.
#[wasm_bindgen(js_name = parseClassList)]
pub fn parse_class_list(
    file: &str,
    text: &str,
    column: Option<String>,
    recognise: &Function,
) -> Fallible<JsValue> {
    let recognise = |link: &str| recognise.call1(&JsValue::NULL, &link.into()).ok()?.as_string();
    to_js(&class_lists::parse(file, text, column.as_deref(), &recognise).map_err(js_error)?)
}
