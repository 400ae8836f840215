//! Checks that every protocol's tables of rules, options and invariants are well formed.

use paxos::{Paxos, multi::MultiPaxos};
use protocol::{
    Index, NodeId, OptionKind, Protocol, ProtocolSpec, RuleId, RuleKind, RuleSet, Topic, Verdict,
};
use raft::Raft;
use std::collections::BTreeSet;
use zab::Zab;

#[test]
fn the_tables_are_well_formed() {
    check::<Raft>(true);
    check::<Paxos>(false);
    check::<MultiPaxos>(false);
    check::<Zab>(true);
}

/// Checks one protocol's tables. `stops` is true if its sentences end with a full stop.
fn check<P: Protocol>(stops: bool) {
    keys_are_unique(P::SPEC);
    rows_are_complete(P::SPEC);
    sentences_are_complete::<P>(stops);
    topics_have_their_fields::<P>();
    defaults_are_allowed(P::SPEC);
}

fn keys_are_unique(spec: &ProtocolSpec) {
    assert!(spec.rules.len() <= usize::from(RuleSet::CAPACITY));
    let unique = |keys: Vec<&str>| keys.iter().collect::<BTreeSet<_>>().len() == keys.len();
    assert!(unique(spec.rules.iter().map(|rule| rule.key).collect()), "rules");
    assert!(unique(spec.options.iter().map(|option| option.key).collect()), "options");
    assert!(unique(spec.promises.iter().map(|invariant| invariant.key).collect()), "invariants");
    assert!(unique(spec.kinds.iter().map(|kind| kind.name).collect()), "kinds");
    assert!(unique(spec.roles.iter().map(|role| role.name).collect()), "roles");
}

fn rows_are_complete(spec: &ProtocolSpec) {
    let is_sentence = |text: &str| text.ends_with('.') && text.starts_with(char::is_uppercase);
    for rule in spec.rules {
        let key = rule.key;
        assert!(key.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'-'), "{key}");
        assert!(is_sentence(rule.words) && is_sentence(rule.when_off), "{key}");
        assert_eq!(rule.source == "not in the paper", rule.is_extra(), "{key}: {}", rule.source);
        assert!(!rule.source.is_empty(), "{key}");
        let is_whole = rule.needs.starts_with(char::is_uppercase);
        assert_eq!(
            is_whole,
            rule.needs.ends_with('.'),
            "{key}: `needs` must be a full sentence or a lower-case phrase"
        );
        let invariant_exists = spec.promises.iter().any(|invariant| invariant.key == rule.promise);
        assert_eq!(
            invariant_exists,
            rule.kind == RuleKind::Safety,
            "{key}: exactly the safety rules name an invariant"
        );
    }
}

fn sentences_are_complete<P: Protocol>(stops: bool) {
    let samples = P::sample_firings();
    for (id, rule) in (0..).map(RuleId).zip(P::SPEC.rules) {
        let key = rule.key;
        let (mut is_explained, mut has_override) = (false, false);
        for firing in samples.iter().filter(|firing| firing.rule == id) {
            let text = firing.sentence(NodeId(2));
            assert!(!text.contains(['{', '}']), "{key}: {text}");
            assert!(text.is_empty() || text.ends_with('.') == stops, "{key}: {text}");
            is_explained |= !text.is_empty() && firing.verdict != Verdict::Overridden;
            has_override |= !text.is_empty() && firing.verdict == Verdict::Overridden;
        }

        assert!(is_explained, "{key}");
        assert_eq!(
            has_override,
            !rule.is_extra(),
            "{key}: every rule except an extra one needs an `overridden` sentence"
        );
    }
}

/// The narration doesn't know any protocol's rules, and finds these fields by their names.
fn topics_have_their_fields<P: Protocol>() {
    for firing in P::sample_firings() {
        let rule = P::SPEC.rule(firing.rule);
        let is_about = |topic| P::SPEC.is_about(firing.rule, topic);
        let has_server = |name| firing.field::<NodeId>(name).is_some();

        assert!(!is_about(Topic::BetterVote) || has_server("candidate"), "{}", rule.key);
        assert!(!is_about(Topic::Repair) || has_server("follower"), "{}", rule.key);
        assert!(!rule.keeps_from_committing || firing.field::<Index>("index").is_some(), "{}", rule.key);
    }
}

fn defaults_are_allowed(spec: &ProtocolSpec) {
    for option in spec.options {
        let allowed = match option.kind {
            OptionKind::Flag => 0..=1,
            OptionKind::Choice(keys) => 0..=i64::try_from(keys.len()).unwrap_or(0) - 1,
            OptionKind::Number { most, none: Some(_), .. } => 0..=most,
            OptionKind::Number { least, most, .. } | OptionKind::Span { least, most } => least..=most,
        };
        assert!(allowed.contains(&option.default), "{}", option.key);
    }
}
