//! Builds the caption shown under the picture.
//!
//! A caption is either written by the scenario's author or generated from the trace. One event can fire many
//! rules, so a generated caption picks the most important ones and stays short enough to read during playback.

use crate::explain::event::{EventSummary, RoleChange};
use crate::frame::{Caption, RuleCite, grade_name};
use crate::play::session::RunSession;
use crate::text::with_full_stop;
use protocol::{Firing, Grade, NodeId, RuleInfo, RuleSet, Topic, Verdict};
use scenario::{Line, words_of};
use std::collections::BTreeSet;

/// Returns the author's caption at the cursor. It stays up until the next caption, or until something happens
/// that isn't in the script.
pub(crate) fn authored(session: &RunSession) -> Option<Caption> {
    let (line, position, at) = session.cursor.caption?;
    let Some(Line::Caption(caption)) = session.scenario.lines.get(line) else { return None };

    let has_left = session.forks_at.is_some_and(|fork| session.cursor.line >= fork);
    let last = if has_left { Some(position) } else { session.cursor.script_end };
    if last.is_some_and(|last| last_moment(session).is_some_and(|moment| moment >= last)) {
        return None;
    }

    Some(Caption {
        text: filled_in(session, line).unwrap_or_else(|| words_of(caption)),
        rule: None,
        authored: true,
        position,
        at: at.0,
        grade: grade_name(Grade::Notable),
        moment: moments_by(session, position),
    })
}

/// Returns a caption's text with its values filled in, or `None` if it has no placeholders.
fn filled_in(session: &RunSession, line: usize) -> Option<String> {
    let filled = session.cursor.filled_captions.iter().find(|(caption_line, _)| *caption_line == line);
    filled.map(|(_, text)| text.to_string())
}

/// Returns a caption explaining why the run ends, if it ends at the cursor.
pub(crate) fn ending(session: &RunSession) -> Option<Caption> {
    let why = session.ends_here()?;
    let position = session.position();
    Some(Caption {
        text: with_full_stop(format!("This run ends here: {why}")),
        rule: None,
        authored: false,
        position,
        at: session.at.0,
        grade: grade_name(Grade::Turning),
        moment: moments_by(session, position),
    })
}

/// Returns the generated caption for the most recent moment.
pub(crate) fn caption(session: &RunSession) -> Option<Caption> {
    let moments = moments_by(session, session.position());
    let position = last_moment(session)?;
    let (text, rule) = sentence(session, position);
    let record = session.trace.records[position as usize];

    Some(Caption {
        text,
        rule: rule.map(cite),
        authored: false,
        position: position + 1,
        at: record.at.0,
        grade: grade_name(record.grade),
        moment: moments,
    })
}

/// Returns the event of the most recent moment at or before the cursor.
pub(crate) fn last_moment(session: &RunSession) -> Option<u32> {
    let moments = moments_by(session, session.position());
    session.trace.moments.get(moments.checked_sub(1)?).copied()
}

/// Returns the number of moments among the first `position` events.
pub(crate) fn moments_by(session: &RunSession, position: u32) -> usize {
    session.trace.moments.partition_point(|moment| *moment < position)
}

pub(crate) fn cite(rule: &'static RuleInfo) -> RuleCite {
    RuleCite { key: rule.key, words: rule.words, source: rule.source }
}

/// The longest caption that is still comfortable to read while the picture is moving.
const MAX_WORDS: usize = 35;

/// A rule firing and the server where it happened.
type Fired = (NodeId, Firing);

fn count_words(text: &str) -> usize {
    text.split_whitespace().filter(|word| word.contains(char::is_alphanumeric)).count()
}

/// Returns an event's firings, leaving out any refusal that was reversed in the same event. That happens when a
/// rule waits for a disk whose writes take no time.
pub(crate) fn final_firings(session: &RunSession, event: u32) -> Vec<Fired> {
    let mut later = BTreeSet::new();
    let is_final = |(node, firing): &Fired| {
        let is_last = later.insert((*node, firing.subject()));
        is_last || firing.verdict != Verdict::Refused
    };

    let mut kept: Vec<Fired> = session.trace.firings_of(event).rev().filter(is_final).collect();
    kept.reverse();
    kept
}

/// Returns the caption for an event, and the most important rule that it cites.
///
/// The caption always mentions a program's role change and the reason why a client has to wait. Other sentences are
/// dropped as needed to stay within the word limit.
pub(crate) fn sentence(session: &RunSession, position: u32) -> (String, Option<&'static RuleInfo>) {
    let summary = EventSummary::of(session, position);
    let firings = &final_firings(session, position);
    let mut draft = Draft { session, head: summary.head(), summary, firings, wait_rule: None };

    let mut wait = draft.summary.wait_reason();
    // A rule's own explanation of the wait replaces the generic one.
    if wait.is_some() {
        draft.wait_rule = draft.find_wait_rule();
        wait = wait.filter(|_| draft.wait_rule.is_none());
    }

    let changes = draft.summary.role_changes();
    let roles = changes.iter().filter(|_| session.spec().is_program()).map(|change| change.sentence.clone());
    let required: Vec<String> = roles.chain(wait).collect();
    let room = MAX_WORDS.saturating_sub(count_words(&required.join(" ")));

    let (mut sentences, rule) = draft.body(&draft.select(&changes, room), room);
    sentences.extend(required);
    (sentences.join(" "), rule)
}

/// How important a firing is for the caption. Earlier fields matter more.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Weight {
    explains_wait: bool,
    grade: Grade,
    is_overridden: bool,
}

/// Returns the positions of the `count` most important firings, best first. When one rule fired for several
/// servers, the sentence about the sender of the message wins. Otherwise the later of two equal firings does.
///
/// A new leader may fire a rule for each of thousands of slots, so this takes linear time and only calls
/// `names_sender`, which formats a sentence, once per firing.
fn most_important(
    firings: &[&Fired],
    count: usize,
    weight: impl Fn(&Fired) -> Weight,
    names_sender: impl Fn(&Fired) -> bool,
) -> Vec<usize> {
    let ranks: Vec<(Weight, bool)> =
        firings.iter().map(|fired| (weight(fired), names_sender(fired))).collect();
    let rule_at = |index: usize| {
        let (_, firing) = firings[index];
        usize::from(firing.rule.0)
    };

    // For each rule, the weight of its best sentence about the sender.
    let mut about_sender = [None; RuleSet::CAPACITY as usize];
    for (index, (weight, _)) in ranks.iter().enumerate().filter(|(_, (_, names_sender))| *names_sender) {
        about_sender[rule_at(index)] = about_sender[rule_at(index)].max(Some(*weight));
    }

    let importance = |index: &usize| {
        let (weight, names_sender) = ranks[*index];
        (weight, names_sender || about_sender[rule_at(*index)] < Some(weight))
    };
    let mut chosen = Vec::new();
    for _ in 0..count {
        let best = (0..firings.len()).filter(|index| !chosen.contains(index)).max_by_key(importance);
        chosen.extend(best);
    }
    chosen
}

/// The material for one event's caption.
struct Draft<'a> {
    session: &'a RunSession,
    summary: EventSummary<'a>,
    /// The opening sentence; may be empty.
    head: String,
    firings: &'a [Fired],
    /// The firing that explains why a client has to wait. It is never dropped.
    wait_rule: Option<&'a Fired>,
}

impl<'a> Draft<'a> {
    fn rule(&self, (_, firing): &Fired) -> &'static RuleInfo {
        self.session.spec().rule(firing.rule)
    }

    fn grade(&self, fired: &Fired) -> Grade {
        let (_, firing) = fired;
        self.rule(fired).grade(firing.verdict)
    }

    fn text(&self, (node, firing): &Fired) -> String {
        with_full_stop(firing.sentence(*node))
    }

    fn announces(&self, (node, firing): &Fired, change: &RoleChange) -> bool {
        *node == change.node
            && firing.verdict == Verdict::Held
            && self.session.spec().is_about(firing.rule, Topic::Announces(change.kind))
    }

    fn find_wait_rule(&self) -> Option<&'a Fired> {
        let ranked = self.firings.iter().filter_map(|fired| Some((self.wait_rank(fired)?, fired)));
        ranked.min_by_key(|(rank, _)| *rank).map(|(_, fired)| fired)
    }

    /// If a firing says why a request isn't answered yet, returns its rank among the protocol's reasons.
    fn wait_rank(&self, (_, firing): &Fired) -> Option<usize> {
        let reason = (Topic::Wait(firing.verdict), firing.rule);
        self.session.spec().topics.iter().position(|listed| *listed == reason)
    }

    /// Chooses the firings to cite: at most two, within `room` words.
    fn select(&self, changes: &[RoleChange], room: usize) -> Vec<&'a Fired> {
        let is_candidate = |fired: &&Fired| match self.wait_rule {
            // A second reason could contradict the first: a lease doesn't help a read that awaits a commit.
            Some(reason) if self.wait_rank(fired).is_some() => *fired == reason,
            _ => {
                self.grade(fired) > Grade::Routine
                    || changes.iter().any(|change| self.announces(fired, change))
            }
        };
        let candidates: Vec<&Fired> = self.firings.iter().filter(is_candidate).collect();
        let max = if self.head.is_empty() { 2 } else { 1 };
        let min = usize::from(self.head.is_empty() || self.wait_rule.is_some());

        let mut chosen =
            most_important(&candidates, max, |one| self.weight(one), |one| self.names_sender(one));
        loop {
            let mut in_order = chosen.clone();
            protocol::sort_by_key(&mut in_order, |index| *index);
            let cited: Vec<&Fired> = in_order.into_iter().map(|index| candidates[index]).collect();
            let rules: usize = cited.iter().map(|fired| count_words(&self.text(fired))).sum();
            if cited.len() <= min || count_words(&self.head) + rules <= room {
                return cited;
            }
            chosen.pop();
        }
    }

    fn names_sender(&self, fired: &Fired) -> bool {
        let Some(sender) = self.summary.sender() else { return false };
        self.text(fired).split(|c: char| !c.is_alphanumeric()).any(|word| word == sender)
    }

    fn weight(&self, fired: &Fired) -> Weight {
        let (_, firing) = fired;
        Weight {
            explains_wait: self.wait_rule == Some(fired),
            grade: self.grade(fired),
            is_overridden: firing.verdict == Verdict::Overridden,
        }
    }

    /// Returns the sentences that precede the required ones, and the rule to cite. `room` is in words.
    fn body(&self, cited: &[&Fired], room: usize) -> (Vec<String>, Option<&'static RuleInfo>) {
        let mut sentences: Vec<String> = Vec::new();
        for sentence in [self.head.clone()].into_iter().chain(cited.iter().map(|fired| self.text(fired))) {
            if !sentence.is_empty() && !sentences.contains(&sentence) {
                sentences.push(sentence);
            }
        }

        let fits = |extra: &str| {
            sentences.len() < 2 && count_words(extra) + count_words(&sentences.join(" ")) <= room
        };
        if let Some((growth, comes_first)) = self.summary.growth().filter(|(growth, _)| fits(growth)) {
            sentences.insert(if comes_first { 0 } else { sentences.len() }, growth);
        }

        if sentences.is_empty() {
            sentences.extend(Some(self.summary.trigger()).filter(|trigger| !trigger.is_empty()));
        }

        if !sentences.is_empty() {
            // Among equally important rules, the last one is cited.
            return (
                sentences,
                cited.iter().max_by_key(|fired| self.grade(fired)).map(|fired| self.rule(fired)),
            );
        }

        // Nothing notable happened, so fall back on a routine rule, preferably a refusal.
        let refusal = self.firings.iter().find(|(_, firing)| firing.verdict == Verdict::Refused);
        match refusal.or(self.firings.first()).filter(|fired| count_words(&self.text(fired)) <= room) {
            Some(fired) => (vec![self.text(fired)], Some(self.rule(fired))),
            None => (vec![self.summary.fallback()], None),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::{Index, RuleId};
    use std::cell::Cell;

    protocol::rule!(
        struct FillSlot {
            slot: Index,
        }
    );

    #[test]
    fn ranking_thousands_of_firings_formats_each_sentence_once() {
        let about = |slot| (NodeId(1), Firing::of(RuleId(0), Verdict::Held, FillSlot { slot }));
        let firings: Vec<Fired> = (0..5_000).map(about).collect();
        let weight = Weight { explains_wait: false, grade: Grade::Notable, is_overridden: false };
        let formatted = Cell::new(0);
        let names_sender = |fired: &Fired| {
            formatted.set(formatted.get() + 1);
            *fired == about(7)
        };

        let chosen = most_important(&Vec::from_iter(&firings), 2, |_| weight, names_sender);

        assert_eq!(chosen, [7, 4_999]);
        assert_eq!(formatted.get(), firings.len());
    }
}
