//! Tests for a scenario that carries a second run for comparison.

use playground::{Run, info};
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

fn views(run: &dyn Run) -> (String, usize, usize) {
    let rival = info(run, None).rival.unwrap_or_else(|| panic!("the scenario has a rival"));
    (rival.title, rival.own, rival.moves)
}

#[test]
fn one_link_holds_both_runs_and_their_lengths() {
    let mut run = PROTOCOLS.open_text(BOTH).unwrap_or_else(|error| panic!("{error}")).run;
    assert_eq!(views(run.as_ref()), ("By a search".to_owned(), 3, 2));
    let link = run.link(false).unwrap_or_else(|error| panic!("{error}"));
    let mut again = PROTOCOLS.open_link(&link).unwrap_or_else(|error| panic!("{error}"));
    assert_eq!((again.run.text(), again.differs), (BOTH.to_owned(), None));
    let rival = info(again.run.as_ref(), None).rival.map(|rival| rival.text).unwrap_or_default();
    let rival = PROTOCOLS.open_text(&rival).unwrap_or_else(|error| panic!("{error}")).run;
    assert_eq!((rival.scenario().config.servers, info(rival.as_ref(), None).rival), (5, None));
    assert_eq!(again.run.ahead_to_script_end(), run.ahead_to_script_end());
}
