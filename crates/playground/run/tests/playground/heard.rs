//! Tests for the last message that a server or client has received from each sender.

use playground::{LastMessageView, Run};
use protocols::PROTOCOLS;

/// Plays these lines to the end of the script.
fn after(lines: &str) -> Box<dyn Run> {
    let text = format!("consensus 1\nprotocol raft\noption no-op off\n{lines}");
    let mut run = PROTOCOLS.open_text(&text).unwrap_or_else(|error| panic!("{error}")).run;
    let end = run.ahead_to_script_end();
    run.seek(end);
    run
}

/// Returns each message's sender, kind and term (0 if it has none).
fn who(heard: &[LastMessageView]) -> Vec<(&str, &str, u32)> {
    heard
        .iter()
        .map(|last| (last.from.as_str(), last.kind, last.term.map_or(0, |term| term.number)))
        .collect()
}

#[test]
fn only_delivered_messages_are_heard() {
    let run = after("fire n1 election\ndeliver RequestVote n1->n2\n");
    assert_eq!(who(&run.heard("n2")), [("n1", "RequestVote", 1)]);
    assert!(run.heard("n1").is_empty(), "n2's vote is still in flight");
    assert!(run.heard("n3").is_empty(), "n1's request to n3 is still in flight");
    assert!(run.heard("c1").is_empty() && run.heard("n9").is_empty() && run.heard("").is_empty());
}

#[test]
fn servers_and_clients_remember_the_last_message_from_each_sender() {
    let run = after("fire n1 election\ndeliver all\nsubmit c1 -> n1 set x=1\ndeliver all\n");
    assert_eq!(who(&run.heard("n2")), [("n1", "AppendEntries", 1)]);
    let one = run.heard("n1");
    let votes =
        [("n2", "AppendEntriesReply", 1), ("n3", "AppendEntriesReply", 1), ("c1", "ClientRequest", 0)];
    assert_eq!(who(&one), votes);
    assert!(one.iter().all(|last| last.sent_at <= last.at));
    assert_eq!(who(&run.heard("c1")), [("n1", "ClientReply", 0)]);
}

#[test]
fn the_message_sent_last_wins_even_if_an_older_one_arrives_after_it() {
    let run = after(
        "fire n1 election\ndrop RequestVote n1->n2\nfire n1 election\nfire n1 election\n\
         deliver RequestVote n1->n2 #2\ndeliver RequestVote n1->n2\n",
    );
    assert_eq!(who(&run.heard("n2")), [("n1", "RequestVote", 3)]);
}

#[test]
fn lost_messages_are_not_heard() {
    let run = after("cut n1->n2\nfire n1 election\ndeliver all\n");
    assert_eq!(who(&run.heard("n1")), [("n3", "AppendEntriesReply", 1)]);
    assert!(run.heard("n2").is_empty());
}

#[test]
fn a_crash_clears_what_a_server_has_heard() {
    let lines = "fire n1 election\ndeliver all\ncrash n2\n";
    assert!(after(lines).heard("n2").is_empty());
    let lines = format!("{lines}restart n2\n");
    assert!(after(&lines).heard("n2").is_empty(), "what it heard before is gone");
    let run = after(&format!("{lines}fire n1 heartbeat\ndeliver all\n"));
    assert_eq!(who(&run.heard("n2")), [("n1", "AppendEntries", 1)]);
    assert_eq!(who(&run.heard("n3")), [("n1", "AppendEntries", 1)], "n3 never forgot");
}

#[test]
fn messages_after_the_cursor_are_not_heard() {
    let mut run = after("fire n1 election\ndeliver all\n");
    let end = run.position();
    assert!(!run.heard("n2").is_empty());
    run.seek(1);
    assert!(run.heard("n2").is_empty());
    run.seek(end);
    assert!(!run.heard("n2").is_empty());
}
