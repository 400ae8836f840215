//! The headline's sentences about elections and their candidates.

use super::{Draft, is_leader_change};
use crate::explain::feed::account::holdup_sentence;
use crate::explain::feed::rows::names;
use crate::explain::feed::sentence::{Tense, say};
use crate::explain::feed::views::HeadlineKind;
use crate::play::journal::{Count, Happening, ServerState, Start, StepDown, Style};
use protocol::{NodeId, NodeSet, RoleKind, Term, Topic};

impl<'a> Draft<'a> {
    pub(super) fn no_leader(&mut self) {
        let narrator = self.narrator;
        let is_campaign = |what: &Happening| {
            matches!(
                what,
                Happening::Campaigned { .. } | Happening::SplitVote { .. } | Happening::Elected { .. }
            )
        };
        let campaign = self.latest.iter().map(|event| &event.what).find(|what| is_campaign(what));

        match (campaign, self.candidate()) {
            (Some(Happening::SplitVote { term, votes }), _) if self.is_still_split(*term, votes) => {
                self.title(
                    HeadlineKind::Election,
                    say!("The vote for {term} is split.", term = narrator.term(*term)),
                );
                let shares: Vec<String> = votes
                    .iter()
                    .map(|(node, count)| format!("{node} has {}", count.voters().len()))
                    .collect();
                let needed = votes.first().map_or_default(|(_, count)| count.needed());
                let template = narrator
                    .in_general("A candidate needs {needed} to vote for it, but {shares}.")
                    .unwrap_or("Of the votes so far, {shares}.");
                self.state(say!(template, needed, shares = crate::text::listed(&shares)));
                self.add_absent(None);
            }
            _ if narrator.style == Style::Syncs => self.syncing_election(campaign),
            (_, Some(candidate)) => self.campaign(candidate),
            (_, None) => {
                let leader = self.latest.iter().find_map(|event| match event.what {
                    Happening::Elected { node, .. } => Some(narrator.journal.server(node)),
                    _ => None,
                });
                match leader.filter(|leader| !leader.is_running) {
                    Some(leader) => {
                        let state = if leader.status.is_some() { "paused" } else { "down" };
                        self.title(
                            HeadlineKind::Election,
                            say!("The last leader, {leader}, is {state}.", leader = leader.id, state),
                        );
                        self.named = NodeSet::of([leader.id]);
                    }
                    None => self.title(HeadlineKind::Election, say!("There's no leader yet.")),
                }
                self.detail_in_general(say!("The servers are waiting for an election timer to expire."));
            }
        }
    }

    /// Describes an election in which the servers first agree on a leader, which then synchronizes them.
    fn syncing_election(&mut self, campaign: Option<&Happening>) {
        if let Some(Happening::Campaigned { node, term, .. }) = campaign
            && let server = self.narrator.journal.server(*node)
            && server.is_running
            && server.term() == *term
            && server.status.is_some_and(|status| status.leader == Some(*node))
        {
            let term = self.narrator.term(*term);
            self.title(HeadlineKind::Election, say!("{node} is establishing {term}.", node, term));
            self.detail_in_general(say!("It can't take writes until a majority has its history."));
        } else {
            self.title(HeadlineKind::Election, say!("The servers need to elect a leader."));
            self.detail_in_general(say!("The leader has to have the most up-to-date log in its majority."));
        }
        self.add_absent(None);
    }

    pub(super) fn campaign(&mut self, candidate: &ServerState) {
        let narrator = self.narrator;
        let start = self.latest.iter().find_map(|event| match event.what {
            Happening::Campaigned { node, start, .. } if node == candidate.id => Some(start),
            _ => None,
        });

        let template = match start {
            Some(Start::Poll) => "{candidate} is asking whether it could win.",
            Some(Start::Timeout) => "{candidate} timed out and is asking for {vote_noun}s.",
            _ => "{candidate} is asking for {vote_noun}s.",
        };
        let support = narrator.spec.support;
        self.title(HeadlineKind::Election, say!(template, candidate = candidate.id, vote_noun = support));

        let template = match narrator.style {
            _ if start == Some(Start::Poll) => "It only starts an election if {needed} would vote for it.",
            Style::Decree => "It needs {needed} before it can propose a value in {term}.",
            _ => "It needs {needed} to become the leader of {term}.",
        };
        self.detail_in_general(say!(
            template,
            needed = candidate.reached().needed(),
            term = narrator.term(candidate.term())
        ));

        self.add_split_vote(candidate);

        let denial = self.news.iter().find(|event| match event.what {
            Happening::Denied { candidate: node, term, .. } => {
                node == candidate.id && term >= candidate.term()
            }
            _ => false,
        });
        denial.into_iter().for_each(|event| self.report(event, false));
        self.add_absent(Some(candidate));
    }

    /// Returns the server with the highest term among those that are campaigning and reach a majority.
    pub(super) fn candidate(&self) -> Option<&'a ServerState> {
        self.with_role(RoleKind::Seeking).into_iter().find(|server| !self.lacks_quorum(server))
    }

    pub(super) fn add_candidate(&mut self) {
        match self.candidate() {
            _ if self.narrator.style == Style::Syncs => self.detail(say!("The majority needs a new leader.")),
            Some(candidate) if self.add_split_vote(candidate) => {}
            Some(candidate) => {
                let term = self.narrator.term(candidate.term());
                self.detail(say!(
                    "{candidate} is asking for {vote_noun}s in {term}.",
                    candidate = candidate.id,
                    vote_noun = self.narrator.spec.support,
                    term
                ));
            }
            None => self.detail_in_general(say!("The others are waiting for an election timer to expire.")),
        }
    }

    /// Says that the vote in a candidate's term is split. Returns false if it isn't.
    pub(super) fn add_split_vote(&mut self, candidate: &ServerState) -> bool {
        let votes = self.latest.iter().find_map(|event| match &event.what {
            Happening::SplitVote { term, votes } if *term == candidate.term() => Some(votes),
            _ => None,
        });
        let Some(votes) = votes.filter(|votes| self.is_still_split(candidate.term(), votes)) else {
            return false;
        };

        let rivals = names(NodeSet::of(votes.iter().map(|(node, _)| *node)));
        self.state(say!(
            "The vote for {term} is split between {rivals}.",
            term = self.narrator.term(candidate.term()),
            rivals
        ));
        true
    }

    /// Whether a split vote is still the latest election, and none of its candidates has since got a chance to win it.
    fn is_still_split(&self, term: Term, votes: &[(NodeId, Count)]) -> bool {
        let journal = self.narrator.journal;
        let voted = votes.iter().fold(NodeSet::default(), |all, (_, count)| all.union(count.servers));
        let can_win = |(node, count): &(NodeId, Count)| {
            let candidate = journal.server(*node);
            candidate.votes(count.servers.union(candidate.reach.difference(voted))).is_quorum()
        };
        journal.servers.iter().all(|server| server.term() <= term) && !votes.iter().any(can_win)
    }

    /// Says why servers have stopped hearing from each other, if the draft is about the elections that followed, and
    /// the picture doesn't show it.
    pub(super) fn add_silence(&mut self) {
        let is_about_leaders = matches!(
            self.kind,
            HeadlineKind::Election | HeadlineKind::SteppedDown | HeadlineKind::TwoLeaders
        ) || self.narrator.journal.stuck.is_some()
            || self.candidate().is_some()
            || self.subject.is_some_and(|event| is_leader_change(&event.what));
        let is_timeout = |what: &Happening| match what {
            Happening::Campaigned { start, .. } => matches!(start, Start::Timeout | Start::Poll),
            Happening::SteppedDown { reason, .. } => *reason == StepDown::NoQuorum,
            what => matches!(what, Happening::LostLeader { .. }),
        };
        let Some(event) = self.newest(is_timeout).filter(|_| is_about_leaders && !self.has_account) else {
            return;
        };

        let mut holdups = self.narrator.holdups_behind(event);
        holdups.retain(|holdup| !holdup.spell.fault.is_outage());
        self.add_early(holdup_sentence(&holdups, Tense::Past), true);
    }

    /// Explains the elections of a removed server, which otherwise look like a bug.
    pub(super) fn add_outsider(&mut self) {
        let narrator = self.narrator;
        // If the members can't make progress anyway, the removed server isn't the cause.
        if narrator.journal.is_stalled {
            return;
        }
        let Some(outsider) = narrator.journal.outsiders(&narrator.runner.checker).next() else { return };

        self.state(say!(
            "{outsider} never learned of its removal, so it keeps starting elections.",
            outsider = outsider.id
        ));
        if let Some(setting) = narrator.option_for(Topic::RemovedServer)
            && let Some(template) = narrator.in_general("With “{option}” on, a leader would ignore it.")
        {
            self.state(say!(template, option = setting.option));
        }
    }
}
