//! Checks what the headline says about a write's copies, before and after a violation.

use super::{headline, played};
use playground::HeadlineKind;

const WRITTEN: &str = "run 1500ms\nsubmit c1 -> n1 set x=1\nrun 1s";

fn after_write(settings: &str, script: &str) -> String {
    headline(played(settings, &format!("{WRITTEN}\n{script}")).as_mut())
}

#[test]
fn a_violation_says_what_happened_and_then_where_the_write_is_now() {
    let erased = "run 1500ms\ncrash n3\nfire n1 election\nrun 1s\nsubmit c1 -> n1 set x=1\nrun 1s\nwipe n1";
    for (next, start) in [
        ("", "n1 lost x=1, which was committed. x=1 is now on only 1 of 3"),
        (
            "restart n1\nrestart n3\nrun 3s",
            "x=1 survived, but was on too few disks for a while. x=1 is back on 3 of 3",
        ),
    ] {
        let mut run = played("raft", &format!("{erased}\n{next}"));
        let said = headline(run.as_mut());

        assert_eq!(run.feed(0, 0).headline.kind, HeadlineKind::Violation);
        let wanted = format!("{start} disks. Raft assumes that disks survive, but n1's was erased.");
        assert!(said.starts_with(&wanted), "{said}");
    }
}

#[test]
fn the_headline_covers_every_disk_that_has_failed() {
    for (last, fates) in [
        ("wipe n3", "n1's, n2's, n3's and n4's were erased"),
        ("crash n3\ndamage n3 entry 1", "n1's, n2's and n4's were erased and n3's was damaged"),
    ] {
        let said = after_write("raft\nservers 5", &format!("wipe n2\nwipe n1\nwipe n4\n{last}"));
        assert!(said.contains(&format!("Raft assumes that disks survive, but {fates}.")), "{said}");
    }

    let said = after_write("raft\nservers 5", "wipe n2\nwipe n1\nwipe n4\nwipe n3");
    assert!(said.starts_with("x=1 was committed, but is now on only 1 of 5 disks. Raft"), "{said}");
}

#[test]
fn a_write_survives_once_its_damaged_copy_is_repaired() {
    let damaged = "run 1500ms\ncrash n3\nfire n1 election\nrun 1s\nsubmit c1 -> n1 set x=1\nrun 1s\ncrash n2\n\
                   damage n2 entry 3\nrestart n2";
    assert!(headline(played("raft", damaged).as_mut()).starts_with("Damage to n2's log left x=1"));

    let said = headline(played("raft", &format!("{damaged}\nrestart n3\nrun 3s")).as_mut());
    assert!(said.starts_with("x=1 survived"), "{said}");
}

#[test]
fn a_write_that_is_on_no_disk_is_lost() {
    let said = after_write("raft", "wipe n1\nwipe n2\nwipe n3");
    assert!(said.starts_with("x=1 is lost. Raft assumes that disks survive"), "{said}");

    let said = after_write("paxos", "wipe n1\nwipe n2\nwipe n3");
    assert!(said.contains("x=1 isn't on any disk.") && !said.contains("chosen"), "{said}");
}

#[test]
fn only_the_members_disks_count() {
    let said = after_write("raft\nservers 5\nmembers n1 n2 n3", "crash n1\ncrash n2\nrun 1s");
    assert!(said.contains("x=1 is safe on 3 of 3 voters' disks."), "{said}");
}

#[test]
fn a_write_stays_on_the_disk_while_a_snapshot_is_being_saved() {
    for protocol in ["raft", "multi-paxos", "zab"] {
        let said = after_write(&format!("{protocol}\nservers 1"), "disk n1 hangs\nsnapshot n1\npause n1");
        assert!(said.contains("x=1 is safe on 1 of 1 disks."), "{protocol}: {said}");
    }
}

#[test]
fn a_snapshot_that_is_still_being_installed_is_not_a_copy() {
    let script = "run 1500ms\ncrash n3\nrun 1s\nsubmit c1 -> leader set x=1\nrun 1s\nsnapshot n1\nsnapshot n2\n\
                  disk n3 hangs\nrestart n3\nuntil n3.snapshot > 0 within 2s\ncrash n1\ncrash n2";
    let said = headline(played("raft\noption pre-vote on", script).as_mut());
    assert!(said.contains("x=1 is safe on 2 of 3 disks."), "{said}");
}

#[test]
fn a_write_that_was_committed_twice_is_on_every_disk_that_has_either_entry() {
    // n1 can't commit x=1, and n2 appends c1's retry before it has committed the first attempt.
    let script = "run 1500ms\nfire n1 election\nrun 500ms\nhold messages n2->n1\nhold messages n3->n1\n\
                  submit c1 -> n1 set x=1\nrun 100ms\npause n1\nhold messages AppendEntriesReply\nfire n2 election\n\
                  run 3s\nrelease messages *\nrun 200ms\npause n2";
    let mut run = played("raft", script);
    let frame = run.frame();
    let entries = frame.nodes.iter().map(|node| node.cells.iter().filter(|cell| cell.chip == "x=1").count());
    assert_eq!(entries.collect::<Vec<_>>(), [1, 2, 2]);

    let said = headline(run.as_mut());
    assert!(said.contains("x=1 is safe on 3 of 3 disks."), "{said}");
}

#[test]
fn a_crashed_server_only_has_the_entries_that_reached_its_disk() {
    for (disk, holders) in [("sync", 2), ("hangs", 1)] {
        let script = format!(
            "run 1500ms\nfire n1 election\nrun 500ms\nhold messages n1->n2\nhold timers n2\nhold messages n3->n1\n\
             disk n3 {disk}\nsubmit c1 -> n1 set x=1\nrun 100ms\ncrash n3"
        );
        let said = headline(played("raft", &script).as_mut());
        assert!(said.contains(&format!("x=1 is on {holders} of 3 servers.")), "{said}");
    }
}
