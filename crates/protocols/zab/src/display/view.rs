//! Formats a server's state for display. The protocol never reads any of this.

use crate::display::spec::ZAB;
use crate::durable::Durable;
use crate::leader::{Handshake, Leading};
use crate::node::{Phase, Role, Zab};
use protocol::phrase::{entry_text, or_none};
use protocol::{Cell, FactView, Index, NodeId, NodeSet, NodeView, PeerView, Tally};

impl Phase {
    /// ZooKeeper's name for the phase.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Phase::Discovery => "discovery",
            Phase::Synchronization => "synchronization",
            Phase::Broadcast => "broadcast",
        }
    }
}

impl Handshake {
    fn name(self) -> &'static str {
        match self {
            Handshake::Absent => "absent",
            Handshake::Connected => "FOLLOWERINFO",
            Handshake::Repeated => "ACKEPOCH, not counted",
            Handshake::EpochAcked => "ACKEPOCH",
            Handshake::Synchronizing => "was sent NEWLEADER",
            Handshake::Synchronized => "synchronized",
        }
    }
}

impl Zab {
    /// Describes this server. `disk` is the state that is actually durable.
    pub(crate) fn describe(&self, disk: &Durable) -> NodeView {
        let status = protocol::Protocol::status(self);
        let pairs = self.state_machine.pairs().map(|(key, value)| (key.to_string(), value.to_string()));

        NodeView {
            id: self.id,
            // A LOOKING server votes with its current epoch, even if it has accepted a later one.
            term: if matches!(self.role, Role::Looking(_)) { self.current_epoch } else { status.term },
            role: ZAB.roles[usize::from(status.role)].name,
            note: self.note(),
            facts: self.named_values(disk),
            commit: self.last_committed,
            applied: self.last_delivered,
            tally: self.tally(),
            lease: None,
            peers: self.peer_views(),
            state: pairs.collect(),
        }
    }

    /// Returns the status line shown under the server's name.
    fn note(&self) -> String {
        let counted = |tally: Tally| {
            format!("{} {} of {}, needs {}", tally.what, tally.have.len(), tally.of, tally.need)
        };
        match &self.role {
            Role::Looking(_) => format!("votes {} in round {}", self.vote.leader, self.logical_clock),
            Role::Following(following) => format!("follows {}", following.leader),
            Role::Leading(_) => {
                self.tally().map_or_else(|| format!("leads epoch {}", self.accepted_epoch), counted)
            }
        }
    }

    pub(crate) fn named_values(&self, disk: &Durable) -> Vec<FactView> {
        let fact = |key, label, value: String, durable| FactView { key, label, value, durable };
        let last = self.history.last_index();
        let accepted = self.accepted_epoch;
        let current = self.current_epoch;
        let logged =
            disk.history.last_index() == last && disk.history.hash_at(last) == self.history.hash_at(last);
        let committed = self.history.zxid_at(self.last_committed);
        let has_snapshot = disk.history.compacted() == self.history.compacted();
        let snapshot = self.snapshot.as_ref().map(|snapshot| snapshot.zxid.to_string());

        let values = [
            fact("accepted_epoch", "acceptedEpoch", accepted.to_string(), disk.accepted_epoch == accepted),
            fact("current_epoch", "currentEpoch", current.to_string(), disk.current_epoch == current),
            fact("last_zxid", "last zxid", self.history.last_zxid().to_string(), logged),
            fact("last_committed", "last committed", committed.to_string(), false),
            fact("phase", "phase", self.phase().map_or("election", Phase::name).into(), false),
            fact("leader", "leader", or_none(self.leader()), false),
            fact("vote", "vote", self.vote.leader.to_string(), false),
            fact("round", "election round", self.logical_clock.to_string(), false),
        ];
        let snapshot = snapshot.map(|zxid| fact("snapshot_zxid", "snapshot up to zxid", zxid, has_snapshot));
        values.into_iter().chain(snapshot).collect()
    }

    /// Describes the history in the inclusive range `from..=to`. `disk` is the state that is actually
    /// durable.
    pub(crate) fn log_cells(&self, disk: &Durable, from: Index, to: Index) -> Vec<Cell> {
        let acks = |index: Index| match &self.role {
            Role::Leading(_) if index > self.last_committed => self.acks(index).iter().collect(),
            _ => Vec::new(),
        };

        let held = (from.max(1)..=to.min(self.history.last_index()))
            .filter_map(|index| Some((index, self.history.epoch_at(index)?, self.history.content(index)?)));

        let snapshot = self.snapshot.as_ref().filter(|snapshot| from <= snapshot.last.index);
        let snapshot_cell = snapshot.map(|snapshot| Cell {
            index: snapshot.last.index,
            snapshot_from: Some(1),
            term: snapshot.last.term,
            mark: Some(format!("to {}", snapshot.zxid)),
            text: "snapshot".into(),
            durable: disk.history.compacted() == self.history.compacted(),
            committed: true,
            applied: true,
            acks: Vec::new(),
        });

        let cells = held.map(|(index, term, content)| Cell {
            index,
            snapshot_from: None,
            term,
            mark: Some(self.history.zxid_at(index).to_string()),
            text: entry_text(content),
            durable: disk.history.hash_at(index) == self.history.hash_at(index),
            committed: index <= self.last_committed,
            applied: index <= self.last_delivered,
            acks: acks(index),
        });
        snapshot_cell.into_iter().chain(cells).collect()
    }

    /// Returns this server's progress towards a quorum, if it is gathering one.
    fn tally(&self) -> Option<Tally> {
        let (what, have) = match &self.role {
            Role::Looking(looking) => ("votes", looking.supporters(self.vote)),
            Role::Following(_) => return None,
            Role::Leading(leading) => self.leaders_tally(leading)?,
        };

        Some(Tally {
            what,
            have: have.iter().collect(),
            need: self.majority(),
            of: self.servers.len(),
            groups: None,
        })
    }

    fn leaders_tally(&self, leading: &Leading) -> Option<(&'static str, NodeSet)> {
        let with_me = |set: NodeSet, counts: bool| if counts { set.with(self.id) } else { set };
        let done = self.flushing.done;
        let last = self.history.last_index();

        match (leading.phase, leading.epoch) {
            (Phase::Discovery, None) => {
                Some(("FOLLOWERINFO", leading.at_least(Handshake::Connected).with(self.id)))
            }
            (Phase::Discovery, Some(_)) => {
                let acked = leading.at_least(Handshake::EpochAcked);
                Some(("ACKEPOCH", with_me(acked, leading.accepted_epoch_write <= done)))
            }
            (Phase::Synchronization, _) => {
                let acked = leading.at_least(Handshake::Synchronized);
                Some(("ACK of NEWLEADER", with_me(acked, leading.current_epoch_write <= done)))
            }
            (Phase::Broadcast, _) if last > self.last_committed => Some(("newest logged", self.acks(last))),
            (Phase::Broadcast, _) => None,
        }
    }

    /// Formats a follower's last acknowledged zxid, which the leader may since have compacted away.
    fn acked_text(&self, acked: Index) -> String {
        if (1..self.snapshot_index()).contains(&acked) {
            "in the snapshot".into()
        } else {
            self.history.zxid_at(acked).to_string()
        }
    }

    fn peer_views(&self) -> Vec<PeerView> {
        let Role::Leading(leading) = &self.role else { return Vec::new() };
        let view = |node: NodeId| {
            let learner = leading.learners.get(node.slot()).copied().unwrap_or_default();
            let facts = vec![
                ("stage", learner.handshake.name().to_owned()),
                ("accepted_epoch", learner.accepted_epoch.to_string()),
                ("acked", self.acked_text(learner.acked)),
            ];
            PeerView { node, facts }
        };
        self.others().map(view).collect()
    }
}
