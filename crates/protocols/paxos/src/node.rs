//! A Paxos server's state, and its [`Protocol`] implementation.
//!
//! A server does no I/O of its own. `step` passes each input to the proposer, acceptor or learner, and then
//! delivers any messages that the server has sent to itself.

use crate::display::sheet::SHEET;
use crate::display::spec::{RETRY, SPEC};
use crate::durable::{Delta, Durable};
use crate::learner::Learner;
use crate::message::Message;
use crate::options::Options;
use crate::outbox::Outbox;
use crate::proposal::{self, Ballot, Proposal};
use crate::proposer::Role;
use crate::rules::{self, AcceptedSurvivesCrash, PromiseSurvivesCrash};
use crate::{extra_rules, without};
use protocol::{
    Cell, Command, Content, Effects, FactView, Firing, Index, Input, NodeId, NodeSet, NodeView, Protocol,
    ProtocolSpec, Setup, StateMachine, Status, Time,
};

/// Collects the effects of one step: messages, disk writes, timer changes and the rules that applied.
pub(crate) type Fx<'a> = Effects<'a, Paxos>;

/// A single-decree Paxos server, which acts as proposer, acceptor and learner.
#[derive(Clone, Debug, Hash)]
pub struct Paxos {
    pub(crate) id: NodeId,
    pub(crate) servers: NodeSet,
    pub(crate) options: Options,

    // Acceptor state: an in-memory copy of the disk, including pending writes.
    pub(crate) acceptor: Durable,

    // Proposer state (volatile).
    pub(crate) role: Role,
    /// The highest ballot reported in a refusal.
    pub(crate) highest_seen: Ballot,
    /// Commands waiting for the decision, in order of arrival. The first is this server's preferred value.
    pub(crate) waiting: Vec<Command>,

    // Learner state (volatile).
    pub(crate) learner: Learner,
    pub(crate) machine: StateMachine,
    /// True once the decree has been applied to the state machine.
    pub(crate) executed: bool,

    pub(crate) outbox: Outbox<Message>,
}

impl Protocol for Paxos {
    type Message = Message;
    type Durable = Durable;
    const SPEC: &'static ProtocolSpec = &SPEC;
    const SHEET: &'static protocol::Sheet = &SHEET;

    fn recover(disk: &mut Durable, torn: Delta, fx: &mut Fx) -> bool {
        disk.drop_torn_proposal(torn, fx)
    }

    fn start(id: NodeId, setup: &Setup, durable: &Durable, _: Time, fx: &mut Fx) -> Paxos {
        let mut memory = durable.as_read();
        if !fx.obeys(PromiseSurvivesCrash { promised: memory.promised }) {
            without::promise_survives_crash(&mut memory.promised);
        }
        if let Some(Proposal { ballot, .. }) = memory.accepted
            && !fx.obeys(AcceptedSurvivesCrash { ballot })
        {
            without::accepted_survives_crash(&mut memory);
        }

        let mut paxos = Paxos {
            id,
            servers: NodeSet::of(setup.servers.iter().copied()),
            options: Options::of(setup),
            acceptor: memory,
            role: Role::Acceptor,
            highest_seen: Ballot::default(),
            waiting: Vec::new(),
            learner: Learner::default(),
            machine: StateMachine::of(setup.engine),
            executed: false,
            outbox: Outbox::of(id),
        };
        extra_rules::remember_boot(&mut paxos, fx);
        paxos
    }

    fn step(&mut self, _: Time, input: Input<Message>, fx: &mut Fx) {
        if extra_rules::forbid_running(self, fx) {
            return;
        }

        match input {
            Input::Message { from, message } => self.on_message(from, message, fx),
            Input::Timer(RETRY) => self.on_retry(fx),
            Input::Request(command) => self.on_request(command, fx),
            Input::Persisted(write) => self.outbox.persisted(write),
            Input::Timer(_)
            | Input::Transfer(_)
            | Input::TakeSnapshot
            | Input::ChangeMembers(_)
            | Input::Register(_)
            | Input::ChannelOpened(_)
            | Input::ChannelClosed(_) => {}
        }

        while let Some(message) = self.outbox.next() {
            self.on_message(self.id, message, fx);
        }
    }

    fn durable(&self) -> Durable {
        self.acceptor.clone()
    }

    fn status(&self) -> Status {
        self.to_status()
    }

    fn content_at(&self, index: Index) -> Option<&Content> {
        self.held().filter(|_| index == proposal::DECREE).map(|proposal| &proposal.value)
    }

    fn accepted(&self, disk: &Durable) -> Option<(Cell, &Content)> {
        let proposal = self.acceptor.accepted.as_ref()?;
        Some((self.cell(proposal, disk), &proposal.value))
    }

    fn value_of(&self, key: &str) -> Option<&str> {
        self.machine.value(key).map(|value| &**value)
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

impl Paxos {
    fn on_message(&mut self, from: NodeId, message: Message, fx: &mut Fx) {
        match message {
            Message::Prepare { ballot } => self.on_prepare(from, ballot, fx),
            Message::Promise { ballot, accepted } => self.on_promise(from, ballot, accepted, fx),
            Message::Nack { ballot, promised } => self.on_nack(ballot, promised, fx),
            Message::Accept { ballot, value } => self.on_accept(from, ballot, value, fx),
            Message::Accepted { ballot, value } => self.on_accepted(from, ballot, value, fx),
            Message::Decide { ballot, value } => self.on_decide(ballot, value, fx),
        }
    }

    /// Returns every server except this one.
    pub(crate) fn others(&self) -> NodeSet {
        self.servers.without(self.id)
    }
}
