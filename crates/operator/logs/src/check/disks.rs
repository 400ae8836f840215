//! Tracks what each server is known to have persisted.
//!
//! A text log records a term or a vote when the server decides on it, just before it's written to disk. A
//! server that crashes in between hasn't told anyone yet, so it may legitimately restart with its older
//! state.

use super::{Checker, Transition};
use crate::cluster::Change;
use crate::line::{Lifecycle, Line};
use protocol::NodeId;
use std::collections::BTreeMap;

/// A server that has followed a leader for this many microseconds must have persisted its term.
const MAX_UNSAVED: i64 = 60_000_000;

#[derive(Debug, Default)]
pub(super) struct Disks {
    /// The highest term that each server has certainly persisted.
    saved: BTreeMap<NodeId, u64>,
    /// The term in which each server is following a leader, and since when.
    following: BTreeMap<NodeId, (u64, i64)>,
}

impl Disks {
    pub(super) fn apply(&mut self, transition: &Transition) {
        let server = transition.server;
        if !transition.line.is_sparse {
            self.mark_saved(server, transition.line.term);
        }

        // A server persists its term before it sends a message, and a reply shows that a request was sent.
        if let Some(message) = transition.line.received().filter(|message| message.from != message.to) {
            self.mark_saved(message.from, message.term);
            self.mark_saved(server, message.term.filter(|_| message.granted.is_some()));
        }

        match (transition.after.term, transition.after.leader, transition.line.at) {
            (Some(term), Some(leader), Some(at)) if leader != server => {
                if self.following.get(&server).is_none_or(|(followed, _)| *followed != term) {
                    self.following.insert(server, (term, at));
                }
            }
            _ => {
                self.following.remove(&server);
            }
        }
    }

    fn mark_saved(&mut self, server: NodeId, term: Option<u64>) {
        let saved = self.saved.entry(server).or_default();
        *saved = term.unwrap_or(0).max(*saved);
    }

    fn has_saved(&self, server: NodeId, term: u64, now: Option<i64>) -> bool {
        let following = self.following.get(&server).filter(|(followed, _)| *followed >= term);
        self.saved.get(&server).is_some_and(|saved| *saved >= term)
            || following.zip(now).is_some_and(|((_, since), now)| now.saturating_sub(*since) >= MAX_UNSAVED)
    }
}

impl Checker {
    /// Forgets the state that a server may not have persisted before a restart, which needn't be logged
    /// itself.
    pub(super) fn allow_for_unsaved_state(&mut self, line: &Line, before: Change) -> Change {
        if !line.is_sparse {
            return before;
        }
        if line.lifecycle == Some(Lifecycle::Started) {
            self.forget_unsaved_votes(line.server);
        }

        let Some((old, new)) = before.term.zip(line.term).filter(|(old, new)| new < old) else {
            return before;
        };

        if new == 0 {
            // Only a server with no data is in term 0. The whole cluster may have been recreated.
            self.verdict.empty_starts.push(before.position);
            (self.votes, self.elections) = Default::default();
            (self.logs, self.commits, self.disks) = Default::default();
        } else if self.disks.has_saved(line.server, old, line.at) {
            return before;
        }
        self.forget_unsaved_votes(line.server);
        Change { term: None, ..before }
    }
}
