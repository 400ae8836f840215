//! The invariants that logs are checked against, in the order of the Raft paper. Each comes with its source,
//! and with what a log must contain for it to be checked.

/// An invariant of Raft.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "ObservedRule"))]
pub struct Rule {
    /// A stable identifier.
    #[serde(skip)]
    pub key: &'static str,
    /// The display name.
    pub name: &'static str,
    /// What it requires, in one sentence.
    pub words: &'static str,
    /// Where the paper states it.
    pub source: &'static str,
    /// What a log must contain for it to be checked.
    pub needs: &'static str,
}

/// Declares each rule once, so that [`RuleId`] and [`RULES`] can't get out of step.
macro_rules! rules {
    ($($(#[$doc:meta])* $constant:ident = $key:literal, $name:literal, $words:literal, $source:literal, $needs:literal;)+) => {
        /// The index of a rule in [`RULES`].
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum RuleId { $($(#[$doc])* $constant),+ }

        /// All rules.
        pub static RULES: &[Rule] =
            &[$(Rule { key: $key, name: $name, words: $words, source: $source, needs: $needs }),+];
    };
}

rules! {
    /// Terms never decrease.
    TermsNeverFall = "terms-never-fall", "Terms never decrease",
        "A server's term never decreases, even across a restart.",
        "Raft Fig. 2 (currentTerm); §5.1",
        "two lines with a server's term";
    /// A higher term is adopted.
    StepDown = "step-down", "Step down for a higher term",
        "A server that sees a higher term adopts it and becomes a follower.",
        "Raft Fig. 2 (all servers); §5.1",
        "a message with a higher term than the receiver's";
    /// Requests from older terms are rejected.
    RefuseOldTerms = "refuse-old-terms", "Reject stale terms",
        "A server rejects vote requests and entries from an older term.",
        "Raft Fig. 2 (RequestVote 1, AppendEntries 1); §5.1",
        "a message with a lower term than the receiver's";
    /// A server votes once per term.
    VoteOnce = "one-vote-per-term", "One vote per term",
        "A server votes for only one candidate in each term, even across a restart.",
        "Raft Fig. 2 (votedFor); §5.2",
        "a record of who voted for whom";
    /// Votes go to up-to-date logs.
    UpToDate = "up-to-date-log", "Up-to-date log",
        "A server votes only for a candidate whose log is at least as up to date as its own.",
        "Raft Fig. 2 (RequestVote 2); §5.4.1",
        "a vote, with the last entries of both logs";
    /// An election needs a majority.
    Majority = "majority-of-votes", "Election by a majority",
        "A candidate only becomes leader with votes from a majority.",
        "Raft Fig. 2 (candidates); §5.2",
        "the list of members, and the votes that a candidate received";
    /// A term has at most one leader.
    OneLeader = "election-safety", "Election Safety",
        "Each term has at most one leader.",
        "Raft Fig. 3; §5.2",
        "a leader and its term";
    /// A leader only appends.
    AppendOnly = "leader-append-only", "Leader Append-Only",
        "A leader never deletes or overwrites an entry in its own log.",
        "Raft Fig. 3; §5.3",
        "the contents of a leader's log";
    /// New entries must fit the log.
    FitsBefore = "entry-before-matches", "Consistency check",
        "A follower only accepts entries if its log contains the preceding entry.",
        "Raft Fig. 2 (AppendEntries 2); §5.3",
        "the entries a follower accepts, and the preceding entry";
    /// Only conflicting entries are deleted.
    KeepWhatMatches = "keep-what-matches", "Delete only on conflict",
        "A follower only deletes an entry if it, or an earlier one, conflicts with the leader's log.",
        "Raft Fig. 2 (AppendEntries 3); §5.3",
        "messages with all their entries, and the contents of the receivers' logs";
    /// Logs that share an entry share its history.
    LogMatching = "log-matching", "Log Matching",
        "Two logs that agree on the term at one index agree on every entry up to there.",
        "Raft Fig. 3; §5.3",
        "the entries in the servers' logs, with their terms";
    /// The commit index never decreases.
    CommitNeverFalls = "commit-never-falls", "Commit index never decreases",
        "A running server's commit index never decreases.",
        "Raft Fig. 2 (commitIndex)",
        "two lines with a server's commit index";
    /// A follower only commits verified entries.
    CommitWhatWasChecked = "commit-what-was-checked", "Commit only verified entries",
        "A follower only commits up to the last entry that the leader's request has verified.",
        "Raft Fig. 2 (AppendEntries 5); §5.3",
        "a message that advances a follower's commit index, with all its entries";
    /// A commit needs a majority.
    CommitOnMajority = "commit-on-majority", "Commit on a majority",
        "A leader only commits entries that a majority has stored.",
        "Raft Fig. 2 (leaders); §5.3",
        "the list of members, and the acknowledgements that a leader received";
    /// Only current-term entries are committed directly.
    CommitOwnTerm = "commit-own-term", "Commit in the current term",
        "A leader only counts replicas of entries from its own term. Older entries are committed along with them.",
        "Raft Fig. 2 (leaders); §5.4.2",
        "a leader's commit index, and the term of that entry";
    /// A leader has every committed entry.
    LeaderCompleteness = "leader-completeness", "Leader Completeness",
        "A committed entry is in the log of every leader of a later term.",
        "Raft Fig. 3; §5.4.3",
        "a committed entry, and the log of a later leader";
    /// A committed entry is never replaced.
    CommittedStays = "state-machine-safety", "State Machine Safety",
        "Once an entry is committed, no server ever commits a different entry at that index.",
        "Raft Fig. 3; §5.4.3",
        "the committed entries, with their terms";
}

impl RuleId {
    /// Returns the rule's description.
    pub fn rule(self) -> &'static Rule {
        &RULES[self as usize]
    }
}
