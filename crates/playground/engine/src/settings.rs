//! Starts a run from an object of settings, as in `new Run({ protocol: "raft", servers: 5 })`.

use crate::Run;
use bridge::{Fallible, js_error};
use js_sys::{JSON, Object, Reflect};
use protocols::PROTOCOLS;
use wasm_bindgen::prelude::*;

/// The settings, each of which is also the keyword of a scenario's line.
const KEYS: [&str; 4] = ["protocol", "servers", "clients", "seed"];

#[wasm_bindgen]
impl Run {
    #[wasm_bindgen(constructor)]
    pub fn new(settings: Option<Object>) -> Fallible<Run> {
        let text = scenario_of(&settings.unwrap_or_default())?;

        // The caller never sees the text, so its line numbers would only confuse them.
        let source =
            playground::parse_without_comments(&text, &PROTOCOLS).map_err(|error| invalid(&error.said()))?;
        PROTOCOLS.open_source(source).map(Run::from).map_err(js_error)
    }
}

fn scenario_of(settings: &Object) -> Fallible<String> {
    if !settings.is_object() {
        return Err(invalid(
            "expected an object such as { servers: 5 }; for a scenario, use Run.fromText(text)",
        ));
    }

    let keys = Object::keys(settings);
    if let Some(key) = keys.iter().filter_map(|key| key.as_string()).find(|key| !KEYS.contains(&key.as_str()))
    {
        return Err(invalid(&format!("unknown setting `{key}`; expected one of {}", KEYS.join(", "))));
    }

    let mut text = "consensus 1\n".to_owned();
    for key in KEYS {
        let given = Reflect::get(settings, &key.into())?;
        let value = match given.as_string() {
            Some(word) => word.escape_debug().to_string(),
            None if !given.is_undefined() => JSON::stringify(&given)?.as_string().unwrap_or_default(),
            None if key == "protocol" => PROTOCOLS.specs()[0].key.to_owned(),
            None => continue,
        };
        text += &format!("{key} {value}\n");
    }
    Ok(text)
}

fn invalid(reason: &str) -> JsValue {
    js_error(format!("new Run(settings): {reason}"))
}
