//! Follows the servers' logs, to report entries that are committed, discarded or stuck.
//!
//! A discarded entry is gone by the time its event ends, so the journal keeps a copy of the tail of each log
//! and compares it with the real one.

use super::event::{Count, Discard, Happening, RunPosition};
use super::{Context, Journal, ServerState, Style};
use crate::play::cluster::Server;
use check::{Checker, Chosen};
use protocol::{
    Cell, Command, Content, Fact, Index, NodeId, NodeSet, RoleKind, Status, Term, Topic, Verdict,
};
use sim::Addr;
use std::ops::RangeInclusive;

/// How many committed entries are kept per server. They can only be discarded if a rule is off.
const COMMITTED_TAIL: Index = 32;

/// A log entry and its history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Entry {
    pub(crate) index: Index,
    pub(crate) term: Term,
    pub(crate) content: Content,
    /// The first server that stored the entry, and when it did.
    pub(crate) author: NodeId,
    pub(crate) created: RunPosition,
    /// When the server that holds this copy stored it.
    pub(crate) stored: RunPosition,
}

/// How an entry relates to the one that is committed at its index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CommitStatus {
    Committed,
    Conflicts,
    Open,
}

impl Entry {
    /// Whether both are copies of one entry. A slot keeps its value when a later term proposes it again.
    pub(crate) fn is_same(&self, other: &Entry, has_slots: bool) -> bool {
        self.index == other.index
            && self.content.hash() == other.content.hash()
            && (has_slots || self.term == other.term)
    }

    /// Returns the entry's command, if it's a write.
    pub(crate) fn write(&self) -> Option<&Command> {
        self.content.command().filter(|command| command.op().writes())
    }

    /// Whether the entry holds a client's request, which may have been sent more than once.
    pub(crate) fn is_for(&self, request: &Command) -> bool {
        self.content
            .command()
            .is_some_and(|own| own.client() == request.client() && own.seq() == request.seq())
    }

    /// Compares the entry with what was committed by `position`, by the same rules as a frame's cells.
    pub(crate) fn commit_status(&self, checker: &Checker, has_slots: bool, position: u32) -> CommitStatus {
        let Some(chosen) = chosen_at(checker, self.index).filter(|chosen| chosen.position < position) else {
            return CommitStatus::Open;
        };
        if chosen.content != self.content.hash() || !has_slots && chosen.term != self.term {
            CommitStatus::Conflicts
        } else if self.term >= chosen.term {
            CommitStatus::Committed
        } else {
            CommitStatus::Open
        }
    }
}

/// Returns what is committed at an index. Slots can be chosen out of order, so this may have to search.
pub(crate) fn chosen_at(checker: &Checker, index: Index) -> Option<&Chosen> {
    let in_order = usize::try_from(index).ok().and_then(|index| checker.chosen().get(index.checked_sub(1)?));
    let is_wanted = |chosen: &&Chosen| chosen.index == index;
    in_order.filter(is_wanted).or_else(|| checker.chosen().iter().rev().find(is_wanted))
}

/// Returns the entry at an index of a log's tail.
pub(super) fn entry_at(log: &[Entry], index: Index) -> Option<&Entry> {
    log.get(log.binary_search_by_key(&index, |entry| entry.index).ok()?)
}

/// Returns the slots whose decisions a server may have learned. That replaces a value without reporting a fact, but
/// the server has either counted the slot, received it, or moved its commit index or snapshot past it.
fn learned_slots(
    cx: &Context<'_>,
    node: NodeId,
    before: Status,
    after: Status,
) -> Vec<RangeInclusive<Index>> {
    let counted = cx.facts_of(node).filter_map(|fact| match fact {
        Fact::Counted { index, .. } => Some(index),
        _ => None,
    });
    let single = counted.chain(cx.seen.carried.iter().copied()).filter(|slot| *slot > before.commit);

    let passed =
        before.commit + 1..=if before.snapshot == after.snapshot { after.commit } else { Index::MAX };
    single.map(|slot| slot..=slot).chain(Some(passed).filter(|passed| !passed.is_empty())).collect()
}

impl Journal {
    /// Returns the servers that hold a copy of an entry, including those that are down.
    pub(crate) fn holders(&self, entry: &Entry) -> NodeSet {
        let holds = |log: &[Entry]| {
            entry_at(log, entry.index).is_some_and(|held| held.is_same(entry, self.spec.slots))
        };
        NodeSet::of(self.servers.iter().filter(|server| holds(&server.log)).map(|server| server.id))
    }

    /// Returns the servers that are up and have an entry's content at its index. A program needn't keep its log on
    /// disk, and may give its copies different terms.
    fn logs_with(&self, entry: &Entry) -> NodeSet {
        let holds = |server: &&ServerState| {
            let copy = entry_at(&server.log, entry.index);
            server.status.is_some() && copy.is_some_and(|copy| copy.is_same(entry, true))
        };
        NodeSet::of(self.servers.iter().filter(holds).map(|server| server.id))
    }

    /// Whether no server has an entry any more. An entry below a log's tail is assumed to be there.
    pub(crate) fn is_gone(&self, entry: &Entry) -> bool {
        let may_hide_it = |server: &ServerState| {
            server.status.is_some_and(|status| status.snapshot >= entry.index)
                || server.log.first().is_some_and(|first| first.index > entry.index)
        };
        self.holders(entry).is_empty() && !self.servers.iter().any(may_hide_it)
    }

    /// Returns the first index in their logs' tails at which two running servers have committed different entries.
    pub(super) fn first_disagreement(&self, one: NodeId, other: NodeId) -> Option<Index> {
        let [one, other] = [self.server(one), self.server(other)];
        let committed = one.status?.commit.min(other.status?.commit);
        let may_repropose = self.spec.slots || self.style() == Style::Program;

        let differs = |entry: &&Entry| {
            entry_at(&other.log, entry.index).is_some_and(|theirs| !theirs.is_same(entry, may_repropose))
        };
        one.log.iter().find(differs).map(|entry| entry.index).filter(|index| *index <= committed)
    }

    /// Whether the tail of any server's log holds a client's request.
    pub(crate) fn is_in_a_log(&self, request: &Command) -> bool {
        self.servers.iter().flat_map(|server| &server.log).any(|entry| entry.is_for(request))
    }

    /// Returns any server's copy of the entry with this index and content hash.
    fn find_entry(&self, index: Index, content: u64, term: Term) -> Option<&Entry> {
        let mut copies = self.servers.iter().filter_map(|server| entry_at(&server.log, index));
        copies.find(|entry| entry.content.hash() == content && (self.spec.slots || entry.term == term))
    }

    /// Returns the index at which the copy of a restarted server's log starts. The server may have forgotten its
    /// commit index, but reading its whole log again would make a run with many restarts quadratic.
    fn tail_after_restart(&self, node: NodeId, status: Status) -> Index {
        let old_tail = self.server(node).log.first().map_or(0, |first| first.index);
        let surviving_tail = old_tail.min(status.last.saturating_sub(COMMITTED_TAIL));
        surviving_tail.max(status.commit.saturating_sub(COMMITTED_TAIL)).max(1)
    }

    /// Returns the indexes at which the current event may have changed a server's log, if any.
    fn changed_range(
        &self,
        cx: &Context<'_>,
        node: NodeId,
        before: Option<Status>,
        after: Status,
    ) -> Option<RangeInclusive<Index>> {
        let Some(before) = before else {
            return Some(self.tail_after_restart(node, after)..=Index::MAX);
        };

        let reported = cx.facts_of(node).filter_map(|fact| match fact {
            // Slots are independent, and a recovering server fills thousands of them, one per event.
            Fact::Appended { index, .. } if self.spec.slots => Some(index..=index),
            Fact::Appended { index, .. } | Fact::Truncated { from: index } => Some(index..=Index::MAX),
            Fact::Restored { .. } => Some(before.commit + 1..=Index::MAX),
            _ => None,
        });
        let has_learned = self.spec.slots && before.log_hash != after.log_hash;
        let learned = has_learned.then(|| learned_slots(cx, node, before, after)).into_iter().flatten();

        reported
            .chain(learned)
            .reduce(|one, other| *one.start().min(other.start())..=*one.end().max(other.end()))
    }

    /// Updates the copy of a server's log, and reports the entries that the server discarded.
    pub(super) fn follow_log(&mut self, cx: &Context<'_>, server: &dyn Server, before: Option<Status>) {
        let node = server.id();
        let has_slots = self.spec.slots;
        // A program may propose a value again in its own term, as Multi-Paxos does, which discards nothing.
        let may_repropose = has_slots || self.style() == Style::Program;
        let Some(after) = server.status() else { return };
        let Some(range) = self.changed_range(cx, node, before, after) else { return };
        self.has_changed = true;

        let (from, to) = range.into_inner();
        let current = self.read_log(cx, server, from, to.min(after.last));
        self.note_late_entries(cx, node, before, &current);

        let log = &mut self.servers[node.slot()].log;
        let replaced =
            log.partition_point(|entry| entry.index < from)..log.partition_point(|entry| entry.index <= to);
        let mut gone: Vec<Entry> = log.splice(replaced, current.iter().cloned()).collect();

        let is_committed =
            |entry: &Entry| entry.commit_status(cx.checker, has_slots, u32::MAX) == CommitStatus::Committed;
        gone.retain(|old| match entry_at(&current, old.index) {
            Some(entry) => !entry.is_same(old, may_repropose),
            None if old.index > after.snapshot => true,
            None => old.commit_status(cx.checker, has_slots, u32::MAX) == CommitStatus::Conflicts,
        });

        log.drain(..log.partition_point(|entry| entry.index + COMMITTED_TAIL <= after.commit));

        // Entries that a crash took from a server weren't discarded by the protocol.
        let Some(first) = gone.first().filter(|_| before.is_some()) else { return };
        // A correct protocol may discard one copy of a committed entry, because a majority still has it.
        let has_failed = !cx.checker.violations().is_empty() || cx.checker.certain_hints().next().is_some();
        let committed = gone.iter().find(|entry| is_committed(entry) && has_failed);
        let write = gone.iter().find(|entry| entry.write().is_some());
        let command = gone.iter().find(|entry| entry.content.command().is_some());
        let entry = committed.or(write).or(command).unwrap_or(first);

        self.push(Happening::Discarded(Discard {
            node,
            from: first.index,
            count: gone.len(),
            writes: gone.iter().filter(|entry| entry.write().is_some()).cloned().collect(),
            entry: entry.clone(),
            replacement: entry_at(&current, entry.index).cloned(),
            spread: self.spread(node, entry),
            was_committed: committed.is_some(),
        }));
    }

    /// Counts the servers that hold an entry or have discarded it, as `node` just has.
    fn spread(&self, node: NodeId, entry: &Entry) -> Count {
        let earlier = self.latest().find_map(|event| match &event.what {
            Happening::Discarded(other) if other.entry.is_same(entry, self.spec.slots) => {
                Some(other.spread.servers)
            }
            _ => None,
        });
        self.server(node).copies(self.holders(entry).with(node).union(earlier.unwrap_or_default()))
    }

    /// Reads part of a server's log. Entries that the journal already knows keep their history.
    fn read_log(&self, cx: &Context<'_>, server: &dyn Server, from: Index, to: Index) -> Vec<Entry> {
        let is_request = cx.sender().is_some_and(|sender| matches!(sender, Addr::Client(_)));
        let own = &self.servers[server.id().slot()].log;
        let cells = server.cells(from, to).into_iter().filter(|cell| cell.snapshot_from.is_none());
        let entries = cells.filter_map(|cell| {
            let Cell { index, term, .. } = cell;
            let content = server.content_at(index)?.clone();
            let mut entry = self.new_entry(server.id(), index, term, content);

            let held = entry_at(own, index).filter(|held| held.is_same(&entry, self.spec.slots));
            let copied = self.find_entry(index, entry.content.hash(), term).filter(|_| !is_request);
            if let Some(known) = held.or(copied) {
                entry.author = known.author;
                entry.created = known.created;
            }

            entry.stored = held.filter(|held| held.term == term).map_or(self.now, |held| held.stored);
            Some(entry)
        });
        entries.collect()
    }

    /// Returns an entry that is known only by its hash, if it's a no-op or in the tail of some server's log.
    fn look_up(&self, node: NodeId, index: Index, hash: u64, term: Term) -> Option<Entry> {
        let own = entry_at(&self.servers[node.slot()].log, index)
            .filter(|entry| entry.content.hash() == hash && entry.term == term);
        match own.or_else(|| self.find_entry(index, hash, term)) {
            Some(entry) => Some(Entry { term, ..entry.clone() }),
            None => (hash == Content::Noop.hash()).then(|| self.new_entry(node, index, term, Content::Noop)),
        }
    }

    fn new_entry(&self, author: NodeId, index: Index, term: Term, content: Content) -> Entry {
        Entry { index, term, content, author, created: self.now, stored: self.now }
    }

    /// Returns an entry that is known only by its hash. If no server holds it, a client must have sent it.
    fn resolve(&self, cx: &Context<'_>, node: NodeId, index: Index, hash: u64, term: Term) -> Option<Entry> {
        if let Some(entry) = self.look_up(node, index, hash, term) {
            return Some(entry);
        }

        let operations = cx.cluster.clients().iter().flat_map(|client| client.operations.iter().rev());
        let mut commands = operations.map(|operation| Content::Command(operation.command.clone()));
        let content = commands.find(|content| content.hash() == hash)?;
        Some(self.new_entry(node, index, term, content))
    }

    /// Reports the entries that the checker has found to be committed in this event.
    pub(super) fn note_commits(&mut self, cx: &Context<'_>) {
        // In a slot, a value is chosen when a quorum has accepted it, whether or not anybody has counted.
        let is_count = |(_, fact): &&(NodeId, Fact)| !self.spec.slots && matches!(fact, Fact::Counted { .. });
        let counts: Vec<&(NodeId, Fact)> = cx.seen.facts.iter().filter(is_count).collect();

        while let Some(chosen) = cx.checker.chosen().get(self.commits) {
            self.commits += 1;
            self.highest_commit = self.highest_commit.max(chosen.index);
            self.has_changed = true;

            let Some(node) = cx.node().or_else(|| chosen.by.iter().next()) else { continue };
            let Some(entry) = self.resolve(cx, node, chosen.index, chosen.content, chosen.term) else {
                continue;
            };

            let counted = counts.iter().find_map(|(by, fact)| match *fact {
                Fact::Counted { index, servers } if *by == node && index >= chosen.index => {
                    Some(NodeSet::from_bits(servers))
                }
                _ => None,
            });
            let servers = match self.style() {
                Style::Program => self.logs_with(&entry).union(chosen.by),
                _ => counted.unwrap_or(chosen.by),
            };
            let quorum = self.server(node).acknowledgements(servers);
            let own_term = self.server(node).term();
            let is_inherited = self.style() == Style::Votes
                && chosen.term < own_term
                && cx.checker.chosen().last().is_some_and(|last| last.term == own_term);

            // Figures number their steps by the feed's rows, so the rows don't depend on the ballot.
            let replaces_answer = self.is_from_retry(&entry);
            let entry = self.in_its_ballot(entry);
            let is_retry = self.is_from_retry(&entry);
            self.push(Happening::Committed {
                node,
                entry,
                quorum,
                on_disk: chosen.by,
                is_retry,
                replaces_answer,
                is_inherited,
            });
        }
    }

    /// Traces a chosen value to its first copy in the ballot that chose it, unless phase 1 found it. Another ballot may
    /// have put the same command in the same slot without playing any part.
    fn in_its_ballot(&self, entry: Entry) -> Entry {
        let is_copy = |other: &Entry| other.is_same(&entry, false);
        let mut latest = self.latest();
        if !self.spec.slots
            || latest.any(|event| matches!(&event.what, Happening::Recovered { entry, .. } if is_copy(entry)))
        {
            return entry;
        }

        let copies = self.servers.iter().filter_map(|server| {
            Some((server.id, entry_at(&server.log, entry.index).filter(|copy| is_copy(copy))?.stored))
        });
        match copies.min_by_key(|(_, stored)| stored.position) {
            Some((author, created)) => Entry { author, created, ..entry },
            None => entry,
        }
    }

    /// Reports what a new leader proposes because of the promises it got, rather than for a client. Old slots
    /// that are below the tail of every voter's log are left out.
    pub(super) fn note_recovery(&mut self, cx: &Context<'_>, node: NodeId, voters: NodeSet) {
        // A no-op doesn't prove that there was a gap, because a promise may have reported an earlier leader's no-op.
        let firings = cx.seen.firings.iter().map(|(_, firing)| firing);
        let gaps: Vec<Index> = firings
            .filter(|firing| self.spec.is_about(firing.rule, Topic::FilledGap))
            .filter_map(|firing| firing.field("slot"))
            .collect();

        for fact in cx.facts_of(node) {
            let Fact::Proposed { term, index, content } = fact else { continue };
            let Some(entry) = self.look_up(node, index, content, term) else { continue };
            let found_on = self.holders(&entry).intersection(voters);
            if !found_on.is_empty() || gaps.contains(&index) {
                self.push(Happening::Recovered { node, entry, found_on });
            }
        }
    }

    /// Returns the value that a proposer in single-decree Paxos has just proposed, unless one of its voters had it.
    pub(super) fn own_proposal(&self, cx: &Context<'_>, node: NodeId, voters: NodeSet) -> Option<Entry> {
        let proposal = cx.facts_of(node).find_map(|fact| match fact {
            Fact::Proposed { term, index, content } if self.style() == Style::Decree => {
                self.resolve(cx, node, index, content, term)
            }
            _ => None,
        });
        proposal.filter(|entry| self.holders(entry).intersection(voters).is_empty())
    }

    /// Reports an acceptance in single-decree Paxos, as long as the race is open. With a log, every write would have some.
    pub(super) fn note_acceptance(&mut self, cx: &Context<'_>, node: NodeId) {
        let is_open = self.style() == Style::Decree && cx.checker.chosen().is_empty();
        let has_accepted = || cx.facts_of(node).any(|fact| matches!(fact, Fact::Appended { .. }));
        let Some(entry) = self.server(node).log.first().filter(|_| is_open && has_accepted()) else { return };

        let holds = |server: &&ServerState| server.log.first().is_some_and(|held| held.is_same(entry, false));
        let holders = NodeSet::of(self.servers.iter().filter(holds).map(|server| server.id));
        self.push(Happening::Stored { node, entry: entry.clone(), holders });
    }

    /// Reports the leaders that can't commit their latest entry.
    pub(super) fn note_stuck_entries(&mut self, cx: &Context<'_>) {
        for slot in 0..self.servers.len() {
            let server = &self.servers[slot];
            if server.role != Some(RoleKind::Leading) || !server.is_running || !self.lacks_quorum(server) {
                continue;
            }

            let Some(entry) = self.pending_entry(server.id, cx.checker) else { continue };
            // Acknowledgements from servers that were reachable earlier may still complete a majority.
            if !server.copies(self.holders(entry).union(server.reach)).is_quorum() {
                let reach = server.contact();
                self.push_once(Happening::CannotCommit { node: server.id, entry: entry.clone(), reach });
            }
        }
    }

    /// Returns a server's last entry, unless it's committed.
    pub(crate) fn pending_entry(&self, node: NodeId, checker: &Checker) -> Option<&Entry> {
        let server = &self.servers[node.slot()];
        let commit = server.status?.commit;
        server.log.last().filter(|entry| {
            entry.index > commit
                && entry.commit_status(checker, self.spec.slots, u32::MAX) != CommitStatus::Committed
        })
    }

    /// Reports an entry that a majority has, but that a rule keeps the leader from committing.
    pub(super) fn note_earlier_terms(&mut self, cx: &Context<'_>) {
        for (node, firing) in &cx.seen.firings {
            if firing.verdict != Verdict::Refused || !self.spec.is_about(firing.rule, Topic::EarlierTerm) {
                continue;
            }

            let server = &self.servers[node.slot()];
            let entry =
                firing.field("index").and_then(|index| entry_at(&server.log, index)).filter(|entry| {
                    entry.commit_status(cx.checker, self.spec.slots, u32::MAX) == CommitStatus::Open
                });
            if let Some(entry) = entry.cloned() {
                self.push_once(Happening::FromEarlierTerm { node: *node, term: server.term(), entry });
            }
        }
    }
}
