//! Checks generated captions against what actually happened.
//!
//! The runs are random, with slow, hanging and damaged disks, membership changes, and rules switched off. This
//! file compares claims about disks, commits and leaders with the servers' state, and `causes` covers
//! waiting clients and the contents of messages.
//!
//! A normal run checks a few thousand sentences. `CAMPAIGN=full cargo test --test rust caption_accuracy` checks 100,000.

mod causes;

use playground::frame::NodeFrame;
use playground::{MomentView, Run};
use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::{RngSeed, TestRunner};
use protocols::PROTOCOLS;
use sentences::sentences;
use std::collections::BTreeMap;
use tests::is_campaign;
use tests::stories::unrestricted_stories;

/// A claim that a sentence makes about the server it starts with.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Claim {
    /// The entry at this index is on the server's disk.
    Stores(u64),
    /// The entry at this index is in the server's log, but not yet on its disk.
    Receives(u64),
    /// The server considers everything up to this index committed.
    Commits(u64),
    Leads,
}

/// Extracts a sentence's claim. `index` is the protocol's word for a log index.
fn claim_in<'a>(sentence: &'a str, index: &str) -> Option<(&'a str, Claim)> {
    let (name, does) = sentence.split_once(' ')?;
    let (verb, rest) = does.split_once(' ')?;
    let number = |before: &str| {
        let (_, number) = rest.split_once(before)?;
        number.trim_start().split(|c: char| !c.is_ascii_digit()).next()?.parse().ok()
    };
    let claim = match verb {
        "stores" => Claim::Stores(number(index)?),
        "receives" => Claim::Receives(number(index)?),
        "commits" => Claim::Commits(number("entry")?),
        "leads" | "becomes" if rest.contains(" voted ") => Claim::Leads,
        _ => return None,
    };
    Some((name, claim))
}

/// `is_ambiguous` is true if a server may store a proposal that differs from the chosen one, as it may in Paxos
/// with a rule switched off. The slot then shows the chosen value, which says nothing about the stored one.
fn is_true(claim: Claim, node: &NodeFrame, is_ambiguous: bool) -> bool {
    let is_durable = |index: u64| {
        let cell = node.cells.iter().find(|cell| cell.index == index)?;
        (!(is_ambiguous && cell.committed)).then_some(cell.durable)
    };
    match claim {
        // An entry that is missing from the log is covered by a snapshot.
        Claim::Stores(index) => is_durable(index) != Some(false),
        Claim::Receives(index) => is_durable(index) != Some(true),
        Claim::Commits(index) => node.commit >= index,
        Claim::Leads => node.kind == "leading",
    }
}

/// Checks captions against the run. Returns the number of claims checked, and the false ones.
fn check(run: &mut dyn Run, moments: Vec<MomentView>) -> (usize, Vec<String>) {
    let index = run.spec().index;
    let mut checked = 0;
    let mut wrong = Vec::new();
    let is_ambiguous = run.spec().key.ends_with("paxos") && run.rules().iter().any(|rule| !rule.on);
    for moment in moments {
        let claims: Vec<(&str, Claim)> =
            sentences(&moment.text).filter_map(|sentence| claim_in(sentence, index)).collect();
        if claims.is_empty() {
            continue;
        }
        run.seek(moment.position);
        let frame = run.frame();
        for (name, claim) in claims {
            checked += 1;
            let node = frame.nodes.iter().find(|node| node.name == name);
            if node.is_none_or(|node| !is_true(claim, node, is_ambiguous)) {
                wrong.push(format!("{}: {}", moment.position, moment.text));
            }
        }
    }
    (checked, wrong)
}

#[test]
fn claims_about_disks_and_leaders_are_true() {
    let wanted = if is_campaign() { 100_000 } else { 3_000 };
    let mut runner = TestRunner::new(proptest::test_runner::Config {
        rng_seed: RngSeed::Fixed(12),
        ..proptest::test_runner::Config::default()
    });
    let stories = unrestricted_stories(10..60);
    let mut checked: BTreeMap<&str, usize> = BTreeMap::new();
    let mut failures = Vec::new();
    while checked.values().sum::<usize>() < wanted {
        let story = stories.new_tree(&mut runner).expect("a story").current();
        let mut run = PROTOCOLS.open_text(&story.text).unwrap_or_else(|error| panic!("{error}")).run;
        let end = run.ahead_to_script_end();
        let moments = run.moments(0, end);
        let (count, wrong) = check(run.as_mut(), moments);
        if !wrong.is_empty() {
            failures.push(format!("{wrong:#?}\n{}", story.text));
        }
        *checked.entry(story.protocol).or_default() += count;
    }
    println!("{checked:?}");
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert!(checked.len() == 4 && checked.values().all(|count| *count > wanted / 100), "{checked:?}");
}

#[test]
fn a_false_claim_is_detected() {
    assert_eq!(claim_in("n2 stores n1's entries up to index 3", "index"), Some(("n2", Claim::Stores(3))));
    let receives = "n2 receives n1's proposal in slot 7 and applies what was chosen";
    assert_eq!(claim_in(receives, "slot"), Some(("n2", Claim::Receives(7))));
    let text = "consensus 1\nprotocol raft\n\nfire n1 election\nuntil leader within 2s\nrun 300ms\n";
    let mut run = PROTOCOLS.open_text(text).expect("the scenario parses").run;
    let end = run.ahead_to_script_end();
    let moment =
        MomentView { text: "n2 stores n1's entries up to index 1.".into(), ..run.moments(1, end)[0].clone() };
    assert_eq!(check(run.as_mut(), vec![MomentView { position: end, ..moment.clone() }]), (1, vec![]));
    let early = "n1 commits entry 1 because 2 of 3 servers have stored it.";
    let (_, wrong) = check(run.as_mut(), vec![MomentView { text: early.into(), ..moment }]);
    assert_eq!(wrong.len(), 1, "nothing is committed at the start");
}

#[test]
fn a_leader_that_is_stuck_at_an_old_entry_is_not_said_to_commit_it() {
    let text = "consensus 1\nprotocol raft\noption no-op off\nservers 3\nclients 1\n\
                without commit-own-term-only\nwithout look-past-old-terms\n\n\
                fire n1 election\nuntil leader within 2s\nsubmit c1 -> n1 set x=1\n\
                until n2.last >= 1 within 1s\ncrash n1\nfire n2 election\nrun 1s\n";
    let mut run = PROTOCOLS.open_text(text).expect("the scenario parses").run;
    let end = run.ahead_to_script_end();
    let moments = run.moments(0, end);
    assert!(moments.iter().any(|moment| moment.text.contains("n2 gets stuck at entry 1")));
    assert_eq!(check(run.as_mut(), moments).1, [""; 0]);
}

#[test]
fn a_refusal_that_repeats_at_every_heartbeat_gets_one_caption() {
    let text = "consensus 1\nprotocol raft\nclients 1\n\nfire n1 election\nuntil leader within 2s\nrun 200ms\n\
                disk n2 hangs\nsubmit c1 set x=1\nrun 1s\n";
    let mut run = PROTOCOLS.open_text(text).expect("the scenario parses").run;
    let end = run.ahead_to_script_end();
    let refused = "n2 doesn't commit its entry 2 yet";
    assert_eq!(run.moments(0, end).iter().filter(|moment| moment.text.starts_with(refused)).count(), 1);
}
