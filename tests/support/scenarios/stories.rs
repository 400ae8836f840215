//! Generates random scenario text for the property tests and the cross-platform replay tests.

use proptest::prelude::*;
use protocol::ProtocolSpec;
use protocols::PROTOCOLS;
use std::ops::Range;

/// The settings of a cluster.
#[derive(Clone, Debug)]
struct Settings {
    protocol: &'static str,
    servers: u8,
    text: String,
}

fn header(most: u8) -> impl Strategy<Value = Settings> {
    let network = (0u8..40, 0u8..40, 0u8..30, 0u8..20, 0u8..30, 0u8..30).prop_map(
        |(least, more, jitter, loss, duplicate, reorder)| {
            let most = least + more;
            format!(
                "network latency {least}ms..{most}ms jitter {jitter}ms loss {loss}% duplicate {duplicate}% reorder \
                 {reorder}%\n"
            )
        },
    );
    let network = prop_oneof![1 => Just(String::new()), 2 => network];
    let disk = prop_oneof![
        2 => Just(String::new()),
        1 => (0u8..20, 0u8..40).prop_map(|(least, more)| format!("disk {least}ms..{}ms\n", least + more)),
        1 => Just("disk explicit\n".to_owned()),
    ];
    let paxos = (20u16..300, prop_oneof![Just("on"), Just("off")])
        .prop_map(|(retry, all)| format!("option retry-timeout {retry}ms\noption accepted-to-all {all}\n"));
    let protocol = prop_oneof![
        2 => raft_options().prop_map(|options| ("raft", options)),
        1 => paxos.prop_map(|options| ("paxos", options)),
        1 => multi_paxos_options().prop_map(|options| ("multi-paxos", options)),
        2 => zab_options().prop_map(|options| ("zab", options)),
    ];
    (protocol, 1..=most, any::<u16>(), network, disk).prop_map(
        |((protocol, options), servers, seed, network, disk)| {
            let members = first_members(protocol, servers, seed);
            let text = format!(
                "consensus 1\nprotocol {protocol}\n{options}servers {servers}\n{members}clients 2\nseed {seed}\n\
                 {network}{disk}"
            );
            Settings { protocol, servers, text }
        },
    )
}

fn raft_options() -> impl Strategy<Value = String> {
    (
        prop_oneof![Just("on"), Just("off")],
        0u8..4,
        prop_oneof![Just("decrement"), Just("length-hint"), Just("conflict-term"), Just("etcd")],
        prop_oneof![Just("on"), Just("off")],
        prop_oneof![Just("on"), Just("off")],
        prop_oneof![Just("on"), Just("off")],
        prop_oneof![2 => Just("never"), 1 => Just("1"), 1 => Just("3")],
        prop_oneof![Just("unlimited"), Just("1")],
        prop_oneof![2 => Just("log"), 1 => Just("read-index"), 1 => Just("lease")],
        prop_oneof![Just("on"), Just("off")],
        prop_oneof![Just("on"), Just("off")],
    )
        .prop_map(|(no_op, most, backtracking, pre_vote, sticky, quorum, after, chunk, reads, first, gives_way)| {
            let sessions = ["forever", "forever", "1", "2"][usize::from(most)];
            let most = if most == 0 { "unlimited".to_owned() } else { most.to_string() };
            format!(
                "option no-op {no_op}\noption max-entries-per-append {most}\noption backtracking {backtracking}\n\
                 option pre-vote {pre_vote}\noption leader-stickiness {sticky}\noption check-quorum {quorum}\n\
                 option snapshot-after {after}\noption snapshot-chunk {chunk}\noption reads {reads}\n\
                 option client-sessions {sessions}\noption leader-writes-first {first}\n\
                 option step-down-on-slow-disk {gives_way}\n"
            )
        })
}

fn multi_paxos_options() -> impl Strategy<Value = String> {
    let flag = || prop_oneof![Just("on"), Just("off")];
    (1u8..9, flag(), flag()).prop_map(|(window, all, log)| {
        format!(
            "option window {window}\noption accepted-to-all {all}\noption raft-style-log {log}\n\
             option snapshot-after {}\n",
            snapshot_after(window.into())
        )
    })
}

fn zab_options() -> impl Strategy<Value = String> {
    (
        prop_oneof![2 => Just("fast"), 1 => Just("oracle")],
        prop_oneof![Just("unlimited"), Just("1"), Just("2")],
        prop_oneof![Just("on"), Just("off")],
        prop_oneof![Just("on"), Just("off")],
        (1u16..80, 100u16..600, 100u16..600),
    )
        .prop_map(|(election, kept, check, sync, (wait, init, limit))| {
            format!(
                "option election {election}\noption commit-log-count {kept}\noption next-zxid-check {check}\n\
                 option sync-before-read {sync}\noption finalize-wait {wait}ms\noption init-limit {init}ms\n\
                 option sync-limit {limit}ms\noption snapshot-after {}\n",
                snapshot_after(wait)
            )
        })
}

/// Enables snapshots in two thirds of runs, reusing a number that was drawn for another setting.
fn snapshot_after(drawn: u16) -> &'static str {
    ["never", "1", "3"][usize::from(drawn % 3)]
}

/// If the protocol supports membership changes, starts some servers as non-members in about a third of runs.
fn first_members(protocol: &str, servers: u8, seed: u16) -> String {
    let some = 1 + seed / 3 % u16::from(servers);
    if !words(protocol).no_members.is_empty() || !seed.is_multiple_of(3) || some == u16::from(servers) {
        return String::new();
    }
    let names: String = (1..=some).map(|n| format!(" n{n}")).collect();
    format!("members{names}\n")
}

/// Generates a membership change.
fn change(servers: u8) -> impl Strategy<Value = String> {
    (0u8..5, 1..=servers, 1..=servers, node(servers)).prop_map(|(what, one, other, at)| match what {
        0 => format!("add n{one}"),
        1 => format!("remove n{one}"),
        2 => format!("add n{one} at {at}"),
        3 => format!("add n{one} as learner"),
        _ if one == other => "remove leader".to_owned(),
        _ => format!("reconfigure n{one} n{other}"),
    })
}

/// Generates a disk action: slow down, hang, recover or, if the protocol detects damage, damage an entry.
fn disk(protocol: &str, servers: u8) -> impl Strategy<Value = String> {
    let faults = if words(protocol).no_damage.is_empty() { 8 } else { 4 };
    (0u8..faults, node(servers), 1u16..300).prop_map(|(what, node, drawn)| match what {
        0 => format!("disk {node} hangs"),
        1 => format!("disk {node} sync"),
        2 => format!("disk {node} {drawn}ms"),
        3 => format!("disk {node} 1ms..{drawn}ms"),
        _ => format!("damage {node} entry {}", 1 + drawn % 4),
    })
}

fn node(servers: u8) -> impl Strategy<Value = String> {
    prop_oneof![
        5 => (1..=servers).prop_map(|n| format!("n{n}")),
        1 => Just("leader".to_owned()),
        1 => (1..=servers).prop_map(|k| format!("follower.{k}")),
        1 => Just("last-crashed".to_owned()),
    ]
}

/// Generates two distinct endpoints, each a server or a client.
fn ends(servers: u8) -> impl Strategy<Value = (String, String)> {
    let name = move |n: u8| if n <= servers { format!("n{n}") } else { format!("c{}", n - servers) };
    (1..=servers + 2, 1..=servers + 1).prop_map(move |(a, b)| (name(a), name(if b >= a { b + 1 } else { b })))
}

fn words(protocol: &str) -> &'static ProtocolSpec {
    PROTOCOLS.spec(protocol).expect("a registered protocol")
}

fn kind(protocol: &str) -> impl Strategy<Value = &'static str> {
    let kinds = words(protocol).kinds.iter().map(|kind| kind.name);
    proptest::sample::select(kinds.chain(["ClientRequest", "ClientReply"]).collect::<Vec<_>>())
}

/// Generates an action line of any kind except `wipe`.
pub fn action(protocol: &'static str, servers: u8) -> impl Strategy<Value = String> {
    let incr = Just("incr x".to_owned());
    let syncs = words(protocol).no_sync.is_empty();
    let last = if syncs { prop_oneof![incr, Just("sync x".to_owned())].boxed() } else { incr.boxed() };
    let operation = prop_oneof![
        any::<u8>().prop_map(|value| format!("set x={value}")),
        Just("get x".to_owned()),
        Just("append x 1".to_owned()),
        any::<u8>().prop_map(|value| format!("cas x 1 {value}")),
        last,
    ];
    let submit =
        (1u8..=2, proptest::option::of(node(servers)), operation).prop_map(|(client, to, operation)| {
            let to = to.map_or_default(|to| format!("-> {to} "));
            format!("submit c{client} {to}{operation}")
        });
    // `wipe` is left out, because invariants aren't expected to hold if a disk loses synced data.
    let verbs = vec!["crash", "restart", "restart", "pause", "resume", "sync", "sync", "snapshot"];
    let verb = proptest::sample::select(verbs);
    let timers = words(protocol).timers.iter().map(|timer| timer.key);
    let timer = proptest::sample::select(timers.collect::<Vec<_>>());
    let on_server = prop_oneof![
        4 => (verb, node(servers)).prop_map(|(verb, node)| format!("{verb} {node}")),
        4 => (node(servers), timer).prop_map(|(node, timer)| format!("fire {node} {timer}")),
        1 => (node(servers), 10u16..=1_000).prop_map(|(node, rate)| format!("clock {node} {rate}%")),
        1 => (1..=servers).prop_map(|to| format!("transfer leader n{to}")),
        2 => disk(protocol, servers),
    ];
    let group = proptest::collection::vec(0u8..3, usize::from(servers));
    let wires = prop_oneof![
        (ends(servers), any::<bool>())
            .prop_map(|((a, b), both)| format!("cut {a}{}{b}", if both { "<->" } else { "->" })),
        ends(servers).prop_map(|(a, b)| format!("restore {a}<->{b}")),
        group.prop_map(|groups| partition(&groups)),
        Just("heal".to_owned()),
        (ends(servers), 1u8..60).prop_map(|((a, b), ms)| format!("network {a}<->{b} latency {ms}ms")),
        (0u8..40).prop_map(|loss| format!("network all loss {loss}%")),
    ];
    let holds = (any::<bool>(), kind(protocol), ends(servers), 0u8..4, node(servers)).prop_map(
        |(hold, kind, (a, b), what, node)| {
            let verb = if hold { "hold" } else { "release" };
            match what {
                0 => format!("{verb} messages {kind}"),
                1 => format!("{verb} messages {a}->{b}"),
                2 => format!("{verb} timers {node}"),
                _ => format!(
                    "{verb} {}",
                    if hold { "messages *->".to_owned() + &b } else { "timers".to_owned() }
                ),
            }
        },
    );
    let message = (kind(protocol), ends(servers), 1u8..=2, 0u8..4, 1u8..200).prop_map(
        |(kind, (a, b), nth, what, by)| match what {
            0 => format!("deliver {kind} {a}->{b} #{nth}"),
            1 => format!("drop {kind} {a}->{b} #{nth}"),
            2 => format!("duplicate {kind} {a}->{b} #{nth}"),
            _ => format!("delay {kind} {a}->{b} #{nth} by {by}ms"),
        },
    );
    let usual = prop_oneof![3 => submit, 5 => on_server, 3 => wires, 2 => holds, 4 => message];
    if words(protocol).no_members.is_empty() {
        prop_oneof![16 => usual, 1 => change(servers)].boxed()
    } else {
        usual.boxed()
    }
}

/// Returns a partition line, given each server's group number. Empty groups are omitted.
fn partition(of: &[u8]) -> String {
    let groups = (0..3).map(|group| {
        let inside = (1..).zip(of).filter(|(_, of)| **of == group);
        inside.map(|(n, _)| format!("n{n}")).collect::<Vec<_>>().join(" ")
    });
    let groups: Vec<String> = groups.filter(|group| !group.is_empty()).collect();
    format!("partition {}", groups.join(" | "))
}

fn line(protocol: &'static str, servers: u8) -> impl Strategy<Value = String> {
    prop_oneof![
        18 => action(protocol, servers).prop_map(|action| format!("try {action}")),
        12 => (1u16..400).prop_map(|span| format!("run {span}ms")),
        3 => Just("deliver all".to_owned()),
        1 => boot(protocol, servers),
    ]
}

/// Generates a crash and restart, first damaging an entry if the protocol detects damage.
fn boot(protocol: &'static str, servers: u8) -> impl Strategy<Value = String> {
    let looks = words(protocol).no_damage.is_empty();
    (1..=servers, 1u8..4).prop_map(move |(n, index)| {
        let damage = if looks { format!("try damage n{n} entry {index}\n") } else { String::new() };
        format!("{damage}try crash n{n}\ntry restart n{n}")
    })
}

/// A generated scenario, with the details needed to generate further actions for it.
#[derive(Clone, Debug)]
pub struct Story {
    /// The scenario text.
    pub text: String,
    /// The protocol's key.
    pub protocol: &'static str,
    /// The number of servers.
    pub servers: u8,
}

/// Generates scenarios in which every invariant must hold.
pub fn stories(longest: usize) -> impl Strategy<Value = Story> {
    header(7).prop_flat_map(move |settings| {
        let lines = proptest::collection::vec(line(settings.protocol, settings.servers), 1..longest);
        // Leases assume accurate clocks, so leave out clock changes.
        let trusts = settings.text.contains("reads lease");
        let may = move |line: &String| !(trusts && line.starts_with("try clock"));
        lines.prop_map(move |lines| settings.story("", &lines.into_iter().filter(may).collect::<Vec<_>>()))
    })
}

/// Generates unrestricted scenarios, in which rules may be off, links may differ and disks may be wiped.
pub fn unrestricted_stories(lengths: Range<usize>) -> impl Strategy<Value = Story> {
    header(9).prop_flat_map(move |settings| {
        let lines = proptest::collection::vec(
            unrestricted_line(settings.protocol, settings.servers),
            lengths.clone(),
        );
        (unrestricted_settings(settings.protocol, settings.servers), lines)
            .prop_map(move |(wild, lines)| settings.story(&wild, &lines))
    })
}

impl Settings {
    fn story(&self, more: &str, lines: &[String]) -> Story {
        let text = format!("{}{more}\n{}\nrun 300ms\n", self.text, lines.join("\n"));
        Story { text, protocol: self.protocol, servers: self.servers }
    }
}

fn rules(protocol: &str) -> Vec<&'static str> {
    words(protocol).rules.iter().filter(|rule| !rule.is_extra()).map(|rule| rule.key).collect()
}

fn unrestricted_settings(protocol: &'static str, servers: u8) -> impl Strategy<Value = String> {
    let keys = rules(protocol);
    let off = proptest::sample::subsequence(keys, 0..=16)
        .prop_map(|keys| keys.iter().map(|key| format!("without {key}\n")).collect::<String>());
    let link = (ends(servers), 1u8..90, 0u8..60)
        .prop_map(|((a, b), ms, loss)| format!("link {a}->{b} latency {ms}ms loss {loss}%\n"));
    let links = proptest::collection::vec(link, 0..2).prop_map(|links| links.concat());
    let clients = (100u16..900, 0u8..4)
        .prop_map(|(timeout, retries)| format!("client-timeout {timeout}ms\nclient-retries {retries}\n"));
    (off, links, prop_oneof![Just(String::new()), clients])
        .prop_map(|(off, links, clients)| off + &links + &clients)
}

fn unrestricted_line(protocol: &'static str, servers: u8) -> impl Strategy<Value = String> {
    let condition =
        (1..=servers, 1u8..4).prop_map(|(n, index)| format!("n{n}.commit >= {index} or leaders == 1"));
    prop_oneof![
        12 => line(protocol, servers),
        1 => node(servers).prop_map(|node| format!("try wipe {node}")),
        1 => (condition, 50u16..500).prop_map(|(condition, ms)| format!("until {condition} within {ms}ms")),
    ]
}
