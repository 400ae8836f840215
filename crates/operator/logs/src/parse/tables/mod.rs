//! The phrases of each supported program, one file per program.

mod camunda;
mod cockroachdb;
mod common;
mod dragonboat;
mod etcd;
mod hashicorp;
mod kafka;
mod mongodb;
mod nats;
mod openraft;
mod rabbitmq;
mod ratis;
mod redpanda;
mod tikv;
mod yugabytedb;
mod zookeeper;

pub(super) use cockroachdb::{FIRST_RANGE, GOSSIP, REPLICAS};
pub(super) use common::{CRITICAL_PHRASES, FATAL_LEVELS};
pub(super) use etcd::{DAMAGED_DATA, REJECTED_NAMES};
pub(super) use zookeeper::EPOCH;

use super::phrases::{Meaning, Rows, Vocabulary};
use crate::line::{Ineligibility, Kind, LinkErrorKind, Rejection};
use std::sync::LazyLock;

const PRE_VOTE: Kind = Kind::PreVote;
const VOTE: Kind = Kind::RequestVote;
const PRE_VOTE_REPLY: Kind = Kind::PreVoteReply;
const VOTE_REPLY: Kind = Kind::RequestVoteReply;
const OLDER_LOG: Option<Rejection> = Some(Rejection::StaleLog);
const HAS_LEADER: Option<Rejection> = Some(Rejection::HasLeader);
const NO_REPLY: Meaning = Meaning::UnreachableBecause(LinkErrorKind::NoReply, "no reply");
const HAS_VOTED: Option<Rejection> = Some(Rejection::HasVoted);

/// An error to quote, from a server with no leader, from a leader, and from a leader that steps down over it.
const NO_LEADER_WITH_ERROR: Meaning = Meaning::Both(&Meaning::NoLeaderError, &Meaning::Error);
const LEADER_ERROR: Meaning = Meaning::Both(&Meaning::ActsAsLeader, &Meaning::Error);
const STEPPED_DOWN_WITH_ERROR: Meaning = Meaning::Both(&Meaning::SteppedDown, &Meaning::Error);
/// An error to quote, from a server that may have found its leader since.
const WAITING_WITH_ERROR: Meaning = Meaning::Both(&Meaning::AwaitingLeader, &Meaning::Error);
/// An election timeout, with the reason why the server doesn't campaign or doesn't win.
const TIMEOUT_WITH_ERROR: Meaning = Meaning::Both(&Meaning::ElectionTimeout, &Meaning::Error);
/// A connection between servers was refused because of their credentials, certificates or cluster identity.
const WRONG_CREDENTIALS: Meaning = Meaning::Refused(LinkErrorKind::Authentication);
const WRONG_CERTIFICATE: Meaning = Meaning::Refused(LinkErrorKind::Tls);
const WRONG_CLUSTER: Meaning = Meaning::Refused(LinkErrorKind::Mismatch);
/// It isn't a member, and says why.
const REMOVED: Meaning = Meaning::Both(&Meaning::Ineligible(Ineligibility::NotVoter), &Meaning::Error);
/// It hasn't joined a cluster, and says why.
const NO_CLUSTER: Meaning = Meaning::Both(&Meaning::Ineligible(Ineligibility::NoCluster), &Meaning::Error);
/// A vote request failed. This may be logged late, after the server has found a leader.
const VOTE_REQUEST_FAILED: Meaning = Meaning::Both(&Meaning::AwaitingLeader, &Meaning::Unreachable);
/// It starts another election, and lists the replies to the previous one.
pub(super) const RETRIED_ELECTION: Meaning = Meaning::Both(&Meaning::BecameCandidate, &NO_REPLY);
/// None of the listed peers replied to its pre-vote.
const UNANSWERED: Meaning = Meaning::Both(&Meaning::StartedPreVote, &NO_REPLY);
/// The listed peers are down, so there is no quorum.
const QUORUM_DOWN: Meaning = Meaning::Both(
    &Meaning::Ineligible(Ineligibility::NoQuorum),
    &Meaning::UnreachableBecause(LinkErrorKind::Other, "down"),
);
/// While looking for a leader, it hears that the first server (possibly itself) votes for the second.
pub(super) const VOTE_NOTIFICATION: Meaning = Meaning::Both(&Meaning::NoLeader, &Meaning::Reconnected);

/// Patterns that capture a server's ID and the address that the transport layer uses. A line may have
/// several.
pub(super) const ADDRESSES: [&str; 2] = [
    // YugabyteDB and Kudu
    "permanent_uuid: \"$\" *{ host: \"$\" port: # }",
    // Dragonboat
    "added bootstrap ConfigChangeAddNode, $, $",
];

/// Patterns that capture the writer's configured name, in etcd's lines.
pub(super) const CONFIGURED_NAMES: [&str; 6] = [
    "local-member-attributes=*{Name:$ ",
    "published {Name:$ ",
    "starting an etcd server& name=$",
    "closing etcd server& name=$",
    "embed: name = $",
    "etcdserver: name = $",
];

/// The phrases that a process may log before its startup banner, or instead of it.
pub(super) const FIRST_LINES: [&[&str]; 2] = [&etcd::FIRST_LINES, &common::FIRST_LINES];

/// The programs that have their own format for everything they log about elections.
pub(super) const VOCABULARIES: [&Vocabulary; 12] = [
    &kafka::VOCABULARY,
    &ratis::VOCABULARY,
    &zookeeper::VOCABULARY,
    &mongodb::VOCABULARY,
    &yugabytedb::VOCABULARY,
    &redpanda::VOCABULARY,
    &camunda::VOCABULARY,
    &rabbitmq::VOCABULARY,
    &nats::VOCABULARY,
    &cockroachdb::VOCABULARY,
    &dragonboat::VOCABULARY,
    &openraft::VOCABULARY,
];

/// The tables for lines without a program's marker. The phrases that any program may use come last.
const UNMARKED_TABLES: [Rows; 16] = [
    etcd::UNMARKED,
    dragonboat::UNMARKED,
    cockroachdb::UNMARKED,
    tikv::UNMARKED,
    hashicorp::UNMARKED,
    kafka::UNMARKED,
    ratis::UNMARKED,
    zookeeper::UNMARKED,
    mongodb::UNMARKED,
    yugabytedb::UNMARKED,
    redpanda::UNMARKED,
    camunda::UNMARKED,
    rabbitmq::UNMARKED,
    nats::UNMARKED,
    openraft::UNMARKED,
    common::UNMARKED,
];

/// What applications log around their Raft library. Most of these lines don't name their writer.
pub(super) static UNMARKED: LazyLock<Vocabulary> = LazyLock::new(|| Vocabulary {
    program: None,
    markers: &[],
    writer: &[
        "local-member-id=$",
        "[peer_id=$]",
        "[raft_id=$]",
        " node=$",
        "| $: state changed",
        "| $: leader changed",
        "raft leader is $ (this host)",
        "] [ $ ] I am the leader!",
        " [$ Term:#] server.",
    ],
    // Older versions of TiKV and CockroachDB: `[region 12] 34 became leader at term 5`.
    group: &[("[region ", "]"), ("not leader for region ", ","), ("[range ", "]")],
    prefix: "",
    term: &[],
    voters: &["updated peer set (*): [%"],
    rows: UNMARKED_TABLES.concat().leak(),
});

#[cfg(test)]
mod tests {
    use super::*;
    use crate::parse::pattern::find;

    /// A row is useless if its own phrase doesn't match it, or matches an earlier row with another meaning.
    #[test]
    fn no_row_is_shadowed_by_an_earlier_one() {
        let mut hidden = Vec::new();
        for vocabulary in VOCABULARIES.into_iter().chain([&*UNMARKED]) {
            for (pattern, meaning) in vocabulary.rows {
                let text = if pattern.split('&').any(|part| part.ends_with('%')) { ")" } else { "" };
                let line = pattern.replace(['$', '#', '%'], "7").replace(['&', '*'], "~") + text;
                let first = vocabulary.rows.iter().find(|(pattern, _)| find(pattern, &line).is_some());
                if first.is_none_or(|(_, first)| first != meaning) {
                    hidden.push(format!("{pattern}: {first:?}"));
                }
            }
        }
        assert_eq!(hidden, [""; 0]);
    }
}
