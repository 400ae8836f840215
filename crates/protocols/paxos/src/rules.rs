//! The named rules of single-decree Paxos.
//!
//! Each rule has an id here, and two things in one of the submodules. A [`RuleInfo`] says what the rule requires,
//! where it comes from and what goes wrong without it. A struct holds the values that the rule applies to: a
//! handler passes it to `fx`, and it provides the rule's sentence and its row on the step's card.
//!
//! Multi-Paxos reuses most of these rules, and `multi/rules/shared.rs` lists what it changes about them.
//!
//! Links identify rules by position, so new rules must go at the end.
//!
//! *PMS* is Lamport, *Paxos Made Simple*, 2001.

pub(crate) mod acceptor;
pub(crate) mod extra;
pub(crate) mod learner;
pub(crate) mod proposer;

pub(crate) use self::{acceptor::*, extra::*, learner::*, proposer::*};
use crate::proposal::Ballot;
use protocol::{Check, Clause, HasRule, Protocol, RuleId, RuleInfo, compared};

protocol::rules! {
    [pub(crate)] crate::Paxos;

    // The proposer.
    proposer::FRESH_BALLOT: FreshBallot;
    proposer::BALLOTS_ARE_OWNED: BallotsAreOwned;
    proposer::PROMISE_FOR_THIS_BALLOT: PromiseForThisBallot;
    proposer::PROMISES_BEFORE_ACCEPT: PromisesBeforeAccept;
    proposer::HIGHEST_BALLOT_WINS: HighestBallotWins;
    proposer::MINORITY_REPORT_COUNTS: MinorityReportCounts;
    proposer::ADOPT_REPORTED_VALUE: AdoptReportedValue;
    proposer::ONE_PROPOSAL_A_BALLOT: OneProposalPerBallot;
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
    learner::ANSWER_AFTER_DECISION: AnswerAfterDecision;
    // The proposer. This rule is only needed for progress, not for safety.
    proposer::BACK_OFF: BackOff;
    // The acceptor, after a crash during a write.
    acceptor::DROP_TORN_PROPOSALS: DropTornProposals;
    // Extra rules that aren't part of Paxos.
    extra::ALL_MUST_ACCEPT: AllMustAccept;
    extra::ACCEPT_ONCE: AcceptOnce;
    extra::PROPOSE_ONCE: ProposeOnce;
    extra::ONE_ATTEMPT: OneAttempt;
    extra::GIVE_UP_ON_REPORT: GiveUpOnReport;
    extra::GIVE_UP_ON_CONFLICT: GiveUpOnConflict;
    extra::OWN_ON_CONFLICT: OwnOnConflict;
    extra::PROMISE_ONCE: PromiseOnce;
    extra::LISTEN_TO_ONE: ListenToOne;
    extra::ALL_MUST_PROMISE: AllMustPromise;
    extra::NEVER_RETURN: NeverReturn;
    // The acceptor, after disk damage.
    acceptor::REPORT_WHAT_CAN_BE_READ: ReportWhatCanBeRead;
    // Flexible quorums.
    proposer::WHOLE_PROMISE_QUORUM: WholePromiseQuorum;
}

/// A protocol that has the rules checked by the code that Paxos and Multi-Paxos share.
pub(crate) trait Shared:
    Protocol
    + HasRule<FreshBallot>
    + HasRule<BallotsAreOwned>
    + HasRule<HighestBallotWins>
    + HasRule<CountPerBallot>
    + HasRule<CountAcceptorsOnce>
    + HasRule<Majority>
    + HasRule<WholePromiseQuorum>
{
    // Each protocol reports these rules with a type of its own, because their sentences differ.
    const PROMISES_BEFORE_ACCEPT: RuleId;
    const ADOPT_REPORTED_VALUE: RuleId;
    const DECIDE_ON_MAJORITY: RuleId;
}

impl Shared for crate::Paxos {
    const PROMISES_BEFORE_ACCEPT: RuleId = PROMISES_BEFORE_ACCEPT;
    const ADOPT_REPORTED_VALUE: RuleId = ADOPT_REPORTED_VALUE;
    const DECIDE_ON_MAJORITY: RuleId = DECIDE_ON_MAJORITY;
}

/// The defaults for most rules: a safety rule that can matter in any run and is routine when it holds.
const SAFETY: RuleInfo = RuleInfo { promise: "agreement", ..RuleInfo::SAFETY };

const LIVENESS: RuleInfo = RuleInfo::LIVENESS;

// The headings in *Paxos Made Simple* that a step's card cites.
pub(crate) const PHASE_1A: &str = "§2.2, phase 1 (a)";
pub(crate) const PHASE_1B: &str = "§2.2, phase 1 (b)";
pub(crate) const PHASE_2A: &str = "§2.2, phase 2 (a)";
pub(crate) const PHASE_2B: &str = "§2.2, phase 2 (b)";
pub(crate) const LEARNING: &str = "§2.3";
/// The section that turns the algorithm into Multi-Paxos.
pub(crate) const STATE_MACHINE: &str = "§3";

pub(crate) const fn clause(heading: &'static str, rule: RuleId) -> Clause {
    Clause { paper: "Paxos Made Simple", heading, rule }
}

/// Compares a request's ballot with the acceptor's promise. `finding` applies if the ballot isn't lower.
pub(crate) fn against_promise(
    clause: Clause,
    ballot: Ballot,
    promised: Ballot,
    finding: &'static str,
) -> Check {
    if promised == Ballot::default() {
        return clause.passed(format!("ballot {ballot}, and nothing promised yet"), finding);
    }
    clause.passed_if(
        ballot >= promised,
        compared("ballot", ballot, "promised", promised),
        [finding, "too low"],
    )
}

/// Compares the server's own ballot with a higher one that it has heard of.
pub(crate) fn preempted(rule: RuleId, own: Ballot, higher: Ballot) -> Check {
    clause("§2.2, end", rule).failed(compared("own ballot", own, "ballot", higher), "preempted")
}
