//! Follows the servers' roles, to report elections and changes of leader.

use super::event::{Happening, Mandate, Start, StepDown};
use super::{Context, Journal, ServerState, Style, server_of};
use crate::play::cluster::Server;
use check::Checker;
use protocol::{Denial, Fact, Family, NodeId, NodeSet, RoleKind, Term, Topic, Verdict};
use sim::Addr;

/// The votes cast in the newest term.
#[derive(Clone, Debug, Default)]
pub(super) struct Election {
    term: Term,
    /// Each candidate and its voters.
    votes: Vec<(NodeId, NodeSet)>,
    /// The number of votes when a split vote was last reported, or 0 if none was.
    reported: usize,
    /// True once a candidate has won. Its votes may no longer be a majority after a membership change.
    is_won: bool,
}

impl Election {
    fn add(&mut self, term: Term, voter: NodeId, candidate: NodeId) {
        if term > self.term {
            *self = Election { term, ..Election::default() };
        }
        match self.votes.iter_mut().find(|(known, _)| *known == candidate) {
            _ if term < self.term => {}
            Some((_, voters)) => *voters = voters.with(voter),
            None => self.votes.push((candidate, NodeSet::of([voter]))),
        }
    }
}

/// A server's role, term and leader before the current event.
#[derive(Clone, Copy)]
pub(super) struct Before {
    role: RoleKind,
    /// The term that the server was acting in, and the highest that it had entered.
    term: Term,
    entered: Term,
    leader: Option<NodeId>,
}

impl Before {
    /// Returns `None` if the server is down.
    pub(super) fn of(server: &ServerState) -> Option<Before> {
        let status = server.status?;
        Some(Before { role: server.role?, term: server.term(), entered: status.term, leader: status.leader })
    }
}

impl Journal {
    /// Records the votes that a server has cast or counted in this event.
    pub(super) fn follow_votes(&mut self, cx: &Context<'_>, server: &dyn Server) {
        let node = server.id();
        for fact in cx.facts_of(node) {
            match fact {
                Fact::Counted { index: 0, servers } => {
                    let votes = self.server(node).votes(NodeSet::from_bits(servers));
                    self.mandates.push(Mandate { node, position: self.now.position, votes });
                }
                Fact::Supported { term, node: candidate } => self.election.add(term, node, candidate),
                _ => {}
            }
        }

        // These votes aren't facts, because no invariant depends on them, so read the server's own tally.
        if self.style() == Style::Syncs
            && let Some(vote) = server.voted_for()
        {
            let tally = (vote == node).then(|| server.view()?.tally).flatten();
            self.servers[node.slot()].supporters =
                NodeSet::of(tally.into_iter().flat_map(|tally| tally.have));
        }
    }

    /// Reports how a server's role changed in this event. The server was up before the event.
    pub(super) fn follow_role(&mut self, cx: &Context<'_>, node: NodeId, before: Before) {
        let Some(role) = self.server(node).role else { return };
        let term = self.server(node).term();
        let has_counted = cx.facts_of(node).any(|fact| matches!(fact, Fact::Counted { index: 0, .. }));

        if role != before.role {
            self.note_step_down(cx, node, before);
        }
        // With a rule off, a leader can move to a term that it never won.
        if role == RoleKind::Leading && (role != before.role || has_counted) {
            let votes = self.mandate(node, self.now.position).unwrap_or_default();
            let proposal = self.own_proposal(cx, node, votes.servers);
            self.push(Happening::Elected { node, term, votes, proposal });
            self.election.is_won |= term == self.election.term;
            if self.spec.slots {
                self.note_recovery(cx, node, votes.servers);
            }
        } else if role == RoleKind::Seeking {
            self.note_campaign(cx, node, before);
        }

        self.note_denial(cx, node);
        if self.style() == Style::Votes {
            self.note_split_vote();
        }
    }

    fn note_step_down(&mut self, cx: &Context<'_>, node: NodeId, before: Before) {
        let server = &self.servers[node.slot()];
        let led = before.role == RoleKind::Leading && self.spec.has_leader;
        let received =
            cx.seen.arrival.as_ref().and_then(|arrival| Some((arrival.term, server_of(arrival.from)?)));

        // A proposer that has promised a higher term to its owner may only give up later.
        let promised = server.status.and_then(|status| Some((status.term, status.term.owner()?)));
        let is_newer = |(term, from): &(Term, NodeId)| *term > before.term && *from != node;
        let has_left = self.style() == Style::Votes
            && !server.members.counted().has(node)
            && cx.checker.chosen().len() > self.commits;
        let reason = match received.filter(is_newer).or(promised.filter(is_newer)) {
            _ if cx.has_fired(node, Topic::LostQuorum, Verdict::Held) => StepDown::NoQuorum,
            Some((term, from)) => StepDown::NewerTerm(term, from),
            None if has_left => StepDown::Removed,
            None => StepDown::Other,
        };

        // Being outbid is how competing proposers take turns, so it matters even before phase 1 is over.
        let is_outbid = self.spec.slots
            && before.role != RoleKind::Idle
            && server.role == Some(RoleKind::Idle)
            && matches!(reason, StepDown::NewerTerm(..));

        // A ballot can succeed although its proposer has seen a higher one. Figures count that row, so it stays.
        let has_learned =
            !self.spec.has_leader && cx.facts_of(node).any(|fact| matches!(fact, Fact::Committed { .. }));
        let reason = if has_learned { StepDown::Learned } else { reason };

        if reason == StepDown::Removed {
            self.note_commits(cx);
        }
        if led || is_outbid {
            let is_cause = |outsider: &&ServerState| matches!(reason, StepDown::NewerTerm(term, _) if term == outsider.term());
            let outsider = self.outsiders(cx.checker).find(is_cause).map(|outsider| outsider.id);
            self.push(Happening::SteppedDown { node, term: before.term, led, reason, outsider });
        }
    }

    /// Returns the servers that are trying to get elected because they don't know that they have been removed.
    pub(crate) fn outsiders(&self, checker: &Checker) -> impl Iterator<Item = &ServerState> + use<'_> {
        let removed = self.removed(checker);
        self.servers.iter().filter(move |server| {
            let is_campaigning = server.is_running && server.role == Some(RoleKind::Seeking);
            is_campaigning && server.members.counted().has(server.id) && removed.has(server.id)
        })
    }

    fn note_campaign(&mut self, cx: &Context<'_>, node: NodeId, before: Before) {
        let server = &self.servers[node.slot()];
        let term = server.term();
        let reach = server.contact();
        let is_hopeless = self.lacks_quorum(server);
        let was_seeking = before.role == RoleKind::Seeking;
        let is_new_term = term > before.term && (self.style() != Style::Syncs || term > before.entered);

        if self.style() == Style::Syncs && !was_seeking {
            if before.role != RoleKind::Leading && before.leader != Some(node) {
                self.note_lost_leader(node, before.leader);
            }
            return;
        }
        if was_seeking && !is_new_term && !cx.is_timeout {
            return;
        }

        // A candidate can also time out or change its term without asking anybody for a vote.
        let has_started = |topic| {
            [Verdict::Held, Verdict::Overridden].iter().any(|verdict| cx.has_fired(node, topic, *verdict))
        };
        if self.style() == Style::Votes && !has_started(Topic::NewTerm) && !has_started(Topic::Poll) {
            return;
        }

        let has_tried = self.recent().any(|event| match event.what {
            Happening::Campaigned { node: other, .. } | Happening::CannotWin { node: other, .. } => {
                other == node
            }
            _ => false,
        });
        if is_hopeless && cx.is_timeout && (was_seeking || has_tried) {
            return self.push_once(Happening::CannotWin { node, term, is_new_term, reach });
        }

        let start = match cx.sender() {
            _ if !is_new_term && self.style() != Style::Votes => return,
            _ if self.style() == Style::Syncs => Start::Voted(server.votes(server.supporters)),
            _ if self.style() == Style::Program && !cx.is_timeout => Start::Other,
            _ if cx.is_timeout && !is_new_term && cx.has_fired(node, Topic::Poll, Verdict::Held) => {
                Start::Poll
            }
            _ if cx.is_timeout => Start::Timeout,
            _ if cx.family() == Some(Family::Support) && !self.spec.slots => Start::Backed,
            Some(Addr::Server(_)) if self.spec.slots => Start::Other,
            Some(sender) => Start::Asked(sender),
            None => Start::Other,
        };

        self.push(Happening::Campaigned { node, term, start });
    }

    /// Reports that a server has left its leader, in one row with the others on its side that have just done so.
    fn note_lost_leader(&mut self, node: NodeId, leader: Option<NodeId>) {
        let has_settled = |other: NodeId| self.server(other).role == Some(RoleKind::Idle);
        let earlier = self
            .recent()
            .take_while(|event| !matches!(event.what, Happening::Elected { .. } | Happening::Acted(_)))
            .find_map(|event| match event.what {
                Happening::LostLeader { all, leader: other, .. } if other == leader => {
                    Some((event.series, all))
                }
                _ => None,
            })
            .filter(|(_, others)| !others.iter().any(has_settled));

        let (series, others) = earlier.unzip();
        let all = others.unwrap_or_default().with(node);
        let nodes = NodeSet::of(all.iter().filter(|other| self.server(node).reach.has(*other)));
        self.push_in_series(series, Happening::LostLeader { nodes, all, leader });
    }

    fn note_denial(&mut self, cx: &Context<'_>, voter: NodeId) {
        let (Some(arrival), Some(Addr::Server(candidate))) = (&cx.seen.arrival, cx.sender()) else { return };

        let outdated = Topic::Denial(Denial::OldTerm);
        if cx.family() == Some(Family::Propose) && cx.has_fired(voter, outdated, Verdict::Refused) {
            let refused = Happening::Refused { voter, sender: candidate, term: arrival.term };
            return self.push_once(refused);
        }

        // Refusals don't matter to a candidate that can't reach a majority anyway.
        if cx.family() != Some(Family::Solicit) || self.lacks_quorum(&self.servers[candidate.slot()]) {
            return;
        }

        let refusal = self.spec.topics.iter().find_map(|(topic, _)| match topic {
            Topic::Denial(reason) if cx.has_fired(voter, *topic, Verdict::Refused) => Some(*reason),
            _ => None,
        });
        let Some(reason) = refusal else { return };
        let term = arrival.term;

        // It's no news that a candidate votes for itself, or that an election that is over can't be won.
        let is_leader =
            |server: &ServerState| server.role == Some(RoleKind::Leading) && server.term() == term;
        let is_over = self.servers.iter().any(is_leader) || self.election.reported > 0;
        let is_rival = self.servers[voter.slot()].role == Some(RoleKind::Seeking);
        if reason == Denial::AlreadyVoted && (is_over || is_rival) {
            return;
        }

        let denied = |voters| Happening::Denied { voters, candidate, term, reason };
        let others = self.recent().find_map(|event| match event.what {
            Happening::Denied { voters, .. } if denied(voters) == event.what => Some(voters),
            _ => None,
        });
        self.push_once(denied(others.unwrap_or_default().with(voter)));
    }

    /// Reports a split vote as soon as the servers that can still vote are too few to decide the election,
    /// and again after each further vote.
    fn note_split_vote(&mut self) {
        let Election { term, votes, reported, is_won } = &self.election;
        let voted = votes.iter().fold(NodeSet::default(), |all, (_, voters)| all.union(*voters));
        if *is_won || voted.len() == *reported || votes.len() < 2 {
            return;
        }

        let state = |node: NodeId| -> &ServerState { &self.servers[node.slot()] };
        let can_win = |(node, voters): &(NodeId, NodeSet)| {
            state(*node).members.is_majority(voters.union(state(*node).reach.difference(voted)))
        };
        let contenders = votes.iter().filter(|(node, _)| state(*node).reached().is_quorum());
        if contenders.count() < 2 || votes.iter().any(can_win) {
            return;
        }

        let votes = votes.iter().map(|(node, voters)| (*node, state(*node).votes(*voters)));
        let split = Happening::SplitVote { term: *term, votes: votes.collect() };
        self.election.reported = voted.len();
        self.push(split);
    }
}
