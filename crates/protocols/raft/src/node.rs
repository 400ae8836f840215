//! Connects a Raft server to the simulator by implementing [`Protocol`].
//!
//! A server does no I/O of its own. `start` rebuilds it from its disk, and `step` passes each input (a
//! message, a timeout, a client request or a completed write) to the handler for that part of Figure 2.
//! Handlers record what should happen next in an [`Fx`]. The remaining methods are read-only views for the
//! invariant checker and the user interface.

use crate::configuration::Configurations;
use crate::display::sheet::SHEET;
use crate::display::spec::RAFT;
use crate::message::Message;
use crate::options::Options;
use crate::options::slow_disk::Writes;
use crate::persistent_state::{Delta, Durable, Flushing};
use crate::reads::Reads;
use crate::rules;
use crate::simulation::renaming::RENAMING;
use crate::state::{Raft, Role};
use crate::{extra_rules, narrate};
use protocol::{
    Cell, Content, Effects, FactView, Firing, Index, Input, Members, NodeId, NodeSet, NodeView, Protocol,
    ProtocolSpec, Renaming, Setup, StateMachine, Status, Time, TimerId,
};

/// Starts an election when a follower or candidate hasn't heard from a leader for too long.
pub(crate) const ELECTION: TimerId = TimerId(0);
/// Tells a leader to send its next round of heartbeats.
pub(crate) const HEARTBEAT: TimerId = TimerId(1);

/// Collects the effects of one step: messages, disk writes, timer changes and the rules that applied.
pub(crate) type Fx<'a> = Effects<'a, Raft>;

impl Protocol for Raft {
    type Message = Message;
    type Durable = Durable;
    const SPEC: &'static ProtocolSpec = &RAFT;
    const SHEET: &'static protocol::Sheet = &SHEET;
    const RENAMING: Option<Renaming<Raft>> = Some(RENAMING);

    fn recover(disk: &mut Durable, torn: Delta, fx: &mut Fx) -> bool {
        disk.drop_torn_entries(torn, fx)
    }

    /// Boots a server as a follower (Raft §5.2). Only the state on its disk survives a restart.
    fn start(id: NodeId, setup: &Setup, durable: &Durable, now: Time, fx: &mut Fx) -> Raft {
        let mut raft = Raft {
            id,
            servers: NodeSet::of(setup.servers.iter().copied()),
            options: Options::of(setup),
            current_term: durable.current_term,
            voted_for: durable.voted_for,
            log: durable.log.clone(),
            snapshot: durable.snapshot.clone(),
            configurations: Configurations::of(setup.members, &durable.log),
            members: Members::of(setup.members),
            role: Role::Follower,
            commit_index: 0,
            last_applied: 0,
            state_machine: StateMachine::of(setup.engine),
            leader: None,
            last_heartbeat_at: now,
            incoming: None,
            // The time of the last heartbeat is lost in a crash, but a leader's lease may still rely on it.
            // To be safe, a server that has run before renews that commitment below.
            promised_at: None,
            flushing: Flushing::done(durable.log.last_index()),
            lost: durable.lost,
            writes: Writes::default(),
            booted_term: durable.current_term,
            repeated_votes: 0,
            history: durable.history,
        };

        extra_rules::remember_boot(&mut raft, fx);
        raft.restore_snapshot(fx);
        raft.use_latest_configuration(fx);
        raft.drop_damaged_entries(&durable.damaged, fx);
        if durable.current_term.number > 0 {
            raft.honour_any_lease(now);
        }

        narrate::first_timeout(&raft, fx);
        raft.restart_election_timer(fx);
        raft
    }

    fn leave(&self, disk: &mut Durable) {
        disk.log.remember(&self.log, self.last_applied, &self.state_machine);
    }

    /// Handles one input.
    #[inline(never)] // lets the input be read in place instead of copied
    fn step(&mut self, now: Time, mut input: Input<Message>, fx: &mut Fx) {
        if extra_rules::forbid_running(self, fx) {
            return;
        }

        match input {
            Input::Message { from, ref mut message } => self.on_message(now, from, message, fx),
            Input::Timer(ELECTION) => self.on_election_timeout(now, fx),
            Input::Timer(HEARTBEAT) => self.on_heartbeat_timeout(now, fx),
            Input::Timer(_) => {}
            Input::Request(ref command) => self.on_request(now, command, fx),
            Input::Persisted(write) => self.on_persisted(write, fx),
            Input::Transfer(to) => self.on_transfer(now, to, fx),
            Input::TakeSnapshot => self.take_snapshot(fx),
            Input::ChangeMembers(change) => self.on_change_members(now, change, fx),
            Input::Register(client) => self.on_register(client, fx),
            // Raft tolerates reordered messages, so it doesn't use ordered channels.
            Input::ChannelOpened(_) | Input::ChannelClosed(_) => {}
        }

        if self.has_changes() {
            self.change_members(now, false, fx);
        }
        if self.options.step_down_on_slow_disk {
            self.time_writes(now, fx);
        }
    }

    /// Clock drift only matters when reads rely on leases.
    fn has_own_clocks(setup: &Setup) -> bool {
        Reads::of(setup) == Reads::Lease
    }

    fn has_sessions(setup: &Setup) -> bool {
        Options::client_sessions(setup) > 0
    }

    fn durable(&self) -> Durable {
        Durable {
            current_term: self.current_term,
            voted_for: self.voted_for,
            log: self.log.clone(),
            snapshot: self.snapshot.clone(),
            history: self.history,
            damaged: Vec::new(),
            lost: self.lost,
        }
    }

    fn status(&self) -> Status {
        Status {
            term: self.current_term,
            acting_term: self.current_term,
            role: self.role.index(),
            leader: self.leader,
            last: self.log.last_index(),
            commit: self.commit_index,
            applied: self.last_applied,
            snapshot: self.log.compacted().index,
            log_hash: self.log.hash_at(self.log.last_index()).unwrap_or_default(),
            state_hash: self.state_machine.hash(),
        }
    }

    fn content_at(&self, index: Index) -> Option<&Content> {
        self.log.entry(index).map(|entry| &entry.content)
    }

    fn prefix_hash(&self, index: Index) -> Option<u64> {
        self.log.hash_at(index)
    }

    fn members(&self) -> Option<Members> {
        Some(self.members)
    }

    fn voted_for(&self) -> Option<NodeId> {
        self.voted_for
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
