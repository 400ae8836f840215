//! Runs one search on several threads. Each thread takes the next unclaimed run, but the results are
//! processed in run order, so the number of threads only affects the speed.

use crate::search::{Counterexample, Phase, Progress, Results, Search, SearchSpec, aim_of};
use crate::trial::{Hit, Trial, Tried};
use protocol::{Protocol, ProtocolSpec};
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, AtomicU32, Ordering};
use std::sync::mpsc;

/// Searches on the given number of threads and shrinks the counterexample, calling `on_progress`
/// periodically.
pub fn search<P: Protocol>(
    protocol: &'static ProtocolSpec,
    spec: &SearchSpec,
    threads: usize,
    on_progress: &mut dyn FnMut(Progress),
) -> (Progress, Option<Counterexample>) {
    // WebAssembly has no threads, so the engine leaves that code out.
    let is_parallel = threads > 1 && !cfg!(target_family = "wasm");
    let results =
        if is_parallel { parallel::<P>(protocol, spec, threads, on_progress) } else { Results::new(spec) };
    let mut search = Search::<P>::of(protocol, spec, results);
    while search.advance(SLICE) {
        on_progress(search.progress());
    }
    (search.progress(), search.found().cloned())
}

/// The number of events between progress reports.
const SLICE: u32 = 50_000;

fn parallel<P: Protocol>(
    protocol: &'static ProtocolSpec,
    spec: &SearchSpec,
    threads: usize,
    on_progress: &mut dyn FnMut(Progress),
) -> Results {
    let aim = aim_of(protocol, spec);
    let next = AtomicU32::new(spec.runs.start);
    let over = AtomicBool::new(false);
    let mut results = Results::new(spec);

    std::thread::scope(|scope| {
        let (sender, receiver) = mpsc::channel::<(u32, Tried, Option<Hit>)>();
        for _ in 0..threads {
            let sender = sender.clone();
            let aim = &aim;
            let next = &next;
            let over = &over;
            scope.spawn(move || {
                while !over.load(Ordering::Relaxed) {
                    let run = next.fetch_add(1, Ordering::Relaxed);
                    if run >= spec.runs.end {
                        return;
                    }
                    let mut trial = Trial::<P>::new(aim, spec.seed, run);
                    while trial.advance(aim) && !over.load(Ordering::Relaxed) {}
                    // The send can only fail once the search is over, when the result isn't needed.
                    let _ = sender.send((run, trial.tried, trial.hit));
                }
            });
        }
        drop(sender);

        let mut out_of_order = BTreeMap::new();
        let mut last_reported = 0;
        for (run, tried, hit) in receiver {
            out_of_order.insert(run, (tried, hit));
            while let Some((tried, hit)) = out_of_order.remove(&results.next()).filter(|_| !results.is_over())
            {
                results.record(tried, hit);
            }

            if results.is_over() {
                over.store(true, Ordering::Relaxed);
            }

            if results.tried.events >= last_reported + u64::from(SLICE) {
                last_reported = results.tried.events;
                on_progress(Progress { phase: Phase::Searching, runs: results.runs, tried: results.tried });
            }
        }
    });

    results
}
