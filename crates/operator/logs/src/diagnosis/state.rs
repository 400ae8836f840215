//! Decides whether the cluster has a leader when the logs end.
//!
//! A killed or paused leader logs nothing, and a follower that is cut off logs the same as one whose leader
//! has died. So the cluster is only called leaderless if a quorum can be ruled out. Otherwise the state says
//! which servers have no leader.

use super::context::Context;
use super::coverage::begins_searching;
use super::events::{Event, EventKind};
use super::leadership::Leadership;
use super::outage::{MAX_DETECTION, Outage, SAME_OUTAGE};
use super::symptoms::Search;
use super::{Position, SECOND, Servers, Span, State};
use crate::line::{Ineligibility, Lifecycle, LinkErrorKind, Rejection, Role, Symptom};
use crate::{MAX_SKEW, MINUTE};
use protocol::NodeId;

/// The time that any supported program may take to answer a request or to connect to a new leader.
pub(super) const MAX_REPLY: u64 = 5 * SECOND;
/// A longer gap in an excerpt may hide a change of leader.
const MAX_GAP: u64 = 60 * MINUTE;

/// Returns the final state. `last` is the outage that the last leadership ended, and `open` is the one after
/// it.
pub(super) fn decide(context: &Context, last: Option<&Outage>, open: Option<&Outage>) -> State {
    let leadership = context.leaderships.last();
    let in_office = leadership.filter(|leadership| {
        leadership.end.is_none()
            && open.is_none_or(|open| !searching_voters(context, open).contains(&leadership.leader))
    });

    if let Some(at) = quorum_down(context) {
        return match in_office.filter(|leadership| !context.down.contains(&leadership.leader)) {
            Some(leadership) => State::LeaderWithoutQuorum { leader: leadership.leader, at },
            None => match open.filter(|open| open.is_cluster_wide && context.has_all_logs()) {
                Some(open) => State::NoLeader { since: open.onset(context, open.since, false) },
                None => {
                    // A leader's crash without a timestamp may have come before or after the other stops.
                    let departure = open.and_then(|open| open.departed).map(|(_, at)| at);
                    let crash = departure.filter(|at| context.lines[*at].is_time_borrowed);
                    State::NoLeader { since: context.onset(crash.unwrap_or(at), true) }
                }
            },
        };
    }

    if let Some(state) = unidentified_leader(context, open) {
        return state;
    }

    let Some(open) = open else {
        return in_office.map_or(State::Unknown, |leadership| leader(context, leadership, last));
    };

    match (Tally { context, open, in_office }).outcome() {
        Outcome::LeaderSurvives(leadership) => leader(context, leadership, last),
        Outcome::QuorumLost(at) => {
            let since = if open.is_cluster_wide { open.since } else { at.max(open.since) };
            let may_be_earlier = since != open.since || begins_mid_outage(context, open);
            State::NoLeader { since: open.onset(context, since, may_be_earlier) }
        }
        Outcome::CandidatesYielded => {
            State::WinnerUnknown { candidates: open.symptoms.searchers(), at: open.from }
        }
        Outcome::Inconclusive => without_leader(context, open),
    }
}

fn searching_voters(context: &Context, open: &Outage) -> Servers {
    &open.symptoms.searchers() & &context.voters.known
}

/// Returns the line from which so many voters have been down that the rest can't form a quorum.
fn quorum_down(context: &Context) -> Option<Position> {
    // Voters may have been added since a list of one, for example while a new cluster forms.
    let is_list_complete = context.voters.count > 1 || context.input.ids.len() == 1;
    if !(context.has_all_logs() || context.voters.are_listed) || !is_list_complete {
        return None;
    }

    let down = &context.down & &context.voters.known;
    let mut stops: Vec<Position> = down.iter().filter_map(|server| context.last_lifecycle(*server)).collect();
    stops.sort_unstable();
    let at = *stops.get(context.voters.count.div_ceil(2) - 1)?;
    // A later election shows that the logs of the stopped servers are out of date.
    context.leaderships.last().is_none_or(|leadership| leadership.from <= at).then_some(at)
}

/// Builds the state for a leader that is in office, with the caveats that the logs call for.
fn leader(context: &Context, leadership: &Leadership, last: Option<&Outage>) -> State {
    let Leadership { leader, term, from, .. } = *leadership;
    let sole_witness = match context.observed.first() {
        Some(&only) if context.observed.len() == 1 => {
            let may_be_stale = only == leader
                || context.quiet.contains(&only)
                || context.down.contains(&only)
                || !leadership.followers.contains_key(&only);
            may_be_stale.then_some(only)
        }
        _ => None,
    };

    // A server that has just started or reconnected may discover a leader that was elected long ago.
    let took_part = |(server, search): (&NodeId, &Search)| {
        let had_leader = search.lost.is_some() || !search.terms.is_empty();
        search.rounds() > 0
            && (*server == leader || (had_leader && leadership.followers.contains_key(server)))
    };
    let previous = context.leaderships.iter().rev().nth(1).map_or(0, |previous| previous.from);
    let is_election_logged = context.lines[from].role == Some(Role::Leader)
        || last.is_some_and(|outage| outage.symptoms.searches.iter().any(took_part))
        || context.lines[previous..from].iter().any(|line| line.voted_for == Some(Some(leader)));

    let resumed = after_last_gap(context, leadership).filter(|_| !is_election_logged);
    let since = match rediscovery(context, leadership).max(resumed) {
        Some(at) => context.onset(at, true),
        None => context.onset(from, !is_election_logged),
    };
    State::Leader { leader, term, since, sole_witness }
}

/// Returns the line in which the only witness names the leader again after a restart. Without a term, nothing
/// shows that the leader stayed in office meanwhile.
fn rediscovery(context: &Context, leadership: &Leadership) -> Option<Position> {
    let witness = *context.observed.first().filter(|_| context.observed.len() == 1)?;
    let last_report = *leadership.followers.get(&witness)?;
    if context.lines[last_report].term.is_some() {
        return None;
    }

    let start = (leadership.from + 1..last_report)
        .rfind(|at| context.lines[*at].lifecycle == Some(Lifecycle::Started))?;
    (start..=last_report).find(|at| context.lines[*at].leader == Some(leadership.leader))
}

/// Returns the first line that shows the leader after the last long gap in the logs. Without a term, nothing shows
/// that it stayed in office meanwhile.
fn after_last_gap(context: &Context, leadership: &Leadership) -> Option<Position> {
    let Leadership { leader, term: None, from, .. } = *leadership else { return None };
    let shows_it = |at: &Position| {
        let line = &context.lines[*at];
        line.leader == Some(leader) || line.server == leader && line.is_leader_only
    };

    let last = (from..context.lines.len()).rfind(shows_it)?;
    let resumed = (from + 1..=last).rfind(|at| context.between(at - 1, *at) > MAX_GAP)?;
    (resumed..=last).find(shows_it)
}

/// Returns true if the logs begin during the outage, so that it may have started earlier.
fn begins_mid_outage(context: &Context, open: &Outage) -> bool {
    open.previous.is_none()
        && open.symptoms.searches.values().all(|search| search.lost.is_none())
        && context.lines[..open.since].iter().all(|line| line.lifecycle.is_none() && !line.shows_leader())
}

/// Describes an outage that isn't known to affect the whole cluster.
fn without_leader(context: &Context, open: &Outage) -> State {
    let mut searches: Vec<(NodeId, &Search)> = Vec::new();
    for (server, search) in &open.symptoms.searches {
        if !has_only_lost_data(open, *server, search) {
            searches.push((*server, search));
        }
    }

    // Leave out the servers that have stopped since, unless they are all there is.
    if searches.iter().any(|(server, _)| context.is_running(*server)) {
        searches.retain(|(server, _)| context.is_running(*server));
    }

    let start = |(server, search): &(NodeId, &Search)| match open.departed {
        Some((leader, at)) if leader == *server => at.min(search.first),
        _ => search.first,
    };
    let starts = searches.iter().map(start);
    let (Some(earliest), Some(latest)) = (starts.clone().min(), starts.max()) else {
        return open.departed.map_or(State::Unknown, |(leader, at)| State::SuccessorUnknown { leader, at });
    };

    let servers = searches.iter().map(|(server, _)| *server).collect();
    // A server that neither holds elections nor logs new leaders may have recovered unnoticed.
    let is_ongoing = |(server, search): &(NodeId, &Search)| {
        let logs_recovery = !context.quiet.contains(server) && search.ineligible.is_none();
        let is_campaigning = search.rounds() > 0 && !search.is_follower_again;
        !context.down.contains(server) && context.is_recent(search.last) && (is_campaigning || logs_recovery)
    };

    if searches.iter().all(is_ongoing) {
        let may_be_earlier =
            begins_mid_outage(context, open) || context.between(earliest, latest) > MAX_DETECTION;
        let began_unseen = |(server, search): &(NodeId, &Search)| begins_searching(context, *server, search);
        let since = context.onset(latest, may_be_earlier || searches.iter().any(began_unseen));
        return State::NoLeaderOn { servers, since };
    }

    let to = searches.iter().map(|(_, search)| search.last).max().unwrap_or(latest);
    State::NoLeaderEarlier { servers, span: Span { from: latest, to } }
}

/// Returns true if a server stopped because of missing data, without ever looking for a leader.
fn has_only_lost_data(open: &Outage, server: NodeId, search: &Search) -> bool {
    search.rounds() == 0
        && !search.has_no_leader_error
        && search.ineligible.is_none()
        && (open.symptoms.lost_data.contains_key(&server) || search.lost.is_none())
}

/// What an outage that lasts until the logs end means for the cluster.
enum Outcome<'a> {
    /// Only a minority lost the leader.
    LeaderSurvives(&'a Leadership),
    /// A quorum is missing, at the latest from this line on.
    QuorumLost(Position),
    /// Every candidate became a follower after one election, so somebody probably won.
    CandidatesYielded,
    Inconclusive,
}

/// Counts the voters that can't be following a leader.
struct Tally<'a> {
    context: &'a Context<'a>,
    open: &'a Outage<'a>,
    /// The last leadership, unless its leader has logged its departure or is itself looking for a leader.
    in_office: Option<&'a Leadership>,
}

impl<'a> Tally<'a> {
    fn outcome(&self) -> Outcome<'a> {
        let Tally { context, open, in_office } = *self;
        let searchers = searching_voters(context, open);
        // If the only logs are from non-voters that have lost the leader, nobody can vouch for it.
        let is_non_voter = |server| {
            open.symptoms
                .searches
                .get(server)
                .is_some_and(|search| search.ineligible == Some(Ineligibility::NotVoter))
        };
        if context.observed.iter().all(is_non_voter) {
            return Outcome::Inconclusive;
        }

        if searchers.is_empty() {
            // Non-voters may look for a leader for as long as they like.
            return in_office.map_or(Outcome::Inconclusive, Outcome::LeaderSurvives);
        }
        if let Some(leadership) = in_office.filter(|leadership| self.is_harmless(leadership)) {
            return Outcome::LeaderSurvives(leadership);
        }

        let is_passive = |server, search: &Search| {
            search.elections == 0 && (search.ineligible.is_some() || self.is_vague(server, search))
        };
        if context.leaderships.is_empty() && self.all(is_passive) {
            // They may have joined a cluster since, but its leader's log would show that.
            let all_search =
                context.has_all_logs() && context.voters.count > 1 && searchers == context.voters.known;
            return if all_search { Outcome::QuorumLost(open.since) } else { Outcome::Inconclusive };
        }

        if self.all(|_, search| search.is_follower_again && search.elections == 1) {
            return Outcome::CandidatesYielded;
        }

        let mut missing: Vec<Position> =
            context.voters.known.iter().filter_map(|server| self.missing_since(*server)).collect();
        missing.sort_unstable();
        if let Some(&at) = missing.get(context.voters.count.div_ceil(2) - 1) {
            return if self.may_have_leader() { Outcome::Inconclusive } else { Outcome::QuorumLost(at) };
        }

        match in_office.filter(|leadership| self.outlasts(leadership, &searchers)) {
            Some(leadership) => Outcome::LeaderSurvives(leadership),
            None => Outcome::Inconclusive,
        }
    }

    fn all(&self, holds: impl Fn(NodeId, &Search) -> bool) -> bool {
        self.open.symptoms.searches.iter().all(|(server, search)| holds(*server, search))
    }

    fn has_leaders_log(&self) -> bool {
        self.in_office.is_some_and(|leadership| self.context.observed.contains(&leadership.leader))
    }

    /// Returns true if a server only logged "no leader" errors, and wouldn't log that it has found one.
    fn is_vague(&self, server: NodeId, search: &Search) -> bool {
        search.rounds() == 0 && search.ineligible.is_none() && self.context.quiet.contains(&server)
    }

    /// Returns true if none of the searches suggests that the leader is gone.
    fn is_harmless(&self, leadership: &Leadership) -> bool {
        let is_outsider = |_, search: &Search| {
            search.rounds() == 0
                && matches!(search.ineligible, Some(Ineligibility::NotVoter | Ineligibility::NoCluster))
        };
        let has_recovered =
            |_, search: &Search| search.is_follower_again && search.lost != Some(leadership.leader);
        // Requests from before an election go on failing for a while after it.
        let is_leftover = |server, search: &Search| {
            self.is_vague(server, search)
                && self.context.between(leadership.from, search.last) < 3 * MAX_DETECTION
        };

        self.all(|server, search| has_only_lost_data(self.open, server, search))
            || self.all(is_outsider)
            || (self.has_leaders_log() && (self.all(has_recovered) || self.all(is_leftover)))
    }

    /// Returns the line from which a voter can't have been following a leader.
    fn missing_since(&self, server: NodeId) -> Option<Position> {
        let Tally { context, open, .. } = *self;
        if let Some(search) = open.symptoms.searches.get(&server)
            && !(self.has_leaders_log() && self.is_vague(server, search))
        {
            return Some(search.first);
        }
        if context.down.contains(&server) {
            return context.last_lifecycle(server);
        }
        if let Some(&start) = context.strays.get(&server) {
            return Some(start);
        }

        // A server is in another cluster if the leader or a follower reports a cluster mismatch with it.
        let is_insider = |reporter: &NodeId| {
            context
                .leaderships
                .last()
                .is_some_and(|last| last.leader == *reporter || last.followers.contains_key(reporter))
        };
        let mut mismatches = open.symptoms.mismatches.iter().filter(|(reporter, _)| is_insider(reporter));
        if !is_insider(&server) && mismatches.any(|(_, peers)| peers.contains_key(&server)) {
            return Some(open.since);
        }

        // A follower that has moved on to a candidate's term has left its leader.
        let was_follower =
            context.leaderships.last().is_some_and(|last| last.followers.contains_key(&server));
        if was_follower && context.cluster[server.slot()].leader.is_none() && !context.quiet.contains(&server)
        {
            return Some(open.since);
        }

        self.dead_since(server)
    }

    /// Returns the line from which a server whose log has ended is known to be dead.
    ///
    /// A refused connection shows that, unless the reporter can't reach the leader either, which suggests a
    /// firewall. A timeout only counts if the leader reported it and then went silent too.
    fn dead_since(&self, server: NodeId) -> Option<Position> {
        let Tally { context, open, in_office } = *self;
        let leader = in_office.map(|leadership| leadership.leader);
        let has_ended = |server: NodeId, at: Position| {
            context.observed.contains(&server) && !context.has_logged_since(server, at)
        };

        open.symptoms.failed_links.iter().find_map(|(&reporter, links)| {
            let link =
                links.get(&server).filter(|_| leader.is_none_or(|leader| !links.contains_key(&leader)))?;
            let is_refused = link.error.as_ref().is_some_and(|error| error.kind == LinkErrorKind::Refused);
            let is_certain = is_refused || (Some(reporter) == leader && has_ended(reporter, open.since));
            (is_certain && has_ended(server, link.first)).then_some(link.first)
        })
    }

    /// Returns true if the cluster may have a leader even though a quorum seems to be missing.
    fn may_have_leader(&self) -> bool {
        let Tally { context, open, in_office } = *self;
        // A leader whose outgoing connections work stays in office, and its log goes on without a step-down.
        let leaders_log_end = in_office.and_then(|leadership| context.log_end(leadership.leader));
        let stays_in_office = leaders_log_end
            .is_some_and(|end| end.saturating_sub(context.times[open.since]) > 2 * MAX_DETECTION);
        // If the elections have stopped, a server whose log is missing may have won.
        let have_elections_stopped = self.all(|_, search| !context.is_recent(search.last));
        // If the leader isn't among the voters, the list of voters is out of date.
        let is_list_stale = in_office.is_some_and(|leadership| !context.voters.contains(leadership.leader));
        // A server that was removed while it was down still starts with its old list.
        let may_be_removed =
            context.voters.is_from_startup && context.observed.len() == 1 && context.voters.count > 1;

        stays_in_office
            || is_list_stale
            || may_be_removed
            || (have_elections_stopped && !context.has_all_logs())
    }

    /// Returns true if the leader is known to outlast the minority that is looking for one.
    fn outlasts(&self, leadership: &Leadership, searchers: &Servers) -> bool {
        let Tally { context, open, .. } = *self;
        let Leadership { leader, from, ref followers, .. } = *leadership;
        let symptoms = &open.symptoms;
        let election =
            context.times.partition_point(|time| time.saturating_add(MAX_REPLY) < context.times[from]);
        let lines_since = &context.lines[election..];

        // A server that was cut off during the election never had this leader, so it can't have lost it.
        let has_followed = |server: NodeId, search: &Search| {
            followers.contains_key(&server)
                || search.lost == Some(leader)
                || context.between(from, search.first) > SAME_OUTAGE
                || context.lines[..from].iter().all(|line| line.server != server)
                || lines_since.iter().any(|line| line.server == server && line.unresolved_leader.is_some())
        };

        let has_no_other_follower = context.observed.len() >= context.voters.count
            && lines_since.iter().all(|line| line.server == leader || searchers.contains(&line.server));
        // A running leader would have logged something about a follower that it has lost.
        let is_missed = !self.all(|server, search| !(has_followed(server, search) && search.rounds() > 1));
        let may_be_dead = has_no_other_follower
            || (is_missed && context.is_silent(leader))
            || !self.all(|server, search| {
                !(has_followed(server, search) && symptoms.cannot_reach(server, leader))
            });

        // Servers that never followed it may log a search just after another server has named it.
        let never_followed = searchers.iter().all(|server| !followers.contains_key(server));
        let keep_searching = searchers.iter().all(|server| symptoms.searches[server].rounds() > 1);
        let is_confirmation = |at: Position| {
            let is_same_search = keep_searching || context.lines[at].rejection.is_some();
            at >= open.from || (never_followed && is_same_search && context.between(at, open.from) < MAX_SKEW)
        };

        followers.iter().any(|(server, at)| is_confirmation(*at) && !searchers.contains(server))
            || searchers.iter().all(|server| symptoms.cannot_reach(leader, *server))
            || context.has_logged_since(leader, if may_be_dead { open.from } else { 0 })
    }
}

/// Detects logs that end with a leader that can't be matched to a known server.
fn unidentified_leader(context: &Context, open: Option<&Outage>) -> Option<State> {
    let Context { events, lines, .. } = context;
    if open.is_some_and(|open| !open.symptoms.searches.is_empty()) {
        return None;
    }

    let Some(found) = events.iter().rfind(|event| event.kind == EventKind::FollowsUnidentified) else {
        // A vote that is rejected on behalf of a leader shows that there is one.
        let is_lease =
            |kind: &EventKind| matches!(kind, EventKind::RejectedVote(_, Some(Rejection::HasLeader)));
        let event = events.iter().rfind(|event| context.leaderships.is_empty() && is_lease(&event.kind))?;
        return Some(State::UnidentifiedLeader { witness: event.server, at: event.position, name: None });
    };

    let found = found.position;
    let name = |at: Position| lines[at].unresolved_leader.clone().filter(|name| !name.is_empty());
    let has_voted_since = lines[found + 1..].iter().any(|line| line.voted_for.flatten().is_some());
    if has_voted_since || context.leaderships.last().is_some_and(|last| !is_superseded(context, last, found))
    {
        return None;
    }

    // Of the lines since the last search, prefer one that gives the leader's name.
    let earlier = events.iter().rev().skip_while(|event| event.position > found);
    let mut since_search = earlier.take_while(|event| !event.kind.is_search()).map(|event| event.position);
    let at = since_search.find(|at| name(*at).is_some()).unwrap_or(found);
    Some(State::UnidentifiedLeader { witness: lines[at].server, at, name: name(at) })
}

/// Returns true if the unidentified leader in the line `found` may be a successor of the last known one.
fn is_superseded(context: &Context, last: &Leadership, found: Position) -> bool {
    if last.end.is_some_and(|(end, _)| end <= found) {
        return true;
    }
    // With every server's log at hand, a successor would have logged its own election.
    if context.observed.len() >= context.voters.count {
        return false;
    }

    let last_report = last.followers.values().copied().fold(last.from, usize::max);
    let is_unnamed = context.lines[found].unresolved_leader.as_deref() == Some("");
    let has_predecessor =
        context.lines.iter().any(|line| line.server == last.leader && line.unresolved_leader.is_some());

    let mut joined = Servers::new();
    context.events.iter().any(|&Event { position, server, ref kind }| {
        let has_leader = *kind == EventKind::FollowsUnidentified && context.lines[position].join.is_none();
        joined.extend((has_leader && !context.is_clearly_after(last.from, position)).then_some(server));

        // A follower that doesn't name its leader may just be slow to connect to the one that was elected.
        let has_left = joined.contains(&server) && !has_predecessor;
        let is_connecting = is_unnamed && !has_left && context.between(last_report, position) < MAX_REPLY;
        let is_waiting_to_join = matches!(kind, EventKind::Symptom(Symptom::Ineligible(_)));
        kind.is_search()
            && !is_waiting_to_join
            && !is_connecting
            && (last_report + 1..found).contains(&position)
    })
}
