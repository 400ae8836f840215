//! Plays and attacks a program that a user wrote.
//!
//! This crate does for a program what `protocols` does for the built-in protocols: it instantiates the generic
//! simulator and search. It also defines the stages, which decide what an attack may do and what counts as a
//! failure. [`load`] returns a [`Workshop`], from which runs are opened and attacks are started.
//!
//! # Left out
//!
//! There is no JavaScript interpreter here. The caller supplies one, so programs only run in the page and in Node.

mod batch;
mod stages;

pub use batch::{BATCH_SIZE, Batch, BatchView, Failure};
pub use program::{Interpreter, statistics};
pub use stages::{STAGES, Stage, StageView};

use playground::frame::ViolationView;
use playground::{Error, Playable, Protocols, Run};
use program::{Description, Program};
use protocol::{Protocol, ProtocolSpec};

/// The loaded program and its stage.
#[derive(Clone, Copy)]
pub struct Workshop {
    /// A registry in which the program is the only protocol.
    pub protocols: &'static Protocols,
    stage: &'static Stage,
}

/// Loads a program that has handlers for these message kinds and timers. `layout` says, as JSON, where it keeps
/// its variables. This replaces the thread's previous program, whose runs and batches must not be used until
/// it is loaded again.
///
/// # Errors
/// Fails if there is no such stage.
pub fn load(
    kinds: &[String],
    timers: &[String],
    layout: &str,
    stage: &str,
    interpreter: Interpreter,
) -> Result<Workshop, Error> {
    let stage = Stage::named(stage)?;
    let Stage { invariants, has_crashes: has_restarts, .. } = *stage;
    program::load(&Description { kinds, timers, layout, invariants, has_restarts }, interpreter);

    let playable = Vec::leak(vec![Playable::loaded::<Program>()]);
    Ok(Workshop {
        protocols: Box::leak(Box::new(Protocols { keys: &[ProtocolSpec::PROGRAM], playable })),
        stage,
    })
}

/// Returns the violated hints in the part of a run that has been computed, earliest first.
pub fn hints(run: &dyn Run) -> Vec<ViolationView> {
    run.hint_violations(Program::hints())
}
