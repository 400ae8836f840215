//! The named rules of the protocol.
//!
//! Each rule has an id here, and two things in one of the submodules. A [`RuleInfo`] says what the rule requires,
//! where it comes from and what goes wrong without it. A struct holds the values that the rule applies to: a
//! handler passes it to `fx`, and it provides the rule's sentence and its row on the step's card.
//!
//! The list starts in the order of Raft Fig. 2. Links identify rules by position, so new rules must go at the
//! end.

mod all_servers;
mod append_entries;
mod client;
mod client_sessions;
mod counts;
mod disk;
mod election;
mod extra;
mod leader;
mod log_ends;
mod membership;
mod options;
mod reads;
mod request_vote;
mod snapshot;
mod transfer;

pub(crate) use self::{
    all_servers::*, append_entries::*, client::*, client_sessions::*, disk::*, election::*, extra::*,
    leader::*, membership::*, options::*, reads::*, request_vote::*, snapshot::*, transfer::*,
};
pub(crate) use counts::{Count, Counted};
use protocol::{Check, Clause, RuleId, RuleInfo};

protocol::rules! {
    [pub] crate::Raft;

    // Persistent state.
    /// A new term is saved to disk before the server acts on it.
    all_servers::TERM_SURVIVES_CRASH: TermSurvivesCrash;
    /// A vote is saved to disk with its term.
    all_servers::VOTE_SURVIVES_CRASH: VoteSurvivesCrash;
    /// A message isn't sent until the state it describes is on disk.
    all_servers::DISK_BEFORE_SEND: DiskBeforeSend;

    // Rules for all servers.
    /// Committed entries are applied in order.
    all_servers::APPLY_IN_ORDER: ApplyInOrder;
    /// A server adopts any newer term it sees.
    all_servers::ADOPT_HIGHER_TERM: AdoptHigherTerm;
    /// A leader or candidate steps down when it sees a newer term.
    all_servers::STEP_DOWN: StepDown;

    // Rules for followers and candidates.
    /// A server that doesn't hear from a leader starts an election.
    election::TIMEOUT_STARTS_ELECTION: TimeoutStartsElection;
    /// Election timeouts are random.
    election::RANDOM_TIMEOUT: RandomTimeout;
    /// Each election starts a new term.
    election::NEW_TERM_PER_ELECTION: NewTermPerElection;
    /// A message from the leader restarts the election timer.
    election::HEARTBEATS_RESTART_TIMER: HeartbeatsRestartTimer;
    /// Granting a vote restarts the election timer.
    election::VOTING_RESTARTS_TIMER: VotingRestartsTimer;
    /// A candidate follows a leader that has already won its term.
    election::YIELD_TO_LEADER: YieldToLeader;
    /// A candidate that steps down within a term keeps its vote.
    election::KEEP_VOTE_ON_STEP_DOWN: KeepVoteOnStepDown;

    // RequestVote.
    /// A server doesn't vote in an old term.
    request_vote::REFUSE_STALE_CANDIDATES: RefuseStaleCandidates, RefuseStalePreCandidates;
    /// A server votes once per term.
    request_vote::ONE_VOTE_PER_TERM: OneVotePerTerm;
    /// A server doesn't vote for a candidate whose log is behind its own.
    request_vote::UP_TO_DATE_LOG: UpToDateLog;
    /// Logs are compared by last term first, then by length.
    request_vote::COMPARE_TERM_FIRST: CompareTermFirst;
    /// A vote only counts in the term it was granted for.
    request_vote::VOTES_OF_THIS_TERM_ONLY: VotesOfThisTermOnly, PreVotesOfNextTermOnly;
    /// A duplicated vote counts once.
    request_vote::VOTES_ARE_A_SET: VotesAreASet, VoteCounted;
    /// Exactly half of the servers isn't a majority.
    request_vote::MORE_THAN_HALF: MoreThanHalf;

    // AppendEntries.
    /// Requests from a leader of an earlier term are rejected.
    append_entries::REFUSE_STALE_LEADERS: RefuseStaleLeaders, RefuseStaleSnapshots;
    /// New entries must not leave a gap in the log.
    append_entries::PREV_ENTRY_EXISTS: PrevEntryExists;
    /// The entry before the new ones must match the leader's.
    append_entries::PREV_TERM_MATCHES: PrevTermMatches;
    /// Entries that don't conflict are kept.
    append_entries::KEEP_WHAT_MATCHES: KeepWhatMatches;
    /// A conflicting entry is deleted along with everything after it.
    append_entries::DELETE_ALL_THAT_FOLLOWS: DeleteAllThatFollows;
    /// A follower only commits entries that the leader's request has checked.
    append_entries::COMMIT_ONLY_WHAT_WAS_CHECKED: CommitOnlyWhatWasChecked;
    /// The commit index never decreases.
    append_entries::KEEP_HIGHER_COMMIT: KeepHigherCommit;

    // Rules for leaders.
    /// A leader sends regular heartbeats.
    leader::SEND_HEARTBEATS: SendHeartbeats;
    /// A leader starts its term with an empty entry.
    leader::NO_OP_AT_TERM_START: NoOpAtTermStart;
    /// After a rejection, the leader retries from an earlier index.
    leader::BACK_UP_AND_RETRY: BackUpAndRetry, AcknowledgedButRefused;
    /// Lost entries are resent.
    leader::RESEND_UNTIL_STORED: ResendUntilStored;
    /// An acknowledgement only counts in the term it was sent in.
    leader::CONFIRMATIONS_OF_THIS_TERM_ONLY: IgnoreStaleReplies;
    /// An acknowledgement only covers the entries in its request.
    leader::COUNT_WHAT_WAS_SENT: CountWhatWasSent;
    /// An entry counts as stored when it is acknowledged, not when it is sent.
    leader::COUNT_AFTER_CONFIRMATION: CountAfterConfirmation, CopyCounted;
    /// The hint in a rejection isn't an acknowledgement.
    leader::REFUSAL_CONFIRMS_NOTHING: RefusalConfirmsNothing;
    /// A leader counts its own copy once it is on disk.
    leader::COUNT_ITSELF_WHEN_DURABLE: CountItselfWhenDurable, OwnCopyCounts;
    /// A leader only commits entries from its own term by counting replicas.
    leader::COMMIT_OWN_TERM_ONLY: CommitOwnTermOnly, OwnEntryCommitted;
    /// Uncommitted entries from older terms don't block newer ones.
    leader::LOOK_PAST_OLD_TERMS: LookPastOldTerms;

    // Clients.
    /// A follower redirects clients to the leader.
    client::REDIRECT_WITH_HINT: RedirectWithHint;
    /// A client only gets its result after the command has been applied.
    client::RESPOND_AFTER_APPLYING: RespondAfterApplying;
    /// A leader that steps down reports an unknown outcome, not a failure.
    client::UNKNOWN_IS_NOT_FAILED: UnknownIsNotFailed;
    /// A retried command takes effect once.
    client::RUN_EACH_COMMAND_ONCE: RunEachCommandOnce, AlreadyInTheLog, Overtaken;

    // Extensions.
    /// With pre-vote: a server checks that it could win before starting an election.
    options::ASK_BEFORE_STANDING: PreVoteBeforeElection;
    /// With pre-vote: a server that has a leader refuses pre-votes.
    options::NO_PRE_VOTE_WHILE_LED: NoPreVoteWhileLed;
    /// With pre-vote: a refusal carries the voter's newer term.
    options::REFUSAL_CARRIES_TERM: RefusalCarriesTerm;
    /// With leader stickiness: a server that has a leader ignores candidates.
    options::IGNORE_CANDIDATES_WHILE_LED: IgnoreCandidatesWhileLed;
    /// With check-quorum: a leader that can't reach a majority steps down.
    options::STEP_DOWN_WITHOUT_QUORUM: StepDownWithoutQuorum;

    // Leadership transfer.
    /// A leader doesn't accept commands during a transfer.
    transfer::NO_COMMANDS_DURING_TRANSFER: NoCommandsDuringTransfer;
    /// The target must have the whole log before it starts its election.
    transfer::CATCH_UP_BEFORE_TRANSFER: CatchUpBeforeTransfer;
    /// A transfer that takes too long is abandoned.
    transfer::GIVE_UP_TRANSFER: GiveUpTransfer;
    /// With leader stickiness: the leader's chosen successor isn't ignored.
    transfer::HEAR_THE_SUCCESSOR: HearTheSuccessor;

    // Log compaction.
    /// A snapshot only covers applied entries.
    snapshot::SNAPSHOT_ONLY_APPLIED: SnapshotOnlyApplied;
    /// A snapshot includes the client sessions.
    snapshot::SNAPSHOT_KEEPS_SESSIONS: SnapshotKeepsSessions;
    /// A leader sends its snapshot in place of compacted entries.
    snapshot::SEND_SNAPSHOT: SendSnapshot;
    /// A snapshot is only installed once every chunk has arrived.
    snapshot::WAIT_FOR_ALL_PARTS: WaitForAllParts;
    /// A snapshot replaces a log that doesn't contain its last entry.
    snapshot::DISCARD_CONFLICTING_LOG: DiscardConflictingLog, KeepWhatFollows;
    /// An old snapshot doesn't roll back a follower's state.
    snapshot::IGNORE_OLD_SNAPSHOTS: IgnoreOldSnapshots;
    /// Entries inside a follower's snapshot are assumed to match the leader's.
    snapshot::MATCH_INSIDE_SNAPSHOT: MatchInsideSnapshot;

    // Reads that bypass the log.
    /// A leader confirms with a majority that it is still the leader before answering a read.
    reads::CONFIRM_LEADERSHIP_BEFORE_READS: ConfirmLeadershipBeforeReads, ReadUnderLease;
    /// A new leader finds out what is committed before it answers reads.
    reads::COMMIT_BEFORE_READS: CommitBeforeReads;
    /// Only heartbeats sent after a read arrives can confirm it.
    reads::HEARTBEATS_AFTER_THE_READ: HeartbeatsAfterTheRead;
    /// With leases: no new leader is elected while a lease may be in force.
    reads::NO_ELECTION_DURING_LEASE: NoElectionDuringLease;
    /// With leases: a lease starts when the heartbeats are sent.
    reads::LEASE_FROM_SENDING: LeaseFromSending;
    /// With leases: a leader gives up its lease before a transfer.
    reads::DROP_LEASE_BEFORE_TRANSFER: DropLeaseBeforeTransfer;

    // Membership changes.
    /// A server uses the latest configuration in its log, committed or not.
    membership::USE_LATEST_CONFIGURATION: UseLatestConfiguration;
    /// A change can't start until the previous one is committed.
    membership::ONE_CHANGE_AT_A_TIME: OneChangeAtATime;
    /// A change can't start until the leader has committed an entry from its own term.
    membership::COMMIT_BEFORE_CHANGE: CommitBeforeChange;
    /// A leader that is being removed doesn't count itself.
    membership::REMOVED_LEADER_DOES_NOT_COUNT: RemovedLeaderDoesNotCount;
    /// A removed leader steps down.
    membership::STEP_DOWN_WHEN_REMOVED: StepDownWhenRemoved;
    /// A server handles requests even from servers outside its configuration.
    membership::ANSWER_STRANGERS: AnswerNonMembers;
    /// A snapshot includes the configuration.
    membership::SNAPSHOT_KEEPS_MEMBERS: SnapshotKeepsMembers;
    /// A new server doesn't count until it has caught up.
    membership::CATCH_UP_BEFORE_VOTING: CatchUpBeforeVoting, CaughtUp;
    /// Learners don't count towards a majority.
    membership::LEARNERS_DO_NOT_COUNT: LearnersDoNotCount;
    /// Changing several servers at once goes through a joint configuration.
    membership::JOINT_CONSENSUS: JointConsensus;
    /// A joint configuration needs a majority of both the old and the new members.
    membership::MAJORITY_OF_EACH: MajorityOfEach;

    // Client sessions.
    /// Commands from an expired session aren't executed.
    client_sessions::REFUSE_EXPIRED_SESSIONS: RefuseExpiredSessions;
    /// All servers expire the same sessions.
    client_sessions::EXPIRE_BY_THE_LOG: ExpireByTheLog;

    // Crash recovery.
    /// A partly written entry is dropped.
    all_servers::DROP_TORN_ENTRIES: DropTornEntries;

    // More membership rules.
    /// A leader stops sending to a removed server.
    membership::SEND_TO_MEMBERS_ONLY: SendToMembersOnly;
    /// A leader gives up on a new server that doesn't catch up.
    membership::GIVE_UP_ADDING: GiveUpAdding;

    // Extra rules that aren't part of Raft.
    /// Committing needs every server, not just a majority.
    extra::ALL_MUST_CONFIRM: AllMustConfirm;
    /// The first leader is never replaced.
    extra::ONE_LEADER_EVER: OneLeaderEver;
    /// A server that has voted for another never becomes a candidate.
    extra::VOTER_NEVER_STANDS: VoterNeverStands;
    /// Each server can be a candidate only once.
    extra::STAND_ONCE: StandOnce;
    /// Each server can vote for another only once, ever.
    extra::VOTE_ONCE_EVER: VoteOnceEver;
    /// A server only votes for a candidate whose log ends like its own.
    extra::SAME_LOG_ONLY: SameLogOnly;
    /// Entries are never deleted.
    extra::NEVER_DELETE: NeverDelete;
    /// Identical commands are only executed once.
    extra::ONCE_BY_CONTENT: OnceByContent;
    /// A crashed server never rejoins.
    extra::NEVER_RETURN: NeverReturn;
    // Slow disks.
    /// A leader saves entries before sending them.
    disk::WRITE_BEFORE_SENDING: WriteBeforeSending;
    /// A leader with a stalled disk steps down.
    disk::STEP_DOWN_ON_SLOW_DISK: StepDownOnSlowDisk;
    /// A server with a stalled disk doesn't start elections.
    disk::STAND_WHEN_WRITTEN: NoElectionOnSlowDisk;

    // Damaged disks.
    /// A server votes as if it still had the entries it lost.
    disk::REMEMBER_LOST_ENTRIES: RememberLostEntries, BehindLostEntries;
    /// A leader resends the entries that a follower has lost.
    disk::SEND_LOST_ENTRIES_AGAIN: SendLostEntriesAgain, RefillWipedFollower;

    // Election timers that messages don't restart.
    /// With `election-timer runs-on`: a server checks for a recent heartbeat before starting an election.
    options::LOOK_BACK_BEFORE_STANDING: LookBackBeforeStanding;
}

const SAFETY: RuleInfo = RuleInfo::SAFETY;
const LIVENESS: RuleInfo = RuleInfo::LIVENESS;
const OPTION: RuleInfo = RuleInfo::OPTION;

// The headings of Figure 2's *Rules for Servers*.
pub(crate) const ALL_SERVERS: &str = "All Servers";
pub(crate) const FOLLOWERS: &str = "Followers";
pub(crate) const CANDIDATES: &str = "Candidates";
pub(crate) const LEADERS: &str = "Leaders";

/// Returns the line of Figure 2 that states a rule, for a step's card.
pub(crate) const fn figure_2(heading: &'static str, rule: RuleId) -> Clause {
    Clause { paper: "Raft Fig. 2", heading, rule }
}

/// Returns the consistency check for `prevLogIndex` 0, where all logs match.
fn start_of_the_log() -> Check {
    figure_2("AppendEntries 2", PREV_TERM_MATCHES)
        .passed("prevLogIndex 0 is the start of the log".into(), "match")
}
