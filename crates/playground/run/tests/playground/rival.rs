//! Tests for a scenario that carries a second run.

use protocols::PROTOCOLS;

const BOTH: &str = "consensus 1
title \"By hand\"
protocol raft
engine 7
without up-to-date-log

hold timers
goal \"Break it.\" until violations > 0 within 9 moves
fire n1 election
deliver RequestVote n1->n2
deliver RequestVoteReply n2->n1

rival
consensus 1
title \"By a search\"
protocol raft
engine 7
servers 5
without up-to-date-log

fire n3 election
run 20ms
";

#[test]
fn one_link_holds_both_runs_and_the_second_opens_as_a_branch() {
    let mut run = PROTOCOLS.open_text(BOTH).unwrap_or_else(|error| panic!("{error}")).run;
    let link = run.link(false).unwrap_or_else(|error| panic!("{error}"));
    let mut again = PROTOCOLS.open_link(&link).unwrap_or_else(|error| panic!("{error}"));
    assert_eq!((again.run.text(), again.differs), (BOTH.to_owned(), None));
    assert_eq!(again.run.ahead_to_script_end(), run.ahead_to_script_end());

    let (_, second) = BOTH.split_once("rival\n").expect("the scenario has a rival");
    let mut alone = PROTOCOLS.open_text(second).unwrap_or_else(|error| panic!("{error}")).run;
    again.run.switch_branch(0).expect("the rival is a branch");
    assert_eq!(again.run.scenario(), alone.scenario());
    assert_eq!(again.run.ahead_to_script_end(), alone.ahead_to_script_end());

    again.run.switch_branch(0).expect("the first run is now the branch");
    assert_eq!(again.run.text(), BOTH);
}

#[test]
fn each_of_the_two_runs_is_its_own_story() {
    let mut run = PROTOCOLS.open_text(BOTH).unwrap_or_else(|error| panic!("{error}")).run;
    for title in ["By hand", "By a search"] {
        assert!(run.frame().on_story, "{title}");
        run.act("crash n2").expect("n2 is running");
        run.back_to_story();
        assert_eq!((run.scenario().title.as_str(), run.frame().on_story), (title, true));
        run.switch_branch(0).expect("the other run is a branch");
    }
}
