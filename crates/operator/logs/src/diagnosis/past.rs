//! Describes the outages that have ended: whom they affected, how long they lasted, and why.

use super::context::Context;
use super::outage::{LOG_LAG, Outage};
use super::{LONG_OUTAGE, PastOutage, Position, SECOND, cause};
use crate::line::Line;
use crate::order::TOLERANCE;
use protocol::NodeId;

/// Returns the longest outage with a known cause, and the one that the current leader ended.
pub(super) fn outages(context: &Context, closed: &[Outage], last: Option<&Outage>) -> Vec<PastOutage> {
    let described = closed.iter().filter_map(|outage| past_outage(context, closed, outage));
    let longest = described.filter(|outage| outage.cause.is_some()).max_by_key(|outage| outage.length);
    let latest = last
        .filter(|outage| outage.previous.is_some())
        .and_then(|outage| past_outage(context, closed, outage));
    // An older outage only adds something if it was much longer.
    let older =
        longest.filter(|longest| latest.as_ref().is_none_or(|latest| longest.length / 2 > latest.length));
    latest.into_iter().chain(older).collect()
}

/// Returns the outage that had only just ended when another began. A leader that lasted a moment did nobody any good.
fn interrupted<'a, 'b>(
    context: &Context,
    closed: &'b [Outage<'a>],
    outage: &Outage,
) -> Option<&'b Outage<'a>> {
    // One line can show two leaders, in which case no time lies between them.
    let elected = Some(outage.previous?.from).filter(|elected| Some(*elected) < outage.until)?;
    let is_brief = outage.is_cluster_wide && context.between(elected, outage.since) < LOG_LAG;
    closed.iter().find(|earlier| is_brief && earlier.until == Some(elected) && earlier.previous.is_some())
}

fn past_outage(context: &Context, closed: &[Outage], last: &Outage) -> Option<PastOutage> {
    let to = last.until.filter(|_| context.has_timestamps())?;
    let outage = std::iter::successors(Some(last), |later| interrupted(context, closed, later)).last()?;
    // Without every log, another server may have led in between.
    let is_cluster_wide = outage.is_cluster_wide && context.has_all_logs() && outage.gap_end.is_none();
    let (server, from) = if is_cluster_wide {
        (None, outage.since)
    } else {
        let searches = outage.symptoms.searches.iter();
        let is_continuous = |server: NodeId, first: Position| !context.has_started(server, first + 1, to);
        // A voter becomes a follower just before the winner logs its victory.
        let gave_up_earlier = |server: NodeId| {
            let last =
                context.lines[..to].iter().rposition(|line| line.server == server && line.role.is_some());
            last.is_some_and(|at| context.between(at, to) > LOG_LAG)
        };
        let searches = searches.filter(|(server, search)| {
            search.timeouts > 0
                && !(search.is_follower_again && gave_up_earlier(**server))
                && is_continuous(**server, search.first)
        });
        searches.map(|(server, search)| (Some(*server), search.first)).min_by_key(|(_, first)| *first)?
    };
    let length = context.between(from, to);

    // The recovery cancels the symptoms, so look at the outage as it stood part of the way through.
    let cause_after = |quarters: u64| {
        let time = context.times[from] + length / 4 * quarters;
        let count = context.events.partition_point(|event| context.times[event.position] <= time);
        let then = Outage::between(context, &context.events[..count], outage.previous, None)?;
        cause::find(context, &then, false)
    };
    let cause = if length > LONG_OUTAGE { [2, 3, 1].into_iter().find_map(cause_after) } else { None };

    let length = min_length(context, outage, from, to);
    (length >= LOG_LAG).then_some(PastOutage { server, length, until: to, cause })
}

/// Returns a lower bound on the time from the line `from` to the election `to`. Only clocks that agree with
/// the winner's count. Even those may differ a little, so a short outage has to show within one server's log.
fn min_length(context: &Context, outage: &Outage, from: Position, to: Position) -> u64 {
    let lines = context.lines;
    let span = |first: Position, last: Position| {
        let start = lines[first].own_time()?;
        let elapsed = if lines[first].server == lines[last].server {
            lines[last].own_time()?.checked_sub(start)?.try_into().ok()?
        } else {
            context.between(first, last)
        };
        // A timestamp in whole seconds, as in etcd's text logs, may be up to a second early.
        let is_rounded = lines[first].is_sparse && start.unsigned_abs().is_multiple_of(SECOND);
        elapsed.checked_sub(if is_rounded { SECOND } else { 0 })
    };

    let length_from = |first: Position| {
        let server = lines[first].server;
        if lines[first].is_sparse && !context.input.clocks.agree(server, lines[to].server) {
            return None;
        }

        let first = first.max(from);
        if !lines[first].is_sparse || context.between(first, to) > LOG_LAG + TOLERANCE.unsigned_abs() {
            return span(first, to);
        }
        let until_election = (first..lines.len()).take_while(|at| context.between(to, *at) <= LOG_LAG);
        let shows_state = |line: &Line| line.role.is_some() || line.shows_leader() || line.shows_no_leader();
        let own =
            until_election.filter(|at| lines[*at].server == lines[first].server && shows_state(&lines[*at]));
        let last = own.clone().find(|at| *at > first && lines[*at].shows_leader()).or(own.last())?;
        span(first, last).min(span(first, to))
    };

    let searches = outage.symptoms.searches.values().map(|search| search.first);
    searches.chain([from]).filter_map(length_from).max().unwrap_or(0)
}
