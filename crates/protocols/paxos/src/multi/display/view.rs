//! Formats a server's state for the user interface: a compact status for the timeline, and a full view on
//! demand.

use crate::multi::display::spec::{FOLLOWER, LEADER, PREPARING, SPEC};
use crate::multi::durable::Durable;
use crate::multi::leader::Role;
use crate::multi::node::MultiPaxos;
use crate::multi::slots::Slot;
use crate::multi::snapshot::Snapshot;
use crate::proposal::{Proposal, ballot_text};
use protocol::phrase::{counted, entry_text, or_none};
use protocol::{Cell, FactView, Index, NodeView, PeerView, Status, Tally};

impl MultiPaxos {
    pub(crate) fn to_status(&self) -> Status {
        Status {
            term: self.acceptor.promised,
            // A leader acts in its own ballot, even if it has since promised a higher one.
            acting_term: self.ballot().unwrap_or(self.acceptor.promised),
            role: match self.role {
                Role::Follower => FOLLOWER,
                Role::Preparing(_) => PREPARING,
                Role::Leader(_) => LEADER,
            },
            leader: self.leader,
            last: self.last_slot(),
            commit: self.decided_up_to,
            applied: self.slot_out - 1,
            snapshot: self.acceptor.compacted(),
            log_hash: self.acceptor.hash() ^ self.decisions_hash.rotate_left(1),
            state_hash: self.state_machine.hash(),
        }
    }

    pub(crate) fn to_view(&self) -> NodeView {
        let status = self.to_status();
        let pairs = self.state_machine.pairs().map(|(key, value)| (key.to_owned(), value.to_owned()));

        NodeView {
            id: self.id,
            // A leader acts in its own ballot, even if it has since promised a higher one.
            term: self.ballot().unwrap_or(status.term),
            role: SPEC.roles[usize::from(status.role)].name,
            note: self.note(),
            facts: self.named_values(),
            commit: status.commit,
            applied: status.applied,
            tally: self.tally(),
            lease: None,
            peers: self.peers(),
            state: pairs.collect(),
        }
    }

    /// Returns the proposal to show in a slot: the decided one if it is known, and otherwise the accepted
    /// one.
    pub(crate) fn held(&self, slot: Slot) -> Option<&Proposal> {
        self.decisions.get(slot).or_else(|| self.acceptor.accepted().get(slot))
    }

    /// Returns the last slot that is filled or covered by the snapshot.
    pub(crate) fn last_slot(&self) -> Slot {
        self.decisions.last().max(self.acceptor.accepted().last()).max(self.acceptor.compacted())
    }

    fn note(&self) -> String {
        let of = self.servers.len();
        let quorums = self.options.quorums;

        match &self.role {
            Role::Preparing(scout) => {
                format!("{}, needs {} of {of}", counted(scout.promises.len(), "promise"), quorums.to_lead(of))
            }
            Role::Leader(leader) => match leader.commanders.first() {
                Some(first) => {
                    let have = self.acceptors(first.slot, leader.ballot).len();
                    format!("slot {} on {have} of {of}, needs {}", first.slot, quorums.to_commit(of))
                }
                None => format!("leads ballot {}", leader.ballot),
            },
            Role::Follower => match self.leader {
                Some(leader) => format!("follows {leader}"),
                None if self.acceptor.promised.number == 0 => "no leader known".into(),
                None => format!("promised {}", self.acceptor.promised),
            },
        }
    }

    pub(crate) fn named_values(&self) -> Vec<FactView> {
        let fact = |key, label, value: String, durable| FactView { key, label, value, durable };
        let (slot_in, waiting) = match &self.role {
            Role::Leader(leader) => (leader.slot_in.to_string(), leader.queue.len()),
            _ => ("none".into(), 0),
        };
        let snapshot = self.acceptor.snapshot().map(|snapshot| snapshot.last_slot.to_string());

        let values = [
            fact("promised", "promised", ballot_text(self.acceptor.promised), true),
            fact("last_accepted", "last slot accepted", self.acceptor.accepted().last().to_string(), true),
            fact("ballot", "own ballot", ballot_text(self.ballot().unwrap_or_default()), false),
            fact("leader", "leader", or_none(self.leader), false),
            fact("decided", "decided up to", self.decided_up_to.to_string(), false),
            fact("slot_in", "next slot to propose", slot_in, false),
            fact("slot_out", "next slot to run", self.slot_out.to_string(), false),
            fact("waiting", "commands waiting", waiting.to_string(), false),
        ];
        let snapshot = snapshot.map(|slot| fact("snapshot_slot", "snapshot up to slot", slot, true));
        values.into_iter().chain(snapshot).collect()
    }

    /// Returns the filled slots from `from` to `to`. `disk` shows which of them are durable.
    pub(crate) fn slot_cells(&self, disk: &Durable, from: Index, to: Index) -> Vec<Cell> {
        let slots = from.max(1)..=to.min(self.last_slot());
        let held = slots.filter_map(|slot| self.held(slot).map(|held| self.cell(slot, held, disk)));
        let snapshot = self.acceptor.snapshot().filter(|snapshot| from <= snapshot.last_slot);
        snapshot.map(|snapshot| snapshot_cell(snapshot, disk)).into_iter().chain(held).collect()
    }

    fn cell(&self, slot: Slot, held: &Proposal, disk: &Durable) -> Cell {
        let committed = self.decisions.get(slot).is_some();
        // If this server accepted the decided value, show the ballot it accepted it in.
        let same = self.acceptor.accepted().get(slot).filter(|accepted| accepted.value == held.value);
        let mut acks = if committed { Vec::new() } else { self.acceptors(slot, held.ballot).to_vec() };
        protocol::sort_by_key(&mut acks, |node| *node);
        acks.dedup();

        Cell {
            index: slot,
            snapshot_from: None,
            term: same.unwrap_or(held).ballot,
            text: entry_text(&held.value),
            durable: disk.accepted().get(slot).is_some_and(|accepted| accepted.value == held.value),
            committed,
            applied: slot < self.slot_out,
            acks,
            mark: None,
        }
    }

    fn tally(&self) -> Option<Tally> {
        let of = self.servers.len();
        let quorums = self.options.quorums;
        let (what, have, need) = match &self.role {
            Role::Follower => return None,
            Role::Preparing(scout) => {
                ("promises", scout.promises.iter().map(|(node, _)| *node).collect(), quorums.to_lead(of))
            }
            Role::Leader(leader) => {
                let first = leader.commanders.first()?;
                let have = self.acceptors(first.slot, leader.ballot).to_vec();
                ("first open slot accepted by", have, quorums.to_commit(of))
            }
        };
        Some(Tally { what, have, need, of, groups: None })
    }

    fn peers(&self) -> Vec<PeerView> {
        let facts = |node| match &self.role {
            Role::Follower => None,
            Role::Preparing(scout) => {
                let promise = scout.promises.iter().find(|(from, _)| *from == node);
                let reported = promise.map_or("none".into(), |(_, report)| match &**report {
                    [] => "none".into(),
                    report => {
                        report.iter().map(|pvalue| pvalue.slot.to_string()).collect::<Vec<_>>().join(" ")
                    }
                });
                Some(vec![("promised", yes_no(promise.is_some())), ("accepted_slots", reported)])
            }
            Role::Leader(leader) => {
                let lacks = |slot: Slot| !self.acceptors(slot, leader.ballot).contains(&node);
                let open = leader.commanders.iter().map(|commander| commander.slot);
                let missing: Vec<String> =
                    open.filter(|slot| lacks(*slot)).map(|slot| slot.to_string()).collect();
                let missing = if missing.is_empty() { "none".into() } else { missing.join(" ") };
                Some(vec![("slots_not_accepted", missing)])
            }
        };

        self.others().iter().filter_map(|node| facts(node).map(|facts| PeerView { node, facts })).collect()
    }
}

/// Returns a single cell that represents all the slots in a snapshot.
fn snapshot_cell(snapshot: &Snapshot, disk: &Durable) -> Cell {
    let last = snapshot.last_slot;
    Cell {
        index: last,
        snapshot_from: Some(1),
        term: snapshot.ballot,
        mark: Some(if last == 1 { "1".into() } else { format!("1–{last}") }),
        text: "snapshot".into(),
        durable: disk.compacted() == last,
        committed: true,
        applied: true,
        acks: Vec::new(),
    }
}

fn yes_no(yes: bool) -> String {
    if yes { "yes" } else { "no" }.into()
}
