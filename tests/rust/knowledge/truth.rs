//! Records everything that each server has done, so that the claims in rule sentences can be checked against it.

use protocol::{
    Claim, Durable, Fact, Firing, Index, NodeId, Observer, PastAction, Protocol, Requirement, Term,
};
use sim::{Event, Sim, Watch};
use std::collections::{BTreeMap, BTreeSet};

/// Identifies a log by its last index and the hash of all its entries.
type End = (Index, u64);

/// Everything that one server has done since the run began, and its current log.
#[derive(Default)]
struct History {
    log: End,
    /// Every log that the server has had in memory (`held`) and on disk (`stored`).
    held: BTreeSet<End>,
    stored: BTreeSet<End>,
    /// The same for protocols with slots, by proposal. `pending` has those still being written, with their content hashes.
    held_proposals: BTreeSet<(Index, Term)>,
    stored_proposals: BTreeSet<(Index, Term)>,
    pending: Vec<(Index, Term, u64)>,
    supported: BTreeSet<(Term, NodeId)>,
    led: BTreeSet<u32>,
    committed: Index,
    /// Entries up to this index are covered by a snapshot.
    compacted: Index,
}

/// An observer that checks each rule's claims against what the servers have actually done.
pub(super) struct Truth {
    servers: Vec<History>,
    /// Every entry that has ever been in a log, with its term and the log that precedes it.
    entries: BTreeMap<End, (u32, End)>,
    firings: Vec<(NodeId, Firing)>,
    booted: Vec<NodeId>,
    /// The number of claims checked.
    pub(super) checked: usize,
    /// The false statements.
    pub(super) false_claims: Vec<String>,
}

impl Truth {
    pub(super) fn of(servers: u8) -> Truth {
        Truth {
            servers: (0..servers).map(|_| History::default()).collect(),
            entries: BTreeMap::new(),
            firings: Vec::new(),
            booted: Vec::new(),
            checked: 0,
            false_claims: Vec::new(),
        }
    }

    /// Iterates over a log's entries, last to first.
    fn log(&self, end: End) -> impl Iterator<Item = (End, u32)> {
        std::iter::successors(Some(end), |end| Some(self.entries.get(end)?.1))
            .map_while(|end| Some((end, self.entries.get(&end)?.0)))
    }

    /// Truncates a log after an index.
    fn truncated(&self, end: End, index: Index) -> End {
        let mut end = end;
        while end.0 > index
            && let Some((_, before)) = self.entries.get(&end)
        {
            end = *before;
        }
        end
    }

    fn on_disk<P: Protocol>(&mut self, node: NodeId, disk: &P::Durable) {
        let server = &mut self.servers[node.slot()];
        let (done, pending) = std::mem::take(&mut server.pending).into_iter().partition(
            |(index, term, hash): &(Index, Term, u64)| {
                disk.covers(&Requirement { term: *term, supported: None, index: *index, hash: *hash })
            },
        );
        server.pending = pending;
        let done: Vec<(Index, Term, u64)> = done;
        server.stored_proposals.extend(done.into_iter().map(|(index, term, _)| (index, term)));
        let Some(mut end) = disk.log_end() else { return };
        while end.0 > 0
            && self.servers[node.slot()].stored.insert(end)
            && let Some((_, before)) = self.entries.get(&end)
        {
            end = *before;
        }
    }

    /// Returns true if a server has done something. `own` is the speaker's log up to the index in question.
    fn has(&self, node: NodeId, speaker: NodeId, action: PastAction, own: Option<End>) -> bool {
        let Some(server) = self.servers.get(node.slot()) else { return false };
        match action {
            PastAction::Supported(term) => server.supported.contains(&(term, speaker)),
            PastAction::Stored(index) => {
                own.is_none_or(|own| server.stored.contains(&own)) || index <= server.compacted
            }
            PastAction::Held(index) => {
                own.is_none_or(|own| server.held.contains(&own)) || index <= server.compacted
            }
            PastAction::Accepted(index, term) => {
                server.stored_proposals.contains(&(index, term)) || index <= server.compacted
            }
            PastAction::HeldProposal(index, term) => {
                server.held_proposals.contains(&(index, term)) || index <= server.compacted
            }
            PastAction::HeldTerm(term) => {
                let is_of_term =
                    |end: &End| self.entries.get(end).is_some_and(|entry| entry.0 == term.number);
                term.number == 0 || server.held.iter().any(is_of_term)
            }
            PastAction::HeldEntries(count) => count == 0 || server.held.range((count, 0)..).next().is_some(),
            PastAction::Committed(index) => server.committed >= index,
            PastAction::Led(term) => server.led.contains(&term.number),
        }
    }

    fn is_true<P: Protocol>(&self, speaker: NodeId, claim: Claim, sim: &Sim<P>) -> bool {
        let core = sim.machines()[speaker.slot()].core.as_deref();
        let own = match claim.action {
            PastAction::Stored(index) | PastAction::Held(index) => {
                core.and_then(|core| Some((index, core.prefix_hash(index)?)))
            }
            _ => None,
        };
        let servers = (1..=sim.config().servers).map(NodeId).filter(|node| claim.of.has(*node));
        servers.filter(|node| self.has(*node, speaker, claim.action, own)).count() >= claim.least
    }
}

impl Observer for Truth {
    const RULES: bool = true;
    const FACTS: bool = true;

    fn rule(&mut self, node: NodeId, firing: Firing) {
        self.firings.push((node, firing));
    }

    fn fact(&mut self, node: NodeId, fact: Fact) {
        let end = self.servers[node.slot()].log;
        match fact {
            Fact::Appended { index, term, hash, content } => {
                let before = self.truncated(end, index - 1);
                self.entries.entry((index, hash)).or_insert((term.number, before));
                let server = &mut self.servers[node.slot()];
                server.log = (index, hash);
                server.held.insert((index, hash));
                server.held_proposals.insert((index, term));
                server.pending.push((index, term, content));
            }
            Fact::Truncated { from } => self.servers[node.slot()].log = self.truncated(end, from - 1),
            Fact::Restored { index, hash } => {
                if self.truncated(end, index) != (index, hash) {
                    self.servers[node.slot()].log = (index, hash);
                }
                let held: Vec<End> = self.log((index, hash)).map(|(end, _)| end).collect();
                let server = &mut self.servers[node.slot()];
                server.held.extend(held);
                server.compacted = server.compacted.max(index);
                server.committed = server.committed.max(index);
            }
            _ => self.servers[node.slot()].note(fact),
        }
    }
}

impl History {
    fn note(&mut self, fact: Fact) {
        match fact {
            Fact::Supported { term, node } => _ = self.supported.insert((term, node)),
            Fact::Led { term } => _ = self.led.insert(term.number),
            Fact::Committed { index, .. } => self.committed = self.committed.max(index),
            Fact::Compacted { index } => self.compacted = self.compacted.max(index),
            _ => {}
        }
    }
}

impl<P: Protocol> Watch<P> for Truth {
    fn wrote(&mut self, node: NodeId, disk: &P::Durable) {
        self.on_disk::<P>(node, disk);
    }

    fn booted(&mut self, node: NodeId) {
        self.booted.push(node);
    }

    fn end(&mut self, event: &Event, sim: &Sim<P>) {
        for node in std::mem::take(&mut self.booted) {
            let machine = &sim.machines()[node.slot()];
            self.on_disk::<P>(node, &machine.disk);
            let server = &mut self.servers[node.slot()];
            server.pending.clear();
            server.log = machine.disk.log_end().unwrap_or_default();
            server.committed =
                server.committed.max(machine.core.as_deref().map_or(0, |core| core.status().commit));
        }
        for (speaker, firing) in std::mem::take(&mut self.firings) {
            for claim in firing.claims(speaker) {
                self.checked += 1;
                if !self.is_true(speaker, claim, sim) {
                    let text = firing.sentence(speaker);
                    self.false_claims.push(format!("event {}: “{text}” {claim:?}", event.position));
                }
            }
        }
    }
}
