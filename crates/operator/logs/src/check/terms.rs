//! Terms (§5.1): they never decrease, and a server that sees a higher one adopts it as a follower.

use super::{Checker, ElectionDetail, Transition};
use crate::line::{Kind, Role};
use crate::rules::RuleId;
use protocol::NodeId;
use std::collections::BTreeMap;

#[derive(Debug, Default)]
pub(super) struct Terms {
    /// The position at which each server last logged its term.
    last_logged: BTreeMap<NodeId, usize>,
    /// The higher term that each server has received, until a line shows how it reacted.
    pending: BTreeMap<NodeId, HigherTerm>,
}

#[derive(Debug)]
struct HigherTerm {
    term: u64,
    sender: NodeId,
    position: usize,
}

impl Checker {
    pub(super) fn check_terms(&mut self, transition: &Transition) {
        let Transition { server, position, .. } = *transition;
        if let (Some(from), Some(to)) = (transition.before.term, transition.line.term) {
            let earlier = self.terms.last_logged.get(&server).copied();
            let detail = (to < from).then_some(ElectionDetail::TermDecreased { server, from, to });
            self.record(RuleId::TermsNeverFall, position, earlier, detail);
        }

        if transition.line.lifecycle.is_some() {
            self.terms.pending.remove(&server); // it may have stopped before it handled the message
        } else if transition.line.term.is_some() {
            self.check_adoption(transition);
        }

        self.note_higher_term(transition);
        if transition.line.term.is_some() {
            self.terms.last_logged.insert(server, position);
        }

        self.check_old_entries(transition);
    }

    /// Records a higher term in a received message, and checks the reaction if the same line shows it.
    fn note_higher_term(&mut self, transition: &Transition) {
        let Some(message) = transition.line.received() else { return };
        let is_handled = !transition.line.shows_prior_state;
        let own = if is_handled { transition.before.term } else { transition.after.term };
        let Some((term, _)) = message.term.zip(own).filter(|(term, own)| term > own) else { return };

        if message.kind.forces_term_update() || (is_handled && transition.after.term == Some(term)) {
            self.terms.pending.insert(
                transition.server,
                HigherTerm { term, sender: message.from, position: transition.position },
            );
            if is_handled {
                self.check_adoption(transition);
            }
        }
    }

    fn check_adoption(&mut self, transition: &Transition) {
        let server = transition.server;
        let Some(HigherTerm { term, sender, position }) = self.terms.pending.remove(&server) else { return };
        // A text log may simply lack the line with the new term.
        let Some(own) = transition.after.term.filter(|own| *own >= term || !transition.line.is_sparse) else {
            return;
        };

        let keeps_leading = own == term
            && transition.before.term.is_some_and(|before| before < term)
            && [transition.before.role, transition.after.role] == [Some(Role::Leader); 2]
            && !transition.line.is_sparse;
        let detail = if keeps_leading {
            Some(ElectionDetail::KeptLeading { server, term, sender })
        } else {
            (own < term).then_some(ElectionDetail::IgnoredTerm { server, own, term, sender })
        };
        self.record(RuleId::StepDown, transition.position, Some(position), detail);
    }

    /// A request from the leader of an older term must not change the log.
    fn check_old_entries(&mut self, transition: &Transition) {
        let Some(message) = transition.line.received().filter(|_| !transition.line.shows_prior_state) else {
            return;
        };
        let (Some(term), Some(own)) = (message.term, transition.before.term) else { return };
        if term >= own || !matches!(message.kind, Kind::AppendEntries | Kind::InstallSnapshot) {
            return;
        }

        let is_accepted = !transition.before.written.is_empty() || transition.before.deleted.is_some();
        let detail =
            ElectionDetail::AcceptedOldEntries { server: transition.server, own, term, sender: message.from };
        let earlier = self.terms.last_logged.get(&transition.server).copied();
        self.record(RuleId::RefuseOldTerms, transition.position, earlier, is_accepted.then_some(detail));
    }
}
