//! Tests runs that start from preset disk contents. Presets are validated first, the runs are always marked
//! as synthetic, and invariants are checked as usual.

use playground::{Opened, info};
use protocols::PROTOCOLS;

/// Figure 7 of the Raft paper: its leader, then (a) to (f).
const FIGURE_7: &str = "preset n1 term 7 vote n5 log 1 1 1 4 4 5 5 6 6 6
preset n2 term 7 vote n5 log 1 1 1 4 4 5 5 6 6
preset n3 term 7 vote n5 log 1 1 1 4
preset n4 term 7 log 1 1 1 4 4 5 5 6 6 6 6
preset n5 term 7 vote n5 log 1 1 1 4 4 5 5 6 6 6 7 7
preset n6 term 7 log 1 1 1 4 4 4 4
preset n7 term 7 log 1 1 1 2 2 2 3 3 3 3 3
";

fn open(protocol: &str, settings: &str, lines: &str) -> Opened {
    let text = format!("consensus 1\nprotocol {protocol}\n{settings}\n{lines}");
    PROTOCOLS.open_text(&text).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

/// Runs the lines and returns any failed expectations and unexpected violations.
fn unexpected_results(settings: &str, lines: &str) -> Vec<String> {
    tests::unexpected_results(open("raft", settings, lines).run.as_mut())
}

fn refused(protocol: &str, settings: &str) -> String {
    match PROTOCOLS.open_text(&format!("consensus 1\nprotocol {protocol}\n{settings}\n")) {
        Ok(_) => panic!("expected these settings to be rejected: {settings}"),
        Err(error) => error.to_string(),
    }
}

#[test]
fn each_backtracking_strategy_takes_the_documented_number_of_rejections() {
    // The expected rejections from followers (a) to (f) in the figure.
    for (way, refusals) in [
        ("decrement", [1, 6, 0, 0, 5, 7]),
        ("length-hint", [1, 1, 0, 0, 3, 7]),
        ("conflict-term", [1, 1, 0, 0, 2, 2]),
        ("etcd", [1, 1, 0, 0, 1, 1]),
    ] {
        let settings = format!("servers 7\noption no-op off\noption backtracking {way}\n{FIGURE_7}");
        let mut lines = "fire n1 election\ndeliver all\nexpect leader == n1 and n1.term == 8\n".to_owned();
        for (follower, refusals) in (2..).zip(refusals) {
            // The final reply is the successful one.
            let answers = refusals + 1;
            lines += &format!("expect delivered(AppendEntriesReply, n{follower}->n1) == {answers}\n");
        }
        lines += "submit c1 -> n1 set x=1\ndeliver all\nfire n1 heartbeat\ndeliver all\n";
        for server in 1..=7 {
            lines += &format!("expect n{server}.last == 11 and n{server}.commit == 11\n");
        }
        assert_eq!(unexpected_results(&settings, &lines), [""; 0], "{way}");
    }
}

#[test]
fn an_unreachable_preset_is_rejected_with_its_location() {
    let message = refused("raft", "preset n1 term 3 log 1 2 1");
    assert!(
        message.contains("line 3, column 26: no run can reach this state: entry 3 of n1 has term 1"),
        "{message}"
    );
    let message = refused("raft", "preset n1 term 2 log 1 2 2\npreset n2 term 2 log 1 1 2");
    assert!(
        message.contains("line 4, column 26: no run can reach this state: n1 and n2 both have term 2"),
        "{message}"
    );
    let message = refused("raft", "preset n1 term 2 vote n3");
    assert!(message.contains("line 3, column 23: no run can reach this state: n1 voted for n3"), "{message}");
    let message = refused("raft", "preset n2 term 4 log 1 4");
    assert!(
        message.contains("term 1 can't have had a leader: only 1 of 3 servers have reached it"),
        "{message}"
    );
}

#[test]
fn protocols_without_preset_support_reject_presets() {
    for protocol in ["paxos", "multi-paxos", "zab"] {
        let message = refused(protocol, "preset n1 term 1");
        assert!(
            message.contains("line 3, column 1: ") && message.contains("doesn't support presets"),
            "{message}"
        );
    }
}

#[test]
fn a_synthetic_run_is_marked_wherever_it_is_shown() {
    let settings = format!("servers 7\n{FIGURE_7}");
    let mut opened = open("raft", &settings, "run 10ms\n");
    let run = opened.run.as_mut();
    let synthetic = info(run, None).synthetic;
    assert!(synthetic.starts_with("This run starts with data"), "{synthetic}");
    assert!(run.lines(0, 1)[0].contains("n5 up (term 7, log 12)"), "{:?}", run.lines(0, 1));
    let message = run.moments(0, 1)[0].text.clone();
    assert!(message.starts_with("7 servers start with disk contents preset by the scenario."), "{message}");
    let link = run.link(false).unwrap_or_else(|error| panic!("{error}"));
    assert!(link.starts_with("synthetic."), "{link}");
    let again = PROTOCOLS.open_link(&link).unwrap_or_else(|error| panic!("{error}"));
    assert_eq!(again.run.text(), run.text());
    assert_eq!(info(open("raft", "", "").run.as_ref(), None).synthetic, "");
}

/// Two of three servers have x=1.
const WRITTEN: &str = "preset n1 term 1 vote n1 log 1[set x=1]\npreset n2 term 1 vote n1 log 1[set x=1]";

#[test]
fn preset_entries_are_committed_and_read_like_any_others() {
    let lines = "fire n1 election
deliver all
expect n1.commit == 2 and n1.kv[x] == 1 and n1.log[1] == \"set x=1\"
submit c1 -> n1 get x
deliver all
expect c1.last == ok and c1.op[1].reply == 1
crash n2
restart n2
expect n2.last == 3 and n2.log[1].term == 1
expect violations == 0
";
    assert_eq!(unexpected_results(WRITTEN, lines), [""; 0]);
}

#[test]
fn invariants_also_apply_to_preset_state() {
    // n3 wins the election with an empty log, even though n1 has committed an entry.
    let lines = "fire n1 election
deliver RequestVote n1->n2
deliver RequestVoteReply n2->n1
drop AppendEntries n1->n3
deliver AppendEntries n1->n2
deliver AppendEntriesReply n2->n1
expect n1.commit == 2 and n1.kv[x] == 1
crash n1
drop RequestVote n1->n3
fire n3 election
deliver all
fire n3 election
deliver RequestVote n3->n2
deliver RequestVoteReply n2->n3
expect leader == n3
expect violation leader-completeness
";
    let settings = format!("without up-to-date-log\n{WRITTEN}");
    assert_eq!(unexpected_results(&settings, lines), [""; 0]);
    // n2 voted for n1 before the run began, and votes again in that term.
    let lines = "fire n3 election
deliver RequestVote n3->n2
expect n2.voted_for == n3
expect violation vote-once-a-term
";
    let settings = "without one-vote-per-term\npreset n1 term 1 vote n1\npreset n2 term 1 vote n1";
    assert_eq!(unexpected_results(settings, lines), [""; 0]);
}
