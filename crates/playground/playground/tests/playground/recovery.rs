//! Tests recovery from random faults. Once the faults stop, all servers must converge on the same state. No
//! combination of disabled rules may cause a panic or an endless stream of messages.

use crate::random::Random;
use playground::Run;
use protocols::PROTOCOLS;
use std::fmt::Write as _;

/// Plays a run with lost, duplicated and reordered messages, crashes and cut links. Then it stops the faults
/// and sends each server a request.
fn play(protocol: &str, seed: u64, off: &str) -> Box<dyn Run> {
    let mut random = Random(seed);
    let servers = 3 + 2 * random.below(2);
    let mut text = format!(
        "consensus 1\nprotocol {protocol}\n{off}servers {servers}\nclients {servers}\nseed {seed}\n\
         network loss 10% duplicate 10% reorder 10%\ndisk 0ms..20ms\n\n"
    );
    for _ in 0..40 {
        let one = 1 + random.below(servers);
        let other = 1 + random.below(servers);
        let action = match random.below(9) {
            0..3 => format!("submit c{one} -> n{one} incr n"),
            3 | 4 => format!("crash n{one}"),
            5 => "restart last-crashed".to_owned(),
            6 if one != other => format!("cut n{one} <-> n{other}"),
            7 => "heal".to_owned(),
            _ => format!("snapshot n{one}"),
        };
        // Writing into a String cannot fail.
        let _ = writeln!(text, "run {}ms\ntry {action}", random.below(250));
    }
    text += "try heal\nnetwork all latency 20ms..40ms\n";
    (1..=servers).for_each(|n| text += &format!("try restart n{n}\n"));
    text += "run 5s\n";
    (1..=servers).for_each(|n| text += &format!("submit c{n} -> n{n} incr n\nrun 2s\n"));
    let mut run = PROTOCOLS.open_text(&text).unwrap_or_else(|error| panic!("{error}\n{text}")).run;
    let end = run.ahead_to_script_end();
    assert!(end < 1_000_000, "endless messages\n{text}");
    run.seek(end);
    run
}

#[test]
fn all_servers_converge_once_the_faults_stop() {
    for protocol in PROTOCOLS.specs() {
        for seed in 0..50 {
            let run = play(protocol.key, seed, "");
            let nodes = run.frame().nodes;
            let first = (nodes[0].applied, &nodes[0].state);
            assert!(first.0 > 0, "{}, seed {seed}\n{}", protocol.key, run.text());
            let is_same = nodes.iter().all(|node| (node.applied, &node.state) == first);
            assert!(is_same, "{}, seed {seed}\n{}", protocol.key, run.text());
        }
    }
}

#[test]
fn no_set_of_disabled_rules_causes_a_panic_or_endless_messages() {
    let mut random = Random(1);
    for protocol in PROTOCOLS.specs() {
        for seed in 0..20 {
            let share = 2 + random.below(9);
            let rules = protocol.rules.iter().filter(|rule| !rule.is_extra() && random.below(share) == 0);
            play(
                protocol.key,
                seed,
                &rules.map(|rule| format!("without {}\n", rule.key)).collect::<String>(),
            );
        }
    }
}
