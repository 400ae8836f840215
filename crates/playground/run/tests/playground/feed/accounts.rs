//! Checks the account of a request that ends badly, and of the elections on a slow or lossy network.

use super::{headline, played, text_of};
use crate::random::Random;
use playground::frame::{AccountView, FaultKind};
use playground::{KeyEventKind, Run, Time};

const CLUSTERS: [&str; 8] = [
    "raft",
    "raft\noption reads read-index",
    "raft\noption reads lease",
    "raft\noption check-quorum on",
    "multi-paxos",
    "zab",
    "zab\noption sync-before-read on",
    "paxos",
];

/// Faults as scenario lines. `L` is the leader, and a line with `F` is repeated for each of the others.
const FAULTS: [(FaultKind, &str); 18] = [
    (FaultKind::Down, "crash L"),
    (FaultKind::Down, "crash F"),
    (FaultKind::Paused, "pause L"),
    (FaultKind::Paused, "pause F for 2s"),
    (FaultKind::Cut, "partition L c1"),
    (FaultKind::Cut, "cut F->L"),
    (FaultKind::Cut, "cut L->c1"),
    (FaultKind::HungDisk, "disk F hangs"),
    (FaultKind::HungDisk, "disk L hangs"),
    (FaultKind::SlowDisk, "disk F 700ms..800ms"),
    (FaultKind::SlowLink, "network all latency 130ms..160ms"),
    (FaultKind::SlowLink, "network c1<->L latency 260ms"),
    (FaultKind::SlowLink, "network L<->F latency 600ms"),
    (FaultKind::LossyLink, "network all loss 60%"),
    (FaultKind::LossyLink, "network L<->F loss 90%"),
    (FaultKind::Held, "hold messages L->*"),
    (FaultKind::Held, "hold messages *->L"),
    (FaultKind::Held, "hold messages F->L"),
];

/// Plays a script, which has `; ` between its lines, after n1 has become the leader.
fn after(settings: &str, script: &str) -> Box<dyn Run> {
    let settings = format!("{settings}; auto-retry off").replace("; ", "\n");
    played(&settings, &format!("fire n1 election; run 600ms; {script}").replace("; ", "\n"))
}

fn pick<T: Copy>(random: &mut Random, choices: &[T]) -> T {
    choices[usize::try_from(random.below(choices.len() as u64)).expect("a small number")]
}

fn account(run: &dyn Run, client: usize) -> Option<AccountView> {
    run.frame().clients[client].ops.last().expect("the client has a request").account.clone()
}

fn kinds(account: &AccountView) -> Vec<FaultKind> {
    let mut kinds: Vec<FaultKind> = account.faults.iter().map(|fault| fault.kind).collect();
    kinds.dedup();
    kinds
}

/// Returns the positions and the text of the causes of the latest key event of a kind.
fn why(run: &mut dyn Run, kind: KeyEventKind) -> (Vec<u32>, String) {
    let events = run.feed(0, 200).events;
    let event = events.iter().find(|event| event.kind == kind).expect("the run has such an event");
    let causes = run.causes(event.id).expect("the event exists").causes;
    let sentences: Vec<String> = causes.iter().map(|cause| text_of(&cause.sentence)).collect();
    (causes.iter().map(|cause| cause.position).collect(), sentences.join(" "))
}

#[test]
fn with_one_fault_the_account_names_that_fault_and_no_other() {
    let mut random = Random(196);
    let mut failures = [0; FAULTS.len()];

    for seed in 0..400 {
        let (cluster, (kind, line)) = (pick(&mut random, &CLUSTERS), FAULTS[seed % FAULTS.len()]);
        let servers = 3 + 2 * random.below(2);
        let mut run =
            played(&format!("{cluster}\nservers {servers}\nseed {seed}\nauto-retry off"), "run 1500ms");
        let leader =
            run.frame().nodes.iter().find(|node| node.kind == "leading").map_or(1, |node| u64::from(node.id));

        let before = run.position();
        let followers = (1..=servers).filter(|id| *id != leader).take(if line.contains('F') { 4 } else { 1 });
        for follower in followers {
            let line = line.replace('L', &format!("n{leader}")).replace('F', &format!("n{follower}"));
            run.act(&line).expect("the fault is possible");
        }
        let actions = before + 1..=run.position();

        run.run(Time(run.frame().at + pick(&mut random, &[0, 200_000, 1_000_000])));
        let command = pick(&mut random, &["set x=1", "get x"]);
        run.act(&format!("submit c1 -> n{leader} {command}")).expect("the client is idle");
        run.run(Time(run.frame().at + 6_000_000));
        if run.frame().clients[0].ops[0].outcome == "ok" {
            continue;
        }

        failures[seed % FAULTS.len()] += 1;
        let text = run.text();
        let account = account(run.as_ref(), 0).unwrap_or_else(|| panic!("no account:\n{text}"));
        assert_eq!(kinds(&account), [kind], "{}\n{text}", account.text);
        assert!(account.faults.iter().all(|fault| actions.contains(&fault.position)), "{account:?}\n{text}");

        let (causes, said) = why(run.as_mut(), KeyEventKind::Answered);
        assert!(causes.iter().any(|position| actions.contains(position)), "{said}\n{text}");
    }
    assert!(failures.iter().all(|count| *count > 0), "every fault fails a request: {failures:?}");
}

#[test]
fn two_faults_are_both_named_if_it_took_both() {
    let write = "submit c1 -> n1 set x=1; run 500ms";
    let mut run = after("raft", &format!("crash n2; disk n3 hangs; {write}"));
    let said = "n1 needed a majority's acknowledgements, but n2 was down, and n3's disk was hanging.";
    assert_eq!(account(run.as_ref(), 0).unwrap().text, said);
    assert!(headline(run.as_mut()).contains(said));

    let (_, why) = why(run.as_mut(), KeyEventKind::Answered);
    assert!(why.contains("n2 crashed") && why.contains("n3's disk hangs") && why.ends_with(said), "{why}");
}

#[test]
fn a_fault_that_made_no_difference_is_not_named() {
    for (settings, faults, kind) in [
        ("raft", "crash n2; network c1<->n1 latency 400ms", FaultKind::SlowLink),
        ("raft", "disk n2 hangs; cut n1->c1", FaultKind::Cut),
        ("raft; network latency 60ms..70ms", "pause n2; pause n3", FaultKind::Paused),
        ("raft; disk 1ms..5ms", "hold messages AppendEntries n1->*", FaultKind::Held),
        ("raft; network loss 1%", "disk n2 700ms..800ms; disk n3 700ms..800ms", FaultKind::SlowDisk),
        ("raft", "partition n1; heal; disk n2 hangs; disk n3 hangs", FaultKind::HungDisk),
    ] {
        let run = after(settings, &format!("{faults}; submit c1 -> n1 set x=1; run 500ms"));
        assert_eq!(kinds(&account(run.as_ref(), 0).unwrap()), [kind], "{faults}");
    }
}

#[test]
fn an_action_on_one_message_or_an_instant_s_crash_is_named() {
    for (script, said) in [
        ("drop ClientRequest c1->n1", "The request was dropped."),
        ("delay ClientRequest c1->n1 by 2s", "The request was delayed."),
        ("run 45ms; crash n1; restart n1", "n1 crashed before it replied."),
    ] {
        let run = after("raft", &format!("submit c1 -> n1 set x=1; {script}; run 500ms"));
        assert_eq!(account(run.as_ref(), 0).unwrap().text, said);
    }
}

#[test]
fn a_held_message_still_counts_after_its_connection_has_closed() {
    let script =
        "until leader == n3 within 2s\nrun 200ms\nhold messages *->n3\nsubmit c1 -> n1 set x=1\nrun 2s";
    let run = played("zab\nauto-retry off\nclient-timeout 2s", script);
    assert_eq!(kinds(&account(run.as_ref(), 0).unwrap()), [FaultKind::Held]);
}

#[test]
fn a_setting_is_named_as_the_origin() {
    let mut run = after("raft; network latency 130ms..140ms", "submit c1 -> n1 set x=1; run 500ms");
    assert_eq!(account(run.as_ref(), 0).unwrap().faults[0].position, 1);
    assert!(why(run.as_mut(), KeyEventKind::Answered).1.starts_with("The scenario starts with slow links."));
}

#[test]
fn a_read_says_what_its_leader_waited_for() {
    let read = "submit c1 -> n1 get x; run 500ms";
    for (settings, faults, said) in [
        ("raft; option reads lease", "partition n1 c1; run 400ms; ", "n1's lease had run out"),
        (
            "raft; option reads read-index",
            "partition n1 c1; ",
            "n1 needed a majority to confirm its leadership",
        ),
        ("raft; option reads lease; option no-op off", "", "until it committed an entry from its own term."),
    ] {
        let mut run = after(settings, &format!("{faults}{read}"));
        assert!(account(run.as_ref(), 0).unwrap().text.contains(said), "{settings}");
        assert!(headline(run.as_mut()).contains(said), "{settings}");
    }
}

#[test]
fn a_refusal_is_told_by_the_server_that_was_asked() {
    let script =
        "until leader == n3 within 2s\npartition n1 c1 | n2 n3\nrun 1s\nsubmit c1 -> n1 get x\nrun 800ms";
    let mut run = played("zab\nauto-retry off", script);
    assert!(headline(run.as_mut()).starts_with("n1 turned get x away. It had no leader."));

    let caption = &run
        .feed(0, 200)
        .events
        .into_iter()
        .find(|event| event.kind == KeyEventKind::Answered)
        .unwrap()
        .caption;
    assert!(
        caption.contains("n1 turned get x away, because it had no leader.")
            && !caption.contains("request was lost")
    );
}

#[test]
fn refusals_are_explained_by_what_keeps_the_servers_from_electing_a_leader() {
    let run = played("raft", "disk n2 hangs\ndisk n3 hangs\nsubmit c1 -> n1 set x=1\nrun 2s");
    assert_eq!(kinds(&account(run.as_ref(), 0).unwrap()), [FaultKind::HungDisk]);
}

#[test]
fn a_read_is_stale_if_it_misses_a_write_that_was_acknowledged_before_it() {
    for (write, is_stale) in [
        ("submit c1 -> n3 set x=2\nrun 300ms", true),
        ("submit c1 -> n3 incr x\nrun 300ms", true),
        // The write is concurrent, leaves the value as it was, is refused, or is to another key.
        ("submit c1 -> n3 set x=2\nrun 60ms", false),
        ("submit c1 -> n3 set x=1\nrun 300ms", false),
        ("submit c1 -> n3 cas x 5 6\nrun 300ms", false),
        ("submit c1 -> n3 set y=2\nrun 300ms", false),
    ] {
        let start = "until leader == n3 within 2s\nrun 200ms\nsubmit c1 -> n3 set x=1\nrun 300ms\nnetwork n3<->n1 latency 500ms";
        let script =
            format!("{start}\n{write}\nsubmit c2 -> n1 get x\nrun 100ms\nexpect c2.op[1].reply == 1");
        let mut run = played("zab\nclients 2\noption sync-limit 5s", &script);

        assert_eq!(account(run.as_ref(), 1).is_some_and(|account| account.is_stale), is_stale, "{write}");
        assert!(run.frame().checks.broken.is_empty());
        let said = headline(run.as_mut());
        assert_eq!(said.contains("stale value") && said.contains("which ZAB allows"), is_stale, "{said}");
    }
}

#[test]
fn a_slow_or_lossy_network_explains_an_election_and_a_step_down() {
    let lossy = "network leader<->follower.1 loss 99%\nnetwork leader<->follower.2 loss 99%";
    for (settings, fault, kind, word) in [
        ("raft", "network all latency 900ms", KeyEventKind::Election, "slow"),
        ("raft", lossy, KeyEventKind::Election, "losing"),
        ("raft\noption check-quorum on", lossy, KeyEventKind::SteppedDown, "losing"),
        ("multi-paxos", "network all latency 900ms", KeyEventKind::Election, "slow"),
        ("zab", "network all latency 900ms", KeyEventKind::Election, "slow"),
        ("zab", "network all latency 900ms", KeyEventKind::SteppedDown, "slow"),
    ] {
        let mut run = played(settings, &format!("run 1500ms\n{fault}"));
        let start = run.position();
        while !run.feed(0, 3).events.iter().any(|event| event.kind == kind && event.position > start) {
            assert!(run.step() && run.frame().at < 5_000_000, "{settings}: {kind:?}");
        }

        let ((causes, why), said) = (why(run.as_mut(), kind), headline(run.as_mut()));
        assert!(why.contains(word) && said.contains(word), "{settings}\n{why}\n{said}");
        assert!(causes.iter().any(|position| (start - 1..=start).contains(position)), "{why}");
    }
}

#[test]
fn a_new_leader_outranks_a_request_that_has_ended() {
    for command in ["set x=1", "sync x"] {
        let script = format!(
            "until leader == n5 within 2s\nrun 200ms\npartition n4 n5 c1 | n1 n2 n3\nsubmit c1 -> n5 {command}\nrun 2500ms"
        );
        let mut run = played("zab\nservers 5\nauto-retry off\noption sync-limit 900ms", &script);
        let titles: Vec<String> = (1..=run.position())
            .map(|position| {
                run.seek(position);
                run.feed(0, 0).headline.title
            })
            .skip_while(|title| !title.contains("stepped down"))
            .collect();

        assert!(titles.iter().any(|title| title.starts_with("n3 is the leader")), "{titles:?}");
        assert!(!titles.iter().any(|title| title.contains(" x")), "{titles:?}");
    }
}
