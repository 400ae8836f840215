//! Converts Rust values and errors for JavaScript, in the same way for all the WebAssembly engines.
//!
//! Views cross as plain objects (maps as objects, integers up to 2^53) and timelines as typed arrays. Errors are thrown as
//! an `Error` with a message for the user. A panic is printed to the console; the instance is unusable afterwards, so the
//! page starts a new one and reopens the run from its text.

mod js;
mod playback;
mod run;
pub mod views;

pub use console_error_panic_hook::set_once as log_panics;
pub use js::{join, warn};
use serde::Serialize;
use wasm_bindgen::{JsError, JsValue};

/// A value, or an `Error` that is thrown in JavaScript.
pub type Fallible<T> = Result<T, JsValue>;

/// Creates a JavaScript `Error`.
pub fn fault(message: impl AsRef<str>) -> JsValue {
    JsError::new(message.as_ref()).into()
}

/// Converts a value to a plain JavaScript object. It goes through JSON, because parsing many small objects is faster than
/// creating them one by one.
pub fn to_js<T: Serialize>(value: &T) -> Fallible<JsValue> {
    // Serializing a view can't fail, and formatting serde's error would add its messages to every engine.
    let json = serde_json::to_string(value).map_err(|_| fault("couldn't serialize the result"))?;
    Ok(js::parse_json(&json))
}
