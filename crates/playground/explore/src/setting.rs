//! Draws a run's [`Setting`]: the simulator's [`Config`], how time passes, and which moves are allowed.
//!
//! Many rules only matter under particular conditions, such as a slow disk or an even number of servers.
//! Each rule declares those conditions as its [`Shape`], and the setting meets those of the disabled rules.

use crate::random::Random;
use protocol::{NodeId, NodeSet, OptionKind, ProtocolSpec, RuleSet, Shape, Span};
use sim::{Config, Disk};

/// Enough clients that a short schedule always has an idle one for its next command.
const MAX_CLIENTS: u8 = 4;

/// What the caller of a search has chosen for all of its runs.
#[derive(Clone, Debug)]
pub(crate) struct Constraints {
    pub(crate) protocol: &'static ProtocolSpec,
    /// The rules that are switched off.
    pub(crate) off: RuleSet,
    /// A configuration to use instead of a random one.
    pub(crate) config: Option<Config>,
}

/// How time passes in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Clock {
    /// The clock is stopped, and every move happens at the same instant.
    Still,
    /// Time passes on request while messages and timers are held, so it only affects writes, channels and
    /// clients.
    Held,
    /// The clock runs normally. Messages and timers take care of themselves, and the search only injects
    /// commands and faults.
    Running,
}

/// The conditions of one run.
#[derive(Clone, Debug)]
pub(crate) struct Setting {
    pub(crate) protocol: &'static ProtocolSpec,
    /// The simulator's configuration: the servers, the options and the kind of disk.
    pub(crate) config: Config,
    pub(crate) clock: Clock,
    /// Bit sets of the message kinds that need to arrive late, and of those that need to arrive twice.
    pub(crate) late_kinds: u64,
    pub(crate) duplicated_kinds: u64,
    /// True if the run needs crashes.
    pub(crate) needs_crashes: bool,
    /// True if the run needs servers to campaign at the same time.
    pub(crate) needs_rivals: bool,
    /// True if clients need to read from a server that they used before.
    pub(crate) needs_reads: bool,
    /// True if time needs to pass while messages are in flight.
    pub(crate) needs_time_to_pass: bool,
    /// True if leadership transfers are allowed.
    pub(crate) allows_transfers: bool,
    /// True if servers can take snapshots.
    pub(crate) allows_snapshots: bool,
    /// True if membership changes are allowed.
    pub(crate) allows_reconfiguration: bool,
    /// True if entries on disk can be damaged.
    pub(crate) allows_damage: bool,
    /// True if one server's disk can be slower than the others.
    pub(crate) allows_slow_disk: bool,
}

impl Setting {
    /// Returns the setting for a manual run with no special needs.
    pub(crate) fn manual(protocol: &'static ProtocolSpec, config: Config) -> Setting {
        Setting {
            protocol,
            config,
            clock: Clock::Still,
            late_kinds: 0,
            duplicated_kinds: 0,
            needs_crashes: false,
            needs_rivals: false,
            needs_reads: false,
            needs_time_to_pass: false,
            allows_transfers: false,
            allows_snapshots: false,
            allows_reconfiguration: false,
            allows_damage: false,
            allows_slow_disk: false,
        }
    }
}

/// Draws a run's setting. It meets the needs of the disabled rules, and is otherwise random.
pub(crate) fn draw(constraints: &Constraints, random: &mut Random) -> Setting {
    let spec = constraints.protocol;
    let mut config = Config::of(spec);
    config.off = constraints.off;

    let shapes: Vec<&Shape> = constraints.off.iter().map(|rule| &spec.rule(rule).shape).collect();
    config.servers = draw_servers(&shapes, random);
    config.clients = MAX_CLIENTS;
    config.seed = 1;
    draw_options(spec, &mut config, random);

    for (key, value) in shapes.iter().flat_map(|shape| shape.options) {
        if let Some(position) = spec.option_named(key) {
            config.options[position] = *value;
        }
    }

    // If no rule is off, nothing is needed, so some runs try each condition anyway.
    let needs = |condition: fn(&Shape) -> bool| shapes.iter().any(|shape| condition(shape));
    let tries_anyway = |random: &mut Random| shapes.is_empty() && random.percent(30);
    let kinds = |names: fn(&Shape) -> &'static [&'static str]| {
        let kinds = shapes.iter().flat_map(|shape| names(shape)).filter_map(|name| spec.kind_named(name));
        kinds.fold(0, |set, kind| set | 1 << kind)
    };

    let torn = needs(|shape| shape.torn_writes);
    let slow = needs(|shape| shape.slow_disk) || random.percent(10);
    config.disk = draw_disk(&shapes, torn, slow, random);

    let needs_reads = needs(|shape| shape.reads) || tries_anyway(random);
    let needs_retries = needs(|shape| shape.impatient_clients);
    let needs_time_to_pass = needs(|shape| shape.time_passes);
    let needs_clock = needs_retries || needs_time_to_pass || tries_anyway(random);
    let late_kinds = kinds(|shape| shape.late);

    // With ordered channels or slow disks, electing a leader takes many moves, so let the protocol run by
    // itself.
    let running_chance = match (spec.is_fifo(), slow) {
        (true, _) if config.disk == Disk::Torn => 0, // nobody gets elected if every write needs a manual sync
        (true, _) => 75,
        (false, true) if late_kinds == 0 => 30,
        (false, _) => 0, // explicit moves are easier to read than waits
    };
    // Ordered channels take time to open and close, so their schedules need a clock.
    let clock = match (spec.is_fifo(), needs_clock) {
        _ if random.percent(running_chance) => Clock::Running,
        (false, false) => Clock::Still,
        _ => Clock::Held,
    };

    if clock == Clock::Running {
        draw_pace(&mut config, slow && !torn, needs_retries, random);
    }

    // A protocol supports a feature unless its spec gives a reason not to.
    let [supports_transfers, supports_snapshots, supports_damage] =
        [spec.no_transfer, spec.no_snapshot, spec.no_damage].map(str::is_empty);
    let mut setting = Setting {
        protocol: spec,
        clock,
        late_kinds,
        duplicated_kinds: kinds(|shape| shape.twice),
        needs_crashes: needs(|shape| shape.crashes),
        needs_rivals: needs(|shape| shape.rivals),
        needs_reads,
        needs_time_to_pass,
        allows_transfers: supports_transfers && (needs(|shape| shape.transfers) || tries_anyway(random)),
        allows_snapshots: supports_snapshots,
        allows_reconfiguration: draw_members(spec, &shapes, &mut config, random),
        allows_damage: supports_damage && (needs(|shape| shape.damage) || tries_anyway(random)),
        allows_slow_disk: tries_anyway(random),
        config,
    };

    if let Some(given) = &constraints.config {
        setting.config =
            Config { off: constraints.off, clients: given.clients.max(MAX_CLIENTS), ..given.clone() };
    }
    setting
}

fn draw_servers(shapes: &[&Shape], random: &mut Random) -> u8 {
    let given: Vec<u8> = shapes.iter().flat_map(|shape| shape.servers).copied().collect();
    let sizes: &[u8] = if given.is_empty() { &[3, 3, 3, 3, 3, 5, 5, 5, 4] } else { &given };
    random.pick(sizes).copied().unwrap_or(3)
}

/// Draws the initial members. Returns true if the run has membership changes.
fn draw_members(spec: &ProtocolSpec, shapes: &[&Shape], config: &mut Config, random: &mut Random) -> bool {
    let given: Vec<u8> = shapes.iter().flat_map(|shape| shape.members).copied().collect();
    let supports_changes = spec.no_members.is_empty();
    let changes = supports_changes && (!given.is_empty() || shapes.is_empty() && random.percent(30));
    if changes {
        let all = config.servers;
        let any = u8::try_from(random.below(all.into()) + 1).unwrap_or(all);
        let members = random.pick(&given).copied().unwrap_or(any);
        config.members = NodeSet::of((1..=members).filter(|_| members < all).map(NodeId));
    }
    changes
}

fn draw_disk(shapes: &[&Shape], torn: bool, slow: bool, random: &mut Random) -> Disk {
    match slow {
        _ if torn => Disk::Torn,
        // With every rule on, the invariants must hold whatever a crash leaves on the disk.
        true if shapes.is_empty() && random.percent(50) => Disk::Torn,
        true => Disk::Explicit,
        false => Disk::Sync,
    }
}

/// Draws the settings that matter only with a running clock: the latency of messages and writes, and the
/// clients' retries.
fn draw_pace(config: &mut Config, slow: bool, needs_retries: bool, random: &mut Random) {
    config.seed = 1 + random.below(1_000) as u64;
    if slow && random.percent(85) {
        let (least, most) = *random.pick(&[(30, 30), (80, 80), (10, 200), (10, 200)]).unwrap_or(&(30, 30));
        config.disk = Disk::Takes { least: Span::ms(least), most: Span::ms(most) };
    }
    if !needs_retries && random.percent(60) {
        config.client_retries = 0;
    }
}

/// Draws the options. Half of all runs keep the defaults; in the rest, any option except a duration or
/// a quorum size may change.
fn draw_options(spec: &ProtocolSpec, config: &mut Config, random: &mut Random) {
    let varies = random.percent(50);
    for (option, value) in spec.options.iter().zip(&mut config.options) {
        let is_drawn = |value: i64| !spec.undrawn.contains(&(option.key, value));
        let is_pair = matches!(option.kind, OptionKind::Choice(&["off", "on", ..]));
        // Don't use up a random number on an option with no alternative, so that existing seeds keep their
        // runs.
        let is_fixed = match option.kind {
            OptionKind::Choice(of) => {
                (0..).zip(of).all(|(value, _)| value == option.default || !is_drawn(value))
            }
            _ => spec.undrawn.iter().any(|(key, _)| *key == option.key),
        };
        // Quorums of arbitrary sizes are unsafe even with every rule on.
        if is_fixed || spec.is_quorum_option(option.key) || !varies || random.percent(50) {
            continue;
        }

        *value = match option.kind {
            OptionKind::Flag => 1 - option.default,
            OptionKind::Choice(_) if is_pair && is_drawn(1 - option.default) => 1 - option.default,
            OptionKind::Choice(of) => {
                let drawn = i64::try_from(random.below(of.len())).unwrap_or_default();
                if is_drawn(drawn) { drawn } else { option.default }
            }
            OptionKind::Number { least, most, .. } => (least + 1).min(most),
            OptionKind::Span { .. } => option.default,
        };
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::{OptionInfo, Protocol};
    use raft::Raft;

    /// Returns Raft's spec with more options, each given as its key, its kind and its undrawn values.
    fn raft_with(added: &[(&'static str, OptionKind, &[i64])]) -> ProtocolSpec {
        let mut options = Raft::SPEC.options.to_vec();
        let mut undrawn = Raft::SPEC.undrawn.to_vec();
        for &(key, kind, values) in added {
            options.push(OptionInfo { key, words: "", source: "", kind, default: 0 });
            undrawn.extend(values.iter().map(|value| (key, *value)));
        }
        ProtocolSpec { options: options.leak(), undrawn: undrawn.leak(), ..*Raft::SPEC }
    }

    /// Returns a run's options and its next random number, which shows how many the options have used up.
    fn drawn(spec: &ProtocolSpec, run: u64) -> (Vec<i64>, usize) {
        let mut config = Config::of(spec);
        let mut random = Random::new(1, run);
        draw_options(spec, &mut config, &mut random);
        (config.options, random.below(1_000_000))
    }

    #[test]
    fn undrawn_options_keep_their_defaults_and_change_no_run() {
        let spec = raft_with(&[
            ("flag", OptionKind::Flag, &[1]),
            ("number", OptionKind::Number { least: 0, most: 12, none: None }, &[3]),
            ("duration", OptionKind::Span { least: 0, most: 1_000 }, &[1]),
            ("choice", OptionKind::Choice(&["first", "second", "third"]), &[1, 2]),
        ]);

        for run in 0..100 {
            let (options, next) = drawn(Raft::SPEC, run);
            assert_eq!(drawn(&spec, run), ([options, vec![0; 4]].concat(), next), "run {run}");
        }
    }

    #[test]
    fn an_option_takes_only_the_values_that_are_not_undrawn() {
        let values = |kind, undrawn: &[i64]| {
            let spec = raft_with(&[("added", kind, undrawn)]);
            let mut values: Vec<i64> = (0..100).filter_map(|run| drawn(&spec, run).0.pop()).collect();
            values.sort_unstable();
            values.dedup();
            values
        };

        assert_eq!(values(OptionKind::Flag, &[]), [0, 1]);
        assert_eq!(values(OptionKind::Number { least: 0, most: 12, none: None }, &[]), [0, 1]);
        assert_eq!(values(OptionKind::Choice(&["off", "on", "half"]), &[1]), [0, 2]);
    }
}
