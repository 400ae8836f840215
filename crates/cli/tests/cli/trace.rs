//! `consensus trace`: its report and its exit codes.

use crate::consensus::{run, run_on};

const FOLDER: &str = "www/operator/logs/a-disk-forgets-a-vote";

#[test]
fn a_violation_is_the_headline_and_exits_with_1() {
    let files = ["server-1.log", "server-2.log", "server-3.log"].map(|name| format!("{FOLDER}/{name}"));
    let [one, two, three] = files.each_ref().map(String::as_str);
    let (code, out, err) = run(&["trace", one, two, three]);
    assert_eq!((code, err.as_str()), (1, ""));
    assert!(out.starts_with("Safety violation: "), "{out}");
    assert!(
        out.contains(&format!("Violation of “Terms never decrease”: {three}, line 13, at 12:00:12.009")),
        "{out}"
    );
}

#[test]
fn a_correct_log_exits_with_0_and_another_file_with_2() {
    let (code, out, _) = run(&["trace", &format!("{FOLDER}/server-1.log")]);
    assert_eq!(code, 0);
    assert!(out.contains("No safety violation was found"), "{out}");
    let (code, _, err) = run(&["trace", "README.md"]);
    assert_eq!(code, 2);
    assert!(err.contains("no Raft events were recognised"), "{err}");
}

#[test]
fn a_skipped_json_line_is_the_headline_and_exits_with_3() {
    let log = "{\"server\":\"n1\",\"currentTerm\":1,\"role\":\"Leader\"}\n{\"server\":\"n2\",\"at\":0.5}";
    let (code, out, _) = run_on(&["trace", "-"], log);
    assert!(code == 3 && out.starts_with("Safety unknown: -, line 2 was skipped"), "{out}");
    assert_eq!(run_on(&["trace", "--json", "-"], log).0, 3);
}

#[test]
fn the_diagnosis_can_be_printed_as_json() {
    let files = [1, 2, 3].map(|number| format!("www/operator/logs/quorum-lost/etcd-{number}.log"));
    let (code, out, err) = run(&["trace", "--json", &files[0], &files[1], &files[2]]);
    assert_eq!((code, err.as_str()), (0, ""));
    let json: serde_json::Value = serde_json::from_str(&out).expect("it is JSON");
    let fields = ["/program", "/leader", "/state/kind", "/cause/kind", "/cause/peers", "/nextStep/kind"];
    assert_eq!(
        serde_json::json!(fields.map(|field| json.pointer(field))),
        serde_json::json!(["etcd", null, "no-leader", "unreachable", ["etcd-1", "etcd-3"], "network"])
    );
}

#[test]
fn unchecked_invariants_are_only_listed_on_request() {
    let file = format!("{FOLDER}/server-1.log");
    let is_listed = |arguments: &[&str]| run(arguments).1.contains("Invariants not checked");
    assert_eq!([is_listed(&["trace", &file]), is_listed(&["trace", "--invariants", &file])], [false, true]);
}

#[test]
fn servers_may_be_numbered_from_0_and_a_file_may_begin_with_a_byte_order_mark() {
    let line = |server: &str| {
        format!("{{\"server\":\"{server}\",\"at\":1,\"currentTerm\":1,\"role\":\"Leader\"}}\n")
    };
    let (code, out, err) = run_on(&["trace", "-"], format!("\u{feff}{}{}", line("node0"), line("node1")));
    assert_eq!((code, err.as_str()), (1, ""));
    assert!(out.contains("node0 and node1 were both leader in term 1"), "{out}");
}

#[test]
fn a_server_name_cannot_control_the_terminal() {
    let log = "{\"server\":\"\\u001b[2Jred\",\"at\":1,\"currentTerm\":1}\n";
    let (_, out, err) = run_on(&["trace", "-"], log);
    assert!(!out.contains('\u{1b}') && !err.contains('\u{1b}'), "{out}{err}");
}
