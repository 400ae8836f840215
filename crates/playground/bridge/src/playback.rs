//! Exports the methods of [`playground::Playback`], which simulated runs and parsed logs have in common.

/// Adds the playback methods to a `wasm_bindgen` class that has a `run` field, a `playback` method that borrows it,
/// and a `sent` field for the last frame sent.
///
/// The calling module imports `wasm_bindgen`'s prelude, and this crate's `Fallible`, `js_error` and `to_js`.
#[macro_export]
macro_rules! bind_playback {
    ($class:ident) => {
        #[wasm_bindgen]
        impl $class {
            pub fn frame(&self) -> Fallible<JsValue> {
                $crate::views::frame_to_js(&self.run.frame_in(playground::FrameLimits::PAGE))
            }

            #[wasm_bindgen(js_name = frameDelta)]
            pub fn frame_delta(&mut self, all: bool) -> Fallible<String> {
                if all {
                    self.sent = playground::LastSent::default();
                }
                self.sent.delta(self.run.frame_in(playground::FrameLimits::PAGE)).map_err(js_error)
            }

            pub fn step(&mut self) -> bool {
                self.run.step()
            }

            #[wasm_bindgen(js_name = stepBack)]
            pub fn step_back(&mut self) -> bool {
                self.run.step_back()
            }

            #[wasm_bindgen(js_name = nextMoment)]
            pub fn next_moment(&mut self, turning: bool) -> bool {
                self.run.to_moment(true, turning)
            }

            #[wasm_bindgen(js_name = previousMoment)]
            pub fn previous_moment(&mut self, turning: bool) -> bool {
                self.run.to_moment(false, turning)
            }

            pub fn run(&mut self, until: f64) -> f64 {
                $crate::views::number(self.run.run($crate::views::micros(until)).0)
            }

            pub fn seek(&mut self, position: u32) {
                self.run.seek(position);
            }

            #[wasm_bindgen(js_name = seekTime)]
            pub fn seek_time(&mut self, at: f64) {
                self.run.seek_time($crate::views::micros(at));
            }

            #[wasm_bindgen(js_name = seekBookmark)]
            pub fn seek_bookmark(&mut self, at: f64, position: u32, waits_from: usize, in_ending: bool) {
                let at = $crate::views::micros(at);
                self.run.seek_bookmark(playground::Bookmark { in_ending, position, at, waits_from });
            }

            pub fn window(
                &mut self,
                from: f64,
                to: f64,
                pixels: u32,
                scale: &str,
            ) -> Fallible<js_sys::Object> {
                let scale = $crate::views::scale_of(scale)?;
                let start = $crate::views::micros(from);
                let end = $crate::views::micros(to);
                let timeline = self.run.window(start.0, end.0, pixels.min(10_000), scale);
                $crate::views::rows(self.playback(), from, to, &timeline)
            }

            #[wasm_bindgen(js_name = diagramEvents)]
            pub fn diagram_events(&mut self, to: u32, limit: u32, token: &str) -> Fallible<JsValue> {
                js_sys::JSON::parse(&self.run.diagram_events(to, limit, token).to_json().map_err(js_error)?)
            }

            pub fn heard(&self, place: &str) -> Fallible<JsValue> {
                to_js(&self.run.heard(place))
            }

            pub fn explain(&mut self, position: u32) -> Fallible<JsValue> {
                to_js(&self.run.explain(position).map_err(js_error)?)
            }

            pub fn why(&self, about: &str) -> Fallible<JsValue> {
                to_js(&self.run.why(about).map_err(js_error)?)
            }

            pub fn moments(&self, from: u32, to: u32) -> Fallible<JsValue> {
                to_js(&self.run.moments(from, to))
            }
        }
    };
}
