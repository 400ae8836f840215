//! The named rules of Multi-Paxos.
//!
//! Each rule has an id here, and two things in one of the submodules. A [`RuleInfo`] says what the rule requires,
//! where it comes from and what goes wrong without it. A struct holds the values that the rule applies to: a
//! handler passes it to `fx`, and it provides the rule's sentence and its row on the step's card.
//!
//! The rules in `shared` come from single-decree Paxos, and reuse its struct if they have the same
//! sentences. Links identify rules by position, so new rules must go at the end.
//!
//! *PMS* is Lamport, *Paxos Made Simple*, 2001. *PMMC* is Van Renesse and Altinbuken, *Paxos Made Moderately
//! Complex*, 2015.

mod acceptor;
mod leader;
mod learner;
mod replica;
mod shared;
mod snapshot;

pub(crate) use self::{acceptor::*, leader::*, learner::*, replica::*, shared::*, snapshot::*};
pub(crate) use crate::rules::{
    BallotsAreOwned, CountAcceptorsOnce, CountPerBallot, FreshBallot, HighestBallotWins, Majority,
    NackTellsHigherBallot, PromiseForThisBallot, PromiseSurvivesCrash, RefuseBelowPromise,
    WholePromiseQuorum, WriteBeforeAnswer,
};
use protocol::{RuleId, RuleInfo};

protocol::rules! {
    [pub(crate)] super::MultiPaxos;

    // Phase 1: becoming the leader.
    shared::FRESH_BALLOT: FreshBallot;
    shared::BALLOTS_ARE_OWNED: BallotsAreOwned;
    shared::PROMISE_FOR_THIS_BALLOT: PromiseForThisBallot;
    shared::PROMISES_BEFORE_ACCEPT: PromisesBeforeAccept;
    shared::HIGHEST_BALLOT_WINS: HighestBallotWins;
    shared::MINORITY_REPORT_COUNTS: MinorityReportCounts;
    shared::ADOPT_REPORTED_VALUE: AdoptReportedValue;
    leader::FILL_HOLES: FillHoles;
    // Phase 2: leading.
    leader::ONE_VALUE_A_SLOT: OneValuePerSlot;
    leader::WINDOW: Window;
    leader::REPEAT_UNTIL_ACCEPTED: RepeatUntilAccepted;
    leader::YIELD_TO_HIGHER_BALLOT: YieldToHigherBallot;
    shared::BACK_OFF: BackOff;
    leader::LEADER_RESTARTS_TIMER: LeaderRestartsTimer;
    // The acceptor.
    shared::PROMISE_HIGHER_ONLY: PromiseHigherOnly;
    shared::REFUSE_BELOW_PROMISE: RefuseBelowPromise;
    shared::ACCEPTING_IS_PROMISING: AcceptingIsPromising;
    shared::NACK_TELLS_HIGHER_BALLOT: NackTellsHigherBallot;
    shared::WRITE_BEFORE_ANSWER: WriteBeforeAnswer;
    shared::PROMISE_SURVIVES_CRASH: PromiseSurvivesCrash;
    shared::ACCEPTED_SURVIVES_CRASH: AcceptedSurvivesCrash;
    // The learner.
    shared::MAJORITY: Majority;
    shared::DECIDE_ON_MAJORITY: DecideOnMajority;
    shared::COUNT_PER_BALLOT: CountPerBallot;
    shared::COUNT_ACCEPTORS_ONCE: CountAcceptorsOnce;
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
    shared::DROP_TORN_PROPOSALS: DropTornProposals;
    // The acceptor, after disk damage.
    shared::REPORT_WHAT_CAN_BE_READ: ReportWhatCanBeRead;
    // Flexible quorums.
    shared::WHOLE_PROMISE_QUORUM: WholePromiseQuorum;
}

impl crate::rules::Shared for super::MultiPaxos {
    const PROMISES_BEFORE_ACCEPT: RuleId = PROMISES_BEFORE_ACCEPT;
    const ADOPT_REPORTED_VALUE: RuleId = ADOPT_REPORTED_VALUE;
    const DECIDE_ON_MAJORITY: RuleId = DECIDE_ON_MAJORITY;
}

/// The defaults for most rules: a safety rule that can matter in any run and is routine when it holds.
const SAFETY: RuleInfo = RuleInfo { promise: "agreement", ..RuleInfo::SAFETY };

const LIVENESS: RuleInfo = RuleInfo::LIVENESS;
const OPTION: RuleInfo = RuleInfo::OPTION;
