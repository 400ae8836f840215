//! The events of a recording's sequence diagram. The page writes a note when a running server changes its role.

use crate::analyse;
use logs::display::Recording;
use playground::Playback;
use protocol::{Family, KindInfo, ProtocolSpec};

fn record(logs: &[&str]) -> Recording {
    const KIND: KindInfo = KindInfo { name: "RequestVote", family: Family::Solicit, reply: false };
    static SPEC: ProtocolSpec = ProtocolSpec { kinds: &[KIND], ..ProtocolSpec::BLANK };
    Recording::new(analyse(logs), &SPEC)
}

/// Returns the first server's successive states and kinds of role, and the arrivals of messages.
fn history(logs: &[&str]) -> Vec<String> {
    let mut history = Vec::new();
    for event in record(logs).diagram_events(u32::MAX, 100, "").events {
        history.extend(event.delivered.iter().map(|_| "arrival".to_owned()));
        let own = event.servers.iter().filter(|server| server.name == "n1");
        history.extend(own.map(|server| format!("{} {}", server.state, server.kind)));
    }
    history.dedup();
    history
}

const ELECTED: &str = "08:00:00 a1 became leader at term 2\n";
const SUCCESSOR: &str = "08:01:00 a2 became candidate at term 3\n\
                         08:01:00 a2 [logterm: 2, index: 7] sent MsgVote request to a1 at term 3\n\
                         08:01:01 a2 became leader at term 3";
const DEPOSED: &str = "08:01:00 a1 [term: 2] received a MsgVote message with higher term from a2 [term: 3]\n\
                       08:01:00 a1 became follower at term 3\n\
                       08:01:00 a1 [logterm: 2, index: 7, vote: 0] cast MsgVote for a2 [logterm: 2, index: 7] at term 3";

#[test]
fn a_leader_steps_down_after_the_request_that_deposes_it_even_within_one_timestamp() {
    assert_eq!(history(&[&[ELECTED, DEPOSED].concat(), SUCCESSOR]), ["up leading", "arrival", "up idle"]);
}

#[test]
fn only_a_message_that_both_ends_logged_counts_as_an_arrow() {
    for (log, expected) in [(ELECTED, "\"arrows\":0"), (DEPOSED, "\"arrows\":1")] {
        assert!(record(&[log, SUCCESSOR]).summary().is_ok_and(|json| json.contains(expected)));
    }
}

#[test]
fn a_leader_that_wakes_does_not_gain_its_role_again() {
    let wakes = "08:02:00 a1 stepped down to follower since quorum is not active\n08:02:00 a1 became follower at term 2";
    let expected = ["up leading", "unknown leading", "up idle"];
    assert_eq!(history(&[&[ELECTED, wakes].concat(), SUCCESSOR]), expected);
}

#[test]
fn a_leader_that_was_killed_does_not_step_down_when_it_starts() {
    let starts = "08:02:00 a1 became follower at term 2\n\
                  08:02:00 newRaft a1 [peers: [], term: 2, commit: 7, applied: 0, lastindex: 7, lastterm: 2]";
    assert_eq!(history(&[&[ELECTED, starts].concat()]), ["up leading", "unknown idle", "up idle"]);
}

#[test]
fn vault_starting_sealed_is_not_shown_as_a_shutdown() {
    assert_eq!(
        history(&["08:00:00 ==> Vault server started!\n08:00:09 [INFO]  core: vault is unsealed"]),
        ["up idle"]
    );
}
