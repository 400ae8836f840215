//! The headline for a cluster with a working leader: what it is replicating, and what its clients know.

use super::network::is_cut;
use super::{Draft, is_leader_change, is_write};
use crate::explain::feed::sentence::say;
use crate::explain::feed::views::{EntryState, HeadlineKind};
use crate::play::journal::{
    CatchUp, CommitStatus, Count, Entry, Happening, KeyEvent, ServerState, UserAction,
};
use protocol::{Command, NodeId, RoleKind, Span};

/// How long an action or its result stays the title before a minority's election may replace it. Those never end, so they would
/// otherwise hide every result at once.
pub(super) const RESULT_STAYS_FOR: Span = Span::ms(1000);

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
        // A new leader matters more than the servers that catch up with it. A server that never left would hide the
        // last action's result, so it only gets the title for a snapshot, and not in place of a write.
        let has_written = self.newest(is_write).is_some();
        let is_minor = |what: &Happening| match what {
            Happening::CaughtUp { behind, .. } => {
                is_elected || behind.returned.is_none() && (has_written || behind.snapshot.is_none())
            }
            _ => false,
        };
        let result = self.news.iter().find(|event| is_news(&event.what) && !is_minor(&event.what));
        let event = blocked.copied().or(self.hopeless_election(result.copied())).or(result.copied());

        let pending = self.pending_entry(leader.id).filter(|entry| entry.content.command().is_some());
        let is_newer =
            |entry: &&Entry| event.is_none_or(|event| event.moment.position < entry.stored.position);

        // Each method below sets the title and returns true if it has something to report.
        if let Some(entry) = pending.filter(|entry| entry.term == leader.term()).filter(is_newer) {
            let holders = leader.copies(narrator.holders(entry));
            self.title(
                HeadlineKind::Request,
                say!("{leader} is replicating {entry}.", leader = leader.id, entry = narrator.chip(entry)),
            );
            self.state(say!(
                "{entry} is on {holders}.",
                entry = narrator.chip(entry),
                holders = holders.share()
            ));
            self.detail_in_general(say!(
                "{leader} can {commit} it once it knows that {needed} have it.",
                leader = leader.id,
                commit = narrator.commit(),
                needed = holders.needed()
            ));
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

    /// Returns the latest election of a server that can't reach a quorum, unless it would hide something newer that the
    /// user has done, or its `result`.
    fn hopeless_election(&self, result: Option<&KeyEvent>) -> Option<&'a KeyEvent> {
        let (election, node) = self.news.iter().find_map(|event| {
            let node = candidate_in(&event.what)?;
            let server = self.narrator.journal.server(node);
            let is_campaigning = server.is_running && server.role == Some(RoleKind::Seeking);
            (is_campaigning && self.lacks_quorum(server)).then_some((*event, node))
        })?;

        let is_cause = |action: &&KeyEvent| {
            is_cut(action)
                || action.what == Happening::Acted(UserAction::Fire(node))
                || self.returned_server() == Some(node)
        };
        let shown = result.or(self.last_action().filter(|action| !is_cause(action)));
        shown.is_none_or(|shown| election.moment.at > shown.moment.at + RESULT_STAYS_FOR).then_some(election)
    }

    /// Makes an event the title. Returns false if it doesn't deserve one.
    fn title_from_event(&mut self, leader: &ServerState, event: &KeyEvent) -> bool {
        let narrator = self.narrator;
        match &event.what {
            Happening::Committed { entry, quorum, on_disk, is_retry, is_inherited, .. } => {
                if !self.committed(HeadlineKind::Request, entry, None) {
                    return true;
                }

                let template = if narrator.spec.slots {
                    Some("{count} {were} enough to choose it for {subject}.")
                } else {
                    narrator.in_general("{count} {were} enough to commit it at {subject}.")
                };
                if let Some(template) = template
                    .filter(|_| !is_retry && !is_inherited && quorum.servers.difference(*on_disk).is_empty())
                {
                    self.add_quorum(template, *quorum, narrator.index(entry.index));
                    self.reported.push(event.id);
                }
                self.report(event, true);
                entry.content.command().into_iter().for_each(|command| self.add_acknowledgement(command));
            }
            Happening::CaughtUp { node, index, behind, how: CatchUp::Complete } => {
                self.title(HeadlineKind::Steady, say!("{node} has caught up.", node));
                if let Some((sender, _)) = behind.snapshot {
                    self.state(say!("It received {sender}'s snapshot.", sender));
                }
                self.state(say!("It has everything up to {index}.", index = narrator.index(*index)));
                self.add_leader(leader);
            }
            Happening::Campaigned { node, .. } | Happening::CannotWin { node, .. } => {
                self.cannot_win(narrator.journal.server(*node), leader);
            }
            Happening::Answered { command, outcome, .. }
            | Happening::RetrySucceeded { command, outcome, .. } => self.answer(event, command, outcome),
            Happening::FromEarlierTerm { node, entry, .. }
                if narrator.commit_status(entry) == CommitStatus::Open =>
            {
                self.title(
                    HeadlineKind::Request,
                    say!("{node} can't commit {entry} yet.", node, entry = narrator.chip(entry)),
                );
                self.state(say!(
                    "{entry} is from {term}, and {node} only counts the copies of entries from its own term.",
                    entry = narrator.chip(entry),
                    term = narrator.term(entry.term),
                    node
                ));
                self.add_leader(leader);
            }
            _ => return false,
        }
        true
    }

    /// Sets the title for an entry that has been committed or chosen, told apart from any `rival` on screen. Returns false
    /// if the title says instead that its command was refused.
    pub(super) fn committed(&mut self, kind: HeadlineKind, entry: &Entry, rival: Option<&Command>) -> bool {
        let narrator = self.narrator;
        let chip = match entry.write() {
            Some(write) if self.refusal(kind, write) => return false,
            Some(write) => narrator.chip_beside(write, narrator.state_of(entry), rival),
            None => narrator.chip(entry),
        };
        self.title(kind, say!("{entry} is {decided}.", entry = chip, decided = narrator.decided()));
        self.title_is_about(
            |what| matches!(what, Happening::Committed { entry: other, .. } if other == entry),
        );
        true
    }

    /// Adds the count that decided an entry, and the index or ballot that it was for, as `{count} {were}` and
    /// `{subject}`. The template has to call the count enough, because the headline stays on screen while the other
    /// servers get their copies.
    pub(super) fn add_quorum(&mut self, template: &'static str, quorum: Count, subject: String) {
        let verb = if quorum.servers.len() == 1 { "was" } else { "were" };
        self.state(say!(template, count = quorum.share(), were = verb, subject));
    }

    fn cannot_win(&mut self, server: &ServerState, leader: &ServerState) {
        let narrator = self.narrator;
        let template = if leader.reach.has(server.id) || !self.is_partitioned() {
            "{server} is trying to get elected."
        } else {
            "{server} is cut off, so it's trying to get elected."
        };
        self.title(HeadlineKind::Election, say!(template, server = server.id));
        self.title_is_about(|what| candidate_in(what) == Some(server.id));
        self.answer_partition();

        let template = narrator
            .in_general("It can't win, because it {reaches} only {count}.")
            .unwrap_or("It {reaches} only {count}.");
        self.state(say!(template, reaches = server.contact().verb(), count = server.reached().share()));
        if server.term() > leader.term() {
            self.state(say!("It's already in {term}.", term = narrator.term(server.term())));
        }
        self.add_leader(leader);
    }

    /// Makes a snapshot the title. Returns false unless taking one is the latest key event.
    fn snapshot(&mut self, leader: &ServerState) -> bool {
        let latest = self.latest.first().map(|event| &event.what);
        let Some(Happening::Acted(UserAction::Snapshot(node, index))) = latest else { return false };

        self.title(HeadlineKind::Steady, say!("{node} took a snapshot.", node));
        self.answer_action();
        self.state(say!(
            "It replaces {node}'s log up to {index}.",
            node,
            index = self.narrator.index(*index)
        ));
        self.add_leader(leader);
        true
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
        let chip = self.narrator.chip_beside(&operation.command, EntryState::Uncommitted, None);
        self.title(HeadlineKind::Request, say!("{client} has sent {op} and is waiting.", client, op = chip));

        if op.writes() {
            let quorum = self.narrator.quorum();
            self.detail_in_general(say!(
                "A write only succeeds once a {quorum} of the servers has stored it.",
                quorum
            ));
        }
        true
    }
}

/// Returns the server that started an election in an event.
pub(super) fn candidate_in(what: &Happening) -> Option<NodeId> {
    let (Happening::Campaigned { node, .. } | Happening::CannotWin { node, .. }) = what else { return None };
    Some(*node)
}
