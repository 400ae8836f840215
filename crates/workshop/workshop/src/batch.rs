//! One batch of an attack, and its failure as a scenario.

use crate::Workshop;
use check::Evidence;
use explore::{Attack, Schedule, Step, Threats};
use playground::Error;
use program::Program;
use protocol::Protocol;
use scenario::{Line, Scenario, limits, print};
use serde::Serialize;

/// The number of schedules in a full batch. Larger batches search deeper, and smaller ones spread better over
/// many cores.
pub const BATCH_SIZE: u32 = 500;

/// A batch of schedules.
#[derive(Debug)]
pub struct Batch(Attack<Program>);

/// The progress and result of a batch.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct BatchView {
    /// `searching`, `shrinking` or `done`.
    pub phase: &'static str,
    /// The number of schedules played, up to the first failure.
    pub schedules: u64,
    /// The number of events in all schedules.
    pub events: u64,
    /// The shrunk failure, once the batch is done.
    pub failure: Option<Failure>,
}

/// A run that breaks a program.
#[derive(Debug, Serialize)]
pub struct Failure {
    /// The key of the violated invariant.
    pub invariant: &'static str,
    /// The invariant's name.
    pub name: &'static str,
    /// What went wrong, without a full stop.
    pub words: String,
    /// The line at which the program threw an exception, or 0.
    pub line: u32,
    /// The run as a scenario.
    pub text: String,
    /// The number of steps in the run.
    pub steps: usize,
}

impl Workshop {
    /// Starts batch `number` of the attack with this seed. The stage decides the cluster size unless it is given.
    ///
    /// # Errors
    /// Fails if the cluster size is out of range.
    pub fn batch(
        &self,
        seed: u32,
        number: u32,
        schedules: u32,
        servers: Option<u32>,
    ) -> Result<Batch, Error> {
        let stage = self.stage;
        let max_servers = limits::SERVERS - u8::from(stage.has_liar); // the liar's twin counts too
        let servers = match servers.map(u8::try_from) {
            None => stage.servers[number as usize % stage.servers.len()],
            Some(Ok(servers)) if (1..=max_servers).contains(&servers) => servers,
            Some(_) => return Err(format!("a cluster has 1 to {max_servers} servers")),
        };

        let threats = Threats {
            servers,
            has_clients: stage.has_clients,
            has_restarts: stage.has_crashes,
            has_partitions: stage.has_partitions,
            liar: stage.liar_in(number, servers),
        };
        Ok(Batch(Attack::new(threats, seed.into(), number, schedules)))
    }
}

impl Batch {
    /// Does a small amount of work. Returns false once the batch is done.
    pub fn advance(&mut self) -> bool {
        self.0.advance()
    }

    /// Returns the batch's progress.
    pub fn view(&self) -> BatchView {
        let phase = match (self.0.is_over(), self.0.has_failed()) {
            (true, _) => "done",
            (false, true) => "shrinking",
            (false, false) => "searching",
        };

        let tried = self.0.tried();
        BatchView {
            phase,
            schedules: tried.schedules,
            events: tried.events,
            failure: self.0.failure().map(failure),
        }
    }
}

fn failure(Schedule { config, steps, violation, .. }: &Schedule) -> Failure {
    let spec = Program::spec();
    let name = program::invariant(violation.promise).map_or(violation.promise, |invariant| invariant.name);

    let line = |step: &Step| match step {
        Step::Act(action) => Line::Act { action: action.clone(), tolerant: false },
        Step::Run(span) => Line::Run(*span),
    };
    let scenario = Scenario {
        title: String::new(),
        protocol: spec.key.to_owned(),
        beside: Vec::new(),
        is_by_role: false,
        names: Vec::new(),
        config: config.clone(),
        lines: steps.iter().map(line).chain([Line::ExpectViolation(violation.promise.to_owned())]).collect(),
        open_at: None,
        left: None,
        rival: None,
    };

    Failure {
        invariant: violation.promise,
        name,
        words: violation.text.clone(),
        line: if let Evidence::Exception { line, .. } = violation.evidence { line } else { 0 },
        text: print(&scenario, spec),
        steps: steps.len(),
    }
}
