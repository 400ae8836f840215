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
fn an_action_that_ends_by_itself_is_told_in_the_past_tense() {
    for (action, wanted) in [
        (
            "fire n5 heartbeat\nduplicate AppendEntries n5->n1",
            "The AppendEntries from n5 to n1 was duplicated.",
        ),
        (
            "fire n5 heartbeat\ndelay AppendEntries n5->n1 by 60ms",
            "The AppendEntries from n5 to n1 was delayed by 60ms.",
        ),
        ("hold messages * for 50ms", "Messages were held back."),
        ("clock n1 ahead 50ms", "n1's clock was set ahead by 50ms."),
        ("transfer n5 n2", "n5 was asked to hand over to n2."),
        ("cut c1 <-> n5\nsubmit c1 -> n5 set x=1\nrun 2s\nrestore c1 <-> n5\nretry c1", "c1 asked again."),
        ("hold timers n1\nrun 10ms\nrelease timers n1", "n1's timers were released."),
    ] {
        let headline = led_by_n5(&format!("switch auto-retry off\n{action}\nrun 3s")).feed(0, 0).headline;
        assert_eq!(text_of(&headline.action), wanted);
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

#[test]
fn a_membership_change_is_only_asked_for_until_it_is_committed() {
    let removed = "hold timers n2\nremove n2\nrun 500ms\n";
    for (before, change, result) in [
        ("hold timers n2\n", "remove n2", "n2 has been removed."),
        (removed, "add n2", "n2 is now a voter."),
        (removed, "add n2 as learner", "n2 is now a learner."),
        ("hold timers n1\nhold timers n2\n", "reconfigure n3 n4 n5", "The voters are now n3, n4 and n5."),
    ] {
        let asked = headline(led_by_n5(&format!("{before}{change}")).as_mut());
        assert!(asked.contains("n5 was asked to") && !asked.contains(result), "{asked}");

        let done = headline(led_by_n5(&format!("{before}{change}\nrun 1500ms")).as_mut());
        assert!(done.contains(result) && !done.contains("was asked"), "{done}");
    }
}

#[test]
fn an_added_server_is_only_a_voter_once_it_has_caught_up() {
    let waiting = "crash n2\nremove n2\nrun 500ms\nadd n2\nrun 100ms";
    let text = headline(led_by_n5(waiting).as_mut());
    assert!(text.contains("n5 was asked to add n2."), "{text}");

    let text = headline(led_by_n5(&format!("{waiting}\nrestart n2\nrun 1s")).as_mut());
    assert!(text.contains("n2 is now a voter."), "{text}");
}

#[test]
fn a_crash_just_after_a_heal_is_told_along_with_what_the_heal_led_to() {
    let script = "run 1500ms\nsubmit c1 -> n5 set x=1\nrun 500ms\npartition n4 n5 c1 | n1 n2 n3 c2\nrun 100ms\n\
                  submit c1 -> n5 set x=2\nrun 2s\nsubmit c2 -> leader set x=3\nrun 1500ms\nheal\nrun 5ms\n\
                  crash leader\nrun 3s";
    let text = headline(played("raft\nservers 5\nclients 2\nseed 16\nauto-retry off", script).as_mut());
    assert!(
        text.starts_with("x=3 survived.") && text.ends_with("n3 is down. n2 now leads term 4."),
        "{text}"
    );
}
