//! Generates runs with random options and random faults, all within the protocol's failure model.

use crate::random::Random;
use protocol::{OptionInfo, OptionKind, ProtocolSpec};
use std::fmt::Write as _;

const ACTIONS: usize = 50;

/// A generated scenario.
pub(crate) struct Storm {
    pub(crate) text: String,
    pub(crate) servers: u64,
    /// How many servers, counting from n1, can stay down without leaving the others short of a quorum.
    pub(crate) spare: u64,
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
    let flexible = flexible_quorums(spec, servers, &mut random);
    let quorums = flexible.map_or_default(|[first, second]| {
        format!("option phase-1-quorum {first}\noption phase-2-quorum {second}\n")
    });
    let drawn = spec.options.iter().filter(|option| !keeps_default(spec, option));
    let options: String = drawn.filter_map(|option| option_line(option, &mut random)).collect();
    let extra = match random.below(3) {
        0 if spec.no_members.is_empty() => Extra::Membership,
        1 if spec.no_damage.is_empty() && flexible.is_none() => Extra::Corruption,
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

    let needed = match flexible {
        // The cluster may have shrunk to any of its servers.
        _ if extra == Extra::Membership => servers,
        Some([first, second]) => first.max(second),
        None => servers / 2 + 1,
    };
    Storm { text, servers, spare: servers - needed }
}

/// Returns true if [`ProtocolSpec::undrawn`] leaves an option nothing but its default. Such an option takes no
/// random number, so adding one doesn't change any seed's run.
///
/// Storms do pick the undrawn values of other options, because when an election starts matters for liveness.
/// For the same reason, they vary `election-timer`.
fn keeps_default(spec: &ProtocolSpec, option: &OptionInfo) -> bool {
    let undrawn = spec.undrawn.iter().filter(|(key, _)| *key == option.key).count();
    match option.kind {
        _ if option.key == "election-timer" => false,
        OptionKind::Choice(choices) => undrawn + 1 >= choices.len(),
        _ => undrawn > 0,
    }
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
fn flexible_quorums(spec: &ProtocolSpec, servers: u64, random: &mut Random) -> Option<[u64; 2]> {
    if spec.option_named("phase-1-quorum").is_none() || random.below(3) > 0 {
        return None;
    }
    let first = 1 + random.below(servers);
    Some([first, servers + 1 - first])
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
