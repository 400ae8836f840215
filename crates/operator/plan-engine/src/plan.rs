//! JavaScript bindings for the cluster planner.

use bridge::{Fallible, js_error, to_js};
use plan::{PLACES, Plan, Region, SYSTEMS, Study};
use plan_trials::RAFT_TRIALS;
use wasm_bindgen::prelude::*;

/// A plan and its results so far.
#[wasm_bindgen]
pub struct Planner {
    study: Study,
}

#[wasm_bindgen]
impl Planner {
    /// Opens a plan from a link. Any mistakes are listed in the answer, so that there's still a plan to edit.
    #[wasm_bindgen(constructor)]
    pub fn new(words: &str) -> Planner {
        Planner { study: Study::new(Plan::read_leniently(words), &RAFT_TRIALS) }
    }

    /// Switches to another plan, reusing the results that still apply. Throws if the plan is invalid, in which
    /// case the current one stays.
    #[wasm_bindgen(js_name = turnTo)]
    pub fn set_plan(&mut self, words: &str) -> Fallible<()> {
        self.study.set_plan(Plan::read_incomplete(words).map_err(js_error)?);
        Ok(())
    }

    /// Runs up to the given number of trials. Returns true once the study is complete.
    pub fn work(&mut self, trials: u32) -> bool {
        self.study.work(trials)
    }

    /// Returns the results so far.
    pub fn answer(&self) -> Fallible<JsValue> {
        to_js(&self.study.answer())
    }

    /// Returns the slowest crash as a scenario.
    pub fn worst(&self) -> Option<String> {
        self.study.worst()
    }

    /// Returns the key and name of each system, and the key, name and cloud regions of each location.
    pub fn choices() -> Fallible<JsValue> {
        let systems: Vec<[&str; 2]> = SYSTEMS.iter().map(|system| [system.key, system.name]).collect();
        let places: Vec<(&str, &str, Vec<Region>)> =
            PLACES.iter().map(|place| (place.key, place.name, place.regions().collect())).collect();
        to_js(&(systems, places))
    }
}
