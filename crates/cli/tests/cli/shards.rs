//! End-to-end tests for `consensus explore --shard` and `--merge`.

use crate::consensus::run_on;
use serde_json::Value;

const SAFE: &str = "consensus 1\nprotocol paxos\n";
const BROKEN: &str = "consensus 1\nprotocol paxos\nservers 4\nwithout majority\n";

/// Returns the output of one shard of a search, whose `source` is a protocol or the text of a scenario.
fn shard(source: &str, part: &str) -> String {
    let what = if source.contains('\n') { "-" } else { source };
    run_on(&["explore", what, "--runs", "20", "--shard", part], source).1
}

fn merge(shards: &[&str]) -> (i32, String, String) {
    run_on(&["explore", "--merge", "-"], shards.concat())
}

fn edited(shard: &str, edit: impl FnOnce(&mut Value)) -> String {
    let mut value = serde_json::from_str(shard).expect("a shard prints JSON");
    edit(&mut value);
    format!("{value}\n")
}

/// Returns a shard as earlier builds printed it, with only the name of its scenario file.
fn without_settings(shard: &str) -> String {
    edited(shard, |value| drop(value["search"].as_object_mut().and_then(|search| search.remove("settings"))))
}

#[test]
fn merged_shards_match_the_unsharded_search() {
    let parts = ["1/3", "2/3", "3/3"].map(|part| shard("paxos", part));
    let (code, _, whole) = run_on(&["explore", "paxos", "--runs", "20"], "");
    // The first shard has been retried.
    let (merged, _, summary) = merge(&[&parts.concat(), &parts[0]]);
    assert!(summary.contains("20 runs"), "{summary}");
    let (_, events) = summary.rsplit_once("schedules, ").expect("the events are counted");
    let (events, _) = events.split_once(" in ").expect("the events are counted");
    assert!((code, merged) == (0, 0) && whole.contains(events), "{whole}{summary}");

    // Windows PowerShell's `>` writes UTF-16.
    let utf16: Vec<u8> =
        format!("\u{feff}{}", parts.concat()).encode_utf16().flat_map(u16::to_le_bytes).collect();
    assert_eq!(run_on(&["explore", "--merge", "-"], utf16).0, 0);

    let (code, _, summary) = merge(&[&parts[0], &parts[1]]);
    assert_eq!((code, summary.as_str()), (2, "incomplete: 1 of 3 shards are missing: 3\n"));
}

#[test]
fn merging_needs_the_result_of_a_shard() {
    let inputs = [
        ("{\"stand\":\"searching\",\"runs\":5}\n", "no shard results in standard input"),
        ("{\"shard\":[0,0],\"runs\":0}\n", "-:1: this isn't output from"),
        ("{\"shard\":[1,1]}\n", "-:1: this isn't output from"),
    ];
    for (input, error) in inputs {
        let (code, out, err) = run_on(&["explore", "--merge", "-", "--json"], input);
        assert!(code == 2 && out.is_empty() && err.starts_with(error), "{input}: {code} {out}{err}");
    }
}

#[test]
fn a_search_is_identified_by_its_settings_and_not_by_its_file() {
    let first = shard(SAFE, "1/2");
    let reworded = shard(&format!("{SAFE}# a comment\nrun 1s\n"), "2/2");
    let renamed = edited(&reworded, |value| value["search"]["what"] = "copy.scenario".into());
    assert_eq!(merge(&[&first, &renamed]).0, 0);

    let (code, _, err) = merge(&[&first, &shard(&format!("{SAFE}servers 5\n"), "2/2")]);
    assert!(code == 2 && err.starts_with("-:2: this shard belongs to a different search than -:1"), "{err}");
}

#[test]
fn shards_that_may_not_belong_together_are_refused() {
    let [first, second] = ["1/2", "2/2"].map(|part| shard(SAFE, part));
    let (code, _, err) = merge(&[&without_settings(&first), &without_settings(&second)]);
    assert!(code == 2 && err.contains("doesn't record the settings"), "{err}");
    assert_eq!(merge(&[&without_settings(&shard(SAFE, "1/1"))]).0, 0, "a single shard is a whole search");

    let conflicting = edited(&second, |value| value["events"] = 1.into());
    let (code, _, err) = merge(&[&first, &second, &conflicting]);
    assert_eq!((code, err.as_str()), (2, "-:3: shard 2 has a different result at -:2\n"));
}

#[test]
fn a_counterexample_is_never_lost() {
    let found = shard(BROKEN, "1/1");
    let (code, counterexample, _) = merge(&[&found]);
    assert!(code == 1 && counterexample.starts_with("consensus 1\n"), "{counterexample}");

    let after_edit = shard(SAFE, "1/1");
    for (one, other) in [
        (&found, &after_edit),
        (&without_settings(&found), &without_settings(&after_edit)),
        (&found, &edited(&found, |value| value["found"] = Value::Null)),
        (&found, &format!("{}\n", &after_edit[..40])),
    ] {
        for order in [[one, other], [other, one]] {
            let (code, out, err) = merge(&order.map(String::as_str));
            assert!(code == 1 && out == counterexample && err.starts_with("-:"), "{order:?}: {code} {err}");
        }
    }
}
