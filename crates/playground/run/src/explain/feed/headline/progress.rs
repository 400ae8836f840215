//! The headline for a cluster with a working leader: what it is replicating, and what its clients know.

use super::{Draft, is_leader_change, is_write};
use crate::explain::feed::sentence::Chip;
use crate::explain::feed::views::{EntryState, HeadlineKind};
use crate::play::journal::{
    CatchUp, CommitStatus, Count, Entry, Happening, KeyEvent, ServerState, UserAction,
};
use protocol::{Command, Content, Span};
use sim::{Operation, Outcome};

/// How long a result stays the title before a minority's election may replace it. Those never end, so they would
/// otherwise hide every result at once.
const RESULT_STAYS_FOR: Span = Span::ms(1000);

impl<'a> Draft<'a> {
    /// Describes a cluster with one leader that can reach a majority.
    pub(super) fn working_leader(&mut self, leader: &ServerState) {
        let narrator = self.narrator;
        let is_news = |what: &Happening| {
            is_write(what)
                || matches!(
                    what,
                    Happening::Elected { .. }
                        | Happening::CaughtUp { .. }
                        | Happening::Answered { .. }
                        | Happening::RetrySucceeded { .. }
                )
        };

        let is_elected = self.newest(is_leader_change).is_some();
        let blocked = self.news.iter().find(|event| match &event.what {
            Happening::FromEarlierTerm { entry, .. } => narrator.commit_status(entry) == CommitStatus::Open,
            _ => false,
        });
        // A new leader matters more than the servers that catch up with it.
        let is_minor = |what: &Happening| is_elected && matches!(what, Happening::CaughtUp { .. });
        let result = self.news.iter().find(|event| is_news(&event.what) && !is_minor(&event.what));
        let attempt = self.newest(|what| matches!(what, Happening::CannotWin { .. })).filter(|attempt| {
            result.is_none_or(|result| attempt.moment.at > result.moment.at + RESULT_STAYS_FOR)
        });
        let event = blocked.copied().or(attempt).or(result.copied());

        let pending = self.pending_entry(leader.id).filter(|entry| entry.content.command().is_some());
        let is_newer =
            |entry: &&Entry| event.is_none_or(|event| event.moment.position < entry.stored.position);

        // Each method below sets the title and returns true if it has something to report.
        if let Some(entry) = pending.filter(|entry| entry.term == leader.term()).filter(is_newer) {
            let holders = leader.copies(narrator.journal.holders(entry));
            self.title(
                HeadlineKind::Request,
                "{0} is replicating {1}.",
                &[&leader.id, &narrator.chip(entry)],
            );
            self.state("{0} is on {1}.", &[&narrator.chip(entry), &holders.share()]);
            self.detail_in_general(
                "{0} can {1} it once it knows that {2} have it.",
                &[&leader.id, &narrator.commit(), &holders.needed()],
            );
        } else if !self.lagging(leader)
            && !self.stranded_write()
            && !event.is_some_and(|event| self.title_from_event(leader, event))
            && !self.request()
            && !self.snapshot(leader)
        {
            self.leadership(leader);
        }

        if self.kind != HeadlineKind::Election {
            self.add_absent(Some(leader));
        }
    }

    /// Makes an event the title. Returns false if it doesn't deserve one.
    fn title_from_event(&mut self, leader: &ServerState, event: &KeyEvent) -> bool {
        let narrator = self.narrator;
        match &event.what {
            Happening::Committed { entry, quorum, on_disk, is_retry, is_inherited, .. } => {
                self.committed(HeadlineKind::Request, entry);

                let template = if narrator.spec.slots {
                    Some("{0} {1} enough to choose it for {2}.")
                } else {
                    narrator.in_general("{0} {1} enough to commit it at {2}.")
                };
                if let Some(template) = template
                    .filter(|_| !is_retry && !is_inherited && quorum.servers.less(*on_disk).is_empty())
                {
                    self.add_quorum(template, *quorum, narrator.index(entry.index));
                    self.reported.push(event.id);
                }
                self.report(event, true);
                self.add_acknowledgement(entry);
            }
            Happening::CaughtUp { node, index, behind, how: CatchUp::Complete } => {
                self.title(HeadlineKind::Steady, "{0} has caught up.", &[node]);
                if let Some((sender, _)) = behind.snapshot {
                    self.state("It received {0}'s snapshot.", &[&sender]);
                }
                self.state("It has everything up to {0}.", &[&narrator.index(*index)]);
                self.add_leader(leader);
            }
            Happening::CannotWin { node, .. } if self.lacks_quorum(narrator.journal.server(*node)) => {
                self.cannot_win(narrator.journal.server(*node), leader);
            }
            Happening::Answered { command, outcome, .. }
            | Happening::RetrySucceeded { command, outcome, .. } => {
                self.title(HeadlineKind::Request, answer_title(outcome), &[&command.client()]);
                self.report(event, true);
            }
            Happening::FromEarlierTerm { node, entry, .. }
                if narrator.commit_status(entry) == CommitStatus::Open =>
            {
                self.title(
                    HeadlineKind::Request,
                    "{0} can't commit {1} yet.",
                    &[node, &narrator.chip(entry)],
                );
                self.state(
                    "{0} is from {1}, and {2} only counts the copies of entries from its own term.",
                    &[&narrator.chip(entry), &narrator.term(entry.term), node],
                );
                self.add_leader(leader);
            }
            _ => return false,
        }
        true
    }

    /// Sets the title for an entry that has been committed or chosen.
    pub(super) fn committed(&mut self, kind: HeadlineKind, entry: &Entry) {
        self.title(kind, "{0} is {1}.", &[&self.narrator.chip(entry), &self.narrator.decided()]);
    }

    /// Adds the count that decided an entry, and the index or ballot that it was for. The template has to call the count
    /// enough, because the headline stays on screen while the other servers get their copies.
    pub(super) fn add_quorum(&mut self, template: &'static str, quorum: Count, subject: String) {
        let verb = if quorum.servers.len() == 1 { "was" } else { "were" };
        self.state(template, &[&quorum.share(), &verb, &subject]);
    }

    fn cannot_win(&mut self, server: &ServerState, leader: &ServerState) {
        let narrator = self.narrator;
        let template =
            narrator.in_general("{0} is trying again, but can't win.").unwrap_or("{0} is trying to win.");
        self.title(HeadlineKind::Election, template, &[&server.id]);

        let template = if server.term() > leader.term() {
            "It {2} only {0}, and it's already in {1}."
        } else {
            "It {2} only {0}."
        };
        self.state(
            template,
            &[&server.reached().share(), &narrator.term(server.term()), &server.contact().verb()],
        );
        self.add_leader(leader);
    }

    /// Makes a snapshot the title. Returns false unless taking one is the latest key event.
    fn snapshot(&mut self, leader: &ServerState) -> bool {
        let latest = self.latest.first().map(|event| &event.what);
        let Some(Happening::Acted(UserAction::Snapshot(node, index))) = latest else { return false };

        self.title(HeadlineKind::Steady, "{0} took a snapshot.", &[node]);
        self.state("It replaces {0}'s log up to {1}.", &[node, &self.narrator.index(*index)]);
        self.add_leader(leader);
        true
    }

    /// Returns what a command's client knows about its outcome.
    pub(super) fn outcome_of(&self, command: &Command) -> Option<&'a Outcome> {
        Some(&self.operation_of(command)?.outcome)
    }

    pub(super) fn operation_of(&self, command: &Command) -> Option<&'a Operation> {
        let client = self.narrator.runner.cluster.clients().get(command.client().slot())?;
        client.operations.get((command.seq() as usize).checked_sub(1)?)
    }

    /// Says whether the client that sent an entry's command knows that it succeeded.
    fn add_acknowledgement(&mut self, entry: &Entry) {
        let Some(command) = entry.content.command() else { return };
        match self.outcome_of(command) {
            Some(Outcome::Done(_)) => self.detail("{0} has its reply.", &[&command.client()]),
            Some(Outcome::Pending) => self.detail("{0} doesn't know yet.", &[&command.client()]),
            Some(Outcome::Unknown) => self.detail("{0} gave up, so it doesn't know.", &[&command.client()]),
            _ => {}
        }
    }

    /// Makes the request that was just submitted the title. Returns false if there is none in progress.
    pub(super) fn request(&mut self) -> bool {
        let action = self.last_action().map(|event| &event.what);
        let Some(Happening::Acted(UserAction::Submit { client, .. })) = action else { return false };
        let operation = self.narrator.runner.cluster.clients()[client.slot()].busy_with();
        let Some(operation) = operation.filter(|_| self.newest(is_leader_change).is_none()) else {
            return false;
        };

        let op = operation.command.op();
        let chip = Chip(&Content::Command(operation.command.clone()), EntryState::Uncommitted);
        self.title(HeadlineKind::Request, "{0} has sent {1} and is waiting.", &[client, &chip]);

        if op.writes() {
            let quorum = self.narrator.quorum();
            self.detail_in_general(
                "A write only succeeds once a {0} of the servers has stored it.",
                &[&quorum],
            );
        }
        true
    }
}

/// Returns the title for an operation's outcome. Its placeholder is the client.
fn answer_title(outcome: &Outcome) -> &'static str {
    match outcome {
        Outcome::Done(_) => "{0} has its answer.",
        Outcome::Failed => "{0}'s request failed.",
        Outcome::Unknown | Outcome::Pending => "{0} doesn't know the outcome.",
    }
}
