//! The headline for a partition that no change of leader tells the story of: the split itself, a write to its
//! minority, and its healing.

use super::Draft;
use super::progress::candidate_in;
use crate::explain::feed::sentence::{Phrase, say};
use crate::explain::feed::views::{EntryState, HeadlineKind};
use crate::play::account::{Account, Reason};
use crate::play::journal::{Happening, KeyEvent, RunPosition, ServerState, Style, UserAction};
use crate::play::partition::is_partitioned;
use protocol::{Awaited, Command, NodeId, NodeSet};

/// What a server without a quorum did with a client's write.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Handling {
    Proposed,
    TurnedAway,
}

impl<'a> Draft<'a> {
    /// Returns the write that the last action submitted.
    pub(super) fn submitted_write(&self) -> Option<&'a Command> {
        Some(self.submitted_in(self.last_action()?)?.0)
    }

    /// Whether the cut links form a partition. Otherwise a server may well follow a leader without reaching a quorum
    /// itself, so it isn't called cut off.
    pub(super) fn is_partitioned(&self) -> bool {
        is_partitioned(&*self.narrator.runner.cluster)
    }

    /// Notes that the draft describes the last action, if that has partitioned the network.
    pub(super) fn answer_partition(&mut self) {
        if self.last_action().is_some_and(is_cut) && self.is_partitioned() {
            self.answer_action();
        }
    }

    /// Makes the servers that the last action has cut off the title. Returns false if there are none.
    fn split(&mut self, leader: Option<&ServerState>) -> bool {
        let journal = self.narrator.journal;
        let has_cut = self.last_action().is_some_and(is_cut) && self.is_partitioned();
        let stranded = journal.servers.iter().filter(|server| server.is_running && self.lacks_quorum(server));
        // A server on the leader's side only lacks a quorum if it hasn't learned of a membership change.
        let with_leader = leader.map_or_default(|leader| leader.reach);
        let stranded = NodeSet::of(stranded.map(|server| server.id)).difference(with_leader);
        if !has_cut || stranded.is_empty() || journal.is_stalled {
            return false;
        }

        let kind = if self.has_quorum() { HeadlineKind::Steady } else { HeadlineKind::NoQuorum };
        self.cut_off(kind, stranded);
        true
    }

    /// Makes the links that the last action has restored the title. Returns false if it didn't restore any.
    fn healed(&mut self) -> bool {
        let is_whole = self.narrator.runner.cluster.cuts().is_empty();
        let template =
            match self.last_action().map(|event| &event.what) {
                Some(Happening::Acted(
                    UserAction::Heal | UserAction::Restore(..) | UserAction::Partition(_),
                )) if is_whole => "The network has healed.",
                Some(Happening::Acted(UserAction::Restore(..))) => "A link works again.",
                _ => return false,
            };
        self.title(HeadlineKind::Steady, say!(template));
        self.answer_action();
        true
    }

    /// Makes the last action the title if it was a fault or a repair. `leader` must reach a quorum. Returns false for
    /// any other action.
    pub(super) fn fault_or_repair(&mut self, leader: Option<&ServerState>) -> bool {
        self.split(leader) || self.healed() || self.fault(HeadlineKind::Steady, leader) || self.returned()
    }

    /// Returns what a server did with a write while its client waited. It's `None` if the server only passed the client
    /// on, or if the run doesn't show that the write arrived.
    pub(super) fn handling(&self, server: NodeId, write: &Command) -> Option<Handling> {
        let session = self.narrator.session;
        let operation = self.operation_of(write)?;
        // A headline stays the same between key events, so a write that is still waiting is followed to the latest.
        let position = operation.ended_in.map_or(self.latest.first()?.moment.position, |event| event + 1);
        let until = RunPosition { position, at: session.trace.records[position as usize - 1].at };

        let attempts = Account::of_attempts(session, operation, until).flatten();
        attempts.filter(|attempt| attempt.server == server).find_map(|attempt| {
            match (attempt.wait, attempt.refusal) {
                (Some(wait), _) => {
                    let is_own = wait.node == server && !matches!(wait.what, Awaited::Leader(_));
                    (is_own && !attempt.holdups.is_empty()).then_some(Handling::Proposed)
                }
                (None, refusal) => (refusal?.reason != Reason::Redirect).then_some(Handling::TurnedAway),
            }
        })
    }

    /// Makes the last action the title if it sent a write to a server that can't reach a quorum, which has proposed it or
    /// turned it away, and the client has given up. Returns false otherwise.
    pub(super) fn stranded_write(&mut self) -> bool {
        let narrator = self.narrator;
        let Some((write, to)) = self.last_action().and_then(|action| self.submitted_in(action)) else {
            return false;
        };

        // A client that reaches the other side may have got its write through there.
        let server = narrator.journal.server(to);
        let is_stranded = server.is_running && self.lacks_quorum(server) && !self.is_committed(write);
        let ending = self.newest(|what| matches!(what, Happening::Answered { .. }));
        let Some(ending) = ending.filter(|ending| narrator.command_of(ending) == Some(write)) else {
            return false;
        };
        if !is_stranded || !self.is_in_doubt(write) || self.is_outranked(ending) {
            return false;
        }
        if self.handling(to, write) != Some(Handling::Proposed) {
            return self.turned_away(ending, write);
        }

        // Paxos goes on to name the value that is chosen.
        let chosen = self.last_write().filter(|_| narrator.style == Style::Decree);
        let chip = narrator.chip_beside(write, EntryState::Uncommitted, chosen.map(|chosen| chosen.write));
        self.no_quorum_for(HeadlineKind::Request, to, &chip);
        self.add_reach(server);
        self.state(say!("{client} gave up, and doesn't know the outcome.", client = write.client()));
        true
    }

    /// Sets the title for a write that a server has proposed, but can't get to a quorum.
    pub(super) fn no_quorum_for(&mut self, kind: HeadlineKind, server: NodeId, write: &Phrase) {
        self.title(
            kind,
            say!(
                "{server} can't get a {quorum} for {write}.",
                server,
                quorum = self.narrator.quorum(),
                write = *write
            ),
        );

        // A proposer's ballots are for the write, but the elections of a leader that has stepped down aren't.
        let is_proposer = self.narrator.style == Style::Decree;
        self.title_is_about(|what| {
            matches!(what, Happening::CannotCommit { node, .. } if *node == server)
                || is_proposer && candidate_in(what) == Some(server)
        });
    }
}

pub(super) fn is_cut(event: &KeyEvent) -> bool {
    matches!(event.what, Happening::Acted(UserAction::Partition(_) | UserAction::Cut { .. }))
}
