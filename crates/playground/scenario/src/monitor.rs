//! Tracks `always` and `never` conditions, whose results depend on the whole history of a run.

use crate::{EvalError, Expr, Line, Missing, Moment, Scenario, World, holds, print_condition};
use protocol::ProtocolSpec;
use std::sync::Arc;

/// Watches every `always` and `never` in a scenario. It must be fed at the start and after every event. It's
/// stored in each checkpoint, and cloning it only copies a few machine words per condition.
///
/// Moments at which a condition has no value, such as `leader.term` with no leader, are skipped. If that
/// leaves no moment at all, the condition plays as true, and [`Monitor::unchecked`] reports it.
#[derive(Clone, Debug, Default)]
pub struct Monitor {
    watched: Arc<[Expr]>,
    states: Vec<State>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum State {
    /// The condition hasn't had a value yet. This is what it lacked last, if it has been evaluated at all.
    Unchecked(Option<Missing>),
    Held,
    Failed(Moment),
    Wrong(String),
}

impl Monitor {
    /// Creates a monitor for all the `always` and `never` conditions in a scenario.
    pub fn of(scenario: &Scenario) -> Monitor {
        let mut watched: Vec<Expr> = Vec::new();
        let mut visit = |expr: &Expr| {
            if !watched.contains(expr) {
                watched.push(expr.clone());
            }
        };

        for line in &scenario.lines {
            match line {
                Line::Until { condition, .. } | Line::Goal { condition, .. } | Line::Expect(condition) => {
                    condition.each_watched(&mut visit);
                }
                Line::Ask { answers, .. } => {
                    answers.iter().for_each(|answer| answer.condition.each_watched(&mut visit));
                }
                _ => {}
            }
        }

        Monitor { states: vec![State::Unchecked(None); watched.len()], watched: watched.into() }
    }

    /// Evaluates the watched conditions. Call this once before the first event and then after every event.
    pub fn feed(&mut self, now: Moment, world: &dyn World) {
        let nothing = Monitor::default();
        for (watched, state) in self.watched.iter().zip(&mut self.states) {
            let (condition, wanted) = match watched {
                Expr::Always(condition) => (condition, true),
                Expr::Never(condition) => (condition, false),
                _ => continue,
            };

            if matches!(state, State::Unchecked(_) | State::Held) {
                match holds(condition, world, &nothing) {
                    Ok(found) if found != wanted => *state = State::Failed(now),
                    Ok(_) => *state = State::Held,
                    Err(EvalError::Absent(_)) if *state == State::Held => {}
                    Err(EvalError::Absent(missing)) => *state = State::Unchecked(Some(missing)),
                    Err(EvalError::Wrong(why)) => *state = State::Wrong(why),
                }
            }
        }
    }

    /// Returns the first moment at which an `always` or `never` condition failed, if any.
    pub fn broke(&self, watched: &Expr) -> Option<Moment> {
        match self.state(watched) {
            Some(State::Failed(moment)) => Some(*moment),
            _ => None,
        }
    }

    /// Returns a message for each `always` and `never` in a condition that hasn't had a value at any moment so far.
    pub fn unchecked(&self, condition: &Expr, spec: &ProtocolSpec) -> Vec<String> {
        let mut messages = Vec::new();
        condition.each_watched(&mut |watched| {
            if let Some(State::Unchecked(Some(missing))) = self.state(watched) {
                messages.push(format!(
                    "{} couldn't be checked at any moment: {}",
                    print_condition(watched, spec),
                    EvalError::Absent(*missing)
                ));
            }
        });
        messages
    }

    pub(crate) fn verdict(&self, watched: &Expr) -> Result<bool, EvalError> {
        match self.state(watched) {
            Some(State::Unchecked(_) | State::Held) => Ok(true),
            Some(State::Failed(_)) => Ok(false),
            Some(State::Wrong(why)) => Err(EvalError::Wrong(why.clone())),
            None => Err(EvalError::Wrong("`always` and `never` must be watched from the start".into())),
        }
    }

    fn state(&self, watched: &Expr) -> Option<&State> {
        let index = self.watched.iter().position(|other| other == watched)?;
        self.states.get(index)
    }
}
