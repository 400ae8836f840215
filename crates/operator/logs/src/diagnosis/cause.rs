//! Finds the reason why no leader can be elected.
//!
//! Each detector looks for evidence of one cause, and for evidence that rules it out. For example, one
//! unreachable server explains nothing if the others form a quorum. The first detector that matches wins.

use super::context::Context;
use super::outage::{LOG_LAG, Outage};
use super::symptoms::Symptoms;
use super::{Cause, CauseKind, Position, Servers};
use crate::line::{DiskFault, Ineligibility, Line, Rejection, Symptom};
use protocol::NodeId;
use std::collections::BTreeMap;

/// A cause and the lines that show it.
type Found = Option<(CauseKind, Vec<Position>)>;

/// Returns the cause of an outage, if the logs show one. `is_ongoing` is false for an outage that has ended.
pub(super) fn find(context: &Context, outage: &Outage, is_ongoing: bool) -> Option<Cause> {
    Detector { context, symptoms: &outage.symptoms, departed: outage.departed_leader(), since: outage.since }
        .run(is_ongoing)
}

/// Returns the cause if so many voters are down that the others can't form a quorum.
pub(super) fn quorum_down(context: &Context) -> Option<Cause> {
    let servers = &context.down & &context.voters.known;
    if servers.is_empty() || !context.voters.is_quorum_lost_without(servers.len()) {
        return None;
    }

    let evidence = servers.iter().filter_map(|server| context.last_lifecycle(*server)).collect();
    let sealed: Servers =
        servers.iter().copied().filter(|server| context.cluster[server.slot()].is_sealed).collect();
    let kind = if context.voters.is_quorum_lost_without(sealed.len()) {
        CauseKind::Sealed(sealed)
    } else {
        CauseKind::Down(servers)
    };

    Some(Cause { kind, evidence, is_current: true })
}

/// Returns true if an address only works on the machine that uses it.
fn is_loopback(address: &str) -> bool {
    LOOPBACKS.iter().any(|prefix| address.starts_with(prefix))
}

pub(super) const LOOPBACKS: [&str; 3] = ["127.", "localhost", "[::1]"];

struct Detector<'a> {
    context: &'a Context<'a>,
    symptoms: &'a Symptoms,
    /// The leader whose departure is part of the outage.
    departed: Option<NodeId>,
    /// The line at which the outage began.
    since: Position,
}

impl Detector<'_> {
    /// Tries the detectors, most conclusive first.
    fn run(&self, is_ongoing: bool) -> Option<Cause> {
        let found = self.cluster_mismatch().or_else(|| self.wrong_address()).or_else(|| self.not_member());

        // A Vault server that is waiting to join a cluster is sealed too, but unsealing it won't help.
        let ineligible = self.ineligible();
        let is_outsider = matches!(
            &ineligible,
            Some((CauseKind::Ineligible { reason, .. }, _)) if *reason != Ineligibility::NoQuorum
        );
        if is_ongoing
            && found.is_none()
            && !is_outsider
            && let Some(cause) = quorum_down(self.context)
        {
            return Some(cause);
        }

        let (kind, evidence) = found
            .or_else(|| self.unreachable(is_ongoing))
            .or_else(|| self.lost_data())
            .or_else(|| self.not_joined())
            .or(ineligible)
            .or_else(|| self.peers_starting())
            .or_else(|| self.disk_failure())
            // The remaining causes rest on weaker evidence, which part of a past outage can't support.
            .or_else(|| is_ongoing.then(|| self.failed_elections()).flatten())?;

        let is_current = |&at: &Position| {
            self.context.is_recent(at) && self.context.is_running(self.context.lines[at].server)
        };
        Some(Cause { is_current: is_ongoing && evidence.iter().any(is_current), kind, evidence })
    }

    /// Tries the detectors that look at how the elections themselves went.
    fn failed_elections(&self) -> Found {
        self.stale_log()
            .or_else(|| self.stale_lease())
            .or_else(|| self.rejected(Some(Rejection::HasLeader)))
            .or_else(|| self.peers_silent())
            .or_else(|| self.split_vote())
            .or_else(|| self.no_replies())
            .or_else(|| self.rejected_by_quorum(Some(Rejection::HasVoted)))
            .or_else(|| self.rejected_by_quorum(None))
    }

    /// Detects voters whose logs stop before the outage, as they do when a process is killed or paused.
    fn peers_silent(&self) -> Found {
        let context = self.context;
        let (&server, search) =
            self.symptoms.searches.iter().find(|(server, _)| context.is_running(**server))?;
        let start = context.times[self.since].saturating_add(LOG_LAG);
        let is_silent = |peer: &NodeId| {
            context.is_silent(*peer) && context.log_end(*peer).is_some_and(|end| end <= start)
        };
        let peers: Servers = context.voters.known.iter().copied().filter(is_silent).collect();
        context.voters.are_needed(server, &peers).then(|| (CauseKind::PeersSilent(peers), vec![search.last]))
    }

    fn lost_data(&self) -> Found {
        let mut lost = self.symptoms.lost_data.clone();
        lost.retain(|server, _| self.context.voters.contains(*server));
        let servers: Servers = lost.keys().copied().collect();
        // Missing data explains the outage if it costs the quorum, or if no other server lacks a leader.
        let matters =
            self.context.voters.is_quorum_lost_without(servers.len()) || servers == self.symptoms.searchers();
        (!servers.is_empty() && matters).then(|| (CauseKind::LostData(servers), lost.into_values().collect()))
    }

    /// Detects a ZooKeeper winner that gave up waiting, or so many failures to join one that it had to.
    fn not_joined(&self) -> Found {
        let Detector { context, symptoms, since, .. } = *self;
        let failures = || symptoms.failed_joins.iter().filter(|(_, at)| **at >= since);
        let servers: Servers = failures().map(|(server, _)| *server).collect();

        let has_winner_failed =
            failures().any(|(_, at)| matches!(context.lines[*at].symptom, Some(Symptom::Error(_))));
        let matters =
            has_winner_failed || (servers.len() > 1 && context.voters.is_quorum_lost_without(servers.len()));
        matters.then(|| (CauseKind::NotJoined(servers), failures().map(|(_, at)| *at).collect()))
    }

    fn cluster_mismatch(&self) -> Found {
        // A mismatch also matters if the peer would make up for one that is unreachable.
        let costs_quorum = |server: NodeId, peers: &BTreeMap<NodeId, Position>| {
            let failed = self.symptoms.failed_links.get(&server).into_iter().flat_map(BTreeMap::keys);
            let unreachable: Servers = failed.copied().filter(|peer| !peers.contains_key(peer)).collect();
            let voters = &self.context.voters;
            voters.are_needed(server, peers.keys())
                || (voters.are_needed(server, peers.keys().chain(&unreachable))
                    && !voters.are_needed(server, &unreachable))
        };

        let mismatches = self.symptoms.mismatches.iter();
        let (&server, peers) = mismatches
            .filter(|(server, peers)| costs_quorum(**server, peers))
            .max_by_key(|(_, peers)| peers.len())?;
        let kind = CauseKind::ClusterMismatch { server, peers: peers.keys().copied().collect() };
        Some((kind, peers.values().copied().collect()))
    }

    /// Detects servers that send their vote requests to themselves.
    fn wrong_address(&self) -> Found {
        let Detector { context, symptoms, .. } = self;
        if !symptoms.self_addressed.is_empty() {
            let servers = symptoms.self_addressed.keys().copied().collect();
            return Some((
                CauseKind::SelfAddressed(servers),
                symptoms.self_addressed.values().copied().collect(),
            ));
        }

        // A loopback address is only wrong for a server that has a different kind of address itself.
        let is_wrong = |(server, peer): &(NodeId, NodeId)| {
            let address = context.id(*server);
            let has_port = address.rsplit_once(':').is_some_and(|(_, port)| port.parse::<u16>().is_ok());
            has_port && !is_loopback(address) && is_loopback(context.id(*peer))
        };

        let failed = symptoms.failed_links.iter();
        let failed = failed.flat_map(|(server, links)| links.keys().map(|peer| (*server, *peer)));
        let (server, peer) = symptoms.requests.iter().copied().chain(failed).find(is_wrong)?;
        Some((CauseKind::LoopbackPeer { server, peer }, vec![symptoms.searches.get(&server)?.last]))
    }

    fn not_member(&self) -> Found {
        self.rejected(Some(Rejection::NotMember))
    }

    /// Returns the candidates that can't reach a quorum, and the departed leader if it couldn't.
    fn cut_off(&self) -> Servers {
        let Detector { context, symptoms, departed, .. } = *self;
        let is_cut_off = |server: &NodeId| {
            let links = symptoms.failed_links.get(server);
            context.voters.contains(*server)
                && links.is_some_and(|links| context.voters.are_needed(*server, links.keys()))
        };
        symptoms.searchers().into_iter().chain(departed).filter(is_cut_off).collect()
    }

    fn unreachable(&self, is_ongoing: bool) -> Found {
        let Detector { context, symptoms, .. } = *self;
        let mut cut_off = self.cut_off();
        // What a server reported before it died isn't the current problem.
        let is_running = |server: &NodeId| context.is_running(*server);
        if cut_off.iter().any(is_running) {
            cut_off.retain(is_running);
        }

        let is_selected = |server, peer| cut_off.contains(&server) && context.voters.contains(peer);
        let (links, evidence) = symptoms.broken_links(context, is_selected);

        // The membership may have changed since an outage that has ended.
        let count_then = || context.lines[..=self.since].iter().rev().find_map(Line::voters).map(<[_]>::len);
        let is_known =
            context.voters.are_listed && (is_ongoing || count_then() == Some(context.voters.count));
        let voters = is_known.then_some(context.voters.count);
        (!links.is_empty()).then_some((CauseKind::Unreachable { links, voters }, evidence))
    }

    /// Detects that none of the servers without a leader may start an election.
    fn ineligible(&self) -> Found {
        use Ineligibility::{NoCluster, NoQuorum, NotVoter, PendingChange};
        let searches = &self.symptoms.searches;
        if searches.values().any(|search| search.has_campaigned() && search.ineligible.is_none()) {
            return None;
        }

        [NoCluster, NotVoter, PendingChange, NoQuorum].into_iter().find_map(|reason| {
            let found = searches.iter().filter(|(_, search)| search.ineligible == Some(reason));
            let servers: Servers = found.map(|(server, _)| *server).collect();
            let shows_reason = |server: &NodeId| {
                let lines = &self.context.lines[..=searches[server].last];
                lines.iter().rposition(|line| {
                    line.server == *server && line.symptom == Some(Symptom::Ineligible(reason))
                })
            };
            let evidence = servers.iter().filter_map(shows_reason).collect();
            (!servers.is_empty()).then_some((CauseKind::Ineligible { servers, reason }, evidence))
        })
    }

    fn peers_starting(&self) -> Found {
        let mut starting = self.symptoms.starting_peers.iter();
        let (_, peers) =
            starting.find(|(server, peers)| self.context.voters.are_needed(**server, peers.keys()))?;
        Some((CauseKind::PeersStarting(peers.keys().copied().collect()), peers.values().copied().collect()))
    }

    /// Detects failed writes on a server that would lead. A slow disk is only reported as a finding.
    fn disk_failure(&self) -> Found {
        let would_lead =
            |server| self.symptoms.searches.contains_key(&server) || self.departed == Some(server);
        let mut disks = self.symptoms.disks.values();
        let (fault, quote) =
            disks.find(|(fault, quote)| *fault != DiskFault::Slow && would_lead(quote.server))?;
        Some((CauseKind::DiskFailure { fault: *fault, quote: quote.clone() }, vec![quote.at]))
    }

    /// Detects a candidate whose log is behind. If the voters that reject it are candidates themselves, they
    /// could win, so the real cause is whatever stops them.
    fn stale_log(&self) -> Found {
        let mut rejections = self.symptoms.rejections.keys();
        rejections.find(|(voter, _, reason)| {
            *reason == Some(Rejection::StaleLog) && !self.symptoms.has_campaigned(*voter)
        })?;
        self.rejected(Some(Rejection::StaleLog))
    }

    fn stale_lease(&self) -> Found {
        let (&(voter, candidate, _), &(_, last)) =
            self.symptoms.rejections.iter().find(|((voter, _, reason), _)| {
                let search = self.symptoms.searches.get(voter);
                *reason == Some(Rejection::HasLeader)
                    && search.is_some_and(|search| !search.is_follower_again)
            })?;
        Some((CauseKind::StaleLease { voter, candidate }, vec![last]))
    }

    /// Detects running voters that reject a candidate for the given reason.
    fn rejected(&self, reason: Option<Rejection>) -> Found {
        let cut_off = self.cut_off();
        let is_selected =
            |voter, candidate| !cut_off.contains(&candidate) && !self.context.down.contains(&voter);
        let (rejected, evidence) = self.symptoms.most_rejected(reason, is_selected)?;
        Some((CauseKind::Rejected(rejected), evidence))
    }

    /// Detects rejections that happen in healthy elections too. They only count if they deny a quorum.
    fn rejected_by_quorum(&self, reason: Option<Rejection>) -> Found {
        self.rejected(reason).filter(|(kind, _)| {
            matches!(kind, CauseKind::Rejected(rejected)
                if self.context.voters.are_needed(rejected.candidate, &rejected.voters))
        })
    }

    /// Detects servers that are candidates against each other in most terms.
    fn split_vote(&self) -> Found {
        let terms = &self.symptoms.candidacies;
        let contested = Vec::from_iter(terms.values().filter(|rivals| rivals.len() > 1));
        // A single split vote is normal.
        let rivals = contested.last().filter(|_| contested.len() > 1 && contested.len() * 2 > terms.len())?;
        Some((CauseKind::SplitVote(rivals.keys().copied().collect()), rivals.values().copied().collect()))
    }

    /// Detects a candidate that logs its requests but too few replies. A single round may just be unfinished.
    fn no_replies(&self) -> Found {
        let symptoms = self.symptoms;
        symptoms.searches.iter().filter(|(_, search)| search.rounds() > 1).find_map(|(&candidate, search)| {
            let has_replied = |voter: &NodeId| {
                symptoms.grants.contains(&(candidate, *voter))
                    || symptoms.rejections.keys().any(|&(by, of, _)| (by, of) == (*voter, candidate))
            };
            let asked =
                symptoms.requests.iter().filter(|(from, _)| *from == candidate).map(|(_, voter)| *voter);
            let peers: Servers = asked.filter(|voter| !has_replied(voter)).collect();
            let matters = self.context.voters.are_needed(candidate, &peers);
            matters.then(|| (CauseKind::NoReplies { candidate, peers }, vec![search.last]))
        })
    }
}
