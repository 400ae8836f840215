//! CockroachDB's log phrases.
//!
//! In a [pattern](crate::parse::pattern), `$` is a server, `#` a term, `%` a list of servers, `*` anything and `&` "and".

use super::{NO_LEADER_WITH_ERROR, QUORUM_DOWN};
use crate::line::Ineligibility;
use crate::parse::phrases::{Meaning, Rows, Vocabulary};
use crate::program::Program;
use Meaning::{
    ActsAsFollower, ActsAsLeader, Crashed, DiscoveredLeader, DiskProblem, Error, FollowsLeader, Ignored,
    NoLeader, NoLeaderError, Reconnected, RequestServed, ShutDown, Started, TransferStarted, Unreachable,
};

/// These complement the lines of etcd's Raft library, which are only logged with `--vmodule=raft=2`.
pub(super) const VOCABULARY: Vocabulary = Vocabulary {
    program: Some(Program::CockroachDb),
    markers: &[
        " lost quorum (down: ",
        "have been waiting ",
        "unable to connect to n",
        "failed node liveness heartbeat",
        "lease holder unknown",
        ",raftsnapshot,s",
        "circuitbreaker: rpc ",
        "raft transport stream to node ",
        "outgoing Raft queue to node ",
        GOSSIP,
    ],
    writer: &[",$,raftsnapshot,", "[$,&[n", "[$,s", ",$,s", "[$] &[n#]", ",$] &,n#]"],
    group: &[],
    prefix: "n",
    term: &["\"term\":#"],
    voters: &["unable to serve request to *[%, next="],
    rows: &[
        ("lost quorum (down: %);", QUORUM_DOWN),
        ("failed node liveness heartbeat", Error),
        // This is logged at every start.
        ("could not gossip system config", Ignored),
        ("lease holder unknown", NO_LEADER_WITH_ERROR),
        // The leaseholder of the first range renews a sentinel every few seconds, and gossip stalls without
        // it.
        ("gossip status (ok, ", RequestServed),
        ("gossip status (‹ok›, ", RequestServed),
        ("node has connected to cluster via gossip", RequestServed),
        ("gossip status (stalled, ", NoLeaderError),
        ("gossip status (‹stalled›, ", NoLeaderError),
        ("first range unavailable; ", NO_LEADER_WITH_ERROR),
        ("no incoming or outgoing connections", NoLeaderError),
        ("have been waiting*attempting to acquire lease", NoLeader),
        ("have been waiting*proposing command", NoLeader),
        ("have been waiting*slow proposal", NoLeader),
        ("unable to connect to $:", Unreachable),
        ("circuitbreaker: rpc * [$] event: BreakerReset", Reconnected),
        ("raft transport stream to node $ failed", Unreachable),
        ("raft transport stream to node $ established", Reconnected),
        ("while processing outgoing Raft queue to node $:", Unreachable),
        // Only a range's leader queues snapshots for its followers.
        (",raftsnapshot,s", ActsAsLeader),
    ],
};

/// Gossip lines don't name a range. They concern the whole cluster and its first range.
pub(in crate::parse) const GOSSIP: &str = "gossip/gossip.go:";
/// The name of the first range.
pub(in crate::parse) const FIRST_RANGE: &str = "1";

/// Patterns that capture a node and its replica ID within a range, as in `[n3,s3,r10/2:…]`.
pub(in crate::parse) const REPLICAS: [&str; 2] = ["[$,s*,r#/$:", ",$,s#,r#/$:"];

/// Phrases whose lines don't contain one of the program's markers.
pub(super) const UNMARKED: Rows = &[
    // The status follows the line that reports a slow proposal.
    ("aft status: {*Candidate\"", NoLeader),
    ("aft status: {*\"lead\":\"0\"", Ignored),
    ("aft status: {*StateLeader", ActsAsLeader),
    ("aft status: {*\"lead\":\"$\"", FollowsLeader),
    ("finished after * with error <nil>&slow command", RequestServed),
    ("slow lease acquisition finished after * with error <nil>", RequestServed),
    ("serving sql connections", RequestServed),
    ("starting cockroach node", Started),
    ("re-submitting command * to Raft: reasonTicks", Error),
    ("disk stall detected", DiskProblem),
    ("disk slowness detected", DiskProblem),
    ("raft leader changed: * -> 0", Ignored),
    ("raft leader changed: * -> $", DiscoveredLeader),
    ("transferring raft leadership to replica ID $", TransferStarted),
    ("applying Raft snapshot at index", ActsAsFollower),
    ("applying RAFT snapshot [id=", ActsAsFollower),
    ("applying VIA_SNAPSHOT_QUEUE snapshot", ActsAsFollower),
    ("initiating graceful shutdown of server", ShutDown),
    ("server drained and shutdown completed", ShutDown),
    ("clock synchronization error: this node is more than", Crashed(false)),
    ("awaiting `cockroach init`", Meaning::Ineligible(Ineligibility::NoCluster)),
    ("--join flag specified, awaiting init command", Meaning::Ineligible(Ineligibility::NoCluster)),
    ("unable to contact the other nodes in the cluster", Error),
    ("doesn't match server cluster ID", Error),
];
