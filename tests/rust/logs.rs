//! Feeds simulator traces to the log analyser. It must find nothing in a correct run, and must name the right
//! invariant in a run that has a rule switched off.

use logs::display::Recording;
use logs::line::Kind;
use logs::rules::RuleId;
use logs::{File, Observed};
use playground::frame::Frame;
use playground::{Playback, Run, Scale};
use protocols::PROTOCOLS;
use scenario::{Scenario, parse};
use tests::{Case, cases, with_all_rules};

/// Returns what `consensus run --trace` prints.
fn trace(run: &mut dyn Run) -> String {
    run.ahead_to_script_end();
    run.lines(0, u32::MAX).join("\n")
}

fn observe(name: &str, text: &str) -> Observed {
    let files = [File { name: "run.trace", text }];
    Observed::read(&files, None).unwrap_or_else(|error| panic!("{name}: {error}"))
}

/// Returns the Raft scenarios in a folder, with all rules on. Those that wipe a disk are left out, because that
/// violates invariants even though every server follows the rules.
fn raft_scenarios(folder: &str) -> Vec<(String, Scenario)> {
    let read = |case: Case| {
        let scenario = with_all_rules(&parse(&case.text, &PROTOCOLS).ok()?);
        (scenario.protocol == "raft" && !case.text.contains("\nwipe ")).then_some((case.name, scenario))
    };
    cases(folder).into_iter().filter_map(read).collect()
}

#[test]
#[ignore = "slow"]
fn a_correct_run_shows_no_violation() {
    let folders = ["tests/data/behaviours/raft", "tests/data/counterexamples/raft", "www/lessons"];
    let mut tested = [false; logs::rules::RULES.len()];
    for (name, scenario) in folders.into_iter().flat_map(raft_scenarios) {
        let mut run = PROTOCOLS.open(scenario).unwrap_or_else(|error| panic!("{name}: {error}")).run;
        let observed = observe(&name, &trace(run.as_mut()));
        assert_eq!(observed.verdict.violations, [], "{name}");
        assert_eq!(observed.skipped, [], "{name}");
        for (rule, now) in tested.iter_mut().zip(&observed.verdict.tested) {
            *rule |= now.is_some();
        }
    }
    assert!(tested.iter().all(|tested| *tested), "every rule was checked: {tested:?}");
}

/// The first invariant that each counterexample's trace violates. The other counterexamples depend on facts that
/// a log doesn't show, such as disk contents and replies to clients.
const FIRST_VIOLATIONS: [(&str, RuleId); 25] = [
    ("a-confirmation-of-an-earlier-term-counts-what-is-gone", RuleId::CommitOnMajority),
    ("a-deposed-leader-overwrites-what-is-committed", RuleId::RefuseOldTerms),
    ("a-doubled-vote-elects-a-leader-without-a-majority", RuleId::Majority),
    ("a-forgotten-term-is-used-again", RuleId::VoteOnce),
    ("a-forgotten-vote-is-given-again", RuleId::VoteOnce),
    ("a-late-message-deletes-what-was-confirmed-since", RuleId::KeepWhatMatches),
    ("a-late-snapshot-takes-back-what-was-committed-since", RuleId::CommitNeverFalls),
    ("a-late-vote-counts-in-the-next-election", RuleId::Majority),
    ("a-leader-that-counts-itself-too-early-commits-on-one-disk-too-few", RuleId::LeaderCompleteness),
    ("a-leader-that-keeps-its-role-leads-beside-the-elected-one", RuleId::StepDown),
    ("a-leader-that-obeys-a-deposed-one-overwrites-its-own-log", RuleId::RefuseOldTerms),
    ("a-long-old-log-beats-a-short-new-one", RuleId::UpToDate),
    ("a-new-leader-that-knows-less-takes-a-commit-back", RuleId::CommitNeverFalls),
    ("a-refusal-is-taken-for-a-confirmation", RuleId::CommitOnMajority),
    ("a-stale-entry-beyond-the-message-is-applied", RuleId::CommitWhatWasChecked),
    ("a-vote-for-a-log-that-is-behind-elects-a-leader-without-the-committed-entry", RuleId::UpToDate),
    ("a-vote-in-a-term-that-is-over-elects-a-second-leader", RuleId::RefuseOldTerms),
    ("a-vote-that-is-dropped-on-stepping-down-is-given-again", RuleId::VoteOnce),
    ("an-election-in-the-same-term-takes-votes-back", RuleId::VoteOnce),
    ("an-entry-of-an-older-term-is-committed-and-overwritten", RuleId::CommitOwnTerm),
    ("an-old-tail-that-is-kept-stands-behind-newer-entries", RuleId::LogMatching),
    ("entries-behind-a-hole-slide-to-the-wrong-index", RuleId::FitsBefore),
    ("half-of-the-servers-commit-what-the-other-half-overwrites", RuleId::Majority),
    ("two-halves-elect-two-leaders", RuleId::Majority),
    ("two-votes-in-one-term-elect-two-leaders", RuleId::VoteOnce),
];

#[test]
fn a_run_without_a_rule_shows_the_expected_violation() {
    let cases = cases("tests/data/counterexamples/raft");
    for (name, rule) in FIRST_VIOLATIONS {
        let case = cases.iter().find(|case| case.name == name).unwrap_or_else(|| panic!("no {name}"));
        let observed = observe(name, &trace(case.open().run.as_mut()));
        let first = observed.verdict.violations.first().map(|violation| violation.rule);
        assert_eq!(first, Some(rule), "{name}: {}", observed.report());
    }
}

/// Describes each server in a frame. `with_logs` adds its last entry and its commit index.
fn describe_servers(frame: Frame, with_logs: bool) -> Vec<String> {
    let describe = |node: playground::frame::NodeFrame| {
        let last = node.cells.last().map_or((0, String::new()), |cell| (cell.index, cell.term.to_string()));
        let log = if with_logs { format!("{last:?}, committed {}", node.commit) } else { String::new() };
        format!("{} {} {} {log}", node.name, node.role, node.term)
    };
    frame.nodes.into_iter().map(describe).collect()
}

#[test]
#[ignore = "slow"]
fn a_parsed_trace_gives_the_same_frames_as_the_run() {
    let spec = PROTOCOLS.spec("raft").expect("it is there");
    let kinds: Vec<&str> = spec.kinds.iter().map(|kind| kind.name).collect();
    assert_eq!(kinds, Kind::ALL.map(|(name, _)| name), "the page draws them by their index");
    let mut compared = 0;
    for (name, scenario) in raft_scenarios("tests/data/behaviours/raft") {
        let mut run = PROTOCOLS.open(scenario).unwrap_or_else(|error| panic!("{name}: {error}")).run;
        let text = trace(run.as_mut());
        // A trace doesn't show who is a learner, or what remains on a disk that lost data.
        if ["members ", "do wipe", "disk write", "do sync"].iter().any(|words| text.contains(words)) {
            continue;
        }
        let with_logs = !text.contains("do restart") && !text.contains("snapshot");
        let observed = observe(&name, &text);
        let line_numbers: Vec<usize> = observed.lines.iter().map(|line| line.location.line).collect();
        let mut recording = Recording::new(observed, spec);
        for event in (1..=text.lines().count()).rev().step_by(5) {
            let position = line_numbers.partition_point(|line| *line <= event);
            recording.seek(u32::try_from(position).expect("it is short"));
            run.seek(u32::try_from(event).expect("it is short"));
            let (shown, was) =
                (describe_servers(recording.frame(), with_logs), describe_servers(run.frame(), with_logs));
            assert_eq!(shown, was, "{name}, event {event}");
            compared += 1;
        }
    }
    assert!(compared > 500, "{compared} moments");
}

#[test]
fn a_silent_leader_is_no_longer_drawn_as_leader_once_the_others_report_losing_it() {
    let spec = PROTOCOLS.spec("raft").expect("it is there");
    let lost = "08:00:01 ab01 became leader at term 2\n08:01:00 cd02 became candidate at term 3\n";
    for (then, role) in [
        ("08:01:01 ef03 became candidate at term 4", "Unknown"),
        ("08:01:01 cd02 became leader at term 3", "Silent"),
        // A partitioned leader stays in office, and its log shows that it's running.
        (
            "08:01:01 cd02 became leader at term 3\n08:01:02 lost TCP streaming connection with remote peer remote-peer-id=cd02 local-member-id=ab01",
            "Leader",
        ),
    ] {
        let observed = observe("all.log", &format!("{lost}{then}"));
        let end = observed.times.last().copied().unwrap_or(0);
        let mut recording = Recording::new(observed, spec);
        assert_eq!(recording.frame().nodes[0].role, "Leader");
        recording.seek(3);
        assert_eq!(recording.frame().nodes[0].role, role, "{then}");
        let lanes = recording.window(0, end + 1, 800, Scale::Time).window.lanes;
        let is_up = lanes.chunks(8).any(|lane| lane[0] == 0 && lane[2] > end && lane[5] == 0);
        assert_eq!(recording.frame().nodes[0].up, role != "Silent", "{then}");
        assert_eq!(is_up, role == "Leader", "{then}");
    }
}

#[test]
fn a_failed_link_is_drawn_until_a_line_shows_that_it_is_back() {
    let lost = "08:00:01 peer became inactive peer-id=cd02 local-member-id=ab01\n08:00:09 ";
    for (then, cuts) in [
        ("cd02 became follower at term 3", 1),
        ("newRaft cd02 [peers: [], term: 2, commit: 5, applied: 5, lastindex: 7, lastterm: 2]", 0),
        ("raft.node: cd02 elected leader ab01 at term 3", 0),
        ("raft.node: ab01 elected leader cd02 at term 3", 0),
    ] {
        let observed = observe("all.log", &format!("{lost}{then}"));
        let mut recording = Recording::new(observed, protocols::RAFT);
        recording.seek(2);
        assert_eq!(recording.frame().cuts.len(), cuts, "{then}");
    }
}
