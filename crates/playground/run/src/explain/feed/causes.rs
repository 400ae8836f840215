//! Answers "Why?" for a key event: up to three causes, and the rule that links them to it.
//!
//! Most causes are earlier key events. The rest come from the trace, such as the last heartbeat before a
//! timeout.

mod clients;
mod elections;
mod entries;
mod faults;

use super::Narrator;
use super::rows::names;
use super::sentence::{Sentence, say, unemphasised};
use super::views::{CauseView, CausesView};
use crate::explain::caption::{self, cite};
use crate::explain::event::lane_name;
use crate::explain::in_general;
use crate::explain::rules::OptionSetting;
use crate::play::journal::{
    Behind, CatchUp, Entry, Happening, KeyEvent, Reach, Retry, RunPosition, Start, StepDown, Style,
};
use crate::text::with_full_stop;
use protocol::{Denial, Firing, NodeId, NodeSet, Quorums, RuleId, Term, Topic, Verdict};
use sim::{Fate, MessageRow};

const MAX_CAUSES: usize = 3;

/// Returns the topic of the rule that usually explains an event.
fn topic(what: &Happening, quorums: Quorums) -> Option<Topic> {
    Some(match what {
        Happening::Campaigned { start: Start::Poll, .. } => Topic::Poll,
        Happening::Campaigned { start: Start::Timeout, .. } => Topic::Timeout,
        Happening::Campaigned { start: Start::Voted(_), .. } => Topic::BetterVote,
        Happening::Campaigned { .. } => Topic::NewTerm,
        Happening::LostLeader { .. } => Topic::LostLeader,
        Happening::SplitVote { .. } => Topic::Denial(Denial::AlreadyVoted),
        Happening::Denied { reason, .. } => Topic::Denial(*reason),
        Happening::Refused { .. } => Topic::Denial(Denial::OldTerm),
        Happening::Elected { .. } => Topic::Elected,
        Happening::Recovered { found_on, .. } if found_on.is_empty() => Topic::FilledGap,
        Happening::Recovered { .. } => Topic::AdoptedValue,
        Happening::SteppedDown { reason: StepDown::NewerTerm(..), .. } => Topic::NewerTerm,
        Happening::SteppedDown { reason: StepDown::NoQuorum, .. } => Topic::LostQuorum,
        Happening::CannotWin { reach: Reach { count, .. }, .. }
        | Happening::CannotCommit { reach: Reach { count, .. }, .. }
        | Happening::Committed { quorum: count, .. }
        | Happening::Stalled { running: count }
            if count.members.is_joint() =>
        {
            Topic::JointQuorum
        }
        Happening::CannotWin { .. } if quorums.is_flexible() => Topic::Elected,
        Happening::Stalled { .. } if quorums.is_flexible() => return None,
        Happening::CannotWin { .. } | Happening::Stalled { .. } => Topic::Minority,
        Happening::CannotCommit { .. } | Happening::Committed { .. } => Topic::Commit,
        Happening::FromEarlierTerm { .. } => Topic::EarlierTerm,
        Happening::Discarded(_) => Topic::Discard,
        Happening::Retried { reason: Retry::Timeout, .. } | Happening::RetrySucceeded { .. } => Topic::Retry,
        Happening::Retried { reason: Retry::Unknown, .. } => Topic::UnknownOutcome,
        Happening::Retried { .. } => Topic::Rejection,
        Happening::Installed { .. } => Topic::SnapshotChunk,
        Happening::CaughtUp { how: CatchUp::Differs(..) | CatchUp::OwnLog, .. } => return None,
        Happening::CaughtUp { behind, .. } if behind.snapshot.is_some() => Topic::SnapshotChunk,
        Happening::CaughtUp { .. } => Topic::CatchUp,
        Happening::Read { .. } => Topic::ReadCheck,
        Happening::SteppedDown { .. }
        | Happening::Stored { .. }
        | Happening::Acted(_)
        | Happening::Configured(_)
        | Happening::Departed { .. }
        | Happening::Answered { .. }
        | Happening::Violated(_) => return None,
    })
}

pub(super) fn causes(narrator: Narrator<'_>, event: &KeyEvent) -> CausesView {
    let spec = narrator.spec;
    let usual = topic(&event.what, narrator.journal.quorums).and_then(|topic| spec.rule_about(topic));
    let mut why = Why { narrator, event, causes: Vec::new(), rule: usual, note: "", remedy: None };

    // The reasons of a user's program are unknown, so what its servers did is only explained by the caption.
    let is_observed =
        matches!(event.what, Happening::Retried { .. } | Happening::Answered { .. } | Happening::Violated(_));
    if narrator.style != Style::Program || is_observed {
        why.collect();
    }

    let is_given =
        matches!(event.what, Happening::Acted(_) | Happening::Configured(_) | Happening::Departed { .. });
    if why.causes.is_empty() && !is_given {
        let (text, _) = caption::sentence(narrator.session, event.moment.position - 1);
        why.add(event.moment, say!("{text}", text));
    }

    let Why { causes, rule, note, remedy, .. } = why;
    CausesView {
        causes,
        rule: rule.map(|rule| cite(spec.rule(rule))),
        is_rule_off: rule.is_some_and(|rule| narrator.session.scenario.config.off.has(rule)),
        note: note.to_owned(),
        remedy,
    }
}

/// Collects the causes of one event.
struct Why<'a> {
    narrator: Narrator<'a>,
    event: &'a KeyEvent,
    causes: Vec<CauseView>,
    rule: Option<RuleId>,
    note: &'static str,
    remedy: Option<OptionSetting>,
}

impl<'a> Why<'a> {
    /// Adds the causes, starting with the most important.
    fn collect(&mut self) {
        match &self.event.what {
            Happening::Acted(_) | Happening::Configured(_) | Happening::Departed { .. } => {}
            Happening::Campaigned { node, start, .. } => self.campaign(*node, *start),
            Happening::LostLeader { .. } => self.lost_leader(),
            Happening::CannotWin { node, reach, .. }
            | Happening::CannotCommit { node, reach, .. }
            | Happening::Read { node, stuck: Some(reach), .. } => self.minority(*node, *reach),
            Happening::Read { .. } | Happening::Stored { .. } => self.arrival(),
            Happening::SplitVote { term, votes } => self.split_vote(*term, votes),
            Happening::Denied { candidate, .. } => {
                self.rule = self.fired_rule(Verdict::Refused).or(self.rule);
                // A request can arrive after its candidate has moved on, and a pre-vote's term isn't the candidate's.
                let sent = self.narrator.message(self.event).map_or(0, |row| row.sent_in + 1);
                self.add_found(
                    self.campaigns(*candidate)
                        .map(|(event, _)| event)
                        .find(|event| event.moment.position <= sent),
                );
            }
            Happening::Refused { sender, term, .. } => {
                self.rule = self.fired_rule(Verdict::Refused).or(self.rule);
                self.election_of(*sender, *term);
            }
            Happening::Elected { node, term, votes, .. } => self.elected(*node, *term, *votes),
            Happening::Recovered { node, entry, found_on } => {
                self.recovered(*node, entry, *found_on);
                self.add_found(self.campaign_in(*node, entry.term));
            }
            Happening::SteppedDown {
                outsider: Some(outsider), reason: StepDown::NewerTerm(term, _), ..
            } => self.deposed_by(*outsider, *term),
            Happening::SteppedDown { node, term, reason, .. } => self.step_down(*node, *term, *reason),
            Happening::FromEarlierTerm { node, term, entry } => {
                self.created(entry);
                self.election_of(*node, *term);
                self.usual_rule();
            }
            Happening::Committed { node, entry, quorum, on_disk, is_retry, is_inherited, .. } => {
                self.commit(*node, entry, *quorum, *on_disk, *is_inherited);
                self.created(entry);
                if *is_retry {
                    self.retry_of(entry);
                }
            }
            Happening::Discarded(discard) => self.discard(discard),
            Happening::Retried { command, from, sent, reason, .. } => {
                self.retry(command, *from, *sent, *reason)
            }
            Happening::Answered { command, server, outcome, sent, is_timeout } => {
                self.answer(command, *server, outcome, *sent, *is_timeout);
            }
            Happening::RetrySucceeded { command, server, .. } => self.retry_succeeded(command, *server),
            Happening::Stalled { running } => self.outages(running.voters(), running.members.counted()),
            Happening::Installed { .. } | Happening::CaughtUp { how: CatchUp::OwnLog, .. } => self.arrival(),
            Happening::CaughtUp { node, behind, .. } => self.caught_up(*node, *behind),
            Happening::Violated(number) => self.violation(*number),
        }
    }

    /// Adds a cause in chronological order, unless there are enough already.
    fn add(&mut self, RunPosition { position, at }: RunPosition, sentence: Sentence) {
        let cause = CauseView { position, at: at.0, sentence: unemphasised(sentence) };
        if self.causes.len() < MAX_CAUSES && !self.causes.contains(&cause) {
            // Causes are added from the most immediate to the most remote, so a tie goes to the newcomer.
            self.causes.insert(self.causes.partition_point(|other| other.position < position), cause);
        }
    }

    /// Adds a note about how the unmodified protocol works.
    fn note_in_general(&mut self, note: &'static str) {
        self.note = self.narrator.in_general(note).unwrap_or_default();
    }

    fn add_event(&mut self, event: &KeyEvent) {
        self.add(event.moment, self.narrator.sentence(event));
    }

    /// Returns the key events before this one, newest first.
    fn history(&self) -> impl Iterator<Item = &'a KeyEvent> + use<'a> {
        self.narrator.before(self.event)
    }

    /// Adds the most recent earlier key event that matches.
    fn earlier(&mut self, is_wanted: &dyn Fn(&Happening) -> bool) {
        self.add_found(self.history().find(|event| is_wanted(&event.what)));
    }

    fn add_found(&mut self, event: Option<&KeyEvent>) {
        event.into_iter().for_each(|event| self.add_event(event));
    }

    /// Returns a server's earlier attempts to become the leader, newest first, each with its term.
    fn campaigns(&self, server: NodeId) -> impl Iterator<Item = (&'a KeyEvent, Term)> + use<'a> {
        self.history().filter_map(move |event| match event.what {
            Happening::Campaigned { node, term, .. } | Happening::CannotWin { node, term, .. }
                if node == server =>
            {
                Some((event, term))
            }
            _ => None,
        })
    }

    fn campaign_in(&self, server: NodeId, wanted: Term) -> Option<&'a KeyEvent> {
        self.campaigns(server).find_map(|(event, term)| (term == wanted).then_some(event))
    }

    fn election_of(&mut self, leader: NodeId, wanted: Term) {
        self.earlier(&|what| matches!(*what, Happening::Elected { node, term, .. } if (node, term) == (leader, wanted)));
    }

    /// Adds the delivery of the message that triggered the event.
    fn arrival(&mut self) {
        let narrator = self.narrator;
        let Some(row) = narrator.message(self.event) else { return };
        let [from, to] = [row.from, row.to].map(|lane| lane_name(narrator.session, lane));

        let template = if row.term == Term::default() {
            "{to} received {kind} from {from}."
        } else {
            "{to} received {kind} from {from}, in {term}."
        };
        let kind = row.kind().name(narrator.spec);
        self.add(self.event.moment, say!(template, to, kind, from, term = narrator.term(row.term)));
    }

    /// Adds the protocol's own sentence for the most important rule that had this verdict in the event.
    fn fired_rule(&mut self, verdict: Verdict) -> Option<RuleId> {
        let Narrator { session, spec, .. } = self.narrator;
        let event = self.event.moment.position - 1;
        let firings = session.trace.firings_of(event);
        let fired @ (_, firing) =
            firings.filter(|(_, firing)| firing.verdict == verdict).max_by_key(|(_, firing)| {
                (Some(firing.rule) == self.rule, spec.rule(firing.rule).grade(verdict))
            })?;

        self.add_firing(event, fired);
        Some(firing.rule)
    }

    /// Adds the protocol's own sentence for the rule that usually explains the event. Returns false if it didn't apply.
    fn usual_rule(&mut self) -> bool {
        let event = self.event.moment.position - 1;
        let mut firings = self.narrator.session.trace.firings_of(event);
        let Some(fired) = firings.rfind(|(_, firing)| Some(firing.rule) == self.rule) else { return false };
        self.add_firing(event, fired);
        true
    }

    /// Adds the protocol's own sentence for a firing in an event of the trace.
    fn add_firing(&mut self, event: u32, (node, firing): (NodeId, Firing)) {
        let sentence = with_full_stop(firing.sentence(node));
        self.add(self.after(event), say!("{sentence}", sentence));
    }

    /// Returns the moment just after an event of the trace.
    fn after(&self, event: u32) -> RunPosition {
        RunPosition { position: event + 1, at: self.narrator.session.trace.records[event as usize].at }
    }

    /// Returns the messages that were sent before the event, newest first.
    fn messages(&self) -> impl Iterator<Item = &'a MessageRow> + use<'a> {
        self.narrator.session.sent_before(self.event.moment.position - 1).iter().rev()
    }

    /// Returns when and how a message ended, if it had by the time of the event.
    fn end_of(&self, row: &MessageRow) -> Option<(RunPosition, Fate)> {
        let (at, event, fate) = row.end.filter(|(_, event, _)| *event < self.event.moment.position)?;
        Some((RunPosition { position: event + 1, at }, fate))
    }

    fn caught_up(&mut self, node: NodeId, behind: Behind) {
        let template = if behind.restarted {
            "{node} restarted with only what was on its disk."
        } else {
            "{node} could reach a {quorum} again."
        };
        if let Some(returned) = behind.returned {
            self.add(returned, say!(template, node, quorum = self.narrator.quorum()));
        }

        match behind.snapshot {
            Some((sender, moment)) => {
                self.add(moment, say!("{node} installed {sender}'s snapshot.", node, sender))
            }
            None => self.arrival(),
        }
    }

    fn recovered(&mut self, node: NodeId, entry: &Entry, found_on: NodeSet) {
        let index = self.narrator.index(entry.index);
        if found_on.is_empty() {
            return self.add(
                self.event.moment,
                say!(
                    "The promises to {node} reported nothing in {index}, but a later slot is in use.",
                    node,
                    index
                ),
            );
        }

        let chip = self.narrator.chip(entry);
        self.add(
            entry.created,
            say!("{author} accepted {entry} first.", author = entry.author, entry = chip),
        );
        self.add(
            self.event.moment,
            say!(
                "{holders} had accepted it, and {node} proposed it again in case it was already chosen.",
                holders = names(found_on),
                node
            ),
        );
    }

    /// Explains why a server can't get a quorum.
    fn minority(&mut self, node: NodeId, reach: Reach) {
        let Reach { count, unheard } = reach;
        let others = count.voters().without(node);
        let template = match (others.is_empty(), unheard.is_empty()) {
            (true, true) => "{node} can't reach any other member{needs}.",
            (false, true) => "{node} can only reach {others}{needs}.",
            (true, false) => "{node} doesn't hear back from any other member{needs}.",
            (false, false) => "{node} only hears back from {others}{needs}.",
        };
        let is_joint = count.members.is_joint();
        let needed =
            if is_joint { format!("a majority of each group but only has {count}") } else { count.needed() };
        let needs = in_general(self.narrator.session, format!(", and it needs {needed}")).unwrap_or_default();
        self.add(self.event.moment, say!(template, node, others = names(others), needs));

        if is_joint {
            let [old, new] = [count.members.old_voters, count.members.voters].map(NodeSet::listed);
            self.add(self.event.moment, say!("The members are changing from {old} to {new}.", old, new));
        }

        self.outages(NodeSet::of([node]), count.members.counted().difference(count.servers));
    }

    fn violation(&mut self, number: usize) {
        let Narrator { session, spec, runner, .. } = self.narrator;
        let violation = &runner.checker.violations()[number];
        for witness in &violation.witnesses {
            let moment = witness.event.map(|(event, at)| RunPosition { position: event + 1, at });
            self.add(
                moment.unwrap_or(self.event.moment),
                say!("{evidence}", evidence = with_full_stop(witness.text.clone())),
            );
        }

        let departure_in = |event| {
            let mut firings = session.trace.firings_of(event);
            Some((event, firings.find(|(_, firing)| firing.verdict == Verdict::Overridden)?))
        };
        let departures: Vec<_> = (0..self.event.moment.position).rev().filter_map(departure_in).collect();

        // Of several departures from the protocol, only those in the evidence or at its servers count as causes.
        let is_evidence = |event: u32| {
            let mut witnessed = violation.witnesses.iter().filter_map(|witness| witness.event);
            event + 1 == self.event.moment.position || witnessed.any(|(other, _)| other == event)
        };
        let at_its_servers =
            departures.iter().find(|(_, (node, _))| [violation.node, violation.other].contains(node));
        let cause = departures
            .iter()
            .find(|(event, _)| departures.len() == 1 || is_evidence(*event))
            .or(at_its_servers);
        if let Some((event, fired)) = cause {
            self.add_firing(*event, *fired);
        }
        self.rule = cause.or(departures.first()).map(|(_, (_, firing))| firing.rule);

        let invariant = spec.promises.iter().find(|invariant| invariant.key == violation.promise);
        self.note = invariant.map_or_default(|invariant| invariant.words);
    }
}
