//! The headline for single-decree Paxos, which has no leader and only one value to choose.

use super::Draft;
use crate::explain::feed::sentence::say;
use crate::explain::feed::views::{EntryState, HeadlineKind};
use crate::play::journal::{Count, Entry, Happening, KeyEvent};
use protocol::{NodeSet, RoleKind};
use sim::Outcome;

impl Draft<'_> {
    pub(super) fn decree(&mut self) {
        let narrator = self.narrator;
        let is_choice = |event: &&KeyEvent| matches!(event.what, Happening::Committed { .. });
        let choice = narrator
            .runner
            .checker
            .chosen()
            .last()
            .and_then(|_| narrator.journal.events.iter().find(is_choice));
        let leaders = self.with_role(RoleKind::Leading);
        let preparing = self.with_role(RoleKind::Seeking);
        let is_safe = narrator.journal.quorums.overlap(narrator.journal.servers.len());

        if let Some(event) = choice
            && let Happening::Committed { entry, quorum, .. } = &event.what
        {
            let is_news = self.news.iter().any(|other| other.id == event.id);
            if !is_safe || !(self.write_left_behind() || !is_news && self.after_choice(entry)) {
                self.choice(entry, quorum, is_safe);
            }
        } else if narrator.journal.is_stalled {
            self.stall();
        } else if let Some(leader) = leaders.first() {
            self.title(HeadlineKind::Request, say!("{leader} is proposing a value.", leader = leader.id));
            let term = narrator.term(leader.term());
            self.detail_in_general(say!(
                "It's chosen once {needed} accept it in {term}.",
                needed = leader.reached().needed(),
                term
            ));
            if let Some(event) = self.newest(|what| matches!(what, Happening::Recovered { .. })) {
                self.report(event, false);
            }
        } else if let Some(candidate) = self.candidate() {
            self.campaign(candidate);
        } else if self.stranded_write() || self.unanswered_request() {
            self.detail(say!("Nothing has been chosen yet."));
        } else if self.fault_or_repair(None) {
            self.state(say!("Nothing has been chosen yet."));
            self.add_absent(None);
        } else if let Some(server) = preparing.first() {
            self.cut_off(HeadlineKind::Election, NodeSet::of([server.id]));
            self.add_reach(server);
        } else if !self.request() {
            self.title(HeadlineKind::Steady, say!("Nothing has been chosen yet."));
            let template = if is_safe {
                "The cluster has to choose exactly one value and never change it."
            } else {
                "The quorums don't have to overlap, so two values could be chosen."
            };
            self.detail_in_general(say!(template));
            if is_safe && self.is_untouched() {
                self.hint = "Submit a value to any server. The cluster has to choose exactly one and never change it.";
            }
        }
    }

    /// Makes a request that has ended without a result the title. Returns false if there is none.
    fn unanswered_request(&mut self) -> bool {
        let Some(event) = self.newest(is_answer) else { return false };
        let Happening::Answered { command, outcome, .. } = &event.what else { return false };
        self.answer(event, command, outcome);
        true
    }

    fn choice(&mut self, entry: &Entry, quorum: &Count, is_safe: bool) {
        if self.committed(HeadlineKind::Request, entry, None) {
            self.add_quorum(
                "{count} {were} enough to choose it in {subject}.",
                *quorum,
                self.narrator.term(entry.term),
            );
        }

        if !self.disks_with(entry).is_quorum() {
            self.add_disks_with(entry);
        } else if is_safe {
            self.detail_in_general(say!("No other value may be chosen."));
        } else {
            self.state(say!("The quorums are too small to rule out a second value."));
        }
        if let Some(event) = self.newest(is_answer) {
            self.report(event, true);
        }
        self.add_absent(None);
    }

    /// Describes what an action has led to when a value was already chosen. Returns false if there is nothing to say.
    fn after_choice(&mut self, chosen: &Entry) -> bool {
        let narrator = self.narrator;
        let chip_beside = |rival| narrator.entry_beside(chosen, narrator.state_of(chosen), rival);

        let answer = self.newest(is_answer);
        if self.stranded_write() || answer.is_none() && self.fault_or_repair(None) {
            if self.disks_with(chosen).is_quorum() {
                self.state(say!("{chosen} is still chosen.", chosen = chip_beside(self.submitted_write())));
                self.detail_in_general(say!("No other value may be chosen."));
            } else {
                self.add_disks_with(chosen);
            }
            self.add_absent(None);
            return true;
        }

        let Some(event) = answer else { return false };
        let Happening::Answered { command, outcome, .. } = &event.what else { return false };
        let fate = match outcome {
            _ if !command.op().writes() => return false,
            Outcome::Failed => "failed",
            Outcome::Unknown if !chosen.is_for(command) => "timed out",
            _ => return false,
        };

        let write = narrator.chip_beside(command, EntryState::Uncommitted, chosen.write());
        self.title(
            HeadlineKind::Request,
            say!(
                "{write} {fate}. {chosen} is already chosen.",
                write,
                fate,
                chosen = chip_beside(Some(command))
            ),
        );

        match outcome {
            Outcome::Unknown => self.add_missing_answer(event),
            _ => self.report(event, true),
        }
        true
    }
}

fn is_answer(what: &Happening) -> bool {
    matches!(what, Happening::Answered { .. } | Happening::RetrySucceeded { .. })
}
