//! The sentences of the timeline. Each stands next to its time, so they are all in the present tense.

use super::answer::link_error;
use super::cause::Tense;
use super::{Writer, in_term};
use crate::diagnosis::{Campaign, Departure, Position, Step};

impl Writer<'_> {
    pub(super) fn timeline(&self) -> Vec<(Position, String)> {
        let steps = self.logs.diagnosis.timeline.iter();
        let sentence = |position: Position, step: &Step| {
            let suffix =
                if self.logs.lines[position].is_time_borrowed { " some time after this" } else { "" };
            self.sentence(&(self.step(step) + suffix))
        };
        steps.map(|(position, step)| (*position, sentence(*position, step))).collect()
    }

    fn step(&self, step: &Step) -> String {
        match step {
            Step::Leader { leader, term, voters } => {
                let votes = match voters.len() {
                    0 => String::new(),
                    1 => format!(", with a vote from {}", self.all(voters)),
                    _ => format!(", with votes from {}", self.all(voters)),
                };
                format!("{} is the leader{}{votes}", self.name(*leader), in_term(*term))
            }
            Step::Elected(winner) => format!("{} wins an election", self.name(*winner)),
            Step::Departure { leader, how } => format!("{} {}", self.name(*leader), self.departs(*how)),
            Step::Search { server, lost, campaign } => {
                let loss = lost.map(|leader| format!("stops following {}", self.name(leader)));
                let actions: Vec<String> = loss.into_iter().chain(campaign.map(campaigns)).collect();
                let actions =
                    if actions.is_empty() { "has no leader".to_owned() } else { actions.join(" and ") };
                format!("{} {actions}", self.name(*server))
            }
            Step::Ineligible { server, reason } => {
                self.ineligible(&[*server].into(), *reason, Tense::Present)
            }
            Step::Rejected(rejected) => self.rejected(rejected, Tense::Present),
            Step::Unreachable { server, peer, error } => {
                let error = link_error(error.as_ref());
                format!("{} can't reach {}{error}", self.name(*server), self.name(*peer))
            }
            Step::ClusterMismatch { server, peer } => {
                format!("{} reports a cluster mismatch with {}", self.name(*server), self.name(*peer))
            }
            Step::LostData(server) => format!("{} {}", self.name(*server), self.departs(Departure::LostData)),
            Step::Warning(quote) => format!("{} logs “{}”", self.name(quote.server), quote.message),
        }
    }

    fn departs(&self, how: Departure) -> String {
        match how {
            Departure::LostQuorum => "steps down because it has lost its quorum".to_owned(),
            Departure::HigherTerm { from: Some(peer) } => {
                format!("sees a higher term from {} and steps down", self.name(peer))
            }
            Departure::HigherTerm { from: None } => "sees a higher term and steps down".to_owned(),
            Departure::Transferred(target) => {
                format!("steps down after a leadership transfer to {}", self.name(target))
            }
            Departure::ShutDown => format!("is {}", self.shut_down()),
            Departure::Stopped => "stops".to_owned(),
            Departure::Crashed => "crashes".to_owned(),
            Departure::LostData => "finds that its Raft data is missing".to_owned(),
            Departure::Restarted => "restarts".to_owned(),
            Departure::SteppedDown => "steps down".to_owned(),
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
