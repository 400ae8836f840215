//! Checks that the headline after each step of the classic partition experiment is about that step.

use super::{headline, played, text_of};

/// Returns the headline a second after each action, in a five-server cluster.
fn headlines(protocol: &str, actions: &[&str]) -> Vec<String> {
    let settings = format!("{protocol}\nservers 5\nclients 2\nauto-retry off");
    let mut script = "run 1500ms".to_owned();
    let after = |action: &&str| {
        script += &format!("\n{action}\nrun 1s");
        headline(played(&settings, &script).as_mut())
    };
    actions.iter().map(after).collect()
}

fn assert_beginnings(said: &[String], expected: &[&str]) {
    assert_eq!(said.len(), expected.len());
    for (said, expected) in said.iter().zip(expected) {
        assert!(said.starts_with(expected), "“{said}” should start with “{expected}”");
    }
}

const SPLIT: &str = "partition n4 n5 c1 | n1 n2 n3 c2";
const TO_MINORITY: &str = "submit c1 -> n4 set x=2";
const TO_MAJORITY: &str = "submit c2 -> n3 set x=3";

#[test]
fn a_minority_s_elections_do_not_hide_the_result_of_an_action() {
    let said = headlines("zab", &[SPLIT, TO_MINORITY, TO_MAJORITY, "heal"]);
    assert_beginnings(
        &said,
        &[
            "n3 is the leader of epoch 2. n5 lost its majority and stepped down.",
            "n4 can't get a majority for x=2. It reaches only 2 of 5 servers.",
            "x=3 is committed.",
            "x=3 survived the partition.",
        ],
    );
    assert!(said[1].ends_with("n4 and n5 are cut off from n3."), "{}", said[1]);
}

#[test]
fn paxos_reports_each_action_before_a_value_is_chosen() {
    assert_beginnings(
        &headlines("paxos", &[SPLIT, "heal", SPLIT, TO_MINORITY, TO_MAJORITY]),
        &[
            "n4 and n5 are cut off from the majority. Nothing has been chosen yet.",
            "The network has healed. Nothing has been chosen yet.",
            "n4 and n5 are cut off from the majority.",
            "n4 can't get a majority for x=2.",
            "x=3 is chosen.",
        ],
    );
}

#[test]
fn paxos_reports_each_action_after_a_value_is_chosen() {
    assert_beginnings(
        &headlines("paxos", &["submit c1 set x=1", SPLIT, TO_MINORITY, "heal"]),
        &[
            "x=1 is chosen.",
            "n4 and n5 are cut off from the majority. x=1 is still chosen.",
            "x=2 failed. x=1 is already chosen.",
            "The network has healed. x=1 is still chosen.",
        ],
    );
}

#[test]
fn of_two_leaders_the_one_that_got_the_last_write_comes_first() {
    let settings = "raft\nclients 2\nauto-retry off";
    let stranded = "run 1s\npartition n2 c2 | n1 n3 c1\nrun 2s\nsubmit c2 -> n2 set x=2\nrun 1s";
    let first_sentence = |script: &str| text_of(&played(settings, script).feed(0, 0).headline.sentences[0]);

    assert_eq!(first_sentence(stranded), "n2 still thinks it leads term 1, but its x=2 is on only 1 of 3.");
    let committed = first_sentence(&format!("{stranded}\nsubmit c1 -> leader set x=3\nrun 1s"));
    assert!(committed.ends_with("leads term 2 and has committed x=3."), "{committed}");
}
