//! The named rules of Multi-Paxos.
//!
//! Each rule has an id here, and two things in one of the submodules. A [`RuleInfo`] says what the rule requires,
//! where it comes from and what goes wrong without it. A struct holds the values that the rule applies to: a
//! handler passes it to `fx`, and it provides the rule's sentence and its row on the step's card.
//!
//! Rules shared with single-decree Paxos only list what differs, and reuse its struct if they have the same
//! sentences. Links identify rules by position, so new rules must go at the end.
//!
//! *PMS* is Lamport, *Paxos Made Simple*, 2001. *PMMC* is Van Renesse and Altinbuken, *Paxos Made Moderately
//! Complex*, 2015.

mod acceptor;
mod leader;
mod learner;
mod replica;
mod snapshot;

pub(crate) use self::{acceptor::*, leader::*, learner::*, replica::*, snapshot::*};
pub(crate) use crate::rules::{
    BallotsAreOwned, CountAcceptorsOnce, CountPerBallot, FreshBallot, HighestBallotWins, Majority,
    NackTellsHigherBallot, PromiseForThisBallot, PromiseSurvivesCrash, RefuseBelowPromise,
    WholePromiseQuorum, WriteBeforeAnswer,
};
use protocol::RuleInfo;

protocol::rules! {
    [pub(crate)] super::MultiPaxos;

    // Phase 1: becoming the leader.
    leader::FRESH_BALLOT: FreshBallot;
    leader::BALLOTS_ARE_OWNED: BallotsAreOwned;
    leader::PROMISE_FOR_THIS_BALLOT: PromiseForThisBallot;
    leader::PROMISES_BEFORE_ACCEPT: PromisesBeforeAccept;
    leader::HIGHEST_BALLOT_WINS: HighestBallotWins;
    leader::MINORITY_REPORT_COUNTS: MinorityReportCounts;
    leader::ADOPT_REPORTED_VALUE: AdoptReportedValue;
    leader::FILL_HOLES: FillHoles;
    // Phase 2: leading.
    leader::ONE_VALUE_A_SLOT: OneValueASlot;
    leader::WINDOW: Window;
    leader::REPEAT_UNTIL_ACCEPTED: RepeatUntilAccepted;
    leader::YIELD_TO_HIGHER_BALLOT: YieldToHigherBallot;
    leader::BACK_OFF: BackOff;
    leader::LEADER_RESTARTS_TIMER: LeaderRestartsTimer;
    // The acceptor.
    acceptor::PROMISE_HIGHER_ONLY: PromiseHigherOnly;
    acceptor::REFUSE_BELOW_PROMISE: RefuseBelowPromise;
    acceptor::ACCEPTING_IS_PROMISING: AcceptingIsPromising;
    acceptor::NACK_TELLS_HIGHER_BALLOT: NackTellsHigherBallot;
    acceptor::WRITE_BEFORE_ANSWER: WriteBeforeAnswer;
    acceptor::PROMISE_SURVIVES_CRASH: PromiseSurvivesCrash;
    acceptor::ACCEPTED_SURVIVES_CRASH: AcceptedSurvivesCrash;
    // The learner.
    learner::MAJORITY: Majority;
    learner::DECIDE_ON_MAJORITY: DecideOnMajority;
    learner::COUNT_PER_BALLOT: CountPerBallot;
    learner::COUNT_ACCEPTORS_ONCE: CountAcceptorsOnce;
    learner::DECIDED_IN_LEADERS_BALLOT: DecidedInLeadersBallot;
    learner::CATCH_UP: CatchUp;
    // The replica.
    replica::EXECUTE_IN_SLOT_ORDER: ExecuteInSlotOrder;
    replica::RUN_EACH_COMMAND_ONCE: RunEachCommandOnce, AlreadyProposed, Overtaken;
    replica::ANSWER_AFTER_EXECUTION: AnswerAfterExecution;
    replica::UNKNOWN_IS_NOT_FAILED: UnknownIsNotFailed;
    replica::REDIRECT_WITH_HINT: RedirectWithHint;
    // Extensions.
    acceptor::ACCEPT_IN_SLOT_ORDER: AcceptInSlotOrder;
    // Snapshots.
    snapshot::SNAPSHOT_ONLY_EXECUTED: SnapshotOnlyExecuted;
    snapshot::SNAPSHOT_KEEPS_SESSIONS: SnapshotKeepsSessions;
    snapshot::PROMISE_OUTLIVES_SNAPSHOT: PromiseOutlivesSnapshot;
    snapshot::REPORT_SNAPSHOT: ReportSnapshot;
    snapshot::KEEP_LATER_SLOTS: KeepLaterSlots;
    snapshot::IGNORE_OLD_SNAPSHOTS: IgnoreOldSnapshots;
    snapshot::SEND_SNAPSHOT: SendSnapshot;
    snapshot::ACCEPT_INSIDE_SNAPSHOT: AcceptInsideSnapshot;
    // The acceptor, after a crash during a write.
    acceptor::DROP_TORN_PROPOSALS: DropTornProposals;
    // The acceptor, after disk damage.
    acceptor::REPORT_WHAT_CAN_BE_READ: ReportWhatCanBeRead;
    // Flexible quorums.
    leader::WHOLE_PROMISE_QUORUM: WholePromiseQuorum;
}

impl crate::rules::Shared for super::MultiPaxos {}

/// The defaults for most rules: a safety rule that can matter in any run and is routine when it holds.
const SAFETY: RuleInfo = RuleInfo { promise: "agreement", ..RuleInfo::SAFETY };

const LIVENESS: RuleInfo = RuleInfo::LIVENESS;
const OPTION: RuleInfo = RuleInfo::OPTION;
