//! Tests for evaluating conditions, explaining failures, and tracking `always` and `never`.

use crate::common::{TOY, read};
use protocol::{ClientId, NodeId, Span, Term, Time};
use scenario::{
    ClientField, Counter, EvalError, Expr, Fate, Field, Line, Moment, Monitor, Part, Value, World, holds,
    parse_condition, print_condition, report,
};
use sim::{Filter, Target};

/// A world in which n1 leads term 2, n2 is a follower and n3 is down. Index 1 holds `set x=1`.
struct SmallWorld {
    leads: bool,
}

impl World for SmallWorld {
    fn server(&self, target: Target) -> Option<NodeId> {
        match target {
            Target::Node(node) => Some(node),
            Target::Leader => self.leads.then_some(NodeId(1)),
            Target::Follower(1) => Some(NodeId(2)),
            Target::Follower(_) => None,
            Target::LastCrashed => Some(NodeId(3)),
        }
    }
    fn field(&self, node: NodeId, field: Field) -> Option<Value<'_>> {
        if node == NodeId(3) && field != Field::Up {
            return None;
        }
        Some(match field {
            Field::Role => Value::shown(if node == NodeId(1) { "Leader" } else { "Follower" }),
            Field::Term => Value::Term(Term::owned(2, NodeId(1))),
            Field::Commit | Field::Applied | Field::Snapshot => Value::Number(0),
            Field::Last => Value::Number(1),
            Field::Up => Value::Flag(node != NodeId(3)),
            Field::Leader => Value::Node(NodeId(1)),
        })
    }
    fn fact(&self, node: NodeId, key: &str) -> Option<Value<'_>> {
        (key == "voted_for").then(|| Value::shown(if node == NodeId(2) { "none" } else { "n1" }))
    }
    fn fact_keys(&self, _: NodeId) -> Vec<&'static str> {
        vec!["current_term", "voted_for", "phase"]
    }
    fn entry(&self, _: NodeId, index: u64, part: Part) -> Option<Value<'_>> {
        (index == 1)
            .then(|| if part == Part::Term { Value::Term(Term::new(2)) } else { Value::shown("set x=1") })
    }
    fn pair(&self, _: NodeId, key: &str) -> Option<Value<'_>> {
        (key == "x").then(|| Value::shown("17"))
    }
    fn client(&self, _: ClientId, field: ClientField) -> Option<Value<'_>> {
        match field {
            ClientField::Last | ClientField::Outcome(1) => Some(Value::shown("ok")),
            ClientField::Ops => Some(Value::Number(1)),
            ClientField::Reply(1) => Some(Value::shown("stored")),
            _ => None,
        }
    }
    fn messages(&self, fate: Fate, filter: &Filter) -> u64 {
        assert!(!matches!(filter.from, Some(sim::Place::Server(Target::Leader))), "targets are resolved");
        u64::from(fate == Fate::Sent) * 4 + u64::from(filter.kind.is_some())
    }
    fn counter(&self, counter: Counter) -> u64 {
        u64::from(counter == Counter::Leaders)
    }
    fn holds(&self, invariant: &str) -> Option<bool> {
        match invariant {
            "agreement" | "integrity" => Some(true),
            "validity" => Some(false),
            _ => None,
        }
    }
    fn unjudged(&self) -> Vec<&'static str> {
        vec!["integrity"]
    }
    fn invariants(&self) -> Vec<&'static str> {
        vec!["agreement", "validity"]
    }
    fn stalled(&self) -> Option<Span> {
        (!self.leads).then_some(Span::ms(3_000))
    }
}

fn condition(text: &str) -> Expr {
    parse_condition(text, &TOY, &read("").config).unwrap_or_else(|error| panic!("{text}: {error}"))
}

fn evaluate(text: &str) -> Result<bool, String> {
    holds(&condition(text), &SmallWorld { leads: true }, &Monitor::default())
        .map_err(|error| error.to_string())
}

#[test]
fn true_conditions_of_every_kind_evaluate_to_true() {
    for text in [
        "leader",
        "leader == n1",
        "leader != n2",
        "follower.1 == n2",
        "not follower.2",
        "follower.2 == none",
        "n1.role == Leader",
        "n1.role != Follower",
        "n1.term == 2",
        "n1.term == 2.1",
        "n1.term < 2.2",
        "n1.term >= 2",
        "n1.term > 1.5",
        "n1.up",
        "not n3.up",
        "last-crashed == n3",
        "n2.leader == n1",
        "n2.leader == leader",
        "n1.voted_for == n1",
        "n2.voted_for == none",
        "n1.voted_for == \"n1\"",
        "n1.log[1] == \"set x=1\"",
        "n1.log[1].term == 2",
        "n1.log[2] == none",
        "n1.log[2].term == none",
        "n1.kv[x] == 17",
        "n1.kv[x] > 9",
        "n1.kv[x] == \"17\"",
        "n1.kv[y] == none",
        "c1.last == ok",
        "c1.ops == 1",
        "c1.op[1].outcome == ok",
        "c1.op[1].reply == stored",
        "sent() == 4",
        "sent(RequestVote) == 5",
        "lost(leader->*) == 0",
        "inflight(AppendEntries, n1->n2) == 1",
        "leaders == 1",
        "elections == 0",
        "holds(agreement)",
        "violated(validity)",
        "not stalled(0ms)",
        "n1.kv[x] != \"stalled\"",
        "not holds(validity)",
        "(leader == n1) == true",
        "leader or follower.2.term == 3",
        "n1.up and (n3.up or leader)",
        "true",
        "not false",
        "-1 < 0",
        "n1.commit == n2.commit",
    ] {
        assert_eq!(evaluate(text), Ok(true), "{text}");
        assert_eq!(print_condition(&condition(text), &TOY), text);
    }
}

#[test]
fn errors_name_the_missing_value() {
    for (text, expected) in [
        ("follower.2.term == 3", "there is no `follower.2` right now"),
        ("n3.term == 3", "n3 has no term right now"),
        (
            "n1.votedfor == n1",
            "n1 has no `votedfor`; did you mean `voted_for`? It has current_term, voted_for, phase",
        ),
        ("n3.phase == broadcast", "n3 has no `phase` right now"),
        ("c1.op[2].reply == x", "c1 hasn't submitted that operation yet"),
        (
            "holds(agrement)",
            "unknown invariant `agrement`; did you mean `agreement`? Known invariants: agreement, validity",
        ),
        ("n1.voted_for > n2", "can't order n1 and n2; compare them with == or !="),
        ("n1.log[2].term > 3", "can't order none and 3; compare them with == or !="),
        ("always(leader)", "`always` and `never` must be watched from the start"),
        ("holds(integrity)", "integrity could not be checked"),
        ("not violated(integrity)", "integrity could not be checked"),
        ("violations == 0", "integrity could not be checked"),
    ] {
        assert_eq!(evaluate(text), Err(expected.to_owned()), "{text}");
    }
    let fact = holds(&condition("n3.phase == broadcast"), &SmallWorld { leads: true }, &Monitor::default());
    assert!(matches!(fact, Err(EvalError::Absent(_))), "the fact may exist later");
    let error = holds(&condition("leader.term == 3"), &SmallWorld { leads: false }, &Monitor::default());
    assert!(matches!(error, Err(EvalError::Absent(_))));
    assert_eq!(error.map_err(|error| error.to_string()), Err("there is no leader".into()));
}

#[test]
fn conditions_on_a_named_protocol_need_a_comparison() {
    let scenario = read("beside zab\nexpect zab(leader) and not raft(n1.up)\nexpect leader == zab\n");
    let named = scenario.lines.iter().map(scenario::Line::names_a_protocol).collect::<Vec<_>>();
    assert_eq!(named, [true, false]);
    assert!(scenario.compares() && !read("beside zab\nexpect leader\n").compares());
    let scenario::Line::Expect(expected) = &scenario.lines[0] else { panic!("it is an expectation") };
    let error = holds(expected, &SmallWorld { leads: true }, &Monitor::default()).err();
    let actual = error.map(|error| error.to_string());
    assert_eq!(
        actual.as_deref(),
        Some("a condition on zab can only be checked in a side-by-side comparison")
    );
}

#[test]
fn stalled_compares_durations_and_needs_parentheses() {
    let stalls = |text: &str| holds(&condition(text), &SmallWorld { leads: false }, &Monitor::default());
    assert_eq!([stalls("stalled(3s)"), stalls("stalled(3001ms)")], [Ok(true), Ok(false)]);
    assert_eq!(
        report(&condition("not stalled(1s)"), &SmallWorld { leads: false }, &Monitor::default(), &TOY),
        "not stalled(1000ms) does not hold: there has been no progress for 3000ms"
    );
    assert_eq!(condition("n1.kv[x] == stalled"), condition("n1.kv[x] == \"stalled\""));
}

#[test]
fn one_decisive_operand_settles_a_conjunction_or_disjunction() {
    assert_eq!(evaluate("follower.2.term == 3 and false"), Ok(false));
    assert_eq!(evaluate("follower.2.term == 3 or true"), Ok(true));
    assert!(
        evaluate("n1.votedfor == n1 or true").is_err(),
        "a typo is reported even if it doesn't affect the result"
    );
}

#[test]
fn reports_show_the_values_that_differ() {
    for (text, expected) in [
        (
            "n1.role == Leader and n1.commit == 1",
            "n1.role == Leader and n1.commit == 1 does not hold: n1.commit is 0",
        ),
        ("n1.kv[y] == 3", "n1.kv[y] == 3 does not hold: n1.kv[y] is none"),
        (
            "n3.up or follower.2",
            "n3.up or follower.2 does not hold: n3.up is false, there is no `follower.2` right now",
        ),
        ("n1.commit == n1.last", "n1.commit == n1.last does not hold: n1.commit is 0, n1.last is 1"),
        ("not violated(validity)", "not violated(validity) does not hold"),
        ("n3.up", "n3.up does not hold"),
        ("not leader", "not leader does not hold: it is n1"),
        ("leader == n2", "leader == n2 does not hold: leader is n1"),
        ("follower.2.term == 3", "follower.2.term == 3 does not hold: there is no `follower.2` right now"),
        ("stalled(5s)", "stalled(5000ms) does not hold: the cluster is making progress or isn't expected to"),
    ] {
        assert_eq!(
            report(&condition(text), &SmallWorld { leads: true }, &Monitor::default(), &TOY),
            expected
        );
    }
}

#[test]
fn never_is_inconclusive_if_its_invariant_is() {
    let scenario = read("expect never(violated(integrity))\nexpect never(violated(agreement))\n");
    let mut monitor = Monitor::of(&scenario);
    monitor.feed(Moment { at: Time(0), n: 0 }, &SmallWorld { leads: true });
    let results = scenario.lines.iter().map(|line| match line {
        Line::Expect(condition) => {
            let holds = holds(condition, &SmallWorld { leads: true }, &monitor);
            holds.map_err(|_| report(condition, &SmallWorld { leads: true }, &monitor, &TOY))
        }
        other => panic!("{other:?}"),
    });
    let unknown = "never(violated(integrity)) does not hold: integrity could not be checked";
    assert_eq!(results.collect::<Vec<_>>(), [Err(unknown.to_owned()), Ok(true)]);
}

#[test]
fn the_monitor_records_the_first_failure() {
    let scenario = read(
        "expect always(leader) and never(n3.up)\nexpect always(leader)\nexpect never(leader.term == 3)\n",
    );
    let mut monitor = Monitor::of(&scenario);
    let moment = |at, n| Moment { at: Time(at), n };
    monitor.feed(moment(0, 0), &SmallWorld { leads: true });
    let before = monitor.clone();
    monitor.feed(moment(20_000, 2), &SmallWorld { leads: false });
    monitor.feed(moment(30_000, 1), &SmallWorld { leads: false });
    let conditions: Vec<&Expr> = scenario
        .lines
        .iter()
        .filter_map(|line| match line {
            Line::Expect(condition) => Some(condition),
            _ => None,
        })
        .collect();
    let world = SmallWorld { leads: true };
    assert_eq!(holds(conditions[0], &world, &monitor), Ok(false));
    assert_eq!(holds(conditions[0], &world, &before), Ok(true), "a checkpoint keeps its own state");
    assert_eq!(holds(conditions[2], &world, &monitor), Ok(true), "moments with no leader are skipped");
    assert_eq!(monitor.broke(conditions[1]), Some(moment(20_000, 2)));
    let expected = "always(leader) does not hold: it first failed at 20ms, after event 2 at that time";
    assert_eq!(report(conditions[1], &world, &monitor, &TOY), expected);
}
