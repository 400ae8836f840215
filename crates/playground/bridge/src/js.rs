//! The few JavaScript functions that the engines call. Declaring them here saves compiling `js-sys`, which is slow.

use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// Prints a warning to the console.
    #[wasm_bindgen(js_namespace = console)]
    pub fn warn(message: &str);

    /// Joins the strings in an array.
    #[wasm_bindgen(js_namespace = ["Array", "prototype", "join"], js_name = call)]
    pub fn join(array: &JsValue, separator: &str) -> String;

    #[wasm_bindgen(js_namespace = JSON, js_name = parse)]
    pub(crate) fn parse_json(text: &str) -> JsValue;

    #[wasm_bindgen(js_namespace = Reflect)]
    pub(crate) fn set(object: &JsValue, key: &str, value: JsValue);
}
