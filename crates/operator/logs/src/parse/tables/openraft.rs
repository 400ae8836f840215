//! openraft's log phrases.
//!
//! In a [pattern](crate::parse::pattern), `$` is a server, `#` a term, `%` a list of servers, `*` anything and `&` "and".

use crate::line::{Ineligibility, Rejection};
use crate::parse::phrases::{Meaning, Rows, Vocabulary};
use crate::program::Program;
use Meaning::{
    ActsAsFollower, ActsAsLeader, BecameCandidate, BecameFollower, BecameLeader, Crashed, DiscoveredLeader,
    DiskProblem, ElectionTimeout, Error, FollowerUnreachable, FollowsLeader, Ignored, NoLeaderError,
    ReceivedVoteRequest, Reconnected, RejectedVote, SawHigherTerm, ShutDown, StartedPreVote, SteppedDown,
    TransferStarted, Unreachable,
};

/// From `openraft/src`, versions 0.8 to 0.10. A rejection follows the line that names the candidate.
///
/// openraft orders votes by term and then by candidate, so a term may have several leaders in succession. No
/// row captures a candidate's term, and `DiscoveredLeader` exempts a leader's term from the invariant checks.
pub(super) const VOCABULARY: Vocabulary = Vocabulary {
    program: Some(Program::Openraft),
    markers: &["openraft::"],
    writer: &[
        "become leader id=$",
        "quit leader id=$",
        "id=$ state becomes",
        "startup done: id=$",
        "startup done, id=$",
        "new candidate: {*-N$:",
        "HeartbeatWorker(id=$,",
        "id=$ becomes leader",
        "id=$ steps down",
        "set_target_state: id: $,",
    ],
    group: &[],
    prefix: "",
    term: &[],
    voters: &[" progress:{%"],
    rows: &[
        ("a quorum granted my vote", BecameLeader),
        ("::establish_leader", BecameLeader),
        ("become leader", BecameLeader),
        ("startup begin&effective: *configs: [], ", Meaning::Ineligible(Ineligibility::NoCluster)),
        ("startup done*id=$&target_state: Learner", Meaning::OwnName),
        ("transitioning to leader state", BecameLeader),
        ("{state=Leader id=", ActsAsLeader),
        ("quit leader", SteppedDown),
        ("vote is changing from * to T#-N$:committed", DiscoveredLeader),
        ("my_vote: T#-N$:committed", DiscoveredLeader),
        ("my_vote=T#-N$:committed", DiscoveredLeader),
        ("change to CandidateState", ElectionTimeout),
        ("RaftCore shutdown complete", ShutDown),
        ("trigger pre-vote", StartedPreVote),
        ("trigger election", ElectionTimeout),
        ("handle vote request: req: {vote:T*-N$:", ReceivedVoteRequest),
        ("reject vote-request: by last_log_id", RejectedVote(Rejection::StaleLog)),
        ("reject vote-request: leader lease", RejectedVote(Rejection::HasLeader)),
        ("while requesting vote*target=$", Unreachable),
        ("error replication to target=$&seen a higher vote", SawHigherTerm),
        ("RevertToFollower: target: $,", SawHigherTerm),
        ("error replication to target=$", FollowerUnreachable),
        ("timeout while confirming leadership&target=$", FollowerUnreachable),
        ("timeout*target=$", Unreachable),
        ("timeout while sending * RPC to target", ActsAsLeader),
        ("error sending * RPC to target", ActsAsLeader),
        ("vote is changing from * to #-$:committed", DiscoveredLeader),
        ("vote is changing from * to <T#-N$:Q>", DiscoveredLeader),
        ("handle_vote_req req={vote:T*-N$:", ReceivedVoteRequest),
        ("received Notify::HigherVote", SawHigherTerm),
        ("startup done: *target_state: Leader", BecameLeader),
        ("startup done: *target_state: Follower", BecameFollower),
        ("quit RaftCore::main on error&err=Stopped", ShutDown),
        ("quit RaftCore::main on error", Crashed(false)),
        ("my_vote=#-$:committed", DiscoveredLeader),
        ("new candidate: ", BecameCandidate),
        ("seen a greater log id", Error),
        ("received Notify::ReplicationStorageError", DiskProblem),
        ("leader has removed target", ActsAsLeader),
        ("RaftCore exited res=Err(JoinError::Panic", Crashed(false)),
        ("core_result=Err(Panicked)", Crashed(false)),
        // 0.10
        // The server that initialises a cluster "becomes leader" and "steps down" in term 0, before any
        // election.
        ("id=$ becomes leader", Meaning::OwnName),
        ("steps down from leader", BecameFollower),
        ("HeartbeatWorker(id=*, target=$) failed to send", FollowerUnreachable),
        ("RaftCore exited: Ok(Err(Stopped))", ShutDown),
        ("while requesting *, target: $", Unreachable),
        ("target=$ heartbeat failed", FollowerUnreachable),
        ("target=$ the target replied after", Reconnected),
        ("error replication to target: $,", FollowerUnreachable),
        ("vote request: req: {vote:<T*-N$:", ReceivedVoteRequest),
        ("my_vote: <T#-N$:Q>", DiscoveredLeader),
        ("reject pre-vote-request: leader lease", RejectedVote(Rejection::HasLeader)),
        ("reject pre-vote-request: by last_log_id", RejectedVote(Rejection::StaleLog)),
        ("received Notification::HigherVote, target: $,", SawHigherTerm),
        ("received Notification::StorageError", DiskProblem),
        ("startup done, *target_state: Follower", BecameFollower),
        ("startup done, *target_state: Leader", BecameLeader),
        ("RaftCore::main error: ", Crashed(false)),
        ("quorum-ack lease has not yet expired", ActsAsLeader),
        ("skip election, already a leader", ActsAsLeader),
        ("already a Leader, ignore election trigger", ActsAsLeader),
        ("removed Leader steps down: transfer leadership to $", TransferStarted),
        ("snapshot transmission aborted, higher vote seen", SawHigherTerm),
        // 0.7
        ("set_target_state: id: *target_state: Leader", BecameLeader),
        ("set_target_state: id: *target_state: Candidate", BecameCandidate),
        ("set_target_state: id: *target_state: Follower", BecameFollower),
        ("state becomes: ", SteppedDown),
        ("reverting to follower state due to greater term", BecameFollower),
        ("within election timeout minimum, candidate_id: $", RejectedVote(Rejection::HasLeader)),
        ("node has shutdown", ShutDown),
        ("leader recv from replication_rx", ActsAsLeader),
        ("new membership config received from leader", ActsAsFollower),
        ("delete inconsistent log since", ActsAsFollower),
        // Only a leader runs these modules, but their tasks log their exit after it has stepped down.
        ("openraft::replication&quit", Ignored),
        ("openraft::replication&close", Ignored),
        ("openraft::replication&Close", Ignored),
        ("openraft::replication&cancel", Ignored),
        ("openraft::replication&weak_tx", Ignored),
        ("openraft::replication&Shutdown", Ignored),
        ("openraft::replication&igher", Ignored),
        ("openraft::replication:", ActsAsLeader),
        ("handler::replication_handler:", ActsAsLeader),
        ("handler::leader_handler:", ActsAsLeader),
        ("openraft::core::heartbeat::heartbeat_send:", ActsAsLeader),
    ],
};

/// Phrases whose lines don't contain one of the program's markers.
pub(super) const UNMARKED: Rows = &[
    ("become leader id=", BecameLeader),
    ("has to forward request to: Some($)", FollowsLeader),
    ("has to forward request to: None", NoLeaderError),
    ("ForwardToLeader { leader_id: Some($)", FollowsLeader),
    ("ForwardToLeader { leader_id: None", NoLeaderError),
    ("not enough for a quorum, cluster", Error),
];
