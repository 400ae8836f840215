//! The proposer's rules: phases 1a and 2a.

use super::{LIVENESS, SAFETY, preempted};
use crate::node::Fx;
use crate::proposal::{self, Ballot};
use crate::quorum::{PHASE_1_QUORUM, PHASE_2_QUORUM, Quorum};
use protocol::{
    Check, Claim, ClientId, Grade, NodeId, Rule, RuleId, RuleInfo, Shape, Trust, Verdict, Wording, rule,
};

pub(crate) const FRESH_BALLOT: RuleInfo = RuleInfo {
    key: "fresh-ballot",
    words: "A proposer's new ballot is higher than any it has used or knows of.",
    source: "Paxos Made Simple §2.5",
    promise: "one-value-a-ballot",
    when_off: "It may reuse a ballot for a different value. Late messages from the first attempt look \
               current, so both values can be chosen.",
    needs: "a proposer that crashes and restarts",
    shape: Shape { crashes: true, ..Shape::ANY },
    ..SAFETY
};

rule!(
    struct FreshBallot {
        highest_round: u32,
    }

    const WORDING: Wording = Wording {
        held: "{me} picks a round above {highest_round}, the highest it has seen",
        overridden: "{me} picks round {highest_round}, even though that round has already been used",
        ..Wording::NONE
    };

    fn is_trivial(self) -> bool {
        self.highest_round == 0
    }
);

pub(crate) const BALLOTS_ARE_OWNED: RuleInfo = RuleInfo {
    key: "ballots-are-owned",
    words: "Each ballot includes its proposer's number, so two proposers never use the same ballot.",
    source: "Paxos Made Simple §2.5",
    promise: "one-value-a-ballot",
    when_off: "Two servers may get different values chosen in one ballot, because our acceptors promise the \
               same ballot again. In Paxos Made Simple, they only promise a higher one, which prevents this.",
    ..SAFETY
};

rule!(
    struct BallotsAreOwned {
        ballot: Ballot,
        round: u32,
    }

    const WORDING: Wording = Wording {
        held: "{me} picks ballot {ballot}, which ends in its own number so that no other server can use it",
        overridden: "{me} picks ballot {round} without adding its own number",
        ..Wording::NONE
    };
);

pub(crate) const PROMISE_FOR_THIS_BALLOT: RuleInfo = RuleInfo {
    key: "promise-for-this-ballot",
    words: "A proposer only counts promises for its current ballot.",
    source: "Paxos Made Simple §2.2, phase 2 (a)",
    when_off: "It also counts late promises for its earlier ballots. Their reports are out of date, and can \
               miss a value that has been chosen since.",
    shape: Shape { late: &["Promise"], ..Shape::ANY },
    ..SAFETY
};

rule!(
    struct PromiseForThisBallot {
        promised: Ballot,
        ballot: Ballot,
    }

    const WORDING: Wording = Wording {
        held: "The promise is for {ballot}, {me}'s current ballot",
        refused: "{me} doesn't count a promise for ballot {promised}, because it has moved on to {ballot}",
        overridden: "{me} counts a promise for ballot {promised}, even though it has moved on to {ballot}",
    };
);

pub(crate) const PROMISES_BEFORE_ACCEPT: RuleInfo = RuleInfo {
    key: "promises-before-accept",
    words: "A proposer doesn't propose anything until a quorum, normally a majority, has promised its ballot.",
    source: "Paxos Made Simple §2.2, phase 2 (a)",
    when_off: "It proposes without hearing from the others, so it may overwrite a chosen value. Phase 1 is \
               what finds that value and shuts out lower ballots.",
    held_grade: Grade::Notable,
    refused_grade: Grade::Routine,
    ..SAFETY
};

rule!(
    struct PromisesBeforeAccept {
        have: usize,
        needed: usize,
        ballot: Ballot,
        trust: Trust,
        is_flexible: bool,
    }

    const WORDING: Wording = Wording {
        held: "{me} has {have} promises for ballot {ballot}, a majority, so it can now propose a value",
        refused: "{me} can't propose anything yet, because it only has {have} of the {needed} promises it \
                  needs for ballot {ballot}",
        overridden: "{me} proposes a value in ballot {ballot}, even though it only has {have} of the \
                     {needed} promises it needs",
    };

    fn wording(self, _: NodeId) -> Wording {
        if self.is_flexible { PROMISES_FROM_A_QUORUM } else { Self::WORDING }
    }

    fn claims(self, _: NodeId, _: Verdict) -> Vec<Claim> {
        proposal::promised(self.have, self.ballot, self.trust)
    }
);

impl PromisesBeforeAccept {
    pub(crate) fn of(have: usize, quorum: Quorum, ballot: Ballot, fx: &Fx) -> Self {
        let trust = fx.trust(&[super::WRITE_BEFORE_ANSWER]);
        Self { have, needed: quorum.needed, ballot, trust, is_flexible: quorum.waits_for_flexible_size() }
    }
}

/// The wording for flexible quorums.
const PROMISES_FROM_A_QUORUM: Wording = Wording {
    held: "{me} has a phase 1 quorum of {needed} for ballot {ballot}, so it can now propose a value",
    ..PromisesBeforeAccept::WORDING
};

pub(crate) const HIGHEST_BALLOT_WINS: RuleInfo = RuleInfo {
    key: "highest-ballot-wins",
    words: "If the promises report several proposals, the one with the highest ballot wins.",
    source: "Paxos Made Simple §2.2, P2c",
    when_off: "The lowest ballot wins, so a proposal that lost can replace the chosen value. The highest is \
               safe because every ballot after a choice repeats that value.",
    needs: "promises that report two different ballots",
    held_grade: Grade::Turning,
    ..SAFETY
};

rule!(
    struct HighestBallotWins {
        highest: Ballot,
        lowest: Ballot,
    }

    const WORDING: Wording = Wording {
        held: "{me} takes the value from ballot {highest}, which is higher than {lowest}",
        overridden: "{me} takes the value from ballot {lowest}, even though {highest} is higher",
        ..Wording::NONE
    };

    fn is_trivial(self) -> bool {
        self.highest == self.lowest
    }
);

pub(crate) const MINORITY_REPORT_COUNTS: RuleInfo = RuleInfo {
    key: "minority-report-counts",
    words: "A reported proposal counts even if only one acceptor reports it.",
    source: "Paxos Made Simple §2.2, P2c",
    when_off: "It ignores a value that only a minority reports. But two majorities may share just one \
               acceptor, so that value may have been chosen.",
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct MinorityReportCounts {
        reporters: usize,
        ballot: Ballot,
    }

    const WORDING: Wording = Wording {
        held: "Proposal {ballot} counts, even though only a minority reported it",
        overridden: "{me} assumes that proposal {ballot} wasn't chosen, because only {reporters} of the \
                     promises reported it",
        ..Wording::NONE
    };
);

pub(crate) const ADOPT_REPORTED_VALUE: RuleInfo = RuleInfo {
    key: "adopt-reported-value",
    words: "A proposer proposes the value that the promises report. It can only propose its own if they \
            don't report any.",
    source: "Paxos Made Simple §2.2, P2c",
    when_off: "It proposes its own value, although the reported one may already be chosen. Acceptors only \
               check the ballot, so they can choose this one too.",
    held_grade: Grade::Turning,
    ..SAFETY
};

rule!(
    struct AdoptReportedValue {
        reported: Ballot,
        ballot: Ballot,
    }

    const WORDING: Wording = Wording {
        held: "{me} proposes the value from ballot {reported} again in {ballot} because it may have been \
               chosen",
        overridden: "{me} proposes its own value in ballot {ballot}, even though it has heard about the \
                     value from {reported}",
        ..Wording::NONE
    };
);

pub(crate) const ONE_PROPOSAL_A_BALLOT: RuleInfo = RuleInfo {
    key: "one-proposal-a-ballot",
    words: "A proposer only proposes one value per ballot.",
    source: "Paxos Made Simple §2.2 and §2.5",
    promise: "one-value-a-ballot",
    when_off: "It proposes a second value in the same ballot. A later proposer that hears of both can't tell \
               which one may have been chosen.",
    needs: "two clients that contact the same server",
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct OneProposalPerBallot {
        ballot: Ballot,
        client: ClientId,
    }

    const WORDING: Wording = Wording {
        held: "{client} has to wait because {me} has already proposed another value in ballot {ballot}",
        overridden: "{me} proposes {client}'s command as a second value in ballot {ballot}",
        ..Wording::NONE
    };
);

pub(crate) const BACK_OFF: RuleInfo = RuleInfo {
    key: "back-off",
    words: "A proposer that loses to a higher ballot waits for a random time before trying again.",
    source: "Common practice, as in Raft §5.2; Paxos Made Simple §2.4 asks for one distinguished proposer",
    when_off: "It tries again after a millisecond, so two proposers can keep blocking each other forever.",
    needs: "two proposers",
    held_grade: Grade::Notable,
    ..LIVENESS
};

rule!(
    struct BackOff {
        ballot: Ballot,
        higher: Ballot,
    }

    const WORDING: Wording = Wording {
        held: "{me}'s ballot {ballot} lost to {higher}, so {me} waits a random time before trying again",
        overridden: "{me}'s ballot {ballot} lost to {higher}, but {me} immediately tries again with a higher \
                     one",
        ..Wording::NONE
    };

    fn check(self, rule: RuleId, _: bool) -> Option<Check> {
        Some(preempted(rule, self.ballot, self.higher))
    }
);

pub(crate) const WHOLE_PROMISE_QUORUM: RuleInfo = RuleInfo {
    key: "whole-promise-quorum",
    words: "With flexible quorums, a server waits for a whole phase 1 quorum, even if a majority has already \
            promised.",
    source: PHASE_1_QUORUM.source,
    when_off: "A majority of promises is enough, although it may miss every server that accepted a chosen value.",
    needs: "a phase 2 quorum of less than half of the servers",
    shape: Shape {
        servers: &[3],
        options: &[(PHASE_1_QUORUM.key, 3), (PHASE_2_QUORUM.key, 1)],
        ..Shape::ANY
    },
    ..SAFETY
};

rule!(
    struct WholePromiseQuorum {
        have: usize,
        servers: usize,
        needed: usize,
    }

    const WORDING: Wording = Wording {
        held: "{have} out of {servers} servers is a phase 1 quorum",
        refused: "{me} has promises from a majority, {have} out of {servers} servers, but phase 1 needs \
                  {needed}",
        overridden: "{me} settles for promises from {have} out of {servers} servers, even though phase 1 \
                     needs {needed}",
    };
);
