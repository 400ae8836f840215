//! Tests describing an event in which thousands of things happen.

use playground::Run;
use protocols::PROTOCOLS;

const RULE: &str = "apply-in-order";

/// A restarted Multi-Paxos leader proposes every slot again, all in the event that elects it.
#[test]
fn an_election_that_recovers_hundreds_of_slots_is_described_briefly() {
    let writes = "submit c1 incr n\nrun 150ms\n".repeat(800);
    let restarts = "crash n1\ncrash n2\ncrash n3\nrestart n1\nrestart n2\nrestart n3\n";
    let text = format!(
        "consensus 1\nprotocol multi-paxos\nservers 3\nuntil leader within 2s\n{writes}{restarts}\
         until leader within 5s\n"
    );
    let mut run = PROTOCOLS.open_text(&text).expect("the scenario is valid").run;
    let election = run.ahead_to_script_end();
    run.seek(election);

    let reasons = run.explain(election).expect("the event exists").sentences;
    assert!(reasons.len() > 1_600, "{}", reasons.len());

    let caption = run.frame().caption.expect("an election has a caption");
    assert_eq!(caption.rule.map(|rule| rule.key), Some("promises-before-accept"));
    assert!(caption.text.split(' ').count() <= 35, "{}", caption.text);
}

/// The trace stores these firings as one series.
#[test]
fn a_restart_counts_and_explains_every_entry_that_it_applies_again() {
    let writes = "submit c1 incr n\nrun 150ms\n".repeat(100);
    let text =
        format!("consensus 1\nprotocol raft\nservers 3\nrun 2s\n{writes}crash follower.1\nrun 100ms\n");
    let mut run = PROTOCOLS.open_text(&text).expect("the scenario is valid").run;
    let crashed = run.ahead_to_script_end();
    run.seek(crashed);
    let applied = |run: &mut dyn Run| run.rules().iter().find(|rule| rule.key == RULE).map(|rule| rule.held);
    assert_eq!(applied(&mut *run), Some(0), "the rule only matters when several entries are waiting");

    run.act("restart last-crashed").expect("a valid action");
    assert!(run.to_firing(RULE, true));
    assert_eq!(applied(&mut *run), Some(100));

    let sentences = run.explain(run.position()).expect("the event exists").sentences;
    let last_words =
        sentences.iter().filter(|one| one.rule.key == RULE).map(|one| one.text.rsplit(' ').next());
    let entries: Vec<_> = last_words.flatten().collect();
    assert_eq!(entries, (1..=100).map(|index| format!("{index}.")).collect::<Vec<_>>());
}
