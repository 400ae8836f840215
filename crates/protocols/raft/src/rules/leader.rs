//! Raft Fig. 2, *Rules for leaders* (§5.3, §5.4.2).

use super::{Count, Counted, LEADERS, LIVENESS, OPTION, SAFETY, figure_2};
use protocol::{
    Check, Claim, Clause, Enabler, Grade, Index, NodeId, PastAction, Rule, RuleId, RuleInfo, Shape, Term,
    Verdict, Wording, compared, rule,
};

pub(super) const SEND_HEARTBEATS: RuleInfo = RuleInfo {
    key: "send-heartbeats",
    words: "A leader sends heartbeats (empty AppendEntries messages) when it's elected, and regularly after \
            that.",
    source: "Raft Fig. 2 (leaders); §5.2",
    when_off: "Followers can't tell an idle leader from one that has crashed, so they keep replacing \
               healthy leaders.",
    ..LIVENESS
};

rule!(
    struct SendHeartbeats {
        term: Term,
    }

    const WORDING: Wording = Wording {
        held: "{me} tells the others that it's the leader for term {term}.",
        overridden: "{me} is the leader for term {term}, but doesn't tell anyone.",
        ..Wording::NONE
    };
);

pub(super) const NO_OP_AT_TERM_START: RuleInfo = RuleInfo {
    key: "no-op-at-term-start",
    words: "A new leader starts its term with an empty entry. Once that's committed, it knows that every \
            earlier entry is too.",
    source: "Raft (extended version) §8; dissertation §6.4",
    when_off: "Older entries wait for the next write, because a leader can't commit them by counting copies \
               (Figure 8). Reads that bypass the log wait too.",
    needs: "the `no-op` option",
    enabled_by: &[Enabler::on("no-op")],
    shape: Shape { options: &[("no-op", 1)], ..Shape::ANY },
    ..OPTION
};

rule!(
    struct NoOpAtTermStart {
        term: Term,
    }

    const WORDING: Wording = Wording {
        held: "{me} starts term {term} with a no-op, an entry that changes nothing.",
        overridden: "{me} starts term {term} without a no-op.",
        ..Wording::NONE
    };

    fn check(self, rule: RuleId, _: bool) -> Option<Check> {
        let clause = Clause { paper: "Raft", heading: "§8", rule };
        Some(clause.passed("a new term starts with a no-op".into(), "an addition to Figure 2"))
    }
);

pub(super) const BACK_UP_AND_RETRY: RuleInfo = RuleInfo {
    key: "back-up-and-retry",
    words: "If a follower's log doesn't match, the leader tries again from an earlier entry until the logs \
            agree. A hint from the follower can speed this up by skipping a whole term.",
    source: "Raft Fig. 2 (leaders); §5.3",
    when_off: "A follower that's behind refuses every new entry for the rest of the term. If the leader \
               needs it for a majority, nothing commits.",
    held_grade: Grade::Notable,
    ..LIVENESS
};

rule!(
    struct BackUpAndRetry {
        follower: NodeId,
        prev_log_index: Index,
        next_index: Index,
    }

    const WORDING: Wording = Wording {
        held: "{follower}'s log didn't match at index {prev_log_index}, so {me} tries again from entry \
               {next_index}.",
        overridden: "{follower}'s log didn't match at index {prev_log_index}, but {me} doesn't try an \
                     earlier entry.",
        ..Wording::NONE
    };
);

rule!(
    /// A follower that refuses an entry it has already acknowledged, which gives the leader nowhere to back up to.
    struct AcknowledgedButRefused {
        follower: NodeId,
        index: Index,
    }

    const WORDING: Wording = Wording {
        refused: "{me} ignores {follower}'s refusal. {follower} has already acknowledged entry {index}, so \
                  either the refusal is late or {follower} has lost the entry.",
        overridden: "{follower}'s log didn't match at index {index}, but {me} doesn't try an earlier entry.",
        ..Wording::NONE
    };
);

pub(super) const RESEND_UNTIL_STORED: RuleInfo = RuleInfo {
    key: "resend-until-stored",
    words: "A leader keeps resending entries until the follower has stored them. Receiving an entry twice \
            does no harm.",
    source: "Raft §5.3",
    when_off: "A lost entry isn't sent again until the next command. A write can then wait indefinitely, \
               even after the network has recovered.",
    needs: "a network that loses messages, or a crash",
    held_grade: Grade::Notable,
    ..LIVENESS
};

rule!(
    struct ResendUntilStored {
        follower: NodeId,
        next_index: Index,
    }

    const WORDING: Wording = Wording {
        held: "{me} resends its log from entry {next_index} because {follower} hasn't acknowledged it yet.",
        overridden: "{me} doesn't resend its log from entry {next_index}, even though {follower} hasn't \
                     acknowledged it.",
        ..Wording::NONE
    };
);

pub(super) const CONFIRMATIONS_OF_THIS_TERM_ONLY: RuleInfo = RuleInfo {
    key: "confirmations-of-this-term-only",
    words: "A leader ignores acknowledgements from an older term. Either server's log may have changed \
            since then.",
    source: "Raft §5.1, §5.3",
    promise: "leader-completeness",
    when_off: "An old reply counts for whichever entry has that index now. The leader can commit an entry \
               that no majority has, and the next leader may lack it.",
    needs: "a leader that has lost the acknowledged entries, because they were overwritten or it crashed \
            before saving them",
    shape: Shape {
        servers: &[3],
        options: &[("no-op", 0), ("pre-vote", 0), ("leader-stickiness", 0), ("leader-writes-first", 0)],
        late: &["AppendEntriesReply"],
        slow_disk: true,
        crashes: true,
        ..Shape::ANY
    },
    ..SAFETY
};

rule!(
    struct IgnoreStaleReplies {
        follower: NodeId,
        term: Term,
        current_term: Term,
    }

    const WORDING: Wording = Wording {
        refused: "{me} ignores {follower}'s acknowledgement from term {term} because {follower}'s log may \
                  have changed since then.",
        overridden: "{me} counts {follower}'s acknowledgement from term {term}, even though {follower}'s log \
                     may have changed since then.",
        ..Wording::NONE
    };

    fn check(self, rule: RuleId, holds: bool) -> Option<Check> {
        let test = compared("term", self.term, "currentTerm", self.current_term);
        (!holds).then(|| figure_2(LEADERS, rule).failed(test, "stale"))
    }
);

pub(super) const COUNT_WHAT_WAS_SENT: RuleInfo = RuleInfo {
    key: "count-what-was-sent",
    words: "An acknowledgement only counts for the entries that its request covered. That makes a late \
            reply harmless.",
    source: "Raft Fig. 2 (leaders); §5.3",
    promise: "leader-completeness",
    when_off: "A late reply also counts for entries that the leader has appended since. The leader can \
               commit a write that nobody else has, and lose it in a crash.",
    shape: Shape { late: &["AppendEntriesReply"], ..Shape::ANY },
    ..SAFETY
};

rule!(
    struct CountWhatWasSent {
        follower: NodeId,
        acknowledged: Index,
        last_index: Index,
    }

    const WORDING: Wording = Wording {
        held: "{me} only counts {follower}'s acknowledgement up to entry {acknowledged}, although its own \
               log now goes up to entry {last_index}.",
        overridden: "{me} counts {follower}'s acknowledgement for its whole log, up to entry {last_index}, \
                     even though it only covered up to entry {acknowledged}.",
        ..Wording::NONE
    };

    fn is_trivial(self) -> bool {
        self.acknowledged >= self.last_index
    }

    fn wording(self, _: NodeId) -> Wording {
        if self.acknowledged == 0 { NOTHING_CONFIRMED } else { Self::WORDING }
    }
);

/// The wording of [`COUNT_WHAT_WAS_SENT`] when the follower hasn't acknowledged any entries.
const NOTHING_CONFIRMED: Wording = Wording {
    held: "{follower} hasn't acknowledged any entries yet, so {me} doesn't count it towards committing entry \
           {last_index}.",
    overridden: "{me} counts {follower}'s reply for its whole log, up to entry {last_index}, even though it \
                 didn't cover any entries.",
    ..CountWhatWasSent::WORDING
};

pub(super) const COUNT_AFTER_CONFIRMATION: RuleInfo = RuleInfo {
    key: "count-after-confirmation",
    words: "A leader counts an entry as stored when the follower acknowledges it, not when it's sent.",
    source: "Raft Fig. 2 (matchIndex); §5.3",
    promise: "leader-completeness",
    when_off: "A lost message still counts as a copy. The leader can confirm a write that nobody else has, \
               and the next leader won't have it.",
    ..SAFETY
};

rule!(
    struct CountAfterConfirmation {
        follower: NodeId,
        last_sent: Index,
        match_index: Index,
    }

    const WORDING: Wording = Wording {
        held: "{me} sends {follower} its log up to entry {last_sent} and waits for a reply.",
        overridden: "{me} assumes that {follower} has everything up to entry {last_sent}, even though it has \
                     only just sent it.",
        ..Wording::NONE
    };

    fn is_trivial(self) -> bool {
        self.last_sent <= self.match_index
    }
);

rule!(
    /// An acknowledgement that has just been counted.
    struct CopyCounted {
        follower: NodeId,
        index: Index,
        count: Count,
    }

    fn sentence(self, me: NodeId, _: Verdict) -> String {
        let total = self.count.total(me, Counted::Copies(self.index));
        let link = if self.count.is_one() { ":" } else { ", including" };
        format!("{total}{link} {}.", self.follower)
    }

    fn claims(self, _: NodeId, _: Verdict) -> Vec<Claim> {
        self.count.claims(Counted::Copies(self.index))
    }
);

pub(super) const REFUSAL_CONFIRMS_NOTHING: RuleInfo = RuleInfo {
    key: "refusal-confirms-nothing",
    words: "A follower's refusal tells the leader where to try next, not what the follower has stored.",
    source: "Raft Fig. 2 (matchIndex); §5.3",
    promise: "leader-completeness",
    when_off: "The leader counts the follower's entries as copies, although they may differ from its own. It \
               can then commit a write that no majority has.",
    needs: "the `backtracking length-hint` option, where the hint is the length of the follower's log",
    shape: Shape { options: &[("backtracking", 1)], ..Shape::ANY },
    ..SAFETY
};

rule!(
    struct RefusalConfirmsNothing {
        follower: NodeId,
        before_hint: Index,
        match_index: Index,
    }

    const WORDING: Wording = Wording {
        held: "{me} treats {follower}'s refusal as a hint about where to try next, not as proof that \
               {follower} has entries up to {before_hint}.",
        overridden: "{me} treats {follower}'s refusal as proof that {follower} has every entry up to \
                     {before_hint}.",
        ..Wording::NONE
    };

    fn is_trivial(self) -> bool {
        self.before_hint <= self.match_index
    }
);

pub(super) const COUNT_ITSELF_WHEN_DURABLE: RuleInfo = RuleInfo {
    key: "count-itself-when-durable",
    words: "A leader only counts its own copy of an entry once the entry is on its disk.",
    source: "dissertation §10.2.1",
    promise: "leader-completeness",
    when_off: "A majority can be one disk short. If the leader crashes and loses its copy, a server without \
               the committed entry can be elected.",
    needs: "a slow disk",
    shape: Shape { slow_disk: true, crashes: true, ..Shape::ANY },
    refused_grade: Grade::Routine,
    ..SAFETY
};

rule!(
    struct CountItselfWhenDurable {
        durable_index: Index,
        last_index: Index,
    }

    const WORDING: Wording = Wording {
        refused: "{me} only counts its own copy up to entry {durable_index} because it's still saving the \
                  entries up to {last_index}.",
        overridden: "{me} counts its own copy up to entry {last_index} without waiting for its disk.",
        ..Wording::NONE
    };
);

rule!(
    /// A leader whose whole log has reached its disk.
    struct OwnCopyCounts {
        durable_index: Index,
    }

    const WORDING: Wording = Wording {
        held: "{me} has saved its log up to entry {durable_index}, so its own copy now counts.",
        ..Wording::NONE
    };
);

pub(super) const COMMIT_OWN_TERM_ONLY: RuleInfo = RuleInfo {
    key: "commit-own-term-only",
    words: "A leader only counts copies of entries from its own term. When one of those is committed, so is \
            everything before it.",
    source: "Raft Fig. 2 (leaders); §5.4.2, Fig. 8",
    promise: "leader-completeness",
    when_off: "A committed write can be lost. The leader commits an old entry as soon as a majority has it, \
               but a server whose log ends in a newer term can still be elected and overwrite it. This is \
               the Raft paper's Figure 8.",
    shape: Shape { options: &[("no-op", 0)], ..Shape::ANY },
    held_grade: Grade::Turning,
    keeps_from_committing: true,
    ..SAFETY
};

rule!(
    struct CommitOwnTermOnly {
        index: Index,
        term: Term,
        current_term: Term,
    }

    const WORDING: Wording = Wording {
        refused: "{me} can't commit entry {index} by counting copies, because it's from an older term \
                  ({term}).",
        overridden: "{me} commits entry {index} by counting copies, even though it's from an older term \
                     ({term}).",
        ..Wording::NONE
    };

    fn check(self, _: RuleId, holds: bool) -> Option<Check> {
        Some(self.term_check(holds))
    }
);

impl CommitOwnTermOnly {
    pub(crate) fn term_check(self, holds: bool) -> Check {
        let test =
            compared(&format!("log[{}].term", self.index), self.term, "currentTerm", self.current_term);
        figure_2(LEADERS, super::COMMIT_OWN_TERM_ONLY).passed_if(
            holds,
            test,
            ["commit", "from an older term"],
        )
    }
}

rule!(
    /// An entry from the leader's own term that has just been committed.
    struct OwnEntryCommitted {
        index: Index,
        count: Count,
    }

    fn sentence(self, me: NodeId, _: Verdict) -> String {
        format!("{me} commits entry {} because {}.", self.index, self.count.reason_to_commit())
    }

    fn claims(self, _: NodeId, _: Verdict) -> Vec<Claim> {
        self.count.claims(Counted::Copies(self.index))
    }
);

pub(super) const LOOK_PAST_OLD_TERMS: RuleInfo = RuleInfo {
    key: "look-past-old-terms",
    words: "When a leader commits an entry from its own term, that commits all earlier entries. By Log \
            Matching, the same majority has them too.",
    source: "Raft Fig. 2 (leaders); §5.4.2",
    when_off: "The leader waits for the old entry to commit first, but can't commit it by counting copies \
               (Figure 8). Nothing ever commits again.",
    held_grade: Grade::Notable,
    ..LIVENESS
};

rule!(
    struct LookPastOldTerms {
        index: Index,
        /// The first uncommitted entry, which is from an older term.
        first: Index,
        first_term: Term,
    }

    const WORDING: Wording = Wording {
        held: "{me} now knows that all earlier entries are committed too.",
        overridden: "{me} gets stuck at entry {first}, which is from term {first_term}, so it doesn't commit \
                     entry {index}.",
        ..Wording::NONE
    };

    fn claims(self, me: NodeId, verdict: Verdict) -> Vec<Claim> {
        Vec::from_iter((verdict == Verdict::Held).then(|| Claim::by(me, PastAction::Committed(self.index))))
    }
);
