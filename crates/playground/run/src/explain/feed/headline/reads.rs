//! The headline for a read or a sync: what its client got, and what its server did to make sure of the answer.

use super::Draft;
use crate::explain::feed::sentence::{say, unemphasised};
use crate::explain::feed::views::HeadlineKind;
use crate::play::journal::{Happening, KeyEvent};
use protocol::{Command, ReadCheck, RoleKind};
use sim::Outcome;

impl<'a> Draft<'a> {
    /// Replaces the draft if the latest news about a request is about a read. The old title stays as a detail if it
    /// says what is wrong with the cluster.
    pub(super) fn read(&mut self) {
        let mut news = self.news.iter().filter_map(|event| Some((*event, self.request_in(event)?)));
        let Some((latest, read)) = news.next().filter(|(_, command)| !command.op().writes()) else { return };
        if self.is_outranked(latest) {
            return;
        }

        let check = self.check_of(read);
        let answer = match &latest.what {
            Happening::Answered { outcome, .. } => Some(outcome),
            _ => None,
        };

        // What has just changed still comes first, and so does a stall, which is the answer to every request.
        let kind = self.kind;
        if matches!(kind, HeadlineKind::Truncated | HeadlineKind::SteppedDown)
            || self.narrator.journal.is_stalled
        {
            self.subject = self.subject.or(check);
            check.into_iter().for_each(|check| self.report(check, false));
            return answer.into_iter().for_each(|_| self.report(latest, true));
        }

        // A working leader's headline already follows a request until it's checked, and a read through the log.
        let is_followed =
            |check: &KeyEvent| kind == HeadlineKind::Request && !matches!(check.what, Happening::Read { .. });
        if answer.is_none() && check.is_none_or(is_followed) {
            return;
        }

        let is_trouble = !matches!(kind, HeadlineKind::Request | HeadlineKind::Steady);
        let trouble = is_trouble.then(|| std::mem::take(&mut self.title));
        self.clear_body();
        self.reported.extend(self.subject.filter(|_| is_trouble).map(|event| event.id));

        match answer {
            Some(Outcome::Done(_)) => self.title = unemphasised(self.narrator.sentence(latest)),
            Some(outcome) => self.answer(latest, read, outcome),
            None => self.title(kind, say!("{client} is waiting for its answer.", client = read.client())),
        }
        self.kind = if is_trouble { kind } else { HeadlineKind::Request };
        self.subject = check;
        if !self.has_account {
            check.into_iter().for_each(|check| self.report(check, true));
            self.add_account(latest);
        }
        self.reported.push(latest.id);
        if self.last_action().is_some_and(|action| self.request_in(action) == Some(read)) {
            self.answer_action();
        }

        match (trouble, self.with_role(RoleKind::Leading).first()) {
            (Some(trouble), _) => self.body.push((trouble, true)),
            (None, Some(leader)) if self.body.is_empty() => self.add_leader(leader),
            (None, Some(leader)) if self.has_account => self.add_absent(Some(leader)),
            _ => {}
        }
    }

    /// Returns the request that an event starts, decides, holds up or ends.
    fn request_in(&self, event: &'a KeyEvent) -> Option<&'a Command> {
        self.narrator.command_of(event).filter(|_| !matches!(event.what, Happening::Retried { .. }))
    }

    /// Returns the latest step that a server has taken to make sure of a read's answer, if that still explains what the
    /// client has got.
    fn check_of(&self, read: &Command) -> Option<&'a KeyEvent> {
        let mut steps =
            self.news.iter().copied().filter(|event| self.request_in(event) == Some(read)).peekable();
        let answerer = steps.next_if_map(|event| match event.what {
            Happening::Answered { server, .. } => Ok(server),
            _ => Err(event),
        });

        let step = steps.next()?;
        let server = |node| self.narrator.journal.server(node);
        let (node, is_cleared) = match step.what {
            Happening::Read { node, stuck: Some(_), .. } | Happening::CannotCommit { node, .. } => {
                let is_still_stuck =
                    server(node).role == Some(RoleKind::Leading) && self.lacks_quorum(server(node));
                is_still_stuck.then_some((node, false))?
            }
            Happening::Read { node, check: ReadCheck::Asking(_) | ReadCheck::Syncing(_), .. } => {
                (node, false)
            }
            Happening::Read { node, .. } => (node, true),
            // A slot is chosen at an acceptor, and whoever executes it answers.
            Happening::Committed { node, .. } => (answerer.unwrap_or(node), true),
            _ => return None,
        };

        let explains = match self.outcome_of(read)? {
            Outcome::Pending => true,
            Outcome::Done(_) => is_cleared && answerer == Some(node),
            Outcome::Unknown => !is_cleared && answerer == Some(node),
            Outcome::Failed => false,
        };
        explains.then_some(step)
    }
}
