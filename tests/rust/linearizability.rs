//! Compares our linearizability checker with the WGL checker in todc-utils and, with the `stateright`
//! feature, with that crate's tester. All must agree on small random histories, both valid ones and ones with
//! a corrupted response. A run must also report the same verdict everywhere it is shown.

use check::history::{Call, Response, Verdict, check_linearizable};
use protocol::{Op, Reply};
use std::sync::Arc;
use todc_utils::linearizability::WGLChecker;
use todc_utils::linearizability::history::{Action, History};
use todc_utils::specifications::Specification;

const HISTORIES: u64 = 6_000;
const MAX_CALLS: u64 = 8;
const BUDGET: u64 = 1_000_000;

type Value = Option<Arc<str>>;

/// A small deterministic random number generator.
struct Random(u64);

impl Random {
    fn below(&mut self, bound: u64) -> u64 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % bound
    }
}

fn some_op(random: &mut Random) -> Op {
    let (key, number): (Arc<str>, _) = ("x".into(), |random: &mut Random| random.below(3).to_string().into());
    match random.below(8) {
        0..3 => Op::Get { key },
        3..5 => Op::Set { key, value: number(random) },
        5 => Op::Incr { key },
        6 => Op::Append { key, value: number(random) },
        _ => Op::Cas { key, old: number(random), new: number(random) },
    }
}

fn some_reply(op: &Op, random: &mut Random) -> Reply {
    let there = (random.below(4) > 0).then(|| random.below(3).to_string().into());
    op.run(there.as_ref()).0
}

/// Generates a history of a store that applies each operation atomically. In every second history, one
/// response is then replaced with a random one. Some operations stay open, and some of those never take
/// effect.
fn some_history(number: u64) -> Vec<Call> {
    let mut random = Random(number.wrapping_mul(0x9e37_79b9_7f4a_7c15) | 1);
    let count = 1 + random.below(MAX_CALLS);
    let mut calls = Vec::new();
    let mut instants = Vec::new();
    let mut start = 0;
    for place in 0..count {
        start += random.below(20);
        let takes = 1 + random.below(40);
        let answers = 1 + random.below(40);
        // Make all timestamps distinct.
        let at = |time: u64, kind: u64| time * 64 + place * 4 + kind;
        let open = random.below(6) == 0;
        calls.push(Call::new(some_op(&mut random), at(start, 0), None));
        if !open || random.below(2) == 0 {
            instants.push((
                at(start + takes, 1),
                calls.len() - 1,
                (!open).then(|| at(start + takes + answers, 2)),
            ));
        }
    }
    instants.sort_unstable();
    let mut value: Value = None;
    for (_, call, until) in instants {
        let (reply, stored) = calls[call].op.run(value.as_ref());
        value = stored.or(value);
        calls[call].response = until.map(|until| (until, Response::Reply(reply)));
    }
    if number % 2 == 1 {
        let place = usize::try_from(random.below(count)).expect("it is small");
        if let Some((until, _)) = calls[place].response {
            calls[place].response = Some((until, Response::Reply(some_reply(&calls[place].op, &mut random))));
        }
    }
    calls
}

/// Returns the invocations and responses in time order, as (call, is response).
fn events_in_time_order(calls: &[Call]) -> Vec<(usize, bool)> {
    let mut steps: Vec<(u64, usize, bool)> = Vec::new();
    for (place, call) in calls.iter().enumerate() {
        steps.push((call.from, place, false));
        steps.extend(call.response.iter().map(|(until, _)| (*until, place, true)));
    }
    steps.sort_unstable();
    steps.into_iter().map(|(_, place, is_answer)| (place, is_answer)).collect()
}

fn reply_of(call: &Call) -> Option<Reply> {
    match &call.response {
        Some((_, Response::Reply(reply))) => Some(reply.clone()),
        _ => None,
    }
}

#[cfg(feature = "stateright")]
mod by_stateright {
    use super::{Value, events_in_time_order, reply_of};
    use check::history::Call;
    use protocol::{Op, Reply};
    use stateright::semantics::{ConsistencyTester, LinearizabilityTester, SequentialSpec};

    /// The store's sequential specification for stateright.
    #[derive(Clone, Debug, Default)]
    struct Store(Value);

    impl SequentialSpec for Store {
        type Op = Op;
        type Ret = Reply;

        fn invoke(&mut self, op: &Op) -> Reply {
            let (reply, stored) = op.run(self.0.as_ref());
            self.0 = stored.or(self.0.take());
            reply
        }
    }

    pub(super) fn is_linearizable(calls: &[Call]) -> bool {
        let mut tester = LinearizabilityTester::new(Store::default());
        for (place, is_answer) in events_in_time_order(calls) {
            // Give each operation its own thread, so that only real time constrains their order.
            let recorded = match reply_of(&calls[place]).filter(|_| is_answer) {
                Some(reply) => tester.on_return(place, reply),
                None => tester.on_invoke(place, calls[place].op.clone()),
            };
            assert!(recorded.is_ok(), "an invocation precedes its response");
        }
        tester.is_consistent()
    }
}

/// The store's sequential specification for todc-utils. An operation without a reply is open.
struct Spec;

impl Specification for Spec {
    type State = Value;
    type Operation = (Op, Option<Reply>);

    fn init() -> Value {
        None
    }

    fn apply((op, response): &(Op, Option<Reply>), value: &Value) -> (bool, Value) {
        let (reply, stored) = op.run(value.as_ref());
        (response.as_ref().is_none_or(|response| *response == reply), stored.or(value.clone()))
    }
}

fn by_todc(calls: &[Call]) -> bool {
    let mut actions: Vec<_> = events_in_time_order(calls)
        .into_iter()
        .map(|(place, is_answer)| {
            let operation = (calls[place].op.clone(), reply_of(&calls[place]));
            (place, if is_answer { Action::Response(operation) } else { Action::Call(operation) })
        })
        .collect();
    // todc-utils has no open operations, so complete them after all the others, where taking effect is
    // harmless.
    for (place, call) in calls.iter().enumerate().filter(|(_, call)| call.response.is_none()) {
        actions.push((place, Action::Response((call.op.clone(), None))));
    }
    WGLChecker::<Spec>::is_linearizable(History::from_actions(actions))
}

/// Whether an order respects real time and explains every response.
fn is_explanation(calls: &[Call], order: &[usize]) -> bool {
    let mut value: Value = None;
    let mut latest = 0;
    for place in order {
        let call = &calls[*place];
        let (reply, stored) = call.op.run(value.as_ref());
        value = stored.or(value);
        latest = latest.max(call.from);
        let response = call.response.as_ref();
        if response.is_some_and(|(until, response)| *until < latest || !response.agrees(&reply)) {
            return false;
        }
    }
    let mut sorted = order.to_vec();
    sorted.sort_unstable();
    sorted.dedup();
    sorted.len() == order.len()
}

#[test]
fn all_checkers_agree() {
    let mut counts = [0, 0];
    for number in 0..HISTORIES {
        let calls = some_history(number);
        let verdict = check_linearizable(None, &calls, BUDGET);
        let is_linearizable = match &verdict {
            Verdict::Linearizable(order) => {
                assert!(is_explanation(&calls, order), "history {number}: {order:?}\n{calls:#?}");
                let answered = |place: usize| calls[place].response.is_none() || order.contains(&place);
                assert!((0..calls.len()).all(answered), "history {number}: a completed call is missing");
                true
            }
            Verdict::Not(partial) => {
                assert!(is_explanation(&calls, &partial.order), "history {number}: {partial:?}\n{calls:#?}");
                assert!(!partial.order.contains(&partial.stuck) && calls[partial.stuck].response.is_some());
                false
            }
            Verdict::Unknown => panic!("history {number} is small: {calls:#?}"),
        };
        #[cfg(feature = "stateright")]
        assert_eq!(
            by_stateright::is_linearizable(&calls),
            is_linearizable,
            "stateright, history {number}: {calls:#?}"
        );
        assert_eq!(by_todc(&calls), is_linearizable, "todc-utils, history {number}: {calls:#?}");
        counts[usize::from(is_linearizable)] += 1;
    }
    assert!(counts.iter().all(|count| *count > HISTORIES / 10), "both kinds are common: {counts:?}");
    println!("not linearizable, linearizable: {counts:?}");
}

#[test]
fn too_small_a_budget_gives_no_verdict() {
    let calls = some_history(3);
    assert_eq!(check_linearizable(None, &calls, 1), Verdict::Unknown);
    assert_eq!(check_linearizable(None, &[], 1), Verdict::Linearizable(Vec::new()));
}

/// Ten operations, several of them open at once, which is too many for the short search after each reply.
const OVERLAPPING: &str = include_str!("../data/frozen/links/overlapping-appends-with-a-lease-read.scenario");

#[test]
fn a_run_its_expectation_and_its_history_give_the_same_verdict() {
    for engine in [4, protocol::ENGINE] {
        let text = OVERLAPPING.replace("protocol raft", &format!("protocol raft\nengine {engine}"));
        let mut run = protocols::PROTOCOLS.open_text(&text).expect("a valid scenario").run;
        let end = run.ahead_to_script_end();
        run.seek(end);
        let checks = run.frame().checks;
        assert_eq!((checks.holds, checks.unjudged), (checks.of, 0), "engine {engine}");
        assert!(run.failures().is_empty(), "engine {engine}");
        let history = histories::history_of(&[], run.operations());
        let report = histories::check_history(&history, histories::BUDGET).expect("a valid history");
        assert_eq!(report.judgement, histories::Judgement::Linearizable);
    }
}

#[test]
fn a_correct_run_has_a_verdict_at_every_event() {
    let mut run = protocols::PROTOCOLS.open_text(OVERLAPPING).expect("a valid scenario").run;
    for position in 1..=run.ahead_to_script_end() {
        run.seek(position);
        assert_eq!(run.frame().checks.unjudged, 0, "event {position}");
    }
}
