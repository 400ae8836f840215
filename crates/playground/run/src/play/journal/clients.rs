//! Follows the clients' requests, to report retries, outcomes and the checks before a read.

use super::event::{Happening, Retry, RunPosition};
use super::log::Entry;
use super::{Context, Journal};
use protocol::{Answer, Fact, Index, NodeId, NodeSet, ReadCheck};
use sim::{Operation, Outcome, What};

/// A client's most recent request.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Attempt {
    /// The sequence number of the request's command.
    seq: u32,
    server: NodeId,
    sent: RunPosition,
    /// True if the server has rejected the request, so the client is only backing off.
    is_rejected: bool,
    /// The position at which the client first sent the command again without knowing its outcome.
    doubted: Option<u32>,
    /// The number of log entries from which the command has taken effect, and the index of the last.
    executions: u32,
    executed_at: Index,
}

impl Journal {
    /// Counts how often each client's current command has taken effect.
    pub(super) fn follow_executions(&mut self, cx: &Context<'_>) {
        for (_, fact) in &cx.seen.facts {
            if let Fact::Ran { index, client, seq } = *fact
                && let Some(attempt) = self.attempts.get_mut(client.slot())
                && attempt.seq == seq
                && index > attempt.executed_at
            {
                attempt.executions += 1;
                attempt.executed_at = index;
            }
        }
    }

    /// Reports the checks for the reads that clients are still waiting for.
    pub(super) fn note_reads(&mut self, cx: &Context<'_>) {
        for &(node, fact) in &cx.seen.facts {
            let Fact::Read { client, seq, check } = fact else { continue };
            let awaited = cx.cluster.clients()[client.slot()].busy_with().map(|read| &read.command);
            let Some(command) = awaited.filter(|command| command.seq() == seq).cloned() else { continue };

            let server = self.server(node);
            let (servers, is_asking) = match check {
                ReadCheck::Asking(servers) => (servers, true),
                ReadCheck::Confirmed(servers) => (servers, false),
                _ => (NodeSet::of([node]), false),
            };
            // Replies from servers that were reachable earlier may still complete a majority.
            let is_stuck = is_asking && !server.copies(servers.union(server.reach)).is_quorum();
            let stuck = is_stuck.then(|| server.contact());

            // Every heartbeat repeats the question, which is only news once it has become hopeless.
            let is_repeat = is_asking
                && self.recent().any(|event| match &event.what {
                    Happening::Read { node: by, command: read, stuck: earlier, .. } => {
                        (*by, read) == (node, &command) && (stuck.is_none() || *earlier == stuck)
                    }
                    _ => false,
                });
            if !is_repeat {
                self.push(Happening::Read { node, command, check, count: server.copies(servers), stuck });
            }
        }
    }

    pub(super) fn follow_clients(&mut self, cx: &Context<'_>) {
        let Some(client) = cx.client() else { return };
        let last = self.attempts[client.slot()];
        let answer = cx.seen.arrival.as_ref().and_then(|arrival| arrival.answer.as_ref());
        let sender = cx.sender().and_then(super::server_of);

        if let Some((seq, Answer::NotLeader { .. } | Answer::Behind)) = answer {
            // A request to register a session has the sequence number 0.
            let is_current = sender == Some(last.server) && [0, last.seq].contains(seq);
            self.attempts[client.slot()].is_rejected |= is_current;
        }

        if let Some(operation) = &cx.seen.concluded {
            self.has_changed = true;
            let Operation { command, outcome, .. } = operation.clone();
            let server = sender.unwrap_or(last.server);
            if !command.op().writes() || !matches!(outcome, Outcome::Done(_)) {
                let is_timeout = matches!(cx.seen.what, Some(What::Waited(_))) && !last.is_rejected;
                self.push(Happening::Answered { command, server, outcome, sent: last.sent, is_timeout });
            } else if last.doubted.is_some() && !self.is_reported_by_commit(operation) {
                self.push(Happening::RetrySucceeded {
                    command,
                    server,
                    outcome,
                    executions: last.executions,
                });
            }
        }

        let operation = cx.cluster.clients()[client.slot()].busy_with();
        let (Some(to), Some(operation)) = (cx.seen.requested, operation) else { return };

        let seq = operation.command.seq();
        let earlier = if seq == last.seq { last } else { Attempt::default() };
        let mut attempt = Attempt { seq, server: to, sent: self.now, is_rejected: false, ..earlier };
        if operation.tries > 1 && matches!(cx.seen.what, Some(What::Action(_))) && answer.is_none() {
            // The retry was asked for, so it's already reported as an action.
            attempt.doubted = last.doubted.or(Some(self.now.position));
        } else if operation.tries > 1 {
            let reason = match (cx.seen.what, answer) {
                (Some(What::Waited(_)), _) if last.is_rejected => Retry::Refused,
                (Some(What::Waited(_)), _) => Retry::Timeout,
                (_, Some((_, Answer::Unknown))) => Retry::Unknown,
                _ => Retry::Redirect,
            };
            let is_in_doubt = matches!(reason, Retry::Timeout | Retry::Unknown);
            attempt.doubted = last.doubted.or(is_in_doubt.then_some(self.now.position));
            self.push(Happening::Retried {
                command: operation.command.clone(),
                from: sender.unwrap_or(last.server),
                to,
                sent: last.sent,
                attempt: operation.tries,
                reason,
            });
        }

        self.has_changed = true;
        self.attempts[client.slot()] = attempt;
    }

    /// Whether a write's only commit was reported as that of its retry, so that the answer would add nothing.
    fn is_reported_by_commit(&self, write: &Operation) -> bool {
        let since = self.events.iter().rev().take_while(|event| event.moment.position > write.invoked_in);
        let commits = since.filter_map(|event| match &event.what {
            Happening::Committed { entry, replaces_answer, .. } if entry.is_for(&write.command) => {
                Some(*replaces_answer)
            }
            _ => None,
        });
        commits.eq([true])
    }

    /// Whether an entry was created after its client had already sent the command again.
    pub(super) fn is_from_retry(&self, entry: &Entry) -> bool {
        entry.content.command().is_some_and(|command| {
            let attempt = self.attempts.get(command.client().slot());
            let doubted = attempt.filter(|attempt| attempt.seq == command.seq()).and_then(|one| one.doubted);
            doubted.is_some_and(|position| position < entry.created.position)
        })
    }
}
