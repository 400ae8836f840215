//! Turns a server's reports into the card's list of checks, and picks the rule that decided the step.

use super::recorder::Report;
use super::views::CheckView;
use crate::explain::caption::cite;
use crate::frame::RuleCite;
use crate::text::stopped;
use protocol::{Check, CheckOutcome, Firing, Grade, NodeId, ProtocolSpec, RuleId, RuleSet, Verdict};

/// Returns the checks to show, and the deciding rule.
pub(super) fn describe(spec: &ProtocolSpec, reports: &[Report]) -> (Vec<CheckView>, Option<RuleCite>) {
    let deciding = deciding_rule(spec, reports);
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

/// Returns a rule that is off and would have mattered, or else the rule of the last check that failed, the most
/// important firing, or the rule of the last check that passed.
fn deciding_rule(spec: &ProtocolSpec, reports: &[Report]) -> Option<RuleId> {
    let grade = |firing: &&Firing| spec.rule(firing.rule).grade(firing.verdict);
    let last_with =
        |outcome| checks(reports).rfind(|check| check.outcome == outcome).map(|check| check.clause.rule);
    let overridden = firings(reports).find(|firing| firing.verdict == Verdict::Overridden);
    let loudest = firings(reports).max_by_key(grade);
    let notable = loudest.filter(|firing| grade(firing) > Grade::Routine);
    let rule_of = |firing: Option<&Firing>| firing.map(|firing| firing.rule);
    rule_of(overridden)
        .or_else(|| last_with(CheckOutcome::Failed))
        .or_else(|| rule_of(notable))
        .or_else(|| last_with(CheckOutcome::Passed))
        .or_else(|| rule_of(loudest))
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
        test: stopped(firing.sentence(node)),
        finding: "",
        outcome: if firing.verdict == Verdict::Held { CheckOutcome::Passed } else { CheckOutcome::Failed },
        paper: "",
        heading: "",
        rule: cite(spec.rule(firing.rule)),
        is_overridden: firing.verdict == Verdict::Overridden,
    }
}
