//! Tests for what a story looks at, and for the typed data that its pictures are drawn from.

use playground::frame::{Frame, LookView};
use playground::{Run, Time};
use protocols::PROTOCOLS;

/// n2 votes for n1, n3 refuses because it has voted for itself, and the request to n4 is lost.
const ELECTION: &str = "servers 5\nhold timers\nfire n1 election\nfire n3 election\n\
    deliver RequestVote n1->n2\ndeliver RequestVote n1->n3\ndrop RequestVote n1->n4\n\
    deliver RequestVoteReply n2->n1\ndeliver RequestVoteReply n3->n1\n";

fn open(lines: &str) -> Box<dyn Run> {
    let text = format!("consensus 1\nprotocol raft\n{lines}");
    PROTOCOLS.open_text(&text).unwrap_or_else(|error| panic!("{error}")).run
}

/// Returns the run at the last line of its script.
fn at_end(lines: &str) -> Box<dyn Run> {
    let mut run = open(lines);
    run.seek_line(run.scenario().lines.len() - 1);
    run
}

/// Describes the messages that a frame looks at, such as `n2->n1 delivered yes`.
fn looked(frame: &Frame) -> Vec<String> {
    let is_looked = |id: u32| frame.looks.contains(&LookView::Message { id });
    let messages = frame.past_messages.iter().chain(&frame.messages).filter(|message| is_looked(message.id));
    let mut found: Vec<String> = messages
        .map(|message| {
            let end = if message.lost { "lost" } else { "delivered" };
            let fate = if message.is_past { end } else { "in flight" };
            let verdict = message.verdict.unwrap_or_default();
            format!("{}->{} {fate} {verdict}", message.from, message.to).trim_end().to_owned()
        })
        .collect();
    found.sort();
    found
}

fn looked_after(lines: &str) -> Vec<String> {
    looked(&at_end(&format!("{ELECTION}{lines}\nstop\n")).frame())
}

#[test]
fn a_look_names_messages_that_have_arrived_or_were_lost() {
    assert_eq!(looked_after("look message RequestVoteReply n3->n1"), ["n3->n1 delivered no"]);
    assert_eq!(
        looked_after("look message RequestVoteReply *->n1"),
        ["n2->n1 delivered yes", "n3->n1 delivered no"]
    );
    assert_eq!(
        looked_after("look message RequestVote n1->*"),
        ["n1->n2 delivered", "n1->n3 delivered", "n1->n4 lost", "n1->n5 in flight"]
    );
    assert_eq!(looked_after("look message RequestVote *->*").len(), 8);
    assert!(looked_after("look message RequestVote n1->n2 #2").is_empty());
}

#[test]
fn a_message_in_flight_takes_the_place_of_an_earlier_one_on_its_link() {
    for link in ["n1->n2", "n1->*"] {
        let found = looked_after(&format!("fire n1 election\nlook message RequestVote {link}"));
        assert!(!found.is_empty() && found.iter().all(|one| one.ends_with("in flight")), "{found:?}");
    }
}

#[test]
fn heartbeats_do_not_displace_the_acknowledgements_that_a_step_stops_at() {
    // n2's reply to a heartbeat has arrived after its acknowledgement, and n3 has both in flight.
    let script = "hold timers\nfire n1 election\ndeliver all\nsubmit c1 -> n1 set x=1\n\
        deliver ClientRequest c1->n1\ndeliver AppendEntries n1->n2\ndeliver AppendEntries n1->n3\n\
        deliver AppendEntriesReply n2->n1\nfire n1 heartbeat\ndeliver AppendEntries n1->n2\n\
        deliver AppendEntries n1->n3\ndeliver AppendEntriesReply n2->n1\n";
    let are_routine = |lines: &str| -> Vec<bool> {
        let frame = at_end(&format!("{script}{lines}\nstop\n")).frame();
        frame.past_messages.iter().map(|message| message.routine).collect()
    };

    let acknowledge = "deliver AppendEntriesReply n3->n1";
    assert_eq!(are_routine(&format!("{acknowledge}\nlook message AppendEntriesReply *->n1")), [false, false]);
    assert_eq!(are_routine(&format!("{acknowledge}\nlook message AppendEntriesReply n3->n1")), [false]);
    assert_eq!(are_routine("look message AppendEntriesReply n2->n1"), [true]);
}

#[test]
fn a_look_includes_messages_since_the_last_stop_that_was_followed_by_an_event() {
    let look = "caption \"Later.\"\nlook message RequestVote n1->*";
    assert_eq!(looked_after(&format!("stop\n{look}")).len(), 4);
    assert_eq!(looked_after(&format!("stop\ndeliver RequestVote n1->n5\n{look}")), ["n1->n5 delivered"]);
}

#[test]
fn highlights_are_cleared_when_the_run_moves_on() {
    let at_stop = |rest: &str| {
        let mut run = open(&format!("run 1s\ncaption \"Here.\"\nlook n1\n{rest}"));
        run.seek_line(2);
        assert_eq!(run.frame().looks.len(), 1);
        run
    };

    let mut continued = at_stop("stop\nrun 1s\nstop\n");
    continued.proceed();
    assert!(continued.frame().looks.is_empty());

    let mut left = at_stop("stop\nrun 1s\nstop\n");
    assert_eq!(left.act("crash n2"), Ok(()));
    assert!(left.frame().looks.is_empty());

    let mut ended = at_stop("");
    ended.run(Time::ms(2_000));
    assert!(ended.frame().looks.is_empty());
}

#[test]
fn servers_that_vote_in_a_joint_configuration_are_not_learners() {
    let frame = at_end(
        "servers 5\nmembers n1 n2 n3\nhold timers\nfire n1 election\ndeliver all\nreconfigure n1 n2 n3 n4 n5\n\
         deliver AppendEntries n1->n2\ndeliver AppendEntriesReply n2->n1\npartition n1 n4 n5 | n2 n3\ndeliver all\n",
    )
    .frame();

    assert!(frame.is_changing_members);
    for node in &frame.nodes[1..] {
        assert_eq!((node.membership, &*node.role), (None, "Follower"), "{}", node.name);
    }
}

#[test]
fn a_removal_that_was_committed_and_then_lost_leaves_no_server_outside() {
    let script = "without one-change-at-a-time\nfire n1 election\nrun 500ms\npartition n1 | n2 n3\nrun 1s\n\
                  remove n2 at n1\nremove n3 at n1\n";
    let outsiders = |run: &dyn Run| run.frame().nodes.iter().filter(|node| node.membership.is_some()).count();
    assert_eq!(outsiders(at_end(&format!("{script}stop\n")).as_ref()), 2);

    let healed = at_end(&format!("{script}heal\nrun 1s\nstop\n"));
    assert_eq!(outsiders(healed.as_ref()), 0);
    assert!(healed.frame().nodes.iter().all(|node| node.role != "Outside"));
    assert!(healed.actions("n2").iter().any(|action| action.line == "remove n2"));
}

#[test]
fn an_entry_after_a_doomed_one_is_doomed_too() {
    let frame = at_end(
        "clients 3\noption no-op off\nhold timers\nfire n1 election\ndeliver all\npartition n1 c1 c2 | n2 n3 c3\n\
         submit c1 -> n1 set x=1\nsubmit c2 -> n1 set y=1\ndeliver all\nfire n2 election\ndeliver all\n\
         submit c3 -> n2 set x=2\ndeliver all\n",
    )
    .frame();

    let doomed: Vec<bool> = frame.nodes[0].cells.iter().map(|cell| cell.conflicts).collect();
    assert_eq!((frame.chosen.len(), doomed), (1, vec![true, true]));
}

#[test]
fn a_zab_winner_is_shown_as_elected_until_it_starts_leading() {
    let mut run =
        PROTOCOLS.open_text("consensus 1\nprotocol zab\n").unwrap_or_else(|error| panic!("{error}")).run;
    let mut elected = None;
    loop {
        assert!(run.step());
        let nodes = run.frame().nodes;
        if let Some(leader) = nodes.iter().find(|node| node.kind == "leading") {
            assert_eq!((Some(leader.id), leader.is_elected), (elected, false));
            return;
        }
        elected = nodes.iter().find(|node| node.is_elected).map(|node| node.id);
    }
}
