//! Tests the card that explains each step, and stepping over heartbeats.

use crate::feed::{open, played};
use playground::{CardEntry, CheckOutcome, EntryState, Run, StepCard, Time};
use std::fmt::Write;

const GOLDEN: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../tests/data/expected/step-cards.txt");

const ELECT_AND_COMMIT: &str = "hold timers\nfire n1 election\ndeliver all\n\
    submit c1 -> n1 set x=1\ndeliver all\nfire n1 heartbeat\ndeliver all";

/// n1 is cut off with an entry that nobody else has. It then fails to win a vote, and loses the entry.
const REFUSALS: &str = "hold timers\nfire n1 election\ndeliver all\npartition n1 | n2 n3\n\
    submit c1 -> n1 set x=1\ndeliver all\nfire n2 election\ndeliver all\nheal\nfire n1 heartbeat\ndeliver all\n\
    fire n1 election\ndeliver all\nfire n2 election\ndeliver all";

fn cards(run: &mut dyn Run) -> Vec<StepCard> {
    (1..=run.position()).map(|position| run.step_card(position).expect("the event exists")).collect()
}

fn printed(card: &StepCard) -> String {
    let fields = |fields: &[playground::MessageField]| {
        fields
            .iter()
            .map(|field| {
                format!("{}{} {}", field.name, field.addition_to.map_or_default(|_| "†"), field.value)
            })
            .collect::<Vec<_>>()
            .join(", ")
    };
    let mut lines = vec![card.title.clone(), fields(&card.fields)];
    for check in &card.checks {
        let cited = if check.heading.is_empty() { check.rule.key } else { check.heading };
        lines.push(format!("{:?} [{cited}] {} {}", check.outcome, check.test, check.finding));
    }
    for change in &card.changes {
        let [before, after] = [&change.before, &change.after].map(|value| value.as_deref().unwrap_or("-"));
        lines.push(format!("{}: {before} → {after}", change.name));
    }
    lines.extend(card.timers.iter().map(|timer| format!("{} {}", timer.name, timer.change)));
    lines.extend(card.disk.map(|disk| format!("disk {disk:?}")));
    for sent in &card.sent {
        let verb = if sent.is_waiting { "will send" } else { "sends" };
        lines.push(format!("{verb} {} to {} {}", sent.kind, sent.to.join(" "), fields(&sent.fields)));
    }
    lines.extend(card.rule.map(|rule| format!("rule {}", rule.key)));
    let lines: Vec<&str> = lines.iter().map(|line| line.trim_end()).filter(|line| !line.is_empty()).collect();
    lines.join("\n    ")
}

#[test]
fn the_cards_of_an_election_and_a_commit_match_the_golden_file() {
    let runs = [
        ("raft\nservers 3", ELECT_AND_COMMIT),
        ("raft\nservers 3", REFUSALS),
        (
            "paxos\nservers 3\nclients 2",
            "hold timers\nsubmit c1 -> n1 set x=1\nsubmit c2 -> n2 set x=2\ndeliver all",
        ),
        ("multi-paxos\nservers 3", ELECT_AND_COMMIT),
        ("zab\nservers 3", "run 260ms\nsubmit c1 -> n3 set x=1\nrun 80ms"),
    ];
    let mut text = String::new();
    for (settings, script) in runs {
        writeln!(text, "# {}\n", settings.replace('\n', ", ")).expect("a string can be written");
        for card in cards(&mut *played(settings, script)) {
            writeln!(text, "{}\n", printed(&card)).expect("a string can be written");
        }
    }
    if std::env::var_os("UPDATE_GOLDEN").is_some() {
        std::fs::write(GOLDEN, &text).expect("the file can be written");
    }
    let is_current = std::fs::read_to_string(GOLDEN).is_ok_and(|stored| stored == text);
    assert!(
        is_current,
        "step-cards.txt is out of date: run this test with UPDATE_GOLDEN=1 and read the diff"
    );
}

/// Plays a run with lost and duplicated messages, a partition and a crash.
fn run_with_faults(protocol: &str, seed: u32) -> Box<dyn Run> {
    let settings = format!(
        "{protocol}\nservers 5\nclients 2\nseed {seed}\nnetwork latency 2ms..30ms loss 10% duplicate 10%"
    );
    let script = "run 700ms\nsubmit c1 -> n1 set x=1\nrun 60ms\npartition n1 n2 | n3 n4 n5\nsubmit c2 -> n4 set x=2\n\
        run 900ms\nheal\ncrash n4\nrun 500ms\nrestart n4\nrun 500ms";
    played(&settings, script)
}

#[test]
fn a_raft_server_refuses_a_request_exactly_when_one_of_its_checks_fails() {
    let mut refusals = 0;
    for seed in 1..=4 {
        for card in cards(&mut *run_with_faults("raft", seed)) {
            let mut fields = card.sent.iter().flat_map(|sent| &sent.fields);
            let Some(verdict) = fields.find(|field| ["voteGranted", "success"].contains(&&*field.name))
            else {
                continue;
            };
            let has_failed = card.checks.iter().any(|check| check.outcome == CheckOutcome::Failed);
            assert_eq!(verdict.value == "false", has_failed, "{}", printed(&card));
            refusals += usize::from(has_failed);
        }
    }
    assert!(refusals > 0);
}

#[test]
fn every_event_has_a_card_and_asking_for_it_leaves_the_run_alone() {
    for protocol in ["raft", "paxos", "multi-paxos", "zab"] {
        let mut run = run_with_faults(protocol, 1);
        let end = run.position();
        let before = (run.fingerprint(end), run.text());
        assert!(cards(&mut *run).iter().all(|card| card.title.ends_with('.')), "{protocol}");
        assert_eq!((run.fingerprint(end), run.text()), before);
        assert_eq!(run.position(), end);
        assert!(run.step_card(0).is_err());
    }
}

#[test]
fn a_truncation_shows_the_discarded_entry_and_the_committed_one_that_replaces_it() {
    let cards = cards(&mut *played("raft\nservers 3", REFUSALS));
    let change = cards.iter().flat_map(|card| &card.changes).find(|change| change.entry_before.is_some());
    let change = change.expect("n1 loses an entry");

    let shown = |entry: &Option<CardEntry>| entry.clone().map(|entry| (entry.mark, entry.text, entry.state));
    assert_eq!(change.name, "log[2]");
    assert_eq!(shown(&change.entry_before), Some(("t1".into(), "x=1".into(), EntryState::Discarded)));
    assert_eq!(shown(&change.entry_after), Some(("t2".into(), "no-op".into(), EntryState::Committed)));
}

#[test]
fn a_message_field_has_the_entries_of_its_text_in_the_state_that_the_logs_show() {
    for protocol in ["raft", "paxos", "multi-paxos", "zab"] {
        let mut run = run_with_faults(protocol, 1);
        let mut compared = 0;
        for card in cards(&mut *run) {
            let fields = card.fields.iter().chain(card.sent.iter().flat_map(|sent| &sent.fields));
            for field in fields.filter(|field| field.name != "command") {
                let names_a_write = ["x=1", "x=2"].iter().any(|write| field.value.contains(write));
                let has_a_write = field.entries.iter().any(|entry| entry.is_command);
                assert_eq!(has_a_write, names_a_write, "{protocol}: {}", printed(&card));
            }

            let carried = card.fields.iter().flat_map(|field| &field.entries);
            for entry in carried.filter(|entry| entry.is_command) {
                run.seek(card.position);
                let frame = run.frame();
                let cells = frame.nodes.iter().flat_map(|node| &node.cells);
                // A server that has learned a decision counts its copy as chosen, whatever the ballot.
                let mut copies = cells
                    .filter(|cell| cell.term == entry.term && cell.chip == entry.text && !cell.committed);
                let Some(copy) = copies.next() else { continue };
                let state = (entry.state == EntryState::Committed, entry.state == EntryState::Conflicts);
                assert_eq!(state, (copy.chosen, copy.conflicts), "{protocol}: {}", printed(&card));
                compared += 1;
            }
        }
        assert!(compared > 0, "{protocol}");
    }
}

#[test]
fn a_card_says_when_a_rule_that_is_off_would_have_refused() {
    let script = "hold timers\nfire n1 election\nfire n2 election\ndeliver RequestVote n1->n2";
    let mut run = played("raft\nservers 3\nwithout one-vote-per-term", script);
    let card = run.step_card(run.position()).expect("the event exists");
    let about_votes = card.checks.iter().filter(|check| check.rule.key == "one-vote-per-term");
    let rows: Vec<_> = about_votes.map(|check| (check.finding, check.is_overridden)).collect();
    assert_eq!(rows, [("already voted", false), ("", true)]);
    assert_eq!(card.rule.map(|rule| rule.key), Some("one-vote-per-term"));
}

#[test]
fn a_reply_that_waits_for_a_slow_disk_is_not_shown_as_sent() {
    let mut run = played("raft\nservers 3\ndisk 5ms", "hold timers\nfire n1 election");
    let card = run.step_card(run.position()).expect("the event exists");
    assert_eq!(card.disk, Some(playground::DiskWrite::Pending));
    assert!(matches!(&card.sent[..], [sent] if sent.is_waiting && sent.to == ["n2", "n3"]));
}

#[test]
fn skipping_heartbeats_stops_at_everything_else_and_stays_put_in_an_idle_cluster() {
    let mut run = open("consensus 1\nprotocol raft\nservers 3\n\nrun 2s\nsubmit c1 -> leader set x=1\n");
    run.seek_time(Time(1_500_000));
    let start = run.position();
    let mut stops = Vec::new();
    while run.skip_heartbeats(true) {
        stops.push(run.position());
    }
    assert_eq!(stops.last(), Some(&run.position()));
    assert!(run.at() < Time(2_300_000));
    let (shown, skipped): (Vec<StepCard>, Vec<StepCard>) = cards(&mut *run)
        .into_iter()
        .filter(|card| card.position > start)
        .partition(|card| stops.contains(&card.position));
    assert!(skipped.len() > shown.len() && skipped.iter().all(|card| card.changes.is_empty()));
    let commits = shown.iter().filter(|card| card.changes.iter().any(|change| change.name == "commitIndex"));
    assert_eq!(commits.count(), 3, "followers learn of the commit from a heartbeat, which isn't skipped");
    for stop in stops.iter().rev().skip(1) {
        assert!(run.skip_heartbeats(false));
        assert_eq!(run.position(), *stop);
    }
}

#[test]
fn skipping_heartbeats_stops_where_the_story_waits() {
    let mut run = open("consensus 1\nprotocol raft\nservers 3\n\nrun 2s\nstop\nrun 1s\ncrash leader\n");
    run.seek_time(Time(1_500_000));
    assert!(run.skip_heartbeats(true));
    assert_eq!(run.at(), Time(2_000_000));
    assert!(run.frame().pause.is_some());
}

#[test]
fn a_step_that_succeeds_does_not_end_with_a_rule_about_refusing() {
    let script =
        "run 1s\nsubmit c1 set x=1\nrun 300ms\ncrash n1\nrun 1s\nrestart n1\nsubmit c1 set x=2\nrun 1s";
    for protocol in ["raft", "paxos", "multi-paxos", "zab"] {
        for card in cards(&mut *played(protocol, script)) {
            let is_refusal = card.checks.iter().any(|check| check.outcome == CheckOutcome::Failed);
            let rule = card.rule.map_or_default(|rule| rule.words);
            assert!(is_refusal || !rule.contains(" refuses "), "{rule}\n{}", printed(&card));
        }
    }
}

#[test]
fn a_counted_vote_is_a_change() {
    let script = "fire n1 election\ndeliver RequestVote n1->n2\ndeliver RequestVoteReply n2->n1";
    let mut run = crate::feed::played("raft\nservers 5", script);
    let card = run.step_card(run.position()).expect("the event exists");

    let [votes] = &card.changes[..] else { panic!("{:?}", card.changes) };
    assert_eq!(
        (&*votes.name, votes.before.as_deref(), votes.after.as_deref()),
        ("votes", Some("1 of 5"), Some("2 of 5"))
    );
}
