//! Client requests.
//!
//! Any server can take a request. It answers reads from its own delivered state and forwards writes to the
//! leader. A client that needs an up-to-date read sends a sync first. Each result carries the server's last
//! delivered zxid, so that a lagging server can refuse a client that has already seen newer data.

use crate::follower::Following;
use crate::history::Zxid;
use crate::message::Packet;
use crate::node::{Fx, Phase, Role, Zab};
use crate::rules::{RefuseClientsAhead, ServeAfterUptodate, SyncAsksTheLeader, SyncBeforeRead};
use crate::without;
use protocol::{Answer, Awaited, ClientId, Command, Content, Fact, NodeId, Op, ReadCheck};

/// A client waiting for its write to be delivered on this server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Waiting {
    pub(crate) client: ClientId,
    pub(crate) seq: u32,
}

/// A sync that is waiting for all earlier proposals to commit (`LearnerSyncRequest`).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum SyncRequest {
    /// A SYNC from a follower.
    Learner(NodeId),
    /// A sync from one of the leader's own clients.
    Client(Command),
}

impl Zab {
    /// Handles a client request. A server only serves clients in the broadcast phase.
    pub(crate) fn on_request(&mut self, command: Command, fx: &mut Fx) {
        let client = command.client();
        let seq = command.seq();
        if self.phase() != Some(Phase::Broadcast) {
            let hint = self.leader().filter(|node| *node != self.id);
            return fx.answer(client, seq, Answer::NotLeader { hint });
        }
        if !self.admits(&command, fx) {
            return fx.answer(client, seq, Answer::Behind);
        }

        match command.op() {
            Op::Get { .. } => return self.read(command, fx),
            Op::Sync { .. } => return self.sync(command, fx),
            _ => {}
        }

        // A retry of a write that has already been delivered is answered from the client's session.
        if let Some(answer) = self.state_machine.answer(&command) {
            return self.reply(client, seq, answer, fx);
        }

        let waiting = Waiting { client, seq };
        if !self.waiting.contains(&waiting) {
            self.waiting.push(waiting);
        }

        match &self.role {
            Role::Following(following) => {
                if let Some(epoch) = following.epoch {
                    fx.fact(|| Fact::awaits(&command, Awaited::Leader(following.leader)));
                    fx.send(
                        following.leader,
                        self.message_to(following.leader, Packet::Request { epoch, command }),
                    );
                }
            }
            _ => self.on_write(command, fx),
        }
    }

    /// Whether this server has delivered everything that the client has seen. ZooKeeper makes the same check
    /// on every connection (`lastZxidSeen` in `ZooKeeperServer.processConnectRequest`). A server can't fall
    /// behind a client that stays connected, so checking every request refuses the same clients.
    fn admits(&self, command: &Command, fx: &mut Fx) -> bool {
        let seen = Zxid::from_bits(command.last_seen());
        if seen == Zxid::default() {
            return true;
        }
        if !fx.is_on::<ServeAfterUptodate>() && without::admits_before_uptodate(self, seen) {
            return true;
        }

        let is_caught_up = self.history.zxid_at(self.last_delivered) >= seen;
        fx.allows(is_caught_up, RefuseClientsAhead { client: command.client(), seen })
    }

    /// Sends a client its result along with this server's last delivered zxid.
    fn reply(&self, client: ClientId, seq: u32, answer: Answer, fx: &mut Fx) {
        let delivered = self.history.zxid_at(self.last_delivered);
        let version = if self.options.replies_carry_zxid { delivered.to_bits() } else { 0 };
        fx.answer_at(version, client, seq, answer);
    }

    /// Proposes a write on the leader, unless it is a retry of one that has already been proposed.
    pub(crate) fn on_write(&mut self, command: Command, fx: &mut Fx) {
        fx.fact(|| Fact::awaits(&command, Awaited::Acknowledgements));

        let content = Content::Command(command.clone());
        let mut outstanding = (self.last_delivered + 1..=self.history.last_index()).rev();
        let is_retry = self.state_machine.repeated(&command).is_some()
            || outstanding.any(|index| self.history.content(index) == Some(&content));
        if !is_retry {
            self.propose(content, fx);
        }
    }

    /// Answers a read from this server's delivered state, which may be stale. With `sync-before-read`, the
    /// server syncs with its leader first.
    fn read(&mut self, command: Command, fx: &mut Fx) {
        let client = command.client();
        if !self.options.sync_before_read || !fx.obeys(SyncBeforeRead { client }) {
            return self.answer_locally(&command, fx);
        }
        self.sync_with_leader(command, fx);
    }

    /// Handles a sync. The leader's reply follows its earlier commits on the FIFO channel, so the client's
    /// next read sees everything that was committed before the sync.
    fn sync(&mut self, command: Command, fx: &mut Fx) {
        if let Role::Following(Following { leader, .. }) = self.role
            && !fx.obeys(SyncAsksTheLeader { client: command.client(), leader })
        {
            return self.answer_locally(&command, fx);
        }
        self.sync_with_leader(command, fx);
    }

    /// Defers the reply until this server has delivered everything that its leader has proposed so far.
    fn sync_with_leader(&mut self, command: Command, fx: &mut Fx) {
        match &mut self.role {
            Role::Following(following) => {
                let leader = following.leader;
                if let Some(epoch) = following.epoch {
                    fx.fact(|| Fact::read(&command, ReadCheck::Syncing(leader)));
                    fx.fact(|| Fact::awaits(&command, Awaited::Leader(leader)));
                    following.unsynced.push_back(command);
                    fx.send(leader, self.message_to(leader, Packet::Sync { epoch }));
                }
            }
            Role::Leading(leading) => {
                if self.last_committed < self.history.last_index() {
                    fx.fact(|| Fact::awaits(&command, Awaited::Acknowledgements));
                }
                leading.syncs.push_back((self.history.last_index(), SyncRequest::Client(command)));
                self.answer_syncs(fx);
            }
            Role::Looking(_) => {}
        }
    }

    /// Answers a read or sync from the local state machine.
    fn answer_locally(&self, command: &Command, fx: &mut Fx) {
        let (reply, _) = command.op().run(self.state_machine.value(command.op().key()));
        self.reply(command.client(), command.seq(), Answer::Done(reply), fx);
    }

    /// Answers a read or sync that has waited for a leader.
    fn answer_synced(&self, command: &Command, leader: NodeId, fx: &mut Fx) {
        fx.fact(|| Fact::read(command, ReadCheck::Synced(leader)));
        self.answer_locally(command, fx);
    }

    /// Handles SYNC on the leader. The reply is sent once all current proposals have been committed.
    pub(crate) fn on_sync(&mut self, from: NodeId, fx: &mut Fx) {
        let last = self.history.last_index();
        if let Role::Leading(leading) = &mut self.role {
            leading.syncs.push_back((last, SyncRequest::Learner(from)));
        }
        self.answer_syncs(fx);
    }

    /// Answers the pending syncs whose preceding proposals have all been committed.
    pub(crate) fn answer_syncs(&mut self, fx: &mut Fx) {
        let committed = self.last_committed;
        while let Role::Leading(leading) = &mut self.role
            && let Some(epoch) = leading.epoch
            && let Some((_, request)) = leading.syncs.pop_front_if(|(awaited, _)| *awaited <= committed)
        {
            match request {
                SyncRequest::Learner(node) => fx.send(node, self.message_to(node, Packet::Sync { epoch })),
                SyncRequest::Client(command) => self.answer_synced(&command, self.id, fx),
            }
        }
    }

    /// Handles the leader's SYNC reply on a follower, which has now delivered everything proposed before its
    /// request.
    pub(crate) fn on_synced(&mut self, fx: &mut Fx) {
        if let Role::Following(following) = &mut self.role
            && let Some(command) = following.unsynced.pop_front()
        {
            let leader = following.leader;
            self.answer_synced(&command, leader, fx);
        }
    }

    /// Replies to the client of a delivered write, if it is waiting on this server.
    pub(crate) fn answer_delivered(&mut self, content: &Content, answer: Option<Answer>, fx: &mut Fx) {
        let (Some(command), Some(answer)) = (content.command(), answer) else { return };
        let waiting = Waiting { client: command.client(), seq: command.seq() };
        if let Some(index) = self.waiting.iter().position(|other| *other == waiting) {
            self.waiting.remove(index);
            self.reply(waiting.client, waiting.seq, answer, fx);
        }
    }

    /// Ends all pending requests when the server returns to election. The outcome of a write is unknown,
    /// while reads and syncs had no effect.
    pub(crate) fn disconnect_clients(&mut self, fx: &mut Fx) {
        for Waiting { client, seq } in std::mem::take(&mut self.waiting) {
            fx.answer(client, seq, Answer::Unknown);
        }

        let unanswered: Vec<Command> = match &mut self.role {
            Role::Looking(_) => Vec::new(),
            Role::Following(following) => following.unsynced.drain(..).collect(),
            Role::Leading(leading) => {
                let client =
                    |request| if let SyncRequest::Client(command) = request { Some(command) } else { None };
                leading.syncs.drain(..).filter_map(|(_, request)| client(request)).collect()
            }
        };
        for command in unanswered {
            fx.answer(command.client(), command.seq(), Answer::NotLeader { hint: None });
        }
    }
}
