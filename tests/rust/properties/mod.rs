//! Property tests on random runs of every protocol. With all rules on, every invariant holds, and a run is
//! the same however the user navigates through it.
//!
//! The same cases are tried every time by default. `PROPTEST_CASES=1000 cargo test --test rust properties` sets
//! the number of cases and uses a new random seed.

mod any_calls;
mod duplicates;
mod restarts;
mod unwatched;

use playground::{Run, Time};
use proptest::prelude::*;
use proptest::sample::Index;
use proptest::test_runner::{RngSeed, TestRunner};
use protocols::PROTOCOLS;
use std::cell::RefCell;
use std::fmt::Write;
use tests::stories::{Story, action, stories};
use tests::violations_by_servers;

/// One millisecond, in microseconds.
const MILLISECOND: u64 = 1_000;

fn cases(few: u32) -> ProptestConfig {
    let many = std::env::var("PROPTEST_CASES").ok().and_then(|cases| cases.parse().ok());
    ProptestConfig {
        cases: many.map_or(few, |many: u32| many.max(few)),
        rng_seed: if many.is_some() { RngSeed::Random } else { RngSeed::Fixed(20) },
        failure_persistence: None,
        max_shrink_iters: 400,
        ..ProptestConfig::default()
    }
}

fn open(text: &str) -> Box<dyn Run> {
    if std::env::var_os("SHOW").is_some() {
        eprintln!("-----\n{text}");
    }
    PROTOCOLS.open_text(text).unwrap_or_else(|error| panic!("{error}\n{text}")).run
}

/// Picks a position in `1..=most`.
fn one_of(place: &Index, most: u32) -> u32 {
    u32::try_from(place.index(most as usize)).expect("the index fits in u32") + 1
}

/// The fingerprints after each event up to the end of the script.
fn fingerprints(run: &mut dyn Run) -> Vec<u64> {
    let end = run.ahead_to_script_end();
    (1..=end).map(|position| run.fingerprint(position)).collect()
}

/// A user's action on a run.
#[derive(Clone, Debug)]
enum Move {
    Run(u64),
    Step,
    StepBack,
    Seek(Index),
    Moment(bool),
    /// A verb, and one of the messages in flight.
    Message(&'static str, Index),
    Act(String),
}

fn moves(protocol: &'static str, servers: u8) -> impl Strategy<Value = Move> {
    let verbs = vec!["deliver", "deliver", "deliver", "drop", "duplicate", "delay"];
    prop_oneof![
        2 => (1u64..300).prop_map(Move::Run),
        1 => Just(Move::Step),
        1 => Just(Move::StepBack),
        1 => any::<Index>().prop_map(Move::Seek),
        1 => any::<bool>().prop_map(Move::Moment),
        6 => (proptest::sample::select(verbs), any::<Index>()).prop_map(|(verb, which)| Move::Message(verb, which)),
        4 => action(protocol, servers).prop_map(Move::Act),
    ]
}

/// Returns everything that a user could see or save of the run.
fn visible_state(run: &mut dyn Run) -> String {
    let mut text = String::new();
    // Writing into a String cannot fail.
    let _ = write!(text, "{:?}\n{}\n{:?}\n{:?}", run.frame(), run.text(), run.branches(), run.at());
    text
}

fn act(run: &mut dyn Run, line: &str) -> Result<(), TestCaseError> {
    let before = visible_state(run);
    if let Err(error) = run.act(line) {
        prop_assert!(!error.is_empty());
        prop_assert_eq!(before, visible_state(run), "a rejected action changed the run: {}", line);
    }
    Ok(())
}

fn make(run: &mut dyn Run, chosen: &Move) -> Result<(), TestCaseError> {
    match chosen {
        Move::Run(span) => {
            run.run(Time(run.at().0 + span * MILLISECOND));
        }
        Move::Step => {
            run.step();
        }
        Move::StepBack => {
            run.step_back();
        }
        Move::Seek(where_to) => run.seek(one_of(where_to, run.position() + 20)),
        Move::Moment(forward) => {
            run.to_moment(*forward, false);
        }
        Move::Message(verb, which) => {
            let messages = run.frame().messages;
            if messages.is_empty() {
                return Ok(());
            }
            let line = match run.message_line(verb, messages[which.index(messages.len())].id) {
                Ok(line) => line,
                Err(error) => return Err(TestCaseError::fail(error)),
            };
            act(run, &if *verb == "delay" { line + " by 30ms" } else { line })?;
        }
        Move::Act(line) => act(run, line)?,
    }
    Ok(())
}

/// Generates a story and a sequence of user actions in it.
fn stories_with_moves(most: usize) -> impl Strategy<Value = (Story, Vec<Move>)> {
    stories(12).prop_flat_map(move |story| {
        let moves = proptest::collection::vec(moves(story.protocol, story.servers), 1..most);
        (Just(story), moves)
    })
}

/// Returns the rules that applied in a run, whether they allowed or refused something.
fn applied_rules(run: &mut dyn Run) -> Vec<&'static str> {
    let end = run.ahead_to_script_end();
    run.seek(end);
    run.rules().iter().filter(|rule| rule.held + rule.refused > 0).map(|rule| rule.key).collect()
}

/// Rules that random runs rarely or never reach, so only the schedules in `tests/data/counterexamples` exercise
/// them. Random runs never tear a write in a crash, because that needs a manually synced disk. Two rules also
/// depend on options that these runs don't set.
const RARE: [&str; 11] = [
    "look-back-before-standing",
    "whole-promise-quorum",
    "compare-term-first",
    "confirmations-of-this-term-only",
    "delete-all-that-follows",
    "fill-holes",
    "truncate-what-the-leader-lacks",
    "drop-torn-entries",
    "drop-torn-proposals",
    "drop-torn-transactions",
    "learners-do-not-count",
];

#[test]
#[ignore = "slow"]
fn random_runs_exercise_the_rules_and_violate_no_invariant() {
    let rules = PROTOCOLS.specs().into_iter().flat_map(|spec| spec.rules);
    let all = rules.filter(|rule| !rule.is_extra()).map(|rule| rule.key);
    let silent: RefCell<Vec<_>> = RefCell::new(all.filter(|key| !RARE.contains(key)).collect());
    let config = cases(1_500);
    let has_fixed_seed = config.rng_seed != RngSeed::Random;
    let played = TestRunner::new(config).run(&stories(60), |story| {
        let mut run = open(&story.text);
        let spoke = applied_rules(run.as_mut());
        silent.borrow_mut().retain(|key| !spoke.contains(key));
        prop_assert_eq!(violations_by_servers(run.as_ref()), vec![], "{}", story.text);
        prop_assert_eq!(run.failures(), vec![], "{}", story.text);
        Ok(())
    });
    played.unwrap_or_else(|error| panic!("{error}"));
    // A campaign's seed may miss a rule by chance.
    if has_fixed_seed {
        assert_eq!(silent.into_inner(), [""; 0], "no random run exercised these rules");
    }
}

proptest! {
    #![proptest_config(cases(300))]

    #[test]
    fn replaying_a_run_produces_the_same_events(story in stories(30)) {
        let mut one = open(&story.text);
        let mut other = open(&story.text);
        prop_assert_eq!(fingerprints(one.as_mut()), fingerprints(other.as_mut()), "{}", story.text);
        prop_assert_eq!(one.lines(0, u32::MAX), other.lines(0, u32::MAX), "{}", story.text);
    }

    #[test]
    fn a_position_looks_the_same_however_it_is_reached(story in stories(20), places in proptest::collection::vec(any::<Index>(), 8)) {
        let mut forward = open(&story.text);
        let mut jumping = open(&story.text);
        let end = jumping.ahead_to_script_end();
        let mut positions: Vec<u32> = places.iter().map(|place| one_of(place, end)).collect();
        jumping.seek(end);
        let from_elsewhere: Vec<String> =
            positions.iter().map(|position| { jumping.seek(*position); format!("{:?}", jumping.frame()) }).collect();
        let mut by_position: Vec<(u32, String)> = positions.iter().copied().zip(from_elsewhere).collect();
        by_position.sort_by_key(|(position, _)| *position);
        positions.sort_unstable();
        for (position, wanted) in by_position {
            while forward.position() < position {
                prop_assert!(forward.step());
            }
            forward.seek(position);
            prop_assert_eq!(format!("{:?}", forward.frame()), wanted, "at {} of {}", position, story.text);
        }
        prop_assert_eq!(fingerprints(forward.as_mut()), fingerprints(jumping.as_mut()));
    }

    #[test]
    fn steps_forward_undo_steps_back(story in stories(20), place: Index, steps in 1u32..20) {
        let mut run = open(&story.text);
        let end = run.ahead_to_script_end();
        run.seek(one_of(&place, end));
        let before = format!("{:?}", run.frame());
        let back = (0..steps).take_while(|_| run.step_back()).count();
        (0..back).for_each(|_| { run.step(); });
        prop_assert_eq!(before, format!("{:?}", run.frame()), "{}", story.text);
    }

    #[test]
    fn seeking_to_a_time_matches_running_to_it(story in stories(20), at in 0u64..3_000) {
        let at = Time(at * MILLISECOND);
        let mut sought = open(&story.text);
        let mut played = open(&story.text);
        sought.seek_time(at);
        played.run(at);
        prop_assert_eq!(sought.position(), played.position(), "{}", story.text);
        prop_assert_eq!(format!("{:?}", sought.frame()), format!("{:?}", played.frame()), "{}", story.text);
    }

    #[test]
    fn user_actions_replay_identically_from_text_and_from_a_link((story, moves) in stories_with_moves(12)) {
        let mut run = open(&story.text);
        for chosen in &moves {
            make(run.as_mut(), chosen)?;
        }
        let text = run.text();
        let mut again = open(&text);
        prop_assert_eq!(again.text(), text.clone(), "text round trip");
        prop_assert_eq!(fingerprints(run.as_mut()), fingerprints(again.as_mut()), "{:?} gave {}", moves, text);
        let mut linked = PROTOCOLS.open_link(&run.link(false).map_err(TestCaseError::fail)?).map_err(TestCaseError::fail)?;
        prop_assert_eq!(linked.differs, None, "{}", text);
        prop_assert_eq!(linked.run.text(), text);
        prop_assert_eq!(run.link(false), linked.run.link(false));
    }

    #[test]
    fn a_link_to_a_moment_opens_there((story, moves) in stories_with_moves(8)) {
        let mut run = open(&story.text);
        for chosen in &moves {
            make(run.as_mut(), chosen)?;
        }
        let link = run.link(true).map_err(TestCaseError::fail)?;
        let there = PROTOCOLS.open_link(&link).map_err(TestCaseError::fail)?;
        prop_assert_eq!((there.run.at(), there.run.position()), (run.at(), run.position()), "{}", run.text());
    }

    #[test]
    fn an_abandoned_branch_can_be_restored(story in stories(20), place: Index, (verb, which) in (Just("deliver"), any::<Index>())) {
        let mut run = open(&story.text);
        let end = run.ahead_to_script_end();
        let before = (run.text(), fingerprints(run.as_mut()));
        run.seek(one_of(&place, end));
        make(run.as_mut(), &Move::Message(verb, which))?;
        let after = (run.text(), fingerprints(run.as_mut()));
        if run.branches().len() > 1 {
            run.switch_branch(0).map_err(TestCaseError::fail)?;
            prop_assert_eq!((run.text(), fingerprints(run.as_mut())), before, "{}", story.text);
            run.switch_branch(0).map_err(TestCaseError::fail)?;
            prop_assert_eq!((run.text(), fingerprints(run.as_mut())), after, "{}", story.text);
        }
    }
}
