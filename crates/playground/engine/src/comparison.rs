//! Plays one scenario with several protocols, for side-by-side comparison.

use bridge::views::{frame_to_js, micros, rows};
use bridge::{Fallible, js_error, to_js};
use js_sys::Object;
use playground::{FrameLimits, Scale, Time, lay_beside};
use protocols::PROTOCOLS;
use wasm_bindgen::prelude::*;

/// Two or three runs of one scenario that share a clock.
#[wasm_bindgen]
pub struct Beside {
    session: playground::ComparisonSession,
}

#[wasm_bindgen]
impl Beside {
    #[wasm_bindgen(js_name = fromText)]
    pub fn from_text(text: &str) -> Fallible<Beside> {
        playground::ComparisonSession::of_text(&PROTOCOLS, text)
            .map(|session| Beside { session })
            .map_err(js_error)
    }

    pub fn lay(text: &str, others: Vec<String>) -> Fallible<String> {
        lay_beside(&PROTOCOLS, text, &others).map_err(js_error)
    }

    pub fn comparison(&mut self) -> Fallible<JsValue> {
        to_js(self.session.finish(&PROTOCOLS).map_err(js_error)?)
    }

    pub fn draft(&self) -> Fallible<JsValue> {
        to_js(self.session.comparison())
    }

    pub fn repeat(&mut self) -> Fallible<bool> {
        self.session.repeat(&PROTOCOLS).map_err(js_error)
    }

    pub fn info(&mut self, side: u32) -> Fallible<JsValue> {
        to_js(&playground::info(self.session.run(side as usize).map_err(js_error)?, None))
    }

    pub fn window(&mut self, side: u32, from: f64, to: f64, pixels: u32) -> Fallible<Object> {
        let run = self.session.run(side as usize).map_err(js_error)?;
        let timeline = run.window(micros(from).0, micros(to).0, pixels.min(20_000), Scale::Time);
        rows(&*run, from, to, &timeline)
    }

    pub fn frame(&mut self, side: u32, at: f64, pause: Option<usize>) -> Fallible<JsValue> {
        let run = self.session.run_at(side as usize, micros(at), pause).map_err(js_error)?;
        frame_to_js(&run.frame_in(FrameLimits::PAGE))
    }

    #[wasm_bindgen(js_name = diagramEvents)]
    pub fn diagram_events(&mut self, side: u32, to: u32, limit: u32) -> Fallible<JsValue> {
        let run = self.session.run(side as usize).map_err(js_error)?;
        js_sys::JSON::parse(&run.diagram_events(to, limit, "").to_json().map_err(js_error)?)
    }

    #[wasm_bindgen(js_name = toText)]
    pub fn text(&self) -> String {
        self.session.text()
    }

    #[wasm_bindgen(js_name = toLink)]
    pub fn link(&mut self, at: Option<f64>, passed: Option<u16>) -> Fallible<String> {
        let at: Option<Time> = at.map(micros);
        self.session.link(at.map(|at| (at, passed.unwrap_or(0)))).map_err(js_error)
    }
}
