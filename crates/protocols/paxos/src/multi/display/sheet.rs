//! Multi-Paxos on one sheet, with a line for each rule.

use crate::multi::rules;
use protocol::{Sheet, SheetBox, SheetLine as Line};

pub(crate) const SHEET: Sheet = Sheet {
    source: "Paxos Made Simple §3",
    columns: [&[STATE, ACCEPTORS, ALL_SERVERS], &[BECOMING_LEADER, LEADING], &[LEARNERS, REPLICAS]],
    folded: &[SNAPSHOTS, VARIATIONS, FAULTY_DISKS],
};

const STATE: SheetBox = SheetBox {
    title: "State",
    note: "",
    lines: &[
        Line::of(rules::PROMISE_SURVIVES_CRASH, "Your promise survives a crash"),
        Line::of(rules::ACCEPTED_SURVIVES_CRASH, "What you accepted survives a crash"),
        Line::of(rules::WRITE_BEFORE_ANSWER, "Save both before answering"),
    ],
};

const ACCEPTORS: SheetBox = SheetBox {
    title: "Acceptors",
    note: "",
    lines: &[
        Line::of(rules::PROMISE_HIGHER_ONLY, "Never promise a lower ballot"),
        Line::fixed("Report what you've accepted in each slot"),
        Line::of(rules::REFUSE_BELOW_PROMISE, "Never accept below your promise"),
        Line::of(rules::ACCEPTING_IS_PROMISING, "Treat accepting as promising too"),
        Line::of(rules::NACK_TELLS_HIGHER_BALLOT, "If you refuse, name the higher ballot"),
    ],
};

const ALL_SERVERS: SheetBox = SheetBox {
    title: "All servers",
    note: "",
    lines: &[
        Line::of(rules::MAJORITY, "A majority is over half of all servers"),
        Line::of(rules::COUNT_ACCEPTORS_ONCE, "Count each acceptor once"),
        Line::of(rules::LEADER_RESTARTS_TIMER, "Hold off while you hear a leader"),
        Line::of(rules::REDIRECT_WITH_HINT, "Tell clients who the leader is"),
    ],
};

const BECOMING_LEADER: SheetBox = SheetBox {
    title: "Becoming leader",
    note: "phase 1",
    lines: &[
        Line::fixed("On a timeout, ask everyone for a promise"),
        Line::of(rules::FRESH_BALLOT, "in a ballot above any you know").indented(),
        Line::of(rules::BALLOTS_ARE_OWNED, "that no other server can use").indented(),
        Line::of(rules::PROMISES_BEFORE_ACCEPT, "Lead once a quorum has promised"),
        Line::of(rules::PROMISE_FOR_THIS_BALLOT, "counting only this ballot").indented(),
        Line::of(rules::ADOPT_REPORTED_VALUE, "Propose each reported value again"),
        Line::of(rules::HIGHEST_BALLOT_WINS, "the one with the highest ballot").indented(),
        Line::of(rules::MINORITY_REPORT_COUNTS, "even if only one acceptor reports it").indented(),
        Line::of(rules::FILL_HOLES, "Fill the slots in between with no-ops"),
    ],
};

const LEADING: SheetBox = SheetBox {
    title: "Leading",
    note: "phase 2",
    lines: &[
        Line::fixed("Propose each command in a new slot"),
        Line::of(rules::ONE_VALUE_A_SLOT, "and only one value per slot").indented(),
        Line::of(rules::REPEAT_UNTIL_ACCEPTED, "Resend proposals until accepted"),
        Line::of(rules::YIELD_TO_HIGHER_BALLOT, "Step down if you see a higher ballot"),
        Line::of(rules::BACK_OFF, "and wait a random time").indented(),
        Line::of(rules::UNKNOWN_IS_NOT_FAILED, "but never say a proposal failed").indented(),
    ],
};

const LEARNERS: SheetBox = SheetBox {
    title: "Learners",
    note: "",
    lines: &[
        Line::of(rules::DECIDE_ON_MAJORITY, "Decide a slot once a quorum accepts"),
        Line::of(rules::COUNT_PER_BALLOT, "in one and the same ballot").indented(),
        Line::fixed("Learn decisions from the leader"),
        Line::of(rules::DECIDED_IN_LEADERS_BALLOT, "trusting only values of its ballot").indented(),
        Line::of(rules::CATCH_UP, "Ask for any decisions you missed"),
    ],
};

const REPLICAS: SheetBox = SheetBox {
    title: "Replicas",
    note: "",
    lines: &[
        Line::of(rules::EXECUTE_IN_SLOT_ORDER, "Execute decided slots in order"),
        Line::of(rules::RUN_EACH_COMMAND_ONCE, "but a retried command only once").indented(),
        Line::of(rules::ANSWER_AFTER_EXECUTION, "Answer the client only after that"),
    ],
};

const SNAPSHOTS: SheetBox = SheetBox {
    title: "Snapshots",
    note: "",
    lines: &[
        Line::of(rules::SNAPSHOT_ONLY_EXECUTED, "Snapshot only what you've executed"),
        Line::of(rules::SNAPSHOT_KEEPS_SESSIONS, "with each client's last command").indented(),
        Line::of(rules::PROMISE_OUTLIVES_SNAPSHOT, "Keep your promise when you drop slots"),
        Line::of(rules::REPORT_SNAPSHOT, "Say in a promise which slots are gone"),
        Line::of(rules::SEND_SNAPSHOT, "Send it if a wanted decision is gone"),
        Line::of(rules::IGNORE_OLD_SNAPSHOTS, "Ignore one that brings nothing new"),
        Line::of(rules::KEEP_LATER_SLOTS, "Keep later slots when you install one"),
        Line::of(rules::ACCEPT_INSIDE_SNAPSHOT, "Acknowledge proposals inside it"),
    ],
};

const VARIATIONS: SheetBox = SheetBox {
    title: "Variations",
    note: "",
    lines: &[
        Line::of(rules::WINDOW, "Propose only a few slots ahead"),
        Line::of(rules::ACCEPT_IN_SLOT_ORDER, "Accept a slot only after all earlier ones"),
        Line::of(rules::WHOLE_PROMISE_QUORUM, "Wait for a whole phase 1 quorum"),
    ],
};

const FAULTY_DISKS: SheetBox = SheetBox {
    title: "Faulty disks",
    note: "",
    lines: &[
        Line::of(rules::DROP_TORN_PROPOSALS, "Drop half-written proposals on restart"),
        Line::of(rules::REPORT_WHAT_CAN_BE_READ, "Don't promise if a value is unreadable"),
    ],
};
