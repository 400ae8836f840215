//! Accumulates the symptoms in a run of events. Later events cancel earlier ones: a reply shows that a link
//! works again, and a restart ends whatever was wrong with the old process.

use super::context::Context;
use super::events::{Event, EventKind};
use super::{BrokenLinks, Citation, Departure, Position, Quote, Rejected, Servers};
use crate::line::{DiskFault, Ineligibility, Join, LinkError, LinkErrorKind, Rejection, Symptom};
use protocol::NodeId;
use std::collections::{BTreeMap, BTreeSet};

/// For each server, what it reported about each of its peers.
pub(super) type ByPeer<T> = BTreeMap<NodeId, BTreeMap<NodeId, T>>;

/// One server's search for a leader.
#[derive(Clone, Debug, Default)]
pub(super) struct Search {
    /// The first and last lines that show it.
    pub(super) first: Position,
    pub(super) last: Position,
    pub(super) elections: usize,
    pub(super) pre_votes: usize,
    /// The terms in which it was a candidate.
    pub(super) terms: BTreeSet<u64>,
    /// The number of rounds that began with a timeout or the loss of a leader.
    pub(super) timeouts: usize,
    /// True if it logged an election timeout, rather than only the loss of its leader.
    pub(super) has_timed_out: bool,
    /// True if it logged an error such as "no leader".
    pub(super) has_no_leader_error: bool,
    /// Why it can't start an election.
    pub(super) ineligible: Option<Ineligibility>,
    /// The leader it lost.
    pub(super) lost: Option<NodeId>,
    /// True if it became a follower after its last election, without naming a leader.
    pub(super) is_follower_again: bool,
}

impl Search {
    /// Returns the number of election rounds, however the program logs them.
    pub(super) fn rounds(&self) -> usize {
        self.elections.max(self.pre_votes).max(self.timeouts)
    }

    pub(super) fn has_campaigned(&self) -> bool {
        self.elections + self.pre_votes > 0
    }

    /// Returns true if its elections were only pre-votes. HashiCorp's Raft logs both alike, but a real election
    /// raises the term.
    pub(super) fn is_stuck_in_pre_vote(&self) -> bool {
        self.terms.len() == 1 && self.elections > 2 && self.timeouts > 2
    }
}

/// A connection that has failed, and isn't known to work again.
#[derive(Clone, Debug)]
pub(super) struct FailedLink {
    pub(super) first: Position,
    pub(super) last: Position,
    /// The most recent specific error, and the first line that reports it.
    pub(super) error: Option<LinkError>,
    pub(super) error_at: Position,
}

/// A vote rejection: the voter, the candidate and the reason.
pub(super) type RejectionKey = (NodeId, NodeId, Option<Rejection>);

/// The symptoms that still stand after a run of events.
#[derive(Clone, Debug, Default)]
pub(super) struct Symptoms {
    /// Rejections on behalf of a leader only count from this line on.
    leaderless_from: Position,
    /// Other votes and rejections only count from this line on.
    votes_from: Position,
    pub(super) searches: BTreeMap<NodeId, Search>,
    pub(super) failed_links: ByPeer<FailedLink>,
    /// The addresses that each server couldn't reach, where they can't be matched to a known server.
    pub(super) failed_addresses: BTreeMap<NodeId, BTreeMap<String, (Position, Option<LinkError>)>>,
    /// The host names that each server couldn't resolve, and the last line about each.
    pub(super) failed_lookups: BTreeMap<NodeId, BTreeMap<String, Position>>,
    /// The last line in which each ZooKeeper server gave up on an election's winner, which may be itself.
    pub(super) failed_joins: BTreeMap<NodeId, Position>,
    pub(super) starting_peers: ByPeer<Position>,
    pub(super) mismatches: ByPeer<Position>,
    /// The servers that received their own vote requests.
    pub(super) self_addressed: BTreeMap<NodeId, Position>,
    /// The first and last lines of each rejection.
    pub(super) rejections: BTreeMap<RejectionKey, (Position, Position)>,
    pub(super) disks: BTreeMap<NodeId, (DiskFault, Quote)>,
    pub(super) stalls: BTreeMap<NodeId, Quote>,
    pub(super) errors: BTreeMap<NodeId, Quote>,
    pub(super) refusals: BTreeMap<NodeId, (LinkErrorKind, Quote)>,
    pub(super) lost_data: BTreeMap<NodeId, Position>,
    /// The lines in which servers report an address that their peers may not be able to use.
    pub(super) suspect_addresses: BTreeMap<NodeId, Position>,
    /// The candidates of each term, and the first line that shows each.
    pub(super) candidacies: BTreeMap<u64, BTreeMap<NodeId, Position>>,
    /// Vote requests, as (candidate, voter).
    pub(super) requests: BTreeSet<(NodeId, NodeId)>,
    /// Granted votes and pre-votes, as (candidate, voter).
    pub(super) grants: BTreeSet<(NodeId, NodeId)>,
    /// The term of the latest granted vote for each (candidate, voter).
    pub(super) votes: BTreeMap<(NodeId, NodeId), Option<u64>>,
}

impl Symptoms {
    /// Starts an empty collection for an outage that begins at `leaderless_from`.
    pub(super) fn new(leaderless_from: Position, votes_from: Position) -> Symptoms {
        Symptoms { leaderless_from, votes_from, ..Symptoms::default() }
    }

    pub(super) fn collect<'a>(context: &Context, events: impl Iterator<Item = &'a Event>) -> Symptoms {
        let mut symptoms = Symptoms::default();
        for event in events {
            symptoms.add(context, event);
        }
        symptoms
    }

    pub(super) fn add(&mut self, context: &Context, event: &Event) {
        let Event { position, server, ref kind } = *event;
        if kind.is_search() {
            self.add_search(event);
        }

        if context.lines[position].join == Some(Join::Failed) {
            // An election has finished, so the server could reach its peers for that.
            self.failed_links.remove(&server);
            self.failed_joins.insert(server, position);
        }

        match *kind {
            EventKind::StartedElection(term) => self.add_candidacy(server, term, position),
            EventKind::ReceivedVoteRequest(candidate, term) => self.add_candidacy(candidate, term, position),
            EventKind::Symptom(ref symptom) => self.add_symptom(position, server, symptom),
            EventKind::BecameFollower => {
                self.searches.entry(server).and_modify(|search| search.is_follower_again = true);
            }
            EventKind::RequestedVote(voter) if position >= self.votes_from => {
                self.requests.insert((server, voter));
            }
            EventKind::RejectedVote(candidate, reason) => {
                self.add_rejection((server, candidate, reason), position)
            }
            EventKind::GrantedVote(candidate) | EventKind::GrantedPreVote(candidate) => {
                self.restore_link(candidate, server);
                self.rejections.retain(|&(by, of, _), _| (by, of) != (server, candidate));
                if position >= self.votes_from {
                    self.grants.insert((candidate, server));
                    if matches!(kind, EventKind::GrantedVote(_)) {
                        self.votes.insert((candidate, server), context.lines[position].term);
                    }
                }
            }
            EventKind::Started => self.restart(context, server, position),
            EventKind::ReceivedOwnRequest => {
                self.self_addressed.insert(server, position);
            }
            EventKind::RepliedTo(leader) => self.restore_link(leader, server),
            EventKind::Follows(peer) | EventKind::Departed(Departure::HigherTerm { from: Some(peer) }) => {
                self.restore_link(server, peer);
            }
            _ => {}
        }
    }

    fn add_search(&mut self, &Event { position, server, ref kind }: &Event) {
        if !self.searches.contains_key(&server) {
            // It had a leader until now, so it was right to reject candidates.
            self.rejections
                .retain(|&(voter, _, reason), _| (voter, reason) != (server, Some(Rejection::HasLeader)));
        }

        let search = self.searches.entry(server).or_insert(Search { first: position, ..Search::default() });
        search.last = position;
        if matches!(kind, EventKind::StartedPreVote | EventKind::StartedElection(_)) {
            search.ineligible = None;
            search.is_follower_again = false;
        }

        match *kind {
            EventKind::StartedPreVote => search.pre_votes += 1,
            EventKind::StartedElection(term) => {
                search.elections += 1;
                search.terms.extend(term);
            }
            // A timeout ends one round and begins the next.
            EventKind::Symptom(Symptom::ElectionTimeout) => {
                search.timeouts = search.rounds() + 1;
                search.has_timed_out = true;
            }
            // The loss of a leader is logged alongside the first timeout, so it isn't another round.
            EventKind::Symptom(Symptom::LostLeader(leader)) => {
                search.timeouts = search.timeouts.max(1);
                search.lost = Some(leader);
            }
            EventKind::Symptom(Symptom::NoLeader) => search.has_no_leader_error = true,
            EventKind::Symptom(Symptom::Ineligible(reason)) => search.ineligible = Some(reason),
            _ => {}
        }
    }

    fn add_symptom(&mut self, at: Position, server: NodeId, symptom: &Symptom) {
        let quote = |message: &String| Quote { server, at, message: message.clone() };
        match symptom {
            Symptom::Unreachable(peer, error) => {
                let links = self.failed_links.entry(server).or_default();
                let link = links.entry(*peer).or_insert(FailedLink {
                    first: at,
                    last: at,
                    error: None,
                    error_at: at,
                });
                link.last = at;
                // A known error says more than an unknown one, or than a missing reply.
                let is_specific =
                    error.as_ref().is_some_and(|error| error.kind < LinkErrorKind::Unrecognised);
                if (is_specific || link.error.is_none()) && link.error != *error {
                    link.error.clone_from(error);
                    link.error_at = at;
                }
            }
            Symptom::UnreachableAddress(address, error) => {
                self.failed_addresses.entry(server).or_default().insert(address.clone(), (at, error.clone()));
            }
            Symptom::Unresolved(host) => {
                self.failed_lookups.entry(server).or_default().insert(host.clone(), at);
            }
            Symptom::Reconnected(peer) => self.restore_link(server, *peer),
            Symptom::PeerStarting(peer) => {
                self.starting_peers.entry(server).or_default().insert(*peer, at);
            }
            Symptom::ClusterMismatch(peer) => {
                self.mismatches.entry(server).or_default().insert(*peer, at);
                // The peer must have answered.
                if let Some(links) = self.failed_links.get_mut(&server) {
                    links.remove(peer);
                }
            }
            Symptom::DiskProblem(fault, message) => {
                self.disks.insert(server, (*fault, quote(message)));
            }
            Symptom::Stalled(message) => {
                self.stalls.insert(server, quote(message));
            }
            Symptom::Error(message) => {
                self.errors.insert(server, quote(message));
            }
            Symptom::Refused(kind, message) => {
                self.refusals.insert(server, (*kind, quote(message)));
            }
            Symptom::LostData => {
                self.lost_data.insert(server, at);
            }
            Symptom::Moved { .. } | Symptom::ListensOnLoopback => {
                self.suspect_addresses.insert(server, at);
            }
            _ => {}
        }
    }

    fn add_candidacy(&mut self, server: NodeId, term: Option<u64>, from: Position) {
        if let Some(term) = term {
            self.candidacies.entry(term).or_default().entry(server).or_insert(from);
        }
    }

    fn add_rejection(&mut self, key: RejectionKey, position: Position) {
        let (voter, candidate, reason) = key;
        // If the link only works in one direction, the next failure will be logged again.
        self.restore_link(candidate, voter);
        self.restore_link(voter, candidate);

        let from = if reason == Some(Rejection::HasLeader) { self.leaderless_from } else { self.votes_from };
        if position >= from {
            let (_, last) = self.rejections.entry(key).or_insert((position, position));
            *last = position;
        }
    }

    fn restore_link(&mut self, server: NodeId, peer: NodeId) {
        for (from, to) in [(server, peer), (peer, server)] {
            if let Some(peers) = self.mismatches.get_mut(&from) {
                peers.remove(&to);
            }
        }
        if let Some(links) = self.failed_links.get_mut(&server) {
            links.remove(&peer);
        }
    }

    /// Forgets the problems of a server's previous process, and failures to reach it that have stopped.
    fn restart(&mut self, context: &Context, server: NodeId, position: Position) {
        self.errors.remove(&server);
        self.refusals.remove(&server);
        self.disks.remove(&server);
        self.stalls.remove(&server);
        self.lost_data.remove(&server);
        self.failed_links.remove(&server);
        self.failed_addresses.remove(&server);
        self.failed_lookups.remove(&server);
        self.failed_joins.remove(&server);
        self.mismatches.remove(&server);

        let persists = |link: &FailedLink| context.last_seen(link.last) > context.times[position];
        for links in self.failed_links.values_mut() {
            links.retain(|peer, link| *peer != server || persists(link));
        }
    }

    /// Returns the servers that are looking for a leader.
    pub(super) fn searchers(&self) -> Servers {
        self.searches.keys().copied().collect()
    }

    pub(super) fn has_campaigned(&self, server: NodeId) -> bool {
        self.searches.get(&server).is_some_and(Search::has_campaigned)
    }

    pub(super) fn cannot_reach(&self, server: NodeId, peer: NodeId) -> bool {
        self.failed_links.get(&server).is_some_and(|links| links.contains_key(&peer))
    }

    /// Returns the selected failed links, and a line that shows each. Servers that can't reach the
    /// same peers are grouped together.
    pub(super) fn broken_links(
        &self,
        context: &Context,
        is_selected: impl Fn(NodeId, NodeId) -> bool,
    ) -> (Vec<BrokenLinks>, Vec<Position>) {
        let mut groups: BTreeMap<Servers, BrokenLinks> = BTreeMap::new();
        let mut evidence = Vec::new();
        for (&server, links) in &self.failed_links {
            let to: Servers = links.keys().copied().filter(|peer| is_selected(server, *peer)).collect();
            for (peer, link) in to.iter().map(|peer| (*peer, &links[peer])) {
                let group = groups.entry(to.clone()).or_insert_with(|| BrokenLinks {
                    from: Servers::new(),
                    to: to.clone(),
                    errors: BTreeMap::new(),
                    is_from_running: true,
                    line: link.error_at,
                    latest: link.last.into(),
                    last_seen: 0,
                });
                group.from.insert(server);
                group.is_from_running &= context.is_running(server);
                group.errors.entry(peer).or_default().extend(link.error.clone());
                if context.last_seen(link.last) > group.last_seen {
                    group.last_seen = context.last_seen(link.last);
                    group.latest = Citation::LastRepeat(link.last);
                }
                evidence.push(if context.is_recent(link.error_at) { link.error_at } else { link.last });
            }
        }

        let mut groups: Vec<BrokenLinks> = groups.into_values().collect();
        groups.sort_by_key(|group| group.from.first().copied());
        // As in `add_symptom`, a specific error makes the vague ones redundant.
        for errors in groups.iter_mut().flat_map(|group| group.errors.values_mut()) {
            if errors.first().is_some_and(|best| best.kind < LinkErrorKind::Unrecognised) {
                errors.retain(|error| error.kind < LinkErrorKind::Unrecognised);
            }
        }

        (groups, evidence)
    }

    /// Returns each rejection once. A candidate logs it without the reason that the voter's log gives.
    pub(super) fn distinct_rejections(&self) -> impl Iterator<Item = (RejectionKey, (Position, Position))> {
        let has_reason = |voter: NodeId, candidate: NodeId| {
            self.rejections.keys().any(|&(by, of, reason)| (by, of) == (voter, candidate) && reason.is_some())
        };
        let all = self.rejections.iter().map(|(key, lines)| (*key, *lines));
        all.filter(move |((voter, candidate, reason), _)| reason.is_some() || !has_reason(*voter, *candidate))
    }

    /// Returns the selected candidate that most voters rejected for a reason, and the lines that show it.
    pub(super) fn most_rejected(
        &self,
        reason: Option<Rejection>,
        is_selected: impl Fn(NodeId, NodeId) -> bool,
    ) -> Option<(Rejected, Vec<Position>)> {
        let mut by_candidate: BTreeMap<NodeId, BTreeMap<NodeId, Position>> = BTreeMap::new();
        for ((voter, candidate, found), (_, last)) in self.distinct_rejections() {
            if found == reason && is_selected(voter, candidate) {
                by_candidate.entry(candidate).or_default().insert(voter, last);
            }
        }

        let (candidate, lines) = by_candidate.into_iter().max_by_key(|(_, voters)| voters.len())?;
        let rejected = Rejected { voters: lines.keys().copied().collect(), candidate, reason };
        Some((rejected, lines.into_values().collect()))
    }
}
