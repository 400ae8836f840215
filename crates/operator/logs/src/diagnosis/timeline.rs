//! Condenses outages into a short timeline, with one milestone for each distinct thing that happened.

use super::context::Context;
use super::leadership::Leadership;
use super::outage::Outage;
use super::symptoms::Search;
use super::{Campaign, Milestone, Position, Rejected, Servers};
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
            milestones.push((search.first, search_milestone(context, server, search)));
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

fn search_milestone(context: &Context, server: NodeId, search: &Search) -> Milestone {
    if let Some(reason) = search.ineligible.filter(|_| !search.has_campaigned() && search.lost.is_none()) {
        return Milestone::Ineligible { server, reason };
    }

    let first = &context.lines[search.first];
    // NATS logs an election once without its term, and once with it.
    let is_logged_twice = search.elections == 2 && search.terms.len() == 1;
    let campaign = search.has_campaigned().then(|| Campaign {
        is_in_progress: first.role.is_none() && first.received().is_some_and(|reply| reply.granted.is_some()),
        is_pre_vote: search.elections == 0 || search.is_stuck_in_pre_vote(),
        is_repeated: !is_logged_twice && search.elections.max(search.pre_votes) > 1,
        terms: search.terms.first().copied().zip(search.terms.last().copied()),
    });
    Milestone::Search { server, lost: search.lost.filter(|lost| *lost != server), campaign }
}
