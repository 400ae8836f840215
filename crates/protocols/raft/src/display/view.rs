//! Formats a server's state for the user interface. The protocol never reads any of this.

use super::spec::RAFT;
use crate::persistent_state::Durable;
use crate::reads::Reads;
use crate::state::{Progress, Raft, Role};
use protocol::phrase::{counted, entry_text, or_none};
use protocol::{Cell, FactView, Index, NodeSet, NodeView, PeerView, Tally, majority};

impl Raft {
    /// Returns a full view of this server. `disk` shows which parts of its state are durable.
    pub(crate) fn describe(&self, disk: &Durable) -> NodeView {
        let pairs = self.state_machine.pairs().map(|(key, value)| (key.to_string(), value.to_string()));

        NodeView {
            id: self.id,
            term: self.current_term,
            role: RAFT.roles[usize::from(self.role.index())].name,
            note: self.note(),
            facts: self.named_values(disk),
            commit: self.commit_index,
            applied: self.last_applied,
            tally: self.tally(),
            lease: self.lease(),
            peers: self.peer_views(),
            state: pairs.collect(),
        }
    }

    /// Returns the short status line shown below the server's name.
    fn note(&self) -> String {
        let needs = |what: &str, votes_granted: &NodeSet| {
            if self.members.is_joint() {
                return format!(
                    "{what}s {}, needs a majority of each",
                    self.members.brief_share(*votes_granted)
                );
            }
            let (have, of) = self.members.count(*votes_granted);
            format!("{}, needs {} of {of}", counted(have + self.repeated_votes, what), majority(of))
        };

        match &self.role {
            Role::Follower if self.members.learners.has(self.id) => "learner".into(),
            Role::Follower if !self.is_electable() => "not a member".into(),
            Role::Follower if self.lost.is_some() => {
                format!("lost entries up to {}", self.lost.map_or(0, |lost| lost.index))
            }
            Role::Follower => match (self.voted_for, self.leader) {
                (_, Some(leader)) => format!("follows {leader}"),
                (Some(candidate), None) => format!("voted {candidate}"),
                (None, None) => "no leader known".into(),
            },
            Role::PreCandidate { votes_granted } => needs("pre-vote", votes_granted),
            Role::Candidate { votes_granted, .. } => needs("vote", votes_granted),
            Role::Leader(leader) => {
                let last = self.log.last_index();
                let term = self.log.last_term();
                if let Some(transfer) = &leader.transfer {
                    format!("handing over to {}", transfer.to)
                } else if leader.reads.waiting() > 0 {
                    format!("{} waiting", counted(leader.reads.waiting(), "read"))
                } else if last > self.commit_index && term < self.current_term {
                    format!("entry {last} (term {term}) needs one from term {}", self.current_term)
                } else if last > self.commit_index {
                    let holders = self.replicated_on(last);
                    let need = match self.members.count(holders) {
                        _ if self.members.is_joint() => "a majority of each".to_owned(),
                        (_, of) => majority(of).to_string(),
                    };
                    format!("entry {last} on {}, needs {need}", self.members.brief_share(holders))
                } else {
                    format!("leads term {}", self.current_term)
                }
            }
        }
    }

    pub(crate) fn named_values(&self, disk: &Durable) -> Vec<FactView> {
        let fact = |key, label, value: String, durable| FactView { key, label, value, durable };
        let term_is_on_disk = disk.current_term == self.current_term;
        let vote_is_on_disk = term_is_on_disk && disk.voted_for == self.voted_for;
        let last = self.log.last_index();
        let log_is_on_disk =
            disk.log.hash_at(last) == self.log.hash_at(last) && disk.log.last_index() == last;

        let compacted = self.log.compacted();
        let is_on_disk = disk.log.compacted() == compacted;
        let snapshot = (compacted.index > 0).then(|| {
            [
                fact("last_included_index", "snapshot up to index", compacted.index.to_string(), is_on_disk),
                fact("last_included_term", "snapshot up to term", compacted.term.to_string(), is_on_disk),
            ]
        });

        let values = [
            fact("current_term", "current term", self.current_term.to_string(), term_is_on_disk),
            fact("voted_for", "voted for", or_none(self.voted_for), vote_is_on_disk),
            fact("last_log_index", "last log index", last.to_string(), log_is_on_disk),
            fact("last_log_term", "last log term", self.log.last_term().to_string(), log_is_on_disk),
            fact("commit_index", "commit index", self.commit_index.to_string(), false),
            fact("last_applied", "last applied", self.last_applied.to_string(), false),
            fact("leader", "leader", or_none(self.leader), false),
        ];

        let lease = (self.options.reads == Reads::Lease)
            .then(|| fact("lease_until", "lease until", or_none(self.lease_until()), false));
        let sessions: Vec<String> = self.state_machine.session_texts().collect();
        let sessions = if sessions.is_empty() { "none".to_owned() } else { sessions.join(", ") };
        let sessions = [fact("sessions", "client sessions", sessions, false)];
        let members = [fact("members", "members", self.members.to_string(), log_is_on_disk)];

        values
            .into_iter()
            .chain(snapshot.into_iter().flatten())
            .chain(lease)
            .chain(members)
            .chain(sessions)
            .collect()
    }

    /// Returns the log cells from index `from` to `to`. `disk` shows which of them are durable.
    pub(crate) fn log_cells(&self, disk: &Durable, from: Index, to: Index) -> Vec<Cell> {
        let acks = |index: Index| match &self.role {
            Role::Leader(leader) if index > self.commit_index => self.replicated_on(index).iter().collect(),
            _ => Vec::new(),
        };

        let compacted = self.log.compacted();
        let snapshot = (from <= compacted.index && compacted.index > 0).then(|| Cell {
            index: compacted.index,
            snapshot_from: Some(1),
            term: compacted.term,
            mark: Some(range_text(1, compacted.index)),
            text: "snapshot".into(),
            durable: disk.log.compacted() == compacted,
            committed: true,
            applied: true,
            acks: Vec::new(),
        });

        let present = (from.max(compacted.index + 1)..=to.min(self.log.last_index()))
            .filter_map(|index| self.log.entry(index).map(|entry| (index, entry)));
        let entries = present.map(|(index, entry)| Cell {
            index,
            snapshot_from: None,
            term: entry.term,
            mark: None,
            text: entry_text(&entry.content),
            durable: disk.log.hash_at(index) == self.log.hash_at(index),
            committed: index <= self.commit_index,
            applied: index <= self.last_applied,
            acks: acks(index),
        });
        snapshot.into_iter().chain(entries).collect()
    }

    fn tally(&self) -> Option<Tally> {
        let last = self.log.last_index();
        let (what, have) = match &self.role {
            Role::Follower => return None,
            Role::PreCandidate { votes_granted } => ("pre-votes", *votes_granted),
            Role::Candidate { votes_granted, .. } => ("votes", *votes_granted),
            // Copies of an entry from an older term don't count, however many there are (§5.4.2).
            Role::Leader(_) if last > self.commit_index && self.log.last_term() == self.current_term => {
                ("newest entry stored", self.replicated_on(last))
            }
            Role::Leader(_) => return None,
        };

        // During joint consensus, show the group that doesn't have a majority yet.
        let group = self.members.deciding_group(have);
        Some(Tally {
            what,
            have: have.intersection(group).iter().collect(),
            need: majority(group.len()),
            of: group.len(),
            groups: self.members.is_joint().then(|| self.members.brief_share(have)),
        })
    }

    fn peer_views(&self) -> Vec<PeerView> {
        let Role::Leader(leader) = &self.role else { return Vec::new() };
        self.others()
            .map(|node| {
                let peer = leader.peers[node.slot()];
                let mut facts = vec![
                    ("next_index", peer.next_index.to_string()),
                    ("match_index", peer.match_index.to_string()),
                ];
                let progress = match self.progress(peer, node) {
                    Progress::Probe => "probe",
                    Progress::Replicate => "replicate",
                    Progress::Snapshot => "snapshot",
                };
                facts.push(("state", progress.into()));
                PeerView { node, facts }
            })
            .collect()
    }
}

/// Formats an index range, such as `4` or `4–6`.
pub(crate) fn range_text(first: Index, last: Index) -> String {
    if first == last { first.to_string() } else { format!("{first}–{last}") }
}
