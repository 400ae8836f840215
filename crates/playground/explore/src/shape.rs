//! Draws the shape of a run: the number of servers, the options and the kind of disk.
//!
//! Many rules only matter under particular conditions, such as a slow disk or an even number of servers, so
//! the shape always meets the needs of the disabled rules.

use crate::random::Random;
use protocol::{NodeId, NodeSet, OptionKind, ProtocolSpec, RuleSet, Shape, Span};
use sim::{Config, Disk};

/// Enough clients that a short schedule always has an idle one for its next command.
const MAX_CLIENTS: u8 = 4;

/// The settings that a search does not draw at random.
#[derive(Clone, Debug)]
pub(crate) struct Fixed {
    pub(crate) protocol: &'static ProtocolSpec,
    /// The rules that are switched off.
    pub(crate) off: RuleSet,
    /// Fixed settings, if any were given.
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

/// A run's settings, and how time passes in it.
#[derive(Clone, Debug)]
pub(crate) struct Setting {
    pub(crate) protocol: &'static ProtocolSpec,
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
    /// Returns settings for a manual run with no special needs.
    pub(crate) fn by_hand(protocol: &'static ProtocolSpec, config: Config) -> Setting {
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

/// Draws a run's settings. They meet the needs of the disabled rules, and are otherwise random.
pub(crate) fn draw(fixed: &Fixed, random: &mut Random) -> Setting {
    let spec = fixed.protocol;
    let mut config = Config::of(spec);
    config.off = fixed.off;

    let wanted: Vec<&Shape> = fixed.off.iter().map(|rule| &spec.rule(rule).shape).collect();
    config.servers = servers(&wanted, random);
    config.clients = MAX_CLIENTS;
    config.seed = 1;
    draw_options(spec, &mut config, random);

    for (key, value) in wanted.iter().flat_map(|shape| shape.options) {
        if let Some(position) = spec.option_named(key) {
            config.options[position] = *value;
        }
    }

    // If no rule is off, nothing is needed, so some runs try each condition anyway.
    let needs = |condition: fn(&Shape) -> bool| wanted.iter().any(|shape| condition(shape));
    let tries_anyway = |random: &mut Random| wanted.is_empty() && random.percent(30);
    let kinds = |names: fn(&Shape) -> &'static [&'static str]| {
        let kinds = wanted.iter().flat_map(|shape| names(shape)).filter_map(|name| spec.kind_named(name));
        kinds.fold(0, |set, kind| set | 1 << kind)
    };

    let torn = needs(|shape| shape.torn_writes);
    let slow = needs(|shape| shape.slow_disk) || random.percent(10);
    config.disk = draw_disk(&wanted, torn, slow, random);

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

    let mut setting = Setting {
        protocol: spec,
        clock,
        late_kinds,
        duplicated_kinds: kinds(|shape| shape.twice),
        needs_crashes: needs(|shape| shape.crashes),
        needs_rivals: needs(|shape| shape.rivals),
        needs_reads,
        needs_time_to_pass,
        allows_transfers: spec.no_transfer.is_empty()
            && (needs(|shape| shape.transfers) || tries_anyway(random)),
        allows_snapshots: spec.no_snapshot.is_empty(),
        allows_reconfiguration: draw_members(spec, &wanted, &mut config, random),
        allows_damage: spec.no_damage.is_empty() && (needs(|shape| shape.damage) || tries_anyway(random)),
        allows_slow_disk: tries_anyway(random),
        config,
    };

    if let Some(given) = &fixed.config {
        setting.config = Config { off: fixed.off, clients: given.clients.max(MAX_CLIENTS), ..given.clone() };
    }
    setting
}

fn servers(wanted: &[&Shape], random: &mut Random) -> u8 {
    let given: Vec<u8> = wanted.iter().flat_map(|shape| shape.servers).copied().collect();
    let sizes: &[u8] = if given.is_empty() { &[3, 3, 3, 3, 3, 5, 5, 5, 4] } else { &given };
    random.pick(sizes).copied().unwrap_or(3)
}

/// Draws the initial members. Returns true if the run has membership changes.
fn draw_members(spec: &ProtocolSpec, wanted: &[&Shape], config: &mut Config, random: &mut Random) -> bool {
    let given: Vec<u8> = wanted.iter().flat_map(|shape| shape.members).copied().collect();
    let changes =
        spec.no_members.is_empty() && (!given.is_empty() || wanted.is_empty() && random.percent(30));
    if changes {
        let all = config.servers;
        let any = u8::try_from(random.below(all.into()) + 1).unwrap_or(all);
        let members = random.pick(&given).copied().unwrap_or(any);
        config.members = NodeSet::of((1..=members).filter(|_| members < all).map(NodeId));
    }
    changes
}

fn draw_disk(wanted: &[&Shape], torn: bool, slow: bool, random: &mut Random) -> Disk {
    match slow {
        _ if torn => Disk::Torn,
        // With every rule on, the invariants must hold whatever a crash leaves on the disk.
        true if wanted.is_empty() && random.percent(50) => Disk::Torn,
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
        let is_fixed = matches!(option.kind, OptionKind::Choice(&[_, _])) && !is_drawn(1 - option.default);
        // Quorums of arbitrary sizes are unsafe even with every rule on.
        if is_fixed || spec.is_quorum_option(option.key) || !varies || random.percent(50) {
            continue;
        }

        *value = match option.kind {
            OptionKind::Flag => 1 - option.default,
            OptionKind::Choice(_) if is_pair => 1 - option.default,
            OptionKind::Choice(of) => {
                let drawn = i64::try_from(random.below(of.len())).unwrap_or_default();
                if is_drawn(drawn) { drawn } else { option.default }
            }
            OptionKind::Number { least, most, .. } => (least + 1).min(most),
            OptionKind::Span { .. } => option.default,
        };
    }
}
