//! Gives each request that ends badly one account of how that came about.
//!
//! The account follows the request to its server, asks the protocol's facts what the server was waiting for, and
//! follows the reply back. It's plain data, which the headline, “Why?”, the client's card and shared stories all read.

use crate::play::holdups::{Holdup, Wait, arrival, ranked, sending};
use crate::play::journal::RunPosition;
use crate::play::session::RunSession;
use crate::play::stale::missed_write;
use protocol::{Answer, Awaited, Command, NodeId, NodeSet, RoleKind, Time, Verdict};
use sim::{Action, Addr, MarkKind, MessageRow, Operation, Outcome, WaitRow};
use std::cell::OnceCell;

/// What became of a request.
#[derive(Clone, Debug, Default)]
pub(crate) struct Account {
    /// The server that the account is about, and when the request was sent to it.
    pub(crate) server: NodeId,
    pub(crate) sent: RunPosition,
    /// The refusal by the first server that didn't simply redirect the client.
    pub(crate) refusal: Option<Refusal>,
    /// What the server, or the leader to which it passed the request, was waiting for.
    pub(crate) wait: Option<WaitRow>,
    /// The faults that held it up, starting with the worst.
    pub(crate) holdups: Vec<Holdup>,
    /// For a stale read, the acknowledged write that its server hadn't applied.
    pub(crate) missed: Option<Command>,
    /// The account in words, once something has shown it. Every later frame and feed may show it again.
    pub(crate) text: OnceCell<String>,
}

/// A server's refusal to take a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Refusal {
    pub(crate) server: NodeId,
    pub(crate) moment: RunPosition,
    pub(crate) reason: Reason,
}

/// Why a server didn't take a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reason {
    /// It named another server as the leader.
    Redirect,
    NoLeader,
    /// It was to be the leader, but was still synchronizing its followers.
    Syncing,
    /// It lacked something that the client had already seen.
    Behind,
    Other,
}

/// The accounts of a run's requests, each with the position of the event that ended it.
#[derive(Default)]
pub(crate) struct Accounts(Vec<(u32, Account)>);

impl Accounts {
    /// Returns the account of the request that ended in an event. A request that went well has none.
    pub(crate) fn ended_in(&self, event: u32) -> Option<&Account> {
        Some(&self.0[self.0.binary_search_by_key(&event, |(ended_in, _)| *ended_in).ok()?].1)
    }

    /// Forgets the events from a position onwards.
    pub(super) fn truncate(&mut self, position: u32) {
        self.0.truncate(self.0.partition_point(|(ended_in, _)| *ended_in < position));
    }
}

impl RunSession {
    /// Records the account of the request that has ended in the head's last event, if there is one.
    pub(super) fn note_ended_request(&mut self) {
        let cluster = &*self.head.cluster;
        let event = cluster.position() - 1;
        let slot = self.trace.records.last().and_then(|record| record.lane?.checked_sub(self.trace.servers));
        let Some(client) = slot.map(|slot| &cluster.clients()[usize::from(slot)]) else { return };

        // The client may have started on its next operation already.
        let ended =
            client.busy_with().map_or(client.operations.len(), |next| next.command.seq() as usize - 1);
        let last = ended.checked_sub(1).map(|index| &client.operations[index]);
        let Some(operation) = last.filter(|operation| operation.ended_in == Some(event)) else { return };

        let now = RunPosition { position: event + 1, at: cluster.now() };
        let account = match operation.outcome {
            Outcome::Done(_) => missed_write(self, operation),
            _ => Account::of(self, operation, now),
        };
        self.accounts.0.extend(account.map(|account| (event, account)));
    }
}

impl Account {
    /// Accounts for an operation that has had no result by `until`. The last attempt that a server accepted
    /// says the most. If there is none, the client only went elsewhere because of what happened to the first.
    pub(crate) fn of(session: &RunSession, operation: &Operation, until: RunPosition) -> Option<Account> {
        let mut attempts = Account::of_attempts(session, operation, until);
        let latest = attempts.next()??;
        let attempts: Vec<Account> = [latest].into_iter().chain(attempts.flatten()).collect();

        // A retry that the user asks for starts afresh.
        let is_manual = |attempt: &Account| {
            session
                .action_in(attempt.sent.position - 1)
                .is_some_and(|past| matches!(past.action, Action::Retry(_)))
        };
        let attempts = attempts.split_inclusive(is_manual).next()?;

        let is_redirect =
            |attempt: &&Account| attempt.refusal.is_some_and(|refusal| refusal.reason == Reason::Redirect);
        let first = attempts.iter().rfind(|attempt| !is_redirect(attempt)).or(attempts.last())?;
        if let Some(accepted) = attempts.iter().find(|attempt| attempt.wait.is_some()) {
            return Some(Account { refusal: first.refusal, ..accepted.clone() });
        }

        // What keeps the servers from electing a leader may only show once they have tried.
        let refusals = attempts.iter().rev().filter(|attempt| attempt.refusal.and(first.refusal).is_some());
        let explained = [first].into_iter().chain(refusals).find(|attempt| !attempt.holdups.is_empty());
        Some(Account {
            holdups: explained.map_or_default(|attempt| attempt.holdups.clone()),
            ..first.clone()
        })
    }

    /// Accounts for each of an operation's attempts, starting with the latest.
    pub(crate) fn of_attempts(
        session: &RunSession,
        operation: &Operation,
        until: RunPosition,
    ) -> impl Iterator<Item = Option<Account>> {
        requests_of(session, operation, until).into_iter().scan(until, |end, sent| {
            Some(Account::of_attempt(session, &operation.command, sent, std::mem::replace(end, sent)))
        })
    }

    /// Accounts for one attempt, from the moment at which it was sent until the client moved on. Returns `None` if
    /// the server has settled the matter, for example by opening the client's session.
    pub(crate) fn of_attempt(
        session: &RunSession,
        command: &Command,
        sent: RunPosition,
        until: RunPosition,
    ) -> Option<Account> {
        let client = Addr::Client(command.client());
        let row =
            session.sent_before(sent.position).iter().rfind(|row| row.from == session.trace.lane(client))?;
        let server = NodeId(row.to + 1);
        let seq = if row.kind == MessageRow::REGISTER { 0 } else { command.seq() };

        let whole = Wait::new(session, sent, until);
        let (id, request) = first_to_arrive(whole.sent(client, Addr::Server(server)), until)?;
        let mut account = Account {
            server,
            sent,
            holdups: Vec::from_iter(whole.of_only_message(id)),
            ..Account::default()
        };
        let Some(arrived) = arrival(request, until) else { return Some(account) };

        let answer_in =
            |id| session.trace.answer_in(id).filter(|(own, _)| *own == seq).map(|(_, answer)| answer);
        let replies = whole.sent(Addr::Server(server), client);
        let replies =
            replies.filter(|(id, row)| row.sent_in + 1 >= arrived.position && answer_in(*id).is_some());
        let reply = first_to_arrive(replies, until);
        let replied = reply.map_or(until, |(_, row)| sending(row));
        account.holdups.extend(reply.and_then(|(id, _)| whole.of_only_message(id)));

        let waits = session.trace.requests.waits_in(arrived.position - 1, replied.position).iter();
        let waits: Vec<&WaitRow> =
            waits.filter(|row| (row.client, row.seq) == (command.client(), seq)).collect();

        match reply.filter(|(_, row)| arrival(row, until).is_some()).and_then(|(id, _)| answer_in(id)) {
            // The server has given up because of trouble that began before the request came.
            Some(answer @ (Answer::NotLeader { .. } | Answer::Behind | Answer::Unknown)) => {
                account.holdups = without_leader(session, server, replied);
                account.wait = waits.iter().rev().find(|row| row.node == server).map(|row| **row);
                account.refusal = (replied == arrived).then(|| Refusal {
                    server,
                    moment: replied,
                    reason: reason_for(session, answer, server, replied),
                });
            }
            Some(_) => return None,
            None => account.add_waits(
                session,
                &whole.part(arrived, replied, &account.holdups),
                &waits,
                reply.is_some(),
            ),
        }

        account.holdups = ranked(account.holdups);
        Some(account)
    }

    /// Adds what held up a server between getting the request and replying to it.
    fn add_waits(&mut self, session: &RunSession, period: &Wait<'_>, waits: &[&WaitRow], has_replied: bool) {
        // A crash makes a server forget the request, even if it restarts at once.
        if let Some(crash) = period.crash_of(self.server).filter(|_| !has_replied) {
            return self.holdups.push(crash);
        }

        let quorums = session.head.cluster.quorums();
        let of_wait = |row: &WaitRow| match row.what {
            Awaited::Leader(leader) => Vec::from_iter(period.of_replies(row.node, leader)),
            Awaited::Choice => period.of_quorum(row.node, row.members, |of| quorums.to_recover(of)),
            _ => period.of_quorum(row.node, row.members, |of| quorums.to_commit(of)),
        };
        let open =
            waits.iter().filter(|row| row.what != Awaited::OwnEntry || !period.has_committed(row.node));
        let open: Vec<(WaitRow, Vec<Holdup>)> = open.map(|row| (**row, of_wait(row))).collect();

        // The last wait that was held up is at the root of the others. One that ended in good time is beside the point.
        let root = open.iter().rfind(|(_, holdups)| !holdups.is_empty());
        self.wait = root.or(open.first().filter(|_| !has_replied)).map(|(row, _)| *row);

        for holdup in open.into_iter().flat_map(|(_, holdups)| holdups).chain(period.of_server(self.server)) {
            if !self.holdups.contains(&holdup) {
                self.holdups.push(holdup);
            }
        }
    }
}

/// Returns the moments at which an operation's requests were sent, newest first.
fn requests_of(session: &RunSession, operation: &Operation, until: RunPosition) -> Vec<RunPosition> {
    let client = operation.command.client();
    let operations = &session.head.cluster.clients()[client.slot()].operations;
    let previous = (operation.command.seq() as usize).checked_sub(2).map(|index| operations[index].ended_in);
    let Some(queued_until) = previous.unwrap_or(Some(0)) else { return Vec::new() };

    // A request that is sent as the operation ends belongs to the next one.
    let end = operation.ended_in.unwrap_or(until.position);
    let rows = session.sent_before(end).iter().rev();
    let rows = rows.take_while(|row| row.sent_in >= operation.invoked_in.max(queued_until));

    let mut moments: Vec<RunPosition> = Vec::new();
    for row in rows.filter(|row| row.from == session.trace.lane(Addr::Client(client))) {
        let action = session.action_in(row.sent_in).map(|past| &past.action);
        if !matches!(action, Some(Action::Duplicate(_))) && moments.last() != Some(&sending(row)) {
            moments.push(sending(row));
        }
    }
    moments
}

/// Returns the copy of a message that arrived first, or else the first that was sent.
fn first_to_arrive<'a>(
    copies: impl Iterator<Item = (usize, &'a MessageRow)>,
    until: RunPosition,
) -> Option<(usize, &'a MessageRow)> {
    copies.min_by_key(|(_, row)| arrival(row, until).map_or(u32::MAX, |moment| moment.position))
}

fn reason_for(session: &RunSession, answer: &Answer, server: NodeId, replied: RunPosition) -> Reason {
    let trace = &session.trace;
    let has_own_reason =
        trace.firings_of(replied.position - 1).any(|(_, firing)| firing.verdict != Verdict::Held);

    match (answer, trace.role_at(server, replied.position)) {
        (Answer::Behind, _) => Reason::Behind,
        (Answer::NotLeader { hint: Some(hint) }, _) if *hint != server => Reason::Redirect,
        (Answer::Unknown, _) | (_, RoleKind::Leading) => Reason::Other,
        _ if has_own_reason || session.spec().is_program() => Reason::Other,
        (_, RoleKind::Syncing) => Reason::Syncing,
        _ => Reason::NoLeader,
    }
}

/// Returns what has lately kept a server from a quorum, or else the last leader from the servers that gave up on it.
fn without_leader(session: &RunSession, server: NodeId, until: RunPosition) -> Vec<Holdup> {
    // What a program needs in order to lead is unknown.
    if session.spec().is_program() {
        return Vec::new();
    }

    let trace = &session.trace;
    let at = Time(until.at.0.saturating_sub(session.scenario.config.client_timeout.0));
    let wait =
        Wait::new(session, RunPosition { position: trace.events_by(at).min(until.position), at }, until);

    let holdups = wait.of_voters(server);
    if !holdups.is_empty() {
        return holdups;
    }

    let marks = &trace.marks[..trace.marks.partition_point(|mark| mark.position < until.position)];
    let leader = marks.iter().rfind(|mark| mark.kind == MarkKind::Leads).map(|mark| NodeId(mark.lane + 1));
    let Some(leader) = leader else { return Vec::new() };

    let lanes = trace.lanes[..trace.lanes.partition_point(|row| row.position < until.position)].iter().rev();
    let candidates = lanes.take_while(|row| row.at >= at).filter(|row| row.kind() == RoleKind::Seeking);
    let candidates = NodeSet::of(candidates.map(|row| NodeId(row.lane + 1))).with(server).without(leader);
    candidates.iter().filter_map(|candidate| wait.of_replies(candidate, leader)).collect()
}
