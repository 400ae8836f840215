//! Follows each client's current command through a program, so that a stall can say how far it got.

use crate::violation::EventTime;
use protocol::{Answer, ClientId, Command, Fact, Index, NodeId, is_majority};

/// The steps that a command takes, in order. A program may leave some out, or keep them where they can't be seen.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Milestone {
    Redirected,
    /// A server received the command and didn't redirect it.
    Received,
    Logged,
    /// The command was in the logs of a majority, at the same index.
    Copied,
    Committed,
    Applied,
    Answered,
}

/// The first time that a command reached a milestone.
#[derive(Clone, Copy, Debug)]
pub(super) struct Arrival {
    pub(super) milestone: Milestone,
    pub(super) node: NodeId,
    pub(super) moment: EventTime,
}

#[derive(Clone, Debug)]
struct Journey {
    command: Command,
    furthest: Option<Arrival>,
    /// Each server and index at which the command is in a log. A retry may be logged at another index.
    copies: Vec<(NodeId, Index)>,
}

impl Journey {
    fn reach(&mut self, milestone: Milestone, node: NodeId, moment: EventTime) {
        if self.furthest.is_none_or(|furthest| milestone > furthest.milestone) {
            self.furthest = Some(Arrival { milestone, node, moment });
        }
    }

    fn note_fact(&mut self, node: NodeId, fact: Fact, servers: usize, now: EventTime) {
        // A log that only lives in memory is rewritten after a restart, without being truncated.
        if let Fact::Truncated { from } | Fact::Appended { index: from, .. } = fact {
            self.copies.retain(|&(holder, index)| holder != node || index < from);
        }

        match fact {
            Fact::Appended { index, content, .. } if content == self.command.hash() => {
                self.copies.push((node, index));
                let holders = self.copies.iter().filter(|(_, other)| *other == index).count();
                let is_copied = is_majority(holders, servers);
                self.reach(if is_copied { Milestone::Copied } else { Milestone::Logged }, node, now);
            }
            Fact::Committed { index: commit, .. }
                if self.copies.iter().any(|&(holder, index)| holder == node && index <= commit) =>
            {
                self.reach(Milestone::Committed, node, now);
            }
            Fact::Applied { content, .. } if content == self.command.hash() => {
                self.reach(Milestone::Applied, node, now);
            }
            _ => {}
        }
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Journeys {
    /// The journey of each client's latest command.
    all: Vec<Journey>,
    /// The request that a server is handling in this event, unless it has redirected it.
    arriving: Option<(ClientId, u32, NodeId)>,
}

impl Journeys {
    pub(super) fn furthest(&self, command: &Command) -> Option<Arrival> {
        self.all.iter().find(|journey| journey.command == *command)?.furthest
    }

    pub(super) fn note_request(&mut self, command: &Command) {
        if self.all.iter().all(|journey| journey.command != *command) {
            self.all.retain(|journey| journey.command.client() != command.client());
            self.all.push(Journey { command: command.clone(), furthest: None, copies: Vec::new() });
        }
    }

    pub(super) fn note_delivery(&mut self, command: &Command, node: NodeId) {
        self.arriving = Some((command.client(), command.seq(), node));
    }

    pub(super) fn note_fact(&mut self, node: NodeId, fact: Fact, servers: usize, now: EventTime) {
        self.all.iter_mut().for_each(|journey| journey.note_fact(node, fact, servers, now));
    }

    pub(super) fn note_answer(&mut self, node: NodeId, to: (ClientId, u32), answer: &Answer, now: EventTime) {
        let is_done = matches!(answer, Answer::Done(_));
        self.arriving.take_if(|(client, seq, _)| (*client, *seq) == to);
        self.reach(to, if is_done { Milestone::Answered } else { Milestone::Redirected }, node, now);
    }

    pub(super) fn end_event(&mut self, now: EventTime) {
        if let Some((client, seq, node)) = self.arriving.take() {
            self.reach((client, seq), Milestone::Received, node, now);
        }
    }

    fn reach(&mut self, name: (ClientId, u32), milestone: Milestone, node: NodeId, now: EventTime) {
        let is_named = |journey: &&mut Journey| (journey.command.client(), journey.command.seq()) == name;
        if let Some(journey) = self.all.iter_mut().find(is_named) {
            journey.reach(milestone, node, now);
        }
    }
}
