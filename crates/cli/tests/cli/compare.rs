//! End-to-end tests for `consensus compare`.

use crate::consensus::run_on as run;

const TEXT: &str =
    "consensus 1\nprotocol raft\ncompare zab\n\nuntil leader within 5s\ncrash leader\nrun 1s\n";

#[test]
fn compare_prints_a_summary_faults_counters_and_terminology() {
    let (code, out, err) = run(&["compare", "-"], TEXT);
    assert_eq!((code, err.as_str()), (0, ""));
    assert!(out.starts_with("To replace the leader, Raft waits for an election timeout"), "{out}");
    for part in ["crash leader", "Raft: leader lost at", "ZAB: leader lost at", "Messages  ", "epoch"] {
        assert!(out.contains(part), "{part}: {out}");
    }
}

#[test]
fn verify_checks_a_story_against_each_protocol_it_names() {
    let (code, out, _) =
        run(&["verify", "-"], format!("{TEXT}expect zab(leader) and raft(leader.term > 1)\n"));
    assert_eq!((code, out.trim_end()), (0, "ok    -"));
    let (code, out, _) = run(&["verify", "-"], format!("{TEXT}expect raft(leader) and not zab(leader)\n"));
    assert_eq!(code, 1, "{out}");
    assert!(out.contains("-:8:8: side by side: raft(leader) and not zab(leader) does not hold"), "{out}");
    let (code, out, _) = run(&["verify", "-"], format!("{TEXT}expect zab(leader.last == 7)\n"));
    assert_eq!(code, 1, "{out}");
    assert!(out.contains("ZAB: leader.last == 7 does not hold: leader.last is 0"), "{out}");
}

#[test]
fn a_false_expectation_fails_the_comparison_but_still_prints_it() {
    for condition in ["zab(not leader)", "not leader"] {
        let (code, out, err) = run(&["compare", "-"], format!("{TEXT}expect {condition}\n"));
        assert!(code == 1 && err.starts_with("-:8:8: ") && out.contains("Messages"), "{code} {err}{out}");
    }
}

#[test]
fn a_violation_in_another_protocol_fails_the_comparison() {
    // With this timing, wiping a disk only loses the write in Raft.
    let text = "consensus 1\nprotocol zab\ncompare raft\nrun 2s\ncrash n1\nrun 2s\nsubmit c1 set x=1\nrun 1s\n\
                wipe n3\nrestart n3\nrestart n1\nrun 3s\n";
    let (code, _, err) = run(&["compare", "-"], text);

    assert!(code == 1 && err.starts_with("-: Raft, violated at"), "{code} {err}");
    assert_eq!(run(&["run", "-"], text).0, 0);
}

#[test]
fn json_output_contains_the_whole_comparison() {
    let (code, out, _) = run(&["compare", "-", "--json"], TEXT);
    let json: serde_json::Value = serde_json::from_str(&out).expect("it is JSON");
    assert_eq!(code, 0);
    assert_eq!(json["sides"][1]["key"], "zab");
    assert!(json["sides"][0]["gaps"][0]["again"].is_u64(), "{out}");
    for key in ["sentence", "faults", "counters", "words", "until"] {
        assert!(!json[key].is_null(), "{key}");
    }
}

#[test]
fn a_link_gives_the_same_comparison_as_its_file() {
    let (_, link, _) = run(&["link", "-"], TEXT);
    assert_eq!(run(&["compare", link.trim_end()], ""), run(&["compare", "-"], TEXT));
}

#[test]
fn invalid_usage_exits_with_2_and_an_explanation() {
    let alone = "consensus 1\nprotocol raft\nrun 1s\n";
    let calls: [(&[&str], &str); 4] = [
        (&["compare"], "FILE"),
        (&["compare", "-"], "no `compare` line"),
        (&["compare", "-", "--fast"], "--fast"),
        (&["compare", "nowhere"], "nowhere: no such file"),
    ];
    for (call, word) in calls {
        let (code, out, err) = run(call, alone);
        assert_eq!((code, out.as_str()), (2, ""), "{call:?}");
        assert!(err.contains(word), "{call:?}: {err}");
    }
}
