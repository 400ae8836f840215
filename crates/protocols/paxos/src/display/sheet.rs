//! Paxos on one sheet, with a line for each rule.

use crate::rules;
use protocol::{Sheet, SheetBox, SheetLine as Line};

pub(crate) const SHEET: Sheet = Sheet {
    source: "Paxos Made Simple §2",
    columns: [&[STATE, PHASE_1_PREPARE], &[PHASE_2_ACCEPT], &[LEARNERS, ALL_SERVERS]],
    folded: &[FLEXIBLE_QUORUMS, FAULTY_DISKS, NOT_IN_PAXOS],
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

const PHASE_1_PREPARE: SheetBox = SheetBox {
    title: "Phase 1: Prepare",
    note: "",
    lines: &[
        Line::fixed("Proposer: ask everyone for a promise").numbered("a"),
        Line::of(rules::FRESH_BALLOT, "in a ballot above any you know").indented(),
        Line::of(rules::BALLOTS_ARE_OWNED, "that no other proposer can use").indented(),
        Line::of(rules::BACK_OFF, "If outbid, wait a random time"),
        Line::of(rules::PROMISE_HIGHER_ONLY, "Acceptor: never promise a lower ballot").numbered("b"),
        Line::fixed("Report what you last accepted"),
        Line::of(rules::NACK_TELLS_HIGHER_BALLOT, "If you refuse, name the higher ballot"),
    ],
};

const PHASE_2_ACCEPT: SheetBox = SheetBox {
    title: "Phase 2: Accept",
    note: "",
    lines: &[
        Line::of(rules::PROMISES_BEFORE_ACCEPT, "Proposer: wait for a quorum's promises").numbered("a"),
        Line::of(rules::PROMISE_FOR_THIS_BALLOT, "counting only those for this ballot").indented(),
        Line::of(rules::ADOPT_REPORTED_VALUE, "Prefer a reported value to your own"),
        Line::of(rules::HIGHEST_BALLOT_WINS, "the one with the highest ballot").indented(),
        Line::of(rules::MINORITY_REPORT_COUNTS, "even if only one acceptor reports it").indented(),
        Line::of(rules::ONE_PROPOSAL_A_BALLOT, "Propose one value per ballot"),
        Line::of(rules::REFUSE_BELOW_PROMISE, "Acceptor: never go below your promise").numbered("b"),
        Line::of(rules::ACCEPTING_IS_PROMISING, "Treat accepting as promising too"),
    ],
};

const LEARNERS: SheetBox = SheetBox {
    title: "Learners",
    note: "§2.3",
    lines: &[
        Line::of(rules::DECIDE_ON_MAJORITY, "A value is chosen once a quorum has it"),
        Line::of(rules::COUNT_PER_BALLOT, "in one and the same ballot").indented(),
        Line::of(rules::ANSWER_AFTER_DECISION, "Answer the client only after that"),
    ],
};

const ALL_SERVERS: SheetBox = SheetBox {
    title: "All servers",
    note: "",
    lines: &[
        Line::of(rules::MAJORITY, "A majority is over half of all servers"),
        Line::of(rules::COUNT_ACCEPTORS_ONCE, "Count each acceptor once"),
    ],
};

const FLEXIBLE_QUORUMS: SheetBox = SheetBox {
    title: "Flexible quorums",
    note: "",
    lines: &[Line::of(rules::WHOLE_PROMISE_QUORUM, "Wait for a whole phase 1 quorum")],
};

const FAULTY_DISKS: SheetBox = SheetBox {
    title: "Faulty disks",
    note: "",
    lines: &[
        Line::of(rules::DROP_TORN_PROPOSALS, "Drop half-written proposals on restart"),
        Line::of(rules::REPORT_WHAT_CAN_BE_READ, "Don't promise if your value is unreadable"),
    ],
};

const NOT_IN_PAXOS: SheetBox = SheetBox {
    title: "Not in Paxos",
    note: "",
    lines: &[
        Line::of(rules::ALL_MUST_PROMISE, "Wait for every server's promise"),
        Line::of(rules::ALL_MUST_ACCEPT, "Wait for every server to accept"),
        Line::of(rules::PROMISE_ONCE, "Promise only once"),
        Line::of(rules::ACCEPT_ONCE, "Accept only one value"),
        Line::of(rules::LISTEN_TO_ONE, "Listen to only one proposer"),
        Line::of(rules::ONE_ATTEMPT, "Start only one ballot"),
        Line::of(rules::PROPOSE_ONCE, "Propose only once"),
        Line::of(rules::GIVE_UP_ON_REPORT, "Give up if a value is reported"),
        Line::of(rules::GIVE_UP_ON_CONFLICT, "Give up if reports differ"),
        Line::of(rules::OWN_ON_CONFLICT, "Use your own value if reports differ"),
        Line::of(rules::NEVER_RETURN, "Never come back after a crash"),
    ],
};
