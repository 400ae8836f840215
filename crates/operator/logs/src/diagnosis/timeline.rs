//! Condenses outages into a short timeline, with one step for each distinct thing that happened.

use super::context::Context;
use super::leadership::Leadership;
use super::outage::Outage;
use super::symptoms::Search;
use super::{Campaign, Position, Rejected, Servers, Step};
use protocol::NodeId;

/// Returns the steps of the given outages and of the leaderships around them, in order. `unjoined` is the
/// start of a leadership that no quorum has joined.
pub(super) fn build(
    context: &Context,
    outages: &[&Outage],
    unjoined: Option<Position>,
) -> Vec<(Position, Step)> {
    let mut steps: Vec<(Position, Step)> =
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
        let step = if unjoined == Some(from) {
            Step::Elected(leader)
        } else {
            Step::Leader { leader, term, voters }
        };
        steps.push((from, step));
        steps.extend(end.map(|(at, how)| (at, Step::Departure { leader, how })));
    }

    steps.sort_by_key(|(position, _)| *position);
    // Consecutive outages can share symptoms.
    let mut distinct: Vec<(Position, Step)> = Vec::new();
    for step in steps {
        if !distinct.contains(&step) {
            distinct.push(step);
        }
    }
    distinct
}

fn symptoms(context: &Context, Outage { symptoms, .. }: &Outage) -> Vec<(Position, Step)> {
    let mut steps = Vec::new();
    for (&server, search) in &symptoms.searches {
        if symptoms.lost_data.get(&server) != Some(&search.first) {
            steps.push((search.first, search_step(context, server, search)));
        }
    }

    for ((voter, candidate, reason), (first, _)) in symptoms.distinct_rejections() {
        steps.push((first, Step::Rejected(Rejected { voters: Servers::from([voter]), candidate, reason })));
    }
    for (&server, links) in &symptoms.failed_links {
        for (&peer, link) in links {
            steps.push((link.error_at, Step::Unreachable { server, peer, error: link.error.clone() }));
        }
    }

    for (&server, peers) in &symptoms.mismatches {
        steps.extend(peers.iter().map(|(&peer, &at)| (at, Step::ClusterMismatch { server, peer })));
    }

    let warnings = symptoms.disks.values().map(|(_, quote)| quote).chain(symptoms.stalls.values());
    steps.extend(warnings.map(|quote| (quote.at, Step::Warning(quote.clone()))));
    steps.extend(symptoms.lost_data.iter().map(|(&server, &at)| (at, Step::LostData(server))));
    steps
}

fn search_step(context: &Context, server: NodeId, search: &Search) -> Step {
    if let Some(reason) = search.ineligible.filter(|_| !search.has_campaigned() && search.lost.is_none()) {
        return Step::Ineligible { server, reason };
    }

    let first = &context.lines[search.first];
    let campaign = search.has_campaigned().then(|| Campaign {
        is_in_progress: first.role.is_none() && first.received().is_some_and(|reply| reply.granted.is_some()),
        is_pre_vote: search.elections == 0 || search.is_stuck_in_pre_vote(),
        is_repeated: search.elections.max(search.pre_votes) > 1,
        terms: search.terms.first().copied().zip(search.terms.last().copied()),
    });
    Step::Search { server, lost: search.lost.filter(|lost| *lost != server), campaign }
}
