//! The headline for a working leader that a returning server has deposed.
//!
//! A server that is cut off keeps starting elections, and each one raises its term. The leader has to step down as soon
//! as it sees that term, although the server never won anything.

use super::Draft;
use crate::explain::feed::sentence::{Sentence, say};
use crate::explain::feed::views::HeadlineKind;
use crate::play::journal::{Happening, KeyEvent, StepDown, UserAction};
use protocol::{NodeId, RoleKind, Term};

#[derive(Clone, Copy)]
pub(super) struct Disruption<'a> {
    pub(super) step_down: &'a KeyEvent,
    pub(super) leader: NodeId,
    candidate: NodeId,
    /// The server whose message revealed the candidate's term to the leader. The feed names this one.
    sender: NodeId,
    /// True if the candidate was away, and its term was already higher when it came back.
    was_ahead: bool,
}

impl<'a> Draft<'a> {
    /// Returns how the leader was deposed, if that happened because the last action reconnected a server.
    pub(super) fn disruption(&self) -> Option<Disruption<'a>> {
        let action = self.last_action()?;
        let (leader, reached) = self.narrator.journal.incumbent?;
        let (step_down, own, newer, sender) = self.news.iter().rev().find_map(|event| match event.what {
            Happening::SteppedDown {
                node,
                term,
                led: true,
                reason: StepDown::NewerTerm(newer, from),
                ..
            } if node == leader => Some((*event, term, newer, from)),
            _ => None,
        })?;

        // Several candidates can share a term, so the one that the leader heard from comes first.
        let candidates = || self.campaigns_before(step_down).filter(|(_, term)| *term == newer);
        let (candidate, _) =
            candidates().find(|(node, _)| *node == sender).or_else(|| candidates().next())?;

        let is_reconnected =
            matches!(action.what, Happening::Acted(UserAction::Heal | UserAction::Restore(..)))
                || self.returned_server() == Some(candidate);
        let is_back = !reached.has(candidate) && self.narrator.journal.server(leader).reach.has(candidate);
        let was_ahead =
            is_back && self.campaigns_before(action).any(|(node, term)| node == candidate && term > own);
        // An election from before the action has nothing to do with it, unless the action brought the candidate back.
        let is_unrelated =
            !was_ahead && self.campaigns_before(action).any(|campaign| campaign == (candidate, newer));
        (is_reconnected && !is_unrelated).then_some(Disruption {
            step_down,
            leader,
            candidate,
            sender,
            was_ahead,
        })
    }

    /// Returns the candidate and the term of each election before an event, newest first.
    fn campaigns_before(&self, end: &KeyEvent) -> impl Iterator<Item = (NodeId, Term)> {
        self.latest.iter().filter(|event| event.id < end.id).filter_map(|event| match event.what {
            Happening::Campaigned { node, term, .. } | Happening::CannotWin { node, term, .. } => {
                Some((node, term))
            }
            _ => None,
        })
    }

    pub(super) fn disrupted(&mut self, disruption: Disruption<'a>) {
        self.kind = HeadlineKind::SteppedDown;
        self.title = self.disruption_sentence(disruption);
        self.subject = Some(disruption.step_down);
        self.reported.push(disruption.step_down.id);
    }

    /// Mentions a disruption under a title about something else.
    pub(super) fn add_disruption(&mut self) {
        if let Some(disruption) = self.disruption().filter(|one| !self.reported.contains(&one.step_down.id)) {
            self.body.push((self.disruption_sentence(disruption), true));
            self.reported.push(disruption.step_down.id);
        }
    }

    fn disruption_sentence(
        &self,
        Disruption { leader, candidate, sender, was_ahead, .. }: Disruption<'_>,
    ) -> Sentence {
        // “Stepped down” would contradict the picture of a leader that has been elected again.
        let leads_again = self.narrator.journal.server(leader).role == Some(RoleKind::Leading);
        let template = match (was_ahead, leads_again) {
            (_, false) if sender != candidate => {
                "{sender} passed on a higher {term_noun}, so {leader} stepped down."
            }
            (_, true) if sender != candidate => {
                "{sender} passed on a higher {term_noun}, which forced an election."
            }
            (true, false) => "{sender} returned with a higher {term_noun}, so {leader} stepped down.",
            (true, true) => "{sender} returned with a higher {term_noun} and forced an election.",
            (false, false) => "{sender} started a higher {term_noun}, so {leader} stepped down.",
            (false, true) => "{sender} started a higher {term_noun} and forced an election.",
        };
        say!(template, sender, leader, term_noun = self.narrator.spec.term)
    }
}
