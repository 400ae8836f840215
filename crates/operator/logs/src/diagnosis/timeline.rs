//! Condenses outages into a short timeline, with one milestone for each distinct thing that happened.

use super::context::Context;
use super::events::{EventKind, SAME_ACTION};
use super::leadership::Leadership;
use super::outage::Outage;
use super::symptoms::Search;
use super::{Campaign, Milestone, Position, Rejected, Servers};
use crate::line::Symptom;
use protocol::NodeId;

/// Returns the milestones of the given outages and of the leaderships around them, in order. `unjoined` is the
/// start of a leadership that no quorum has joined.
pub(super) fn build(
    context: &Context,
    outages: &[&Outage],
    unjoined: Option<Position>,
) -> Vec<(Position, Milestone)> {
    let mut milestones: Vec<(Position, Milestone)> =
        outages.iter().flat_map(|outage| symptoms(context, outage)).collect();
    milestones.extend(context.unclear_starts().map(|error| (error.at, Milestone::Warning(error))));

    let first = outages.first().map(|outage| outage.previous.map_or(0, |previous| previous.from));
    let skipped = match first {
        Some(first) => context.leaderships.partition_point(|leadership| leadership.from < first),
        None => context.leaderships.len().saturating_sub(1),
    };

    let shown = &context.leaderships[skipped..];
    for leadership in &shown[shown.len().saturating_sub(2 * super::MAX_OUTAGES)..] {
        let Leadership { leader, term, from, end, .. } = *leadership;
        let election = outages.iter().find(|outage| outage.until == Some(from));
        let votes = election.into_iter().flat_map(|outage| &outage.symptoms.votes);
        // A vote from an earlier round of the same outage didn't elect this leader.
        let voters = votes
            .filter(|((candidate, _), vote_term)| {
                *candidate == leader && term.is_some() && **vote_term == term
            })
            .map(|((_, voter), _)| *voter)
            .collect();
        let milestone = if unjoined == Some(from) {
            Milestone::Elected(leader)
        } else {
            Milestone::Leader { leader, term, voters }
        };
        milestones.push((from, milestone));
        milestones.extend(end.map(|(at, how)| (at, Milestone::Departure { leader, how })));
    }

    milestones.sort_by_key(|(position, _)| *position);
    // Consecutive outages can share symptoms.
    let mut distinct: Vec<(Position, Milestone)> = Vec::new();
    for milestone in milestones {
        if !distinct.contains(&milestone) {
            distinct.push(milestone);
        }
    }
    distinct
}

fn symptoms(context: &Context, Outage { symptoms, .. }: &Outage) -> Vec<(Position, Milestone)> {
    let mut milestones = Vec::new();
    for (&server, search) in &symptoms.searches {
        if symptoms.lost_data.get(&server) != Some(&search.first) {
            milestones.extend(search_milestones(context, server, search));
        }
    }

    for ((voter, candidate, reason), (first, _)) in symptoms.distinct_rejections() {
        milestones.push((
            first,
            Milestone::Rejected(Rejected { voters: Servers::from([voter]), candidate, reason }),
        ));
    }
    for (&server, links) in &symptoms.failed_links {
        for (&peer, link) in links {
            milestones
                .push((link.error_at, Milestone::Unreachable { server, peer, error: link.error.clone() }));
        }
    }

    for (&server, peers) in &symptoms.mismatches {
        milestones.extend(peers.iter().map(|(&peer, &at)| (at, Milestone::ClusterMismatch { server, peer })));
    }

    let warnings = symptoms.disks.values().map(|(_, quote)| quote).chain(symptoms.stalls.values());
    milestones.extend(warnings.map(|quote| (quote.at, Milestone::Warning(quote.clone()))));
    milestones.extend(symptoms.lost_data.iter().map(|(&server, &at)| (at, Milestone::LostData(server))));
    milestones
}

/// Returns the milestones of a server's search for a leader. Each is dated by the line that shows it, and only
/// the lines of a single action share one.
fn search_milestones(context: &Context, server: NodeId, search: &Search) -> Vec<(Position, Milestone)> {
    let is_together = |a: Position, b: Position| context.times[a].abs_diff(context.times[b]) <= SAME_ACTION;
    let line_of = |kind: EventKind| first_line(context, server, search, |other| *other == kind);

    let lost = search.lost.filter(|lost| *lost != server);
    let loss = lost.map(|leader| (line_of(EventKind::Symptom(Symptom::LostLeader(leader))), leader));
    let campaign = search.has_campaigned().then(|| campaign(context, server, search));
    let ineligible = search.ineligible.filter(|_| campaign.is_none() && search.lost.is_none());

    let searching = |lost, campaign| Milestone::Search { server, lost, campaign };
    let mut milestones = match (loss, campaign) {
        (Some((lost_at, leader)), Some((at, campaign))) if is_together(lost_at, at) => {
            vec![(lost_at.min(at), searching(Some(leader), Some(campaign)))]
        }
        _ => {
            let loss = loss.map(|(at, leader)| (at, searching(Some(leader), None)));
            loss.into_iter()
                .chain(campaign.map(|(at, campaign)| (at, searching(None, Some(campaign)))))
                .collect()
        }
    };
    milestones.extend(ineligible.map(|reason| {
        (line_of(EventKind::Symptom(Symptom::Ineligible(reason))), Milestone::Ineligible { server, reason })
    }));

    // The search's first line is always listed, because it may be where the outage begins.
    match milestones.iter_mut().find(|(at, _)| is_together(*at, search.first)) {
        Some((at, _)) => *at = search.first,
        None => milestones.push((search.first, searching(None, None))),
    }
    milestones
}

/// Describes a server's elections, and returns the line at which they begin.
fn campaign(context: &Context, server: NodeId, search: &Search) -> (Position, Campaign) {
    let is_pre_vote = search.elections == 0 || search.is_stuck_in_pre_vote();
    let start = first_line(context, server, search, |kind| {
        matches!(kind, EventKind::StartedElection(_)) || (is_pre_vote && *kind == EventKind::StartedPreVote)
    });

    // A term that is only logged later may belong to a later election.
    let named =
        first_line(context, server, search, |kind| matches!(kind, EventKind::StartedElection(Some(_))));
    let is_named = context.times[named].abs_diff(context.times[start]) <= SAME_ACTION;

    let first = &context.lines[start];
    // NATS logs an election once without its term, and once with it.
    let is_logged_twice = search.elections == 2 && search.terms.len() == 1 && is_named;
    let campaign = Campaign {
        is_in_progress: first.role.is_none() && first.received().is_some_and(|reply| reply.granted.is_some()),
        is_pre_vote,
        is_repeated: !is_logged_twice && search.elections.max(search.pre_votes) > 1,
        terms: search.terms.first().copied().zip(search.terms.last().copied()).filter(|_| is_named),
    };
    (start, campaign)
}

/// Returns the first line of a search that shows such an event, or else the search's last line.
fn first_line(
    context: &Context,
    server: NodeId,
    search: &Search,
    is_wanted: impl Fn(&EventKind) -> bool,
) -> Position {
    let start = context.events.partition_point(|event| event.position < search.first);
    let mut events = context.events[start..].iter().take_while(|event| event.position <= search.last);
    events
        .find(|event| event.server == server && is_wanted(&event.kind))
        .map_or(search.last, |event| event.position)
}
