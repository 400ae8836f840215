//! A ZAB server's state, and the dispatch of its inputs.
//!
//! Start reading at `step`, which passes each input to the module for the relevant phase.

use crate::client::Waiting;
use crate::display::sheet::SHEET;
use crate::display::spec::{FINALIZE, LIMIT, NOTIFICATION, PING, ZAB};
use crate::durable::{Delta, Durable, Flushing};
use crate::election::Looking;
use crate::follower::Following;
use crate::history::{History, Zxid};
use crate::leader::{Introduction, Leading};
use crate::message::{Message, Packet, ServerState, Vote};
use crate::options::Options;
use crate::rules::{self, AcceptedEpochSurvivesCrash, Cause, CurrentEpochSurvivesCrash, QuorumIsAMajority};
use crate::snapshot::Snapshot;
use crate::without;
use protocol::{
    Cell, Content, Effects, FactView, Firing, Index, Input, NodeId, NodeSet, NodeView, Protocol,
    ProtocolSpec, Setup, StateMachine, Status, Term, Time, is_majority, majority,
};
use std::sync::Arc;

/// The effects of one step of a server.
pub(crate) type Fx<'a> = Effects<'a, Zab>;

/// A ZAB server.
#[derive(Clone, Debug, Hash)]
pub struct Zab {
    pub(crate) id: NodeId,
    pub(crate) servers: NodeSet,
    pub(crate) options: Options,

    // The in-memory copy of the persistent state, including changes that aren't on disk yet.
    pub(crate) accepted_epoch: Term,
    pub(crate) current_epoch: Term,
    pub(crate) history: History,
    pub(crate) snapshot: Option<Arc<Snapshot>>,
    pub(crate) flushing: Flushing,
    /// The length of the history at boot. Only used when `report-what-is-logged` is off.
    pub(crate) loaded: Index,

    // Elections.
    /// The election round, counted from 1 since boot (`logicalclock`).
    pub(crate) logical_clock: u32,
    /// The server's current vote, or its final one once the election is over.
    pub(crate) vote: Vote,

    pub(crate) role: Role,
    /// The number of connections that this server has opened to leaders.
    pub(crate) connections: u32,
    /// The servers to which this one has an open channel.
    pub(crate) channels: NodeSet,
    /// The leaders on which this server has timed out, and from which it hasn't heard since. Only the oracle uses them.
    pub(crate) suspected: NodeSet,

    // Delivery.
    pub(crate) last_committed: Index,
    pub(crate) last_delivered: Index,
    pub(crate) state_machine: StateMachine,
    /// The clients waiting for their writes to be delivered on this server.
    pub(crate) waiting: Vec<Waiting>,
}

/// A server's role (`ServerState`) and the state specific to it, which is discarded when the role changes.
#[derive(Clone, Debug, Hash)]
pub(crate) enum Role {
    Looking(Looking),
    Following(Following),
    Leading(Leading),
}

/// The phase of a leader or follower (`ZabState`). The election phase is represented by [`Role::Looking`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Phase {
    Discovery,
    Synchronization,
    Broadcast,
}

impl Protocol for Zab {
    type Message = Message;
    type Durable = Durable;
    const SPEC: &'static ProtocolSpec = &ZAB;
    const SHEET: &'static protocol::Sheet = &SHEET;

    fn recover(disk: &mut Durable, torn: Delta, fx: &mut Fx) -> bool {
        disk.drop_torn_txn(torn, fx)
    }

    /// Boots a server from its disk in the LOOKING state.
    fn start(id: NodeId, setup: &Setup, durable: &Durable, _: Time, fx: &mut Fx) -> Zab {
        let mut memory = durable.clone();
        let accepted = memory.accepted_epoch;
        let current = memory.current_epoch;
        if !fx.obeys(AcceptedEpochSurvivesCrash { accepted, current }) {
            without::accepted_epoch_survives_crash(&mut memory);
        }
        let logged = Term::new(memory.history.last_zxid().epoch);
        if !fx.obeys(CurrentEpochSurvivesCrash { current, logged }) {
            without::current_epoch_survives_crash(&mut memory, logged);
        }

        let Durable { accepted_epoch, current_epoch, history, snapshot } = memory;
        let last = history.last_index();
        let servers = NodeSet::of(setup.servers.iter().copied());
        let mut zab = Zab {
            id,
            servers,
            options: Options::of(setup),
            accepted_epoch,
            current_epoch,
            history,
            snapshot,
            flushing: Flushing::done(last),
            loaded: last,
            logical_clock: 0,
            vote: Vote { leader: id, peer_epoch: current_epoch, zxid: Zxid::default() },
            role: Role::Looking(Looking::default()),
            connections: 0,
            channels: NodeSet::default(),
            suspected: NodeSet::default(),
            last_committed: 0,
            last_delivered: 0,
            state_machine: StateMachine::of(setup.engine),
            waiting: Vec::new(),
        };

        zab.restore_snapshot(fx);
        zab.look_for_leader(fx);
        zab
    }

    fn leave(&self, disk: &mut Durable) {
        disk.history.cache_state(&self.history, self.last_delivered, &self.state_machine);
    }

    fn step(&mut self, now: Time, input: Input<Message>, fx: &mut Fx) {
        match input {
            Input::Message { from, message } => self.on_message(now, from, message, fx),
            Input::Timer(NOTIFICATION) => self.on_notification_timeout(fx),
            Input::Timer(FINALIZE) => self.on_finalize(now, fx),
            Input::Timer(LIMIT) => self.on_limit_timeout(fx),
            Input::Timer(PING) => self.on_ping_timeout(now, fx),
            Input::Timer(_) | Input::Transfer(_) | Input::ChangeMembers(_) | Input::Register(_) => {}
            Input::TakeSnapshot => self.take_snapshot(fx),
            Input::Request(command) => self.on_request(command, fx),
            Input::Persisted(write) => self.on_persisted(write, fx),
            Input::ChannelOpened(node) => self.on_channel_opened(node, fx),
            Input::ChannelClosed(node) => self.on_channel_closed(node, fx),
        }
        self.take_snapshot_if_due(fx);
    }

    fn durable(&self) -> Durable {
        let Zab { accepted_epoch, current_epoch, ref history, ref snapshot, .. } = *self;
        Durable { accepted_epoch, current_epoch, history: history.clone(), snapshot: snapshot.clone() }
    }

    fn status(&self) -> Status {
        let last = self.history.last_index();
        Status {
            term: self.accepted_epoch,
            // A server without a leader votes with the epoch it last entered, as the stage shows.
            acting_term: match self.role {
                Role::Looking(_) => self.current_epoch,
                _ => self.accepted_epoch,
            },
            role: self.role_index(),
            leader: self.leader(),
            last,
            commit: self.last_committed,
            applied: self.last_delivered,
            snapshot: self.snapshot_index(),
            log_hash: self.history.hash_at(last).unwrap_or_default(),
            state_hash: self.state_machine.hash(),
        }
    }

    fn content_at(&self, index: Index) -> Option<&Content> {
        self.history.content(index)
    }

    fn prefix_hash(&self, index: Index) -> Option<u64> {
        self.history.hash_at(index)
    }

    fn voted_for(&self) -> Option<NodeId> {
        matches!(self.role, Role::Looking(_)).then_some(self.vote.leader)
    }

    fn value_of(&self, key: &str) -> Option<&str> {
        self.state_machine.value(key).map(|value| &**value)
    }

    fn facts(&self, disk: &Durable) -> Vec<FactView> {
        self.named_values(disk)
    }

    fn view(&self, disk: &Durable) -> NodeView {
        self.describe(disk)
    }

    fn cells(&self, disk: &Durable, from: Index, to: Index) -> Vec<Cell> {
        self.log_cells(disk, from, to)
    }

    #[inline]
    fn sample_firings() -> Vec<Firing> {
        rules::sample_firings()
    }
}

impl Zab {
    fn on_message(&mut self, now: Time, from: NodeId, message: Message, fx: &mut Fx) {
        if !self.servers.has(from) {
            return;
        }

        self.suspected = self.suspected.without(from);

        let Message { connection, packet } = message;
        match packet {
            Packet::Notification { vote, round, state } => {
                self.on_notification(now, from, vote, round, state, fx);
            }
            Packet::FollowerInfo { accepted_epoch } => {
                self.on_follower_info(now, from, Introduction { connection, accepted_epoch }, fx);
            }
            // Ignore messages from earlier connections.
            packet if connection == self.connection_to(from) => match &self.role {
                Role::Following(_) => self.on_leaders_packet(from, packet, fx),
                Role::Leading(_) => self.on_learners_packet(now, from, packet, fx),
                Role::Looking(_) => {}
            },
            _ => {}
        }
    }

    /// Returns the number of the current connection to a server, or 0 if there is none.
    fn connection_to(&self, node: NodeId) -> u32 {
        match &self.role {
            Role::Following(following) if following.leader == node => self.connections,
            Role::Leading(leading) => {
                leading.learners.get(node.slot()).map_or(0, |learner| learner.connection)
            }
            _ => 0,
        }
    }

    /// Wraps a packet for the current connection to a server.
    pub(crate) fn message_to(&self, node: NodeId, packet: Packet) -> Message {
        Message { connection: self.connection_to(node), packet }
    }

    fn on_channel_opened(&mut self, node: NodeId, fx: &mut Fx) {
        self.channels = self.channels.with(node);
        match &self.role {
            Role::Looking(_) => self.send_notification(node, fx),
            Role::Following(following) if following.leader == node => self.send_follower_info(fx),
            Role::Following(_) | Role::Leading(_) => {}
        }
    }

    fn on_channel_closed(&mut self, node: NodeId, fx: &mut Fx) {
        self.channels = self.channels.without(node);
        match &mut self.role {
            Role::Looking(looking) => looking.forget(node),
            Role::Following(following) if following.leader == node => {
                self.lose_leader(node, Cause::Disconnected, fx)
            }
            Role::Following(_) => {}
            Role::Leading(_) => self.lose_learner(node, fx),
        }
    }

    /// Handles a follower timing out on its leader, or a leader timing out while waiting for a quorum.
    fn on_limit_timeout(&mut self, fx: &mut Fx) {
        match &self.role {
            Role::Looking(_) => {}
            &Role::Following(Following { leader, .. }) => {
                if self.options.oracle_suspects {
                    self.suspected = self.suspected.with(leader);
                }
                self.lose_leader(leader, Cause::TimedOut, fx);
            }
            Role::Leading(_) => self.step_down(Cause::TimedOut, fx),
        }
    }

    /// Iterates over the other servers.
    pub(crate) fn others(&self) -> impl Iterator<Item = NodeId> + use<> {
        self.servers.without(self.id).iter()
    }

    pub(crate) fn majority(&self) -> usize {
        majority(self.servers.len())
    }

    /// Whether `have` servers form a quorum.
    pub(crate) fn is_quorum(&self, have: usize, fx: &mut Fx) -> bool {
        let servers = self.servers.len();

        // Fewer than half are too few even with the rule off.
        2 * have >= servers && fx.allows(is_majority(have, servers), QuorumIsAMajority { have, servers })
    }

    pub(crate) fn state(&self) -> ServerState {
        match self.role {
            Role::Looking(_) => ServerState::Looking,
            Role::Following(_) => ServerState::Following,
            Role::Leading(_) => ServerState::Leading,
        }
    }

    /// The server that this one is following, or its own id if it is leading.
    pub(crate) fn leader(&self) -> Option<NodeId> {
        match &self.role {
            Role::Looking(_) => None,
            Role::Following(following) => Some(following.leader),
            Role::Leading(_) => Some(self.id),
        }
    }

    /// The current phase, or `None` during an election.
    pub(crate) fn phase(&self) -> Option<Phase> {
        match &self.role {
            Role::Looking(_) => None,
            Role::Following(following) => Some(following.phase),
            Role::Leading(leading) => Some(leading.phase),
        }
    }

    /// The server's role as an index into [`ProtocolSpec::roles`].
    fn role_index(&self) -> u8 {
        let phase = self.phase().map_or(0, |phase| phase as u8);
        match self.state() {
            ServerState::Looking => 0,
            ServerState::Following => 1 + phase,
            ServerState::Leading => 4 + phase,
        }
    }
}
