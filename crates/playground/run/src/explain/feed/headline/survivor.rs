//! Says which of two competing writes survived, and why.
//!
//! The loser is either a write that a server stored and has now discarded, or one that the minority of a
//! partition couldn't take at all. If the loser's client retries, the write can still be committed later, and
//! then the headline says that too.

use super::Draft;
use super::network::{Handling, is_cut};
use crate::explain::feed::sentence::Chip;
use crate::explain::feed::views::{EntryState, HeadlineKind};
use crate::play::journal::{CommitStatus, Discard, Entry, Happening, KeyEvent, StepDown, UserAction};
use protocol::{Command, Content, NodeId, Op};
use sim::Outcome;

/// A committed write.
#[derive(Clone, Copy)]
struct Commit<'a> {
    event: &'a KeyEvent,
    entry: &'a Entry,
    op: &'a Op,
    is_inherited: bool,
}

impl<'a> Commit<'a> {
    fn of(event: &'a KeyEvent) -> Option<Commit<'a>> {
        let Happening::Committed { entry, is_inherited, .. } = &event.what else { return None };
        Some(Commit { event, entry, op: entry.write()?.op(), is_inherited: *is_inherited })
    }
}

impl<'a> Draft<'a> {
    /// Returns the latest committed writes, newest first.
    fn commits(&self) -> impl Iterator<Item = Commit<'a>> + use<'a> {
        self.latest.iter().copied().filter_map(Commit::of)
    }

    fn commit_of(&self, request: &Command) -> Option<Commit<'a>> {
        self.commits().find(|commit| commit.entry.is_for(request))
    }

    pub(super) fn is_committed(&self, request: &Command) -> bool {
        self.commit_of(request).is_some()
    }

    /// Returns the newest matching commit of another write, preferably one to the same key.
    fn rival(&self, loser: &Command, is_wanted: &dyn Fn(&Commit<'a>) -> bool) -> Option<Commit<'a>> {
        let rivals = || self.commits().filter(|commit| !commit.entry.is_for(loser) && is_wanted(commit));
        rivals().find(|rival| rival.op.key() == loser.op().key()).or_else(|| rivals().next())
    }

    /// Compares a discarded write with the one that was committed instead. Returns false if there is none.
    pub(super) fn discarded_write(&mut self, discard: &Discard) -> bool {
        let narrator = self.narrator;
        let Discard { entry, spread, writes, .. } = discard;
        let Some(loser) = entry.write().filter(|_| narrator.commit_status(entry) == CommitStatus::Conflicts)
        else {
            return false;
        };

        let lost = Chip(&entry.content, EntryState::Discarded);
        let winner = self.rival(loser, &|commit| commit.entry.index >= entry.index);
        let is_gone = narrator.journal.holders(entry).is_empty();

        match (winner, self.commit_of(loser)) {
            (_, Some(retry)) => self.retried(HeadlineKind::Truncated, winner, retry),
            (Some(winner), None) => {
                let template = match (*writes > 1, is_gone) {
                    (false, true) => "{0} survived. {1} was discarded.",
                    (false, false) => "{0} survived. {1} is being discarded.",
                    (true, true) => "{0} survived. {1} and {2} more were discarded.",
                    (true, false) => "{0} survived. {1} and {2} more are being discarded.",
                };
                self.title(
                    HeadlineKind::Truncated,
                    template,
                    &[&narrator.chip(winner.entry), &lost, &(writes - 1)],
                );
            }
            (None, None) => return false,
        }
        winner.into_iter().for_each(|winner| self.add_winner(winner));

        let template = match (self.commit_of(loser).is_some(), spread.is_quorum()) {
            (true, false) => "The first {0} reached only {1} and was discarded.",
            (true, true) => "The first {0} reached {1}, but was never {2}.",
            (false, false) => "{0} reached only {1}.",
            (false, true) => "{0} reached {1}, but was never {2}.",
        };
        self.state(template, &[&lost, spread, &narrator.decided()]);

        self.add_holders(entry);
        self.add_client(loser);
        self.shorten_step_down(entry.author);
        true
    }

    /// After a partition has healed, compares a write that its minority couldn't commit with one that its
    /// majority did. Returns false if the last action wasn't such a heal.
    pub(super) fn write_left_behind(&mut self) -> bool {
        let narrator = self.narrator;
        let Some((partition, heal)) = self.healed_partition() else { return false };

        let mut submitted = partition.iter().filter_map(|event| self.submitted_in(event));
        let is_left_behind = |(write, to): &(&Command, NodeId)| {
            self.commit_of(write).is_none_or(|commit| commit.event.id > heal.id)
                && partition.iter().any(|event| is_stranded(&event.what, *to))
        };
        let Some((loser, server)) = submitted.find(is_left_behind) else { return false };

        let during = |commit: &Commit<'_>| partition.iter().any(|event| event.id == commit.event.id);
        let Some(winner) = self.rival(loser, &during) else { return false };

        // A write that is still in a log is either about to be committed or about to be discarded.
        let retry = self.commit_of(loser);
        if narrator.spec.has_leader && retry.is_none() && narrator.journal.is_in_a_log(loser) {
            return false;
        }

        match retry {
            Some(retry) => self.retried(HeadlineKind::Request, Some(winner), retry),
            None => {
                let was_partition = narrator.session.was_partitioned_before(heal.moment.position);
                let template = if was_partition { "{0} survived the partition." } else { "{0} survived." };
                self.title(HeadlineKind::Request, template, &[&narrator.chip(winner.entry)]);
            }
        }
        self.add_winner(winner);

        if let Some(handling) = self.handling(server, loser) {
            let template = match handling {
                Handling::Proposed => "{0} couldn't get a {2} for {1}.",
                Handling::TurnedAway => "{0} turned {1} away.",
            };
            let state = if retry.is_some() { EntryState::Committed } else { EntryState::Uncommitted };
            self.state(
                template,
                &[&server, &Chip(&Content::Command(loser.clone()), state), &narrator.quorum()],
            );
        }

        self.add_client(loser);
        true
    }

    /// If the last action ended a partition, returns the key events during it, newest first, and that action.
    pub(super) fn healed_partition(&self) -> Option<(&'a [&'a KeyEvent], &'a KeyEvent)> {
        let is_heal = |event: &KeyEvent| {
            matches!(event.what, Happening::Acted(UserAction::Heal | UserAction::Restore(..)))
        };

        let (heal, earlier) =
            self.latest[self.news.len()..].split_first().filter(|(last, _)| is_heal(last))?;
        let start = earlier.iter().position(|event| is_cut(event))?;
        Some((&earlier[..start], heal))
    }

    /// Returns the write that an event has submitted, and the server that it was sent to.
    pub(super) fn submitted_in(&self, event: &'a KeyEvent) -> Option<(&'a Command, NodeId)> {
        let Happening::Acted(UserAction::Submit { to: Some(to), .. }) = event.what else { return None };
        Some((self.narrator.command_of(event).filter(|command| command.op().writes())?, to))
    }

    /// Sets the title for a loser whose client has since got it committed.
    fn retried(&mut self, kind: HeadlineKind, winner: Option<Commit<'_>>, retry: Commit<'_>) {
        let narrator = self.narrator;
        let Some(write) = retry.entry.write() else { return };
        // The network or a server may have kept the first request, without the client sending another.
        let is_retry = self.operation_of(write).is_some_and(|operation| operation.tries > 1);
        let whose = format!("{}'s{}", write.client(), if is_retry { " retry of" } else { "" });
        let chip = narrator.chip(retry.entry);
        self.reported.push(retry.event.id);

        let Some(winner) = winner else {
            return self.title(kind, "{0} {1} is {2}.", &[&whose, &chip, &narrator.decided()]);
        };

        let overwrites = matches!(retry.op, Op::Set { .. })
            && retry.op.key() == winner.op.key()
            && retry.entry.index > winner.entry.index;
        let template = if overwrites {
            "{0} survived, but {1} {2} overwrote it."
        } else {
            "{0} survived, and so did {1} {2}."
        };
        self.title(kind, template, &[&narrator.chip(winner.entry), &whose, &chip]);
    }

    /// Gives the winner's quorum as a fact and not as the reason, because a majority alone doesn't commit an entry. It
    /// has no count, because the loser's servers have their copies by now.
    fn add_winner(&mut self, winner: Commit<'_>) {
        let narrator = self.narrator;
        let template = if winner.is_inherited {
            "{0} was {1} along with an entry from a later term."
        } else {
            narrator.in_general("{0} reached a {2} and was {1}.").unwrap_or("{0} was {1}.")
        };
        self.state(template, &[&narrator.chip(winner.entry), &narrator.decided(), &narrator.quorum()]);
    }

    /// Says what the loser's client knows.
    pub(super) fn add_client(&mut self, loser: &Command) {
        match self.outcome_of(loser) {
            _ if self.commit_of(loser).is_some() => {}
            Some(Outcome::Done(_)) => {
                self.state("{0} was told that its write had succeeded.", &[&loser.client()])
            }
            Some(Outcome::Unknown) => self.detail("{0} doesn't know the outcome.", &[&loser.client()]),
            Some(Outcome::Failed) => self.detail("{0}'s request failed.", &[&loser.client()]),
            _ => {}
        }
    }

    /// Reports that the loser's leader has stepped down in a few words, to leave room for the writes.
    fn shorten_step_down(&mut self, leader: NodeId) {
        if let Some(event) = self.newest(super::is_leader_change)
            && matches!(event.what, Happening::SteppedDown { node, .. } if node == leader)
        {
            self.reported.push(event.id);
            self.state("{0} stepped down.", &[&leader]);
        }
    }
}

/// Whether an event shows that a server couldn't reach a quorum.
fn is_stranded(what: &Happening, server: NodeId) -> bool {
    match what {
        Happening::CannotWin { node, .. }
        | Happening::CannotCommit { node, .. }
        | Happening::SteppedDown { node, reason: StepDown::NoQuorum, .. } => *node == server,
        _ => false,
    }
}
