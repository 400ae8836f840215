//! After any sequence of user actions, a run's text and link must reopen and replay the same events at the
//! same times. Merely viewing a run must not change it.
//!
//! `tests/javascript/methods/any-calls.test.js` tests the built engines in the same way, with arguments of every
//! type.

use playground::{Run, Time};
use proptest::prelude::*;
use proptest::sample::{Index, select};
use proptest::test_runner::RngSeed;
use protocols::PROTOCOLS;
use std::sync::LazyLock;
use tests::stories::action;
use tests::{Case, cases};

/// The scenarios that users start from: lessons, each protocol's first story, and counterexamples.
static FOUND: LazyLock<Vec<Case>> = LazyLock::new(|| {
    ["www/lessons", "www/content/starts", "tests/data/counterexamples"].into_iter().flat_map(cases).collect()
});

/// A user's action on a run.
#[derive(Clone, Debug)]
enum Call {
    Run(u64),
    Step(bool),
    Moment(bool, bool),
    Seek(Index),
    Act(String),
    Message(&'static str, Index),
    Proceed,
    Leave,
    Line(Index),
    Story,
    Branch(Index),
    Rule(Index, bool),
}

fn calls() -> impl Strategy<Value = Call> {
    prop_oneof![
        3 => (0u64..2_000_000).prop_map(Call::Run),
        2 => any::<bool>().prop_map(Call::Step),
        2 => any::<(bool, bool)>().prop_map(|(forward, turning)| Call::Moment(forward, turning)),
        2 => any::<Index>().prop_map(Call::Seek),
        5 => select(vec!["raft", "paxos", "multi-paxos", "zab"])
            .prop_flat_map(|protocol| action(protocol, 5))
            .prop_map(Call::Act),
        3 => (select(vec!["deliver", "drop", "duplicate"]), any::<Index>())
            .prop_map(|(verb, which)| Call::Message(verb, which)),
        3 => Just(Call::Proceed),
        1 => Just(Call::Leave),
        2 => any::<Index>().prop_map(Call::Line),
        1 => Just(Call::Story),
        1 => any::<Index>().prop_map(Call::Branch),
        2 => (any::<Index>(), any::<bool>()).prop_map(|(rule, on)| Call::Rule(rule, on)),
    ]
}

/// Makes a call. An impossible call may be rejected, as long as the error has a message.
fn make(run: &mut dyn Run, call: &Call) {
    let answer = match call {
        Call::Run(span) => {
            run.run(Time(run.at().0 + span));
            Ok(())
        }
        Call::Step(forward) => {
            if *forward {
                run.step()
            } else {
                run.step_back()
            };
            Ok(())
        }
        Call::Moment(forward, turning) => {
            run.to_moment(*forward, *turning);
            Ok(())
        }
        Call::Seek(position) => {
            run.seek(u32::try_from(position.index(run.position() as usize + 30)).expect("it fits in u32"));
            Ok(())
        }
        Call::Act(line) => run.act(line),
        Call::Message(verb, which) => {
            let messages = run.frame().messages;
            let id = if messages.is_empty() { 0 } else { messages[which.index(messages.len())].id };
            run.message_line(verb, id).and_then(|line| run.act(&line))
        }
        Call::Proceed => {
            run.proceed();
            Ok(())
        }
        Call::Leave => {
            run.leave();
            Ok(())
        }
        Call::Line(line) => {
            run.seek_line(line.index(run.scenario().lines.len() + 1));
            Ok(())
        }
        Call::Story => {
            run.back_to_story();
            Ok(())
        }
        Call::Branch(id) => run.switch_branch(id.index(run.branches().len())),
        Call::Rule(rule, on) => {
            let rules = run.spec().rules;
            run.switch_rule(rules[rule.index(rules.len())].key, *on)
        }
    };
    if let Err(error) = answer {
        assert!(!error.is_empty());
    }
}

/// Returns the timestamped trace up to the end of the script.
fn events(run: &mut dyn Run) -> Vec<String> {
    let end = run.ahead_to_script_end();
    run.lines(0, end).into_iter().map(|line| lost_as_dropped(&line)).collect()
}

/// Normalises a loss to a drop. A message lost during `deliver all` is written as a drop if the user branches
/// at that point.
fn lost_as_dropped(line: &str) -> String {
    match line.split_once("do lose ").and_then(|(head, rest)| Some((head, rest.split_once(" (")?))) {
        Some((head, (message, rest))) => {
            let changes = rest.split_once(") -> ").map_or_default(|(_, changes)| format!(" -> {changes}"));
            format!("{head}do drop {message}{changes}")
        }
        None => line.to_owned(),
    }
}

/// Checks that a run's text and link both reproduce it.
fn check_replay(run: &mut dyn Run) -> Result<(), TestCaseError> {
    let text = run.text();
    let mut read = PROTOCOLS
        .open_text(&text)
        .map_err(|error| TestCaseError::fail(format!("can't parse the printed scenario: {error}\n{text}")))?
        .run;
    prop_assert_eq!(&read.text(), &text, "text round trip");
    let wanted = events(run);
    let found = events(read.as_mut());
    if let Some(at) = (0..wanted.len().max(found.len())).find(|at| wanted.get(*at) != found.get(*at)) {
        let message = format!("event {at}: {:?}, not {:?}\n{text}", found.get(at), wanted.get(at));
        return Err(TestCaseError::fail(message));
    }
    let link = run.link(true).map_err(TestCaseError::fail)?;
    let mut linked = PROTOCOLS.open_link(&link).map_err(TestCaseError::fail)?;
    prop_assert_eq!(linked.differs, None, "{}", text);
    prop_assert_eq!((linked.run.at(), linked.run.position()), (run.at(), run.position()), "{}", text);
    prop_assert_eq!(linked.run.link(false), run.link(false), "{}", text);
    Ok(())
}

/// Checks that saved branches bring a fresh run to the same place, and lead to the same places from there.
fn check_restoring(run: &mut dyn Run, fresh: &mut dyn Run) -> Result<(), TestCaseError> {
    fresh.restore_branches(&run.save_branches(), &PROTOCOLS).map_err(TestCaseError::fail)?;
    let place = |run: &dyn Run| {
        let frame = run.frame();
        (run.text(), run.at(), run.position(), frame.line, frame.pause.is_some(), frame.story_waits)
    };

    prop_assert_eq!(place(fresh), place(run));
    prop_assert_eq!(fresh.branches().len(), run.branches().len());
    for id in 0..run.branches().len() {
        prop_assert_eq!(fresh.switch_branch(id), run.switch_branch(id));
        prop_assert_eq!(place(fresh), place(run), "branch {}", id);
    }
    Ok(())
}

fn config(few: u32) -> ProptestConfig {
    let many = std::env::var("PROPTEST_CASES").ok().and_then(|cases| cases.parse().ok());
    ProptestConfig {
        cases: many.unwrap_or(few),
        rng_seed: if many.is_some() { RngSeed::Random } else { RngSeed::Fixed(7) },
        failure_persistence: None,
        max_shrink_iters: 2_000,
        ..ProptestConfig::default()
    }
}

proptest! {
    #![proptest_config(config(300))]

    #[test]
    #[ignore = "slow"]
    fn a_run_can_be_saved_and_replayed_after_any_calls(
        which: Index,
        calls in proptest::collection::vec(calls(), 1..12),
    ) {
        let case = &FOUND[which.index(FOUND.len())];
        let mut run = case.open().run;
        for call in &calls {
            make(run.as_mut(), call);
        }
        check_replay(run.as_mut())
            .and_then(|()| check_restoring(run.as_mut(), case.open().run.as_mut()))
            .map_err(|error| TestCaseError::fail(format!("{}: {error}", case.name)))?;
    }
}

fn open(lines: &str) -> Box<dyn Run> {
    PROTOCOLS.open_text(&format!("consensus 1\n{lines}\n")).unwrap_or_else(|error| panic!("{error}")).run
}

#[test]
fn unreadable_branches_leave_the_run_as_it_was() {
    let other_protocol = open("protocol zab").save_branches();
    let mut run = open("protocol raft\ncrash n1");
    let before = run.save_branches();

    for saved in ["", "1 2 3", &before[..before.len() - 3], &format!("{before}\nx"), &other_protocol] {
        assert!(run.restore_branches(saved, &PROTOCOLS).is_err(), "{saved}");
        assert_eq!(run.save_branches(), before);
    }
}

#[test]
#[ignore = "slow"]
fn an_immediately_healed_partition_replays_identically() {
    let mut run = open("protocol zab\nservers 5");
    run.act("partition n1 | n2").expect("a valid partition");
    run.run(Time(0));
    run.act("heal").expect("there is a partition");
    run.run(Time(500_000));
    check_replay(run.as_mut()).unwrap_or_else(|error| panic!("{error}"));
    let seen = run.lines(0, u32::MAX);
    let mut again = PROTOCOLS.open_text(&run.text()).expect("printed text parses").run;
    again.run(Time(500_000));
    assert_eq!(seen, again.lines(0, u32::MAX));
}

#[test]
#[ignore = "slow"]
fn leaving_during_deliver_all_keeps_the_deliveries_so_far() {
    let mut run = open("protocol raft\nfire n1 election\ndeliver all");
    run.seek(4);
    run.leave();
    let text = run.text();
    let (_, lines) = text.split_once("fire n1 election").expect("the line was kept");
    assert_eq!(lines, "\ndeliver RequestVote n1->n2\ndeliver RequestVote n1->n3\n");
    run.act("crash n2").expect("n2 is up");
    check_replay(run.as_mut()).unwrap_or_else(|error| panic!("{error}"));
}

#[test]
#[ignore = "slow"]
fn queries_about_unknown_targets_fail_gracefully() {
    let mut run = open("protocol raft");
    for odd in ["é", "n", "n99", "c9", "m", "m99", "-", "n1-", "x\u{0}y"] {
        assert!(run.actions(odd).iter().all(|action| !action.enabled), "{odd}");
        assert!(run.heard(odd).is_empty() && run.inside(odd).is_err() && run.why(odd).is_err(), "{odd}");
        assert!(!run.to_firing(odd, true) && run.switch_rule(odd, false).is_err(), "{odd}");
    }
}

#[test]
#[ignore = "slow"]
fn a_run_that_reaches_its_limit_ends_and_explains_why() {
    let mut run = open("protocol raft\nservers 12\ndisk 1s\noption heartbeat-interval 1ms");
    run.run(Time(600_000_000));
    let frame = run.frame();
    assert!(frame.ended && frame.at < 600_000_000);
    let said = frame.caption.expect("there is a caption").text;
    assert_eq!(said, "This run ends here: more than 20,000 writes and messages are waiting for disks.");
    assert_eq!(frame.next_at, Some(frame.at), "time must not advance");
    run.seek_time(Time(700_000_000));
    assert_eq!(run.at().0, frame.at);
    assert!(run.act("crash n1").is_err());
    run.step_back();
    assert!(!run.frame().ended);
}

#[test]
#[ignore = "slow"]
fn a_run_lasts_up_to_a_day_and_can_be_shared_at_its_end() {
    let mut run = open("protocol paxos\nclients 0");
    run.run(Time(u64::MAX));
    assert_eq!((run.at(), run.frame().ended), (Time(24 * 3_600_000_000), true));
    run.act("crash n1").expect("a scenario can hold the action");
    check_replay(run.as_mut()).unwrap_or_else(|error| panic!("{error}"));
}

#[test]
#[ignore = "slow"]
fn positions_past_the_end_are_handled() {
    let mut run = open("protocol raft\nservers 1\nclients 0\ncrash n1");
    assert_eq!(run.explain(4).err().as_deref(), Some("there is no event 4 in this run"));
    assert_eq!(run.lines(4, 10), [""; 0]);
    assert_eq!(run.moments(7, 3).len() + run.moments(1_000, u32::MAX).len(), 0);
    run.seek(u32::MAX);
    run.seek_line(usize::MAX);
    assert_eq!(run.position(), 2);
}

/// Tries lessons and first stories with each rule whose removal violates an invariant in them. Every eighth
/// scenario is sampled, except in a full campaign.
#[test]
#[ignore = "slow"]
fn a_user_action_keeps_its_time_when_a_rule_is_switched_back_on() {
    let crash = |run: &dyn Run| run.text().lines().any(|line| line.ends_with("crash n2"));
    let mut tried = 0;
    let every = if tests::is_campaign() { 1 } else { 8 };
    for case in ["www/lessons", "www/content/starts"].into_iter().flat_map(cases).step_by(every) {
        let rules = case.open().run.spec().rules;
        for rule in rules.iter().filter(|rule| !rule.promise.is_empty()) {
            let mut run = case.open().run;
            let end = run.ahead_to_script_end();
            run.seek(end);
            if run.switch_rule(rule.key, false).is_err() || run.violations().is_empty() {
                continue;
            }
            let end = run.ahead_to_script_end();
            run.seek(end);
            let at = Time(run.at().0 + 1_000_000);
            run.seek_time(at);
            if run.act("crash n2").is_err() {
                continue;
            }
            tried += 1;
            run.switch_rule(rule.key, true).expect("the rule exists");
            assert!(crash(run.as_ref()));
            let name = format!("{}, {}:\n{}", case.name, rule.key, run.text());
            let again = PROTOCOLS.open_text(&run.text()).unwrap_or_else(|error| panic!("{error}\n{name}"));
            let mut again = again.run;
            again.ahead_to_script_end();
            let acts = again.window(0, at.0 + 1, 100, playground::Scale::Time).actions;
            let crashed = acts.iter().rfind(|act| act.text == "crash n2").expect("the crash was kept");
            assert_eq!(Time(crashed.at), at, "{name}");
        }
    }
    assert!(tried > 20 / every, "{tried}");
}
