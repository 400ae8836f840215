//! Tests liveness: once the faults stop, every member catches up and a new write commits. That must also
//! work while a minority stays down, or a dead follower could block a live one unnoticed.
//!
//! The protocols' own limits, which the calm has to work around, are listed in `docs/limits.md`.

pub(crate) mod faults;

use crate::feed::{headline, open, played};
use crate::random::Random;
use faults::{Storm, storm};
use playground::frame::NodeFrame;
use playground::{Run, Time};
use protocol::{OptionInfo, OptionKind, ProtocolSpec};
use protocols::PROTOCOLS;
use std::ops::Range;

const SECOND: u64 = 1_000_000;
/// How long a calm cluster may take to reach a goal, in seconds. Most need one or two.
const DEADLINE: u64 = 30;

/// The seeds to try. A campaign tries many more, starting from its own.
fn seeds() -> Range<u64> {
    let number = |name| std::env::var(name).ok().and_then(|value| value.parse::<u64>().ok());
    let first = number("CAMPAIGN_SEED").unwrap_or(0);
    first..first + number("PROPTEST_CASES").map_or(60, |cases| 10 * cases)
}

/// Plays the faults, and then ends all of them.
fn after_faults_end(storm: &Storm) -> Box<dyn Run> {
    after_faults_end_without(storm, &[])
}

/// Plays the faults, and then ends all of them, except that the `dead` servers crash or stay down.
fn after_faults_end_without(Storm { text, servers, .. }: &Storm, dead: &[String]) -> Box<dyn Run> {
    let repair = |name: String| {
        let action = if dead.contains(&name) { "crash" } else { "restart" };
        format!("try disk {name} sync\ntry {action} {name}\n")
    };
    let repairs: String = (1..=*servers).map(|n| repair(format!("n{n}"))).collect();
    let mut run = open(&format!("{text}try heal\nnetwork all latency 20ms..40ms\n{repairs}run 1s\n"));

    let end = run.ahead_to_script_end();
    run.seek(end);
    run
}

/// Returns true if a new write reaches every member in time, and they all end up in the same state.
fn recovers(spec: &ProtocolSpec, run: &mut dyn Run) -> bool {
    recovers_without(spec, run, &[])
}

/// Like [`recovers`], but ignores the `dead` servers and leaves them down.
fn recovers_without(spec: &ProtocolSpec, run: &mut dyn Run, dead: &[String]) -> bool {
    let has_write =
        |node: &NodeFrame| if spec.has_leader { node.state.contains("a=new") } else { node.applied > 0 };
    let lacks_no_op =
        spec.option_named("no-op").is_some_and(|index| run.scenario().config.options[index] == 0);

    for _ in 0..DEADLINE {
        let frame = run.frame();
        let live = frame.nodes.iter().filter(|node| !dead.contains(&node.name));
        let (members, removed): (Vec<_>, Vec<_>) = live.partition(|node| node.membership != Some("outside"));
        let agrees =
            |node: &&NodeFrame| (node.applied, &node.state) == (members[0].applied, &members[0].state);
        if members.iter().all(|node| node.up && has_write(node) && agrees(node)) {
            return true;
        }

        let mut lines = repairs(run, &members, &removed);
        // A client may give up. In Paxos, a server that missed the decision only learns it by proposing, and
        // so does a Raft leader that doesn't start its term with a no-op.
        let client = frame.clients.last().expect("a storm has clients");
        let must_propose = |node: &NodeFrame| !spec.has_leader || node.kind == "leading" && lacks_no_op;
        let is_unwritten = !members.iter().any(|node| has_write(node));
        if client.ops.iter().all(|op| op.outcome != "pending")
            && let Some(lacking) =
                members.iter().find(|node| !has_write(node) && (is_unwritten || must_propose(node)))
        {
            lines.push(format!("submit {} -> {} set a=new", client.name, lacking.name));
        }

        lines.iter().for_each(|line| run.act(line).expect("the action is possible"));
        run.run(Time(run.at().0 + SECOND));
    }
    false
}

/// Returns what an operator would do about the protocols' own limits.
fn repairs(run: &dyn Run, members: &[&NodeFrame], removed: &[&NodeFrame]) -> Vec<String> {
    let fact = |node: &NodeFrame, key: &str| {
        let facts = run.inside(&node.name).ok()?.facts;
        facts.into_iter().find(|inside| inside.fact.key == key).map(|inside| inside.fact.value)
    };

    // A leader stops sending to a server as soon as it appends the removal, so the server can disrupt the
    // cluster before that entry is committed.
    let leader = members.iter().find(|node| node.up && node.kind == "leading");
    let configuration = leader.and_then(|leader| fact(leader, "members"));
    let (staying, leaving): (Vec<&NodeFrame>, Vec<&NodeFrame>) = members.iter().partition(|node| {
        node.kind == "leading" || configuration.as_ref().is_none_or(|names| names.contains(&node.name))
    });
    let restarts = staying.iter().filter(|node| !node.up).map(|node| format!("restart {}", node.name));
    let shutdowns =
        removed.iter().chain(&leaving).filter(|node| node.up).map(|node| format!("crash {}", node.name));

    // A ZAB server can't join a leader whose epoch is below one that it has accepted.
    let accepted_epoch = |node: &&NodeFrame| fact(node, "accepted_epoch")?.parse::<u64>().ok();
    let highest = members.iter().filter_map(accepted_epoch).max();
    let outdated =
        members.iter().filter(|node| node.up && node.kind == "leading" && accepted_epoch(node) < highest);

    restarts.chain(shutdowns).chain(outdated.map(|leader| format!("crash {}", leader.name))).collect()
}

/// Restarts the `dead` servers, and crashes the first of them again while it's catching up. The leader only has a
/// transfer to get stuck on if the follower has answered before it dies.
fn interrupt_catching_up(run: &mut dyn Run, dead: &[String]) {
    // A snapshot makes catching up take several round trips. It's refused if there is nothing to compact.
    let _ = run.act("snapshot leader");
    for name in dead {
        run.act(&format!("restart {name}")).expect("the server is down");
    }

    run.run(Time(run.at().0 + SECOND / 6));
    run.act(&format!("crash {}", dead[0])).expect("the server is up");
}

/// Ends a storm with its first `down` servers still down, and brings them back in stages. If the cluster gets
/// stuck, returns the stage and the headline.
fn check_recovery(spec: &ProtocolSpec, storm: &Storm, down: u64) -> Result<(), String> {
    let dead: Vec<String> = (1..=down).map(|n| format!("n{n}")).collect();
    let check = |run: &mut dyn Run, dead: &[String], stage: &str| {
        if recovers_without(spec, run, dead) { Ok(()) } else { Err(format!("{stage}: {}", headline(run))) }
    };

    let mut run = after_faults_end_without(storm, &dead);
    if !dead.is_empty() {
        check(run.as_mut(), &dead, "with only a quorum")?;
        interrupt_catching_up(run.as_mut(), &dead);
        check(run.as_mut(), &dead[..1], "after n1 crashed again")?;
    }
    check(run.as_mut(), &[], "with every server")
}

#[test]
fn every_cluster_recovers_once_the_faults_stop() {
    let mut stuck = Vec::new();
    for spec in PROTOCOLS.specs() {
        for seed in seeds() {
            // The stages take about twice as long, so only one seed in four goes through them.
            let storm = storm(spec, seed, "");
            let down = if seed % 4 == 1 { storm.spare } else { 0 };
            if let Err(problem) = check_recovery(spec, &storm, down) {
                stuck.push(format!("{}, seed {seed}, {problem}", spec.key));
            }
        }
    }
    assert!(stuck.is_empty(), "{}", stuck.join("\n"));
}

#[test]
fn no_set_of_disabled_rules_causes_a_panic_or_endless_messages() {
    let mut random = Random(1);
    for spec in PROTOCOLS.specs() {
        for seed in 0..20 {
            let share = 2 + random.below(9);
            let rules = spec.rules.iter().filter(|rule| !rule.is_extra() && random.below(share) == 0);
            let off: String = rules.map(|rule| format!("without {}\n", rule.key)).collect();

            let mut run = after_faults_end(&storm(spec, seed, &off));
            run.run(Time(run.at().0 + 5 * SECOND));
            assert!(!run.frame().ended, "endless messages\n{}", run.text());
        }
    }
}

/// n3 needs a snapshot of four chunks from n1, and has asked for it.
const NEEDS_SNAPSHOT: &str = "hold timers\nfire n1 election\ndeliver all\npartition n1 n2 | n3
    submit c1 -> n1 set a=1\ndeliver all\nfire n1 heartbeat\ndeliver all
    submit c1 -> n1 set b=2\ndeliver all\nfire n1 heartbeat\ndeliver all\nsnapshot n2
    submit c1 -> n1 set c=3\ndeliver all\nsnapshot n1
    heal\nfire n1 heartbeat\ndeliver AppendEntries n1->n3\ndeliver AppendEntriesReply n3->n1";

/// Plays a script in which n3 catches up now, but didn't in engine 6. Returns the headline of the old run.
fn stuck_in_engine_6(settings: &str, script: &str) -> String {
    let mut fixed = played(settings, &format!("{script}\nrun 6s\nexpect n3.kv[a] == 1"));
    assert!(!headline(fixed.as_mut()).contains("catching up"));

    let old = format!("{settings}\nengine 6");
    headline(played(&old, &format!("{script}\nrun 6s\nexpect n3.kv[a] == none")).as_mut())
}

#[test]
fn a_snapshot_transfer_goes_back_to_the_offset_that_the_follower_asks_for() {
    let script = format!(
        "{NEEDS_SNAPSHOT}\nduplicate InstallSnapshot n1->n3
         deliver InstallSnapshot n1->n3\ndeliver InstallSnapshotReply n3->n1
         deliver InstallSnapshot n1->n3 #2\ndeliver InstallSnapshotReply n3->n1
         crash n3\nrestart n3\ndeliver InstallSnapshot n1->n3\ndeliver all\nrelease timers"
    );
    assert_eq!(
        stuck_in_engine_6("raft\noption snapshot-chunk 1", &script),
        "n3 isn't catching up. n3 is connected to the leader, n1, but it's behind and has made no progress for at \
         least 2 s. n3 restarted."
    );
}

#[test]
fn a_new_leaders_snapshot_replaces_part_of_a_longer_one() {
    let script = format!(
        "{NEEDS_SNAPSHOT}\ndeliver InstallSnapshot n1->n3\ncrash n1\ndeliver all\nfire n2 election\ndeliver all
         restart n1\nrelease timers"
    );
    assert!(stuck_in_engine_6("raft\noption snapshot-chunk 1", &script).starts_with("n3 isn't catching up."));
}

#[test]
fn the_oracle_names_the_current_leader_to_a_restarted_server() {
    let script = "crash n3\nuntil leader == n2 and n1.phase == broadcast within 3s
        submit c1 -> n2 set a=1\nuntil c1.last == ok within 1s\nrestart n3";
    assert!(stuck_in_engine_6("zab\noption election oracle", script).starts_with("n3 isn't catching up."));
}

#[test]
fn a_server_joins_a_leader_whose_followers_elected_it_in_different_rounds() {
    let spec = PROTOCOLS.spec("zab").expect("a registered protocol");
    let recovers_with = |settings| {
        [37, 174, 188, 331]
            .iter()
            .all(|seed| recovers(spec, after_faults_end(&storm(spec, *seed, settings)).as_mut()))
    };
    assert!(recovers_with("") && !recovers_with("engine 6\n"));
}

/// A storm that is stored as text, so that a new option can't change it.
const LEARNER_WITHOUT_LEADER: &str = include_str!("recovery/a-learner-loses-its-leader.scenario");

#[test]
fn a_learner_stops_ignoring_candidates_once_its_leader_is_gone() {
    let spec = PROTOCOLS.spec("raft").expect("a registered protocol");
    let recovers_with = |settings: &str| {
        let text = LEARNER_WITHOUT_LEADER.replace("protocol raft\n", &format!("protocol raft\n{settings}"));
        recovers(spec, after_faults_end(&Storm { text, servers: 4, spare: 0 }).as_mut())
    };
    assert!(recovers_with("") && !recovers_with("engine 6\n"));
}

#[test]
fn a_long_snapshot_transfer_is_not_called_stuck() {
    let script = format!("{NEEDS_SNAPSHOT}\nnetwork n1 <-> n3 latency 600ms\nrelease timers n1");
    let mut run =
        played("raft\noption snapshot-chunk 1", &format!("{script}\nrun 3s\nexpect n3.kv[a] == none"));
    assert!(!headline(run.as_mut()).contains("catching up"));
}

#[test]
fn undrawn_options_change_no_storm() {
    let spec = PROTOCOLS.spec("raft").expect("a registered protocol");
    let option = |key, kind| OptionInfo { key, words: "", source: "", kind, default: 0 };
    let added = [
        option("flag", OptionKind::Flag),
        option("number", OptionKind::Number { least: 0, most: 12, none: None }),
        option("choice", OptionKind::Choice(&["first", "second"])),
    ];
    let extended = ProtocolSpec {
        options: [spec.options, &added].concat().leak(),
        undrawn: [spec.undrawn, &[("flag", 1), ("number", 1), ("choice", 1)]].concat().leak(),
        ..*spec
    };

    for seed in 0..10 {
        assert_eq!(storm(&extended, seed, "").text, storm(spec, seed, "").text);
    }
}
