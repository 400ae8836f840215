//! Generates runs with random options and random faults, all within the protocol's failure model.

use crate::random::Random;
use protocol::{OptionInfo, OptionKind, ProtocolSpec};
use std::fmt::Write as _;

const ACTIONS: usize = 50;

/// A generated scenario.
pub(crate) struct Storm {
    pub(crate) text: String,
    pub(crate) servers: u64,
}

/// The faults that are only within the failure model in some runs.
#[derive(Clone, Copy, PartialEq)]
enum Extra {
    None,
    Membership,
    /// Only n1's disk is ever corrupted, so every committed entry has an intact copy.
    Corruption,
}

/// Returns a run with one client per server, and a last one that stays idle. `settings` are added to its header.
pub(crate) fn storm(spec: &ProtocolSpec, seed: u64, settings: &str) -> Storm {
    let mut random = Random(seed);
    let servers = 3 + random.below(3);
    let quorums = flexible_quorums(spec, servers, &mut random);
    let options: String = spec.options.iter().filter_map(|option| option_line(option, &mut random)).collect();
    let extra = match random.below(3) {
        0 if spec.no_members.is_empty() => Extra::Membership,
        1 if spec.no_damage.is_empty() && quorums.is_empty() => Extra::Corruption,
        _ => Extra::None,
    };

    let mut text = format!(
        "consensus 1\nprotocol {}\n{settings}{options}{quorums}servers {servers}\nclients {}\nseed {seed}\n\
         network loss 5% duplicate 20% reorder 20%\ndisk 0ms..20ms\n\nrun 700ms\n",
        spec.key,
        servers + 1
    );
    for _ in 0..ACTIONS {
        let action = action(servers, extra, &mut random);
        // Writing into a String cannot fail.
        let _ = writeln!(text, "run {}ms\ntry {action}", random.below(250));
    }
    Storm { text, servers }
}

/// Picks an option's value. Timeouts keep their defaults, which suit the calm network.
fn option_line(option: &OptionInfo, random: &mut Random) -> Option<String> {
    let values = match option.kind {
        _ if option.key.ends_with("-quorum") && matches!(option.kind, OptionKind::Number { .. }) => {
            return None;
        }
        OptionKind::Span { .. } => return None,
        OptionKind::Flag => 0..2,
        OptionKind::Choice(choices) => 0..choices.len() as u64,
        // Small limits are reached far more often, and 0 switches a limit off.
        OptionKind::Number { least, .. } => least.unsigned_abs()..4,
    };

    let value =
        i64::try_from(values.start + random.below(values.end - values.start)).expect("a small number");
    Some(format!("option {} {}\n", option.key, option.kind.say(value)))
}

/// Sometimes picks two quorum sizes that only just overlap, if the protocol allows that.
fn flexible_quorums(spec: &ProtocolSpec, servers: u64, random: &mut Random) -> String {
    if spec.option_named("phase-1-quorum").is_none() || random.below(3) > 0 {
        return String::new();
    }
    let first = 1 + random.below(servers);
    format!("option phase-1-quorum {first}\noption phase-2-quorum {}\n", servers + 1 - first)
}

fn action(servers: u64, extra: Extra, random: &mut Random) -> String {
    let one = 1 + random.below(servers);
    let other = 1 + (one + random.below(servers - 1)) % servers;

    match random.below(24) {
        // Several keys make a snapshot that takes several chunks.
        0..7 => format!("submit c{one} set k{}={other}", random.below(8)),
        7 => format!("submit c{one} -> n{other} get k0"),
        8 => format!("crash n{one}"),
        9 => "crash leader".to_owned(),
        10 | 11 => format!("restart n{one}\ntry restart last-crashed"),
        12 | 13 => format!("crash n{one}\ntry restart n{one}"),
        14 => format!("cut n{one} {} n{other}", ["->", "<->"][usize::from(random.below(2) == 0)]),
        15 => format!("partition n{one}"),
        16 | 17 => "heal".to_owned(),
        18 => "snapshot leader".to_owned(),
        19 => format!("pause n{one} for {}ms", 1 + random.below(900)),
        20 => format!(
            "disk n{one} {}",
            ["hangs", "torn", "sync", "sync"][usize::try_from(random.below(4)).unwrap_or(0)]
        ),
        21 => format!("network n{one} <-> n{other} latency 5ms..{}ms duplicate 50%", 10 + random.below(400)),
        22 if extra == Extra::Membership => {
            format!("{} n{one}", ["add", "remove"][usize::from(random.below(2) == 0)])
        }
        23 if extra == Extra::Membership => format!("reconfigure n{one} n{other}"),
        22 if extra == Extra::Corruption => format!("damage n1 entry {}", 1 + random.below(6)),
        22 => format!("transfer leader n{one}"),
        _ => format!("snapshot n{one}"),
    }
}
