//! End-to-end tests for `consensus rules`, `options` and `explore`.

use crate::consensus::run_on as run;

fn json(line: &str) -> serde_json::Value {
    serde_json::from_str(line).unwrap_or_else(|error| panic!("{error}: {line}"))
}

#[test]
fn rules_prints_every_json_field_for_each_rule() {
    let (code, out, err) = run(&["rules", "raft", "--json"], "");
    assert_eq!((code, err.as_str()), (0, ""));
    let rules = json(&out);
    let rules = rules.as_array().expect("a list");
    assert!(rules.len() > 30);
    for rule in rules {
        for key in ["name", "words", "source", "kind", "promise", "needs"] {
            assert!(rule[key].is_string(), "{key}: {rule}");
        }
        assert!(rule["shape"].is_array(), "{rule}");
        assert!(["safety", "liveness", "option"].contains(&rule["kind"].as_str().expect("a word")));
        assert_eq!(rule["protocol"], "raft");
    }
    let (_, all, _) = run(&["rules", "--json"], "");
    assert!(json(&all).as_array().expect("a list").len() > rules.len());
    let (code, words, _) = run(&["rules", "paxos"], "");
    assert!(code == 0 && words.contains("paxos majority (safety)"));
    assert!(words.contains("searched with: 5 servers; a late Accept"), "{words}");
}

#[test]
fn options_lists_values_and_defaults() {
    let (code, out, _) = run(&["options", "raft"], "");
    assert!(code == 0 && out.contains("raft option heartbeat-interval 100ms\n"), "{out}");
    assert!(out.contains("values: 1ms to 60s") && out.contains("values: on, off"), "{out}");
    let (_, out, _) = run(&["options", "--json", "zab"], "");
    for option in json(&out).as_array().expect("a list") {
        // Every listed default must be accepted in a scenario.
        let name = &option["name"];
        let default = &option["default"];
        let text = format!("consensus 1\nprotocol zab\noption {name} {default}\n").replace('"', "");
        let (code, _, err) = run(&["run", "-"], &text);
        assert_eq!((code, err.as_str()), (0, ""), "{text}");
    }
}

/// Checks that `verify` passes a counterexample without any remark. It may name further violated invariants.
fn assert_verifies(scenario: &str) {
    let (code, out, err) = run(&["verify", "-"], scenario);
    assert_eq!((code, out.lines().count(), &*err), (0, 1, ""), "{out}{scenario}");
    assert!(out == "ok    -\n" || out.starts_with("ok    - (also violated: "), "{out}");
}

#[test]
fn a_violation_exits_with_1_and_prints_a_scenario_that_verifies() {
    let (code, out, err) = run(&["explore", "raft", "--without", "more-than-half", "--seed", "2"], "");
    assert_eq!(code, 1, "{err}");
    assert!(out.starts_with("consensus 1\n") && out.contains("\nwithout more-than-half\n"), "{out}");
    assert!(err.contains("election-safety") && err.contains("seed 2"), "{err}");
    assert_verifies(&out);
}

#[test]
fn a_fractional_seed_is_a_usage_error_that_asks_for_a_whole_number() {
    let (code, _, err) = run(&["explore", "raft", "--seed", "0.5"], "");
    assert!(code == 2 && err.contains("must be a whole number"), "{err}");
}

/// These counterexamples advance the clock and hold messages, rather than delivering them one by one.
#[test]
fn counterexamples_on_fifo_channels_also_verify() {
    for rule in ["deliver-in-order", "report-what-is-logged", "leader-knows-most"] {
        let (code, out, err) = run(&["explore", "zab", "--without", rule], "");
        assert_eq!(code, 1, "{err}");
        assert!(out.contains("\nrun "), "{out}");
        assert_verifies(&out);
    }
}

#[test]
fn a_clean_search_exits_with_0_and_reports_what_it_tried() {
    let (code, out, err) = run(&["explore", "paxos", "--runs", "30"], "");
    assert_eq!((code, out.as_str()), (0, ""));
    assert!(err.contains("no violations found") && err.contains("30 runs from seed 1"), "{err}");
}

#[test]
fn the_json_result_does_not_depend_on_the_thread_count() {
    let last = |threads: &str| {
        let call = ["explore", "paxos", "--without", "majority", "--threads", threads, "--json"];
        let (code, out, _) = run(&call, "");
        assert_eq!(code, 1);
        json(out.lines().last().expect("at least one line"))
    };
    let alone = last("1");
    assert_eq!(alone["stand"], "found");
    assert_eq!(alone["found"]["promise"], "agreement");
    assert_eq!(alone, last("2"));
}

#[cfg(unix)]
#[test]
fn an_interrupted_search_reports_its_progress() {
    use rustix::process::{Pid, Signal, kill_process};
    use std::io::{BufRead as _, BufReader, read_to_string};
    use std::mem::DropGuard;
    use std::os::unix::process::ExitStatusExt as _;
    use std::process::Stdio;

    let mut command = crate::consensus::consensus(&["explore", "raft", "--runs", "100000000", "--json"]);
    command.stdout(Stdio::piped()).stderr(Stdio::piped());
    // If the test fails, the search would otherwise run for hours.
    let child = &mut *DropGuard::new(command.spawn().expect("the process starts"), |mut child| {
        let _ = child.kill();
        let _ = child.wait();
    });

    // The first line of output shows that the search has started.
    let mut lines = BufReader::new(child.stdout.take().expect("stdout is piped")).lines();
    assert!(lines.next().is_some());
    kill_process(Pid::from_child(child), Signal::INT).expect("the process is running");
    lines.for_each(drop);

    // The process must die from the signal, so that a shell loop around it stops too.
    assert_eq!(child.wait().expect("the process exits").signal(), Some(2));
    let err = read_to_string(child.stderr.take().expect("stderr is piped")).expect("the output is UTF-8");
    assert!(err.starts_with("stopped after ") && err.contains(" of 100000000, "), "{err}");
}

#[test]
fn a_file_supplies_the_settings_and_disabled_rules() {
    let file = "consensus 1\nprotocol raft\nservers 4\noption no-op off\nwithout more-than-half\n";
    let (code, out, err) = run(&["explore", "-", "--runs", "500"], file);
    assert_eq!(code, 1, "{err}");
    assert!(out.contains("without more-than-half"), "{out}");
}

#[test]
fn an_exhaustive_search_reports_its_state_count() {
    let (code, out, err) =
        run(&["explore", "raft", "--exhaustive", "--terms", "1", "--commands", "0", "--crashes", "0"], "");
    assert_eq!((code, out.as_str()), (0, ""), "{err}");
    assert!(err.contains("complete, 219 states") && err.contains("3 servers, terms up to 1"), "{err}");
    let (code, _, err) = run(&["explore", "raft", "--exhaustive", "--once", "--depth", "4"], "");
    assert_eq!(code, 0, "{err}");
    assert!(err.contains("longer schedules weren't tried"), "{err}");
}

#[test]
#[ignore = "slow"]
fn a_search_that_runs_out_of_memory_is_incomplete() {
    let line =
        "explore raft --exhaustive --servers 12 --no-symmetry --once --memory 1 --invariant election-safety";
    let (code, out, err) = run(&line.split(' ').collect::<Vec<_>>(), "");
    assert_eq!((code, out.as_str()), (3, ""), "{err}");
    assert!(
        err.starts_with("incomplete: the search reached its memory limit") && !err.contains("held"),
        "{err}"
    );
}

#[test]
fn an_exhaustive_search_prints_its_counterexample_as_text_or_json() {
    let call = ["explore", "raft", "--exhaustive", "--without", "up-to-date-log"];
    let (code, out, err) = run(&call, "");
    assert_eq!(code, 1, "{err}");
    assert!(out.contains("\nwithout up-to-date-log\n") && err.contains("leader-completeness"), "{out}{err}");
    assert_verifies(&out);
    let (code, lines, _) = run(&[&call[..], &["--json"]].concat(), "");
    assert_eq!(code, 1);
    let last = json(lines.lines().last().expect("at least one line"));
    assert_eq!((&last["stand"], &last["complete"]), (&"found".into(), &false.into()));
    assert_eq!(last["found"]["promise"], "leader-completeness");
}

#[test]
fn an_exhaustive_search_only_checks_the_requested_invariant() {
    let call =
        ["explore", "raft", "--exhaustive", "--without", "up-to-date-log", "--crashes", "0", "--depth", "8"];
    assert_eq!(run(&call, "").0, 1);
    let (code, out, err) = run(&[&call[..], &["--invariant", "election-safety"]].concat(), "");
    assert_eq!((code, out.as_str()), (0, ""), "{err}");
    assert!(err.starts_with("election-safety held: "), "{err}");
}

#[test]
fn invalid_usage_exits_with_2_and_names_the_problem() {
    let calls: [(&[&str], &str); 12] = [
        (&["explore"], "PROTOCOL"),
        (&["explore", "rafft"], "unknown protocol “rafft”; did you mean `raft`?"),
        (&["explore", "raft", "--without", "one-vote-per-trem"], "did you mean `one-vote-per-term`?"),
        (&["explore", "raft", "--runs", "many"], "many"),
        (&["explore", "raft", "--seed"], "a value is required for '--seed"),
        (&["explore", "raft", "--fast"], "--fast"),
        (&["explore", "raft", "--terms", "2"], "--exhaustive"),
        (&["explore", "raft", "--exhaustive", "--seed", "2"], "--seed"),
        (&["explore", "raft", "--exhaustive", "--ticks", "2"], "--once"),
        (&["explore", "raft", "--exhaustive", "--terms", "0"], "0 is not in 1..=250"),
        (&["explore", "zab", "--exhaustive"], "channels"),
        (&["rules", "chess"], "chess"),
    ];
    for (call, word) in calls {
        let (code, out, err) = run(call, "");
        assert_eq!((code, out.as_str()), (2, ""), "{call:?}");
        assert!(err.contains(word), "{call:?}: {err}");
    }
}
