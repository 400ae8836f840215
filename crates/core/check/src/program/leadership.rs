//! Follows a program's elections: who leads, how long each leader lasts, and how far each candidate gets.

use super::{running, term_of};
use crate::checker::Checker;
use crate::invariant::Invariant;
use crate::violation::{EventTime, Witness};
use protocol::{NodeId, NodeSet, Protocol, Term, is_majority};
use sim::{Addr, Sim};

/// A period in which one server is the undisputed leader of one term.
#[derive(Clone, Copy, Debug)]
pub(super) struct Tenure {
    pub(super) leader: NodeId,
    pub(super) term: Term,
    pub(super) since: EventTime,
}

/// How far an election got.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Support {
    /// The candidate voted for itself.
    Own,
    /// Other servers voted for it, but too few.
    Minority,
    /// A majority voted for it.
    Majority,
    /// The candidate then received a message from one of those voters.
    Reported,
}

/// A server's attempt to become the leader of a term.
#[derive(Clone, Copy, Debug)]
pub(super) struct Campaign {
    pub(super) candidate: NodeId,
    pub(super) term: Term,
    voters: NodeSet,
    pub(super) support: Support,
    /// When the campaign reached that level of support.
    pub(super) moment: EventTime,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Elections {
    pub(super) tenure: Option<Tenure>,
    /// The first tenure that began during the current wait for progress.
    first_tenure: Option<Tenure>,
    /// Each candidate's latest campaign.
    campaigns: Vec<Campaign>,
    /// The first campaign of the current wait that got as far as any other.
    furthest: Option<Campaign>,
    /// For each server, the servers that it has heard from, directly or through others.
    heard: Vec<NodeSet>,
}

impl Elections {
    pub(super) fn new(servers: usize) -> Elections {
        let heard = (1u8..).map(|id| NodeSet::of([NodeId(id)])).take(servers).collect();
        Elections { heard, ..Elections::default() }
    }

    pub(super) fn first_tenure_since(&self, since: EventTime) -> Option<Tenure> {
        self.first_tenure.filter(|tenure| tenure.since.position >= since.position)
    }

    pub(super) fn furthest_since(&self, since: EventTime) -> Option<Campaign> {
        self.furthest.filter(|campaign| campaign.moment.position >= since.position)
    }

    pub(super) fn note_delivery(&mut self, from: NodeId, to: NodeId, now: EventTime) {
        self.heard[to.slot()] = self.heard[to.slot()].union(self.heard[from.slot()]);
        if let Some(campaign) = &mut self.furthest
            && (campaign.support, campaign.candidate) == (Support::Majority, to)
            && campaign.voters.has(from)
        {
            (campaign.support, campaign.moment) = (Support::Reported, now);
        }
    }
}

impl Checker {
    pub(super) fn note_vote(&mut self, voter: NodeId, term: Term, candidate: NodeId) {
        let elections = &mut self.program.elections;
        let known = elections.campaigns.iter().find(|one| (one.candidate, one.term) == (candidate, term));
        let voters = known.map_or(NodeSet::of([candidate]), |campaign| campaign.voters).with(voter);
        let support = match voters.len() {
            count if is_majority(count, self.records.len()) => Support::Majority,
            1 => Support::Own,
            _ => Support::Minority,
        };

        let campaign = Campaign { candidate, term, voters, support, moment: self.now };
        elections.campaigns.retain(|other| other.candidate != candidate);
        elections.campaigns.push(campaign);

        if elections.furthest_since(self.program.waits_since).is_none_or(|best| support > best.support) {
            elections.furthest = Some(campaign);
        }
    }

    /// Checks that a new leader could have been elected. The votes themselves may be in variables with any
    /// name, so this only requires messages to have arrived. A cluster may boot with a leader in place.
    pub(super) fn check_elected(&mut self, node: NodeId, term: Term) {
        self.note_tested(&[Invariant::ElectedByMajority]);
        let heard = self.program.elections.heard[node.slot()];
        let is_initial = self.leadership(term).is_some_and(|first| first.moment.position == 0);
        if is_initial || is_majority(heard.len(), self.records.len()) {
            return;
        }

        self.violate(Invariant::ElectedByMajority, node, node, |checker| {
            let others = heard.without(node);
            let sources =
                if others.is_empty() { "any other server".into() } else { format!("anyone but {others}") };
            let text = format!("{node} became the leader of {} without a majority", checker.term_text(term));
            let reason = Witness::of(format!("It hadn't heard from {sources}"));
            (text.clone(), [Witness::of(text).by(node).on(checker.now), reason])
        });
    }

    /// Updates the current tenure at the end of an event.
    pub(super) fn follow_leader<P: Protocol>(&mut self, sim: &Sim<P>) {
        let elections = &mut self.program.elections;
        let current = undisputed_leader(sim);
        if current == elections.tenure.map(|tenure| (tenure.leader, tenure.term)) {
            return;
        }

        elections.tenure = current.map(|(leader, term)| Tenure { leader, term, since: self.now });
        elections.first_tenure = elections.first_tenure_since(self.program.waits_since).or(elections.tenure);
    }
}

/// Returns a leader that can reach a majority, in which no other server leads or is in a later term.
fn undisputed_leader<P: Protocol>(sim: &Sim<P>) -> Option<(NodeId, Term)> {
    running(sim).filter(|node| sim.leads(*node)).find_map(|leader| {
        let term = term_of(sim, leader)?;
        let is_reached = |other: &NodeId| !sim.is_cut(Addr::Server(*other), Addr::Server(leader));
        let others = NodeSet::of(running(sim).filter(is_reached)).without(leader);
        let follows = |other: NodeId| !sim.leads(other) && term_of(sim, other) <= Some(term);
        let is_undisputed = is_majority(others.len() + 1, sim.machines().len()) && others.iter().all(follows);
        is_undisputed.then_some((leader, term))
    })
}
