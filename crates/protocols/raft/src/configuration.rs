//! *Cluster configurations* (Raft §6; dissertation §4.1): a server's view of who is in the cluster.
//!
//! Configurations are stored as log entries. A server's configuration can therefore differ from its leader's,
//! and it has to fall back to an earlier one if the end of its log is overwritten.

use crate::message::Message;
use crate::node::Fx;
use crate::rules::{AnswerNonMembers, SendToMembersOnly, UseLatestConfiguration};
use crate::state::{Peer, Raft, Role};
use crate::without;
use protocol::{Index, Log, Members, NodeId, NodeSet};

/// The configurations that a server knows about, each with its log index.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Configurations {
    /// The cluster's original members.
    initial: Members,
    /// The configuration in effect at the start of the log. Its index is 0 if it is the initial one.
    first: (Index, Members),
    /// The configuration entries in the log, in order.
    later: Vec<(Index, Members)>,
}

impl Configurations {
    /// Collects the configurations in `log`, for a cluster that started with the members `initial`.
    pub(crate) fn of(initial: NodeSet, log: &Log) -> Configurations {
        let initial = Members::of(initial);
        let in_log = log.iter().filter_map(|(index, entry)| Some((index, entry.content.members()?)));
        Configurations { initial, first: (0, initial), later: in_log.collect() }
    }

    /// Returns the latest configuration and its index.
    pub(crate) fn latest(&self) -> (Index, Members) {
        self.later.last().copied().unwrap_or(self.first)
    }

    /// Returns true if the latest configuration is a joint one.
    #[inline]
    pub(crate) fn is_joint(&self) -> bool {
        let (_, members) = self.later.last().unwrap_or(&self.first);
        members.is_joint()
    }

    /// Returns the configuration in effect at `index`, and the index of its entry.
    pub(crate) fn at(&self, index: Index) -> (Index, Members) {
        self.later.iter().rev().find(|(at, _)| *at <= index).copied().unwrap_or(self.first)
    }

    pub(crate) fn push(&mut self, index: Index, members: Members) {
        self.later.push((index, members));
    }

    pub(crate) fn truncate_from(&mut self, from: Index) {
        while self.later.pop_if(|(index, _)| *index >= from).is_some() {}
    }

    /// Drops the configurations that are superseded by a snapshot up to `index`.
    pub(crate) fn compact(&mut self, index: Index) {
        self.first = self.at(index);
        self.later.retain(|(at, _)| *at > index);
    }

    /// Replaces the configurations up to `index` with the one from a restored snapshot.
    pub(crate) fn restore(&mut self, index: Index, members: Option<Members>) {
        self.first = members.map_or((0, self.initial), |members| (index, members));
        self.later.retain(|(at, _)| *at > index);
    }

    /// Renumbers the servers in every configuration.
    pub(crate) fn renamed(self, set: impl Fn(NodeSet) -> NodeSet) -> Configurations {
        let (index, first) = self.first;
        Configurations {
            initial: self.initial.renamed(&set),
            first: (index, first.renamed(&set)),
            later: self.later.into_iter().map(|(index, members)| (index, members.renamed(&set))).collect(),
        }
    }
}

impl Raft {
    /// A server also answers servers that aren't on its list of members (dissertation §4.1), because it may be the
    /// last to learn of a membership change.
    pub(crate) fn listens_to(&self, sender: NodeId, message: &Message, fx: &mut Fx) -> bool {
        let is_non_member = !self.members.counted().has(sender) && message.is_request();
        self.servers.has(sender) && (!is_non_member || fx.obeys(AnswerNonMembers { sender }))
    }

    /// Returns false for a removed server. Acting on its reply would send it the entry that removes it and
    /// everything after (dissertation §4.2.3).
    pub(crate) fn is_still_member(&self, follower: NodeId, fx: &mut Fx) -> bool {
        let is_served = self.members.all().has(follower) || self.options.earlier.serves_removed;
        fx.allows(is_served, SendToMembersOnly { follower })
    }

    /// Switches to the newest list of members in the log, without waiting for it to be committed (Raft §6).
    pub(crate) fn use_latest_configuration(&mut self, fx: &mut Fx) {
        let (index, mut members) = self.configurations.latest();
        if members == self.members {
            return;
        }

        if index > self.commit_index && !fx.obeys(UseLatestConfiguration { index }) {
            members = without::use_latest_configuration(self);
        }

        let was_electable = self.is_electable();
        let before = std::mem::replace(&mut self.members, members);
        self.reset_peers(members.all().difference(before.all()));
        if !self.is_leader() && self.is_electable() != was_electable {
            self.restart_election_timer(fx);
        }
    }

    /// Resets the leader's progress for servers that have just joined. Anything it knew about an earlier
    /// member with the same name no longer applies.
    fn reset_peers(&mut self, joined: NodeSet) {
        let last = self.log.last_index();
        let all = self.members.all();
        let counted = self.members.counted();
        let Role::Leader(leader) = &mut self.role else { return };
        for node in joined.iter() {
            leader.peers[node.slot()] = Peer::at(last);
        }
        leader.outgoing.retain(|outgoing| all.has(outgoing.to));

        // Cancel a leadership transfer to a server that is leaving.
        if !self.options.earlier.serves_removed {
            leader.transfer.take_if(|transfer| !counted.has(transfer.to));
        }
    }

    /// Returns true if this server may start an election. It must be a voting member, or one whose removal
    /// isn't committed yet, since the cluster may still need it (dissertation §4.2.2). A server that hasn't
    /// joined yet waits to hear from the leader.
    pub(crate) fn is_electable(&self) -> bool {
        if self.members.counted().has(self.id) {
            return true;
        }

        let (_, committed) = self.configurations.at(self.commit_index);
        committed.counted().has(self.id)
    }
}
