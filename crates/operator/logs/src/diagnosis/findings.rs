//! Collects the observations that go with the diagnosis: stopped servers, failed connections, slow disks.
//!
//! Few programs log that a problem has ended. So a finding is dropped as soon as a later line suggests that
//! it's over, and the rest carry the time at which they were logged.

use super::cause::LOOPBACKS;
use super::context::Context;
use super::coverage::replaced_leader;
use super::events::{Event, EventKind, MAX_TRANSFER};
use super::leadership::Leadership;
use super::outage::{LOG_LAG, MAX_DETECTION, Outage, SAME_OUTAGE};
use super::state::MAX_REPLY;
use super::symptoms::{FailedLink, Search, Symptoms};
use super::{
    Cause, CauseKind, Citation, Departure, Doubt, Fact, Finding, LONG_OUTAGE, LeaderLoss, LossReason, MINUTE,
    Position, Quote, Servers, State,
};
use crate::MAX_SKEW;
use crate::line::{Kind, Lifecycle, Line, LinkErrorKind, Rejection, Role, Symptom};
use crate::order::TOLERANCE;
use protocol::NodeId;
use std::collections::BTreeMap;
use std::net::SocketAddr;

/// More findings than this would bury the answer. Crashes are always reported.
const MAX_FINDINGS: usize = 6;
/// This many elections are worth pointing out, if they fail or are within `ELECTION_WINDOW` of the end.
const MANY_ELECTIONS: usize = 3;
const ELECTION_WINDOW: u64 = 60 * MINUTE;

/// Returns the problems that were logged recently and aren't known to have ended.
pub(super) fn current_symptoms(context: &Context, state: &State, open: Option<&Outage>) -> Symptoms {
    let (leader, from) = match *state {
        State::Leader { leader, since, .. } => (Some(leader), since.at),
        State::UnidentifiedLeader { at, .. } => (None, at),
        State::LastSeen { .. } => (None, context.leaderships.last().map_or(0, |last| last.from)),
        _ => (None, open.map_or(0, |open| open.from)),
    };

    // The last line that shows each server working normally.
    let is_healthy = |event: &&Event| match event.kind {
        EventKind::Follows(_) | EventKind::FollowsUnidentified | EventKind::LeaderSeen(..) => {
            context.lines[event.position].symptom.is_none()
        }
        EventKind::BecameFollower | EventKind::Departed(Departure::HigherTerm { .. }) => state.has_leader(),
        _ => false,
    };
    let last_healthy: BTreeMap<NodeId, Position> =
        context.events.iter().filter(is_healthy).map(|event| (event.server, event.position)).collect();
    let has_recovered = |server: NodeId, at: Position| {
        last_healthy
            .get(&server)
            .is_some_and(|healthy| *healthy > at && context.times[*healthy] >= context.last_seen(at))
    };

    let leader_reports_links = context.events.iter().any(|event| {
        Some(event.server) == leader
            && event.position >= from
            && matches!(event.kind, EventKind::Symptom(Symptom::Unreachable(..)))
    });
    let last_election = context.leaderships.last().map_or(0, |leadership| leadership.from);

    let is_current = |&&Event { position, server, ref kind }: &&Event| {
        let is_in_period = if state.has_leader() {
            position >= from || context.last_seen(position) > context.times[from].saturating_add(MAX_REPLY)
        } else {
            context.times[from].saturating_sub(context.last_seen(position)) < SAME_OUTAGE
        };
        let is_problem = match *kind {
            EventKind::Symptom(Symptom::Unreachable(peer, _)) => match leader {
                Some(leader) if peer == leader => !has_recovered(server, position),
                // The leader knows best whom it can't reach. Others may be failing with leftover requests.
                Some(leader) if server != leader && leader_reports_links => false,
                Some(_) => !has_recovered(peer, position),
                None => true,
            },
            // A candidate's own log shows better whether it's still campaigning.
            EventKind::RejectedVote(candidate, _) => {
                position >= from
                    && !matches!(*state, State::LastSeen { leader, .. } if leader == candidate)
                    && leader
                        .is_none_or(|leader| leader != candidate && !context.observed.contains(&candidate))
            }
            EventKind::Symptom(Symptom::Error(_)) => {
                position >= last_election && !has_recovered(server, position)
            }
            EventKind::Symptom(Symptom::Stalled(_)) => {
                context.last_seen(position) >= context.times[last_election]
            }
            EventKind::Symptom(Symptom::Reconnected(_)) => return true,
            EventKind::Symptom(_) => !kind.is_search(),
            // The other events can only cancel problems.
            _ => return !kind.is_search(),
        };
        is_problem && is_in_period && context.is_recent(position)
    };

    let is_settled = |event: &Event| {
        !state.has_leader()
            && context.leaderships.last().is_some_and(|last| context.is_settled_by(event, last))
    };
    Symptoms::collect(context, context.events.iter().filter(is_current).filter(|event| !is_settled(event)))
}

/// Returns the error with which a server crashed, if its log ends with a crash.
pub(super) fn crash_error(context: &Context, server: NodeId) -> Option<Quote> {
    first_stop(context, server).filter(|stop| has_crashed(context, *stop))?;
    exit_error(context, server)
}

/// Returns the error with which a server crashed, or which it gave as the reason for shutting down.
fn exit_error(context: &Context, server: NodeId) -> Option<Quote> {
    let stop = first_stop(context, server)?;
    let error = context.first_error(server, stop)?;

    let is_same_line = context.lines[error.at].location == context.lines[stop].location;
    (has_crashed(context, stop) || is_same_line).then_some(error)
}

/// Returns the first line of the shutdown or crash with which a server's log ends.
fn first_stop(context: &Context, server: NodeId) -> Option<Position> {
    let last = context.last_lifecycle(server)?;
    let lifecycle = (0..=last)
        .rev()
        .filter(|at| context.lines[*at].server == server && context.lines[*at].lifecycle.is_some());

    let is_same_stop =
        |at: &Position| context.lines[*at].stops_server() && context.between(*at, last) < SAME_OUTAGE;
    let stops: Vec<Position> = lifecycle.clone().take_while(is_same_stop).collect();
    let first = *stops.last()?;

    // A server that fails to start may log an orderly shutdown first, and the fatal error afterwards.
    let has_just_started = lifecycle.clone().nth(stops.len()).is_some_and(|start| {
        context.lines[start].lifecycle == Some(Lifecycle::Started)
            && context.between(start, first) < MAX_REPLY
    });
    let crash = stops.into_iter().rfind(|stop| has_just_started && has_crashed(context, *stop));
    Some(crash.unwrap_or(first))
}

/// Returns the error that has kept the last election's winner from leading. Any later errors are only its effects.
fn failure_to_lead(context: &Context) -> Option<Quote> {
    let at =
        context.lines.iter().rposition(|line| line.blocks_leadership || line.role == Some(Role::Leader))?;
    let line = &context.lines[at];
    let Some(Symptom::Error(message)) = &line.symptom else { return None };
    context.is_recent(at).then(|| Quote { server: line.server, at, message: message.clone() })
}

fn has_crashed(context: &Context, stop: Position) -> bool {
    context.lines[stop].symptom == Some(Symptom::Crashed)
}

/// Returns true if a connection went to an address other than a loopback one, and nothing may have been listening there.
fn is_refused_remotely(lines: &[Line], link: &FailedLink) -> bool {
    let words = lines[link.error_at].text.split(|c: char| !c.is_ascii_hexdigit() && !".:[]".contains(c));
    let mut addresses = words.filter_map(|word| word.trim_end_matches([':', '.']).parse::<SocketAddr>().ok());
    link.error.as_ref().is_none_or(|error| error.kind == LinkErrorKind::Refused)
        && addresses.any(|address| !address.ip().is_loopback())
}

/// Collects the findings for a diagnosis whose main parts are known.
pub(super) struct Collector<'a> {
    pub(super) context: &'a Context<'a>,
    pub(super) state: &'a State,
    pub(super) cause: Option<&'a Cause>,
    pub(super) leader_loss: Option<&'a LeaderLoss>,
    /// The outage that the last leadership ended.
    pub(super) last: Option<&'a Outage<'a>>,
    /// The outage that lasts until the logs end.
    pub(super) open: Option<&'a Outage<'a>>,
    pub(super) current: &'a Symptoms,
}

impl Collector<'_> {
    /// Returns the findings, most important first.
    pub(super) fn collect(&self) -> Vec<Finding> {
        let mut findings = Vec::from_iter(self.space_alarm());
        findings.extend(self.clocks());
        findings.extend(self.misconfiguration());
        findings.extend(self.failed_lookups());
        findings.extend(self.unjoined_winner());
        if let (State::Leader { .. }, Some(leadership)) = (self.state, self.context.leaderships.last()) {
            findings.extend(self.previous_leader(leadership));
            findings.extend(self.servers_without_leader(leadership));
            findings.extend(self.transfer(leadership));
        }

        let strays = self.context.strays.iter();
        findings.extend(strays.map(|(&server, &at)| Fact::SeparateCluster(server).at(at)));
        findings.extend(self.lost_data());
        findings.extend(self.stopped_servers());
        findings.extend(self.unclear_starts());
        findings.extend(self.removed_voters());
        findings.extend(self.quorum_searching());
        findings.extend(self.connections());
        findings.extend(self.unknown_addresses());
        findings.extend(self.suspect_addresses());
        findings.extend(self.warnings());
        findings.extend(self.rejections());
        findings.extend(self.failed_elections());
        findings.extend(self.ended_logs());
        findings.extend(self.frequent_elections());

        if !self.state.is_outage() && !matches!(self.state, State::Leader { .. } | State::LastSeen { .. }) {
            findings.extend(self.last_activity(findings.is_empty()));
        }
        let surplus = findings.split_off(findings.len().min(MAX_FINDINGS));
        findings.extend(surplus.into_iter().filter(|finding| finding.fact.is_crash()));

        if let State::NoLeader { since } | State::NoLeaderOn { since, .. } = self.state
            && self.cause.is_none()
            && self.context.has_timestamps()
            && self.context.end - self.context.times[since.at] < MAX_REPLY
        {
            findings.push(Fact::LogsEndEarly.at(since.at));
        }
        findings
    }

    fn cause_kind(&self) -> Option<&CauseKind> {
        self.cause.map(|cause| &cause.kind)
    }

    /// Reports etcd's NOSPACE alarm. It outlasts elections and restarts, so its age doesn't matter.
    fn space_alarm(&self) -> Option<Finding> {
        let lines = self.context.lines;
        let cleared = lines.iter().rposition(|line| line.symptom == Some(Symptom::SpaceAlarmCleared));
        // Requests that failed just before it was cleared may be logged just after.
        let is_after =
            |at: &Position| cleared.is_none_or(|cleared| self.context.between(cleared, *at) > LOG_LAG);
        let at =
            (0..lines.len()).filter(is_after).find(|at| lines[*at].symptom == Some(Symptom::SpaceAlarm))?;
        Some(Fact::SpaceAlarm(lines[at].server).at(at))
    }

    /// Reports the largest offset of a clock, and the servers that needed it.
    fn clocks(&self) -> Option<Finding> {
        let Context { input, observed, lines, .. } = self.context;
        let shift_of = |server: &NodeId| input.clocks.shifts[server.slot()];
        let shift = observed.iter().map(shift_of).max_by_key(|shift| shift.unsigned_abs())?;

        let shifted_by = |shift: i64| {
            observed
                .iter()
                .copied()
                .filter(move |server| shift_of(server).abs_diff(shift) <= TOLERANCE.unsigned_abs())
        };

        let servers: Servers = shifted_by(shift).collect();
        let peers: Servers = shifted_by(0).collect();
        let at = lines.iter().position(|line| Some(line.location) == input.clocks.evidence)?;

        (shift.saturating_abs() > TOLERANCE && lines.iter().any(|line| line.is_sparse))
            .then_some(Fact::ClocksDisagree { servers, peers, shift }.at(at))
    }

    /// Reports a cluster mismatch and a refused connection. A line that names the peer says more.
    fn misconfiguration(&self) -> Vec<Finding> {
        let is_cause = matches!(self.cause_kind(), Some(CauseKind::ClusterMismatch { .. }));
        // The choice mustn't depend on the order of the files.
        let reports = self.current.mismatches.iter().filter(|(_, peers)| !peers.is_empty());
        let mismatch =
            reports.min_by_key(|(server, _)| self.context.id(**server)).and_then(|(&server, peers)| {
                peers.first_key_value().map(|(&peer, &at)| Fact::ClusterMismatch { server, peer }.at(at))
            });

        let is_unreported =
            |kind: &LinkErrorKind| *kind != LinkErrorKind::Mismatch || (!is_cause && mismatch.is_none());
        let refusals = self.current.refusals.values().filter(|(kind, _)| is_unreported(kind));
        let refusal = refusals
            .max_by_key(|(_, quote)| quote.at)
            .map(|(kind, quote)| Fact::Refused(*kind, quote.clone()).at(quote.at));
        mismatch.filter(|_| !is_cause).into_iter().chain(refusal).collect()
    }

    /// Reports the host names that have failed to resolve since a leader was last seen. Healthy clusters also log
    /// a few failed lookups as they start.
    fn failed_lookups(&self) -> Vec<Finding> {
        let context = self.context;
        let leader_seen = context.lines.iter().rposition(Line::shows_leader).map(|at| context.times[at]);
        let finding = |(&server, hosts): (&NodeId, &BTreeMap<String, Position>)| {
            let failing = hosts.iter().filter(|(_, at)| Some(context.last_seen(**at)) > leader_seen);
            let (hosts, lines): (Vec<String>, Vec<Position>) =
                failing.map(|(host, at)| (host.clone(), at)).unzip();
            let last = lines.into_iter().max_by_key(|at| context.last_seen(*at))?;
            Some(Fact::Unresolved { server, hosts }.at(Citation::LastRepeat(last)))
        };
        self.current.failed_lookups.iter().filter_map(finding).collect()
    }

    fn unjoined_winner(&self) -> Option<Finding> {
        let lines = self.context.lines;
        let at = lines.iter().rposition(|line| line.symptom == Some(Symptom::Elected))?;
        (!self.state.has_leader()).then_some(Fact::Elected(lines[at].server).at(at))
    }

    /// Reports how the elections of the current outage went, which may be all that a short excerpt shows.
    fn failed_elections(&self) -> Vec<Finding> {
        let Context { lines, leaderships, .. } = self.context;
        if self.state.has_leader() {
            return Vec::new();
        }

        let is_duplicate = |line: &Line| line.symptom == Some(Symptom::DuplicateVoteRequest);
        let since = leaderships.last().map_or(0, |last| last.from);
        let voted = (since..lines.len()).rfind(|at| is_duplicate(&lines[*at]));
        let mut findings = Vec::from_iter(voted.map(|at| Fact::AlreadyVoted(lines[at].server).at(at)));

        let Some(Outage { symptoms, .. }) = self.open else { return findings };
        let are_pre_votes = symptoms.searches.values().any(Search::is_stuck_in_pre_vote);
        if !are_pre_votes && !matches!(self.cause_kind(), Some(CauseKind::SplitVote(_))) {
            findings.extend(symptoms.candidacies.iter().rev().find_map(|(&term, rivals)| {
                let at = *rivals.values().max().filter(|_| rivals.len() > 1)?;
                Some(Fact::SplitVote { candidates: rivals.keys().copied().collect(), term }.at(at))
            }));
        }

        let attempts = symptoms.searches.iter().map(|(&server, search)| {
            // Some programs log each election twice, so the terms are a better count.
            let elections = if search.terms.len() > 1 { search.terms.len() } else { search.elections };
            let count = elections.max(search.pre_votes);
            let is_pre_vote = search.pre_votes > elections || search.is_stuck_in_pre_vote();
            (count, is_pre_vote, server)
        });
        let most = attempts.max().filter(|(count, ..)| *count >= MANY_ELECTIONS);
        findings.extend(most.map(|(count, is_pre_vote, server)| {
            Fact::RepeatedElections { server, count, is_pre_vote }.at(symptoms.searches[&server].last)
        }));

        findings
    }

    /// Returns the line at which a server stopped, if the diagnosis reports that as the loss of the leader.
    fn reported_departure(&self, server: NodeId) -> Option<Position> {
        let loss = self.leader_loss.filter(|loss| loss.leader == server)?;
        let LossReason::Departed { how, at, .. } = loss.reason else { return None };
        matches!(how, Departure::ShutDown | Departure::Stopped | Departure::Crashed).then_some(at)
    }

    /// Reports a previous leader that didn't notice in time that it had been replaced.
    fn previous_leader(&self, current: &Leadership) -> Option<Finding> {
        let context = self.context;
        let previous =
            context.leaderships.iter().rev().nth(1).filter(|previous| previous.leader != current.leader)?;
        let server = previous.leader;

        match previous.end {
            Some((at, Departure::LostQuorum | Departure::HigherTerm { .. } | Departure::SteppedDown)) => {
                let agree = context.input.clocks.agree(server, current.leader);
                let margin = if agree { LOG_LAG + TOLERANCE.unsigned_abs() } else { MAX_SKEW };
                let is_late = context.between(current.from, at) > margin
                    && !context.has_started(server, previous.from, at);
                is_late.then_some(Fact::LateStepDown(server).at(at))
            }
            Some(_) => None,
            None => {
                let at = context.lines.iter().rposition(|line| {
                    line.server == server && (line.is_leader_only || line.role == Some(Role::Leader))
                })?;
                let is_leader = context.cluster[server.slot()].role == Some(Role::Leader);
                (is_leader && context.is_clearly_after(at, current.from))
                    .then_some(Fact::StaleLeader(server).at(at))
            }
        }
    }

    /// Reports the servers that lack a leader although the cluster has one.
    fn servers_without_leader(&self, leadership: &Leadership) -> Vec<Finding> {
        let context = self.context;
        let mut findings = Vec::new();

        for (&server, search) in self.open.iter().flat_map(|open| &open.symptoms.searches) {
            let has_restarted = context.has_started(server, search.last + 1, context.lines.len() - 1);
            if context.down.contains(&server) || has_restarted || search.is_follower_again {
                continue;
            }
            if let Some(reason) = search.ineligible {
                // A server doesn't always log that it has joined, so the line must be newer than the
                // election.
                if context.between(leadership.from, search.last) > MAX_REPLY && context.is_recent(search.last)
                {
                    findings.push(Fact::Ineligible { server, reason }.at(search.last));
                }
            } else if search.rounds() > 1 {
                findings.push(Fact::StillSearching(server).at(search.last));
            } else if search.timeouts > 0 && leadership.followers.contains_key(&server) {
                findings.push(Fact::LostLeader { server, has_recovered: false }.at(search.first));
            }
        }

        let lost = Some(Symptom::LostLeader(leadership.leader));
        if let Some(at) =
            (leadership.from..context.lines.len()).rfind(|at| context.lines[*at].symptom == lost)
        {
            let server = context.lines[at].server;
            if leadership.followers.get(&server).is_some_and(|followed| *followed > at) {
                findings.push(Fact::LostLeader { server, has_recovered: true }.at(at));
            }
        }

        findings
    }

    fn transfer(&self, leadership: &Leadership) -> Option<Finding> {
        let Context { lines, times, end, .. } = self.context;
        let mut recent =
            (leadership.from..lines.len()).rev().take_while(|at| end - times[*at] <= MAX_TRANSFER);
        recent.find_map(|at| {
            let to = lines[at].transfer_target().filter(|_| lines[at].server == leadership.leader)?;
            Some(Fact::TransferStarted(to).at(at))
        })
    }

    /// An election among the other servers doesn't help one whose log ends with the loss of its data.
    fn servers_without_data(&self) -> BTreeMap<NodeId, Position> {
        let Context { observed, lines, .. } = self.context;
        let last_lines =
            observed.iter().filter_map(|&server| Some((server, self.context.last_line(server)?)));
        let mut servers = self.open.map_or_default(|open| open.symptoms.lost_data.clone());
        servers.extend(last_lines.filter(|(_, at)| lines[*at].symptom == Some(Symptom::LostData)));
        servers
    }

    fn lost_data(&self) -> Vec<Finding> {
        if matches!(self.cause_kind(), Some(CauseKind::LostData(_))) {
            return Vec::new();
        }
        self.servers_without_data().into_iter().map(|(server, at)| Fact::LostData(server).at(at)).collect()
    }

    fn stopped_servers(&self) -> Vec<Finding> {
        let context = self.context;
        let without_data = self.servers_without_data();
        let finding = |&server: &NodeId| {
            let is_cause = matches!(self.cause_kind(), Some(CauseKind::Down(servers) | CauseKind::Sealed(servers))
                if servers.contains(&server));
            if context.cluster[server.slot()].is_sealed {
                return context
                    .last_lifecycle(server)
                    .filter(|_| !is_cause)
                    .map(|at| Fact::Sealed(server).at(at));
            }

            let at = first_stop(context, server).filter(|_| !without_data.contains_key(&server))?;
            let has_crashed = has_crashed(context, at);
            let departure = self.reported_departure(server);
            let is_reported = if has_crashed {
                departure == Some(at)
            } else {
                is_cause || departure.is_some_and(|departure| context.between(departure, at) <= LOG_LAG)
            };
            let error = exit_error(context, server);
            (!is_reported).then_some(Fact::Stopped { server, has_crashed, error }.at(at))
        };
        context.down.iter().filter_map(finding).collect()
    }

    fn unclear_starts(&self) -> impl Iterator<Item = Finding> {
        let is_unreported = |error: &Quote| !matches!(self.state, State::LastSeen { doubt: Doubt::FailedStart(quoted), .. } if quoted == error);
        self.context
            .unclear_starts()
            .filter(is_unreported)
            .map(|error| Fact::UnclearStart(error.clone()).at(error.at))
    }

    /// Reports the servers that a leader took out of the configuration, as Consul's autopilot does.
    fn removed_voters(&self) -> Vec<Finding> {
        let mut removed: BTreeMap<NodeId, Position> = BTreeMap::new();
        for (at, line) in self.context.lines.iter().enumerate() {
            if let Some(Symptom::RemovedMember(server)) = line.symptom
                && !self.context.voters.contains(server)
            {
                removed.insert(server, at);
            }
        }
        removed.retain(|_, at| self.state.is_outage() || self.context.is_recent(*at));
        removed.into_iter().map(|(server, at)| Fact::Removed(server).at(at)).collect()
    }

    fn connections(&self) -> Vec<Finding> {
        let Collector { context, current, .. } = *self;
        let explained: Servers = match self.cause_kind() {
            Some(CauseKind::Unreachable { links, .. }) => {
                links.iter().flat_map(|links| &links.to).copied().collect()
            }
            _ => Servers::new(),
        };

        let is_unreported = |server: NodeId, peer: NodeId| {
            let is_mismatch = current.mismatches.get(&server).is_some_and(|peers| peers.contains_key(&peer));
            let is_stopped = context.down.contains(&server) || context.down.contains(&peer);
            let is_member = context.voters.contains(peer) || !context.voters.are_listed;
            is_member
                && !is_stopped
                && !is_mismatch
                && !explained.contains(&peer)
                && !explained.contains(&server)
        };

        let (links, _) = current.broken_links(context, is_unreported);
        links.iter().map(|links| Fact::Unreachable(links.clone()).at(links.latest)).collect()
    }

    /// Reports failed connections to addresses that may be wrong, or may be a known server's other address.
    fn unknown_addresses(&self) -> Vec<Finding> {
        let failed = self.current.failed_addresses.iter().filter(|_| !self.state.has_leader());
        failed
            .filter_map(|(&server, addresses)| {
                let (at, error) = addresses.values().max()?.clone();
                let same_error = addresses.iter().filter(|(_, (_, other))| *other == error);
                let addresses = same_error.map(|(address, _)| address.clone()).collect();
                Some(Fact::UnknownAddresses { server, addresses, error }.at(at))
            })
            .collect()
    }

    /// Reports unreachable servers that listen on an address their peers may not be using.
    fn suspect_addresses(&self) -> Vec<Finding> {
        let Some(Outage { symptoms, .. }) = self.open.filter(|_| self.state.is_outage()) else {
            return Vec::new();
        };

        let lines = self.context.lines;
        let finding = |(&server, &at): (&NodeId, &Position)| {
            let mut links = symptoms.failed_links.values().filter_map(|links| links.get(&server));
            if let Some(Symptom::Moved { address, configured }) = lines[at].symptom.clone() {
                let is_missed =
                    links.any(|link| !LOOPBACKS.iter().any(|local| lines[link.first].text.contains(local)));
                return is_missed.then(|| Fact::Moved { server, address, configured }.at(at));
            }

            let has_stopped = lines[at..].iter().any(|line| line.server == server && line.stops_server());
            let is_missed = links.any(|link| link.last >= at && is_refused_remotely(lines, link));
            (is_missed && !has_stopped).then(|| Fact::ListensOnLoopback(server).at(at))
        };
        symptoms.suspect_addresses.iter().filter_map(finding).collect()
    }

    /// Reports one disk problem, one stall and one error: the latest of each.
    fn warnings(&self) -> Vec<Finding> {
        let context = self.context;
        let mut sources = vec![self.current];
        // What the previous leader logged just before it was replaced may explain the failover.
        let mut before_failover = Symptoms::default();
        if let (Some(loss), Some(last), true) = (self.leader_loss, self.last, self.state.has_leader())
            && !matches!(
                loss.reason,
                LossReason::Departed { how: Departure::ShutDown | Departure::Transferred(_), .. }
            )
        {
            let is_close = |quote: &Quote| {
                quote.server == loss.leader && context.between(quote.at, last.since) <= MAX_DETECTION
            };
            before_failover
                .disks
                .extend(last.symptoms.disks.clone().into_iter().filter(|(_, (_, quote))| is_close(quote)));
            before_failover
                .stalls
                .extend(last.symptoms.stalls.clone().into_iter().filter(|(_, quote)| is_close(quote)));
            sources.push(&before_failover);
        }

        let quoted = match (self.cause_kind(), self.leader_loss.map(|loss| &loss.reason)) {
            (Some(CauseKind::DiskFailure { quote, .. }), _) => Some(quote.at),
            (_, Some(LossReason::Departed { error: Some(error), .. })) => Some(error.at),
            _ => None,
        };
        let unclear: Servers = context.unclear_starts().map(|error| error.server).collect();
        let is_unreported = |quote: &Quote| Some(quote.at) != quoted && !unclear.contains(&quote.server);
        // The error with which a server stopped is quoted there, unless it was the leader and shut down.
        let is_running = |quote: &&Quote| {
            let is_former_leader = self.reported_departure(quote.server).is_some();
            let quoted = if is_former_leader { crash_error } else { exit_error };
            !context.down.contains(&quote.server) || quoted(context, quote.server).is_none()
        };

        let disks = sources
            .iter()
            .flat_map(|symptoms| symptoms.disks.values())
            .filter(|(_, quote)| is_unreported(quote));
        let disk = disks.clone().max_by_key(|(_, quote)| quote.at).map(|(fault, quote)| {
            let alike = disks.filter(|(other, _)| other == fault).map(|(_, other)| other.server);
            let others = alike.filter(|other| *other != quote.server).collect();
            Fact::Disk { fault: *fault, quote: quote.clone(), others }.at(quote.at)
        });

        let stall = sources.iter().flat_map(|symptoms| symptoms.stalls.values()).max_by_key(|quote| quote.at);
        let errors = self.current.errors.values().filter(|quote| is_unreported(quote)).filter(is_running);
        let error = failure_to_lead(context).or_else(|| errors.max_by_key(|quote| quote.at).cloned());

        let stall = stall.map(|quote| Fact::Stall(quote.clone()).at(quote.at));
        let error = error.map(|quote| Fact::Error(quote.clone()).at(quote.at));
        [disk, stall, error].into_iter().flatten().collect()
    }

    fn rejections(&self) -> Option<Finding> {
        if matches!(self.cause_kind(), Some(CauseKind::Rejected(_) | CauseKind::StaleLease { .. })) {
            return None;
        }

        let reasons = [
            Some(Rejection::NotMember),
            Some(Rejection::StaleLog),
            Some(Rejection::HasLeader),
            Some(Rejection::HasVoted),
            None,
        ];
        let is_running = |voter, _| self.context.is_running(voter);
        let (rejected, lines) =
            reasons.into_iter().find_map(|reason| self.current.most_rejected(reason, is_running))?;
        Some(Fact::Rejected(rejected).at(lines.into_iter().max()?))
    }

    /// Reports a quorum that fails to elect a leader for no recognised reason. ZooKeeper and NATS log no
    /// errors for a while when a partition silently drops their packets.
    fn quorum_searching(&self) -> Option<Finding> {
        let context = self.context;
        let is_unexplained = matches!(self.state, State::NoLeader { .. })
            && self.cause.is_none()
            && self.current.failed_addresses.is_empty()
            && self.current.refusals.is_empty();

        let Outage { symptoms, since, .. } =
            self.open.filter(|_| is_unexplained && context.has_all_logs())?;
        let is_searching = |server: &NodeId| {
            symptoms.searches.get(server).is_some_and(|search| search.last >= *since)
                && !context.down.contains(server)
                && symptoms.failed_links.values().all(|links| !links.contains_key(server))
        };

        let servers: Servers = context.voters.known.iter().copied().filter(is_searching).collect();
        let at = servers.iter().map(|server| symptoms.searches[server].last).max()?;
        let is_prolonged = context.end.saturating_sub(context.times[*since]) > LONG_OUTAGE;
        (is_prolonged && servers.len() * 2 > context.voters.count)
            .then_some(Fact::QuorumSearching(servers).at(at))
    }

    /// Reports the missing servers whose logs simply stop, as they do when a process is killed or paused.
    fn ended_logs(&self) -> Vec<Finding> {
        let context = self.context;
        let links = self
            .open
            .iter()
            .map(|open| &open.symptoms)
            .chain([self.current])
            .flat_map(|symptoms| &symptoms.failed_links);
        let mut missing: Servers = links.flat_map(|(_, links)| links.keys().copied()).collect();

        for (leader, at) in
            self.leader_loss.and_then(LeaderLoss::lost_contact).into_iter().chain(replaced_leader(context))
        {
            if context.log_end(leader).is_some_and(|end| end <= context.times[at]) {
                missing.insert(leader);
            }
        }
        if self.state.is_outage() {
            missing.extend(&context.voters.known);
        }

        let without_data = self.servers_without_data();
        missing.retain(|server| {
            let is_leader = matches!(self.state, State::Leader { leader, .. } if leader == server);
            context.is_silent(*server)
                && !is_leader
                && !context.down.contains(server)
                && !without_data.contains_key(server)
        });

        missing
            .into_iter()
            .filter_map(|server| {
                Some(Fact::LogEnds(server).at(Citation::FileEnd(context.last_line(server)?)))
            })
            .collect()
    }

    fn frequent_elections(&self) -> Option<Finding> {
        let Context { leaderships, times, end, .. } = self.context;
        let old = leaderships.partition_point(|leadership| end - times[leadership.from] > ELECTION_WINDOW);
        let (first, later) = leaderships[old..].split_first()?;
        (later.len() >= MANY_ELECTIONS).then_some(Fact::FrequentElections(later.len()).at(first.from))
    }

    /// Reports the last vote where the leader is unknown, or else whatever a server last did.
    fn last_activity(&self, has_no_findings: bool) -> Option<Finding> {
        let context = self.context;
        let from = context.leaderships.last().map_or(0, |leadership| leadership.from);
        let newest_first = || context.lines.iter().enumerate().skip(from).rev();
        let mut events = context.events.iter().rev().take_while(|event| event.position >= from);

        let vote = events.find_map(|&Event { position: at, server: voter, ref kind }| match *kind {
            EventKind::GrantedVote(candidate) => {
                Some(Fact::Vote { voter, candidate, is_granted: true }.at(at))
            }
            _ => None,
        });
        if vote.is_some() || *self.state != State::Unknown || !has_no_findings {
            return vote;
        }

        newest_first().find_map(|(at, line)| {
            let server = line.server;
            if let Some(request) =
                line.received().filter(|message| matches!(message.kind, Kind::RequestVote | Kind::PreVote))
            {
                Some(Fact::Vote { voter: server, candidate: request.from, is_granted: false }.at(at))
            } else if line.lifecycle == Some(Lifecycle::Started) {
                Some(Fact::Started(server).at(at))
            } else {
                (line.role == Some(Role::Follower)).then_some(Fact::Follower(server).at(at))
            }
        })
    }
}
