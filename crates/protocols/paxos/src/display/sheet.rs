//! Paxos on one sheet, with a line for each rule.

use crate::rules;
use protocol::{Sheet, SheetBox, SheetLine as Line};

pub(crate) const SHEET: Sheet = Sheet {
    source: "Paxos Made Simple §2",
    columns: [&[STATE, PHASE_1_PREPARE, ALL_SERVERS], &[PHASE_2_ACCEPT, LEARNERS], &[]],
    folded: &[VARIABLES, MESSAGES, FLEXIBLE_QUORUMS, FAULTY_DISKS, NOT_IN_PAXOS],
};

const STATE: SheetBox = SheetBox {
    title: "State",
    note: "",
    lines: &[
        Line::of(rules::PROMISE_SURVIVES_CRASH, "Your promise survives a crash")
            .exactly("On restart, read `promised` from disk"),
        Line::of(rules::ACCEPTED_SURVIVES_CRASH, "What you accepted survives a crash")
            .exactly("On restart, read `accepted` from disk: both the ballot and the value"),
        Line::of(rules::WRITE_BEFORE_ANSWER, "Save your state before answering")
            .exactly("Send Promise or Accepted only once `promised` and `accepted` are on disk"),
    ],
};

const PHASE_1_PREPARE: SheetBox = SheetBox {
    title: "Phase 1: Prepare",
    note: "",
    lines: &[
        Line::fixed("Proposer: ask everyone for a promise").numbered("a").exactly(
            "Pick a new `ballot`, save it as your own `promised`, then send Prepare(`ballot`) to all",
        ),
        Line::of(rules::FRESH_BALLOT, "in a ballot above any you know")
            .indented()
            .exactly("`round` = 1 + the highest round in `promised` and `highestSeen`"),
        Line::of(rules::BALLOTS_ARE_OWNED, "that no other proposer can use")
            .indented()
            .exactly("`ballot` = (`round`, your ID), compared by round and then by ID"),
        Line::fixed("Start again if you time out")
            .exactly("If a phase times out while `chosen` is none, start phase 1 with a new ballot"),
        Line::of(rules::BACK_OFF, "If outbid, wait a random time")
            .exactly("On a Nack for `ballot`, update `highestSeen`, give up and retry after a random delay"),
        Line::of(rules::PROMISE_HIGHER_ONLY, "Acceptor: never promise a lower ballot")
            .numbered("b")
            .exactly("On Prepare(`b`), only if `b` ≥ `promised`: set `promised` = `b`"),
        Line::fixed("Report what you last accepted").exactly("Reply Promise(`b`, `accepted`)"),
        Line::of(rules::NACK_TELLS_HIGHER_BALLOT, "If you refuse, name the higher ballot")
            .exactly("If `b` < `promised`, reply Nack(`b`, `promised`)"),
    ],
};

const PHASE_2_ACCEPT: SheetBox = SheetBox {
    title: "Phase 2: Accept",
    note: "",
    lines: &[
        Line::of(rules::PROMISES_BEFORE_ACCEPT, "Proposer: wait for a quorum's promises")
            .numbered("a")
            .exactly("Once `promises` holds a quorum, send Accept(`ballot`, `value`) to all"),
        Line::of(rules::PROMISE_FOR_THIS_BALLOT, "counting only those for this ballot")
            .indented()
            .exactly("Add a Promise for `b` to `promises` only if `b` = `ballot`"),
        Line::of(rules::ADOPT_REPORTED_VALUE, "If values are reported, you must use one")
            .exactly("Keep your own `value` only if `accepted` is none in all of `promises`"),
        Line::of(rules::HIGHEST_BALLOT_WINS, "the one with the highest ballot")
            .indented()
            .exactly("`value` = the value of the `accepted` with the highest ballot in `promises`"),
        Line::of(rules::MINORITY_REPORT_COUNTS, "even if only one acceptor reports it")
            .indented()
            .exactly("Compare reports only by ballot, never by how many acceptors sent them"),
        Line::of(rules::ONE_PROPOSAL_A_BALLOT, "Propose one value per ballot")
            .exactly("Once you've sent Accept, no later promise or request changes `value` in this `ballot`"),
        Line::of(rules::REFUSE_BELOW_PROMISE, "Acceptor: accept unless below your promise")
            .numbered("b")
            .exactly(
                "On Accept(`b`, `v`), only if `b` ≥ `promised`: set `accepted` = (`b`, `v`) and reply \
             Accepted(`b`, `v`)",
            ),
        Line::of(rules::ACCEPTING_IS_PROMISING, "Treat accepting as promising too")
            .exactly("When you accept ballot `b`, also set `promised` = `b`"),
    ],
};

const LEARNERS: SheetBox = SheetBox {
    title: "Learners",
    note: "§2.3",
    lines: &[
        Line::of(rules::DECIDE_ON_MAJORITY, "A value is chosen once a quorum accepts it").exactly(
            "Once `acceptedBy[b]` holds a quorum, set `chosen` = `v` and send Decide(`b`, `v`) to all",
        ),
        Line::of(rules::COUNT_PER_BALLOT, "in one and the same ballot").indented().exactly(
            "On Accepted(`b`, `v`), add the sender to `acceptedBy[b]` only, even if other ballots have `v`",
        ),
        Line::of(rules::ANSWER_AFTER_DECISION, "Answer the client once a value is chosen")
            .exactly("Reply once `chosen` is set: success if it's this client's value, otherwise failure"),
    ],
};

const ALL_SERVERS: SheetBox = SheetBox {
    title: "All servers",
    note: "",
    lines: &[
        Line::of(rules::MAJORITY, "A majority is over half of all servers")
            .exactly("With `n` servers, including any that are down, a quorum is floor(`n` / 2) + 1"),
        Line::of(rules::COUNT_ACCEPTORS_ONCE, "Count each acceptor once")
            .exactly("Keep `promises` and `acceptedBy` as sets, with at most one element per acceptor"),
    ],
};

const VARIABLES: SheetBox = SheetBox {
    title: "Variables",
    note: "",
    lines: &[
        Line::fixed("`promised`")
            .exactly("The highest ballot you've promised. Starts below every ballot. Saved."),
        Line::fixed("`accepted`").exactly("The last ballot and value you accepted. Starts as none. Saved."),
        Line::fixed("`ballot`")
            .exactly("The ballot you're running as a proposer. Starts as none. Not saved."),
        Line::fixed("`value`")
            .exactly("What you'll propose. Starts as your client's value in each ballot. Not saved."),
        Line::fixed("`promises`").exactly(
            "Who has promised `ballot`, with their reports. Starts empty in each ballot. Not saved.",
        ),
        Line::fixed("`highestSeen`")
            .exactly("The highest ballot named in a Nack. Starts below every ballot. Not saved."),
        Line::fixed("`acceptedBy[b]`").exactly("Who has accepted ballot `b`. Starts empty. Not saved."),
        Line::fixed("`chosen`")
            .exactly("The chosen value. Starts as none. Not saved, because a new ballot finds it again."),
    ],
};

const MESSAGES: SheetBox = SheetBox {
    title: "Messages",
    note: "",
    lines: &[
        Line::fixed("Prepare(`b`)")
            .exactly("From a proposer to every acceptor, including its own. `b` is its ballot."),
        Line::fixed("Promise(`b`, `accepted`)")
            .exactly("The reply to Prepare. It reports the last accepted ballot and value, or none."),
        Line::fixed("Accept(`b`, `v`)")
            .exactly("From a proposer to every acceptor, whether or not it promised. `v` is the value."),
        Line::fixed("Accepted(`b`, `v`)")
            .exactly("The reply to Accept. The proposer counts these as a learner."),
        Line::fixed("Nack(`b`, `promised`)")
            .exactly("Refuses a Prepare or an Accept for `b`, and names the ballot to beat."),
        Line::fixed("Decide(`b`, `v`)")
            .exactly("From the learner that counted a quorum to the others, which set `chosen` = `v`."),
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
