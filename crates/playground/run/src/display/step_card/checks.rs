//! Turns a server's reports into the card's list of checks, and picks the rule that decided the step.

use super::recorder::Report;
use super::views::CheckView;
use crate::explain::caption::cite;
use crate::frame::RuleCite;
use crate::text::with_full_stop;
use protocol::{Check, CheckOutcome, Firing, Grade, NodeId, ProtocolSpec, RuleId, RuleSet, Topic, Verdict};

/// Returns the checks to show, and the deciding rule. `is_from_server` is true if a server's message started the step.
pub(super) fn describe(
    spec: &ProtocolSpec,
    reports: &[Report],
    is_from_server: bool,
) -> (Vec<CheckView>, Option<RuleCite>) {
    let deciding = deciding_rule(spec, reports, is_from_server);
    let checked: RuleSet = checks(reports).map(|check| check.clause.rule).collect();

    let mut rows = Vec::new();
    for (index, report) in reports.iter().enumerate() {
        let later = &reports[index + 1..];
        match report {
            Report::Check(check) if !is_repeated(check, later) => rows.push(check_view(spec, check)),
            Report::Firing(node, firing)
                if needs_sentence(spec, firing, checked, deciding) && is_last(firing, later) =>
            {
                rows.push(sentence_view(spec, *node, firing));
            }
            _ => {}
        }
    }
    (rows, deciding.map(|rule| cite(spec.rule(rule))))
}

fn checks(reports: &[Report]) -> impl DoubleEndedIterator<Item = &Check> {
    reports.iter().filter_map(|report| match report {
        Report::Check(check) => Some(check),
        Report::Firing(..) => None,
    })
}

fn firings(reports: &[Report]) -> impl DoubleEndedIterator<Item = &Firing> {
    reports.iter().filter_map(|report| match report {
        Report::Firing(_, firing) => Some(firing),
        Report::Check(_) => None,
    })
}

/// Whether a later check replaces this one. A server may count again once its own write is on disk, and only
/// the final count matters.
fn is_repeated(check: &Check, later: &[Report]) -> bool {
    let replaces =
        |other: &Check| other == check || other.clause == check.clause && check.outcome == CheckOutcome::Idle;
    checks(later).any(replaces)
}

/// Whether this is the rule's last firing. A rule may fire for each of a thousand entries.
fn is_last(firing: &Firing, later: &[Report]) -> bool {
    firings(later).all(|other| other.rule != firing.rule)
}

/// Whether a firing says something that the checks don't. Checks only cover the core of a protocol, and don't
/// know which rules are off. `checked` holds the rules that have a check on this card.
fn needs_sentence(spec: &ProtocolSpec, firing: &Firing, checked: RuleSet, deciding: Option<RuleId>) -> bool {
    if firing.verdict == Verdict::Overridden || checked.is_empty() {
        return true;
    }
    let is_quoted = firing.verdict == Verdict::Held && deciding == Some(firing.rule);
    !checked.has(firing.rule) && !is_quoted && spec.rule(firing.rule).grade(firing.verdict) > Grade::Routine
}

/// Returns the rule that explains the step best. In order of preference, that is a rule that is off and would have
/// mattered, one that stopped the step, one that did something notable, or one that let the step go ahead.
fn deciding_rule(spec: &ProtocolSpec, reports: &[Report], is_from_server: bool) -> Option<RuleId> {
    let with_outcome = |outcome| {
        checks(reports).filter(move |check| check.outcome == outcome).map(|check| check.clause.rule)
    };
    let overridden = firings(reports).find(|firing| firing.verdict == Verdict::Overridden);

    // Deleting entries matters more than whatever else the same message brings about.
    let grade = |firing: &Firing| spec.rule(firing.rule).grade(firing.verdict);
    let loudest =
        firings(reports).max_by_key(|firing| (grade(firing), spec.is_about(firing.rule, Topic::Discard)));
    let notable = loudest.filter(|firing| grade(firing) > Grade::Routine);

    // A server's message has to get past its last check. A timer or a request sets off its first, and the rest
    // are the server answering itself.
    let mut passed = with_outcome(CheckOutcome::Passed);
    let passed = if is_from_server { passed.next_back() } else { passed.next() };

    let rule_of = |firing: Option<&Firing>| firing.map(|firing| firing.rule);
    rule_of(overridden)
        .or_else(|| with_outcome(CheckOutcome::Failed).next_back())
        .or(rule_of(notable))
        .or(passed)
        .or(rule_of(loudest))
}

fn check_view(spec: &ProtocolSpec, check: &Check) -> CheckView {
    CheckView {
        test: check.test.clone(),
        finding: check.finding,
        outcome: check.outcome,
        paper: check.clause.paper,
        heading: check.clause.heading,
        rule: cite(spec.rule(check.clause.rule)),
        is_overridden: false,
    }
}

fn sentence_view(spec: &ProtocolSpec, node: NodeId, firing: &Firing) -> CheckView {
    CheckView {
        test: with_full_stop(firing.sentence(node)),
        finding: "",
        outcome: if firing.verdict == Verdict::Held { CheckOutcome::Passed } else { CheckOutcome::Failed },
        paper: "",
        heading: "",
        rule: cite(spec.rule(firing.rule)),
        is_overridden: firing.verdict == Verdict::Overridden,
    }
}
