//! Finds the periods in which servers had no leader, and gathers the symptoms that belong to each.

use super::context::Context;
use super::coverage;
use super::events::{Event, EventKind, SAME_ACTION};
use super::leadership::Leadership;
use super::symptoms::{Search, Symptoms};
use super::{Departure, LeaderLoss, LossReason, MINUTE, Onset, Position, SECOND};
use crate::MAX_SKEW;
use crate::line::{Ineligibility, Role, Symptom};
use protocol::NodeId;
use std::collections::{BTreeMap, BTreeSet};

/// Elections at most this far apart belong to the same outage.
pub(super) const SAME_OUTAGE: u64 = MINUTE;
/// Servers that lose their leader at the same moment all notice within this time.
pub(super) const MAX_DETECTION: u64 = 10 * SECOND;
/// The lines that different servers write about one event are at most this far apart.
pub(super) const LOG_LAG: u64 = SECOND;

const NO_LEADER: EventKind = EventKind::Symptom(Symptom::NoLeader);

/// A period in which at least one server had no leader.
#[derive(Clone, Debug)]
pub(super) struct Outage<'a> {
    /// The first line that shows a server without a leader.
    pub(super) from: Position,
    /// The line at which the leader left or lost its quorum. One server may have been cut off long before.
    pub(super) since: Position,
    /// True if `since` is established. Otherwise only a minority is known to have lost the leader there.
    pub(super) is_cluster_wide: bool,
    /// The first line of the next leadership, or `None` if the outage lasts until the logs end.
    pub(super) until: Option<Position>,
    pub(super) previous: Option<&'a Leadership>,
    /// The previous leader and the line of its departure, if it logged that before it was replaced.
    pub(super) departed: Option<(NodeId, Position)>,
    /// The line from which all logs cover the outage, if a server may have led unnoticed before that.
    pub(super) gap_end: Option<Position>,
    pub(super) symptoms: Symptoms,
}

impl<'a> Outage<'a> {
    /// Returns the outage between two leaderships, if `events` show one.
    pub(super) fn between(
        context: &Context,
        events: &[Event],
        previous: Option<&'a Leadership>,
        next: Option<&Leadership>,
    ) -> Option<Outage<'a>> {
        let times = context.times;
        let start = previous.map_or(0, |previous| {
            next.and_then(|_| earlier_loss(context, previous)).unwrap_or(previous.from + 1)
        });
        let until = next.map(|leadership| leadership.from);
        let limit = until.unwrap_or(usize::MAX);
        let index = |position: Position| events.partition_point(|event| event.position < position);
        let inside = &events[index(start.min(limit))..index(limit)];

        // If an unidentified leader has appeared since, the previous leader's departure is old news.
        let unidentified =
            inside.iter().rfind(|event| next.is_none() && event.kind == EventKind::FollowsUnidentified);
        let departed = previous
            .and_then(|leadership| leadership.end.map(|(at, _)| (leadership.leader, at)))
            .filter(|(_, at)| *at <= limit && unidentified.is_none_or(|event| event.position < *at));
        let recoveries = Recoveries::new(context, inside, departed);
        let searches = recoveries.unresolved_searches(inside);
        let end = until.or(searches.last().map(|event| event.position));
        let first_search = end.and_then(|end| first_search(context, inside, &searches, end, next.is_some()));
        let from = departed.map(|(_, at)| at).into_iter().chain(first_search).min()?;

        let earlier_by =
            |margin: u64| times.partition_point(|time| time.saturating_add(margin) < times[from]);
        // Some programs log the replies to an election before they log that it failed.
        let mut symptoms = Symptoms::new(from, earlier_by(LOG_LAG).max(start));
        for event in &events[index(earlier_by(SAME_OUTAGE))..index(limit.saturating_add(1))] {
            let is_relevant = match event.kind {
                _ if previous.is_some_and(|previous| context.is_settled_by(event, previous)) => false,
                // A passing problem doesn't explain an outage from minutes earlier.
                EventKind::Symptom(Symptom::DiskProblem(..) | Symptom::Stalled(_) | Symptom::Error(_)) => {
                    end.is_none_or(|end| context.between(end, event.position) <= 2 * SAME_OUTAGE)
                }
                _ if event.kind.is_search() => event.position >= from && recoveries.is_unresolved(event),
                _ => true,
            };
            if is_relevant {
                symptoms.add(context, event);
            }
        }

        let gap_end = previous.and_then(|previous| coverage::gap_after(context, previous, next));
        let mut outage = Outage {
            from,
            since: from,
            is_cluster_wide: false,
            until,
            previous,
            departed,
            gap_end,
            symptoms,
        };
        if previous.is_some() {
            (outage.since, outage.is_cluster_wide) = outage.quorum_loss(context);
        }
        Some(outage)
    }

    pub(super) fn departed_leader(&self) -> Option<NodeId> {
        self.departed.map(|(leader, _)| leader)
    }

    /// Returns the onset of a state that the line `at` shows, moved to where the logs can vouch for it.
    pub(super) fn onset(&self, context: &Context, at: Position, may_be_earlier: bool) -> Onset {
        if let Some(gap_end) = self.gap_end.filter(|gap_end| *gap_end >= at) {
            return context.onset(gap_end, true);
        }

        let is_departure = self.departed.is_some_and(|(_, departure)| departure == at);
        let mut searches = self.symptoms.searches.iter();
        let began_unseen =
            searches.any(|(server, search)| coverage::begins_searching(context, *server, search));
        context.onset(at, may_be_earlier || (began_unseen && !is_departure))
    }

    /// Returns the line at which the leader left or lost too many followers, and whether that is established.
    fn quorum_loss(&self, context: &Context) -> (Position, bool) {
        let Context { voters, lines, .. } = context;
        let searches = &self.symptoms.searches;
        // A server that has just started had no leader to lose.
        let losses: BTreeSet<Position> = searches
            .iter()
            .filter(|(server, search)| {
                voters.contains(**server) && !context.has_started(**server, self.from, search.first)
            })
            .map(|(_, search)| search.first)
            .collect();

        // A leader that logs a start had already been gone for some time.
        let departure = self.departed.map(|(_, at)| at);
        let timely_departure = departure
            .filter(|at| !lines[*at].starts_process())
            // The followers show better than a crash without a timestamp when the leader went.
            .filter(|at| !lines[*at].is_time_borrowed || losses.is_empty());

        // Voters that the leader couldn't reach beforehand had already used up some of its margin.
        let leaders_links = self.departed_leader().and_then(|leader| self.symptoms.failed_links.get(&leader));
        let already_lost = leaders_links
            .into_iter()
            .flatten()
            .filter(|(peer, link)| {
                voters.contains(**peer) && link.first < self.from && !searches.contains_key(peer)
            })
            .count();
        let margin = ((voters.count - 1) / 2).saturating_sub(already_lost);
        let decisive = losses.iter().nth(margin).copied().into_iter().chain(timely_departure).min();
        let last = decisive.or(losses.last().copied()).unwrap_or(self.from);

        // Followers notice a vanished leader one after another, so the first of them marks the start.
        // A leader that steps down by itself had a quorum until then.
        let has_vanished = timely_departure.is_none_or(|at| context.between(last, at) > LOG_LAG);
        let first =
            losses.iter().copied().find(|at| *at < last && context.between(*at, last) < MAX_DETECTION);
        (first.filter(|_| has_vanished).unwrap_or(last), decisive.is_some())
    }

    /// Explains how the previous leader was lost.
    pub(super) fn leader_loss(&self, context: &Context) -> Option<LeaderLoss> {
        let searches = &self.symptoms.searches;
        // A follower may name a leader that has no leadership on record, because its log is missing.
        let named =
            searches.values().filter(|search| search.lost.is_some()).max_by_key(|search| search.first);
        let named = named.and_then(|search| search.lost);
        let previous = self.previous.filter(|previous| {
            let is_superseded =
                named.is_some_and(|named| !context.observed.contains(&named) && named != previous.leader);
            let left_earlier = self.until.is_none() && previous.end.is_some() && self.departed.is_none();
            let may_be_replaced = self.gap_end.is_some() && named != Some(previous.leader);
            !is_superseded && !left_earlier && !may_be_replaced
        });
        let leader = previous.map(|previous| previous.leader).or(named)?;

        if let Some((at, how)) = previous.and_then(|previous| previous.end)
            && self.began_with(context, at, how)
        {
            let error = self.symptoms.errors.get(&leader).filter(|error| {
                let is_error_exit = matches!(how, Departure::Crashed | Departure::SteppedDown);
                // A failure to lead is a finding of its own.
                is_error_exit
                    && !context.lines[error.at].blocks_leadership
                    && context.times[error.at].abs_diff(context.times[at]) <= LOG_LAG
            });
            return Some(LeaderLoss {
                leader,
                reason: LossReason::Departed { how, at, error: error.cloned() },
                may_be_earlier: false,
            });
        }

        let followers = || {
            searches.iter().filter(|(server, search)| {
                let is_witness = search.first >= self.since && search.lost.is_none_or(|lost| lost == leader);
                let elected = previous.map_or(self.from, |previous| previous.from);
                let has_restarted = context.has_started(**server, elected, search.first);
                **server != leader
                    && is_witness
                    && (search.lost.is_some() || !has_restarted)
                    && !coverage::begins_searching(context, **server, search)
            })
        };

        // etcd also logs "lost leader" when it merely votes for someone else.
        let has_lost_contact =
            |search: &Search| search.has_timed_out || (search.lost.is_some() && search.has_campaigned());
        let first = |matches: &dyn Fn(&Search) -> bool| {
            let found =
                followers().filter(|(_, search)| matches(search)).min_by_key(|(_, search)| search.first);
            found.map(|(server, search)| (*server, search.first))
        };

        let reason = match (first(&has_lost_contact), first(&Search::has_campaigned)) {
            (Some((follower, at)), _) => LossReason::LostContact { follower, at },
            (None, Some((candidate, at))) => LossReason::Challenged { candidate, at },
            (None, None) => {
                let names_it =
                    |at: &Position| context.lines[*at].symptom == Some(Symptom::LostLeader(leader));
                let at = previous.map(|previous| previous.from);
                LossReason::Unknown { at: at.or_else(|| (self.from..context.lines.len()).find(names_it))? }
            }
        };
        Some(LeaderLoss { leader, reason, may_be_earlier: false })
    }

    /// Returns true if the leader's departure began this outage. A leader that was paused or cut off also
    /// steps down, but only afterwards, so its reason doesn't explain the outage.
    fn began_with(&self, context: &Context, departure: Position, how: Departure) -> bool {
        let is_simultaneous = context.has_timestamps() && context.between(self.since, departure) <= LOG_LAG;
        match how {
            _ if departure <= self.since => true,
            // These can be logged just after a follower has noticed them.
            Departure::Transferred(_) => context.between(self.since, departure) <= LOG_LAG,
            Departure::ShutDown | Departure::Stopped | Departure::Crashed => is_simultaneous,
            Departure::HigherTerm { .. } => is_simultaneous && self.departed.is_some(),
            _ => false,
        }
    }
}

/// Returns the line in which a server lost a leader that first appears when another server rejects its candidacy.
fn earlier_loss(context: &Context, leadership: &Leadership) -> Option<Position> {
    let Leadership { leader, from, .. } = *leadership;
    context.lines[from].rejection?;
    let mut recent = (0..from).rev().take_while(|at| context.between(*at, from) < MAX_SKEW);
    recent.find(|at| context.lines[*at].symptom == Some(Symptom::LostLeader(leader)))
}

/// The last line in which each server had a leader. Any search before that line has been resolved.
struct Recoveries<'a> {
    context: &'a Context<'a>,
    last_followed: BTreeMap<NodeId, Position>,
    /// The line at which the leader logged that it left office.
    departure: Option<Position>,
}

impl<'a> Recoveries<'a> {
    fn new(context: &'a Context, events: &[Event], departed: Option<(NodeId, Position)>) -> Recoveries<'a> {
        let has_leader = |event: &&Event| match event.kind {
            // A leader that wakes from a pause sends one more heartbeat before it steps down.
            EventKind::Follows(leader) => departed.is_none_or(|(departed, at)| {
                departed != leader || context.between(event.position, at) >= LOG_LAG
            }),
            EventKind::FollowsUnidentified => true,
            // Naming the leader it has just lost shows that a quiet server had found one.
            EventKind::Symptom(Symptom::LostLeader(_)) => {
                context.quiet.contains(&event.server)
                    && !has_just_campaigned(context, event)
                    && departed.is_none_or(|(_, at)| event.position < at)
            }
            _ => false,
        };

        let last_followed =
            events.iter().filter(has_leader).map(|event| (event.server, event.position)).collect();
        // A leader that logs a start had already been gone for some time.
        let departure = departed.map(|(_, at)| at).filter(|at| !context.lines[*at].starts_process());
        Recoveries { context, last_followed, departure }
    }

    fn is_unresolved(&self, event: &Event) -> bool {
        // Requests go on failing for a while after an election. That isn't the start of the next outage.
        let is_early = |departure| self.context.between(event.position, departure) > MAX_DETECTION;
        if is_vague(self.context, event) && self.departure.is_some_and(is_early) {
            return false;
        }

        let Some(&followed) = self.last_followed.get(&event.server) else { return true };
        // An election that is called off because a leader has appeared can end with an error.
        let is_called_off =
            matches!(event.kind, EventKind::Symptom(Symptom::ElectionTimeout | Symptom::Ineligible(_)))
                && self.context.has_timestamps()
                && self.context.lines[followed].leader.is_some()
                && self.context.between(followed, event.position) < SAME_ACTION;
        event.position >= followed && !is_called_off
    }

    fn unresolved_searches<'e>(&self, events: &'e [Event]) -> Vec<&'e Event> {
        let mut searches: Vec<&Event> =
            events.iter().filter(|event| event.kind.is_search() && self.is_unresolved(event)).collect();

        // A server that is waiting to join a cluster says nothing about whether the others have a leader.
        let is_waiting =
            |event: &Event| event.kind == EventKind::Symptom(Symptom::Ineligible(Ineligibility::NoCluster));
        if searches.iter().any(|event| !is_waiting(event) && event.kind != NO_LEADER) {
            searches.retain(|event| !is_waiting(event));
        }
        searches
    }
}

/// Returns true if the event's server has just become a candidate. etcd only logs the loss of its leader then.
fn has_just_campaigned(context: &Context, event: &Event) -> bool {
    let recent = (0..event.position).rev().take_while(|at| context.between(*at, event.position) <= LOG_LAG);
    let mut own = recent.map(|at| &context.lines[at]).filter(|line| line.server == event.server);
    matches!(own.find_map(|line| line.role), Some(Role::Candidate | Role::PreCandidate))
}

/// Returns true for a "no leader" error in a program that logs nothing when it finds one.
fn is_vague(context: &Context, event: &Event) -> bool {
    context.lines[event.position].is_ambiguous && event.kind == NO_LEADER
}

/// Returns the first of the searches that lead up to `end` without a break.
fn first_search(
    context: &Context,
    events: &[Event],
    searches: &[&Event],
    end: Position,
    ends_in_election: bool,
) -> Option<Position> {
    let has_firm_evidence = ends_in_election || !searches.iter().all(|event| is_vague(context, event));
    let mut from = searches.first().map(|_| end)?;
    let mut may_have_recovered = BTreeSet::new();
    let mut searches = searches.iter().rev().peekable();

    for event in events.iter().rev() {
        if matches!(event.kind, EventKind::AbandonedElection | EventKind::Symptom(Symptom::LostLeader(_))) {
            may_have_recovered.insert(event.server);
        }
        if searches.next_if(|search| std::ptr::eq(**search, event)).is_none() {
            continue;
        }
        let may_be_resolved =
            may_have_recovered.contains(&event.server) || (has_firm_evidence && is_vague(context, event));
        if may_be_resolved && context.between(event.position, from) > SAME_OUTAGE {
            break;
        }
        from = event.position;
    }

    Some(from)
}
