//! Describes each key event in one sentence.

use super::Narrator;
use super::sentence::{Chip, Sentence, op_label, say, shortened};
use super::views::{EntryState, KeyEventKind, KeyEventView};
use crate::explain::words::{answer_text, capitalise};
use crate::play::action_text::ActionText;
use crate::play::journal::{
    Count, Discard, Entry, Happening, KeyEvent, Reach, Retry, Setting, Start, StepDown, Style, UserAction,
    server_of,
};
use crate::text::stopped;
use protocol::{Command, Content, Denial, Firing, NodeId, NodeSet, Term};
use sim::Outcome;

impl Narrator<'_> {
    pub(super) fn row(&self, event: &KeyEvent) -> KeyEventView {
        let (kind, servers) = self.subject(&event.what);
        KeyEventView {
            id: event.id,
            kind,
            position: event.moment.position,
            at: event.moment.at.0,
            servers: servers.iter().map(|node| node.to_string()).collect(),
            sentence: self.sentence(event),
        }
    }

    /// Returns an event's kind and the servers that it's about.
    fn subject(&self, what: &Happening) -> (KeyEventKind, NodeSet) {
        let one = |node: &NodeId| NodeSet::of([*node]);
        match what {
            Happening::Acted(action) => (KeyEventKind::Action, targets(action)),
            Happening::Configured(_) => (KeyEventKind::Action, NodeSet::default()),
            Happening::Departed { node, .. } => (KeyEventKind::Action, one(node)),
            Happening::Campaigned { node, .. } => (KeyEventKind::Election, one(node)),
            Happening::LostLeader { nodes, .. } => (KeyEventKind::Election, *nodes),
            Happening::CannotWin { node, .. } => (KeyEventKind::CannotWin, one(node)),
            Happening::SplitVote { votes, .. } => {
                (KeyEventKind::SplitVote, NodeSet::of(votes.iter().map(|(node, _)| *node)))
            }
            Happening::Denied { voters, candidate, .. } => (KeyEventKind::Denied, voters.with(*candidate)),
            Happening::Elected { node, .. } => (KeyEventKind::Elected, one(node)),
            Happening::Recovered { node, .. } => (KeyEventKind::Recovered, one(node)),
            Happening::SteppedDown { node, led: true, .. } => (KeyEventKind::SteppedDown, one(node)),
            Happening::SteppedDown { node, .. } => (KeyEventKind::Outbid, one(node)),
            Happening::CannotCommit { node, .. } | Happening::FromEarlierTerm { node, .. } => {
                (KeyEventKind::CannotCommit, one(node))
            }
            Happening::Committed { quorum, .. } => (KeyEventKind::Committed, quorum.servers),
            Happening::Discarded(discard) => (KeyEventKind::Truncated, one(&discard.node)),
            Happening::Retried { from, to, .. } => (KeyEventKind::Retried, one(from).with(*to)),
            Happening::Answered { server, .. } => (KeyEventKind::Answered, one(server)),
            Happening::Stalled { running } => (KeyEventKind::Stalled, running.servers),
            Happening::CaughtUp { node, .. } => (KeyEventKind::CaughtUp, one(node)),
            Happening::Violated(number) => {
                let violation = &self.runner.checker.violations()[*number];
                let nodes = [violation.node, violation.other].into_iter().filter(|node| node.0 > 0);
                (KeyEventKind::Violation, NodeSet::of(nodes))
            }
        }
    }

    pub(super) fn sentence(&self, event: &KeyEvent) -> Sentence {
        match &event.what {
            Happening::Acted(action) => self.action(event, action),
            Happening::Configured(setting) => self.configured(*setting),
            Happening::Departed { node, firing } => self.departed(*node, firing),
            Happening::Campaigned { node, term, start } => self.campaigned(*node, *term, *start),
            Happening::LostLeader { nodes, leader: Some(leader) } => {
                say("{0} *stopped following* {1} and started an election.", &[&names(*nodes), leader])
            }
            Happening::LostLeader { nodes, .. } => say("{0} *started an election*.", &[&names(*nodes)]),
            Happening::CannotWin { node, term, is_new_term, reach } => {
                self.cannot_win(*node, is_new_term.then_some(*term), *reach)
            }
            Happening::SplitVote { term, votes } => {
                let needed = votes.first().map(|(_, count)| count.needed()).unwrap_or_default();
                say("*Split vote* in {0}: nobody got {1}.", &[&self.term(*term), &needed])
            }
            Happening::Denied { voters, candidate, term, reason } => {
                self.denied(*voters, *candidate, *term, *reason)
            }
            Happening::Elected { node, term, votes } => self.elected(*node, *term, *votes),
            Happening::Recovered { node, entry, found_on } => self.recovered(*node, entry, *found_on),
            Happening::SteppedDown { node, term, led, reason, .. } => {
                self.stepped_down(*node, *term, *led, *reason)
            }
            Happening::CannotCommit { node, entry, reach } => say(
                "{0} *can't {1}* {2}: it {3} only {4}.",
                &[node, &self.commit(), &self.chip(entry), &reach.verb(), &reach.count],
            ),
            Happening::FromEarlierTerm { node, entry, .. } => say(
                "{0} *can't commit* {1} yet: it's from an earlier {2}.",
                &[node, &self.chip(entry), &self.spec.term],
            ),
            Happening::Committed { node, entry, quorum, on_disk, is_retry } => {
                self.committed(*node, entry, *quorum, *on_disk, *is_retry)
            }
            Happening::Discarded(discard) => self.discarded(discard),
            Happening::Retried { command, from, to, reason: Retry::Redirect, .. }
                if self.style == Style::Program =>
            {
                say("{0} *redirected* {1} to {2}.", &[from, &command.client(), to])
            }
            Happening::Retried { command, from, to, attempt, reason, .. } => {
                retried(command, [*from, *to], *attempt, *reason)
            }
            Happening::Answered { command, server, outcome, is_timeout, .. } => {
                answered(command, *server, outcome, *is_timeout)
            }
            Happening::Stalled { running } => stalled(*running, self.quorum()),
            Happening::CaughtUp { node, index, restarted, .. } => {
                let template = match self.style {
                    Style::Decree => "{0} *learned* the chosen value.",
                    _ if *restarted => "{0} *caught up* to {1} after its restart.",
                    _ => "{0} *caught up* to {1}.",
                };
                say(template, &[node, &self.index(*index)])
            }
            Happening::Violated(number) => self.violated(*number),
        }
    }

    /// Describes an action without saying who performed it. A scenario doesn't record that, and the same feed
    /// is shown to whoever opens its link. Only requests and partitions are worded here, because the journal
    /// knows how they turned out.
    fn action(&self, event: &KeyEvent, action: &UserAction) -> Sentence {
        match action {
            UserAction::Submit { client, op, is_queued: true, .. } => {
                say("{0} is queued, because {1} is still busy.", &[&op_label(op), client])
            }
            UserAction::Submit { client, to: Some(to), op, .. } => {
                say("{0} submitted {1} to {2}.", &[client, &op_label(op), to])
            }
            UserAction::Partition(Some(side)) if side.len() == 1 => say("{0} was isolated.", &[side]),
            UserAction::Partition(Some(side)) => {
                say("{0} were partitioned from the rest.", &[&side.listed()])
            }
            _ => {
                let actions = &self.session.past_actions;
                let found = actions.binary_search_by_key(&event.moment.position, |past| past.position + 1);
                // A summary wouldn't list the sides of a partition.
                let is_brief = !matches!(action, UserAction::Partition(_));
                match found.map(|index| (&actions[index].summary, &actions[index].description)) {
                    Ok((Some(summary), _)) if is_brief => say("{0}.", &[&capitalise(summary)]),
                    Ok((_, ActionText::Sentence(text))) => say("{0}", &[text]),
                    _ => say("The cluster changed.", &[]),
                }
            }
        }
    }

    fn departed(&self, node: NodeId, firing: &Firing) -> Sentence {
        let rule = self.spec.rule(firing.rule);
        let state = if rule.is_extra() { "on" } else { "off" };
        let effect = stopped(firing.sentence(node));
        // The server has departed from the protocol, but the state may well be the same either way.
        say("With “{1}” *switched {0}*: {2}", &[&state, &rule.key, &effect])
    }

    fn configured(&self, setting: Setting) -> Sentence {
        match setting {
            Setting::Rule(rule) => {
                let rule = self.spec.rule(rule);
                let template = if rule.is_extra() {
                    "The extra rule “{0}” is *switched on* for this run."
                } else {
                    "The rule “{0}” is *switched off* for this run."
                };
                say(template, &[&rule.key])
            }
            Setting::Option { index, value } => {
                let option = &self.spec.options[index];
                say("The option “{0}” is *{1}* for this run.", &[&option.key, &option.kind.say(value)])
            }
        }
    }

    /// Returns the message that was delivered or dropped at the moment of a key event.
    pub(super) fn message(&self, event: &KeyEvent) -> Option<&sim::MessageRow> {
        self.session.trace.messages.get(event.message? as usize)
    }

    fn campaigned(&self, node: NodeId, term: Term, start: Start) -> Sentence {
        let template = match (start, self.style) {
            (_, Style::Syncs) => "{0} *won the vote* and proposed {1}.",
            (Start::Timeout, Style::Program) => "{0} *timed out* and entered {1}.",
            (_, Style::Program) => "{0} *entered* {1}.",
            (Start::Poll, _) => "{0} *timed out* and asked for pre-votes.",
            (Start::Timeout, Style::Votes) => "{0} *timed out* and started an election for {1}.",
            (Start::Backed, _) => "{0} *won the pre-vote* and started an election for {1}.",
            (_, Style::Votes) => "{0} *started an election* for {1}.",
            (Start::Timeout, _) => "{0} *timed out* and asked for promises in {1}.",
            _ => "{0} *asked for promises* in {1}.",
        };
        say(template, &[&node, &self.term(term)])
    }

    fn elected(&self, node: NodeId, term: Term, votes: Count) -> Sentence {
        let template = match self.style {
            Style::Votes => "{0} was *elected* leader of {1} with {2}.",
            Style::Promises => "{0} *became the leader* of {1} with {2}.",
            Style::Decree => "{0} *got {2}* for {1}.",
            Style::Syncs => "{0} *established* {1} and synced its followers.",
            Style::Program => "{0} *became the leader* of {1}.",
        };
        say(template, &[&node, &self.term(term), &votes.support(self.spec.support)])
    }

    fn recovered(&self, node: NodeId, entry: &Entry, found_on: NodeSet) -> Sentence {
        let template = match self.style {
            _ if found_on.is_empty() => "{0} *filled the gap* in {2} with a {1}.",
            Style::Decree => "{0} *adopted* {1}, which {3} had already accepted.",
            _ => "{0} *found* {1} in {2} and proposed it again.",
        };
        say(template, &[&node, &self.chip(entry), &self.index(entry.index), &names(found_on)])
    }

    fn cannot_win(&self, node: NodeId, new_term: Option<Term>, reach: Reach) -> Sentence {
        let template = match new_term {
            None => "{0} *can't win* an election: it {4} only {1}.",
            Some(_) if self.spec.slots => "{0} *can't get a {3}*. It has reached {2}.",
            Some(_) => "{0} *can't win* an election. It has reached {2}.",
        };
        let term = self.term(new_term.unwrap_or_default());
        say(template, &[&node, &reach.count, &term, &self.quorum(), &reach.verb()])
    }

    fn denied(&self, voters: NodeSet, candidate: NodeId, term: Term, reason: Denial) -> Sentence {
        let is_one = voters.len() == 1;
        let template = match reason {
            Denial::LogBehind => "{0} *denied* {1} {2}: {1}'s log is behind.",
            Denial::AlreadyVoted => "{0} *denied* {1} {2}: {3} already voted in {4}.",
            Denial::OldTerm if self.spec.slots => "{0} *refused* {1}'s {4}: {3} promised a higher one.",
            Denial::OldTerm => "{0} *denied* {1} {2}: {4} is over.",
            Denial::HasLeader => "{0} *denied* {1} {2}: {3} heard from a leader recently.",
        };
        let (votes, they) = if is_one { ("its vote", "it") } else { ("their votes", "they") };
        say(template, &[&names(voters), &candidate, &votes, &they, &self.term(term)])
    }

    fn stepped_down(&self, node: NodeId, term: Term, led: bool, reason: StepDown) -> Sentence {
        match reason {
            StepDown::NewerTerm(newer, from) => {
                let template = if led {
                    "{0} *stepped down* after seeing {1} from {2}."
                } else {
                    "{0} *gave up* {3} after seeing {1} from {2}."
                };
                say(template, &[&node, &self.term(newer), &from, &self.term(term)])
            }
            StepDown::NoQuorum => say("{0} *stepped down* after losing contact with a majority.", &[&node]),
            StepDown::Other => say("{0} *stepped down* as the leader of {1}.", &[&node, &self.term(term)]),
        }
    }

    fn committed(
        &self,
        node: NodeId,
        entry: &Entry,
        quorum: Count,
        on_disk: NodeSet,
        is_retry: bool,
    ) -> Sentence {
        let client = entry.content.command().map(|command| command.client().to_string()).unwrap_or_default();
        let template = match (self.style, is_retry) {
            (Style::Decree, _) => "{1} was *chosen* in {5}, accepted by {3}.",
            (Style::Promises, true) => "{4}'s retry of {1} was *chosen* for {2} in {5}.",
            (Style::Promises, _) if entry.content == Content::Noop => "A {1} was *chosen* for {2} in {5}.",
            (Style::Promises, _) => "{1} was *chosen* for {2} in {5}, accepted by {3}.",
            (_, true) => "{0} *committed* {4}'s retry of {1} at {2}.",
            _ if entry.content == Content::Noop => "{0} *committed* a {1} (an empty entry) at {2}.",
            (Style::Program, _) if quorum.have == 0 => "{0} *committed* {1} at {2}.",
            (Style::Program, _) => "{0} *committed* {1} at {2}, with copies in {3} logs.",
            _ if !quorum.servers.less(on_disk).is_empty() => "{0} *committed* {1} at {2} after counting {3}.",
            _ => "{0} *committed* {1} at {2}, acknowledged by {3}.",
        };

        say(
            template,
            &[&node, &self.chip(entry), &self.index(entry.index), &quorum, &client, &self.term(entry.term)],
        )
    }

    fn discarded(&self, discard: &Discard) -> Sentence {
        let Discard { node, from, count, ref entry, is_lost, .. } = *discard;
        let template = match self.style {
            _ if is_lost && self.spec.slots => "*Chosen value lost.* {0} overwrote {1}{3}.",
            _ if is_lost => "*Committed entry lost.* {0} dropped {1}{3}.",
            Style::Decree => "{0} *replaced* {1} with another value.",
            Style::Promises => "{0} *replaced* {1} in {4}{3}.",
            Style::Votes | Style::Syncs | Style::Program => {
                "{0} *truncated* its log at {2}, dropping {1}{3}."
            }
        };

        let more = if count > 1 { format!(" and {} more", count - 1) } else { String::new() };
        let chip = Chip(&entry.content, EntryState::Discarded);
        say(template, &[&node, &chip, &self.index(from), &more, &self.index(entry.index)])
    }

    fn violated(&self, number: usize) -> Sentence {
        let violation = &self.runner.checker.violations()[number];
        let invariant = self.spec.promises.iter().find(|invariant| invariant.key == violation.promise);
        let name = invariant.map_or(violation.promise, |invariant| invariant.name);
        say("*Invariant violated* ({0}): {1}", &[&name, &stopped(violation.text.clone())])
    }
}

fn answered(command: &Command, server: NodeId, outcome: &Outcome, is_timeout: bool) -> Sentence {
    let template = match outcome {
        Outcome::Done(_) => "{2} *answered* {0}: {3}.",
        Outcome::Failed => "{0}'s {1} *failed* and had no effect.",
        _ if is_timeout => "{0} *timed out*: the outcome of {1} is unknown.",
        Outcome::Unknown | Outcome::Pending => "{0} *gave up*: the outcome of {1} is unknown.",
    };
    let answer = shortened(answer_text(command.op(), outcome));
    say(template, &[&command.client(), &op_label(command.op()), &server, &answer])
}

fn retried(command: &Command, [from, to]: [NodeId; 2], attempt: u32, reason: Retry) -> Sentence {
    let template = match reason {
        Retry::Timeout => "{0} *timed out* waiting for {1} and retried with {2}{3}.",
        Retry::Unknown => "{0} *retried* with {2} after {1} replied “outcome unknown”.",
        Retry::Redirect => "{1} isn't the leader, so it *redirected* {0} to {2}.",
        Retry::Refused => "{0} *retried* with {2} after {1} turned it away{3}.",
    };
    let attempt = if attempt > 2 { format!(" (attempt {attempt})") } else { String::new() };
    say(template, &[&command.client(), &from, &to, &attempt])
}

pub(super) fn stalled(running: Count, quorum: &str) -> Sentence {
    let template = match running.have {
        _ if running.is_quorum() => "The cluster has *stalled*: no server can reach a {1}.",
        0 => "The cluster has *stalled*: no server is running.",
        1 => "The cluster has *stalled*: only {0} is running.",
        _ => "The cluster has *stalled*: only {0} are running.",
    };
    say(template, &[&running.share(), &quorum])
}

/// Lists a few servers by name, or counts them if there are many.
pub(super) fn names(servers: NodeSet) -> String {
    if servers.len() > 4 { format!("{} servers", servers.len()) } else { servers.listed() }
}

fn targets(action: &UserAction) -> NodeSet {
    match action {
        UserAction::Submit { to, .. } => NodeSet::of(*to),
        UserAction::Crash(node)
        | UserAction::Wipe(node)
        | UserAction::Restart(node)
        | UserAction::Pause(node)
        | UserAction::PauseFor(node, _)
        | UserAction::Resume(node)
        | UserAction::Fire(node) => NodeSet::of([*node]),
        UserAction::Partition(side) => side.unwrap_or_default(),
        UserAction::Cut { from, to } | UserAction::Restore(from, to) => {
            NodeSet::of([*from, *to].into_iter().filter_map(server_of))
        }
        UserAction::Heal | UserAction::Other => NodeSet::default(),
    }
}
