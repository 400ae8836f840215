//! Tests describing an event in which thousands of things happen.

use protocols::PROTOCOLS;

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
