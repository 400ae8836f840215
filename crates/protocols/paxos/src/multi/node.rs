//! A Multi-Paxos server's state, and its [`Protocol`] implementation.
//!
//! A server does no I/O of its own. `step` passes each input to the role that handles it, and then delivers
//! any messages that the server has sent to itself.

use crate::count::Count;
use crate::learner::Learned;
use crate::multi::display::sheet::SHEET;
use crate::multi::display::spec::{ELECTION, HEARTBEAT, SPEC};
use crate::multi::durable::{Delta, Durable};
use crate::multi::leader::Role;
use crate::multi::message::{Message, PValue};
use crate::multi::options::Options;
use crate::multi::rules::{self, AcceptedSurvivesCrash, PromiseSurvivesCrash};
use crate::multi::slots::{Slot, Slots};
use crate::multi::{narrate, without};
use crate::outbox::Outbox;
use crate::proposal::{Ballot, Proposal};
use protocol::{
    Cell, Content, Effects, FactView, Firing, Index, Input, NodeId, NodeSet, NodeView, Protocol,
    ProtocolSpec, Setup, StateMachine, Status, Time,
};

/// Collects the effects of one step: messages, disk writes, timer changes and the rules that applied.
pub(crate) type Fx<'a> = Effects<'a, MultiPaxos>;

/// A Multi-Paxos server, which acts as leader, acceptor, learner and replica.
#[derive(Clone, Debug, Hash)]
pub struct MultiPaxos {
    pub(crate) id: NodeId,
    pub(crate) servers: NodeSet,
    pub(crate) options: Options,

    // Acceptor state: an in-memory copy of the disk, including pending writes.
    pub(crate) acceptor: Durable,

    // Leader state (volatile).
    pub(crate) role: Role,
    /// The highest ballot that this server has seen.
    pub(crate) highest_seen: Ballot,
    /// The leader, as far as this server knows.
    pub(crate) leader: Option<NodeId>,
    /// The highest ballot in which it has heard from a leader.
    pub(crate) heard_ballot: Ballot,

    // Learner state (volatile). Forgotten decisions are learned again.
    pub(crate) counts: Slots<Vec<Count>>,
    /// Each decided value, with a ballot in which it is known to have been chosen.
    pub(crate) decisions: Slots<Proposal>,
    pub(crate) decisions_hash: u64,
    /// All slots up to this one are decided.
    pub(crate) decided_up_to: Slot,

    // Replica state (volatile).
    pub(crate) state_machine: StateMachine,
    /// The next slot to execute.
    pub(crate) slot_out: Slot,

    pub(crate) outbox: Outbox<Message>,
}

impl Protocol for MultiPaxos {
    type Message = Message;
    type Durable = Durable;
    const SPEC: &'static ProtocolSpec = &SPEC;
    const SHEET: &'static protocol::Sheet = &SHEET;

    fn recover(disk: &mut Durable, torn: Delta, fx: &mut Fx) -> bool {
        disk.drop_torn_proposal(torn, fx)
    }

    fn start(id: NodeId, setup: &Setup, durable: &Durable, _: Time, fx: &mut Fx) -> MultiPaxos {
        let mut memory = durable.as_read();
        if !fx.obeys(PromiseSurvivesCrash { promised: memory.promised }) {
            crate::without::promise_survives_crash(&mut memory.promised);
        }
        if !fx.obeys(AcceptedSurvivesCrash { last: memory.accepted().last() }) {
            without::accepted_survives_crash(&mut memory);
        }

        let mut server = MultiPaxos {
            id,
            servers: NodeSet::of(setup.servers.iter().copied()),
            options: Options::of(setup),
            acceptor: memory,
            role: Role::Follower,
            highest_seen: Ballot::default(),
            leader: None,
            heard_ballot: Ballot::default(),
            counts: Slots::default(),
            decisions: Slots::default(),
            decisions_hash: 0,
            decided_up_to: 0,
            state_machine: StateMachine::of(setup.engine),
            slot_out: 1,
            outbox: Outbox::of(id),
        };
        server.restart_election_timer(fx);
        server.restore_snapshot(fx);
        server
    }

    fn leave(&self, disk: &mut Durable) {
        self.cache_decisions(disk);
    }

    fn step(&mut self, _: Time, input: Input<Message>, fx: &mut Fx) {
        match input {
            Input::Message { from, message } => self.on_message(from, message, fx),
            Input::Timer(ELECTION) => self.on_election_timeout(fx),
            Input::Timer(HEARTBEAT) => self.on_heartbeat_timeout(fx),
            Input::Request(command) => self.on_request(command, fx),
            Input::Persisted(write) => self.outbox.persisted(write),
            Input::TakeSnapshot => self.take_snapshot(fx),
            Input::Timer(_)
            | Input::Transfer(_)
            | Input::ChangeMembers(_)
            | Input::Register(_)
            | Input::ChannelOpened(_)
            | Input::ChannelClosed(_) => {}
        }

        while let Some(message) = self.outbox.next() {
            self.on_message(self.id, message, fx);
        }
        self.take_snapshot_if_due(fx);
    }

    fn durable(&self) -> Durable {
        self.acceptor.clone()
    }

    fn status(&self) -> Status {
        self.to_status()
    }

    fn content_at(&self, index: Index) -> Option<&Content> {
        self.held(index).map(|proposal| &proposal.value)
    }

    fn value_of(&self, key: &str) -> Option<&str> {
        self.state_machine.value(key).map(|value| &**value)
    }

    fn facts(&self, _: &Durable) -> Vec<FactView> {
        self.named_values()
    }

    fn view(&self, _: &Durable) -> NodeView {
        self.to_view()
    }

    fn cells(&self, disk: &Durable, from: Index, to: Index) -> Vec<Cell> {
        self.slot_cells(disk, from, to)
    }

    #[inline]
    fn sample_firings() -> Vec<Firing> {
        rules::sample_firings()
    }
}

impl MultiPaxos {
    /// Dispatches a message, after first checking whether its ballot preempts ours.
    fn on_message(&mut self, from: NodeId, message: Message, fx: &mut Fx) {
        if let Some(ballot) = message.ballot_of_leader() {
            self.preempted(ballot, fx);
        }

        match message {
            Message::Prepare { ballot, from_slot } => self.on_prepare(from, ballot, from_slot, fx),
            Message::Promise { ballot, accepted, snapshot } => {
                self.on_promise(from, ballot, accepted, snapshot, fx);
            }
            Message::Nack { promised, .. } => self.preempted(promised, fx),
            Message::Accept(pvalue) => self.on_accept(from, pvalue, fx),
            Message::Accepted(pvalue) => self.on_accepted(from, pvalue, fx),
            Message::Decide(PValue { slot, proposal }) => {
                narrate::decision_received(proposal.ballot, fx);
                self.decide(slot, proposal, Learned::WithoutCounting, fx);
            }
            Message::Heartbeat { ballot, decided } => self.on_heartbeat(from, ballot, decided, fx),
            Message::CatchUp { ballot, from_slot } => self.on_catch_up(from, ballot, from_slot, fx),
            Message::Decisions { decided, .. } => {
                for PValue { slot, proposal } in decided.iter() {
                    self.decide(*slot, proposal.clone(), Learned::WithoutCounting, fx);
                }
            }
            Message::Snapshot { snapshot, .. } => self.on_snapshot(from, snapshot, fx),
        }
    }

    /// Returns every server except this one.
    pub(crate) fn others(&self) -> NodeSet {
        self.servers.without(self.id)
    }
}
