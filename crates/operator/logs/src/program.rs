//! Recognises which program wrote the logs, so that the answer can name it and give advice that fits.
//!
//! Programs mention each other: Nomad logs about Consul, and Kafka about ZooKeeper. So the format of the
//! lines that were parsed comes first, and marker words only choose among the programs that share that
//! format.

use crate::parse::Finder;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

/// A program, library or format whose logs can be read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize)]
#[serde(rename_all = "lowercase")]
#[expect(missing_docs, reason = "most variants are just the names of products")]
pub enum Program {
    Etcd,
    Consul,
    Nomad,
    Vault,
    ZooKeeper,
    MongoDb,
    Nats,
    Camunda,
    CockroachDb,
    Dragonboat,
    Kafka,
    Openraft,
    RabbitMq,
    Ratis,
    Redpanda,
    Rqlite,
    TiKv,
    YugabyteDb,
    /// An unidentified program that uses etcd's Raft library or its port, raft-rs.
    EtcdRaft,
    /// An unidentified program that uses HashiCorp's Raft library.
    HashicorpRaft,
    /// The JSON lines that `docs/trace.md` defines.
    JsonLines,
    /// A trace of the playground's simulator.
    Simulator,
}

impl Program {
    /// The programs whose answers have been validated against running clusters.
    pub const TESTED: [Program; 7] = [
        Program::Etcd,
        Program::Consul,
        Program::Nomad,
        Program::Vault,
        Program::ZooKeeper,
        Program::MongoDb,
        Program::Nats,
    ];

    /// Returns the name that its users know it by.
    pub fn name(self) -> &'static str {
        match self {
            Program::Etcd => "etcd",
            Program::Consul => "Consul",
            Program::Nomad => "Nomad",
            Program::Vault => "Vault",
            Program::ZooKeeper => "ZooKeeper",
            Program::MongoDb => "MongoDB",
            Program::Nats => "NATS JetStream",
            Program::Camunda => "Camunda",
            Program::CockroachDb => "CockroachDB",
            Program::Dragonboat => "Dragonboat",
            Program::Kafka => "Kafka",
            Program::Openraft => "openraft",
            Program::RabbitMq => "RabbitMQ",
            Program::Ratis => "Apache Ratis",
            Program::Redpanda => "Redpanda",
            Program::Rqlite => "rqlite",
            Program::TiKv => "TiKV",
            Program::YugabyteDb => "YugabyteDB or Kudu",
            Program::EtcdRaft => "a program built on etcd's Raft library or raft-rs",
            Program::HashicorpRaft => "a program built on HashiCorp's Raft library",
            Program::JsonLines => "your own, in the JSON lines format",
            Program::Simulator => "the Consensus Playground simulator",
        }
    }

    /// Returns true if support rests on source code and excerpts rather than on running clusters.
    pub fn is_experimental(self) -> bool {
        !Program::TESTED.contains(&self) && !matches!(self, Program::JsonLines | Program::Simulator)
    }

    /// Returns the library whose log format it uses, or the program itself if it has its own.
    fn format(self) -> Program {
        match self {
            Program::Etcd | Program::TiKv | Program::CockroachDb => Program::EtcdRaft,
            Program::Consul | Program::Nomad | Program::Vault | Program::Rqlite => Program::HashicorpRaft,
            other => other,
        }
    }
}

/// Strings that are typical of each program's logs, whatever a line is about, as they are after [`normalise`].
const MARKERS: [(Program, &[&str]); 18] = [
    (
        Program::Etcd,
        &[
            "etcdserver",
            "etcdmain",
            "rafthttp",
            "[etcd] ",
            "local-member-id",
            "embed/etcd.go",
            "etcd[",
            "pkg/netutil",
            "netutil/netutil.go",
        ],
    ),
    (Program::Consul, &["agent.server", "] consul: ", "Consul agent", "consul["]),
    (Program::Nomad, &["] nomad:", "] nomad.", "nomad.raft", "\"@module\":\"nomad", "Nomad agent", "nomad["]),
    (Program::Vault, &["storage.raft", "Vault server", "] core: ", "vault["]),
    (Program::Rqlite, &["[rqlited]", "rqlited[", "[store] "]),
    (Program::HashicorpRaft, &["] memberlist: ", "] serf: "]),
    (Program::TiKv, &["[region_id=", "Welcome to TiKV", "tikv-server["]),
    (Program::Kafka, &["(kafka.", "org.apache.kafka"]),
    (
        Program::MongoDb,
        &[" NETWORK [", " CONTROL [", " REPL ", "\"c\":\"NETWORK", "\"c\":\"CONTROL", "\"c\":\"REPL"],
    ),
    (
        Program::ZooKeeper,
        &["[myid", "ZooKeeperServer", "NIOServerCnxn", "zookeeper.server.", "ZKTrustManager"],
    ),
    (
        Program::YugabyteDb,
        &["raft_consensus.cc", "tablet_service.cc", "catalog_manager.cc", "heartbeater.cc"],
    ),
    (Program::Redpanda, &["[shard "]),
    (Program::Camunda, &["io.camunda.zeebe", "io.zeebe", "io.atomix"]),
    (Program::RabbitMq, &["] <0."]),
    (Program::Ratis, &["org.apache.ratis", "@group-", "RaftServerConfigKeys"]),
    (Program::Nats, &["nats-server", "JetStream", " - rid:", " - cid:"]),
    (Program::CockroachDb, &["CockroachDB", "kv/kvserver/", "cockroach["]),
    (Program::Openraft, &["openraft"]),
];

static FINDER: LazyLock<Finder<Program>> = LazyLock::new(|| {
    Finder::new(
        MARKERS.iter().flat_map(|(program, markers)| markers.iter().map(|marker| (*marker, *program))),
    )
});

/// Removes a logger's padding, and the escapes that a collector adds when it wraps a line in JSON or CSV.
fn normalise(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    let mut copied = 0;
    let mut previous = 0;

    for (at, &byte) in text.as_bytes().iter().enumerate() {
        let replacement = match (std::mem::replace(&mut previous, byte), byte) {
            (_, b'\\') | (b'"', b'"') | (b' ' | b'\t', b' ' | b'\t') => "",
            (_, b'\t') => " ",
            _ => continue,
        };
        plain.extend([&text[copied..at], replacement]);
        copied = at + 1;
    }

    plain + &text[copied..]
}

/// Returns the programs whose markers a line contains.
pub(crate) fn marked_programs(text: &str) -> BTreeSet<Program> {
    FINDER.all(&normalise(text)).map(|(_, program)| program).collect()
}

/// Counts the evidence for each program.
#[derive(Debug, Default)]
pub(crate) struct Recogniser {
    /// The number of lines that each program's or library's parser understood.
    parsed: BTreeMap<Program, usize>,
    /// The number of sampled lines that contain one of each program's markers.
    marked: BTreeMap<Program, usize>,
}

impl Recogniser {
    pub(crate) fn count_parsed(&mut self, program: Program) {
        *self.parsed.entry(program).or_default() += 1;
    }

    pub(crate) fn count_markers(&mut self, text: &str) {
        for program in marked_programs(text) {
            *self.marked.entry(program).or_default() += 1;
        }
    }

    pub(crate) fn program(&self) -> Option<Program> {
        let parser = self.parsed.iter().max_by_key(|(_, count)| **count).map(|(program, _)| *program);
        let candidates =
            self.marked.iter().filter(|(program, _)| parser.is_none_or(|parser| program.format() == parser));
        // A product is more informative than the library it's built on.
        let best = candidates.max_by_key(|(program, count)| (**program != Program::HashicorpRaft, **count));
        best.map(|(program, _)| *program).or(parser)
    }
}
