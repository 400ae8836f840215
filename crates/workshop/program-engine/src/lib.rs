//! The engine for a user's program: a thin `wasm-bindgen` layer over [`workshop`].
//!
//! It is separate from the main engine because few visitors write a program. `www/workshop/program/types.d.ts` documents
//! its classes.

use bridge::views::number;
use bridge::{Fallible, js_error, to_js};
use js_sys::{Function, Object, Reflect};
use std::cell::Cell;
use std::hint::black_box;
use std::sync::Once;
use wasm_bindgen::prelude::*;
use workshop::{STAGES, Stage, Workshop};

/// More than an attack's cache and frontier need. Pages that are never touched cost no physical memory.
const ATTACK_BYTES: usize = 256 << 20;

thread_local! {
    static WORKSHOP: Cell<Option<Workshop>> = const { Cell::new(None) };
}

fn loaded() -> Fallible<Workshop> {
    WORKSHOP.get().ok_or_else(|| js_error("no program has been loaded"))
}

/// Runs once, when the module is instantiated.
#[wasm_bindgen(start)]
pub fn start() {
    bridge::log_panics();
}

/// The program that the engine holds.
#[wasm_bindgen]
pub struct Program;

#[wasm_bindgen]
impl Program {
    pub fn stages() -> Fallible<JsValue> {
        to_js(&STAGES.iter().map(Stage::view).collect::<Vec<_>>())
    }

    #[wasm_bindgen(js_name = batchSize)]
    pub fn batch_size() -> u32 {
        workshop::BATCH_SIZE
    }

    pub fn load(
        kinds: Vec<String>,
        timers: Vec<String>,
        stage: &str,
        step: Function,
        layout: &str,
    ) -> Fallible<()> {
        let interpreter = move |request: &str| match step.call1(&JsValue::NULL, &request.into()) {
            Ok(response) => response.as_string().unwrap_or_default(),
            Err(error) => wasm_bindgen::throw_val(error),
        };

        WORKSHOP.set(Some(
            workshop::load(&kinds, &timers, layout, stage, Box::new(interpreter)).map_err(js_error)?,
        ));
        Ok(())
    }

    pub fn verify(text: &str) -> Fallible<JsValue> {
        bridge::views::verdict(loaded()?.protocols.verify(text))
    }

    pub fn statistics() -> Fallible<Object> {
        let statistics = workshop::statistics();
        let object = Object::new();
        Reflect::set(&object, &"events".into(), &number(statistics.events).into())?;
        Reflect::set(&object, &"interpreted".into(), &number(statistics.interpreted).into())?;
        Ok(object)
    }
}

bridge::bind_run!(Run, loaded()?.protocols);

#[wasm_bindgen]
impl Run {
    pub fn calls(&self) -> Vec<String> {
        self.run.program_calls()
    }

    #[wasm_bindgen(js_name = callsBetween)]
    pub fn calls_between(&self, from: u32, to: u32) -> Fallible<JsValue> {
        to_js(&self.run.program_calls_between(from, to))
    }

    pub fn hints(&self) -> Fallible<JsValue> {
        to_js(&workshop::hints(self.run.as_ref()))
    }
}

/// Grows the WebAssembly memory in a single step. V8 runs a full garbage collection whenever a large memory grows,
/// and the allocator would grow it thousands of times, which makes an attack four times as slow.
fn reserve_memory() {
    static RESERVED: Once = Once::new();
    RESERVED.call_once(|| {
        // A device that refuses can still attack, only more slowly.
        let mut block = Vec::<u8>::new();
        block.try_reserve_exact(ATTACK_BYTES).ok();
        black_box(block);
    });
}

/// A batch of an attack. Freeing it cancels it.
#[wasm_bindgen]
pub struct Attack {
    batch: workshop::Batch,
}

#[wasm_bindgen]
impl Attack {
    pub fn batch(seed: u32, number: u32, schedules: u32, servers: u32) -> Fallible<Attack> {
        reserve_memory();
        let servers = Some(servers).filter(|servers| *servers > 0);
        loaded()?.batch(seed, number, schedules, servers).map(|batch| Attack { batch }).map_err(js_error)
    }

    pub fn advance(&mut self) -> bool {
        self.batch.advance()
    }

    pub fn view(&self) -> Fallible<JsValue> {
        to_js(&self.batch.view())
    }
}
