//! Converts a path through the state space into simulator moves, in the same form that the random search
//! produces.

use crate::bounds::Copies;
use crate::steps::{Envelope, StepInput, Steps};
use explore::{ManualCluster, MessageKey, Move};
use protocol::{Answer, Digest, MemberChange, Protocol};
use sim::{Addr, Body, Config, Flight, Kind};

/// Returns the moves that perform these steps in order.
pub(crate) fn moves<P: Protocol, R: Protocol>(config: &Config, steps: &Steps<P>, route: &[u32]) -> Vec<Move> {
    play::<P, R>(config, steps, route).moves
}

/// Performs these steps in a simulator of `R`, which is `P` or a type that stands for it.
pub(crate) fn play<P: Protocol, R: Protocol>(config: &Config, steps: &Steps<P>, route: &[u32]) -> Replay<R> {
    let mut path = Replay { cluster: ManualCluster::new(P::SPEC, config), moves: Vec::new() };

    for (position, step) in route.iter().enumerate() {
        let (node, step_input) = steps.cause(*step);
        match step_input {
            StepInput::Envelope(number) => {
                let key = message_key(steps.envelope(number));
                let is_used_again = || {
                    let mut later = route[position + 1..].iter().map(|later| steps.cause(*later));
                    later.any(|(_, input)| input == step_input)
                };
                if steps.copies() == Copies::Many && is_used_again() {
                    path.make(Move::Duplicate(key));
                }
                path.make(Move::Deliver(key));
            }
            StepInput::Timer(timer) => path.make(Move::Fire(node, timer)),
            StepInput::Command(number) => {
                let command = steps.command(number);
                let client = command.client();
                path.make(Move::Submit(client, node, command.op().clone()));
                path.deliver(|flight| flight.from == Addr::Client(client));
            }
            StepInput::Transfer(to) => path.make(Move::Transfer(node, to)),
            StepInput::Crash => {
                path.make(Move::Crash(node));
                path.make(Move::Restart(node));
            }
            StepInput::Snapshot => path.make(Move::Snapshot(node)),
            StepInput::Add(other) => path.make(Move::Change(node, MemberChange::Add(other))),
            StepInput::Remove(other) => path.make(Move::Change(node, MemberChange::Remove(other))),
        }
        path.deliver(is_final_reply);
    }

    path
}

/// The moves made so far, and the cluster after them.
pub(crate) struct Replay<P: Protocol> {
    pub(crate) cluster: ManualCluster<P>,
    moves: Vec<Move>,
}

impl<P: Protocol> Replay<P> {
    fn make(&mut self, step: Move) {
        if self.cluster.make(&step) {
            self.moves.push(step);
        }
    }

    /// Delivers every matching message.
    fn deliver(&mut self, wanted: impl Fn(&Flight<P::Message>) -> bool) {
        while let Some(id) = self.cluster.sim().oldest(&wanted).map(|flight| flight.id)
            && let Some(key) = self.cluster.message_key(id)
        {
            let before = self.moves.len();
            self.make(Move::Deliver(key));
            if self.moves.len() == before {
                return;
            }
        }
    }
}

/// Returns true for a response that gives a client the final outcome of its operation. These are delivered
/// immediately.
fn is_final_reply<M>(flight: &Flight<M>) -> bool {
    matches!(flight.body, Body::Reply { answer: Answer::Done(_) | Answer::Failed, .. })
}

/// Returns the key that identifies a message in a move.
pub(crate) fn message_key<M: protocol::Message>(of: &Envelope<M>) -> MessageKey {
    let mut digest = Digest::default();
    of.message.digest(&mut digest);
    let from = Addr::Server(of.from);
    let to = Addr::Server(of.to);
    MessageKey { kind: Kind::Protocol(of.message.kind()), from, to, content: digest.finish() }
}
