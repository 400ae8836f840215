//! Decides whether the evidence is good enough to name a current leader.
//!
//! The last leader by the timestamps is only the current one if it has the highest term, a quorum has joined
//! it, and nothing later contradicts it. Otherwise the state says who was last seen leading, and what is wrong.
//! Where possible, the tests compare terms and the ends of the servers' own logs, which no clock affects.

use super::context::Context;
use super::events::EventKind;
use super::leadership::Leadership;
use super::outage::{LOG_LAG, MAX_DETECTION, Outage};
use super::state::MAX_REPLY;
use super::symptoms::{Search, Symptoms};
use super::{Doubt, Position, Servers, State};
use crate::MAX_SKEW;
use crate::line::{Join, Line, Rejection, Role, Symptom};
use protocol::NodeId;

/// Returns a more cautious state if the evidence doesn't support `state`. `open` is the outage that hasn't ended, if
/// there is one.
pub(super) fn weaken(context: &Context, state: &State, open: Option<&Outage>) -> Option<State> {
    if let State::UnidentifiedLeader { witness, at, .. } = *state
        && is_pending(context, at)
    {
        return Some(State::WinnerUnknown { candidates: [witness].into(), at });
    }

    // The timestamps may have put the wrong leadership last.
    let last = context.leaderships.last()?;
    let last_seen = |leadership: &Leadership, doubt| {
        let Leadership { leader, term, .. } = *leadership;
        State::LastSeen { leader, term, at: last_report(context, leadership), doubt }
    };
    if let Some(highest) = higher_term(context, last) {
        return match highest.end {
            None => Some(last_seen(highest, Doubt::OlderTerm { leader: last.leader, at: last.from })),
            Some((at, _)) => {
                state.has_leader().then_some(State::SuccessorUnknown { leader: highest.leader, at })
            }
        };
    }

    if let Some(doubt) =
        open.filter(|_| state.is_outage()).and_then(|open| unclear_outage(context, last, open))
    {
        return Some(last_seen(last, doubt));
    }

    // The last leadership is the right one, but it may not have a quorum yet, or any more.
    if !matches!(state, State::Leader { .. }) {
        return None;
    }
    if is_pending(context, last.from) {
        return Some(last_seen(last, Doubt::NotJoined));
    }

    let absent: Servers =
        context.observed.iter().copied().filter(|server| is_absent(context, last, *server)).collect();
    let doubt = absent_quorum(context, last, &absent)
        .or_else(|| lost_since(context, last, open))
        .or_else(|| disputed(context, last, &absent))
        .or_else(|| unclear_stop(context, last))
        .or_else(|| failed_start(context, last))?;
    Some(last_seen(last, doubt))
}

/// Detects a failed start after which the leader hasn't been seen. If all servers die at once, none reports the others.
fn failed_start(context: &Context, leadership: &Leadership) -> Option<Doubt> {
    let leader = leadership.leader;
    let last_line = context.last_line(leader).map(|at| context.last_seen(at));
    let is_seen_since = |at: Position| {
        let end = context.log_end(leader).max(last_line);
        !context.lines[at].is_time_borrowed
            && end.is_some_and(|end| end.saturating_sub(context.times[at]) > MAX_SKEW)
    };

    let failures = context.unnoticed_failures().filter(|&(server, at)| {
        server == leader || !(is_seen_since(at) || is_behind(context, leadership, server))
    });
    let (server, at) = failures.max_by_key(|&(server, at)| (server == leader, at))?;
    context.first_error(server, at).map(Doubt::FailedStart)
}

/// Detects a stop that was left out because its server is unclear, and that may have been the leader's.
fn unclear_stop(context: &Context, leadership: &Leadership) -> Option<Doubt> {
    let stop = context.input.unclear_stop?;
    let is_later = |line: &Line| line.server == leadership.leader && stop.at.is_some() && line.at > stop.at;
    (!context.lines.iter().any(is_later)).then_some(Doubt::UnclearStop)
}

/// Returns true if a line announces a role in ZooKeeper, and no later line shows that a quorum has formed.
fn is_pending(context: &Context, at: Position) -> bool {
    let announcement = &context.lines[at];
    let mut confirmed = Servers::new();
    for line in &context.lines[at..] {
        if line.shows_leader() && line.join.is_none() {
            confirmed.insert(line.server);
        } else if line.role == Some(Role::Candidate) && line.server != announcement.server {
            // Its clock may be fast, so that it had joined an earlier leader.
            confirmed.remove(&line.server);
        }
    }
    announcement.join == Some(Join::Pending) && confirmed.is_empty()
}

/// Returns the last line that shows a leadership.
fn last_report(context: &Context, leadership: &Leadership) -> Position {
    let leads = |line: &Line| {
        line.server == leadership.leader && (line.role == Some(Role::Leader) || line.is_leader_only)
    };
    let own = context.lines.iter().rposition(leads).filter(|_| leadership.end.is_none());
    own.into_iter().chain(leadership.followers.values().copied()).fold(leadership.from, usize::max)
}

/// Returns the leadership with the highest term, if that isn't the last one.
fn higher_term<'a>(context: &'a Context, last: &Leadership) -> Option<&'a Leadership> {
    // A server that starts with no data logs term 0. Its cluster may have been recreated.
    let recreated = context.lines[..last.from].iter().rposition(|line| line.term == Some(0)).unwrap_or(0);
    let comparable = context.leaderships.iter().filter(|leadership| leadership.from >= recreated);
    comparable
        .max_by_key(|leadership| leadership.term)
        .filter(|highest| last.term.is_some() && highest.term > last.term)
}

/// Detects searches for a leader that only the clocks put after its election, and by no more than they may differ.
fn unclear_outage(context: &Context, leadership: &Leadership, open: &Outage) -> Option<Doubt> {
    let Leadership { leader, term, from, end, .. } = *leadership;
    let may_be_earlier = |(server, search): (&NodeId, &Search)| {
        let knew_leader =
            *server == leader || search.lost == Some(leader) || leadership.followers.contains_key(server);
        let has_later_term = term.zip(search.terms.last()).is_some_and(|(elected, own)| *own > elected);
        !knew_leader && !has_later_term && !context.is_clearly_after(search.last, from)
    };

    let has_won = end.is_none() && context.lines[from].role == Some(Role::Leader);
    (has_won && open.symptoms.searches.iter().all(may_be_earlier)).then_some(Doubt::Clocks { at: open.from })
}

/// Detects that so many voters' own logs end without this leader that it can't have a quorum.
fn absent_quorum(context: &Context, leadership: &Leadership, absent: &Servers) -> Option<Doubt> {
    let voters = absent & &context.voters.known;
    context.voters.are_needed(leadership.leader, &voters).then_some(Doubt::NoQuorum(voters))
}

/// Detects a leader that no other server confirms, while some voters' logs end without it. Those logs seem to end
/// before its election, but their clocks can't be compared with the leader's, so they may be the later ones.
fn disputed(context: &Context, leadership: &Leadership, absent: &Servers) -> Option<Doubt> {
    let leader = leadership.leader;
    let is_comparable = |server: NodeId| context.input.clocks.agree(server, leader);
    let (before, since) = context.lines.split_at(leadership.from);
    let others = context.observed.difference(absent).filter(|server| **server != leader);
    let (behind, current): (Servers, Servers) = others
        .filter(|server| is_comparable(**server))
        .partition(|server| is_behind(context, leadership, **server));
    let is_confirmed = !leadership.followers.is_empty() || !current.is_empty();

    // A log that ended earlier only vouches for the leader's clock, and the last epoch only rules out a successor.
    let has_last_epoch = context.has_all_logs() && since.iter().any(|line| line.epoch.is_some());
    let is_plausible = !behind.is_empty() || has_last_epoch;

    // The leader's own log may show that it succeeded a server, had its vote, or has noticed its absence.
    let is_accounted_for = |server: NodeId| {
        let followed =
            |line: &Line| line.leader == Some(server) || line.symptom == Some(Symptom::LostLeader(server));
        let has_vote = |line: &Line| {
            line.received().is_some_and(|reply| {
                reply.from == server && reply.granted == Some(true) && reply.term == leadership.term
            })
        };
        before.iter().any(|line| line.server == leader && (followed(line) || has_vote(line)))
            || since.iter().any(|line| line.server == leader && line.unreachable_peer() == Some(server))
    };

    let has_led = |server: NodeId| context.leaderships.iter().any(|other| other.leader == server);
    let is_unexplained = |&server: &NodeId| {
        let own = context.lines.iter().rev().filter(|line| line.server == server);
        let mut states = own.filter(|line| line.shows_leader() || line.shows_no_leader());
        let has_lost_leader =
            states.next().is_some_and(Line::shows_no_leader) && states.any(Line::shows_leader);
        let is_missing =
            absent.contains(&server) && !is_accounted_for(server) && (has_lost_leader || !is_plausible);

        !is_comparable(server)
            && (!context.down.contains(&server) || has_led(server))
            && (is_missing || has_left_early(context, leadership, server))
    };

    let servers: Servers = context.voters.known.iter().copied().filter(is_unexplained).collect();
    (!is_confirmed && !servers.is_empty()).then_some(Doubt::Disputed(servers))
}

/// Returns true if a server's log seems to end before an election, but in a later term or after losing its winner.
fn has_left_early(context: &Context, leadership: &Leadership, server: NodeId) -> bool {
    let Leadership { leader, term, from, .. } = *leadership;
    let own = context.lines.iter().rev().filter(|line| line.server == server);
    let last_term = own.clone().take_while(|line| !line.starts_process()).find_map(|line| line.term);
    let has_lost_it = context.cluster[server.slot()].leader == Some(leader)
        && own.take_while(|line| !line.shows_leader()).any(|line| line.unreachable_peer() == Some(leader));

    !context.has_logged_since(server, from) && (has_lost_it || (term.is_some() && last_term > term))
}

/// Returns true if a server's log ends in a term or epoch before the leader's. Whatever it did came before the election.
fn is_behind(context: &Context, leadership: &Leadership, server: NodeId) -> bool {
    let last_epoch = |server| {
        let own = context.lines.iter().rev().filter(move |line| line.server == server);
        own.take_while(|line| !line.shows_no_leader()).find_map(|line| line.epoch)
    };
    let terms = context.cluster[server.slot()].term.zip(leadership.term);
    terms
        .or_else(|| last_epoch(server).zip(last_epoch(leadership.leader)))
        .is_some_and(|(own, elected)| own < elected)
}

/// Returns true if a server's own log ends without this leader.
fn is_absent(context: &Context, leadership: &Leadership, server: NodeId) -> bool {
    let Leadership { leader, term, from, .. } = *leadership;
    if server == leader || is_behind(context, leadership, server) {
        return false;
    }

    let shows_state = |line: &Line| {
        let is_vague = line.is_ambiguous && line.role.is_none();
        let is_informative =
            line.role.is_some() || line.lifecycle.is_some() || line.shows_leader() || line.shows_no_leader();
        line.server == server && is_informative && !is_vague
    };
    let Some(at) = context.lines.iter().rposition(shows_state) else { return false };
    let line = &context.lines[at];

    if context.down.contains(&server) {
        return true;
    }
    // After these lines, a server may find a leader without logging it. A full trace is in causal order.
    if line.is_ambiguous || line.lifecycle.is_some() || !line.is_sparse {
        return false;
    }

    let missed_election = term.is_none()
        && line.leader != Some(leader)
        && context.lines[from].role == Some(Role::Leader)
        && context.between(at, from) > MAX_REPLY;
    // Gossip may announce a leader long after it has stopped.
    let is_rival = |other: NodeId| other != leader && !context.down.contains(&other);
    let leads = context.cluster[server.slot()].role == Some(Role::Leader);
    missed_election || leads || line.shows_no_leader() || line.leader.is_some_and(is_rival)
}

/// Detects a voter that lost the leader, after which nothing shows that the leader is running. That is all
/// that the logs show when a leader is killed and the others haven't noticed yet.
fn lost_since(context: &Context, leadership: &Leadership, open: Option<&Outage>) -> Option<Doubt> {
    let Leadership { leader, from, .. } = *leadership;

    // A server has lost the leader if it is searching for a new one, or if its link to the leader keeps failing.
    let misses_leader = |(_, search): &(&NodeId, &Search)| {
        // A search that began before the election may go on for a moment.
        let is_new = search.lost == Some(leader) || context.between(from, search.first) > 3 * LOG_LAG;
        search.rounds() > 0 && !search.is_follower_again && is_new
    };
    let searches = open.into_iter().flat_map(|open| &open.symptoms.searches).filter(misses_leader);

    let since = Symptoms::collect(context, context.events.iter().filter(|event| event.position >= from));
    let links = since.failed_links.iter().filter_map(|(server, links)| Some((links.get(&leader)?, *server)));
    // A follower whose log goes on without more failures or an election timeout hears from the leader again.
    let links = links.filter_map(|(link, server)| {
        let is_failing = |end: u64| end.saturating_sub(context.last_seen(link.last)) < 2 * MAX_DETECTION;
        context.log_end(server).is_none_or(is_failing).then_some((link.first, server))
    });

    let losses = searches.map(|(server, search)| (search.first, *server)).chain(links);
    let is_witness = |server: NodeId| {
        context.voters.contains(server)
            && !context.down.contains(&server)
            && !is_behind(context, leadership, server)
    };
    let (at, server) = losses
        .filter(|(at, server)| is_witness(*server) && !is_alive_after(context, leadership, *at))
        .min()?;
    Some(Doubt::Lost { server, at })
}

/// Returns true if the leader's log goes on after another server's line, or a server hears from it later.
fn is_alive_after(context: &Context, leadership: &Leadership, position: Position) -> bool {
    let leader = leadership.leader;
    let Context { lines, input, .. } = context;
    let witness = lines[position].server;

    // A witness that names the leader long before its election may have a slow clock.
    let wins = |at: &Position| lines[*at].server == leader && lines[*at].role == Some(Role::Leader);
    let times = leadership.followers.get(&witness).zip((leadership.from..lines.len()).find(wins));
    if times.is_some_and(|(report, election)| context.is_clearly_after(election, *report)) {
        return false;
    }

    let is_comparable =
        |server: NodeId| input.clocks.agree(server, witness) || input.clocks.agree(server, leader);
    let mut later = context.events.iter().rev().take_while(|event| event.position > position);
    context.has_logged_since(leader, position)
        || context.log_end(leader).is_some_and(|end| end > context.times[position])
        || later.any(|event| match event.kind {
            // A rejection answers the witness's request, whatever the voter's clock says.
            EventKind::RejectedVote(_, Some(Rejection::HasLeader)) => true,
            _ if !is_comparable(event.server) => false,
            EventKind::Follows(peer) | EventKind::Symptom(Symptom::Reconnected(peer)) => peer == leader,
            EventKind::FollowsUnidentified => true,
            _ => false,
        })
}
