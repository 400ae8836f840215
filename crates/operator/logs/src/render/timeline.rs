//! The sentences of the timeline. Each stands next to its time, so they are all in the present tense.

use super::answer::link_error;
use super::cause::Tense;
use super::{Writer, in_term};
use crate::diagnosis::{Campaign, Departure, Milestone, Position};

impl Writer<'_> {
    pub(super) fn timeline(&self) -> Vec<(Position, String)> {
        let milestones = self.logs.diagnosis.timeline.iter();
        milestones
            .map(|(position, milestone)| (*position, self.sentence(&self.milestone(*position, milestone))))
            .collect()
    }

    fn milestone(&self, position: Position, milestone: &Milestone) -> String {
        match milestone {
            Milestone::Leader { leader, term, voters } => {
                let votes = match voters.len() {
                    0 => String::new(),
                    1 => format!(", with a vote from {}", self.joined_with_and(voters)),
                    _ => format!(", with votes from {}", self.joined_with_and(voters)),
                };
                let claim = format!("{} is the leader{}{votes}", self.name(*leader), in_term(*term));
                let witness = self.logs.lines[position].server;
                if witness == *leader {
                    claim
                } else {
                    format!("{claim}, according to {}", self.name(witness))
                }
            }
            Milestone::Elected(winner) => format!("{} wins an election", self.name(*winner)),
            Milestone::Departure { leader, how } => {
                format!("{} {}", self.name(*leader), self.departure(*how, Tense::Present))
            }
            Milestone::Search { server, lost, campaign } => {
                let loss = lost.map(|leader| format!("stops following {}", self.name(leader)));
                let actions: Vec<String> = loss.into_iter().chain(campaign.map(campaigns)).collect();
                let actions =
                    if actions.is_empty() { "has no leader".to_owned() } else { actions.join(" and ") };
                format!("{} {actions}", self.name(*server))
            }
            Milestone::Ineligible { server, reason } => {
                self.ineligible(&[*server].into(), *reason, Tense::Present)
            }
            Milestone::Rejected(rejected) => self.rejected(rejected, Tense::Present),
            Milestone::Unreachable { server, peer, error } => {
                let error = link_error(error.as_ref());
                format!("{} can't reach {}{error}", self.name(*server), self.name(*peer))
            }
            Milestone::ClusterMismatch { server, peer } => {
                format!("{} reports a cluster mismatch with {}", self.name(*server), self.name(*peer))
            }
            Milestone::LostData(server) => {
                format!("{} {}", self.name(*server), self.departure(Departure::LostData, Tense::Present))
            }
            Milestone::Warning(quote) => format!("{} logs “{}”", self.name(quote.server), quote.message),
        }
    }
}

fn campaigns(Campaign { is_in_progress, is_pre_vote, is_repeated, terms }: Campaign) -> String {
    let action = match (is_pre_vote, is_repeated) {
        _ if is_in_progress => "is asking for votes",
        (true, false) => "starts a pre-vote",
        (true, true) => "starts the first of several pre-votes",
        (false, false) => "starts an election",
        (false, true) => "starts the first of several elections",
    };
    match terms {
        Some((first, last)) if first != last => format!("{action}, in terms {first} to {last}"),
        _ => format!("{action}{}", in_term(terms.map(|(first, _)| first))),
    }
}
