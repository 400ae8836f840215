//! Invariants about logs, commits and state machines.
//!
//! Every entry that has ever been in a log is stored once, with a link to its predecessor. The entries form a
//! tree, and each log is a path from the root, identified by its last entry (its *tip*). Appending finds or
//! adds a child, and a crash moves the tip back to the last entry on disk.

use crate::checker::{Applied, Checker, ServerRecord};
use crate::clients::registration;
use crate::invariant::Invariant;
use crate::term::Leadership;
use crate::values_by_index::NONE;
use crate::violation::{Chosen, EventTime, Evidence, Witness};
use protocol::{Index, NodeId, Term};

/// A node in the tree of log entries.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Entry {
    pub(crate) index: Index,
    pub(crate) term: Term,
    /// The hash of the log up to and including this entry.
    pub(crate) hash: u64,
    pub(crate) content: u64,
    /// The id of the previous entry.
    pub(crate) before: u32,
    /// A skip pointer to an earlier ancestor, which makes any ancestor reachable in logarithmic time.
    pub(crate) skip_pointer: u32,
    /// The number of leaders already checked to have this entry. See [`Checker::check_leaders`].
    pub(crate) held_by: u32,
    /// The id of the configuration in effect after this entry.
    pub(crate) configuration: u16,
    /// The first server to have this entry.
    pub(crate) node: NodeId,
    pub(crate) moment: EventTime,
}

impl Checker {
    /// Returns an entry's index, or 0 for [`NONE`].
    fn index_of(&self, tip: u32) -> Index {
        self.entries.value(tip).map_or(0, |entry| entry.index)
    }

    /// Returns the last entry at or before `index` in the log that ends with `tip`.
    pub(crate) fn ancestor_at(&self, mut tip: u32, index: Index) -> u32 {
        while let Some(entry) = self.entries.value(tip)
            && entry.index > index
        {
            let is_far = self.index_of(entry.skip_pointer) >= index;
            tip = if is_far { entry.skip_pointer } else { entry.before };
        }
        tip
    }

    /// Returns the skip pointer for a child of `before`. If the two previous jumps have equal length, the new
    /// one spans both (Myers 1983).
    fn skip_pointer(&self, before: u32) -> u32 {
        let Some(entry) = self.entries.value(before) else { return before };
        let near = entry.skip_pointer;
        let far = self.entries.value(near).map_or(NONE, |ancestor| ancestor.skip_pointer);
        let [top, middle, bottom] = [entry.index, self.index_of(near), self.index_of(far)];
        if top - middle == middle - bottom { far } else { before }
    }

    /// Whether the log that ends with `tip` contains `entry`.
    pub(crate) fn has(&self, tip: u32, entry: u32) -> bool {
        self.ancestor_at(tip, self.index_of(entry)) == entry
    }

    /// Returns the first index at which the log ending with `other` differs from the log ending with `tip`.
    fn first_difference(&self, tip: u32, mut other: u32) -> Index {
        let mut differs = self.index_of(other) + 1;
        while let Some(entry) = self.entries.value(other)
            && !self.has(tip, other)
        {
            differs = entry.index;
            other = entry.before;
        }
        differs
    }

    /// Returns the id of the entry at `index` whose log has this hash.
    fn find(&self, index: Index, hash: u64) -> Option<u32> {
        let same = self.entries.at(index).find(|(_, entry)| entry.hash == hash);
        same.map(|(id, _)| id)
    }

    pub(crate) fn on_appended(&mut self, node: NodeId, mut entry: Entry) {
        let tip = self.records[node.slot()].tip;
        if entry.index <= self.index_of(tip) {
            self.check_append_only(node, entry.index, "overwrote");
        }

        entry.before = self.ancestor_at(tip, entry.index.saturating_sub(1));
        entry.skip_pointer = self.skip_pointer(entry.before);
        entry.configuration = self.configuration_after(entry.before, entry.content);
        self.check_terms_never_decrease(node, &entry);

        self.record(node).tip = match self.find(entry.index, entry.hash) {
            Some(known) => known,
            None => {
                self.check_log_matching(node, &entry);
                self.entries.push(entry.index, entry)
            }
        };
    }

    pub(crate) fn on_truncated(&mut self, node: NodeId, from: Index) {
        let record = &self.records[node.slot()];
        let tip = record.tip;
        let commit = record.commit;
        if from > self.index_of(tip) {
            return;
        }

        self.check_append_only(node, from, "removed");
        self.check_keeps_what_matches(node, from);
        if from <= commit {
            self.violate(Invariant::CommitNeverGoesBack, node, node, |checker| {
                let index_text = checker.index_text(from);
                let committed = checker.spec.committed;
                let knew = format!(
                    "{node} knew that everything up to {} was {committed}",
                    checker.index_text(commit)
                );
                let truncated = format!("{node} truncated its log from {index_text}");
                (
                    format!("{node} removed {index_text}, which it knew to be {committed}"),
                    [checker.knowledge_witness(node, knew), checker.action_witness(node, truncated)],
                )
            });
        }

        self.record(node).tip = self.ancestor_at(tip, from.saturating_sub(1));
    }

    /// Records where the log on a server's disk ends. If the protocol doesn't say, the whole log is assumed
    /// to be on disk.
    pub(crate) fn note_durable_log(&mut self, node: NodeId, end: Option<(Index, u64)>) {
        let tip = self.records[node.slot()].tip;
        let before = self.records[node.slot()].disk_tip;
        self.record(node).disk_tip = match end {
            None => tip,
            Some((0, _)) => NONE,
            // Check the common case first, where the disk has caught up with memory.
            Some((_, hash)) if self.entries.value(tip).is_some_and(|entry| entry.hash == hash) => tip,
            Some((index, hash)) => self.find(index, hash).unwrap_or(NONE),
        };
        self.check_durability(node, before);
    }

    /// Records the log that a server booted with.
    pub(crate) fn on_booted(&mut self, node: NodeId, last: Index, hash: u64) {
        if !self.spec.slots {
            self.record(node).tip = if last == 0 { NONE } else { self.find(last, hash).unwrap_or(NONE) };
        }
    }

    /// Reports a violation if a server that has overwritten or removed an entry is a leader.
    fn check_append_only(&mut self, node: NodeId, index: Index, how: &str) {
        let Some(term) = self.records[node.slot()].leads else { return };
        self.violate(Invariant::LeaderAppendOnly, node, node, |checker| {
            let index_text = checker.index_text(index);
            let term_text = checker.term_text(term);
            (
                format!("{node} {how} {index_text} of its own log while it led {term_text}"),
                [
                    checker.leader_witness(node, term),
                    checker.action_witness(node, format!("{node} {how} {index_text}")).in_term(term),
                ],
            )
        });
    }

    fn check_terms_never_decrease(&mut self, node: NodeId, entry: &Entry) {
        let Some(before) = self.entries.value(entry.before).copied() else { return };
        if entry.term < before.term {
            self.violate(Invariant::LogTermsNeverDecrease, node, node, |checker| {
                let low = checker.term_text(entry.term);
                let high = checker.term_text(before.term);
                let earlier = format!("{node}'s log has {high} at {}", checker.index_text(before.index));
                let later = format!("{node} put {low} at {}", checker.index_text(entry.index));
                (
                    format!("{node} appended an entry from {low} after one from {high}"),
                    [
                        checker.entry_witness(&before, earlier),
                        checker
                            .action_witness(node, later)
                            .in_term(entry.term)
                            .about(&checker.content_with_hash(entry.content)),
                    ],
                )
            });
        }
    }

    /// Checks an entry that creates a new log prefix. No other entry may have had the same index and term.
    fn check_log_matching(&mut self, node: NodeId, entry: &Entry) {
        let same = self.entries.at(entry.index).find(|(_, known)| known.term == entry.term);
        let Some(known) = same.map(|(_, known)| *known) else { return };

        self.violate(Invariant::LogMatching, node, known.node, |checker| {
            let index_text = checker.index_text(entry.index);
            let term_text = checker.term_text(entry.term);
            let stored = |who: NodeId, content: u64, moment: EventTime| {
                let what = checker.content_with_hash(content);
                let text = format!("{who} put {what} at {index_text} in {term_text} {moment}");
                Witness::of(text).by(who).on(moment).in_term(entry.term).about(&what)
            };

            let holders = if known.node == node {
                format!("{node} held two different logs")
            } else {
                format!("{} and {node} held different logs", known.node)
            };
            (
                format!("{holders} up to {index_text}, though both had {term_text} there"),
                [stored(known.node, known.content, known.moment), stored(node, entry.content, checker.now)],
            )
        });
    }

    pub(crate) fn on_committed(&mut self, node: NodeId, index: Index, leading: bool) {
        let record = &self.records[node.slot()];
        let before = record.commit;
        let last = self.index_of(record.tip);

        if index < before {
            self.violate(Invariant::CommitNeverGoesBack, node, node, |checker| {
                let committed = checker.spec.committed;
                let knew = format!(
                    "{node} knew that everything up to {} was {committed}",
                    checker.index_text(before)
                );
                let went_back = format!("{node} went back to {}", checker.index_text(index));
                (
                    format!("{node} lowered its {committed} {} from {before} to {index}", checker.spec.index),
                    [checker.knowledge_witness(node, knew), checker.action_witness(node, went_back)],
                )
            });
        } else if index > last && !self.spec.slots {
            self.violate(Invariant::CommitNeverGoesBack, node, node, |checker| {
                let index_text = checker.index_text(index);
                let committed = checker.spec.committed;
                (
                    format!("{node} treated {index_text} as {committed}, but its log ends at {last}"),
                    [
                        Witness::of(format!("{node}'s log ends at {}", checker.index_text(last))).by(node),
                        checker.action_witness(node, format!("{node} treated {index_text} as {committed}")),
                    ],
                )
            });
        }

        let now = self.now;
        let record = self.record(node);
        (record.commit, record.committed_in) = (index, now);

        if leading && !self.spec.slots {
            self.check_commit_rule(node, index.min(last));
            self.commit_prefix(node, index.min(last));
            self.check_damage();
        }
    }

    /// Marks every entry up to a leader's commit index as chosen, if it isn't already.
    fn commit_prefix(&mut self, node: NodeId, index: Index) {
        let record = &self.records[node.slot()];
        let (entered, _) = record.entered;
        let term = record.leads.unwrap_or(entered);
        let tip = record.tip;
        let configuration = self.entries.value(tip).map_or(0, |entry| entry.configuration);

        let last_chosen = self.chosen.len() as Index;
        for index in last_chosen + 1..=index {
            let id = self.ancestor_at(tip, index);
            let Some(entry) = self.entries.value(id).copied() else { return };
            let by = self.holders(id);
            let EventTime { position, at } = self.now;
            self.chosen.push(Chosen { index, at, position, content: entry.content, term: entry.term, by });
            self.committers.push(Leadership { term, node, entry: id, configuration, moment: self.now });
        }

        if index > last_chosen {
            self.check_later_leaders(term);
        }
    }

    /// Rechecks the leaders of later terms, which may have been elected before this commit happened.
    fn check_later_leaders(&mut self, term: Term) {
        for slot in 0..self.records.len() {
            if let Some(leads) = self.records[slot].leads
                && leads > term
            {
                let node = (1u8..).map(NodeId).nth(slot);
                node.into_iter().for_each(|node| self.check_leader_completeness(node, leads));
            }
        }
    }

    /// Checks that a leader has the last entry committed in an earlier term, and therefore all entries before
    /// it.
    pub(crate) fn check_leader_completeness(&mut self, node: NodeId, term: Term) {
        if !self.invariant_keys.has(Invariant::LeaderCompleteness) {
            return;
        }

        let Some(commit) = self.committers.iter().rev().find(|commit| commit.term < term).copied() else {
            return;
        };
        let tip = self.records[node.slot()].tip;
        let Some(missed) = self.entries.value(commit.entry).copied() else { return };
        if self.has(tip, commit.entry) {
            return;
        }

        self.violate(Invariant::LeaderCompleteness, node, commit.node, |checker| {
            let index_text = checker.index_text(missed.index);
            let committed = checker.spec.committed;
            let there = checker.entries.value(checker.ancestor_at(tip, missed.index)).copied();
            let instead = match there {
                Some(entry) if entry.index == missed.index => {
                    let what = checker.content_with_hash(entry.content);
                    let term_text = checker.term_text(entry.term);
                    let differs = checker.first_difference(tip, commit.entry);
                    let before = if differs < entry.index {
                        format!(", but its log differs from {} onwards", checker.index_text(differs))
                    } else {
                        String::new()
                    };
                    format!("{node} has {what} of {term_text} at {index_text}{before}")
                }
                _ => format!("{node}'s log ends at {}", checker.index_text(checker.index_of(tip))),
            };

            let what = checker.content_with_hash(missed.content);
            let since = checker.term_text(commit.term);
            (
                format!(
                    "{node} leads {}, but lacks {what}, which was {committed} at {index_text} in {since}",
                    checker.term_text(term)
                ),
                [
                    Witness::of(format!(
                        "{} {committed} {what} at {index_text} {}",
                        commit.node, commit.moment
                    ))
                    .by(commit.node)
                    .on(commit.moment)
                    .in_term(commit.term)
                    .about(&what),
                    Witness::of(instead).by(node).on(checker.now).in_term(term),
                ],
            )
        });
    }

    pub(crate) fn on_applied(&mut self, node: NodeId, index: Index, content: u64) {
        let commit = self.records[node.slot()].commit;
        if index > commit {
            self.violate(Invariant::CommitNeverGoesBack, node, node, |checker| {
                let index_text = checker.index_text(index);
                let committed = checker.spec.committed;
                let knew = format!(
                    "{node} knew that everything up to {} was {committed}",
                    checker.index_text(commit)
                );
                (
                    format!("{node} applied {index_text} before it knew that it was {committed}"),
                    [
                        checker.knowledge_witness(node, knew),
                        checker.action_witness(node, format!("{node} applied {index_text}")),
                    ],
                )
            });
        }

        let last = std::mem::replace(&mut self.records[node.slot()].applied, index);
        if index > last + 1 {
            self.report_skipped(node, last, index);
        }
        if !self.spec.slots {
            self.check_orders(node, last, index);
        }

        let slot = usize::try_from(index).unwrap_or(usize::MAX);
        while self.applied.len() <= slot {
            self.applied.push(None);
        }

        // The first server to apply an index sets the content that all later ones are compared with.
        let is_skipped = self.program.is_skipping;
        let latest = Applied { content, data: None, is_skipped, node, moment: self.now };
        let Some(first) = self.applied[slot] else {
            if let Some(applied) = self.applied.get_mut(slot) {
                *applied = Some(latest);
            }
            self.replay();
            self.check_total_order(node, index, content, false);
            self.check_validity(node, index, content);
            return self.check_applied_is_chosen(node, index, content);
        };

        if first.content != content && !self.may_differ(first.content, content) {
            self.check_validity(node, index, content);
            if first.is_skipped || is_skipped {
                return self.skipped_applied_index(index, first, latest);
            }
            self.check_total_order(node, index, content, true);
            self.report_divergence(node, index, content, first);
        }
    }

    /// Whether a restarted server can skip reporting its replay up to `index`. It can if it applied the same
    /// entries before it crashed and the run has had no violations.
    pub(crate) fn knows_applied(&mut self, node: NodeId, index: Index) -> bool {
        let ServerRecord { tip, commit, ref had_applied, .. } = self.records[node.slot()];
        let Some(&(highest, log)) = had_applied.get() else { return false };
        let last = self.ancestor_at(tip, index);

        let is_same_log = || {
            index <= commit
                && self.index_of(last) == index
                && self.has(log, last)
                && self.orders.furthest.is_none_or(|(furthest, ..)| self.has(furthest, last))
        };
        let is_known = index <= highest
            && (self.spec.slots || is_same_log())
            && self.violations.is_empty()
            && !self.has_diverged;

        if is_known {
            self.record(node).applied = index;
        }
        is_known
    }

    /// Checks that a server's data matches that of every other server that applied the same entries.
    pub(crate) fn on_holds(&mut self, node: NodeId, index: Index, data: u64) {
        let slot = usize::try_from(index).unwrap_or(usize::MAX);
        let Some(first) = self.applied.get(slot).copied().flatten().filter(|_| !self.has_diverged) else {
            return;
        };

        if first.data.is_none()
            && let Some(Some(applied)) = self.applied.get_mut(slot)
        {
            applied.data = Some(data);
        } else if first.data != Some(data) {
            self.violate(Invariant::SameState, node, first.node, |checker| {
                let index_text = checker.index_text(index);
                let other = if first.node == node { "before".into() } else { first.node.to_string() };
                let ran = format!("{} had applied {index_text} {}", first.node, first.moment);
                (
                    format!(
                        "{node} has applied the same entries as {other} up to {index_text}, but has different data"
                    ),
                    [
                        Witness::of(ran).by(first.node).on(first.moment),
                        checker.action_witness(node, format!("{node} had different data after {index_text}")),
                    ],
                )
            });
        }
    }

    /// Handles a snapshot being restored, which counts as applying every entry that it covers.
    pub(crate) fn on_restored(&mut self, node: NodeId, index: Index, hash: u64) {
        if self.spec.slots {
            // The snapshot's contents were checked when the server that created it applied those slots.
            self.on_committed(node, index, false);
            let record = self.record(node);
            (record.snapshot, record.applied) = (index, index);
            return;
        }

        let Some(last) = self.find(index, hash) else { return };
        let ServerRecord { tip, snapshot, applied, .. } = self.records[node.slot()];
        // A snapshot older than the server's own replaces its whole log.
        if index < snapshot || !self.has(tip, last) {
            self.record(node).tip = last;
        }

        self.on_committed(node, index, false);
        let record = self.record(node);
        (record.snapshot, record.applied) = (index, index);

        // Compare the entries that the snapshot adds with what other servers applied at those indices.
        let mut id = last;
        while let Some(entry) = self.entries.value(id).copied()
            && entry.index > applied
        {
            let first =
                self.applied.get(usize::try_from(entry.index).unwrap_or(usize::MAX)).copied().flatten();
            if let Some(first) = first.filter(|first| first.content != entry.content) {
                self.report_divergence(node, entry.index, entry.content, first);
            }
            id = entry.before;
        }
    }

    /// Reports a skipped entry. Skipping counts as applying something different at that index.
    fn report_skipped(&mut self, node: NodeId, last: Index, index: Index) {
        self.has_diverged = true;
        for invariant in [Invariant::StateMachineSafety, Invariant::TotalOrder, Invariant::OrderedExecution] {
            self.violate_with(Evidence::LeftOut(last + 1), invariant, node, node, |checker| {
                let index_text = checker.index_text(index);
                let missing = checker.index_text(last + 1);
                let had_applied = format!("{node} had applied everything up to {}", checker.index_text(last));
                (
                    format!("{node} applied {index_text} but skipped {missing}"),
                    [
                        Witness::of(had_applied).by(node),
                        checker.action_witness(node, format!("{node} applied {index_text}")),
                    ],
                )
            });
        }
    }

    /// Reports that a server applied different content at `index` than the first server to apply it.
    fn report_divergence(&mut self, node: NodeId, index: Index, content: u64, first: Applied) {
        self.has_diverged = true;
        for invariant in [Invariant::StateMachineSafety, Invariant::Agreement] {
            self.violate(invariant, node, first.node, |checker| {
                let index_text = checker.index_text(index);
                let mine = checker.content_with_hash(content);
                let other = checker.content_with_hash(first.content);
                let who = if first.node == node { "it had".into() } else { first.node.to_string() };
                let earlier = format!("{} applied {other} at {index_text} {}", first.node, first.moment);
                (
                    format!("{node} applied {mine} at {index_text}, but {who} applied {other} there"),
                    [
                        Witness::of(earlier).by(first.node).on(first.moment).about(&other),
                        checker
                            .action_witness(node, format!("{node} applied {mine} at {index_text}"))
                            .about(&mine),
                    ],
                )
            });
        }
    }

    /// Checks that applied content is a no-op, a submitted command, a membership change or a registration.
    pub(crate) fn check_validity(&mut self, node: NodeId, index: Index, content: u64) {
        let is_submitted = content == 1
            || self.submitted.iter().rev().any(|command| command.hash() == content)
            || self.configuration(content).is_some()
            || registration(content).is_some();

        if !is_submitted {
            self.violate(Invariant::Validity, node, node, |checker| {
                let index_text = checker.index_text(index);
                let submitted = checker.submitted.len();
                (
                    format!("{node} applied something at {index_text} that no client asked for"),
                    [
                        checker.action_witness(node, format!("{node} applied {index_text}")),
                        Witness::of(format!(
                            "it isn't among the {submitted} commands that clients submitted"
                        )),
                    ],
                )
            });
        }
    }

    /// Creates a witness for something that a server did in the current event.
    pub(crate) fn action_witness(&self, node: NodeId, text: String) -> Witness {
        Witness::of(format!("{text} {}", self.now)).by(node).on(self.now)
    }

    /// Creates a witness for what a server has known since it last updated its commit index.
    fn knowledge_witness(&self, node: NodeId, text: String) -> Witness {
        Witness::of(text).by(node).on(self.records[node.slot()].committed_in)
    }

    /// Creates a witness about an entry, located where and when the entry first appeared.
    fn entry_witness(&self, entry: &Entry, text: String) -> Witness {
        Witness::of(text)
            .by(entry.node)
            .on(entry.moment)
            .in_term(entry.term)
            .about(&self.content_with_hash(entry.content))
    }
}
