//! Tests what happens to a server that restarts with an empty disk.

use crate::feed::{assert_title, headline, played};
use playground::{HeadlineKind, KeyEventKind};

const WRITTEN: &str =
    "fire n1 election\nuntil n1.role == Leader within 1s\nsubmit c1 -> n1 set x=1\nrun 500ms";
const WIPED: &str = "wipe n3\nrestart n3\nrun 1s";

#[test]
fn a_raft_leader_refills_a_wiped_follower_with_entries_or_a_snapshot() {
    for backtracking in ["decrement", "length-hint", "conflict-term", "etcd"] {
        for compaction in ["", "snapshot n1", "snapshot n1\nsubmit c1 -> n1 set y=2\nrun 500ms"] {
            for in_flight in ["", "option max-inflight-msgs 2"] {
                let settings = format!("raft\noption backtracking {backtracking}\n{in_flight}");
                let refilled = "expect n3.kv[x] == 1 and n3.last == n1.last and n1.term == 1";
                let mut run = played(&settings, &format!("{WRITTEN}\n{compaction}\n{WIPED}\n{refilled}"));
                assert!(run.violations().is_empty(), "{settings}\n{compaction}");

                let feed = run.feed(0, 1);
                assert_eq!(feed.events[0].kind, KeyEventKind::CaughtUp, "{settings}\n{compaction}");
                assert_title(&feed.headline, HeadlineKind::Steady, &["n3"]);
            }
        }
    }
}

#[test]
fn the_headline_says_why_a_wiped_follower_stays_empty() {
    let settings = "raft\nwithout send-lost-entries-again";
    let script = format!("{WRITTEN}\n{WIPED}\nexpect n3.last == 0");
    assert_eq!(
        headline(played(settings, &script).as_mut()),
        "n3 isn't catching up. n1 didn't resend the entries that n3 lost, because the rule for that is switched off. \
         n3 restarted."
    );
    let replaced = format!("{script}\nfire n2 election\nrun 1s\nexpect n3.kv[x] == 1");
    assert!(!headline(played(settings, &replaced).as_mut()).contains("resend"));
}

#[test]
fn a_zab_server_checks_a_request_that_was_sent_before_it_was_wiped() {
    let script = "until leader == n3 and n1.phase == broadcast and n2.phase == broadcast within 2s
        submit c1 -> n3 set x=1
        until c1.last == ok within 1s
        hold messages c1->n3
        submit c1 -> n3 get x
        wipe n1\nwipe n2\nwipe n3\nrestart n1\nrestart n2\nrestart n3
        until leader == n3 and n1.phase == broadcast within 2s
        release messages c1->n3
        run 3s
        expect c1.last != ok and holds(session-consistency)";
    played("zab\nclient-timeout 2s", script);
}
