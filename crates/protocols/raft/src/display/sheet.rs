//! Raft on one sheet, with a line for each rule.

use crate::rules;
use protocol::{Sheet, SheetBox, SheetLine as Line};

pub(crate) const SHEET: Sheet = Sheet {
    source: "Figure 2 of the Raft paper",
    columns: [&[STATE, APPEND_ENTRIES, REQUEST_VOTE], &[ALL_SERVERS, FOLLOWERS, CANDIDATES], &[LEADERS]],
    folded: &[CLIENTS, READS, SNAPSHOTS, MEMBERSHIP, STABLE_LEADERS, FAULTY_DISKS, NOT_IN_RAFT],
};

const STATE: SheetBox = SheetBox {
    title: "State",
    note: "",
    lines: &[
        Line::of(rules::TERM_SURVIVES_CRASH, "`currentTerm` survives a crash"),
        Line::of(rules::VOTE_SURVIVES_CRASH, "`votedFor` survives a crash"),
        Line::of(rules::KEEP_VOTE_ON_STEP_DOWN, "Only a new term clears `votedFor`"),
        Line::of(rules::DISK_BEFORE_SEND, "Save votes and `log[]` before replying").good_start(),
        Line::of(rules::KEEP_HIGHER_COMMIT, "`commitIndex` never goes down"),
    ],
};

const APPEND_ENTRIES: SheetBox = SheetBox {
    title: "AppendEntries",
    note: "receiver",
    lines: &[
        Line::of(rules::REFUSE_STALE_LEADERS, "The leader's term must not be older")
            .numbered("1")
            .good_start(),
        Line::of(rules::PREV_ENTRY_EXISTS, "Your log must reach `prevLogIndex`").numbered("2"),
        Line::of(rules::PREV_TERM_MATCHES, "and have `prevLogTerm` there").indented(),
        Line::of(rules::DELETE_ALL_THAT_FOLLOWS, "On a conflict, delete from there on").numbered("3"),
        Line::of(rules::KEEP_WHAT_MATCHES, "Without a conflict, delete nothing").good_start(),
        Line::fixed("Store the entries that are new to you").numbered("4"),
        Line::of(rules::COMMIT_ONLY_WHAT_WAS_CHECKED, "Commit only what this request checked").numbered("5"),
    ],
};

const REQUEST_VOTE: SheetBox = SheetBox {
    title: "RequestVote",
    note: "receiver",
    lines: &[
        Line::of(rules::REFUSE_STALE_CANDIDATES, "The candidate's term must not be older").numbered("1"),
        Line::of(rules::ONE_VOTE_PER_TERM, "Vote for only one candidate per term").numbered("2").good_start(),
        Line::of(rules::UP_TO_DATE_LOG, "Its log must not be behind yours").good_start(),
        Line::of(rules::COMPARE_TERM_FIRST, "judged by last term, then length").indented(),
    ],
};

const ALL_SERVERS: SheetBox = SheetBox {
    title: "All servers",
    note: "",
    lines: &[
        Line::of(rules::APPLY_IN_ORDER, "Apply committed entries in order"),
        Line::of(rules::ADOPT_HIGHER_TERM, "Adopt any newer term that you see"),
        Line::of(rules::STEP_DOWN, "and become a follower").indented(),
        Line::of(rules::MORE_THAN_HALF, "A majority is over half of all servers"),
    ],
};

const FOLLOWERS: SheetBox = SheetBox {
    title: "Followers",
    note: "",
    lines: &[
        Line::of(rules::TIMEOUT_STARTS_ELECTION, "Start an election when you time out"),
        Line::of(rules::RANDOM_TIMEOUT, "Pick each timeout at random"),
        Line::of(rules::HEARTBEATS_RESTART_TIMER, "Restart the timer on a heartbeat"),
        Line::of(rules::VOTING_RESTARTS_TIMER, "Restart the timer when you vote"),
    ],
};

const CANDIDATES: SheetBox = SheetBox {
    title: "Candidates",
    note: "",
    lines: &[
        Line::of(rules::NEW_TERM_PER_ELECTION, "Start each election in a new term"),
        Line::fixed("Vote for yourself and ask the others"),
        Line::fixed("Lead once a majority has voted for you"),
        Line::of(rules::VOTES_OF_THIS_TERM_ONLY, "counting only this term's votes").indented(),
        Line::of(rules::VOTES_ARE_A_SET, "counting each voter once").indented(),
        Line::of(rules::YIELD_TO_LEADER, "Follow a leader of your own term"),
    ],
};

const LEADERS: SheetBox = SheetBox {
    title: "Leaders",
    note: "",
    lines: &[
        Line::of(rules::SEND_HEARTBEATS, "Send heartbeats, even when idle"),
        Line::fixed("Append each command to `log[]`"),
        Line::of(rules::RESPOND_AFTER_APPLYING, "and answer only after applying it").indented(),
        Line::of(rules::RESEND_UNTIL_STORED, "Resend entries until they're stored"),
        Line::of(rules::BACK_UP_AND_RETRY, "If refused, lower `nextIndex` and retry"),
        Line::of(rules::COUNT_AFTER_CONFIRMATION, "Raise `matchIndex` only on a reply").good_start(),
        Line::of(rules::CONFIRMATIONS_OF_THIS_TERM_ONLY, "that's from this term").indented(),
        Line::of(rules::REFUSAL_CONFIRMS_NOTHING, "that isn't a refusal").indented(),
        Line::of(rules::COUNT_WHAT_WAS_SENT, "as far as its request reached").indented(),
        Line::of(rules::COUNT_ITSELF_WHEN_DURABLE, "Count your own copy once it's saved"),
        Line::fixed("Commit entry `N` once a majority has it"),
        Line::of(rules::COMMIT_OWN_TERM_ONLY, "only if it's from `currentTerm`").indented(),
        Line::of(rules::LOOK_PAST_OLD_TERMS, "without waiting for older entries").indented(),
    ],
};

const CLIENTS: SheetBox = SheetBox {
    title: "Clients",
    note: "§8",
    lines: &[
        Line::of(rules::REDIRECT_WITH_HINT, "Tell clients who the leader is"),
        Line::of(rules::NO_OP_AT_TERM_START, "Start each term with a no-op entry"),
        Line::of(rules::UNKNOWN_IS_NOT_FAILED, "Never say a pending command failed"),
        Line::of(rules::RUN_EACH_COMMAND_ONCE, "Apply a retried command only once"),
        Line::of(rules::REFUSE_EXPIRED_SESSIONS, "Refuse commands of expired sessions"),
        Line::of(rules::EXPIRE_BY_THE_LOG, "Expire sessions by the log alone"),
    ],
};

const READS: SheetBox = SheetBox {
    title: "Reads",
    note: "§8",
    lines: &[
        Line::of(rules::CONFIRM_LEADERSHIP_BEFORE_READS, "Check that you still lead, then answer"),
        Line::of(rules::HEARTBEATS_AFTER_THE_READ, "with heartbeats sent after the read").indented(),
        Line::of(rules::COMMIT_BEFORE_READS, "Commit in your own term first"),
        Line::of(rules::NO_ELECTION_DURING_LEASE, "Don't vote while a lease may be running"),
        Line::of(rules::LEASE_FROM_SENDING, "Start a lease on sending, not on reply"),
        Line::of(rules::DROP_LEASE_BEFORE_TRANSFER, "Give up the lease before handing over"),
    ],
};

const SNAPSHOTS: SheetBox = SheetBox {
    title: "Snapshots",
    note: "§7, Fig. 13",
    lines: &[
        Line::of(rules::SNAPSHOT_ONLY_APPLIED, "Snapshot only what you've applied"),
        Line::of(rules::SNAPSHOT_KEEPS_SESSIONS, "with each client's last command").indented(),
        Line::of(rules::SNAPSHOT_KEEPS_MEMBERS, "with the list of members").indented(),
        Line::of(rules::SEND_SNAPSHOT, "Send it if the next entry is gone"),
        Line::of(rules::IGNORE_OLD_SNAPSHOTS, "Ignore one that brings nothing new"),
        Line::of(rules::WAIT_FOR_ALL_PARTS, "Wait for every chunk").numbered("4"),
        Line::of(rules::DISCARD_CONFLICTING_LOG, "Discard a log that doesn't match it").numbered("7"),
        Line::of(rules::MATCH_INSIDE_SNAPSHOT, "Assume that entries inside it match"),
    ],
};

const MEMBERSHIP: SheetBox = SheetBox {
    title: "Membership",
    note: "§6",
    lines: &[
        Line::of(rules::USE_LATEST_CONFIGURATION, "Use the newest member list in `log[]`"),
        Line::of(rules::ONE_CHANGE_AT_A_TIME, "Make one change at a time"),
        Line::of(rules::COMMIT_BEFORE_CHANGE, "after committing in your own term").indented(),
        Line::of(rules::JOINT_CONSENSUS, "Change several with joint consensus"),
        Line::of(rules::MAJORITY_OF_EACH, "with a majority of old and of new").indented(),
        Line::of(rules::CATCH_UP_BEFORE_VOTING, "Let a new server catch up first"),
        Line::of(rules::LEARNERS_DO_NOT_COUNT, "without counting its copies").indented(),
        Line::of(rules::GIVE_UP_ADDING, "and give up if it can't").indented(),
        Line::of(rules::REMOVED_LEADER_DOES_NOT_COUNT, "If you're leaving, don't count yourself"),
        Line::of(rules::STEP_DOWN_WHEN_REMOVED, "and step down once that commits").indented(),
        Line::of(rules::SEND_TO_MEMBERS_ONLY, "Stop sending to a removed server"),
        Line::of(rules::ANSWER_STRANGERS, "Answer servers that aren't on your list"),
    ],
};

const STABLE_LEADERS: SheetBox = SheetBox {
    title: "Stable leaders",
    note: "dissertation",
    lines: &[
        Line::of(rules::ASK_BEFORE_STANDING, "Ask for pre-votes before an election"),
        Line::of(rules::NO_PRE_VOTE_WHILE_LED, "Refuse one while you hear a leader"),
        Line::of(rules::REFUSAL_CARRIES_TERM, "and send your term with any refusal").indented(),
        Line::of(rules::IGNORE_CANDIDATES_WHILE_LED, "Ignore candidates if you have a leader"),
        Line::of(rules::HEAR_THE_SUCCESSOR, "except the leader's successor").indented(),
        Line::of(rules::LOOK_BACK_BEFORE_STANDING, "Keep waiting if a leader just spoke"),
        Line::of(rules::STEP_DOWN_WITHOUT_QUORUM, "Step down if no majority answers"),
        Line::of(rules::CATCH_UP_BEFORE_TRANSFER, "Hand over only to a caught-up server"),
        Line::of(rules::NO_COMMANDS_DURING_TRANSFER, "taking no commands meanwhile").indented(),
        Line::of(rules::GIVE_UP_TRANSFER, "and give up after a timeout").indented(),
    ],
};

const FAULTY_DISKS: SheetBox = SheetBox {
    title: "Faulty disks",
    note: "",
    lines: &[
        Line::of(rules::DROP_TORN_ENTRIES, "Drop half-written entries on restart"),
        Line::of(rules::REMEMBER_LOST_ENTRIES, "Vote as if you still had damaged entries"),
        Line::of(rules::SEND_LOST_ENTRIES_AGAIN, "Resend what a follower's disk lost"),
        Line::of(rules::WRITE_BEFORE_SENDING, "Save an entry before sending it"),
        Line::of(rules::STEP_DOWN_ON_SLOW_DISK, "Step down if your disk is stuck"),
        Line::of(rules::STAND_WHEN_WRITTEN, "and don't start an election").indented(),
    ],
};

const NOT_IN_RAFT: SheetBox = SheetBox {
    title: "Not in Raft",
    note: "",
    lines: &[
        Line::of(rules::ALL_MUST_CONFIRM, "Commit only what every server has"),
        Line::of(rules::ONE_LEADER_EVER, "Never campaign after having a leader"),
        Line::of(rules::VOTER_NEVER_STANDS, "Never campaign after voting"),
        Line::of(rules::STAND_ONCE, "Campaign only once"),
        Line::of(rules::VOTE_ONCE_EVER, "Vote only once, whatever the term"),
        Line::of(rules::SAME_LOG_ONLY, "Vote only for a log that ends like yours"),
        Line::of(rules::NEVER_DELETE, "Never delete an entry"),
        Line::of(rules::ONCE_BY_CONTENT, "Skip a command you've seen before"),
        Line::of(rules::NEVER_RETURN, "Never come back after a crash"),
    ],
};
