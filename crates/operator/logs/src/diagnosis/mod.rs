//! Turns the merged lines into a typed [`Diagnosis`]: whether there is a leader, why not, and which lines
//! show it. Nothing here produces or inspects a sentence; that is left to `render`.
//!
//! The stages are:
//!
//! 1. `events` reduces the lines to leadership events, `strays` sets aside those of another cluster, and
//!    `leadership` works out who led when.
//! 2. `outage` finds the periods without a leader, and `symptoms` gathers what went wrong in each.
//!    `coverage` says which of those periods the logs can speak for.
//! 3. `state` decides how the logs end, `doubts` checks that the evidence supports naming a leader, and `cause`
//!    looks for the reason if there is none.
//! 4. `past`, `findings`, `errors` and `timeline` add the supporting detail.
//!
//! Operators act on the result during an outage, so a thin diagnosis is better than a wrong one. Three rules
//! follow from that: a cause must precede its effect, a problem that has ended is not current, and a missing
//! line proves nothing.

mod cause;
mod citation;
mod context;
mod coverage;
mod doubts;
mod errors;
mod events;
mod findings;
mod leadership;
mod model;
mod outage;
mod past;
mod state;
mod strays;
mod symptoms;
mod timeline;

pub(crate) use citation::{Citation, CitedLine};
pub(crate) use context::Input;
pub(crate) use errors::ErrorSummary;
pub(crate) use leadership::Leadership;
pub(crate) use model::*;

use crate::line::begins_with_start;
use crate::parse::ErrorLine;
use crate::{MAX_SKEW, MILLISECOND, MINUTE, SECOND};
use context::Context;
use outage::Outage;
use protocol::NodeId;
use state::MAX_REPLY;
use std::collections::BTreeMap;
use symptoms::Symptoms;

/// How many of the most recent outages are analysed.
const MAX_OUTAGES: usize = 5;
/// How many lines are quoted as evidence.
const MAX_EVIDENCE: usize = 4;
/// An outage that lasts longer than this was more than an ordinary failover.
const LONG_OUTAGE: u64 = 15 * SECOND;

/// Diagnoses the merged logs. `error_lines` are the last warnings and errors of each file.
pub(crate) fn diagnose(input: Input, error_lines: &[ErrorLine]) -> Diagnosis {
    let context = &Context::new(input);
    let Context { events, leaderships, .. } = context;
    let open = Outage::between(context, events, leaderships.last(), None);
    let open = open.as_ref();
    let closed = closed_outages(context);
    let last = closed.last().filter(|outage| outage.until == leaderships.last().map(|last| last.from));

    let mut state = state::decide(context, last, open);
    let mut current = findings::current_symptoms(context, &state, open);
    let mut cause = match open {
        _ if !state.is_outage() && !matches!(state, State::SuccessorUnknown { .. }) => None,
        Some(open) => cause::find(context, open, true),
        None => cause::quorum_down(context),
    };
    if let State::Leader { leader, .. } = state
        && let Some(isolation) = isolation(context, &current, open, leader)
    {
        state = State::LeaderWithoutQuorum { leader, at: isolation.evidence[0] };
        cause = Some(isolation);
    }
    if let Some(weaker) = doubts::weaken(context, &state, open) {
        state = weaker;
        cause = None;
        current = findings::current_symptoms(context, &state, open);
    }

    let leader_loss = leader_loss(context, &state, last, open);
    let past_outages = if state.has_leader() { past::outages(context, &closed, last) } else { Vec::new() };
    let collector = findings::Collector {
        context,
        state: &state,
        cause: cause.as_ref(),
        leader_loss: leader_loss.as_ref(),
        last,
        open,
        current: &current,
    };

    let outages: Vec<&Outage> = closed.iter().chain(open.filter(|_| !state.has_leader())).collect();
    let is_unjoined = matches!(state, State::LastSeen { doubt: Doubt::NotJoined, .. });
    let unjoined = leaderships.last().filter(|_| is_unjoined).map(|last| last.from);
    let findings = collector.collect();
    let symptoms = open.map(|open| &open.symptoms).into_iter().chain([&current]);
    let vanished = coverage::vanished(context, &state, leader_loss.as_ref(), &findings, symptoms);

    let mut diagnosis = Diagnosis {
        log_ends: vanished.keys().filter_map(|server| Some((*server, context.log_end(*server)?))).collect(),
        vanished,
        down: coverage::left_down(context),
        crashes: context
            .down
            .iter()
            .filter_map(|&server| Some((server, findings::crash_error(context, server)?.at)))
            .collect(),
        expelled: coverage::expelled(context),
        findings,
        evidence: Vec::new(),
        decided: context.lines.len() - 1,
        timeline: timeline::build(context, &outages, unjoined),
        missing_logs: missing_logs(context).filter(|_| !matches!(state, State::Leader { .. })),
        errors: errors::summarise(context, &state, error_lines),
        leaderships: leaderships[..leaderships.len() - usize::from(unjoined.is_some())].to_vec(),
        silent_leaders: silent_leaders(context, &outages, &state),
        unjoined,
        state,
        cause,
        leader_loss,
        past_outages,
    };

    diagnosis.evidence = evidence(context, &diagnosis);
    diagnosis.decided = decisive_position(context, &diagnosis, open);
    diagnosis
}

/// Returns the most recent outages that ended with an election, oldest first.
fn closed_outages<'a>(context: &'a Context) -> Vec<Outage<'a>> {
    let leaderships = &context.leaderships;
    let ended_by =
        |(index, next)| Outage::between(context, &context.events, leaderships[..index].last(), Some(next));
    let mut outages: Vec<Outage> =
        leaderships.iter().enumerate().rev().filter_map(ended_by).take(MAX_OUTAGES).collect();
    outages.reverse();
    outages
}

/// Returns the cause if the logs of all servers show that a leader is cut off from a quorum. Some programs
/// keep such a leader in office, and a paused one can't step down.
fn isolation(context: &Context, current: &Symptoms, open: Option<&Outage>, leader: NodeId) -> Option<Cause> {
    // A follower that goes on logging without a timeout still hears from the leader. In etcd, it's enough
    // that one of the two can connect to the other.
    let still_follows = |server: NodeId, failure: Position| {
        let own = (0..context.lines.len()).filter(|at| context.lines[*at].server == server);
        let end = context.log_end(server).or_else(|| own.map(|at| context.last_seen(at)).max());
        open.is_none_or(|open| !open.symptoms.searches.contains_key(&server))
            && end.is_some_and(|end| end.saturating_sub(context.times[failure]) > MAX_REPLY)
    };

    let is_cut_off = |&&server: &&NodeId| {
        let link = |from: NodeId, to: NodeId| current.failed_links.get(&from)?.get(&to);
        let failure = link(leader, server).or(link(server, leader));
        context.down.contains(&server) || failure.is_some_and(|link| !still_follows(server, link.first))
    };
    let cut_off = context.observed.iter().filter(is_cut_off);
    if !context.has_all_logs() || !context.voters.are_needed(leader, cut_off) {
        return None;
    }

    let (links, evidence) = current.broken_links(context, |server, peer| server == leader || peer == leader);
    // Failures that stopped a while ago would have cost it its leadership if they had been real.
    let is_ongoing =
        links.iter().all(|links| context.end.saturating_sub(links.last_seen) < MINUTE - MAX_SKEW);
    let kind = CauseKind::Unreachable { links, voters: None };
    (is_ongoing && !evidence.is_empty()).then_some(Cause { kind, evidence, is_current: true })
}

/// Explains the loss of the leader before the current one, or of the last one if there is none now.
fn leader_loss(
    context: &Context,
    state: &State,
    last: Option<&Outage>,
    open: Option<&Outage>,
) -> Option<LeaderLoss> {
    let by_own_account = |leadership: &Leadership, until: Position| {
        let reason = match leadership.end {
            Some((at, how)) if at <= until => LossReason::Departed { how, at, error: None },
            _ => LossReason::Unknown { at: leadership.from },
        };
        LeaderLoss { leader: leadership.leader, reason, may_be_earlier: false }
    };
    // A leader that was killed only logs its restart. Servers whose logs are missing may have led meanwhile.
    let is_direct_predecessor = |loss: &LeaderLoss| {
        context.has_all_logs()
            || !matches!(loss.reason, LossReason::Departed { how: Departure::Restarted, .. })
    };

    match *state {
        State::Leader { leader, term, since, .. } => {
            let current = context.leaderships.last();
            let previous = context.leaderships.iter().rev().nth(1);
            let previous =
                previous.filter(|previous| coverage::gap_after(context, previous, current).is_none());
            let loss = last.and_then(|outage| outage.leader_loss(context));
            let mut loss = loss.or_else(|| Some(by_own_account(previous?, since.at)))?;

            // A server that was cut off or down for a while may have missed other leaders.
            let terms = previous.and_then(|previous| previous.term).zip(term);
            loss.may_be_earlier = !context.has_all_logs()
                && terms.is_none_or(|(previous, term)| term.saturating_sub(previous) > 1)
                && matches!(loss.reason, LossReason::Departed { at, .. }
                    if context.between(at, since.at) > LONG_OUTAGE);

            // A re-election is only worth mentioning if the leader said why it stepped down.
            let has_reason =
                matches!(loss.reason, LossReason::Departed { how, .. } if how != Departure::SteppedDown);
            (loss.leader != leader || has_reason).then_some(loss).filter(is_direct_predecessor)
        }
        // The unidentified leader may be the last known one, unless that has just logged its departure.
        State::UnidentifiedLeader { at, .. } => {
            let has_just_left = |loss: &LeaderLoss| match loss.reason {
                LossReason::Departed { at: left, .. } => context.between(left, at) < MINUTE,
                _ => false,
            };
            Some(by_own_account(context.leaderships.last()?, at))
                .filter(is_direct_predecessor)
                .filter(has_just_left)
        }
        // An election's winner that isn't in office yet has a predecessor too.
        State::LastSeen { doubt: Doubt::NotJoined, .. } => last?.leader_loss(context),
        State::LeaderWithoutQuorum { .. } | State::LastSeen { .. } => None,
        _ => open?.leader_loss(context),
    }
}

fn missing_logs(context: &Context) -> Option<MissingLogs> {
    let Context { input, voters, observed, .. } = context;
    let missing = &voters.known - observed;
    if missing.is_empty() {
        return (input.logs.max(observed.len()) < voters.count).then_some(MissingLogs::OfUnknownServers);
    }

    // A log that couldn't be matched to a server may be one of theirs.
    (input.logs <= observed.difference(input.anonymous).count()).then_some(MissingLogs::Of(missing))
}

/// Returns the lines at which the others miss or replace a leader that then logs nothing for a while, or until it starts.
fn silent_leaders(context: &Context, outages: &[&Outage], state: &State) -> BTreeMap<Position, NodeId> {
    let lines = context.lines;
    let missed = outages.iter().filter_map(|outage| Some((outage.since, outage.previous?.leader)));
    let replaced = context.leaderships.array_windows().map(|[previous, next]| (next.from, previous.leader));
    let is_silent = |&(at, leader): &(Position, NodeId)| {
        let mut soon = (at..lines.len()).take_while(|next| context.between(at, *next) <= MAX_REPLY);
        let next = soon.find(|next| lines[*next].server == leader);
        // A complete trace records crashes, so silence only means something in a sparse log.
        lines[at].is_sparse && next.is_none_or(|next| begins_with_start(&lines[next..]))
    };

    let lost = match *state {
        State::LastSeen { leader, doubt: Doubt::Lost { at, .. }, .. } => Some((at, leader)),
        _ => None,
    };
    missed.chain(replaced).chain(lost).filter(is_silent).collect()
}

/// Chooses the lines to quote: the state first, then its cause, then whatever else the answer mentions.
fn evidence(context: &Context, diagnosis: &Diagnosis) -> Vec<Citation> {
    let state = diagnosis.state.position();
    let doubt = match &diagnosis.state {
        State::LastSeen { doubt, .. } => doubt.position(),
        _ => None,
    };
    let loss = diagnosis.explained_loss().map(LeaderLoss::position);
    let cause = diagnosis.cause.iter().flat_map(|cause| cause.evidence.iter().copied());
    let past_causes =
        diagnosis.past_outages.iter().filter_map(|outage| outage.cause.as_ref()?.evidence.first().copied());
    let main = state.into_iter().chain(doubt).chain(cause).chain(loss).chain(past_causes);

    let findings = diagnosis.findings.iter().map(|finding| finding.line);
    // A connection's latest failure may not give the error that the finding names.
    let errors = diagnosis.findings.iter().filter_map(|finding| match &finding.fact {
        Fact::Unreachable(links) => Some(Citation::Line(links.line)),
        _ => None,
    });

    // One line of a file can yield several events, but is only quoted once.
    let mut lines = BTreeMap::new();
    for citation in main.map(Citation::from).chain(findings).chain(errors) {
        if lines.len() < MAX_EVIDENCE {
            lines.insert(citation.resolve(context.lines, context.input.file_ends).location, citation);
        }
    }

    let mut lines = Vec::from_iter(lines.into_values());
    lines.sort_by_key(|citation| match *citation {
        Citation::Line(at) => (context.times[at], at),
        Citation::LastRepeat(at) | Citation::FileEnd(at) => (context.last_seen(at), at),
    });
    lines
}

/// Returns the first line at which a picture of the cluster agrees with the diagnosis.
fn decisive_position(context: &Context, diagnosis: &Diagnosis, open: Option<&Outage>) -> Position {
    let last_line = context.lines.len() - 1;
    let last_evidence = diagnosis.evidence.iter().map(|line| line.position()).max().unwrap_or(last_line);
    let stops = diagnosis.down.iter().filter_map(|server| context.last_lifecycle(*server));
    let last_evidence = diagnosis.vanished.values().copied().chain(stops).fold(last_evidence, usize::max);

    let has_later_start = context.lines[last_evidence..].iter().any(|line| line.starts_process());

    match open {
        // A server that was down or sealed at the election may have joined since.
        None if diagnosis.state.has_leader() && has_later_start => last_line,
        // Show the servers that are still looking for the leader.
        Some(_) if diagnosis.state.has_leader() => last_line,
        // Connections may have started to fail while there was still a leader.
        Some(open) => {
            open.symptoms.searches.values().map(|search| search.first).fold(last_evidence, usize::max)
        }
        None => last_evidence,
    }
}
