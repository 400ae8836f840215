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
        Line::of(rules::PROMISE_SURVIVES_CRASH, "Your promise survives a crash")
            .exactly("On restart, read `promised` from disk"),
        Line::of(rules::ACCEPTED_SURVIVES_CRASH, "What you accepted survives a crash")
            .exactly("On restart, read each `accepted[slot]` from disk: both the ballot and the value"),
        Line::of(rules::WRITE_BEFORE_ANSWER, "Save your state before answering")
            .exactly("Send Promise or Accepted only once `promised` and `accepted` are on disk"),
    ],
};

const ACCEPTORS: SheetBox = SheetBox {
    title: "Acceptors",
    note: "",
    lines: &[
        Line::of(rules::PROMISE_HIGHER_ONLY, "Never promise a lower ballot").exactly(
            "On Prepare(`b`, `fromSlot`), only if `b` ≥ `promised`: set `promised` = `b`, which covers all \
             slots",
        ),
        Line::fixed("Report what you've accepted in each slot").exactly(
            "Reply with a Promise for `b` that lists `accepted[slot]` for every `slot` ≥ `fromSlot`",
        ),
        Line::of(rules::REFUSE_BELOW_PROMISE, "Never accept below your promise").exactly(
            "On Accept(`b`, `slot`, `v`), only if `b` ≥ `promised`: set `accepted[slot]` = (`b`, `v`) and \
             reply Accepted",
        ),
        Line::of(rules::ACCEPTING_IS_PROMISING, "Treat accepting as promising too")
            .exactly("When you accept ballot `b` in any slot, also set `promised` = `b`"),
        Line::of(rules::NACK_TELLS_HIGHER_BALLOT, "If you refuse, name the higher ballot").exactly(
            "If a Prepare, Accept or Heartbeat has ballot `b` < `promised`, reply Nack(`b`, `promised`)",
        ),
    ],
};

const ALL_SERVERS: SheetBox = SheetBox {
    title: "All servers",
    note: "",
    lines: &[
        Line::of(rules::MAJORITY, "A majority is over half of all servers")
            .exactly("With `n` servers, including any that are down, a quorum is floor(`n` / 2) + 1"),
        Line::of(rules::COUNT_ACCEPTORS_ONCE, "Count each acceptor once").exactly(
            "Count distinct senders: of Promise for each ballot, and of Accepted for each ballot and slot",
        ),
        Line::of(rules::LEADER_RESTARTS_TIMER, "Hearing a leader restarts your timer").exactly(
            "Restart the election timer on a Heartbeat or Accept from the newest leader, if its ballot ≥ \
             `promised`",
        ),
        Line::of(rules::REDIRECT_WITH_HINT, "Tell clients who the leader is")
            .exactly("If you aren't leading, refuse the command and name the leader, if you know one"),
    ],
};

const BECOMING_LEADER: SheetBox = SheetBox {
    title: "Becoming leader",
    note: "phase 1",
    lines: &[
        Line::fixed("On a timeout, ask everyone for a promise").exactly(
            "Save `ballot` as your own `promised`, then send Prepare(`ballot`, your first undecided slot)",
        ),
        Line::of(rules::FRESH_BALLOT, "in a ballot above any you know")
            .indented()
            .exactly("`round` = 1 + the highest round that you've promised or heard of"),
        Line::of(rules::BALLOTS_ARE_OWNED, "that no other server can use")
            .indented()
            .exactly("`ballot` = (`round`, your ID), compared by round and then by ID"),
        Line::of(rules::PROMISES_BEFORE_ACCEPT, "Lead once a quorum has promised")
            .exactly("Send no Accept or Heartbeat until a quorum, counting yourself, has promised `ballot`"),
        Line::of(rules::PROMISE_FOR_THIS_BALLOT, "counting only this ballot")
            .indented()
            .exactly("Count a Promise for ballot `b` only if `b` = `ballot`"),
        Line::of(rules::ADOPT_REPORTED_VALUE, "Propose each slot's reported value").exactly(
            "For each undecided `slot` with a reported value `v`, send Accept(`ballot`, `slot`, `v`)",
        ),
        Line::of(rules::HIGHEST_BALLOT_WINS, "the one with the highest ballot")
            .indented()
            .exactly("`v` = the value of the reported `accepted[slot]` with the highest ballot"),
        Line::of(rules::MINORITY_REPORT_COUNTS, "even if only one acceptor reports it")
            .indented()
            .exactly("Compare a slot's reports only by ballot, never by how many acceptors sent them"),
        Line::of(rules::FILL_HOLES, "Fill the gaps between slots with no-ops").exactly(
            "Propose a no-op in each undecided slot that has no report, up to the last reported or decided \
             slot",
        ),
    ],
};

const LEADING: SheetBox = SheetBox {
    title: "Leading",
    note: "phase 2",
    lines: &[
        Line::fixed("Propose each command in a new slot")
            .exactly("Send Accept(`ballot`, `slot`, command) to all, for the slot after the last one in use"),
        Line::of(rules::ONE_VALUE_A_SLOT, "and only one value per slot")
            .indented()
            .exactly("Every Accept with the same `ballot` and `slot` carries the same value"),
        Line::of(rules::REPEAT_UNTIL_ACCEPTED, "Resend proposals until they're chosen").exactly(
            "From a proposal's second heartbeat on, resend it to each acceptor that hasn't accepted it",
        ),
        Line::of(rules::YIELD_TO_HIGHER_BALLOT, "If outbid, step down and stop heartbeats").exactly(
            "On hearing of a leader or decision with a ballot above yours, step down and send no more \
             heartbeats",
        ),
        Line::of(rules::BACK_OFF, "then wait a random time")
            .indented()
            .exactly("After stepping down, wait a random election timeout before starting a new ballot"),
        Line::of(rules::UNKNOWN_IS_NOT_FAILED, "but never say a proposal failed").indented().exactly(
            "On stepping down, answer “unknown” for each command that you've proposed but not executed",
        ),
    ],
};

const LEARNERS: SheetBox = SheetBox {
    title: "Learners",
    note: "",
    lines: &[
        Line::of(rules::DECIDE_ON_MAJORITY, "Decide a slot once a quorum accepts").exactly(
            "Once a quorum has sent Accepted(`b`, `slot`, `v`), decide `v` and send Decide(`b`, `slot`, \
             `v`) to all",
        ),
        Line::of(rules::COUNT_PER_BALLOT, "in one and the same ballot").indented().exactly(
            "Keep a separate count for each slot and ballot, even if two ballots have the same value",
        ),
        Line::fixed("Learn decided slots from heartbeats too").exactly(
            "Decide carries a slot's value. Heartbeat(`b`, `n`) only says that slots 1 to `n` are decided",
        ),
        Line::of(rules::DECIDED_IN_LEADERS_BALLOT, "trusting only that ballot's values").indented().exactly(
            "On Heartbeat(`b`, `n`), decide `accepted[slot]` for a `slot` ≤ `n` only if its ballot = `b`",
        ),
        Line::of(rules::CATCH_UP, "Ask for any decisions you missed").exactly(
            "If Heartbeat(`b`, `n`) leaves a `slot` ≤ `n` undecided, send CatchUp for the first such slot",
        ),
    ],
};

const REPLICAS: SheetBox = SheetBox {
    title: "Replicas",
    note: "",
    lines: &[
        Line::of(rules::EXECUTE_IN_SLOT_ORDER, "Execute decided slots in order")
            .exactly("Starting from `slotOut` = 1: while `slotOut` is decided, execute it and add 1"),
        Line::of(rules::RUN_EACH_COMMAND_ONCE, "but a retried command only once").indented().exactly(
            "Execute a command only if its sequence number is above its client's last. Repeat the result \
             for a retry",
        ),
        Line::of(rules::ANSWER_AFTER_EXECUTION, "Answer a command once it's executed")
            .exactly("Reply with the result once the command's slot and all earlier ones have been executed"),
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
        Line::of(rules::SEND_SNAPSHOT, "Send a snapshot if a wanted slot is gone"),
        Line::of(rules::IGNORE_OLD_SNAPSHOTS, "Ignore a snapshot that brings nothing new"),
        Line::of(rules::KEEP_LATER_SLOTS, "Keep the slots after a received snapshot"),
        Line::of(rules::ACCEPT_INSIDE_SNAPSHOT, "Acknowledge proposals in your snapshot"),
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
