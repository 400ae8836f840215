//! Samples alternative futures of a run in batches, so that several workers can share the work.

use bridge::{Fallible, js_error, to_js};
use protocols::PROTOCOLS;
use wasm_bindgen::prelude::*;

/// The alternative futures of a run that violates an invariant.
#[wasm_bindgen]
pub struct Futures {
    futures: playground::Futures,
}

#[wasm_bindgen]
impl Futures {
    #[wasm_bindgen(js_name = ofText)]
    pub fn of_text(text: &str, until: Option<u32>) -> Fallible<Futures> {
        playground::Futures::of_text(&PROTOCOLS, text, until)
            .map(|futures| Futures { futures })
            .map_err(js_error)
    }

    pub fn play(&self, part: u32, of: u32) -> Vec<u32> {
        self.futures.play(part as usize, of as usize)
    }

    pub fn take(&mut self, broken: &[u32]) -> bool {
        self.futures.take(broken)
    }

    pub fn view(&self) -> Fallible<JsValue> {
        to_js(&self.futures.view())
    }

    pub fn pair(&mut self, position: u32) -> Fallible<JsValue> {
        to_js(&self.futures.pair(position))
    }
}
