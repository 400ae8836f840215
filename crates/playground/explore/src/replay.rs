//! Replays a schedule to check whether it violates an invariant, and to convert its moves into actions.

use crate::cluster::{Cluster, hold_actions};
use crate::moves::{self, Move};
use crate::setting::{Clock, Setting};
use crate::tidy;
use check::Violation;
use protocol::{NodeId, Protocol, Span};
use sim::{Action, Config};

/// A schedule whose last move violates an invariant.
#[derive(Clone, Debug)]
pub(crate) struct FailingSchedule {
    pub(crate) setting: Setting,
    pub(crate) moves: Vec<Move>,
    /// The first server to become leader.
    pub(crate) first_leader: Option<NodeId>,
}

/// One step of a schedule, as it appears in a scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// An action is performed.
    Act(Action),
    /// Time passes.
    Run(Span),
}

/// A complete schedule, ready to be written out as a scenario.
#[derive(Clone, Debug)]
pub struct Schedule {
    /// The cluster's settings.
    pub config: Config,
    /// The steps, in order. The last one violates the invariant.
    pub steps: Vec<Step>,
    /// The first step at which a disabled rule would have applied, with the rule's explanation.
    pub fork: Option<(usize, String)>,
    /// The violation that the schedule ends with.
    pub violation: Violation,
}

/// Plays moves until `invariant` is violated, skipping any that are impossible. Returns the
/// number of events played, and the shortened schedule if there was a violation.
pub(crate) fn replay<P: Protocol>(
    setting: &Setting,
    moves: &[Move],
    invariant: &str,
) -> (u32, Option<FailingSchedule>) {
    let mut cluster = Cluster::<P>::new(setting, false);
    let mut made = Vec::with_capacity(moves.len());

    for step in moves {
        let Some(step) = cluster.resolve(step).filter(|step| cluster.make(step)) else { continue };
        moves::push(&mut made, step);
        if cluster.first_violation(Some(invariant)).is_some() {
            let first_leader = cluster.observer.first_leader;
            let broken = FailingSchedule { setting: setting.clone(), moves: made, first_leader };
            return (cluster.sim.position(), Some(broken));
        }
    }

    (cluster.sim.position(), None)
}

/// Converts moves into a [`Schedule`], or returns `None` if they don't produce the violation.
pub(crate) fn to_schedule<P: Protocol>(
    setting: &Setting,
    moves: &[Move],
    invariant: &str,
) -> Option<Schedule> {
    let mut cluster = Cluster::<P>::new(setting, false);
    let mut steps: Vec<Step> = Vec::new();
    if setting.clock == Clock::Held {
        steps.extend(hold_actions().map(Step::Act));
    }

    let mut fork = None;
    for step in moves {
        let began = cluster.sim.now();
        let action = moves::action(&cluster.sim, step);
        if !cluster.make(step) {
            return None;
        }

        steps.push(match step {
            Move::Wait(span) => Step::Run(*span),
            Move::Settle => Step::Run(tidy::round(cluster.sim.now() - began)),
            _ => Step::Act(action?),
        });
        if fork.is_none() {
            let first = cluster.observer.first_overridden;
            fork = first.map(|(node, firing)| (steps.len() - 1, firing.sentence(node)));
        }
    }

    // Shrinking can bring another violation forward, and a program's run is explained by its first.
    let wanted = cluster.first_violation(Some(invariant))?;
    let violation =
        if setting.protocol.is_program() { cluster.first_violation(None)? } else { wanted }.clone();
    Some(Schedule { config: setting.config.clone(), steps, fork, violation })
}
