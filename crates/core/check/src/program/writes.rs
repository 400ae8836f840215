//! Relates what a program tells its clients to what its servers apply.
//!
//! A write must be applied before it is acknowledged. State Machine Safety then protects it, because it counts
//! a skipped index as a different command.

use super::catch_up::Acknowledged;
use crate::checker::{Applied, Checker};
use crate::invariant::Invariant;
use crate::violation::{Evidence, Subject, Witness};
use protocol::{ClientId, Command, Index, NodeId, Op, Reply};

impl Checker {
    /// Checks a result that a server is sending to a client.
    pub(super) fn check_acknowledged(&mut self, node: NodeId, client: ClientId, seq: u32, reply: &Reply) {
        let is_answered = |command: &&Command| (command.client(), command.seq()) == (client, seq);
        let Some(command) = self.submitted.iter().rev().find(is_answered).cloned() else { return };
        let is_refused = matches!((command.op(), reply), (Op::Cas { .. }, Reply::Differs(_)));
        // Only the first command at each index is recorded, so the record is incomplete after a disagreement.
        if !command.op().writes() || is_refused || self.has_diverged {
            return;
        }

        self.note_tested(&[Invariant::AcknowledgedWrites]);
        let holds_it = |slot: &usize| self.applied[*slot].is_some_and(|one| one.content == command.hash());
        if let Some(slot) = (0..self.applied.len()).rfind(holds_it) {
            let write = Acknowledged { command, index: slot as Index, node, moment: self.now };
            return self.program.catch_up.note_acknowledged(write);
        }

        self.violate(Invariant::AcknowledgedWrites, node, node, |checker| {
            let op = command.op();
            let text = format!("{node} answered {client}'s {op}, but no server had applied it");
            let advice = "A write may only be answered once it has been committed and applied".to_owned();
            (text.clone(), [Witness::of(text).by(node).on(checker.now), Witness::of(advice)])
        });
    }

    /// Whether servers may apply these different contents at one index. A program may skip reads on some
    /// servers, since they don't change the data.
    pub(crate) fn may_differ(&self, one: u64, other: u64) -> bool {
        let is_harmless = |content: u64| match self.content_with_hash(content) {
            Subject::Command(op) => !op.writes(),
            subject => subject == Subject::NoOp,
        };
        self.spec.is_program() && is_harmless(one) && is_harmless(other)
    }

    /// Reports an index that was skipped once and applied once. `first` happened before `second`.
    pub(crate) fn skipped_applied_index(&mut self, index: Index, first: Applied, second: Applied) {
        self.has_diverged = true;
        let (skip, apply) = if first.is_skipped { (first, second) } else { (second, first) };
        let evidence = Evidence::LeftOut(index);
        self.violate_with(evidence, Invariant::StateMachineSafety, second.node, first.node, |checker| {
            let index = checker.index_text(index);
            let command = checker.content_with_hash(apply.content);
            let skipped = format!("{} skipped {index}", skip.node);
            let applied = format!("{} applied {command} at {index}", apply.node);

            let text = match (skip.node == apply.node, first.is_skipped) {
                (false, _) => format!("{skipped}, but {} applied {command} there", apply.node),
                (true, false) => format!("{skipped} after restarting, but it had applied {command} there"),
                (true, true) => format!("{applied} after restarting, but it had skipped that index"),
            };

            let skipped = Witness::of(skipped).by(skip.node).on(skip.moment);
            (text, [skipped, Witness::of(applied).by(apply.node).on(apply.moment).about(&command)])
        });
    }
}
