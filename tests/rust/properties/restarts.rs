//! A restarted server reuses its earlier state instead of reapplying its whole log. These tests check that
//! the optimisation saves work and doesn't change behaviour.

use paxos::multi::MultiPaxos;
use protocol::{Fact, Firing, Index, NodeId, Observer, Protocol};
use protocols::{AnyNode, PROTOCOLS};
use raft::Raft;
use scenario::{Line, parse};
use sim::{Sim, Watch};
use zab::Zab;

/// Returns a scenario that restarts the same follower after each command. With `leader_too`, the leader
/// occasionally restarts instead, which makes clients retry.
fn story(protocol: &str, commands: u32, leader_too: bool, setting: &str) -> String {
    let mut text = format!("consensus 1\nprotocol {protocol}\nclients 1\n{setting}\nrun 2s\n");
    for number in 1..=commands {
        let who = if leader_too && number % 16 == 0 { "leader" } else { "follower.1" };
        text +=
            &format!("submit c1 set x={number}\nrun 10ms\ncrash {who}\nrestart last-crashed\nrun 400ms\n");
    }
    text
}

/// Switching off a rule disables the optimisation, so a run without an irrelevant rule serves as the
/// reference.
#[test]
fn reusing_state_does_not_change_the_run() {
    for (protocol, rule) in [
        ("raft", "snapshot-keeps-sessions"),
        ("multi-paxos", "snapshot-keeps-sessions"),
        ("zab", "sync-asks-the-leader"),
    ] {
        let trace = |setting: &str| {
            let text = story(protocol, 150, true, setting);
            let mut run = PROTOCOLS.open_text(&text).unwrap_or_else(|error| panic!("{error}")).run;
            let end = run.ahead_to_script_end();
            run.seek(end);
            let spoke: Vec<_> =
                run.rules().into_iter().map(|rule| (rule.key, rule.held, rule.refused)).collect();

            // The captions may differ, because they omit general statements when a rule is off.
            let moments: Vec<_> = run
                .moments(end - 2_000, end)
                .into_iter()
                .map(|moment| (moment.position, moment.at, moment.grade))
                .collect();
            (run.fingerprint(end), moments, spoke, run.violations(), run.frame().checks)
        };
        assert_eq!(trace(""), trace(&format!("without {rule}\n")), "{protocol}");
    }
}

/// Counts the entries that servers apply.
struct Applied(usize);

impl Observer for Applied {
    const RULES: bool = false;
    const FACTS: bool = true;
    fn rule(&mut self, _: NodeId, _: Firing) {}
    fn fact(&mut self, _: NodeId, fact: Fact) {
        self.0 += usize::from(matches!(fact, Fact::Applied { .. }));
    }
    fn knows(&mut self, _: NodeId, _: Index) -> bool {
        true
    }
}

impl<P: Protocol> Watch<P> for Applied {}

fn applied<P: Protocol>(commands: u32) -> usize {
    let text = story(P::SPEC.key, commands, false, "");
    let scenario = parse(&text, &PROTOCOLS).unwrap_or_else(|error| panic!("{error}"));
    let mut sim = Sim::<AnyNode>::with_spec(P::SPEC, scenario.config);
    let mut applied = Applied(0);
    sim.step(&mut applied);
    for line in scenario.lines {
        match line {
            Line::Act { action, .. } => _ = sim.act(&action, &mut applied),
            Line::Run(span) => {
                let until = sim.now() + span;
                while sim.step_until(until, &mut applied) {}
                sim.advance(until);
            }
            _ => {}
        }
    }
    applied.0
}

#[test]
fn applied_entries_grow_linearly_with_the_number_of_commands() {
    fn is_in_proportion<P: Protocol>() {
        let [once, twice] = [200, 400].map(applied::<P>);
        assert!(once >= 600 && twice < 3 * once, "{}: {once}, {twice}", P::SPEC.key);
    }
    is_in_proportion::<Raft>();
    is_in_proportion::<MultiPaxos>();
    is_in_proportion::<Zab>();
}
