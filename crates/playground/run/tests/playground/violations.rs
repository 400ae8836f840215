//! Tests how violations are explained: the ending that a run shows, and the causal chain behind "Why?".
//!
//! Both are checked for every counterexample and for every bundled story that switches a rule off, and
//! recorded in `tests/data/expected/why.txt`.

use crate::narrator::{expect_recorded, root, scenarios};
use playground::frame::{Frame, ImpactView};
use playground::{FrameLimits, KeyEventKind, Run, WhyStep};
use protocols::PROTOCOLS;
use std::fmt::Write;

const FOLDERS: [&str; 3] = ["tests/data/counterexamples", "www/content/starts", "www/lessons"];

/// Opens a scenario at the end of its script.
fn played(text: &str) -> Box<dyn Run> {
    let mut run = PROTOCOLS.open_text(text).unwrap_or_else(|error| panic!("{error}")).run;
    let end = run.ahead_to_script_end();
    run.seek(end);
    run
}

/// Returns the scenarios that a story's invitations to switch off a rule lead to.
fn invited(text: &str) -> Vec<String> {
    let mut run = played(text);
    let story = playground::info(run.as_ref(), None).story;
    let accept = |line: usize| {
        run.seek_line(line);
        run.frame().pause.filter(|pause| pause.does == "without")?;
        run.proceed();
        let text = run.text();
        run.back_to_story();
        Some(text)
    };
    story.iter().filter(|step| step.kind == "invite").map(|step| step.line).filter_map(accept).collect()
}

/// Returns every bundled run that ends in a violation, with its file's name.
fn failed_runs() -> Vec<(String, Box<dyn Run>)> {
    let mut runs = Vec::new();
    let paths = FOLDERS.iter().flat_map(|folder| scenarios(&root().join(folder)));
    for path in paths.filter(|path| path.extension().is_some_and(|extension| extension == "scenario")) {
        let text = std::fs::read_to_string(&path).expect("a readable scenario");
        if text.contains("\nbeside ") {
            continue;
        }
        let name = path.file_stem().expect("a file name").to_string_lossy().into_owned();
        let mut texts = if text.contains("\ninvite ") { invited(&text) } else { Vec::new() };
        texts.extend((text.contains("\nwithout ") || text.contains("\nexpect violation")).then_some(text));
        let failed = texts.iter().map(|text| played(text)).filter(|run| run.frame().harm.is_some());
        runs.extend(failed.map(|run| (name.clone(), run)));
    }
    assert!(runs.len() > 145, "only {} runs fail", runs.len());
    runs
}

fn chain(run: &dyn Run) -> Vec<WhyStep> {
    run.why("violation").expect("there is a violation").steps
}

fn ending(frame: &Frame) -> String {
    let ImpactView { harm: impact, clients, how, .. } = frame.harm.as_ref().expect("there is a violation");
    format!("{impact} {clients} {how}")
}

#[test]
fn every_chain_includes_the_step_that_the_missing_rule_would_have_prevented() {
    let mut record = String::new();
    for (name, mut run) in failed_runs() {
        let frame = run.frame_in(FrameLimits::PAGE);
        let steps = chain(run.as_ref());
        writeln!(record, "{} {name}\n  {}", run.spec().key, ending(&frame)).unwrap();
        for WhyStep { position, text, .. } in &steps {
            writeln!(record, "  {position:4} {text}").unwrap();
        }
        assert!((2..=4).contains(&steps.len()), "{name}: {steps:#?}");
        assert!(steps.is_sorted_by_key(|step| step.position), "{name}: {steps:#?}");
        assert!(steps.iter().all(|step| step.position <= frame.position), "{name}: {steps:#?}");
        if frame.off.is_empty() {
            continue;
        }
        let fault = steps.iter().find(|step| step.rule.is_some_and(|rule| frame.off.contains(&rule)));
        let fault = fault.unwrap_or_else(|| panic!("{name} doesn't cite the missing rule: {steps:#?}"));
        let decisions = run.explain(fault.position).expect("the step is an event").sentences;
        let is_quoted = |text: &str| fault.text.contains(&text[1..]);
        assert!(
            decisions.iter().any(|one| one.verdict == "overridden" && is_quoted(&one.text)),
            "{name}: the rule wasn't overridden in {fault:#?}"
        );
    }
    expect_recorded("why.txt", &record);
}

#[test]
fn the_chain_for_a_row_of_the_feed_leads_to_that_rows_violation() {
    for (name, mut run) in failed_runs() {
        let rows = run.feed(0, 500).events;
        for row in rows.iter().filter(|row| row.kind == KeyEventKind::Violation) {
            let steps = run.why(&format!("violation {}", row.id)).expect("the violation has happened").steps;
            let mut faults = steps.iter().filter(|step| step.rule.is_some());
            assert!(faults.all(|fault| fault.position <= row.position), "{name}: {row:?} {steps:#?}");

            // A wrong reply may continue the sentence about its cause.
            let tells_it =
                |step: &WhyStep| step.position == row.position || step.text.contains("As a result");
            assert!(steps.iter().any(tells_it), "{name}: {row:?} {steps:#?}");
        }
        assert_eq!(run.why("violation 9999"), Err("there has been no violation 9999 so far".to_owned()));
    }
}

#[test]
fn the_fault_is_the_step_that_did_the_damage_and_not_a_later_one_that_exposed_it() {
    for (name, expected) in [
        ("raft/a-write-that-was-answered-too-early-is-lost", "n1 answers c1 immediately"),
        ("raft/a-forgotten-vote-is-given-again", "n2 doesn't save its vote for n1"),
        ("raft/half-of-the-servers-commit-what-the-other-half-overwrites", "n1 counts 2 of 4 servers"),
        (
            "paxos/a-promise-that-left-before-it-was-on-disk-is-forgotten",
            "n2 sends its answer for ballot 1.3",
        ),
    ] {
        let path = root().join(format!("tests/data/counterexamples/{name}.scenario"));
        let steps = chain(played(&std::fs::read_to_string(path).expect("a counterexample")).as_ref());
        assert!(steps.iter().any(|step| step.rule.is_some() && step.text.contains(expected)), "{steps:#?}");
    }
}

#[test]
fn the_fault_is_never_a_rule_that_made_no_difference() {
    for (name, needless) in [
        ("an-entry-of-an-older-term-is-committed-and-overwritten", "disk-before-send"),
        ("a-server-that-forgets-what-its-disk-lost-votes-it-away", "vote-survives-crash"),
        ("a-stale-entry-beyond-the-message-is-applied", "term-survives-crash"),
    ] {
        let path = root().join(format!("tests/data/counterexamples/raft/{name}.scenario"));
        let text = std::fs::read_to_string(path).expect("a counterexample");
        let without_both = text.replacen("\nwithout ", &format!("\nwithout {needless}\nwithout "), 1);
        let fault = |text: &str| chain(played(text).as_ref()).into_iter().find(|step| step.rule.is_some());
        assert_eq!(fault(&without_both), fault(&text), "{name}");
    }
}

#[test]
fn there_is_no_chain_while_all_invariants_hold() {
    let run = played("consensus 1\nprotocol raft\n\nrun 1s\n");
    assert_eq!(run.why("violation"), Err("no invariant has been violated so far".to_owned()));
}

/// Lines that commit Figure 8's overwrite, and then let a client read the key that was lost.
const READ_OF_B: &str = "submit c4 -> n5 set d=4\ndeliver all\nfire n5 heartbeat\ndeliver all\nrestart n1\n\
    fire n5 heartbeat\ndeliver all\nsubmit c1 -> n5 get b\ndeliver all\n";

/// Returns the ending of Figure 8 without its rule, after adding a read of b and changing the lesson's text.
fn figure_8_ending(change: impl Fn(String) -> String) -> String {
    let mut texts = scenarios(&root().join("www/lessons")).into_iter().flat_map(std::fs::read_to_string);
    let invitation = "invite \"See b=2 committed anyway\" without commit-own-term-only\n";
    let lesson = texts.find(|text| text.contains(invitation)).expect("the lesson exists");
    let (start, _) = lesson.split_once(invitation).expect("the lesson has this line");
    let runs = invited(&change(format!("{start}{READ_OF_B}{invitation}")));
    ending(&played(&runs[0]).frame_in(FrameLimits::PAGE))
}

#[test]
fn figure_8_ends_with_an_acknowledged_write_and_a_read_that_misses_it() {
    assert_eq!(
        figure_8_ending(|text| text),
        "b=2 is lost. c2 was told it was saved, but c1 was told that there is no b. n5 became the leader without it."
    );
}

/// The checker's evidence for this stale read is a reply about another key, which contradicts nothing on
/// screen.
#[test]
fn an_ending_states_a_commit_that_no_client_was_told_about() {
    assert_eq!(
        figure_8_ending(|text| text.replace("try deliver ClientReply n1->c2", "try drop ClientReply n1->c2")),
        "b=2 was committed, and now it's gone. c1 was told that there is no b. n5 became the leader without it."
    );
}

#[test]
fn a_wrong_answer_is_still_wrong_when_it_is_repeated() {
    let path = "tests/data/counterexamples/raft/a-leader-that-asks-nobody-answers-an-old-value.scenario";
    let text = std::fs::read_to_string(root().join(path)).expect("a counterexample");
    let again = "submit c3 -> n1 get x\ndeliver ClientRequest c3->n1\ndeliver ClientReply n1->c3\n";
    let impact = played(&format!("{text}{again}")).frame().harm.expect("there is a violation");
    let wrong: Vec<(&str, u32)> =
        impact.false_answers.iter().map(|op| (op.client.as_str(), op.seq)).collect();
    assert_eq!(wrong, [("c3", 1), ("c3", 2)]);
}

#[test]
fn a_leader_without_a_committed_no_op_gets_a_label_that_reads_well() {
    let run = played(
        "consensus 1\nprotocol raft\nwithout up-to-date-log\n\nhold timers\ncut n1 <-> n3\nfire n1 election\n\
         deliver all\ncrash n1\nfire n3 election\nfire n3 election\ndeliver all\n",
    );
    let ImpactView { harm, faults, .. } = run.frame().harm.expect("there is a violation");
    assert_eq!((&*harm, &*faults[0].text), ("n3 is leading without a committed entry.", "lacks an entry"));
}
