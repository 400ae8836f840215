//! The acceptor's rules: phases 1b and 2b, and what must survive a crash.

use super::{LIVENESS, PHASE_1B, PHASE_2B, SAFETY, against_promise, clause};
use crate::proposal::Ballot;
use protocol::{Check, Grade, NodeId, Rule, RuleId, RuleInfo, Shape, Wording, rule};

pub(crate) const PROMISE_HIGHER_ONLY: RuleInfo = RuleInfo {
    key: "promise-higher-only",
    words: "An acceptor never promises a lower ballot than one it has already promised. Ours may promise the \
            same one again, unlike in Paxos Made Simple.",
    source: "Paxos Made Simple §2.2, phase 1 (b)",
    promise: "promise-never-goes-back",
    when_off: "A lower promise replaces the higher one. The lower ballot can then choose a value that the \
               higher ballot never hears about.",
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct PromiseHigherOnly {
        ballot: Ballot,
        promised: Ballot,
        proposer: NodeId,
    }

    const WORDING: Wording = Wording {
        held: "{me} promises {proposer} it will refuse ballots below {ballot}",
        refused: "{me} refuses ballot {ballot} because it has already promised {promised}",
        overridden: "{me} promises ballot {ballot}, even though it has already promised the higher ballot \
                     {promised}",
    };

    fn wording(self, me: NodeId) -> Wording {
        if self.proposer == me { PROMISE_TO_ITSELF } else { Self::WORDING }
    }

    fn check(self, rule: RuleId, _: bool) -> Option<Check> {
        Some(against_promise(clause(PHASE_1B, rule), self.ballot, self.promised, "may promise"))
    }
);

/// The wording of [`PROMISE_HIGHER_ONLY`] for a server's own ballot.
const PROMISE_TO_ITSELF: Wording = Wording {
    held: "{me} promises itself it will refuse ballots below {ballot}",
    ..PromiseHigherOnly::WORDING
};

pub(crate) const REFUSE_BELOW_PROMISE: RuleInfo = RuleInfo {
    key: "refuse-below-promise",
    words: "An acceptor accepts a proposal unless it has promised a higher ballot. It may accept a second \
            value, or a split vote would never end.",
    source: "Paxos Made Simple §2.2, P1a",
    when_off: "It accepts every proposal, so an old ballot can still choose a value after a newer one has \
               checked that none was chosen.",
    shape: Shape { late: &["Accept"], ..Shape::ANY },
    refused_grade: Grade::Turning,
    ..SAFETY
};

rule!(
    struct RefuseBelowPromise {
        ballot: Ballot,
        promised: Ballot,
    }

    const WORDING: Wording = Wording {
        held: "{me} can accept proposal {ballot} because it hasn't promised a higher ballot",
        refused: "{me} refuses proposal {ballot} because it has promised ballot {promised}",
        overridden: "{me} accepts proposal {ballot}, even though it has promised ballot {promised}",
    };

    fn check(self, rule: RuleId, _: bool) -> Option<Check> {
        Some(against_promise(clause(PHASE_2B, rule), self.ballot, self.promised, "may accept"))
    }
);

pub(crate) const ACCEPTING_IS_PROMISING: RuleInfo = RuleInfo {
    key: "accepting-is-promising",
    words: "An acceptor may accept a ballot without having seen its Prepare, but it must then promise that \
            ballot too.",
    source: "MIT 6.824 (2015), Paxos pseudo-code, line 20; left unsaid in Paxos Made Simple §2.2, phase 2 (b)",
    when_off: "Its promise doesn't change, so a late proposal from a lower ballot can replace a value that \
               was already chosen.",
    needs: "an acceptor that's asked to accept before it's asked to promise",
    shape: Shape { servers: &[5], late: &["Accept"], ..Shape::ANY },
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct AcceptingIsPromising {
        ballot: Ballot,
    }

    const WORDING: Wording = Wording {
        held: "{me} accepts ballot {ballot}, which counts as promising it",
        overridden: "{me} accepts ballot {ballot} but doesn't promise it",
        ..Wording::NONE
    };
);

pub(crate) const NACK_TELLS_HIGHER_BALLOT: RuleInfo = RuleInfo {
    key: "nack-tells-higher-ballot",
    words: "An acceptor that refuses tells the proposer which ballot it has promised.",
    source: "Paxos Made Simple §2.2, end",
    when_off: "It stays silent, which is safe but slow. The proposer has to guess the ballot to beat, and \
               each wrong guess costs a timeout.",
    ..LIVENESS
};

rule!(
    struct NackTellsHigherBallot {
        proposer: NodeId,
        promised: Ballot,
    }

    const WORDING: Wording = Wording {
        held: "{me} tells {proposer} that it has promised {promised}",
        overridden: "{me} doesn't tell {proposer} that it has promised {promised}",
        ..Wording::NONE
    };
);

pub(crate) const WRITE_BEFORE_ANSWER: RuleInfo = RuleInfo {
    key: "write-before-answer",
    words: "An acceptor saves its promise or acceptance to disk before answering.",
    source: "Paxos Made Simple §2.5",
    promise: "persist-before-send",
    when_off: "It answers while it's still writing, so a crash can erase a promise or an acceptance that has \
               already been counted towards a quorum.",
    needs: "a slow disk",
    shape: Shape { slow_disk: true, ..Shape::ANY },
    ..SAFETY
};

rule!(
    struct WriteBeforeAnswer {
        ballot: Ballot,
    }

    const WORDING: Wording = Wording {
        held: "{me} saves its answer for ballot {ballot} to disk before sending it",
        overridden: "{me} sends its answer for ballot {ballot} without waiting for its disk",
        ..Wording::NONE
    };
);

pub(crate) const PROMISE_SURVIVES_CRASH: RuleInfo = RuleInfo {
    key: "promise-survives-crash",
    words: "An acceptor that restarts still keeps the promise it made before the crash.",
    source: "Paxos Made Simple §2.5",
    promise: "promise-never-goes-back",
    when_off: "It forgets its promise and may accept a lower ballot. The higher ballot still relies on that \
               promise, so each can choose a different value.",
    needs: "an acceptor that crashes and restarts",
    shape: Shape { crashes: true, ..Shape::ANY },
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct PromiseSurvivesCrash {
        promised: Ballot,
    }

    const WORDING: Wording = Wording {
        held: "{me} still remembers its promise for ballot {promised}",
        overridden: "{me} has forgotten its promise for ballot {promised}",
        ..Wording::NONE
    };

    fn is_trivial(self) -> bool {
        self.promised == Ballot::default()
    }
);

pub(crate) const ACCEPTED_SURVIVES_CRASH: RuleInfo = RuleInfo {
    key: "accepted-survives-crash",
    words: "An acceptor that restarts still has the proposal it accepted before the crash.",
    source: "Paxos Made Simple §2.5",
    when_off: "It restarts with nothing to report. If it's the only server that two quorums share, the next \
               ballot misses the chosen value and can choose another.",
    needs: "an acceptor that crashes and restarts",
    shape: Shape { crashes: true, ..Shape::ANY },
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct AcceptedSurvivesCrash {
        ballot: Ballot,
    }

    const WORDING: Wording = Wording {
        held: "{me} still remembers that it accepted {ballot}",
        overridden: "{me} has forgotten that it accepted {ballot}",
        ..Wording::NONE
    };
);

pub(crate) const DROP_TORN_PROPOSALS: RuleInfo = RuleInfo {
    key: "drop-torn-proposals",
    words: "An acceptor that restarts drops any proposal that it was still writing when it crashed.",
    source: "Paxos Made Simple §2.5; Alagappan et al. 2018, §3.3.3",
    promise: "validity",
    when_off: "It treats a half-written proposal as complete, and may report a value that nobody proposed.",
    needs: "an acceptor that crashes during a disk write",
    shape: Shape { slow_disk: true, torn_writes: true, crashes: true, ..Shape::ANY },
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct DropTornProposals {
        ballot: Ballot,
    }

    const WORDING: Wording = Wording {
        held: "{me} drops proposal {ballot} because it was only partly written to disk",
        overridden: "{me} keeps proposal {ballot}, even though it was only partly written to disk",
        ..Wording::NONE
    };
);

pub(crate) const REPORT_WHAT_CAN_BE_READ: RuleInfo = RuleInfo {
    key: "report-what-can-be-read",
    words: "An acceptor that can no longer read what it accepted doesn't answer a Prepare until it has \
            accepted a replacement.",
    source: "Paxos Made Simple §2.2, phase 1 (b); §2.5",
    when_off: "It answers as if it had never accepted anything, so a second value may be chosen.",
    needs: "a damaged entry on a disk",
    shape: Shape { damage: true, crashes: true, ..Shape::ANY },
    ..SAFETY
};

rule!(
    struct ReportWhatCanBeRead;

    const WORDING: Wording = Wording {
        refused: "{me} doesn't answer the Prepare, because it can no longer read what it accepted",
        overridden: "{me} can no longer read what it accepted, so it answers as if it had accepted nothing",
        ..Wording::NONE
    };
);
