//! Raft Fig. 2, *Persistent state* and *Rules for all servers*.

use super::{ALL_SERVERS, LIVENESS, SAFETY, figure_2};
use protocol::{
    Check, Claim, Grade, Index, NodeId, PastAction, Rule, RuleId, RuleInfo, Shape, Term, Verdict, Wording,
    compared, rule,
};

pub(super) const TERM_SURVIVES_CRASH: RuleInfo = RuleInfo {
    key: "term-survives-crash",
    words: "A server saves each new term to disk. The term tells it which elections and leaders are out of \
            date.",
    source: "Raft Fig. 2 (persistent state); dissertation §3.8",
    promise: "election-safety",
    when_off: "A crash sends the server back to an old term. It can then vote again in a term that has a \
               leader, and elect a second one.",
    needs: "a crash and a restart",
    shape: Shape { crashes: true, ..Shape::ANY },
    ..SAFETY
};

rule!(
    struct TermSurvivesCrash {
        term: Term,
        booted_term: Term,
    }

    const WORDING: Wording = Wording {
        held: "{me} saves term {term} to disk.",
        overridden: "{me} doesn't save term {term}, so its disk still has term {booted_term}.",
        ..Wording::NONE
    };
);

pub(super) const VOTE_SURVIVES_CRASH: RuleInfo = RuleInfo {
    key: "vote-survives-crash",
    words: "A server saves its vote to disk along with the term.",
    source: "Raft Fig. 2 (persistent state); dissertation §3.8",
    promise: "election-safety",
    when_off: "A server that restarts forgets its vote and can vote again in the same term. Two candidates \
               can then both count it in their majority.",
    needs: "a crash and a restart",
    shape: Shape { late: &["RequestVote"], crashes: true, ..Shape::ANY },
    ..SAFETY
};

rule!(
    struct VoteSurvivesCrash {
        candidate: NodeId,
    }

    const WORDING: Wording = Wording {
        held: "{me} saves its vote for {candidate} to disk.",
        overridden: "{me} doesn't save its vote for {candidate} to disk.",
        ..Wording::NONE
    };

    fn wording(self, me: NodeId) -> Wording {
        if self.candidate == me { OWN_VOTE_SURVIVES_CRASH } else { Self::WORDING }
    }
);

/// The wording of [`VOTE_SURVIVES_CRASH`] for a candidate's own vote.
const OWN_VOTE_SURVIVES_CRASH: Wording = Wording {
    held: "{me} saves its vote for itself to disk.",
    overridden: "{me} doesn't save its vote for itself to disk.",
    ..VoteSurvivesCrash::WORDING
};

pub(super) const DISK_BEFORE_SEND: RuleInfo = RuleInfo {
    key: "disk-before-send",
    words: "A server saves a vote or an entry to disk before telling anyone about it.",
    source: "Raft Fig. 2 (persistent state); dissertation §3.8, §10.2.1",
    promise: "persist-before-send",
    when_off: "A crash can erase a vote or an entry that another server has already counted. The majority \
               is then one short, so a confirmed write can be lost.",
    needs: "a slow disk",
    shape: Shape { slow_disk: true, ..Shape::ANY },
    ..SAFETY
};

rule!(
    struct DiskBeforeSend;

    const WORDING: Wording = Wording {
        held: "{me} waits for the disk write to finish before telling anyone.",
        overridden: "{me} doesn't wait for its disk before telling the others.",
        ..Wording::NONE
    };
);

pub(super) const DROP_TORN_ENTRIES: RuleInfo = RuleInfo {
    key: "drop-torn-entries",
    words: "When a server restarts, it drops any entries that it was still writing when it crashed.",
    source: "Raft Fig. 2 (persistent state); Alagappan et al. 2018, §3.3.3",
    promise: "validity",
    when_off: "It treats a half-written entry as complete, and may apply a command that nobody sent.",
    needs: "a crash during a disk write",
    shape: Shape { slow_disk: true, torn_writes: true, crashes: true, ..Shape::ANY },
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct DropTornEntries {
        first: Index,
        last: Index,
    }

    const WORDING: Wording = Wording {
        held: "{me}'s last write was cut short, so it drops entry {first} and anything after it.",
        overridden: "{me} keeps entry {last}, even though it was only partly written.",
        ..Wording::NONE
    };
);

pub(super) const APPLY_IN_ORDER: RuleInfo = RuleInfo {
    key: "apply-in-order",
    words: "A server applies committed entries in log order, without skipping any. That gives every server \
            the same state.",
    source: "Raft Fig. 2 (all servers); §5.3",
    promise: "state-machine-safety",
    when_off: "A server that learns of several committed entries at once applies only the last. Its log \
               looks right, but its answers miss the skipped writes.",
    ..SAFETY
};

rule!(
    struct ApplyInOrder {
        index: Index,
        commit_index: Index,
    }

    const WORDING: Wording = Wording {
        held: "{me} applies the committed entries up to {commit_index} in order, starting with entry \
               {index}.",
        overridden: "{me} jumps from entry {index} to entry {commit_index} and applies only the last one.",
        ..Wording::NONE
    };

    /// The order can only go wrong when there is more than one entry to apply.
    fn is_trivial(self) -> bool {
        self.index >= self.commit_index
    }

    fn claims(self, me: NodeId, _: Verdict) -> Vec<Claim> {
        vec![Claim::by(me, PastAction::Committed(self.commit_index))]
    }
);

pub(super) const ADOPT_HIGHER_TERM: RuleInfo = RuleInfo {
    key: "adopt-higher-term",
    words: "A server that sees a newer term in a message moves to that term. Pre-votes and ignored vote requests don't count.",
    source: "Raft Fig. 2 (all servers); §5.1",
    when_off: "Here, the server discards messages from newer terms, so elections stall. Handling them \
               without adopting the term would be unsafe, as it could still obey an older leader.",
    held_grade: Grade::Notable,
    ..LIVENESS
};

rule!(
    struct AdoptHigherTerm {
        term: Term,
        sender: NodeId,
        current_term: Term,
    }

    const WORDING: Wording = Wording {
        held: "{me} moves up to term {term} to match {sender}.",
        overridden: "{me} stays in term {current_term} and ignores {sender}'s message from term {term}.",
        ..Wording::NONE
    };

    fn check(self, rule: RuleId, _: bool) -> Option<Check> {
        let test = compared("term", self.term, "currentTerm", self.current_term);
        Some(figure_2(ALL_SERVERS, rule).passed(test, "newer term"))
    }
);

pub(super) const STEP_DOWN: RuleInfo = RuleInfo {
    key: "step-down",
    words: "A leader or candidate that sees a newer term becomes a follower. Its votes were only for the \
            old term.",
    source: "Raft Fig. 2 (all servers); §5.1",
    promise: "election-safety",
    when_off: "A leader carries on in a term that it never won. That term's real winner leads too, and they \
               can commit different entries at the same index.",
    held_grade: Grade::Turning,
    ..SAFETY
};

rule!(
    struct StepDown {
        term: Term,
        sender: NodeId,
    }

    const WORDING: Wording = Wording {
        held: "{me} becomes a follower because term {term} is newer.",
        overridden: "{me} moves to term {term} after hearing from {sender}, but doesn't step down.",
        ..Wording::NONE
    };
);
