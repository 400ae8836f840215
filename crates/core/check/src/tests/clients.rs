//! Invariants about the results that clients see.

use super::*;
use crate::history::{BUDGET, Verdict, check_linearizable};
use protocol::{Answer, Content, Reply, StateMachine};
use sim::{Operation, Outcome};

fn op(text: &str) -> Op {
    let words: Vec<&str> = text.split([' ', '=']).collect();
    match words[..] {
        ["set", key, value] => Op::Set { key: key.into(), value: value.into() },
        ["get", key] => Op::Get { key: key.into() },
        ["append", key, value] => Op::Append { key: key.into(), value: value.into() },
        ["cas", key, old, new] => Op::Cas { key: key.into(), old: old.into(), new: new.into() },
        ["incr", key] => Op::Incr { key: key.into() },
        ["sync", key] => Op::Sync { key: key.into() },
        _ => panic!("{text}"),
    }
}

fn value(text: &str) -> Outcome {
    Outcome::Done(Reply::Value((!text.is_empty()).then(|| text.into())))
}

const STORED: Outcome = Outcome::Done(Reply::Stored);
const SYNCED: Outcome = Outcome::Done(Reply::Synced);

/// Several clients, and one server that applies their commands.
struct Clients {
    run: Run,
    applied: Index,
    counts: [u32; 4],
}

impl Clients {
    fn new() -> Clients {
        Clients::of(&CLIENTS)
    }

    fn of(spec: &'static ProtocolSpec) -> Clients {
        let checker = Checker::new(spec, 2);
        let run = Run { checker, position: 0, logs: vec![Vec::new(); 2] };
        Clients { run, applied: 0, counts: [0; 4] }
    }

    /// Makes later replies come from this server.
    fn answered_by(&mut self, node: u8) {
        self.run.checker.on_answer(NodeId(node));
    }

    fn submits(&mut self, client: u8, text: &str) -> Command {
        self.counts[usize::from(client)] += 1;
        let command = Command::new(ClientId(client), self.counts[usize::from(client)], op(text));
        self.run.event().on_invoked(&command);
        self.run.checker.on_request(&command);
        command
    }

    /// Submits each operation from a separate client that never gets a reply.
    fn leave_open(&mut self, texts: impl IntoIterator<Item = String>) {
        for (client, text) in (4..).zip(texts) {
            let command = Command::new(ClientId(client), 1, op(&text));
            self.run.event().on_invoked(&command);
            self.run.checker.on_request(&command);
        }
    }

    /// Makes a client read the stale value 1 after `x=2` has been acknowledged.
    fn read_old(&mut self) {
        let read = self.submits(2, "get x");
        self.receives(&read, value("1"));
    }

    fn applies(&mut self, command: &Command) {
        self.applied += 1;
        let index = self.applied;
        let content = command.hash();
        self.run.fact(1, Fact::Applied { index, content });
    }

    fn runs(&mut self, command: &Command, index: Index) {
        let client = command.client();
        let seq = command.seq();
        self.run.fact(1, Fact::Ran { index, client, seq });
    }

    fn receives(&mut self, command: &Command, outcome: Outcome) {
        let operation = Operation {
            command: command.clone(),
            invoked_at: Time(0),
            invoked_in: 0,
            ended_at: None,
            ended_in: None,
            outcome,
            tries: 1,
        };
        self.run.event().on_concluded(&operation);
    }

    /// Submits, applies and acknowledges an operation.
    fn completes(&mut self, client: u8, text: &str, outcome: Outcome) {
        let command = self.submits(client, text);
        self.applies(&command);
        self.receives(&command, outcome);
    }
}

#[test]
fn results_in_log_order_are_linearizable() {
    let mut clients = Clients::new();
    clients.completes(1, "set x=1", STORED);
    clients.completes(2, "get x", value("1"));
    clients.completes(1, "incr n", Outcome::Done(Reply::Number(1)));
    clients.completes(2, "get n", value("1"));
    clients.run.assert_no_violation();
    assert!(clients.run.checker.first_tested("linearizability").is_some());
}

#[test]
fn reading_a_value_overwritten_before_the_read_began_is_stale() {
    let mut clients = Clients::new();
    clients.completes(1, "set x=1", STORED);
    clients.completes(1, "set x=2", STORED);
    let read = clients.submits(2, "get x");
    clients.receives(&read, value("1"));
    assert_eq!(
        clients.run.sentences(),
        [
            "no-stale-reads at 8: c2 was told 1 for get x, an old value, although a client already knew of the one at \
             index 2. c1 asked for set x=2 at 40ms (event 5) and was told \"saved\" at 60ms (event 7); \
             c2 asked for get x at 70ms (event 8) and was told \"1\" at 80ms (event 9).",
            "linearizability at 8: c2 was told \"1\" for get x, and no order of what clients asked of x explains all \
             their answers. c1 asked for set x=2 at 40ms (event 5) and was told \"saved\" at 60ms (event 7); \
             c2 asked for get x at 70ms (event 8) and was told \"1\" at 80ms (event 9).",
        ]
    );
    let [one, other] = &clients.run.checker.violations()[0].witnesses;
    assert_eq!(one.event.zip(other.event).map(|((one, _), (other, _))| (one, other)), Some((6, 8)));
    assert_eq!(other.place, Some(Addr::Client(ClientId(2))));
}

#[test]
fn an_old_value_may_be_read_until_a_client_knows_it_is_overwritten() {
    let mut clients = Clients::new();
    clients.completes(1, "set x=1", STORED);
    let write = clients.submits(1, "set x=2");
    clients.applies(&write);
    let read = clients.submits(2, "get x");
    clients.receives(&read, value("1"));
    clients.receives(&write, STORED);
    clients.run.assert_no_violation();
}

#[test]
fn a_value_seen_by_one_client_must_be_seen_by_later_reads() {
    let mut clients = Clients::new();
    clients.completes(1, "set x=1", STORED);
    let write = clients.submits(1, "set x=2");
    clients.applies(&write);
    clients.completes(2, "get x", value("2"));
    let read = clients.submits(3, "get x");
    clients.receives(&read, value("1"));
    assert!(!clients.run.checker.holds("no-stale-reads") && !clients.run.checker.holds("linearizability"));
}

#[test]
fn a_value_that_nobody_wrote_is_not_linearizable_and_not_stale() {
    let mut clients = Clients::new();
    clients.completes(1, "set x=1", STORED);
    clients.completes(2, "get x", value("7"));
    assert!(clients.run.checker.holds("no-stale-reads") && !clients.run.checker.holds("linearizability"));
}

#[test]
fn a_write_that_is_answered_before_it_is_applied_may_be_linearizable() {
    let mut clients = Clients::new();
    let write = clients.submits(1, "set x=1");
    clients.receives(&write, STORED);
    clients.applies(&write);
    clients.completes(2, "get x", value("1"));
    clients.run.assert_no_violation();
}

#[test]
fn a_lost_acknowledged_write_is_detected_by_the_next_read() {
    let mut clients = Clients::new();
    let write = clients.submits(1, "set x=1");
    clients.receives(&write, STORED);
    clients.completes(2, "get x", value(""));
    assert!(!clients.run.checker.holds("linearizability"));
}

#[test]
fn a_failed_write_must_not_be_visible_but_an_unknown_one_may_be() {
    for (outcome, holds) in [(Outcome::Failed, false), (Outcome::Unknown, true)] {
        let mut clients = Clients::new();
        let write = clients.submits(1, "set x=1");
        clients.receives(&write, outcome);
        clients.applies(&write);
        clients.run.assert_no_violation();
        clients.completes(2, "get x", value("1"));
        assert_eq!(clients.run.checker.holds("linearizability"), holds);
        if let Some(violation) = clients.run.checker.first() {
            assert!(violation.witnesses[0].text.ends_with("and was told that it failed at 20ms (event 3)"));
        }
    }
}

#[test]
fn a_retry_is_the_same_operation_and_executing_it_twice_is_reported() {
    let mut clients = Clients::new();
    let incr = clients.submits(1, "incr n");
    clients.applies(&incr);
    clients.runs(&incr, 1);
    clients.applies(&incr);
    clients.run.assert_no_violation();
    clients.runs(&incr, 1);
    clients.run.assert_no_violation();
    clients.runs(&incr, 2);
    clients.run.assert_violation(
        "exactly-once at 6: incr n, which c1 asked for once, takes effect at index 1 and again at index 2. \
         n1 ran it at index 1 at 30ms (event 4); n1 ran it at index 2 at 60ms (event 7).",
    );
    clients.receives(&incr, Outcome::Done(Reply::Number(2)));
    assert!(!clients.run.checker.holds("linearizability"));
}

#[test]
fn an_open_write_only_explains_an_old_value_that_it_could_have_written() {
    let cases = [
        ("set x=3", false),
        ("set x=1", true),
        ("append x 1", false),
        ("incr x", false),
        ("set y=1", false),
        ("get x", false),
    ];
    for (open, excuses) in cases {
        let mut clients = Clients::new();
        clients.completes(1, "set x=1", STORED);
        clients.completes(1, "set x=2", STORED);
        clients.leave_open([open.to_owned()]);
        clients.read_old();
        let holds = ["no-stale-reads", "linearizability"].map(|key| clients.run.checker.holds(key));
        assert_eq!(holds, [excuses; 2], "{open}");
    }
}

#[test]
fn irrelevant_open_writes_do_not_slow_down_the_search() {
    let mut clients = Clients::new();
    clients.completes(1, "set x=1", STORED);
    clients.completes(1, "set x=2", STORED);
    clients.leave_open((3..43).map(|number| format!("append x {number}")));
    clients.read_old();
    assert!(!clients.run.checker.holds("no-stale-reads") && !clients.run.checker.holds("linearizability"));
}

/// Creates a history with one open increment and many open appends of digits. Every order gives a different
/// number.
fn undecided(appends: usize) -> Clients {
    let mut clients = Clients::new();
    clients.completes(1, "set x=1", STORED);
    clients.completes(1, "set x=2", STORED);
    let appends = (0..appends).map(|number| format!("append x {}", 3 + number));
    clients.leave_open(["incr x".to_owned()].into_iter().chain(appends));
    clients.read_old();
    clients
}

#[test]
fn a_history_with_too_much_concurrency_is_undecided_rather_than_violated() {
    let mut clients = undecided(12);
    clients.run.checker.resume_searches(&mut 50_000);
    let doubt = clients.run.checker.undecided_reason("linearizability");
    assert!(doubt.is_some_and(|doubt| doubt.contains("operations on x overlap")));
    assert_eq!(clients.run.checker.undecided_reason("exactly-once"), None);
    assert_eq!(clients.run.checker.undecided_invariants(), ["linearizability"]);
    clients.run.assert_no_violation();
}

#[test]
fn a_longer_search_decides_a_history_that_the_short_one_could_not() {
    let mut clients = undecided(6);
    assert_eq!(clients.run.checker.undecided_invariants(), ["linearizability"]);
    let mut again = clients.run.checker.clone();
    let mut left = [1_000_000; 2];
    clients.run.checker.resume_searches(&mut left[0]);
    assert_eq!(clients.run.checker.undecided_invariants(), [""; 0]);
    let [broken] = clients.run.checker.violations() else { panic!("exactly one violation") };
    assert!(broken.text.starts_with("c2 was told \"1\" for get x, and no order"), "{}", broken.text);
    assert!(left[0] < 1_000_000 - 20_000);
    again.resume_searches(&mut left[1]);
    assert_eq!((again.violations(), left[1]), (clients.run.checker.violations(), left[0]));
}

#[test]
fn a_long_history_that_the_log_never_explains_is_checked_incrementally() {
    let mut clients = Clients::new();
    for number in 0..3_000 {
        let write = clients.submits(1, &format!("set x={number}"));
        clients.receives(&write, STORED);
        clients.completes(2, "get x", value(&number.to_string()));
    }
    clients.run.assert_no_violation();
    assert_eq!(clients.run.checker.undecided_reason("linearizability"), None);
    clients.completes(2, "get x", value("2998"));
    assert!(!clients.run.checker.holds("linearizability"));
}

#[test]
fn overlapping_reads_after_an_unanswered_write_need_no_search() {
    let mut clients = Clients::new();
    clients.leave_open(["set x=lost".to_owned()]);
    for number in 0..6_000 {
        let write = clients.submits(1, &format!("set x={number}"));
        let read = clients.submits(2, "get x");
        clients.applies(&write);
        clients.receives(&read, value(&number.to_string()));
        clients.receives(&write, STORED);
    }

    // The search after each reply would have run out of steps by now.
    assert_eq!(clients.run.checker.undecided_reason("linearizability"), None);
    clients.run.assert_no_violation();
}

/// Plays a random run whose reads bypass the log. One reply in `honesty` is a guess, which may be wrong.
fn random_run(seed: u64, honesty: usize, engine: u16) -> Checker {
    const OPS: [&str; 10] = [
        "get x",
        "get x",
        "get x",
        "get y",
        "set x=1",
        "set x=2",
        "set y=1",
        "incr x",
        "append x 1",
        "cas x 1 2",
    ];
    let mut draws = 0;
    let mut below = |end: usize| {
        draws += 1;
        usize::try_from(Digest::of((seed, draws)) % end as u64).expect("it's below `end`")
    };

    let mut clients = Clients::new();
    clients.run.checker = clients.run.checker.of_engine(engine);
    let mut store = StateMachine::default();
    let mut current: [Option<(Command, Option<Reply>)>; 3] = Default::default();
    for _ in 0..60 {
        let client = [1, 1, 1, 2, 2, 3][below(6)];
        let slot = &mut current[usize::from(client) - 1];
        match slot.take() {
            None => *slot = Some((clients.submits(client, OPS[below(OPS.len())]), None)),
            Some((command, _)) if below(honesty) == 0 => {
                let guess = command.op().run([None, Some("1".into()), Some("2".into())][below(3)].as_ref()).0;
                clients
                    .receives(&command, if below(4) == 0 { Outcome::Failed } else { Outcome::Done(guess) });
            }
            Some((command, _)) if below(20) == 0 => clients.receives(&command, Outcome::Unknown),
            Some((command, Some(reply))) => clients.receives(&command, Outcome::Done(reply)),
            Some((command, None)) => {
                let Some(Answer::Done(reply)) = store.apply(&Content::Command(command.clone())) else {
                    panic!()
                };
                if command.op().writes() {
                    clients.applies(&command);
                }
                *slot = Some((command, Some(reply)));
            }
        }
    }
    clients.run.checker
}

#[test]
fn following_the_log_order_gives_the_same_results_as_searching_after_every_reply() {
    let mut violated = 0;
    for (seed, honesty) in (0..600).zip([usize::MAX, 30, 10].into_iter().cycle()) {
        // Engine 4 never uses the log order.
        let [fast, searching] = [5, 4].map(|engine| random_run(seed, honesty, engine));
        assert_eq!(fast.violations(), searching.violations(), "seed {seed}");

        let is_linearizable = ["x", "y"].map(Into::into).iter().all(|key| {
            let calls: Vec<_> = fast.clients.on_key(key).map(|(request, sent)| request.call(sent)).collect();
            matches!(check_linearizable(None, &calls, BUDGET), Verdict::Linearizable(_))
        });
        assert_eq!(fast.holds("linearizability"), is_linearizable, "seed {seed}");
        assert!(honesty < usize::MAX || fast.violations().is_empty(), "seed {seed}");
        violated += usize::from(!is_linearizable);
    }
    assert!((120..360).contains(&violated), "both verdicts are common: {violated}");
}

#[test]
fn reads_at_one_server_are_monotonic() {
    let mut clients = Clients::of(&LOCAL_READS);
    clients.completes(1, "set x=1", STORED);
    clients.completes(1, "set x=2", STORED);
    clients.answered_by(2);
    let first = clients.submits(2, "get x");
    clients.receives(&first, value("2"));
    let second = clients.submits(2, "get x");
    clients.receives(&second, value("1"));
    assert_eq!(
        clients.run.sentences(),
        [
            "session-consistency at 10: n2 returned a stale value of x to c2, although it had already shown c2 a \
             newer state. c2 asked for get x at 70ms (event 8) and was told \"2\" at 80ms (event 9); \
             c2 asked for get x at 90ms (event 10) and was told \"1\" at 100ms (event 11)."
        ]
    );
}

#[test]
fn a_client_reads_its_own_writes_at_one_server() {
    let mut clients = Clients::of(&LOCAL_READS);
    clients.completes(1, "set x=1", STORED);
    clients.completes(1, "set y=1", STORED);
    let read = clients.submits(1, "get x");
    clients.receives(&read, value(""));
    assert!(!clients.run.checker.holds("session-consistency"));
}

/// Creates two servers. n1 leads term 1 and has committed `x=1`, and n2 is in the given term.
fn with_leader(term_of_n2: u32) -> Clients {
    let mut clients = Clients::of(&LOCAL_READS);
    let write = clients.submits(1, "set x=1");
    clients.run.enters(1, term(1));
    clients.run.leads(1, 1);
    clients.run.enters(2, term(term_of_n2));
    let hash = write.hash();
    clients.run.fact(1, Fact::Appended { index: 1, term: term(1), hash, content: hash });
    clients.run.commits(1, 1, true);
    clients.applies(&write);
    clients.receives(&write, STORED);
    clients
}

#[test]
fn after_a_sync_a_client_reads_what_its_servers_leader_had_committed() {
    let mut clients = with_leader(1);
    clients.run.syncs(2);
    clients.answered_by(2);
    let sync = clients.submits(2, "sync x");
    clients.receives(&sync, SYNCED);
    let read = clients.submits(2, "get x");
    clients.receives(&read, value(""));
    let sentences = clients.run.sentences();
    let [sentences] = &sentences[..] else { panic!("exactly one violation: {sentences:?}") };
    assert!(
        sentences.contains(
            "n2 returned a stale value of x to c2, although it had already synced to a newer state"
        )
    );
    assert!(sentences.contains("c2 asked for sync x"));
}

#[test]
fn a_sync_guarantees_nothing_about_other_clients_servers_or_later_leaders() {
    for (term_of_n2, who, at) in [(1, 3, 2), (1, 2, 1), (0, 2, 2)] {
        let mut clients = with_leader(term_of_n2);
        clients.run.syncs(2);
        clients.answered_by(2);
        let sync = clients.submits(2, "sync x");
        clients.receives(&sync, SYNCED);
        clients.answered_by(at);
        let read = clients.submits(who, "get x");
        clients.receives(&read, value(""));
        clients.run.assert_no_violation();
    }
}

#[test]
fn a_sync_is_always_valid_and_writes_nothing() {
    let mut clients = Clients::new();
    clients.completes(1, "set x=1", STORED);
    let sync = clients.submits(2, "sync x");
    clients.receives(&sync, SYNCED);
    clients.completes(2, "get x", value("1"));
    clients.run.assert_no_violation();
}

#[test]
fn session_consistency_allows_another_server_or_client_to_lag() {
    let mut clients = Clients::of(&LOCAL_READS);
    clients.completes(1, "set x=1", STORED);
    clients.completes(1, "set x=2", STORED);
    clients.answered_by(2);
    for client in [1, 2] {
        let read = clients.submits(client, "get x");
        clients.receives(&read, value("1"));
        let read = clients.submits(client, "get x");
        clients.receives(&read, value("2"));
    }
    clients.run.assert_no_violation();
}

/// The first of two concurrent reads may see the older state, even if its reply arrives last.
#[test]
fn a_read_sent_before_a_newer_reply_arrived_may_be_older() {
    let mut clients = Clients::of(&LOCAL_READS);
    clients.completes(1, "set x=1", STORED);
    clients.completes(1, "set x=2", STORED);
    let first = clients.submits(2, "get x");
    let second = clients.submits(2, "get x");
    clients.receives(&second, value("2"));
    clients.receives(&first, value("1"));
    clients.run.assert_no_violation();
}

#[test]
fn a_client_that_misses_its_own_write_on_another_server_violates_single_system_image() {
    for (engine, client, holds) in [(5, 1, false), (5, 2, true), (4, 1, true)] {
        let mut clients = Clients::of(&ONE_IMAGE);
        clients.run.checker = clients.run.checker.of_engine(engine);
        clients.completes(1, "set x=1", STORED);
        clients.answered_by(2);
        let read = clients.submits(client, "get x");
        clients.receives(&read, value(""));
        assert_eq!(clients.run.checker.holds("single-system-image"), holds, "engine {engine}, c{client}");
        assert!(clients.run.checker.holds("session-consistency"));
    }
}

#[test]
fn a_read_that_goes_backwards_on_another_server_violates_single_system_image() {
    let mut clients = Clients::of(&ONE_IMAGE);
    clients.completes(1, "set x=1", STORED);
    clients.completes(1, "set x=2", STORED);
    let read = clients.submits(2, "get x");
    clients.receives(&read, value("2"));
    clients.answered_by(2);
    clients.read_old();
    let [violation] = clients.run.checker.violations() else { panic!("exactly one violation") };
    let text =
        "n2 returned a stale value of x to c2, although c2 had already seen a newer state on another server";
    assert_eq!((violation.promise, violation.text.as_str()), ("single-system-image", text));
}
