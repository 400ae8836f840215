//! Tests for the frames and timeline that the page receives.

use playground::{FrameLimits, Scale, Time};
use protocols::PROTOCOLS;

#[test]
fn frame_json_is_latin_1_and_round_trips_any_caption() {
    let text = "consensus 1\nprotocol raft\nfire n1 election\ncaption \"é … 🙂 \\\"n1\\\"\"\n";
    let mut run = PROTOCOLS.open_text(text).unwrap_or_else(|error| panic!("{error}")).run;
    let end = run.ahead_to_script_end();
    run.seek(end);
    run.run(Time(1));
    let frame = run.frame();
    let json = frame.to_json().unwrap();
    assert!(json.contains("é \\u2026 \\ud83d\\ude42"), "{json}");
    assert!(json.chars().all(|c| c <= '\u{ff}'), "{json}");
    let read: serde_json::Value = serde_json::from_str(&json).unwrap();
    assert_eq!(read, serde_json::to_value(&frame).unwrap());
}

#[test]
fn a_server_has_its_term_and_its_store_as_data() {
    let text = "consensus 1\nprotocol raft\nservers 1\nfire n1 election\n\
                submit c1 set a=\"b c=d\"\nrun 200ms\nsubmit c1 set x=1\nrun 200ms\n";
    let mut run = PROTOCOLS.open_text(text).unwrap_or_else(|error| panic!("{error}")).run;
    let end = run.ahead_to_script_end();
    run.seek(end);
    let node = |pairs| {
        serde_json::to_value(&run.frame_in(FrameLimits { pairs, ..FrameLimits::PAGE }).nodes[0]).unwrap()
    };

    assert_eq!(node(2)["termNumber"], 1);
    assert_eq!(node(2)["store"], serde_json::json!({ "a": "b c=d", "x": "1" }));
    assert_eq!(node(2).get("hasMoreKeys"), None);

    // The key that was used last is the one to keep.
    assert_eq!(node(1)["store"], serde_json::json!({ "x": "1" }));
    assert_eq!(node(1)["hasMoreKeys"], true);
}

#[test]
fn a_highlighted_group_has_no_duplicates_and_is_omitted_when_empty() {
    let groups = |lines: &str| {
        let text =
            format!("consensus 1\nprotocol raft\n{lines}caption \"Look.\"\nlook group \"lead\" leader n1\n");
        let text = text.replace("leader n1", if lines.is_empty() { "leader" } else { "leader n1" });
        let mut run = PROTOCOLS.open_text(&text).unwrap_or_else(|error| panic!("{error}")).run;
        let end = run.ahead_to_script_end();
        run.seek(end);
        serde_json::to_value(run.frame().looks).unwrap()
    };
    let found = serde_json::json!([{ "kind": "group", "text": "lead", "places": ["n1"] }]);
    assert_eq!(groups("fire n1 election\ndeliver all\n"), found);
    assert_eq!(groups(""), serde_json::json!([]));
}

#[test]
fn a_message_in_flight_ends_at_its_due_time_on_the_timeline() {
    let text = "consensus 1\nprotocol raft\nseed 1\n";
    let mut run = PROTOCOLS.open_text(text).unwrap_or_else(|error| panic!("{error}")).run;
    while run.frame().messages.is_empty() {
        run.step();
    }
    let now = run.at().0;
    let frame = run.frame();
    let window = run.window(0, now, 800, Scale::Time).window;
    let ends = window.messages.as_chunks::<8>().0.iter().map(|row| row[4]);
    assert_eq!(ends.collect::<Vec<_>>(), frame.messages.iter().map(|one| one.due_at).collect::<Vec<_>>());
    assert!(frame.messages.iter().all(|one| one.due_at > now), "the messages are still in flight");
}

#[test]
fn refusals_are_flagged_in_the_frame_and_on_the_timeline() {
    for (protocol, timer, no) in [("raft", "election", "no vote"), ("multi-paxos", "election", "promised")] {
        let text = format!("consensus 1\nprotocol {protocol}\nservers 5\nfire n1 {timer}\nfire n2 {timer}\n");
        let mut run = PROTOCOLS.open_text(&text).unwrap_or_else(|error| panic!("{error}")).run;
        let mut refusals = 0;
        for _ in 0..60 {
            run.step();
            let now = run.at().0;
            let frame = run.frame();
            let window = run.window(0, now, 800, Scale::Time).window;
            for message in frame.messages {
                let row =
                    window.messages.as_chunks::<8>().0.iter().find(|row| row[0] == u64::from(message.id));
                assert!(row.is_none_or(|row| (row[5] & 16 != 0) == message.refusal), "{message:?}");
                assert_eq!(message.refusal, message.label.contains(no), "{message:?}");
                refusals += u32::from(message.refusal);
            }
        }
        assert!(refusals > 0, "{protocol}: no request was refused");
    }
}

#[test]
fn the_menu_can_restore_replies_to_a_client() {
    let text = "consensus 1\nprotocol raft\nuntil leader within 2s\n";
    let mut run = PROTOCOLS.open_text(text).unwrap_or_else(|error| panic!("{error}")).run;
    run.run(Time::ms(2_000));
    for label in ["Block replies", "Restore replies", "Block replies"] {
        let entry = run.actions("c1").into_iter().find(|entry| entry.label.starts_with(label)).expect(label);
        assert_eq!(run.act(&entry.line), Ok(()), "{label}");
    }
}

/// Opens a Raft scenario with two clients at the end of its script.
fn played(script: &str) -> Box<dyn playground::Run> {
    let text = format!("consensus 1\nprotocol raft\nclients 2\n{script}\n");
    let mut run = PROTOCOLS.open_text(&text).unwrap_or_else(|error| panic!("{error}")).run;
    let end = run.ahead_to_script_end();
    run.seek(end);
    run
}

fn menu_line(run: &dyn playground::Run, client: &str, label: &str) -> String {
    run.actions(client).into_iter().find(|entry| entry.label.starts_with(label)).expect(label).line
}

#[test]
fn the_next_write_has_the_last_key_and_another_value() {
    for (script, write, increment) in [
        ("", "set x=1", "incr n"),
        ("submit c1 x=4\nsubmit c2 x=2\nsubmit c1 get y", "set x=5", "incr x"),
        ("preset n1 term 1 vote n1 log 1[set x=7]\npreset n2 term 1 vote n1", "set x=8", "incr x"),
        (
            "preset n1 term 1 vote n1 log 1[set f=off] 1[set f=on]\npreset n2 term 1 vote n1",
            "set f=off",
            "incr n",
        ),
        ("submit c1 f=off\nsubmit c1 g=up\nsubmit c1 f=on\nsubmit c1 f=on", "set f=off", "incr n"),
        ("submit c1 f=red\nsubmit c1 f=amber\nsubmit c1 f=green\nsubmit c1 f=red", "set f=amber", "incr n"),
        ("submit c1 x=3\nsubmit c1 x=A", "set x=4", "incr n"),
        ("submit c1 x=A", "set x=1", "incr n"),
        ("submit c1 x=9\nsubmit c2 cas a/lock worker-1 worker-2", "set a/lock=worker-3", "incr n"),
        ("submit c1 \"my key\"=v009", "set \"my key\"=v010", "incr n"),
        (
            "until leader within 2s\nsubmit c1 stock=9\nsubmit c1 incr stock\nrun 1s",
            "set stock=11",
            "incr stock",
        ),
    ] {
        let run = played(script);
        assert_eq!(run.frame().next_requests.write, write, "{script}");
        assert_eq!(menu_line(run.as_ref(), "c1", "Write"), format!("submit c1 {write}"), "{script}");
        assert_eq!(menu_line(run.as_ref(), "c1", "Increment"), format!("submit c1 {increment}"), "{script}");
    }
}

#[test]
fn a_request_from_the_menu_goes_to_a_server_that_the_client_can_reach() {
    let led_by_n2 = "fire n2 election\nrun 200ms\nsubmit c1 x=1\nrun 200ms";
    let split = "partition n2 c2 | n1 n3 c1\nfire n3 election\nrun 200ms";
    for (fault, client, line) in [
        (split, "c2", "submit c2 -> n2 get x"),
        (split, "c1", "submit c1 -> n3 get x"),
        ("crash n2", "c1", "submit c1 -> n1 get x"),
        ("crash n1", "c1", "submit c1 get x"),
        // Blocking the replies is only useful if the requests still go to the leader.
        ("cut n2->c1", "c1", "submit c1 get x"),
    ] {
        let run = played(&format!("{led_by_n2}\n{fault}"));
        assert_eq!(menu_line(run.as_ref(), client, "Read"), line, "{fault}");
    }
}

#[test]
fn a_stale_read_is_contrasted_with_the_latest_write_of_any_kind() {
    for (write, expected) in
        [("set x=7", "x=7 is saved"), ("cas x 1 7", "cas x 1 7 is done"), ("incr x", "incr x → 2")]
    {
        let run = played(&format!(
            "option reads local\nfire n2 election\nrun 200ms\nsubmit c1 x=0\nsubmit c1 x=1\nrun 400ms\n\
             partition n2 c2 | n1 n3 c1\nfire n3 election\nrun 200ms\nsubmit c1 -> n3 {write}\nrun 200ms\n\
             submit c2 -> n2 get x\nrun 200ms"
        ));
        assert_eq!(run.frame().harm.expect(write).clients, format!("Earlier, c1 was told that {expected}."));
    }
}
