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
    for (next, now) in
        [("", "is now on only 1 of 3"), ("restart n1\nrestart n3\nrun 3s", "survived and is back on 3 of 3")]
    {
        let mut run = played("raft", &format!("{erased}\n{next}"));
        let said = headline(run.as_mut());

        assert_eq!(run.feed(0, 0).headline.kind, HeadlineKind::Violation);
        let wanted = format!(
            "n1 lost x=1, which was committed. x=1 {now} disks. Raft assumes that disks survive, but n1's was \
             erased."
        );
        assert!(said.starts_with(&wanted), "{said}");
    }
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
    assert!(said.contains("x=1 is safe on 3 of 3 disks."), "{said}");
}
