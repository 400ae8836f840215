//! Extra rules that aren't part of Raft. Each one prevents some failure, but also stops the cluster from
//! making progress. They are implemented in `extra_rules.rs`.

use protocol::{Index, NodeId, RuleInfo, Wording, rule};

const EXTRA: RuleInfo = RuleInfo::EXTRA;

pub(super) const ALL_MUST_CONFIRM: RuleInfo = RuleInfo {
    key: "all-must-confirm",
    words: "An entry is only committed once every server has it.",
    when_off: "If even one server is down, nothing can be committed.",
    ..EXTRA
};

rule!(
    struct AllMustConfirm {
        index: Index,
    }

    const WORDING: Wording = Wording {
        refused: "{me} doesn't commit entry {index}, because some servers haven't acknowledged it.",
        ..Wording::NONE
    };
);

pub(super) const ONE_LEADER_EVER: RuleInfo = RuleInfo {
    key: "one-leader-ever",
    words: "A server that has followed a leader never starts an election.",
    when_off: "If that leader crashes, nobody can take over.",
    ..EXTRA
};

rule!(
    struct OneLeaderEver;

    const WORDING: Wording = Wording {
        refused: "{me} doesn't start an election, because it has followed a leader before.",
        ..Wording::NONE
    };
);

pub(super) const VOTER_NEVER_STANDS: RuleInfo = RuleInfo {
    key: "voter-never-stands",
    words: "A server that has voted for someone else never starts an election.",
    when_off: "Once the others have voted, none of them can take over if the leader crashes.",
    ..EXTRA
};

rule!(
    struct VoterNeverStands;

    const WORDING: Wording = Wording {
        refused: "{me} doesn't start an election, because it has voted for another server before.",
        ..Wording::NONE
    };
);

pub(super) const STAND_ONCE: RuleInfo = RuleInfo {
    key: "stand-once",
    words: "A server can only start an election once.",
    when_off: "If nobody wins, nobody can try again.",
    ..EXTRA
};

rule!(
    struct StandOnce;

    const WORDING: Wording = Wording {
        refused: "{me} doesn't start an election, because it has already started one before.",
        ..Wording::NONE
    };
);

pub(super) const VOTE_ONCE_EVER: RuleInfo = RuleInfo {
    key: "vote-once-ever",
    words: "A server can only ever vote for another server once, whatever the term.",
    when_off: "If the leader crashes, nobody else can be elected.",
    ..EXTRA
};

rule!(
    struct VoteOnceEver {
        candidate: NodeId,
    }

    const WORDING: Wording = Wording {
        refused: "{me} refuses to vote for {candidate} because it has voted for another server before.",
        ..Wording::NONE
    };
);

pub(super) const SAME_LOG_ONLY: RuleInfo = RuleInfo {
    key: "same-log-only",
    words: "A server only votes for a candidate whose log ends with the same entry as its own.",
    when_off: "If the leader crashes while one server is behind, nobody can win the election.",
    ..EXTRA
};

rule!(
    struct SameLogOnly {
        candidate: NodeId,
    }

    const WORDING: Wording = Wording {
        refused: "{me} refuses to vote for {candidate} because their logs didn't end with the same entry.",
        ..Wording::NONE
    };
);

pub(super) const NEVER_DELETE: RuleInfo = RuleInfo {
    key: "never-delete",
    words: "A server never deletes an entry.",
    when_off: "A leader that was cut off keeps its outdated entries forever.",
    ..EXTRA
};

rule!(
    struct NeverDelete {
        index: Index,
        leader: NodeId,
    }

    const WORDING: Wording = Wording {
        refused: "{me} keeps entry {index}, even though {leader} sent a different log.",
        ..Wording::NONE
    };
);

pub(super) const ONCE_BY_CONTENT: RuleInfo = RuleInfo {
    key: "once-by-content",
    words: "A command that's identical to an earlier one is skipped.",
    when_off: "A client can never deliberately do the same thing twice.",
    ..EXTRA
};

rule!(
    struct OnceByContent {
        index: Index,
        earlier: Index,
    }

    const WORDING: Wording = Wording {
        refused: "{me} skips entry {index} because it's identical to entry {earlier}.",
        ..Wording::NONE
    };
);

pub(super) const NEVER_RETURN: RuleInfo = RuleInfo {
    key: "never-return",
    words: "A server that has crashed never rejoins the cluster.",
    when_off: "Once a majority of the servers have crashed, nobody can be elected.",
    ..EXTRA
};

rule!(
    struct NeverReturn;

    const WORDING: Wording =
        Wording { refused: "{me} doesn't take part, because it has crashed before.", ..Wording::NONE };
);
