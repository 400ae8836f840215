//! Extra rules that aren't part of Paxos. Each one prevents some failure, but most also stop the cluster from
//! making progress. They are implemented in `extra_rules.rs`.

use crate::proposal::Ballot;
use protocol::{NodeId, RuleInfo, Wording, rule};

const EXTRA: RuleInfo = RuleInfo::EXTRA;

pub(crate) const ALL_MUST_ACCEPT: RuleInfo = RuleInfo {
    key: "all-must-accept",
    words: "A value is only chosen once every server has accepted it.",
    when_off: "If even one server is down, nothing can be chosen.",
    ..EXTRA
};

rule!(
    struct AllMustAccept {
        have: usize,
        servers: usize,
        ballot: Ballot,
    }

    const WORDING: Wording = Wording {
        refused: "{me} doesn't treat proposal {ballot} as chosen, because it counts only {have} of the \
                  {servers} acceptances it needs",
        ..Wording::NONE
    };
);

pub(crate) const ACCEPT_ONCE: RuleInfo = RuleInfo {
    key: "accept-once",
    words: "An acceptor accepts one value and refuses all others.",
    when_off: "If the acceptors are split between values and none has a majority, nothing is ever chosen.",
    ..EXTRA
};

rule!(
    struct AcceptOnce {
        ballot: Ballot,
        accepted: Ballot,
    }

    const WORDING: Wording = Wording {
        refused: "{me} refuses proposal {ballot} because it accepted a different value in ballot {accepted}",
        ..Wording::NONE
    };
);

pub(crate) const PROPOSE_ONCE: RuleInfo = RuleInfo {
    key: "propose-once",
    words: "A proposer can only make one proposal.",
    when_off: "If that proposal is lost, it can never try again.",
    ..EXTRA
};

rule!(
    struct ProposeOnce {
        ballot: Ballot,
    }

    const WORDING: Wording = Wording {
        refused: "{me} doesn't propose anything in ballot {ballot}, because it has already made a proposal",
        ..Wording::NONE
    };
);

pub(crate) const ONE_ATTEMPT: RuleInfo = RuleInfo {
    key: "one-attempt",
    words: "A proposer can only start one ballot.",
    when_off: "If that ballot's messages are lost, it can never try again.",
    ..EXTRA
};

rule!(
    struct OneAttempt;

    const WORDING: Wording = Wording {
        refused: "{me} doesn't start a new ballot, because it has already started one",
        ..Wording::NONE
    };
);

pub(crate) const GIVE_UP_ON_REPORT: RuleInfo = RuleInfo {
    key: "give-up-on-report",
    words: "If a promise reports a value, the proposer gives up.",
    when_off: "If a proposer fails halfway through, nobody can finish what it started.",
    ..EXTRA
};

rule!(
    struct GiveUpOnReport {
        ballot: Ballot,
        reported: Ballot,
    }

    const WORDING: Wording = Wording {
        refused: "{me} gives up on ballot {ballot} because a promise reported a value from ballot {reported}",
        ..Wording::NONE
    };
);

pub(crate) const GIVE_UP_ON_CONFLICT: RuleInfo = RuleInfo {
    key: "give-up-on-conflict",
    words: "If the promises report different values, the proposer gives up.",
    when_off: "Two half-finished proposals can block the servers forever.",
    ..EXTRA
};

rule!(
    struct GiveUpOnConflict {
        one: Ballot,
        other: Ballot,
    }

    const WORDING: Wording = Wording {
        refused: "{me} gives up because the promises reported different values from ballots {one} and \
                  {other}",
        ..Wording::NONE
    };
);

pub(crate) const OWN_ON_CONFLICT: RuleInfo = RuleInfo {
    key: "own-on-conflict",
    words: "If the promises report different values, the proposer proposes its own.",
    when_off: "One of the reported values may already have been chosen.",
    ..EXTRA
};

rule!(
    struct OwnOnConflict {
        one: Ballot,
        other: Ballot,
    }

    const WORDING: Wording = Wording {
        refused: "{me} proposes its own value because the promises reported different values from ballots \
                  {one} and {other}",
        ..Wording::NONE
    };
);

pub(crate) const PROMISE_ONCE: RuleInfo = RuleInfo {
    key: "promise-once",
    words: "An acceptor that has promised a ballot never promises another.",
    when_off: "If that ballot's messages are lost, nobody can try again.",
    ..EXTRA
};

rule!(
    struct PromiseOnce {
        ballot: Ballot,
        promised: Ballot,
    }

    const WORDING: Wording = Wording {
        refused: "{me} refuses ballot {ballot} because it has already promised {promised}",
        ..Wording::NONE
    };
);

pub(crate) const LISTEN_TO_ONE: RuleInfo = RuleInfo {
    key: "listen-to-one",
    words: "Once an acceptor has promised a ballot, it only listens to that ballot's proposer.",
    when_off: "If that proposer fails, the others wait forever.",
    ..EXTRA
};

rule!(
    struct ListenToOne {
        proposer: NodeId,
        promised: Ballot,
    }

    const WORDING: Wording = Wording {
        refused: "{me} won't listen to {proposer}, because it has promised ballot {promised}",
        ..Wording::NONE
    };
);

pub(crate) const ALL_MUST_PROMISE: RuleInfo = RuleInfo {
    key: "all-must-promise",
    words: "A proposer doesn't propose anything until every server has promised its ballot.",
    when_off: "If even one server is down, nothing can be chosen.",
    ..EXTRA
};

rule!(
    struct AllMustPromise {
        have: usize,
        servers: usize,
        ballot: Ballot,
    }

    const WORDING: Wording = Wording {
        refused: "{me} can't propose anything yet, because it only has {have} of the {servers} promises it \
                  needs for ballot {ballot}",
        ..Wording::NONE
    };
);

pub(crate) const NEVER_RETURN: RuleInfo = RuleInfo {
    key: "never-return",
    words: "A server that has crashed never rejoins the cluster.",
    when_off: "Once a majority of the servers have crashed, nothing can be chosen.",
    ..EXTRA
};

rule!(
    struct NeverReturn;

    const WORDING: Wording =
        Wording { refused: "{me} doesn't take part, because it has crashed before", ..Wording::NONE };
);
