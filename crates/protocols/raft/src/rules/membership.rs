//! Membership changes (Raft §6; dissertation chapter 4).

use super::{LIVENESS, OPTION, SAFETY};
use protocol::{
    Claim, Grade, Index, NodeId, NodeSet, PastAction, Rule, RuleInfo, Shape, Term, Verdict, Wording, rule,
};

/// The precondition shared by most of these rules.
const NEEDS: &str = "a server that joins or leaves";

/// Five servers, of which three are members at the start and two can join.
const GROWING_CLUSTER: Shape = Shape { servers: &[5], members: &[3], ..Shape::ANY };

pub(super) const USE_LATEST_CONFIGURATION: RuleInfo = RuleInfo {
    key: "use-latest-configuration",
    words: "A server uses the newest member list in its log, even before that entry is committed.",
    source: "Raft §6; dissertation §4.1",
    promise: "election-safety",
    when_off: "A server may not know what's committed, so it can use a list that's two changes old. Two \
               majorities that don't overlap can then each elect a leader.",
    needs: NEEDS,
    shape: GROWING_CLUSTER,
    ..SAFETY
};

rule!(
    struct UseLatestConfiguration {
        index: Index,
    }

    const WORDING: Wording = Wording {
        held: "{me} uses the member list in entry {index} from now on.",
        overridden: "{me} doesn't use the member list in entry {index} until it knows the entry is \
                     committed.",
        ..Wording::NONE
    };
);

pub(super) const ONE_CHANGE_AT_A_TIME: RuleInfo = RuleInfo {
    key: "one-change-at-a-time",
    words: "A leader doesn't start a membership change until the previous one is committed.",
    source: "dissertation §4.1",
    promise: "leader-completeness",
    when_off: "Changes pile up, so the old and new members can form majorities that don't overlap.",
    needs: NEEDS,
    shape: Shape { servers: &[5], members: &[5], ..Shape::ANY },
    ..SAFETY
};

rule!(
    struct OneChangeAtATime {
        previous: Index,
    }

    const WORDING: Wording = Wording {
        held: "{me} can change the membership because it doesn't know of another change in progress.",
        refused: "{me} delays this change until it knows that the previous one (entry {previous}) is \
                  committed.",
        overridden: "{me} changes the membership again without waiting until the previous change (entry \
                     {previous}) is committed.",
    };
);

pub(super) const COMMIT_BEFORE_CHANGE: RuleInfo = RuleInfo {
    key: "commit-before-change",
    words: "A leader doesn't change the membership until it has committed an entry from its own term.",
    source: "dissertation §4.1, as corrected in 2015",
    promise: "leader-completeness",
    when_off: "Its change and an earlier leader's change can produce two majorities that don't overlap.",
    needs: "a server that joins or leaves right after an election",
    shape: Shape { servers: &[4], members: &[4], options: &[("no-op", 0)], ..Shape::ANY },
    ..SAFETY
};

rule!(
    struct CommitBeforeChange {
        term: Term,
    }

    const WORDING: Wording = Wording {
        held: "{me} can change the membership because it has committed an entry from term {term}.",
        refused: "{me} delays this change until it has committed an entry from its own term ({term}).",
        overridden: "{me} changes the membership, even though it hasn't committed an entry from its own term \
                     ({term}).",
    };
);

pub(super) const REMOVED_LEADER_DOES_NOT_COUNT: RuleInfo = RuleInfo {
    key: "removed-leader-does-not-count",
    words: "A leader that's being removed doesn't count its own copy of an entry.",
    source: "dissertation §4.2.2",
    promise: "leader-completeness",
    when_off: "It may commit an entry that too few of the remaining servers have. They can then elect a \
               leader without that entry.",
    needs: "a leader that's being removed",
    shape: Shape { servers: &[4], members: &[4], ..Shape::ANY },
    ..SAFETY
};

rule!(
    struct RemovedLeaderDoesNotCount {
        index: Index,
    }

    const WORDING: Wording = Wording {
        refused: "{me} doesn't count its own copy of entry {index}, because it's being removed.",
        overridden: "{me} counts its own copy of entry {index}, even though it's being removed.",
        ..Wording::NONE
    };
);

pub(super) const STEP_DOWN_WHEN_REMOVED: RuleInfo = RuleInfo {
    key: "step-down-when-removed",
    words: "A leader that's being removed stays in charge until the change is committed, and then steps \
            down.",
    source: "dissertation §4.2.2",
    when_off: "It keeps leading a cluster that it no longer belongs to.",
    needs: "a leader that's being removed",
    held_grade: Grade::Turning,
    ..OPTION
};

rule!(
    struct StepDownWhenRemoved {
        index: Index,
    }

    const WORDING: Wording = Wording {
        held: "{me} steps down because entry {index}, which removes it from the cluster, is committed.",
        overridden: "{me} stays the leader, even though it's no longer a member of the cluster.",
        ..Wording::NONE
    };

    fn claims(self, me: NodeId, verdict: Verdict) -> Vec<Claim> {
        Vec::from_iter((verdict == Verdict::Held).then(|| Claim::by(me, PastAction::Committed(self.index))))
    }
);

pub(super) const ANSWER_STRANGERS: RuleInfo = RuleInfo {
    key: "answer-strangers",
    words: "A server answers a leader or candidate even if that server isn't on its member list.",
    source: "dissertation §4.1",
    when_off: "It ignores them, so a server that missed a membership change may never find out about it.",
    needs: NEEDS,
    ..LIVENESS
};

rule!(
    struct AnswerNonMembers {
        sender: NodeId,
    }

    const WORDING: Wording = Wording {
        held: "{me} doesn't have {sender} on its member list, but answers it anyway.",
        overridden: "{me} ignores {sender} because it doesn't have {sender} on its member list.",
        ..Wording::NONE
    };
);

pub(super) const SNAPSHOT_KEEPS_MEMBERS: RuleInfo = RuleInfo {
    key: "snapshot-keeps-members",
    words: "A snapshot includes the list of cluster members, because it replaces the entries that changed \
            the list.",
    source: "Raft (extended version) §7; dissertation §5.1",
    promise: "election-safety",
    when_off: "A server that restores the snapshot goes back to the original member list. A majority of that \
               list can elect a second leader.",
    needs: "a snapshot and a server that joins or leaves",
    shape: Shape { options: &[("snapshot-after", 1)], crashes: true, ..GROWING_CLUSTER },
    ..SAFETY
};

rule!(
    struct SnapshotKeepsMembers;

    const WORDING: Wording = Wording {
        held: "{me}'s snapshot includes the list of cluster members.",
        overridden: "{me}'s snapshot doesn't include the list of cluster members.",
        ..Wording::NONE
    };
);

pub(super) const CATCH_UP_BEFORE_VOTING: RuleInfo = RuleInfo {
    key: "catch-up-before-voting",
    words: "A new server starts as a learner, and doesn't count towards a majority. It has caught up once a \
            round of copying the log takes less than an election timeout.",
    source: "dissertation §4.2.1",
    when_off: "The new server can make the majority larger before it's able to help. If another server \
               fails, commits may stall until it has copied the whole log.",
    needs: "a server that joins",
    held_grade: Grade::Notable,
    ..LIVENESS
};

rule!(
    struct CatchUpBeforeVoting {
        servers: NodeSet,
    }

    const WORDING: Wording = Wording {
        held: "{me} adds {servers} as a learner first.",
        overridden: "{me} makes {servers} a full member immediately, without waiting for it to catch up.",
        ..Wording::NONE
    };

    fn wording(self, _: NodeId) -> Wording {
        if self.servers.len() > 1 { CATCH_UP_TOGETHER } else { Self::WORDING }
    }
);

/// The wording for several new servers.
const CATCH_UP_TOGETHER: Wording = Wording {
    held: "{me} adds {servers} as learners first.",
    overridden: "{me} makes {servers} full members immediately, without waiting for them to catch up.",
    ..CatchUpBeforeVoting::WORDING
};

rule!(
    /// Learners that have everything the leader had at the start of their last round.
    struct CaughtUp {
        servers: NodeSet,
    }

    const WORDING: Wording =
        Wording { held: "{servers} has caught up in time, so {me} makes it a full member.", ..Wording::NONE };

    fn wording(self, _: NodeId) -> Wording {
        if self.servers.len() > 1 { CAUGHT_UP_TOGETHER } else { Self::WORDING }
    }
);

/// The wording for several learners that have caught up.
const CAUGHT_UP_TOGETHER: Wording = Wording {
    held: "{servers} have caught up in time, so {me} makes them full members.",
    ..CaughtUp::WORDING
};

pub(super) const GIVE_UP_ADDING: RuleInfo = RuleInfo {
    key: "give-up-adding",
    words: "A leader gives up on adding a server that makes no progress for an election timeout, or is still \
            behind after ten rounds.",
    source: "dissertation §4.2.1, Fig. 4.1",
    when_off: "It keeps waiting for that server, which blocks every later membership change.",
    needs: "a new server that's down, cut off or slow",
    held_grade: Grade::Turning,
    ..LIVENESS
};

rule!(
    struct GiveUpAdding {
        learner: NodeId,
        /// The number of rounds that the learner has used up, or 0 if it has stopped making progress.
        rounds: usize,
    }

    const WORDING: Wording = Wording {
        held: "{me} gives up on adding {learner} after an election timeout with no progress. {learner} stays \
               a learner.",
        overridden: "{me} has seen no progress from {learner} for an election timeout, but it keeps waiting.",
        ..Wording::NONE
    };

    fn wording(self, _: NodeId) -> Wording {
        if self.rounds > 0 { TOO_SLOW_TO_ADD } else { Self::WORDING }
    }
);

/// The wording for a learner that is making progress, but too slowly.
const TOO_SLOW_TO_ADD: Wording = Wording {
    held: "{learner} hasn't caught up after {rounds} rounds, so {me} gives up on adding it. {learner} stays \
           a learner.",
    overridden: "{learner} hasn't caught up after {rounds} rounds, but {me} keeps waiting for it.",
    ..GiveUpAdding::WORDING
};

pub(super) const SEND_TO_MEMBERS_ONLY: RuleInfo = RuleInfo {
    key: "send-to-members-only",
    words: "A leader stops sending to a removed server, and doesn't even send it the entry that removes it.",
    source: "dissertation §4.2.3",
    when_off: "A late reply gets that server the rest of the log, so it can become the leader of a cluster \
               it has left.",
    needs: "a server that leaves while its reply is in flight",
    ..OPTION
};

rule!(
    struct SendToMembersOnly {
        follower: NodeId,
    }

    const WORDING: Wording = Wording {
        refused: "{me} stops sending to {follower} because it no longer has {follower} on its member list.",
        overridden: "{me} keeps sending to {follower}, even though it no longer has {follower} on its member \
                     list.",
        ..Wording::NONE
    };
);

pub(super) const LEARNERS_DO_NOT_COUNT: RuleInfo = RuleInfo {
    key: "learners-do-not-count",
    words: "A learner's copy of an entry doesn't count towards a majority.",
    source: "dissertation §4.2.1",
    promise: "leader-completeness",
    when_off: "The leader may commit an entry that too few voters have. Learners don't vote, so a server \
               without that entry can be elected.",
    needs: "a server that joins",
    shape: Shape { servers: &[4], members: &[3], ..Shape::ANY },
    ..SAFETY
};

rule!(
    struct LearnersDoNotCount {
        learner: NodeId,
        index: Index,
    }

    const WORDING: Wording = Wording {
        refused: "{me} doesn't count {learner}'s copy of entry {index}, because learners don't count towards \
                  a majority.",
        overridden: "{me} counts {learner}'s copy of entry {index}, even though learners shouldn't count \
                     towards a majority.",
        ..Wording::NONE
    };
);

pub(super) const JOINT_CONSENSUS: RuleInfo = RuleInfo {
    key: "joint-consensus",
    words: "When several servers join or leave at once, the old and new members decide together until the \
            change is committed.",
    source: "Raft §6; dissertation §4.3",
    promise: "election-safety",
    when_off: "The change happens in one step, so the old and new members can each elect a leader.",
    needs: "several servers that join or leave at once",
    shape: GROWING_CLUSTER,
    held_grade: Grade::Notable,
    ..SAFETY
};

rule!(
    struct JointConsensus {
        changed: usize,
    }

    const WORDING: Wording = Wording {
        held: "{changed} servers are changing at once, so {me} has the old and new members decide together.",
        overridden: "{changed} servers are changing at once, but {me} switches to the new members in one \
                     step.",
        ..Wording::NONE
    };
);

pub(super) const MAJORITY_OF_EACH: RuleInfo = RuleInfo {
    key: "majority-of-each",
    words: "While the old and new members decide together, every decision needs a majority of each group.",
    source: "Raft §6; dissertation §4.3",
    promise: "leader-completeness",
    when_off: "One combined majority can leave out most of the old members. They can then elect a leader \
               that lacks committed entries.",
    needs: "several servers that join or leave at once",
    shape: GROWING_CLUSTER,
    ..SAFETY
};

rule!(
    struct MajorityOfEach {
        have: usize,
        of: usize,
    }

    const WORDING: Wording = Wording {
        refused: "{have} of {of} servers aren't enough, because {me} needs a majority of both the old and \
                  the new members.",
        overridden: "{me} settles for {have} of {of} servers, even though they aren't a majority of both the \
                     old and the new members.",
        ..Wording::NONE
    };
);
