//! The counterexample search. A worker advances it in slices, so that it can report progress and be cancelled.

use bridge::{Fallible, js_error, to_js};
use playground::{SearchRequest, SearchSession};
use protocols::SEARCHABLE;
use wasm_bindgen::prelude::*;

/// A search for a run that violates an invariant. Freeing it cancels it.
#[wasm_bindgen]
pub struct Search {
    session: SearchSession,
}

#[wasm_bindgen]
impl Search {
    #[wasm_bindgen(js_name = ofProtocol)]
    pub fn of_protocol(protocol: &str, without: Vec<String>, seed: u32, runs: u32) -> Fallible<Search> {
        let without: Vec<&str> = without.iter().map(String::as_str).collect();
        begin(SearchRequest::of_protocol(SEARCHABLE, protocol, &without, seed.into(), runs))
    }

    #[wasm_bindgen(js_name = ofText)]
    pub fn of_text(text: &str, without: Vec<String>, seed: u32, runs: u32) -> Fallible<Search> {
        let without: Vec<&str> = without.iter().map(String::as_str).collect();
        begin(SearchRequest::of_text(SEARCHABLE, text, &without, seed.into(), runs))
    }

    pub fn advance(&mut self, events: u32) -> bool {
        self.session.advance(events)
    }

    pub fn view(&self) -> Fallible<JsValue> {
        to_js(&self.session.view())
    }
}

fn begin(request: Result<SearchRequest, String>) -> Fallible<Search> {
    request.map(|request| Search { session: SearchSession::new(request) }).map_err(js_error)
}
