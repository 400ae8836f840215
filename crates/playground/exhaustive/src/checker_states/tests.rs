//! Compares reused checks with real ones.

use super::CheckerStates;
use crate::bounds::Bounds;
use crate::search::boot;
use crate::steps::{Kind, Steps};
use check::Checker;
use paxos::Paxos;
use paxos::multi::MultiPaxos;
use protocol::{Names, NodeId, Protocol, RuleSet};
use raft::Raft;
use rand_core::Rng as _;
use rand_pcg::Lcg64Xsh32;
use sim::Config;
use std::iter::zip;

const WALKS: u64 = 100;
const MOVES: usize = 40;

/// Really checks a step, and asserts that each of its events only changes records that it reports as used.
fn check_step<P: Protocol>(checker: &Checker, step: u32, steps: &Steps<P>) -> Checker {
    let hashes = |checker: &Checker, names: &Names| checker.record_hashes(names).collect::<Vec<_>>();
    let mut checker = checker.clone();
    let (node, events) = steps.events(step);

    for event in events.chunks(1) {
        let before = hashes(&checker, &steps.names[0]);
        let used = checker.observe(node, event);
        for (server, (old, new)) in zip((1..).map(NodeId), zip(before, hashes(&checker, &steps.names[0]))) {
            assert!(old == new || used.has(server), "{event:?} changed the record of {server} unnoticed");
        }
    }
    checker
}

/// Takes random walks with a real checker, and compares it with the search's checker states after every move
/// that is possible on the way. The walks share their checker states, so that later ones reuse checks.
fn assert_reused_checks_are_right<P: Protocol>(without: &str) {
    let off = RuleSet::of(&[P::SPEC.rule_named(without).expect("a rule of the protocol")]);
    let config = Config { off, clients: 2, ..Config::of(P::SPEC) };
    let mut steps = Steps::<P>::new(config.setup(), &Bounds::default());
    let (first, first_checker) = boot(&config, &mut steps);
    let mut states = CheckerStates::new(&steps.names, config.servers, first_checker.clone());
    let (mut moves, mut violations) = (Vec::new(), 0);

    for walk in 0..WALKS {
        let mut random = Lcg64Xsh32::new(7, walk);
        let (mut here, mut checker) = (first.clone(), first_checker.clone());
        for _ in 0..MOVES {
            let mut choices = Vec::new();
            steps.moves(&here.servers, here.envelopes.iter().copied(), here.used, &mut moves);
            for (slot, input) in moves.iter().copied() {
                let step = steps.number(here.servers[slot], input);
                if matches!(steps.step(step).kind, Kind::Idle | Kind::Beyond) {
                    continue;
                }

                let real = check_step(&checker, step, &steps);
                let state = states.after(here.checker_state, step, &steps);
                let (is_broken, hashes) = (!real.violations().is_empty(), states.hashes_of(&real));
                assert_eq!(states.hashes(state), hashes.totals, "walk {walk} without {without}");
                assert_eq!(
                    (states.has_violation(state), states.states[state as usize].settled, states.parts(state)),
                    (is_broken, real.settled(), &*hashes.parts),
                    "walk {walk} without {without}: {:?}",
                    steps.events(step)
                );

                violations += usize::from(is_broken);
                if !is_broken && steps.step(step).kind != Kind::Repeatable {
                    choices.push((slot, input, step, state, real));
                }
            }
            if choices.is_empty() {
                break;
            }

            let (slot, input, step, state, real) =
                choices.swap_remove(random.next_u32() as usize % choices.len());
            (here.checker_state, here.used, checker) = (state, here.used.with(input), real);
            here.servers[slot] = steps.step(step).server;
            steps.sent(steps.step(step)).iter().for_each(|envelope| here.put(*envelope));
        }
    }

    assert!(violations > 0, "no walk reaches a violation without {without}");
}

/// With each of these rules off, the same step is safe or not depending on other servers' records. So if a check
/// could read those unnoticed, the search would reuse a safe result where the real one is a violation.
#[test]
fn a_reused_check_has_the_same_result_as_a_real_one() {
    assert_reused_checks_are_right::<Raft>("keep-what-matches");
    assert_reused_checks_are_right::<Raft>("count-what-was-sent");
    assert_reused_checks_are_right::<Paxos>("promises-before-accept");
    assert_reused_checks_are_right::<MultiPaxos>("promises-before-accept");
}
