//! Checks a client history from a real store for linearizability, and lays it out for drawing.

use bridge::{Fallible, js_error, to_js};
use histories::{BUDGET, HistoryParser};
use wasm_bindgen::prelude::*;

/// A client history. Its file is pushed in chunks and then checked.
#[wasm_bindgen]
#[derive(Default)]
pub struct History {
    reading: HistoryParser,
    history: Option<histories::History>,
}

#[wasm_bindgen]
impl History {
    #[wasm_bindgen(constructor)]
    pub fn new() -> History {
        History::default()
    }

    /// Parses the next chunk of the file.
    pub fn push(&mut self, bytes: &[u8]) -> Fallible<()> {
        self.reading.push(bytes).map_err(js_error)
    }

    /// Finishes parsing if necessary, and checks the history. `first` is the initial value of every key. If the last report
    /// suggested that value and found that the store was already in use, each key may start with any value instead.
    pub fn judge(&mut self, first: Option<String>) -> Fallible<JsValue> {
        let last_report = self.history.as_ref().filter(|_| first.is_some()).map(histories::History::report);
        let mut history = match self.history.take() {
            Some(history) => history,
            None => std::mem::take(&mut self.reading).end().map_err(js_error)?,
        };

        if last_report.is_some_and(|report| report.in_use && report.first == first) {
            history.check_with_unknown_initial_values(BUDGET);
        } else {
            history.check(first.as_deref(), BUDGET);
        }

        to_js(&self.history.insert(history).view())
    }

    /// Returns the operations on a key, starting at `from`, or else the ones that explain the verdict.
    pub fn picture(&self, key: u32, from: Option<u32>) -> Fallible<JsValue> {
        let history = self.history.as_ref().ok_or_else(|| js_error("the history hasn't been checked yet"))?;
        to_js(&history.picture(key as usize, from.map(|from| from as usize)))
    }
}
