//! Works out which periods each log covers.
//!
//! Logs rarely begin together. With `tail -n 100`, a dead server's lines reach much further back than a busy
//! one's, and whatever the busy one did in between is missing. Nor do they end together: a killed server's log
//! just stops.

use super::context::Context;
use super::leadership::Leadership;
use super::outage::LOG_LAG;
use super::symptoms::{Search, Symptoms};
use super::{Doubt, Fact, Finding, LeaderLoss, Position, Quote, Servers, State};
use crate::line::{Lifecycle, Line, Role, Symptom};
use protocol::NodeId;
use std::collections::BTreeMap;

/// Returns the first line of the last log to begin, if its server may have led unnoticed between `previous`
/// and the `next` leadership on record, or the end of the logs.
pub(super) fn gap_after(
    context: &Context,
    previous: &Leadership,
    next: Option<&Leadership>,
) -> Option<Position> {
    let next_term = next.and_then(|next| next.term);
    let is_next_term =
        previous.term.zip(next_term).is_some_and(|(term, next)| next.saturating_sub(term) <= 1);
    if is_next_term || !context.has_timestamps() {
        return None;
    }

    let last_evidence = last_evidence(context, previous, next);
    let late_start = |server: &NodeId| {
        let first = context.lines.iter().position(|line| line.server == *server)?;
        let is_late = context.lines[first].is_sparse && context.between(last_evidence, first) > LOG_LAG;
        (is_late && !is_still_in_term(context, *server, previous)).then_some(first)
    };
    context.observed.iter().filter_map(late_start).max()
}

/// Returns the last line which shows that nobody had replaced a leader yet.
fn last_evidence(context: &Context, leadership: &Leadership, next: Option<&Leadership>) -> Position {
    let Leadership { leader, from, end, .. } = *leadership;
    let until = next.map_or(context.lines.len(), |next| next.from);
    let shows_it = |line: &Line| {
        let is_own = line.server == leader && line.is_leader_only;
        is_own || line.leader == Some(leader) || line.symptom == Some(Symptom::LostLeader(leader))
    };

    let departure = end.map(|(at, _)| at).filter(|at| *at <= until);
    departure.or_else(|| (from..until).rfind(|at| shows_it(&context.lines[*at]))).unwrap_or(from)
}

/// Returns true if the first term in a server's log shows that it hadn't won a later one than this leader's.
fn is_still_in_term(context: &Context, server: NodeId, leadership: &Leadership) -> bool {
    let first = context.lines.iter().find(|line| line.server == server && line.term.is_some());
    let Some((line, term)) = first.zip(leadership.term) else { return false };
    line.term <= Some(term.saturating_add(u64::from(line.role == Some(Role::Candidate))))
}

/// Returns true if a server was already looking for a leader when its log begins, so that the first line of
/// its search doesn't show when the search began.
pub(super) fn begins_searching(context: &Context, server: NodeId, search: &Search) -> bool {
    let is_settled =
        |line: &Line| line.lifecycle.is_some() || line.shows_leader() || line.role == Some(Role::Follower);
    let has_led = |leadership: &Leadership| leadership.leader == server && leadership.from <= search.first;

    search.lost.is_none()
        && !context.leaderships.iter().any(has_led)
        && context.lines[search.first].is_sparse
        && !context.lines[..search.first].iter().any(|line| line.server == server && is_settled(line))
}

/// Returns the servers whose logs end with a stop. If the next line of the same log is a start, the lines before
/// it probably just failed to identify their server.
pub(super) fn left_down(context: &Context) -> Servers {
    let is_followed_by_start = |server: NodeId| {
        let last = context.lines.iter().rfind(|line| line.server == server)?;
        let is_same_log =
            |line: &&Line| (line.location.file, line.source) == (last.location.file, last.source);
        let later = context.lines.iter().filter(is_same_log).filter(|line| line.location > last.location);
        Some(later.min_by_key(|line| line.location)?.lifecycle == Some(Lifecycle::Started))
    };
    context.down.iter().copied().filter(|server| is_followed_by_start(*server) != Some(true)).collect()
}

/// Returns the stopped servers that have logged their permanent removal since they last started.
pub(super) fn expelled(context: &Context) -> Servers {
    let is_expelled = |server: &NodeId| {
        let own = context.lines.iter().rev().filter(|line| line.server == *server);
        own.take_while(|line| !line.starts_process()).any(|line| line.symptom == Some(Symptom::Expelled))
    };
    left_down(context).into_iter().filter(is_expelled).collect()
}

/// Returns the last leader but one, and the line at which it was replaced, unless it logged its departure.
pub(super) fn replaced_leader(context: &Context) -> Option<(NodeId, Position)> {
    let [.., previous, current] = &context.leaderships[..] else { return None };
    (previous.end.is_none() && previous.leader != current.leader).then_some((previous.leader, current.from))
}

/// Returns the servers that have logged nothing since the others began to miss them, each with the line at
/// which they did. A killed or paused process looks like this.
pub(super) fn vanished<'a>(
    context: &Context,
    state: &State,
    loss: Option<&LeaderLoss>,
    findings: &[Finding],
    symptoms: impl Iterator<Item = &'a Symptoms>,
) -> BTreeMap<NodeId, Position> {
    let links = symptoms.flat_map(|symptoms| symptoms.failed_links.values().flatten());
    let mut missed: Vec<(NodeId, Position)> = links.map(|(peer, link)| (*peer, link.first)).collect();
    missed.extend(loss.and_then(LeaderLoss::lost_contact));
    missed.extend(replaced_leader(context));
    if let State::LastSeen {
        leader,
        doubt: Doubt::Lost { at, .. } | Doubt::FailedStart(Quote { at, .. }),
        ..
    } = *state
    {
        missed.push((leader, at));
    }

    let has_vanished = |&(server, at): &(NodeId, Position)| {
        let is_leader = matches!(*state, State::Leader { leader, .. } if leader == server);
        context.observed.contains(&server)
            && context.lines[at].is_sparse
            && !is_leader
            && !context.down.contains(&server)
            && !context.has_logged_since(server, at)
            && context.log_end(server).is_none_or(|end| end <= context.times[at])
    };
    missed.retain(has_vanished);

    // Without such a line, the end of the log itself has to do.
    let ended = findings.iter().filter_map(|finding| match finding.fact {
        Fact::LogEnds(server) => {
            let time = context.log_end(server)?;
            let after = context.times.partition_point(|own| *own <= time);
            Some((server, after.min(context.lines.len() - 1)))
        }
        _ => None,
    });

    // A later item replaces an earlier one, so each server keeps the first line at which it was missed.
    missed.sort_unstable_by(|one, other| other.cmp(one));
    ended.chain(context.unclear_starts().map(|error| (error.server, error.at))).chain(missed).collect()
}
