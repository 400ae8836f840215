//! The causes of elections and of changes of leader.

use super::Why;
use crate::explain::feed::Narrator;
use crate::explain::feed::rows::names;
use crate::explain::feed::sentence::say;
use crate::explain::feed::silence::Quiet;
use crate::play::action_text::timer_name;
use crate::play::journal::{Count, Happening, KeyEvent, RunPosition, Start, StepDown, Style, UserAction};
use protocol::{Firing, NodeId, NodeSet, Term, Topic, Verdict};
use sim::{MessageRow, What};
use std::cmp::Reverse;

impl<'a> Why<'a> {
    pub(super) fn campaign(&mut self, node: NodeId, start: Start) {
        match start {
            Start::Timeout | Start::Poll => self.timed_out(node),
            Start::Voted(votes) if votes.is_quorum() => self.won_the_vote(node, votes),
            Start::Voted(_) | Start::Backed | Start::Asked(_) | Start::Other => {
                self.rule = self.fired_rule(Verdict::Held).or(self.rule);
                self.arrival();
            }
        }
    }

    fn timed_out(&mut self, node: NodeId) {
        let Narrator { spec, session, .. } = self.narrator;
        let What::Timer(_, timer) = session.trace.records[self.event.moment.position as usize - 1].what
        else {
            return self.earlier(&|what| matches!(what, Happening::Acted(UserAction::Fire(..))));
        };
        self.add(self.event.moment, say!("{node}'s {timer} expired.", node, timer = timer_name(spec, timer)));

        if !spec.has_leader {
            self.silence();
            return self.add_found(self.campaigns(node).next().map(|(event, _)| event));
        }

        match self.narrator.quiet(self.event, node) {
            Quiet::Since(_) if self.is_silence_unseen() => self.silence(),
            Quiet::Since(event) => {
                self.add(event.moment, say!("{node} hasn't heard from a leader since then.", node));
                self.add_event(event);
            }
            Quiet::Heard(moment, row) if self.was_outdated(row, moment) => {
                self.add(
                    moment,
                    say!(
                        "{node} rejected {leader} as its leader, because it was already past {term}.",
                        node,
                        leader = NodeId(row.from + 1),
                        term = self.narrator.term(row.term)
                    ),
                );
            }
            Quiet::Heard(moment, row) => {
                let leader = NodeId(row.from + 1);
                self.leader_faults(node, leader);
                self.add(moment, say!("{node} last heard from a leader, {leader}.", node, leader));
            }
            Quiet::Always => {
                let start = RunPosition { position: 1, ..RunPosition::default() };
                self.add(start, say!("{node} hasn't heard from a leader since the cluster started.", node));
            }
        }
    }

    /// Whether a message was answered with a newer term when it arrived. Such a message doesn't reset any timer.
    fn was_outdated(&self, row: &MessageRow, arrival: RunPosition) -> bool {
        let mut since = self.messages().take_while(|reply| reply.sent_in + 1 >= arrival.position);
        since.any(|reply| reply.sent_in + 1 == arrival.position && reply.refusal && reply.term > row.term)
    }

    /// Explains why the servers agreed on a leader, with the comparisons that decided their votes.
    fn won_the_vote(&mut self, node: NodeId, votes: Count) {
        self.add(
            self.event.moment,
            say!(
                "{node} counted the votes of {voters}, and {votes} is a majority.",
                node,
                voters = votes.voters().listed(),
                votes
            ),
        );

        let is_own_election = |event: &&KeyEvent| matches!(event.what, Happening::Campaigned { node: other, .. } if other == node);
        let start = self.history().find(is_own_election).map_or(0, |event| event.moment.position);
        let others = votes.voters().without(node);
        let mut changes: Vec<_> =
            others.iter().filter_map(|voter| self.decisive_change(voter, node, start)).collect();

        // There may not be room for every voter, and an id only breaks ties.
        protocol::sort_by_key(&mut changes, |(event, (_, firing))| {
            (tied_with(firing).is_some(), Reverse(*event))
        });
        changes.into_iter().for_each(|(event, fired)| self.add_firing(event, fired));
    }

    /// Returns the change of vote that best explains why a voter backs the winner. If its last changes only broke ties,
    /// that is an earlier one in which a better log made it give up on another candidate.
    fn decisive_change(&self, voter: NodeId, winner: NodeId, start: u32) -> Option<(u32, (NodeId, Firing))> {
        let Narrator { spec, session, .. } = self.narrator;
        let events = (start..self.event.moment.position).rev();
        let firings =
            events.flat_map(|event| session.trace.firings_of(event).map(move |fired| (event, fired)));
        let mut changes = firings.filter(|(_, (node, firing))| {
            *node == voter && firing.verdict == Verdict::Held && spec.is_about(firing.rule, Topic::BetterVote)
        });

        let last = changes.find(|(_, (_, firing))| firing.field("candidate") == Some(winner))?;
        let mut change = last;
        while let Some(previous) = tied_with(&change.1.1) {
            // A voter starts with its own vote, so any change before that belongs to an earlier election.
            let earlier = (previous != voter).then(|| changes.next()).flatten();
            match earlier.filter(|(_, (_, firing))| firing.field("candidate") == Some(previous)) {
                Some(earlier) => change = earlier,
                None => return Some(last),
            }
        }
        Some(change)
    }

    pub(super) fn split_vote(&mut self, term: Term, votes: &[(NodeId, Count)]) {
        for (candidate, count) in votes {
            let started = self.history().find(|event| {
                matches!(event.what, Happening::Campaigned { node, term: own, .. } if (node, own) == (*candidate, term))
            });

            let others = count.voters().without(*candidate);
            let template = if others.is_empty() {
                "{candidate} started an election, but no other server voted for it."
            } else {
                "{candidate} started an election and got {support}, from itself and from {others}."
            };
            let support = count.support(self.narrator.spec.support);
            self.add(
                started.unwrap_or(self.event).moment,
                say!(template, candidate, support, others = names(others)),
            );
        }

        for (candidate, count) in votes {
            self.outages(NodeSet::of([*candidate]), count.members.counted().difference(count.servers));
        }
    }

    pub(super) fn elected(&mut self, node: NodeId, term: Term, votes: Count) {
        let narrator = self.narrator;
        if narrator.style == Style::Syncs {
            self.usual_rule();
        } else {
            let template = match votes.voters() {
                voters if voters.is_empty() => "{node} counted {votes}, which isn't a {quorum}.",
                _ if !votes.is_quorum() => "{node} only counted {voters}, and {votes} isn't a {quorum}.",
                _ if votes.members.is_joint() => {
                    "{node} counted the {vote_noun}s of {voters}. That's {votes}, a majority of each."
                }
                voters if voters == NodeSet::of([node]) => {
                    "{node} counted its own {vote_noun}, and {votes} is a {quorum}."
                }
                _ => "{node} counted the {vote_noun}s of {voters}, and {votes} is a {quorum}.",
            };
            let voters = votes.voters().listed();
            self.add(
                self.event.moment,
                say!(
                    template,
                    node,
                    voters,
                    votes,
                    quorum = narrator.quorum(),
                    vote_noun = narrator.spec.support
                ),
            );
        }

        let campaign = self.campaign_in(node, term);
        self.add_found(campaign);

        let previous = self.history().find_map(|event| match event.what {
            Happening::Elected { node, .. } => Some(node),
            _ => None,
        });
        if let Some(previous) = previous.filter(|_| narrator.spec.has_leader) {
            // Only the faults from before the election can have led to it.
            let election = self.event;
            self.event = campaign.unwrap_or(election);
            self.leader_faults(node, previous);
            self.event = election;
        }
    }

    /// Explains why a follower left its leader: it either refused the leader's message, or lost contact.
    pub(super) fn lost_leader(&mut self) {
        if self.usual_rule() {
            self.silence();
        } else {
            self.rule = self.fired_rule(Verdict::Refused);
        }
    }

    /// Explains a step-down that a removed server caused (Raft §6).
    pub(super) fn deposed_by(&mut self, outsider: NodeId, term: Term) {
        let changes = self.history().filter_map(|event| match &event.what {
            Happening::Committed { entry, .. } => Some((event, entry.content.members()?)),
            _ => None,
        });
        if let Some((removal, _)) = changes.take_while(|(_, members)| !members.all().has(outsider)).last() {
            self.add(
                removal.moment,
                say!("{outsider} is no longer a member, but it never learned of its removal.", outsider),
            );
        }
        self.add_found(self.campaign_in(outsider, term));
        self.arrival();

        self.remedy = self.narrator.option_for(Topic::RemovedServer);
        self.note_in_general(
            "Shut a removed server down, or have the members ignore candidates while they have a leader.",
        );
    }

    pub(super) fn step_down(&mut self, node: NodeId, own: Term, reason: StepDown) {
        let StepDown::NewerTerm(newer, sender) = reason else {
            self.rule = self.fired_rule(Verdict::Held).or(self.rule);
            return self.silence();
        };
        if self.narrator.message(self.event).is_some_and(|row| row.term == newer) {
            self.arrival();
        }

        self.newer_term(node, own, newer, sender);
    }

    /// Explains where a term that is newer than a server's own came from, and how it got through.
    fn newer_term(&mut self, server: NodeId, own: Term, newer: Term, sender: NodeId) {
        let election = self.history().find_map(|event| match event.what {
            Happening::Elected { node, term, .. } if term == newer => Some((event, node)),
            _ => None,
        });
        // Several candidates can share a term, so the sender's own campaign comes first.
        let servers = self.narrator.journal.servers.iter().map(|other| other.id);
        let mut campaigns = [sender]
            .into_iter()
            .chain(servers)
            .filter_map(|node| Some((self.campaign_in(node, newer)?, node)));
        let Some((origin, owner)) = election.or_else(|| campaigns.next()) else { return };

        // A ballot is explained by its owner's campaign, but a term may have grown while its candidate was cut off.
        let is_disruption = election.is_none() && newer.owner().is_none();
        let mut attempts =
            self.campaigns(owner).filter(|(_, term)| own < *term && *term <= newer).map(|(event, _)| event);
        let outcast = attempts.find(|event| {
            is_disruption && matches!(event.what, Happening::CannotWin { is_new_term: true, .. })
        });

        let cause = outcast.unwrap_or(origin);
        self.add_event(cause);
        self.reconnection(NodeSet::of([server, sender, owner]), cause);

        self.remedy = outcast.and_then(|_| self.narrator.option_for(Topic::Poll));
        if self.remedy.is_some() {
            self.note_in_general("With pre-vote, a server that times out first asks whether it could win.");
        }
    }
}

/// Returns the candidate that lost a voter only because of its id.
fn tied_with(change: &Firing) -> Option<NodeId> {
    change.field("previous")
}
