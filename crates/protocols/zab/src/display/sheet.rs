//! ZAB on one sheet, with a line for each rule.

use crate::rules;
use protocol::{Sheet, SheetBox, SheetLine as Line};

pub(crate) const SHEET: Sheet = Sheet {
    source: "the phases of the Zab paper",
    columns: [&[STATE, ELECTION, ALL_SERVERS], &[DISCOVERY, SYNCHRONIZATION], &[BROADCAST]],
    folded: &[READS, SNAPSHOTS, FAULTY_DISKS],
};

const STATE: SheetBox = SheetBox {
    title: "State",
    note: "",
    lines: &[
        Line::of(rules::ACCEPTED_EPOCH_SURVIVES_CRASH, "`acceptedEpoch` survives a crash"),
        Line::of(rules::CURRENT_EPOCH_SURVIVES_CRASH, "`currentEpoch` survives a crash"),
    ],
};

const ELECTION: SheetBox = SheetBox {
    title: "Election",
    note: "phase 0",
    lines: &[
        Line::fixed("Vote for yourself and tell the others"),
        Line::of(rules::REPORT_WHAT_IS_LOGGED, "with the last `zxid` in your log").indented(),
        Line::of(rules::ADOPT_A_BETTER_VOTE, "Switch to a more up-to-date candidate"),
        Line::of(rules::EPOCH_BEFORE_ZXID, "judged by epoch, then `zxid`").indented(),
        Line::of(rules::LARGER_ID_BREAKS_TIES, "and then by the larger id").indented(),
        Line::of(rules::VOTES_OF_THIS_ROUND_ONLY, "Count only this round's votes"),
        Line::of(rules::ANSWER_EARLIER_ROUNDS, "Answer a vote from an earlier round"),
        Line::of(rules::WAIT_FOR_BETTER_VOTES, "With a quorum, wait briefly for better"),
        Line::of(rules::JOIN_WHOM_A_QUORUM_FOLLOWS, "Join only a leader that has a quorum"),
    ],
};

const ALL_SERVERS: SheetBox = SheetBox {
    title: "All servers",
    note: "",
    lines: &[
        Line::of(rules::QUORUM_IS_A_MAJORITY, "A quorum is over half of all servers"),
        Line::of(rules::NO_LEADER_NO_FOLLOWER, "Elect again if you lose your leader"),
        Line::of(rules::NO_QUORUM_NO_LEADER, "Step down if you lose your quorum"),
    ],
};

const DISCOVERY: SheetBox = SheetBox {
    title: "Discovery",
    note: "phase 1",
    lines: &[
        Line::of(rules::EPOCH_ABOVE_ALL, "Leader: exceed a quorum's epochs"),
        Line::of(rules::ACK_AN_EPOCH_ONCE, "counting only those it was new to").indented(),
        Line::of(rules::LEADER_KNOWS_MOST, "Never lead with an older history"),
        Line::of(rules::ACCEPT_NO_EARLIER_EPOCH, "Follower: never go back an epoch"),
    ],
};

const SYNCHRONIZATION: SheetBox = SheetBox {
    title: "Synchronization",
    note: "phase 2",
    lines: &[
        Line::fixed("Leader: send what a follower lacks"),
        Line::of(rules::TRUNCATE_WHAT_THE_LEADER_LACKS, "and have it delete what you lack").indented(),
        Line::of(rules::PROPOSE_TO_ALL_THAT_SYNCHRONIZE, "Send it new proposals from then on"),
        Line::of(rules::NEWLEADER_QUORUM_FIRST, "Serve once a quorum has your history"),
        Line::of(rules::UPTODATE_TELLS_ALL_COMMITTED, "Say in UPTODATE what's committed"),
        Line::of(rules::HISTORY_BEFORE_EPOCH, "Follower: save history, then epoch"),
        Line::of(rules::ACK_NEWLEADER_WHEN_DURABLE, "and acknowledge only after both").indented(),
        Line::of(rules::SERVE_AFTER_UPTODATE, "Serve clients only after UPTODATE"),
    ],
};

const BROADCAST: SheetBox = SheetBox {
    title: "Broadcast",
    note: "phase 3",
    lines: &[
        Line::fixed("Leader: propose each write in order"),
        Line::of(rules::COMMIT_ON_A_QUORUM, "Commit it once a quorum has logged it"),
        Line::of(rules::LEADER_COUNTS_ITSELF_WHEN_LOGGED, "counting your copy once it's saved").indented(),
        Line::of(rules::NEXT_ZXID_ONLY, "Follower: log only the next `zxid`"),
        Line::of(rules::LOG_BEFORE_ACK, "Save a proposal before acknowledging"),
        Line::of(rules::DELIVER_AFTER_COMMIT, "Deliver only what's committed"),
        Line::of(rules::DELIVER_IN_ORDER, "in the order of its `zxid`").indented(),
    ],
};

const READS: SheetBox = SheetBox {
    title: "Reads",
    note: "",
    lines: &[
        Line::of(rules::REFUSE_CLIENTS_AHEAD, "Turn away a client that's ahead of you"),
        Line::of(rules::SYNC_BEFORE_READ, "Catch up with the leader before a read"),
        Line::of(rules::SYNC_ASKS_THE_LEADER, "Answer a sync only after the leader has"),
    ],
};

const SNAPSHOTS: SheetBox = SheetBox {
    title: "Snapshots",
    note: "",
    lines: &[
        Line::of(rules::SNAPSHOT_ONLY_DELIVERED, "Snapshot only what you've delivered"),
        Line::of(rules::SNAPSHOT_COUNTS_AS_HISTORY, "Count it as part of your history"),
        Line::of(rules::SNAP_WHAT_IS_GONE, "Send it if a transaction is gone"),
    ],
};

const FAULTY_DISKS: SheetBox = SheetBox {
    title: "Faulty disks",
    note: "",
    lines: &[Line::of(rules::DROP_TORN_TRANSACTIONS, "Drop half-written entries on restart")],
};
