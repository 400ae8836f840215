//! Checks that the headline answers the user's last action, and calls it what it was.

use super::{headline, played, text_of};
use playground::{KeyEventKind, Run};

/// Plays a script on five servers, once n5 has become their leader.
fn led_by_n5(script: &str) -> Box<dyn Run> {
    played("raft\nservers 5\nseed 16", &format!("until leader == n5 within 2s\nrun 1s\n{script}"))
}

#[test]
fn an_action_that_changes_nothing_else_is_told_in_the_words_of_the_feed() {
    for action in
        ["disk n2 200ms", "clock n2 50%", "hold messages n1->n2", "cut n1 <-> n2", "network all loss 1%"]
    {
        let feed = led_by_n5(&format!("{action}\nrun 100ms")).feed(0, 10);
        let row =
            feed.events.iter().find(|event| event.kind == KeyEventKind::Action).expect("the action's row");

        assert!(feed.headline.sentences.contains(&feed.headline.action), "{action}: {:?}", feed.headline);
        assert!(text_of(&row.sentence).starts_with(&text_of(&feed.headline.action)), "{action}");
    }
}

#[test]
fn an_action_that_the_title_answers_is_not_repeated() {
    for action in ["crash n2", "partition n1", "submit set x=1"] {
        let headline = led_by_n5(&format!("{action}\nrun 500ms")).feed(0, 0).headline;
        assert_eq!(headline.action, [], "{action}");
    }
}

#[test]
fn only_a_partition_cuts_servers_off() {
    let star =
        "cut n1 <-> n2\ncut n1 <-> n3\ncut n1 <-> n4\ncut n2 <-> n3\ncut n2 <-> n4\ncut n3 <-> n4\nrun 100ms";
    assert_eq!(
        headline(led_by_n5(star).as_mut()),
        "n5 is the leader of term 1. The links n1–n2, n1–n3, n1–n4 and 3 more were cut. n5 reaches 5 of 5 servers."
    );
}

#[test]
fn the_headline_names_the_key_event_that_its_title_is_about() {
    let subject_after = |script: &str| {
        let feed = led_by_n5(script).feed(0, 40);
        feed.events.iter().find(|event| Some(event.id) == feed.headline.key_event).map(|event| event.kind)
    };

    assert_eq!(subject_after("submit set x=1\nrun 500ms"), Some(KeyEventKind::Committed));
    assert_eq!(subject_after("crash n5\nrun 2s"), Some(KeyEventKind::Elected));
    assert_eq!(subject_after("submit set x=1\nrun 500ms\ncrash n1\nrun 500ms"), None);
}
