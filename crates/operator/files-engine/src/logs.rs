//! Exposes the log analyser to the page, which steps through a real cluster's logs like a simulated run.

use bridge::{Fallible, js_error, to_js};
use logs::display::Recording;
use playground::{LastSent, Playback};
use protocol::Protocol;
use wasm_bindgen::prelude::*;

/// Classifies a file by its first bytes as `scenario`, `history`, `log` or `other`. Fails if it isn't text.
#[wasm_bindgen(js_name = kindOf)]
pub fn kind_of(name: &str, beginning: &[u8]) -> Fallible<String> {
    let opened = files::open(beginning, usize::MAX).map_err(|why| js_error(format!("“{name}”: {why}.")))?;
    Ok(files::Kind::of(name, &opened.text, histories::is_history, logs::is_log).name().to_owned())
}

/// A streaming parser that takes log files one after another, in chunks.
#[wasm_bindgen]
#[derive(Default)]
pub struct Logs {
    logs: logs::Logs,
}

#[wasm_bindgen]
impl Logs {
    #[wasm_bindgen(constructor)]
    pub fn new() -> Logs {
        Logs::default()
    }

    /// Announces a file, with its first bytes. Call this for every file before reading any.
    pub fn preview(&mut self, name: &str, beginning: &[u8]) {
        self.logs.preview(name, beginning);
    }

    /// Returns the indexes of the previewed files in the order in which to read them.
    #[wasm_bindgen(js_name = readingOrder)]
    pub fn reading_order(&self) -> Vec<usize> {
        self.logs.reading_order()
    }

    pub fn begin(&mut self, name: &str) {
        self.logs.begin(name);
    }

    pub fn push(&mut self, bytes: &[u8]) -> Fallible<()> {
        self.logs.push(bytes).map_err(js_error)
    }

    pub fn end(&mut self) -> Fallible<()> {
        self.logs.end().map_err(js_error)
    }

    /// Analyses all the files.
    pub fn read(self) -> Fallible<Observed> {
        let observed = logs::Observed::of(self.logs).map_err(js_error)?;
        Ok(Observed { run: Recording::new(observed, raft::Raft::SPEC), sent: LastSent::default() })
    }
}

/// The analysed logs, and the user's position in them.
#[wasm_bindgen]
pub struct Observed {
    pub(crate) run: Recording,
    pub(crate) sent: LastSent,
}

#[wasm_bindgen]
impl Observed {
    /// Returns the description that the page needs for any run.
    pub fn info(&self) -> Fallible<JsValue> {
        to_js(&self.run.info())
    }

    /// Returns the diagnosis as JSON. A simulated run returns its scenario here.
    #[wasm_bindgen(js_name = toText)]
    pub fn text(&self) -> Fallible<String> {
        self.run.summary().map_err(js_error)
    }

    /// Does nothing, because there is nothing to simulate ahead.
    pub fn ahead(&mut self, until: f64) -> f64 {
        until
    }
}

impl Observed {
    fn playback(&self) -> &Recording {
        &self.run
    }
}

bridge::bind_playback!(Observed);
