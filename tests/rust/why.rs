//! Tests the answers to "Why?": when a value was set and what caused it, or what is stopping something from happening.

use playground::{Run, WhyView};
use protocols::PROTOCOLS;
use tests::cases;

/// Plays a three-server Raft scenario to the end of its script.
fn played(script: &str) -> Box<dyn Run> {
    let text = format!("consensus 1\nprotocol raft\nservers 3\nnetwork latency 10ms\n{script}");
    let mut run = PROTOCOLS.open_text(&text).unwrap_or_else(|why| panic!("{why:?}")).run;
    let end = run.ahead_to_script_end();
    run.seek(end);
    run
}

fn why(run: &dyn Run, about: &str) -> WhyView {
    run.why(about).unwrap_or_else(|why| panic!("{about}: {why}"))
}

const ELECTED: &str = "hold timers n2\nfire n1 election\nuntil leader within 1s\n";

#[test]
fn a_vote_is_traced_back_to_the_candidates_request() {
    let run = played("fire n1 election\nrun 11ms\n");
    let vote = why(&*run, "n2.voted_for");
    assert_eq!(vote.value, "n1");
    let chain: Vec<(&str, Option<&str>)> =
        vote.steps.iter().map(|step| (step.because.as_str(), step.place.as_deref())).collect();
    assert_eq!(chain[0], ("", Some("n2")));
    assert_eq!(chain[1].0, "n1 sent RequestVote to n2");
    let way = vote.steps[0].message.as_ref().expect("the vote was caused by a message");
    assert_eq!((way.kind, way.from.as_str(), way.to.as_str()), ("RequestVote", "n1", "n2"));
    assert_eq!(way.sent_in, vote.steps[1].position);
}

#[test]
fn a_value_is_traced_to_the_event_that_set_it() {
    let mut run = played("fire n1 election\nuntil leader within 1s\nsubmit c1 -> n1 set x=1\nrun 3s\n");
    let set = why(&*run, "n2.term").steps[0].position;
    run.seek(set);
    assert_eq!(why(&*run, "n2.term").value, "1");
    run.step_back();
    assert_ne!(why(&*run, "n2.term").value, "1");
}

#[test]
fn a_timeout_is_traced_back_to_the_start_of_its_timer() {
    let run = played("until n1.term > 0 or n2.term > 0 or n3.term > 0 within 2s\n");
    let node =
        ["n1", "n2", "n3"].into_iter().find(|node| why(&*run, &format!("{node}.term")).value != "0").unwrap();
    let risen = why(&*run, &format!("{node}.term"));
    assert!(risen.steps[1].because.contains("election timer was started at 0ms"), "{:?}", risen.steps);
}

#[test]
fn an_entry_stored_by_a_minority_lists_the_missing_servers() {
    let run = played(
        "fire n1 election\nuntil leader within 1s\nrun 100ms\ncrash n2\ncut n1->n3\nsubmit c1 -> n1 set x=1\nrun 30ms\n",
    );
    let entry = why(&*run, "n1.log[2]");
    let lacks = entry.lacks.join("\n");
    assert!(lacks.contains("n1 counts 1 of 3 servers for entry 2 and needs 2."), "{lacks}");
    assert!(lacks.contains("n2 is down."), "{lacks}");
    assert!(lacks.contains("n1's link to n3 is cut."), "{lacks}");
}

#[test]
fn without_a_leader_the_state_of_every_server_is_described() {
    let run = played("crash n1\nhold timers n2\nfire n3 election\ncut n2<->n3\n");
    let nobody = why(&*run, "leader");
    assert_eq!(nobody.value, "nobody");
    let lacks = nobody.lacks.join("\n");
    assert!(lacks.contains("n1 is down."), "{lacks}");
    assert!(
        lacks.contains("n3 (Candidate) has 1 of 3 votes and needs 2. Still missing: n1 and n2."),
        "{lacks}"
    );
    assert!(lacks.contains("n2 is waiting: its election timer expires in"), "{lacks}");
}

#[test]
fn an_unanswered_command_is_explained_by_what_blocks_it() {
    let run = played(
        "fire n1 election\nuntil leader within 1s\nrun 100ms\ncut n1<->n2\ncut n1<->n3\nsubmit c1 -> n1 set x=1\nrun 30ms\n",
    );
    let lacks = why(&*run, "c1.op[1].outcome").lacks.join("\n");
    assert!(lacks.contains("c1 has sent “set x=1” once and is waiting for an answer."), "{lacks}");
    assert!(
        lacks.contains("n1 needs a majority's acknowledgements, but its links to n2 and n3 are cut."),
        "{lacks}"
    );
}

#[test]
fn an_uncommitted_entry_from_an_older_term_cites_the_rule() {
    let lessons = cases("www/lessons");
    let lesson = lessons
        .iter()
        .find(|case| case.name.contains("a-majority-is-not-enough"))
        .expect("the lesson exists");
    let mut run = lesson.open().run;
    let end = run.ahead_to_script_end();
    let held_back = (1..=end).rev().find_map(|position| {
        run.seek(position);
        let leader = run.frame().nodes.iter().find(|node| node.up && node.kind == "leading")?.name.clone();
        let lacks = why(&*run, &format!("{leader}.log[2]")).lacks;
        lacks.first()?.contains("which is a majority").then_some(lacks)
    });
    let lacks = held_back.expect("at some point the entry is on a majority but uncommitted").join("\n");
    assert!(lacks.contains("entry 2") && lacks.contains("term"), "{lacks}");
    assert!(lacks.contains("5.4.2"), "{lacks}");
}

/// n2 leads term 3, and both it and n3 have an entry from term 1. n2 then refuses a vote, which is unrelated to that entry.
const REFUSES_A_VOTE_MEANWHILE: &str = "consensus 1
protocol raft
client-retries 0
option no-op off

hold timers
fire n1 election
deliver all
submit c1 -> n1 set x=1
deliver ClientRequest c1->n1
deliver AppendEntries n1->n2
drop AppendEntries n1->n3
crash n1
deliver all
fire n3 election
hold messages RequestVote n3->n2
drop RequestVote n3->n1
fire n2 election
deliver RequestVote n2->n3
deliver RequestVoteReply n3->n2
fire n2 election
deliver RequestVote n2->n3
deliver RequestVoteReply n3->n2
deliver AppendEntries n2->n3
deliver AppendEntriesReply n3->n2
deliver AppendEntries n2->n3
deliver AppendEntriesReply n3->n2
expect n2.role == Leader and n2.term == 3 and n2.commit == 0 and n3.last == 1
deliver RequestVote n3->n2
";

#[test]
fn an_unrelated_refusal_is_not_blamed_for_an_uncommitted_entry() {
    let mut run = PROTOCOLS.open_text(REFUSES_A_VOTE_MEANWHILE).expect("the scenario parses").run;
    let end = run.ahead_to_script_end();
    run.seek(end);
    assert_eq!(run.failures(), []);
    let lacks = why(&*run, "n2.log[1]").lacks.join("\n");
    assert!(lacks.contains("which is a majority") && lacks.contains("5.4.2"), "{lacks}");
    assert!(!lacks.contains("vote"), "{lacks}");
}

#[test]
fn an_unknown_subject_gives_a_clear_error() {
    let run = played(ELECTED);
    for (about, expected) in [
        ("n9.term", "n9"),
        ("event 99999", "there is no event 99999"),
        ("n1.colour", "colour"),
        ("", "value"),
    ] {
        match run.why(about) {
            Err(why) => assert!(why.contains(expected), "{about}: {why}"),
            Ok(view) => assert_eq!(view.value, "nothing", "{about}: {view:?}"),
        }
    }
}
