//! ZAB's rules.
//!
//! Each rule has an id here, and two things in one of the submodules. A [`RuleInfo`] says what the rule requires,
//! where it comes from and what goes wrong without it. A struct holds the values that the rule applies to: a
//! handler passes it to `fx`, and it provides the rule's sentence and its row on the step's card.
//!
//! The list is mostly in phase order, but links refer to rules by index, so new ones must be added at the end.
//!
//! See the crate documentation for the sources that are cited.

mod broadcast;
mod discovery;
mod election;
mod snapshot;
mod synchronization;

pub(crate) use self::{broadcast::*, discovery::*, election::*, snapshot::*, synchronization::*};
use crate::history::Zxid;
use protocol::{Claim, Clause, Field, Index, PastAction, RuleId, RuleInfo, Trust};

protocol::rules! {
    [pub] crate::Zab;

    // Phase 0: election.
    /// Histories are compared by epoch before zxid.
    election::EPOCH_BEFORE_ZXID: EpochBeforeZxid;
    /// Votes are totally ordered.
    election::LARGER_ID_BREAKS_TIES: LargerIdBreaksTies;
    /// A server adopts any better vote that it hears of.
    election::ADOPT_A_BETTER_VOTE: AdoptABetterVote, AdoptALargerZxid, AdoptALargerId;
    /// A server reports the history that it has logged.
    election::REPORT_WHAT_IS_LOGGED: ReportWhatIsLogged;
    /// Votes from earlier rounds don't count.
    election::VOTES_OF_THIS_ROUND_ONLY: VotesOfThisRoundOnly;
    /// A server voting in an earlier round is told about the current one.
    election::ANSWER_EARLIER_ROUNDS: AnswerEarlierRounds;
    /// A server with a quorum waits briefly in case a better vote arrives.
    election::WAIT_FOR_BETTER_VOTES: WaitForBetterVotes;
    /// A server only joins a leader that a quorum supports.
    election::JOIN_WHOM_A_QUORUM_FOLLOWS: JoinWhomAQuorumFollows;

    // All phases.
    /// A quorum is more than half of the servers.
    election::QUORUM_IS_A_MAJORITY: QuorumIsAMajority;
    /// A follower that loses its leader looks for another.
    election::NO_LEADER_NO_FOLLOWER: NoLeaderNoFollower;
    /// A leader that loses its quorum steps down.
    election::NO_QUORUM_NO_LEADER: NoQuorumNoLeader;

    // Phase 1: discovery.
    /// A new epoch is higher than any that a quorum has accepted.
    discovery::EPOCH_ABOVE_ALL: EpochAboveAll;
    /// `acceptedEpoch` is persistent.
    discovery::ACCEPTED_EPOCH_SURVIVES_CRASH: AcceptedEpochSurvivesCrash;
    /// `currentEpoch` is persistent.
    discovery::CURRENT_EPOCH_SURVIVES_CRASH: CurrentEpochSurvivesCrash;
    /// A server never follows a leader of an earlier epoch.
    discovery::ACCEPT_NO_EARLIER_EPOCH: AcceptNoEarlierEpoch;
    /// A server acknowledges each epoch to only one leader.
    discovery::ACK_AN_EPOCH_ONCE: AckAnEpochOnce;
    /// No server in the quorum has a more recent history than the leader.
    discovery::LEADER_KNOWS_MOST: LeaderKnowsMost;

    // Phase 2: synchronization.
    /// A follower deletes transactions that its leader doesn't have.
    synchronization::TRUNCATE_WHAT_THE_LEADER_LACKS: TruncateWhatTheLeaderLacks;
    /// The history is written to disk before the epoch.
    synchronization::HISTORY_BEFORE_EPOCH: HistoryBeforeEpoch;
    /// NEWLEADER is only acknowledged once the history is on disk.
    synchronization::ACK_NEWLEADER_WHEN_DURABLE: AckNewleaderWhenDurable;
    /// A quorum has the leader's history before the leader serves clients.
    synchronization::NEWLEADER_QUORUM_FIRST: NewleaderQuorumFirst;
    /// New proposals also go to followers that are still synchronizing.
    synchronization::PROPOSE_TO_ALL_THAT_SYNCHRONIZE: ProposeToAllThatSynchronize;
    /// UPTODATE includes the commits made during synchronization.
    synchronization::UPTODATE_TELLS_ALL_COMMITTED: UptodateTellsAllCommitted;
    /// A follower only serves clients after UPTODATE.
    synchronization::SERVE_AFTER_UPTODATE: ServeAfterUptodate;

    // Phase 3: broadcast.
    /// With `next-zxid-check`, a follower rejects gaps in the zxids.
    broadcast::NEXT_ZXID_ONLY: NextZxidOnly;
    /// A proposal is only acknowledged once it is on disk.
    broadcast::LOG_BEFORE_ACK: LogBeforeAck;
    /// A leader only counts its own copy once it is on disk.
    broadcast::LEADER_COUNTS_ITSELF_WHEN_LOGGED: LeaderCountsItselfWhenLogged;
    /// A transaction is only committed once a quorum has logged it.
    broadcast::COMMIT_ON_A_QUORUM: CommitOnAQuorum;
    /// A transaction is only delivered once it is committed.
    broadcast::DELIVER_AFTER_COMMIT: DeliverAfterCommit;
    /// Transactions are delivered in order, without gaps.
    broadcast::DELIVER_IN_ORDER: DeliverInOrder;
    /// With `sync-before-read`, a server syncs with its leader before each read.
    broadcast::SYNC_BEFORE_READ: SyncBeforeRead;
    /// A follower forwards a sync to its leader.
    broadcast::SYNC_ASKS_THE_LEADER: SyncAsksTheLeader;

    // Snapshots.
    /// A snapshot only covers delivered transactions.
    snapshot::SNAPSHOT_ONLY_DELIVERED: SnapshotOnlyDelivered;
    /// A snapshot counts as part of the history, even when the log is empty.
    snapshot::SNAPSHOT_COUNTS_AS_HISTORY: SnapshotCountsAsHistory;
    /// A leader sends its snapshot if it has discarded transactions that a follower needs.
    snapshot::SNAP_WHAT_IS_GONE: SnapWhatIsGone;

    // Crash recovery.
    /// A partly written transaction is discarded.
    broadcast::DROP_TORN_TRANSACTIONS: DropTornTransactions;

    // Clients that change servers.
    /// A server refuses a client that has seen a later zxid than its own.
    broadcast::REFUSE_CLIENTS_AHEAD: RefuseClientsAhead;
}

const SAFETY: RuleInfo = RuleInfo::SAFETY;
const LIVENESS: RuleInfo = RuleInfo::LIVENESS;
const OPTION: RuleInfo = RuleInfo::OPTION;

// The headings in *Zab 1.0* that a step's card cites.
pub(crate) const DISCOVERY: &str = "phase 1";
pub(crate) const SYNCHRONIZATION: &str = "phase 2";
pub(crate) const BROADCAST: &str = "phase 3";

pub(crate) const fn zab(heading: &'static str, rule: RuleId) -> Clause {
    Clause { paper: "Zab 1.0", heading, rule }
}

/// Why a follower leaves its leader, or a leader steps down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cause {
    Disconnected,
    TimedOut,
    LeaderIsLooking,
}

protocol::enum_field!(Cause: Disconnected, TimedOut, LeaderIsLooking);

impl Field for Zxid {
    const SIZE: usize = 8;
    const SAMPLES: &'static [Zxid] =
        &[Zxid { epoch: 4, counter: 1 }, Zxid { epoch: 4, counter: 3 }, Zxid { epoch: 0, counter: 0 }];

    fn pack(self) -> u64 {
        self.to_bits()
    }

    fn unpack(bits: u64) -> Zxid {
        Zxid::from_bits(bits)
    }

    fn text(self) -> String {
        self.to_string()
    }
}

/// Without either of these rules, a server may acknowledge transactions that aren't on disk yet.
pub(crate) const DURABLE_ACK_RULES: [RuleId; 2] = [LOG_BEFORE_ACK, ACK_NEWLEADER_WHEN_DURABLE];

/// Returns the claim made by a sentence that counts `have` servers as having logged everything up to `index`.
fn logged(have: usize, index: Index, trust: Trust) -> Vec<Claim> {
    match trust {
        Trust::Done => vec![Claim::some(have, PastAction::Stored(index))],
        Trust::Said => vec![Claim::some(have, PastAction::Held(index))],
        Trust::Counted => Vec::new(),
    }
}
