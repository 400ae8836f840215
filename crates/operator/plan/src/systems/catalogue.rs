//! The supported systems, with a source for each fact about them.

use super::{
    DistanceLimit, FREE_RUNNING_TIMER, Guidance, ProtocolOption, Setting, Source, System, Template,
    TimerModel,
};
use protocol::Span;

const PRE_VOTE: ProtocolOption = ("pre-vote", 1);
/// A follower ignores candidates for one timeout after the last heartbeat.
const STICKY: ProtocolOption = ("leader-stickiness", 1);
/// A follower ignores candidates until its own timer fires, so an election needs a quorum to time out.
const STICKY_UNTIL_TIMEOUT: ProtocolOption = ("leader-stickiness", 2);
/// A leader steps down if it doesn't hear from a quorum for one timeout.
const CHECK_QUORUM: ProtocolOption = ("check-quorum", 1);
/// A leader steps down if it doesn't hear from a quorum for half a timeout.
const LEADER_LEASE: ProtocolOption = ("check-quorum", 2);

const PAPER_TIMERS: TimerModel = TimerModel::Random { heartbeats_per_timeout: 10, max_percent: 200 };

const fn source(fact: &'static str, version: &'static str, url: &'static str) -> Source {
    Source { fact, version, url }
}

const fn template(instruction: &'static str, text: &'static str) -> Template {
    Template { question: "", instruction, text }
}

const fn alternative(question: &'static str, instruction: &'static str, text: &'static str) -> Template {
    Template { question, instruction, text }
}

/// Every supported system. The first is the default.
pub const SYSTEMS: &[System] = &[
    ETCD,
    ETCD_3_4,
    K3S,
    CONSUL,
    CONSUL_1_19,
    NOMAD,
    VAULT,
    TIKV,
    KAFKA,
    NATS,
    SWARM,
    REDPANDA,
    CLICKHOUSE,
    OPENRAFT,
    RAFT,
];

/// Raft as in the paper, with pre-vote. The other systems are described by how they differ from it.
const RAFT: System = System {
    key: "raft",
    name: "Generic Raft",
    short_name: "Raft",
    aliases: &[],
    options: &[PRE_VOTE, STICKY],
    timer_model: PAPER_TIMERS,
    has_priorities: false,
    takeover_delay: Span(0),
    setting: Setting::Timeout,
    setting_name: "election timeout",
    default: 1_000,
    has_defaults: false,
    guidance: Guidance::None,
    distance_limit: None,
    templates: &[template(
        "Use these timeouts on every server.",
        "heartbeat interval: {heartbeat} ms\nelection timeout: random, from {timeout} to {double} ms",
    )],
    caution: "",
    measured_against: None,
    derived_from: "the Raft paper",
    note: "The model includes pre-vote.",
    sources: &[source("Timers and voting", "2014", "https://raft.github.io/raft.pdf")],
};

/// The starting point for real systems.
const REAL: System = System { has_defaults: true, derived_from: "the source code", note: "", ..RAFT };

const ETCD_ELECTIONS: Source = source(
    "Ticks and voting",
    "August 2026",
    "https://github.com/etcd-io/raft/blob/cdfbeed3149e6dd1c7881853d8ed5993ffcd6be2/raft.go",
);
const ETCD_TUNING: Source = source("At least 10 round trips", "etcd 3.5", "https://etcd.io/docs/v3.5/tuning");

const ETCD: System = System {
    key: "etcd",
    name: "etcd 3.5 or later",
    short_name: "etcd",
    aliases: &["etcd-3.5", "etcd-3.6"],
    timer_model: TimerModel::TenTicks { ticks_per_heartbeat: 1 },
    guidance: Guidance::RoundTrips { count: 10, source: "etcd's tuning guide" },
    templates: &[
        template(
            "Set these flags on every server, replacing any old values. etcd won't start if the same setting is \
             also in an environment variable, such as ETCD_ELECTION_TIMEOUT.",
            "--heartbeat-interval={heartbeat} --election-timeout={timeout}",
        ),
        alternative(
            "Already using a config file?",
            "If etcd already runs with --config-file, put these lines in that file instead, replacing any old \
             values. Don't create a file for them: when etcd is given one, it ignores all flags and \
             environment variables.",
            "heartbeat-interval: {heartbeat}\nelection-timeout: {timeout}",
        ),
        alternative(
            "Using environment variables?",
            "If etcd gets its settings from environment variables, set these instead, replacing any old values. \
             Remove the two flags if they're on its command line.",
            "ETCD_HEARTBEAT_INTERVAL={heartbeat}\nETCD_ELECTION_TIMEOUT={timeout}",
        ),
    ],
    measured_against: Some("real etcd 3.4.16 servers with pre-vote enabled"),
    note: "A request that's in flight during the crash can hang for 5 s plus two election timeouts.",
    sources: &[
        source(
            "Defaults of 100 and 1,000 ms, with pre-vote",
            "August 2026",
            "https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/server/embed/config.go",
        ),
        ETCD_ELECTIONS,
        ETCD_TUNING,
    ],
    ..REAL
};

const ETCD_3_4: System = System {
    key: "etcd-3.4",
    name: "etcd 3.4",
    aliases: &[],
    options: &[STICKY],
    measured_against: None,
    note: "The model has pre-vote off, which is the default in 3.4. If you use --pre-vote=true, plan with etcd.",
    sources: &[
        source(
            "Pre-vote is off by default",
            "3.4",
            "https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/CHANGELOG/CHANGELOG-3.4.md",
        ),
        ETCD_ELECTIONS,
        ETCD_TUNING,
    ],
    ..ETCD
};

const K3S: System = System {
    key: "k3s",
    name: "k3s or RKE2 (embedded etcd)",
    short_name: "k3s",
    aliases: &["rke2"],
    default: 5_000,
    distance_limit: Some(DistanceLimit::OneLocation),
    templates: &[template(
        "Put these entries in the etcd-arg list in config.yaml on every server, replacing any old values. Leave \
         out the first line if the file already has it.",
        "etcd-arg:\n  - heartbeat-interval={heartbeat}\n  - election-timeout={timeout}",
    )],
    measured_against: None,
    sources: &[
        source(
            "Defaults of 500 and 5,000 ms",
            "commit 001bb93",
            "https://github.com/k3s-io/k3s/blob/001bb933737b9152072a7c26d556e74221a72d00/pkg/etcd/etcd.go",
        ),
        source(
            "All servers in one location",
            "2026",
            "https://docs.k3s.io/networking/distributed-multicloud",
        ),
        ETCD_ELECTIONS,
        ETCD_TUNING,
    ],
    ..ETCD
};

const HASHICORP_RAFT: Source = source(
    "Timers, voting and the leader lease",
    "hashicorp/raft after 1.7.3",
    "https://github.com/hashicorp/raft/blob/1837036daf50bd973bcb0f3fc536b2d451cebf5d/raft.go",
);
const CONSUL_GUIDE: Source = source(
    "Default of 5 for small machines, 1 for production",
    "2026",
    "https://developer.hashicorp.com/consul/docs/reference/architecture/server",
);

const CONSUL: System = System {
    key: "consul",
    name: "Consul 1.20 or later",
    short_name: "Consul",
    options: &[PRE_VOTE, STICKY_UNTIL_TIMEOUT, LEADER_LEASE, FREE_RUNNING_TIMER],
    setting: Setting::Multiplier,
    setting_name: "raft_multiplier",
    default: 5,
    guidance: Guidance::Production(1),
    distance_limit: Some(DistanceLimit::RoundTrip(Span::ms(50))),
    templates: &[template(
        "Put this line in the performance block on every server, replacing any old value. Create the block only \
         if there isn't one.",
        "raft_multiplier = {value}",
    )],
    note: "The model assumes pre-vote, which arrived in Consul 1.20. For older versions, plan with consul-1.19.",
    sources: &[CONSUL_GUIDE, HASHICORP_RAFT],
    ..REAL
};

const CONSUL_1_19: System = System {
    key: "consul-1.19",
    name: "Consul 1.19 or earlier",
    options: &[STICKY_UNTIL_TIMEOUT, LEADER_LEASE, FREE_RUNNING_TIMER],
    measured_against: Some("real Consul 1.7.3 servers"),
    note: "",
    sources: &[
        source("No pre-vote before 1.20", "1.20", "https://github.com/hashicorp/consul/pull/21758"),
        CONSUL_GUIDE,
        HASHICORP_RAFT,
    ],
    ..CONSUL
};

const NOMAD: System = System {
    key: "nomad",
    name: "Nomad 1.9 or later",
    short_name: "Nomad",
    takeover_delay: Span::ms(1_000),
    default: 1,
    guidance: Guidance::None,
    distance_limit: Some(DistanceLimit::RoundTrip(Span::ms(10))),
    templates: &[template(
        "Put this line in the existing server block on every server, replacing any old value.",
        "raft_multiplier = {value}",
    )],
    measured_against: Some("real Nomad 1.11.3 servers"),
    note: "Failover includes 1 s in which the new leader waits for a health report from the crashed one. The \
           model assumes pre-vote, which arrived in Nomad 1.9; older versions are slower.",
    sources: &[
        source(
            "Default of 1, maximum of 10",
            "2.0.6",
            "https://github.com/hashicorp/nomad/blob/aa026cc99cfb74a77e519a1c1f0c78ba1b452705/command/agent/agent.go",
        ),
        source(
            "The 1 s wait for the crashed leader",
            "commit 3e8edd5",
            "https://github.com/hashicorp/raft-autopilot/blob/3e8edd5e54a3c4e862dd5cd36cb65a05b4686b5b/run.go",
        ),
        source(
            "Latency below 10 ms",
            "2026",
            "https://developer.hashicorp.com/nomad/docs/deploy/production/requirements",
        ),
        HASHICORP_RAFT,
    ],
    ..CONSUL
};

const VAULT: System = System {
    key: "vault",
    name: "Vault 1.18 or later (integrated storage)",
    short_name: "Vault",
    setting_name: "performance_multiplier",
    distance_limit: Some(DistanceLimit::RoundTrip(Span::ms(8))),
    templates: &[template(
        "Put this line in the existing storage \"raft\" block on every server, replacing any old value.",
        "performance_multiplier = {value}",
    )],
    note: "The figures apply to integrated storage, not to Vault on Consul. They leave out the time a new leader \
           needs to load its state. The model assumes pre-vote, which arrived in Vault 1.18; older versions are \
           slower.",
    sources: &[
        source(
            "Default of 5 for small machines, 1 for production",
            "2026",
            "https://developer.hashicorp.com/vault/docs/configuration/storage/raft",
        ),
        source(
            "Round trips below 8 ms",
            "reference architecture",
            "https://learn.hashicorp.com/vault/operations/raft-reference-architecture",
        ),
        HASHICORP_RAFT,
    ],
    ..CONSUL
};

const TIKV: System = System {
    key: "tikv",
    name: "TiKV",
    short_name: "TiKV",
    timer_model: TimerModel::TenTicks { ticks_per_heartbeat: 2 },
    default: 10_000,
    templates: &[template(
        "Put these lines in the [raftstore] section of tikv.toml on every server, replacing any old values.",
        "raft-base-tick-interval = \"{tick}ms\"\nraft-store-max-leader-lease = \"{lease}ms\"",
    )],
    caution: "Don't change this one server at a time. TiKV's source warns that differing election timeouts can \
              cause inconsistency, since a new leader could be elected while the old one still holds its lease.",
    note: "Each key range has its own Raft group. Hibernating groups must wake up first, which isn't simulated.",
    sources: &[
        source(
            "Default of 10 s (ten 1 s ticks), with pre-vote",
            "9.0.0-beta.2",
            "https://github.com/tikv/tikv/blob/8e964719db0d2088d47a280a1dde3fefa1b31d6b/components/raftstore/src/store/config.rs",
        ),
        source(
            "Voting",
            "March 2026",
            "https://github.com/tikv/raft-rs/blob/aafb07c7bab439c6139926a77dfafc5b10e9bc84/src/raft.rs",
        ),
    ],
    ..REAL
};

const KAFKA: System = System {
    key: "kafka",
    name: "Kafka controllers (KRaft)",
    short_name: "Kafka",
    aliases: &["kraft"],
    options: &[PRE_VOTE, STICKY_UNTIL_TIMEOUT, CHECK_QUORUM],
    timer_model: TimerModel::Fetch,
    setting_name: "fetch timeout",
    default: 2_000,
    guidance: Guidance::AtLeast {
        value: 1_000,
        reason: "it leaves too little margin over the 500 ms for which the leader holds an idle fetch",
    },
    templates: &[template(
        "Set this in the properties file of every controller, replacing any old value.",
        "controller.quorum.fetch.timeout.ms={timeout}",
    )],
    note: "The model is approximate, because Kafka's followers fetch from the leader instead of receiving \
           heartbeats. It covers metadata writes only: partitions that have a leader keep working, and those on a \
           crashed broker fail over after broker.session.timeout.ms (9 s by default).",
    sources: &[
        source(
            "Default of 2,000 ms",
            "2025",
            "https://github.com/apache/kafka/blob/148510dff9412fcc555d662ed75046ea3f75d9fd/raft/src/main/java/org/apache/kafka/raft/QuorumConfig.java",
        ),
        source(
            "An idle fetch takes 500 ms",
            "commit 1eb7644",
            "https://github.com/apache/kafka/blob/1eb76443/raft/src/main/java/org/apache/kafka/raft/KafkaRaftClient.java",
        ),
        source("Pre-vote", "December 2024", "https://github.com/apache/kafka/pull/18240"),
    ],
    ..REAL
};

const NATS: System = System {
    key: "nats",
    name: "NATS JetStream",
    short_name: "NATS JetStream",
    aliases: &["jetstream"],
    options: &[CHECK_QUORUM],
    timer_model: TimerModel::Random { heartbeats_per_timeout: 4, max_percent: 225 },
    setting: Setting::Fixed,
    default: 4_000,
    templates: &[],
    sources: &[source(
        "All timers",
        "after 2.14.5",
        "https://github.com/nats-io/nats-server/blob/1787eee035cf0253c201fa0f05afad92b6f296dc/server/raft.go",
    )],
    ..REAL
};

const SWARM: System = System {
    key: "swarm",
    name: "Docker Swarm managers",
    short_name: "Docker Swarm",
    aliases: &["docker-swarm"],
    options: &[STICKY],
    timer_model: TimerModel::SecondTicks,
    default: 10_000,
    guidance: Guidance::AtLeast { value: 10_000, reason: "Docker recommends at least ten heartbeats of 1 s" },
    templates: &[template(
        "Put this key in the object in daemon.json on every manager, replacing any old value. Restart Docker on \
         one manager at a time.",
        "\"swarm-raft-election-tick\": {seconds}",
    )],
    sources: &[
        source(
            "Default of 10 s (ten 1 s ticks)",
            "August 2026",
            "https://github.com/moby/swarmkit/blob/3e72cb64da35ce043dcb9afa9ce9938ae7ca9379/manager/state/raft/raft.go",
        ),
        source("The setting in daemon.json", "2018", "https://github.com/moby/moby/pull/36726"),
        ETCD_ELECTIONS,
    ],
    ..REAL
};

const REDPANDA: System = System {
    key: "redpanda",
    name: "Redpanda",
    short_name: "Redpanda",
    options: &[PRE_VOTE, STICKY, FREE_RUNNING_TIMER],
    timer_model: TimerModel::Random { heartbeats_per_timeout: 10, max_percent: 150 },
    has_priorities: true,
    default: 1_500,
    templates: &[template(
        "Run these commands once for the whole cluster.",
        "rpk cluster config set election_timeout_ms {timeout}\n\
         rpk cluster config set raft_heartbeat_interval_ms {heartbeat}",
    )],
    note: "Each partition has its own Raft group. Failover takes about one timeout longer if the crashed leader \
           was the partition's first replica, which is the case in half of the simulated crashes.",
    sources: &[
        source(
            "Defaults of 150 and 1,500 ms",
            "25.1",
            "https://github.com/redpanda-data/redpanda/blob/1c6cff34ea8b4b65db02eb603d21dfef59c0f61c/src/v/config/configuration.cc",
        ),
        source(
            "Timers, priorities and pre-vote",
            "25.1",
            "https://github.com/redpanda-data/redpanda/blob/1c6cff34ea8b4b65db02eb603d21dfef59c0f61c/src/v/raft/consensus.cc",
        ),
    ],
    ..REAL
};

const CLICKHOUSE: System = System {
    key: "clickhouse",
    name: "ClickHouse Keeper",
    short_name: "ClickHouse Keeper",
    aliases: &["keeper", "clickhouse-keeper"],
    options: &[PRE_VOTE, STICKY_UNTIL_TIMEOUT],
    timer_model: TimerModel::Random { heartbeats_per_timeout: 2, max_percent: 200 },
    templates: &[template(
        "Put these elements in <coordination_settings>, inside <keeper_server>, on every server, replacing any \
         old values.",
        "<heart_beat_interval_ms>{heartbeat}</heart_beat_interval_ms>\n\
         <election_timeout_lower_bound_ms>{timeout}</election_timeout_lower_bound_ms>\n\
         <election_timeout_upper_bound_ms>{double}</election_timeout_upper_bound_ms>",
    )],
    sources: &[
        source(
            "Defaults of 500, 1,000 and 2,000 ms",
            "master",
            "https://github.com/ClickHouse/ClickHouse/blob/master/src/Coordination/CoordinationSettings.cpp",
        ),
        source(
            "Voting and pre-vote",
            "NuRaft commit 3b28fe4",
            "https://github.com/eBay/NuRaft/blob/3b28fe4f809aa007e9f78a5e7a76d8e9fd4805e6/docs/prevote_protocol.md",
        ),
    ],
    ..REAL
};

const OPENRAFT: System = System {
    key: "openraft",
    name: "openraft (library)",
    short_name: "openraft",
    // The lease expires a whole timeout before any follower starts an election, so it never blocks a vote.
    options: &[],
    timer_model: TimerModel::LeaseThenRandom,
    default: 150,
    guidance: Guidance::RoundTrips { count: 10, source: "openraft's documentation" },
    templates: &[template(
        "Set these fields in the openraft::Config of every server.",
        "heartbeat_interval: {heartbeat},\nelection_timeout_min: {timeout},\nelection_timeout_max: {double},",
    )],
    measured_against: Some("the real openraft 0.10.0-alpha.34 library on a virtual clock"),
    note: "A follower waits for the leader's lease to expire before its own timeout starts, so failover takes \
           three to four election timeouts. The model can overestimate p95 between distant regions, because it \
           recovers from a split vote more slowly than openraft does.",
    sources: &[
        source(
            "Defaults of 50, 150 and 300 ms; at least 10 round trips",
            "0.10.0-alpha.34",
            "https://github.com/databendlabs/openraft/blob/5463678f4718655c364b271b38b574798f366600/openraft/src/config/config.rs",
        ),
        source(
            "The heartbeat interval is the RPC deadline",
            "0.10.0-alpha.34",
            "https://github.com/databendlabs/openraft/blob/5463678f4718655c364b271b38b574798f366600/openraft/src/core/heartbeat/worker.rs",
        ),
    ],
    ..REAL
};
