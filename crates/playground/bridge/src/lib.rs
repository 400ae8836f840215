//! Converts Rust values and errors for JavaScript, in the same way for all the WebAssembly engines.
//!
//! Views cross as plain objects (maps as objects, integers up to 2^53) and timelines as typed arrays. Errors are thrown as
//! an `Error` with a message for the user. A panic is printed to the console; the instance is unusable afterwards, so the
//! page starts a new one and reopens the run from its text.

mod playback;
mod run;
pub mod views;

pub use console_error_panic_hook::set_once as log_panics;
use js_sys::Error;
use serde::Serialize;
use wasm_bindgen::JsValue;

/// A value, or an `Error` that is thrown in JavaScript.
pub type Fallible<T> = Result<T, JsValue>;

/// Creates a JavaScript `Error`.
pub fn js_error(message: impl AsRef<str>) -> JsValue {
    Error::new(message.as_ref()).into()
}

/// Prints a warning to the console.
pub fn warn(message: &str) {
    web_sys::console::warn_1(&message.into());
}

/// Converts a value to a plain JavaScript object.
pub fn to_js<T: Serialize>(value: &T) -> Fallible<JsValue> {
    let serializer = serde_wasm_bindgen::Serializer::json_compatible();
    value.serialize(&serializer).map_err(|error| js_error(error.to_string()))
}

/// Converts a plain JavaScript object to a value.
pub fn from_js<T: serde::de::DeserializeOwned>(value: JsValue) -> Fallible<T> {
    serde_wasm_bindgen::from_value(value).map_err(|error| js_error(error.to_string()))
}
