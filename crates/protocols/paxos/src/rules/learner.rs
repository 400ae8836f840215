//! The learner's rules: when a value counts as chosen, and when a client is answered.

use super::SAFETY;
use crate::proposal::{self, Ballot, DECREE};
use protocol::{Claim, ClientId, Grade, NodeId, Rule, RuleInfo, Shape, Trust, Verdict, Wording, rule};

pub(crate) const MAJORITY: RuleInfo = RuleInfo {
    key: "majority",
    words: "A majority is more than half of the servers, so any two majorities have a server in common.",
    source: "Paxos Made Simple §2.2",
    when_off: "Half of the servers is enough, so two halves can each choose a value without hearing of the \
               other's.",
    needs: "an even number of servers",
    shape: Shape { servers: &[4], ..Shape::ANY },
    ..SAFETY
};

rule!(
    struct Majority {
        have: usize,
        servers: usize,
        needed: usize,
    }

    const WORDING: Wording = Wording {
        held: "{have} out of {servers} servers is a majority",
        refused: "{have} out of {servers} servers is only half, and a majority needs {needed}",
        overridden: "{have} out of {servers} servers is only half, but {me} treats it as a majority",
    };
);

pub(crate) const DECIDE_ON_MAJORITY: RuleInfo = RuleInfo {
    key: "decide-on-majority",
    words: "A value is only chosen once a quorum, normally a majority, has accepted it in the same ballot.",
    source: "Paxos Made Simple §2.2 and §2.3",
    when_off: "One acceptance counts as a decision. The next ballot's quorum may not include that acceptor, \
               so it can choose a different value.",
    held_grade: Grade::Turning,
    refused_grade: Grade::Routine,
    ..SAFETY
};

rule!(
    struct DecideOnMajority {
        have: usize,
        needed: usize,
        ballot: Ballot,
        trust: Trust,
    }

    const WORDING: Wording = Wording {
        held: "{me} knows that the value in ballot {ballot} is chosen because {have} servers have accepted \
               it",
        refused: "{me} has counted {have} of the {needed} acceptances that proposal {ballot} needs",
        overridden: "{me} treats proposal {ballot} as chosen, even though it counts only {have} of the \
                     {needed} acceptances it needs",
    };

    fn wording(self, _: NodeId) -> Wording {
        match self.trust {
            Trust::Done => Self::WORDING,
            Trust::Said => DECIDE_ON_WHAT_IS_SAID,
            Trust::Counted => DECIDE_ON_A_COUNT,
        }
    }

    fn claims(self, _: NodeId, _: Verdict) -> Vec<Claim> {
        proposal::accepted(self.have, DECREE, self.ballot, self.trust)
    }
);

/// The wording for acceptances that may not be on disk yet, because a rule is off.
const DECIDE_ON_WHAT_IS_SAID: Wording = Wording {
    held: "{me} treats the value in ballot {ballot} as chosen because {have} servers say they have accepted \
           it",
    ..DecideOnMajority::WORDING
};

/// The wording for a count that may be wrong, because a rule is off.
const DECIDE_ON_A_COUNT: Wording = Wording {
    held: "{me} treats the value in ballot {ballot} as chosen because it counts {have} acceptances",
    ..DecideOnMajority::WORDING
};

pub(crate) const COUNT_PER_BALLOT: RuleInfo = RuleInfo {
    key: "count-per-ballot",
    words: "Acceptances are counted separately for each ballot.",
    source: "Paxos Made Simple §2.2 and §2.3",
    when_off: "Acceptances from different ballots are added up. That can look like a quorum while a later \
               ballot is still free to choose another value.",
    needs: "a learner that hears about two ballots, which is easiest with `accepted-to-all`",
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct CountPerBallot {
        ballot: Ballot,
        other: Ballot,
    }

    const WORDING: Wording = Wording {
        held: "{me} counts the acceptances for ballots {ballot} and {other} separately",
        overridden: "{me} adds up the acceptances for ballots {ballot} and {other}",
        ..Wording::NONE
    };
);

pub(crate) const COUNT_ACCEPTORS_ONCE: RuleInfo = RuleInfo {
    key: "count-acceptors-once",
    words: "A server counts acceptors, not messages, so a message that arrives twice only counts once.",
    source: "Paxos Made Simple §2.2",
    when_off: "A duplicated reply counts twice, so a minority can pass for a majority while the other \
               servers choose a different value.",
    needs: "at least five servers and a duplicated message",
    shape: Shape { servers: &[5], twice: &["Promise"], ..Shape::ANY },
    ..SAFETY
};

rule!(
    struct CountAcceptorsOnce {
        acceptor: NodeId,
    }

    const WORDING: Wording = Wording {
        held: "{me} counts {acceptor}",
        refused: "{me} has already counted {acceptor}",
        overridden: "{me} counts {acceptor} again",
    };
);

pub(crate) const ANSWER_AFTER_DECISION: RuleInfo = RuleInfo {
    key: "answer-after-decision",
    words: "A server only executes a command and answers the client once it knows that the command was \
            chosen.",
    source: "Paxos Made Simple §2.1 and §3",
    when_off: "It executes the command and answers as soon as it has proposed it, although a higher ballot \
               can still choose another value.",
    ..SAFETY
};

rule!(
    struct AnswerAfterDecision {
        client: ClientId,
    }

    const WORDING: Wording = Wording {
        held: "{me} has proposed {client}'s command, but doesn't answer yet because another value may be \
               chosen",
        overridden: "{me} executes {client}'s command and answers, even though the command has only been \
                     proposed",
        ..Wording::NONE
    };
);
