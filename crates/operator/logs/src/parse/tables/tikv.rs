//! The phrases that TiKV and Qdrant log around the lines of raft-rs.
//!
//! In a [pattern](crate::parse::pattern), `$` is a server, `#` a term, `%` a list of servers, `*` anything and `&` "and".

use crate::line::Ineligibility;
use crate::parse::phrases::{Meaning, Rows};
use Meaning::{
    ActsAsFollower, ActsAsLeader, BecameLeader, DiskProblem, Error, FollowsLeader, LostData, NoLeader,
    NoLeaderError, RequestServed, ShutDown, Started,
};

pub(super) const UNMARKED: Rows = &[
    // Rust's plain logger drops the library's fields, including the server's ID.
    ("raft::raft: became leader at term", BecameLeader),
    ("raft::raft: became candidate at term", Meaning::BecameCandidate),
    ("raft::raft: became follower at term", Meaning::BecameFollower),
    // Qdrant
    ("leader will be established in approximately", Started),
    ("Can't initialize consensus", Meaning::Crashed(false)),
    ("Consensus stopped with error", Meaning::Crashed(false)),
    // TiKV
    ("leader missing longer than", NoLeader),
    ("to_commit * is out of range", LostData),
    ("is not leader for region*leader may None", NoLeader),
    ("is not leader for region*leader may Some(id: $ ", FollowsLeader),
    ("not_leader { region_id: * leader { id: $ ", FollowsLeader),
    ("not_leader {region_id: * leader {id: $ ", FollowsLeader),
    ("Vote is stale, current", Error),
    ("raft message is stale&Vote", Error),
    ("peer is still a valid member of region", NoLeaderError),
    ("peer is not a valid member of region", Meaning::Ineligible(Ineligibility::NotVoter)),
    ("receives gc message, trying to remove", Meaning::Ineligible(Ineligibility::NotVoter)),
    // PD sends its commands to a region's leader.
    ("try to transfer leader&from_peer=\"id: $ ", BecameLeader),
    ("try to transfer leader&[region ", ActsAsLeader),
    ("try to change peer&region", ActsAsLeader),
    ("[\"try to merge\"] [merge=", ActsAsLeader),
    ("[\"try to split\"] [region", ActsAsLeader),
    ("try to batch split region", ActsAsLeader),
    // Tasks that only a region's leader runs.
    ("[\"transfer leader\"] [peer", ActsAsLeader),
    ("reject to transfer leader", ActsAsLeader),
    ("propose conf change peer", ActsAsLeader),
    ("there is a pending conf change, try later&[peer_id=", ActsAsLeader),
    ("rejects unsafe conf change request", ActsAsLeader),
    ("rejects remove leader request directly", ActsAsLeader),
    ("notify pd with change peer region", ActsAsLeader),
    ("notify pd with split", ActsAsLeader),
    ("notify pd with merge", ActsAsLeader),
    ("require updating max ts", ActsAsLeader),
    ("succeed to update max timestamp", ActsAsLeader),
    ("[\"ignoring conf change\"]", ActsAsLeader),
    ("can not request snapshot on leader", ActsAsLeader),
    ("requesting snapshot&region_id=", ActsAsLeader),
    ("[\"sent snapshot\"] [duration=&region_id=", ActsAsLeader),
    // Only a successful snapshot counts. One may fail long after its sender has stepped down.
    ("report snapshot status&status=Finish", ActsAsLeader),
    ("execute admin command", RequestServed),
    ("Welcome to TiKV", Started),
    ("reject transferring leader&from=$", FollowsLeader),
    ("begin to apply snapshot&region", ActsAsFollower),
    ("[\"restored snapshot\"]", ActsAsFollower),
    ("disk usage Normal->Al", DiskProblem),
    ("disk usage AlmostFull->AlreadyFull", DiskProblem),
    ("[\"no available space\"]", DiskProblem),
    (", stopping server...&receive signal ", ShutDown),
];
