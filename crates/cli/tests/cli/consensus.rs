//! End-to-end tests of the CLI's output and exit codes.

use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use test_files::list_files;

const FIXTURE: &str = "tests/data/narration/22-actions.scenario";

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// Returns the CLI's command, without the environment variables that would change its output.
pub(crate) fn consensus(arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_consensus"));
    command.args(arguments).current_dir(root());
    for variable in ["CLICOLOR_FORCE", "COLUMNS", "GITHUB_ACTIONS", "RUST_BACKTRACE"] {
        command.env_remove(variable);
    }
    command
}

/// Returns the exit code, standard output and standard error.
pub(crate) fn captured(output: &Output) -> (i32, String, String) {
    let text = |bytes: &[u8]| String::from_utf8(bytes.to_vec()).expect("the output is UTF-8");
    (output.status.code().expect("the process wasn't killed"), text(&output.stdout), text(&output.stderr))
}

pub(crate) fn run(arguments: &[&str]) -> (i32, String, String) {
    captured(&consensus(arguments).stdin(Stdio::null()).output().expect("the process starts"))
}

pub(crate) fn run_on(arguments: &[&str], input: impl AsRef<[u8]>) -> (i32, String, String) {
    let mut command = consensus(arguments);
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().expect("the process starts");
    let mut stdin = child.stdin.take().expect("stdin is piped");
    // The process may exit before it has read all of its input.
    let _ = stdin.write_all(input.as_ref());
    drop(stdin);
    captured(&child.wait_with_output().expect("the process exits"))
}

/// Returns the scenario files under a folder, relative to the repository's root.
fn scenarios(folder: &str) -> Vec<String> {
    let relative =
        |path: PathBuf| path.strip_prefix(root()).expect("it is in the repository").display().to_string();
    let paths: Vec<String> = list_files(root().join(folder), "scenario").into_iter().map(relative).collect();
    assert!(!paths.is_empty(), "{folder} contains no scenarios");
    paths
}

#[test]
fn verify_prints_ok_for_every_passing_scenario() {
    let mut files = scenarios("tests/data/behaviours");
    files.extend(scenarios("tests/data/counterexamples"));

    // Windows limits a command line to 32,767 characters.
    for files in files.chunks(100) {
        let arguments: Vec<&str> = ["verify"].into_iter().chain(files.iter().map(String::as_str)).collect();
        let (code, out, err) = run(&arguments);
        assert_eq!((code, err.as_str()), (0, ""), "{out}");
        assert_eq!(out.lines().filter(|line| line.starts_with("ok ")).count(), files.len());
    }
}

#[test]
fn a_scenario_may_have_any_line_endings() {
    let text = "consensus 1\nprotocol raft\ncaption \"n2 waits.\"\nrun 1s\nexpect n1.term == 7\n";
    let expected = run_on(&["verify", "-"], text);
    assert!(expected.0 == 1 && expected.1.contains("-:3:1: hint"), "{expected:?}");
    for ending in ["\r\n", "\r"] {
        assert_eq!(run_on(&["verify", "-"], text.replace('\n', ending)), expected, "{ending:?}");
    }
}

#[test]
fn verify_reports_the_actual_value_on_failure() {
    let text = "consensus 1\nprotocol raft\nuntil leader within 2s\nexpect leader.term == 7\n";
    let (code, out, err) = run_on(&["verify", "-"], text);
    assert_eq!((code, err.as_str()), (1, ""));
    assert!(out.starts_with("FAIL  -\n"), "{out}");
    assert!(out.contains("leader.term == 7 does not hold: leader.term is 1"), "{out}");
}

#[test]
fn verify_fails_on_an_unexpected_violation() {
    let file = "tests/data/counterexamples/raft/two-halves-elect-two-leaders.scenario";
    let text = std::fs::read_to_string(root().join(file)).expect("the path exists");
    let silent: String =
        text.lines().filter(|line| !line.starts_with("expect")).map(|line| format!("{line}\n")).collect();
    let (code, out, _) = run_on(&["verify", "-"], &silent);
    assert_eq!(code, 1);
    assert!(out.contains("violated at event 7: election-safety"), "{out}");
}

#[test]
fn verify_fails_if_an_expected_violation_does_not_happen() {
    let (code, out, _) =
        run_on(&["verify", "-"], "consensus 1\nprotocol raft\nrun 1s\nexpect violation election-safety\n");
    assert_eq!(code, 1);
    assert!(out.contains("election-safety is not violated"), "{out}");
}

#[test]
fn a_failed_expectation_reports_its_file_line_and_column() {
    let text = "consensus 1\nprotocol raft\n\nrun 1ms\n  expect leader\n";
    for command in ["verify", "run"] {
        let (code, out, _) = run_on(&[command, "-"], text);
        assert_eq!(code, 1);
        assert!(out.contains("\n-:5:10: leader does not hold"), "{out}");
    }
    // For a link, the position refers to its text form.
    let (_, link, _) = run_on(&["link", "-"], text);
    let (_, plain, _) = run(&["text", link.trim_end()]);
    let line =
        1 + plain.lines().position(|line| line == "expect leader").expect("the expectation is printed");
    let (_, out, _) = run(&["run", link.trim_end()]);
    assert!(out.contains(&format!(":{line}:8: leader does not hold")), "{out}");
}

#[test]
fn one_failing_file_fails_the_whole_command() {
    let good = scenarios("tests/data/behaviours").remove(0);
    let (code, out, _) = run_on(&["verify", &good, "-"], "consensus 1\nprotocol raft\nexpect leaders == 1\n");
    assert_eq!(code, 1);
    assert!(out.starts_with(&format!("ok    {good}\nFAIL  -\n")), "{out}");
}

#[test]
fn traces_match_the_golden_files() {
    let trace_path =
        |file: &str| root().join(file.replace("behaviours", "expected/traces")).with_extension("trace");
    let mut files = scenarios("tests/data/behaviours");
    files.retain(|file| trace_path(file).exists());
    assert!(!files.is_empty());
    for file in files {
        let record = std::fs::read_to_string(trace_path(&file)).expect("the path exists");
        let (events, outcome) = record.split_once("\n\n").expect("a blank line between events and outcome");
        let (code, out, err) = run(&["run", &file, "--trace"]);
        assert_eq!((code, err.as_str()), (0, ""), "{file}");
        let printed: Vec<&str> = out.lines().map(str::trim_end).collect();
        let recorded: Vec<&str> = events.lines().collect();
        assert_eq!(&printed[..recorded.len()], &recorded[..], "{file}");
        let fingerprint = outcome.lines().last().expect("the fingerprint");
        assert!(out.trim_end().ends_with(fingerprint), "{file}: {fingerprint}");
    }
}

#[test]
fn a_link_runs_like_its_file() {
    let (code, link, err) = run(&["link", FIXTURE]);
    assert_eq!((code, err.as_str()), (0, ""));
    let link = link.trim_end();
    assert!(link.starts_with('#') && link.ends_with(|c: char| c.is_ascii_alphanumeric()), "{link}");
    // Refused actions are reported with the file name or the link, so ignore that prefix.
    let same = |(code, out, err): (i32, String, String)| {
        let lines = out.lines().map(|line| line.rsplit_once(" (at ").map_or(line, |(_, at)| at));
        (code, lines.collect::<Vec<_>>().join("\n"), err)
    };
    let file = same(run(&["run", FIXTURE]));
    assert_eq!(same(run(&["run", link])), file, "with its #");
    assert_eq!(same(run(&["run", &link[1..]])), file, "without");
    assert_eq!(same(run(&["run", &format!("https://example.org/play/?a=b{link}")])), file, "as an address");
    let (code, text, _) = run(&["text", link]);
    assert_eq!(code, 0);
    assert_eq!(same(run_on(&["run", "-"], &text)), file, "as its text");
    assert_eq!(run_on(&["link", "-"], &text).1.trim_end(), link);
}

#[test]
fn input_errors_include_their_location() {
    let (code, out, err) = run_on(&["run", "-"], "consensus 1\nprotocol raft\ncrash n7\n");
    assert_eq!((code, out.as_str()), (2, ""));
    assert_eq!(err, "-:3:7: there is no n7: this cluster has 3 servers; expected n1 to n3\n");
    let (code, _, err) = run(&["verify", "no-such-file.scenario"]);
    assert_eq!(code, 2);
    assert!(err.starts_with("no-such-file.scenario: "), "{err}");
    let (code, _, err) = run(&["verify", "tests"]);
    assert_eq!(code, 2);
    assert!(err.starts_with("tests: "), "{err}");
}

#[test]
fn help_is_printed_and_invalid_usage_is_rejected() {
    for arguments in [&["--help"][..], &["help"], &["-h"]] {
        let (code, out, _) = run(arguments);
        assert!(code == 0 && out.contains("  explore "), "{out}");
    }
    let (code, out, _) = run(&["help", "run"]);
    assert!(code == 0 && out.contains("--history") && out.contains("Examples:"), "{out}");
    assert!(run(&["--version"]).1.starts_with("consensus 0."));
    for arguments in
        [&[][..], &["fly"], &["run"], &["verify"], &["run", FIXTURE, "--fly"], &["link", "a", "b"]]
    {
        let (code, out, err) = run(arguments);
        assert_eq!((code, out.as_str()), (2, ""), "{arguments:?}");
        assert!(err.contains("Usage: consensus"), "{arguments:?}: {err}");
    }
    let (_, _, err) = run(&["verfiy\u{1b}[2J"]);
    assert!(err.contains("'verify'") && !err.contains('\u{1b}'), "{err}");
}

#[test]
fn attack_points_to_the_npm_package() {
    let (code, _, err) = run(&["attack", "raft.js"]);
    assert!(code == 2 && err.contains("run: consensus-playground attack"), "{err}");
}

#[test]
fn every_example_in_the_help_parses() {
    let (_, help, _) = run(&["help"]);
    let commands =
        help.split("Commands:\n").nth(1).and_then(|rest| rest.split("\n\n").next()).expect("a list");
    let unwrapped = commands.lines().filter(|line| !line.starts_with("   "));
    let names = unwrapped.filter_map(|line| line.split_whitespace().next());
    let mut tried = 0;
    for name in names.filter(|name| *name != "help") {
        let (_, help, _) = run(&["help", name]);
        let (_, examples) =
            help.split_once("Examples:\n").unwrap_or_else(|| panic!("{name} has no examples"));
        for call in
            examples.split(['\n', '|', '(', ')']).filter_map(|part| part.trim().strip_prefix("consensus "))
        {
            // Command Prompt has no single quotes or comments, and PowerShell has no `<`.
            assert!(!call.contains(['\'', '<']) && !call.contains(" #"), "{call} needs a POSIX shell");

            // Stop at a redirection. With --help, the earlier arguments are parsed but nothing runs.
            let words = call.split_whitespace().take_while(|word| *word != ">");
            let words: Vec<&str> = words.map(|word| word.trim_matches('"')).chain(["--help"]).collect();
            let (code, _, err) = run(&words);
            assert_eq!((code, err.as_str()), (0, ""), "{call}");
            tried += 1;
        }
    }
    assert!(tried > 15, "{tried}");
}

#[test]
fn completions_include_flags_and_protocol_names() {
    let (code, out, _) = run(&["completions", "bash"]);
    assert!(code == 0 && out.contains("--exhaustive") && out.contains("multi-paxos"), "{out}");
}

#[test]
fn a_truncated_or_edited_link_is_rejected() {
    let (_, link, _) = run(&["link", FIXTURE]);
    let link = link.trim_end();
    let edited = link.replacen(|c: char| c.is_ascii_digit(), "_", 4);
    let long = "A".repeat(30_000); // Windows limits a command line to 32,767 characters
    for bad in
        [&link[..link.len() / 2], &link[..link.len() - 1], &edited, "#", "#zz", &long, "#<script>", "#text=%"]
    {
        let (code, out, err) = run(&["run", bad]);
        assert_eq!((code, out.as_str()), (2, ""), "{bad}");
        assert!(err.contains("this link") || err.contains("line 1"), "{bad}: {err}");
        assert!(!err.contains("panicked") && !err.contains("<script"), "{err}");
    }
}

#[test]
fn invalid_utf8_is_rejected() {
    for command in ["run", "verify"] {
        let (code, out, err) = run_on(&[command, "-"], b"consensus 1\nprotocol raft\ncaption \"caf\xe9\"\n");
        let expected = "standard input:3:13: invalid UTF-8; save the file as UTF-8\n";
        assert_eq!((code, out.as_str(), err.as_str()), (2, "", expected));
    }
}

#[test]
fn all_unicode_encodings_give_the_same_result() {
    let text = "consensus 1\r\nprotocol raft\r\ncaption “é”\r\nuntil leader within 2s\r\n";
    let words = || format!("\u{feff}{text}").encode_utf16().collect::<Vec<_>>();
    let utf16 = [
        words().into_iter().flat_map(u16::to_le_bytes).collect(),
        words().into_iter().flat_map(u16::to_be_bytes).collect(),
    ];
    let plain = run_on(&["run", "-"], text);
    assert_eq!((plain.0, plain.2.as_str()), (0, ""));
    for bytes in [format!("\u{feff}{text}").into_bytes()].into_iter().chain(utf16) {
        assert_eq!(run_on(&["run", "-"], &bytes), plain);
    }
    let (code, _, err) = run_on(&["run", "-"], b"\xff\xfec\0o\0\0\xd8");
    assert_eq!((code, err.contains("standard input:1:3: invalid UTF-8")), (2, true), "{err}");
}

#[test]
fn a_truncated_gzip_file_is_not_run() {
    // A gzip header, and an uncompressed block that promises 255 bytes.
    let bytes = b"\x1f\x8b\x08\0\0\0\0\0\0\x03\x01\xff\0\0\xffconsensus 1\nprotocol raft\n";
    let (code, _, err) = run_on(&["run", "-"], bytes);
    assert!(code == 2 && err.contains("the compressed file is truncated"), "{err}");
}

#[test]
fn verify_reports_every_error_in_every_file() {
    let folder = std::env::temp_dir().join(format!("consensus-verify-{}", std::process::id()));
    std::fs::create_dir_all(&folder).expect("the folder can be created");
    let texts = [
        "crash n7\nfoo\n",
        "until leader within 2s\nexpect leaders == 2\n",
        "expect leader != N2\n",
        "stop\n",
    ];
    let files: Vec<String> = ["a", "b", "c", "d"].map(|name| folder.join(name).display().to_string()).into();
    for (file, text) in files.iter().zip(texts) {
        std::fs::write(file, format!("consensus 1\nprotocol raft\n{text}")).expect("a file can be written");
    }
    let missing = folder.join("e").display().to_string();
    let [a, b, c, d] = &files[..] else { panic!("there are four") };
    let (code, out, err) = run(&["verify", a, &missing, b, c, d]);
    let (_, _, warned) = run(&["run", c]);
    std::fs::remove_dir_all(&folder).expect("the folder can be removed");
    assert_eq!(code, 2);
    for expected in [format!("{a}:3:7: there is no n7"), format!("{a}:4:1: unknown keyword `foo`"), missing] {
        assert!(err.contains(&expected), "{expected} in {err}");
    }
    for expected in [format!("{b}:4:8: leaders == 2 does not hold"), format!("{c}:3:18: unknown server `N2`")]
    {
        assert!(out.contains(&expected), "{expected} in {out}");
    }
    assert!(out.contains(&format!("ok    {d}")), "{out}");
    assert!(warned.starts_with(&format!("{c}:3:18: warning: unknown server `N2`")), "{warned}");
}

#[test]
fn a_closed_pipe_does_not_cause_a_panic() {
    let text = "consensus 1\nprotocol raft\nservers 5\nrun 60s\n";
    let mut command = consensus(&["run", "-", "--trace"]);
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().expect("the process starts");
    drop(child.stdout.take());
    let mut stdin = child.stdin.take().expect("stdin is piped");
    stdin.write_all(text.as_bytes()).expect("stdin is writable");
    drop(stdin);
    let (code, _, err) = captured(&child.wait_with_output().expect("the process exits"));
    assert_eq!((code, err.as_str()), (0, ""));
}

#[test]
fn the_exit_code_of_history_reflects_the_verdict() {
    let read = "{\"type\":\"invoke\",\"process\":1,\"f\":\"get\",\"key\":\"x\"}\n";
    let nothing = format!("{read}{{\"type\":\"ok\",\"process\":1,\"value\":null}}\n");
    let seven = format!("{read}{{\"type\":\"ok\",\"process\":1,\"value\":7}}\n");
    let (code, out, err) = run_on(&["history", "-"], &nothing);
    assert_eq!((code, err.as_str()), (0, ""));
    assert_eq!(out, "linearizable: one order explains all responses (1 operation, 1 key)\n");
    let (code, out, _) = run_on(&["history", "-"], &seven);
    assert!(code == 1 && out.starts_with("not linearizable: "), "{out}");
    let (code, out, err) = run_on(&["history", "-"], "{\"type\":\"ok\",\"process\":1}\n");
    assert_eq!((code, out.as_str()), (2, ""));
    assert_eq!(err, "-: line 1: expected an invoke from process 1 before this response\n");
    let (code, _, err) = run(&["history", "no-such-file"]);
    assert!(code == 2 && err.starts_with("no-such-file: "), "{err}");
    let (code, _, err) = run_on(&["history", "-"], "12:00:00 a1 became leader at term 3\n");
    assert_eq!((code, err.as_str()), (2, "-: this is a server log; try: consensus trace -\n"));
}

#[test]
fn history_accepts_an_initial_value_and_rejects_huge_files() {
    let read = "{:type :invoke, :f :read, :process 0}\n{:type :ok, :f :read, :value 0, :process 0}\n";
    let (code, _, err) = run_on(&["history", "-"], read);
    assert_eq!((code, err.as_str()), (1, "if so, use --initial 0\n"));
    assert_eq!(run_on(&["history", "--initial", "0", "-"], read).0, 0);
    let path = std::env::temp_dir().join(format!("consensus-history-{}", std::process::id()));
    let file = std::fs::File::create(&path).expect("the file can be created");
    file.set_len(3_000_000_000).expect("a sparse file needs no disk space");
    let (code, _, err) = run(&["history", path.to_str().expect("the path is UTF-8")]);
    assert!(code == 2 && err.contains(": more than 2000 MB of text, which is too much"), "{err}");
    std::fs::remove_file(&path).expect("the path exists");
}

#[test]
fn history_finds_the_bad_response_among_many_concurrent_operations() {
    let append = |kind: &str, n: u32| {
        format!("{{\"type\":\"{kind}\",\"process\":{n},\"f\":\"append\",\"key\":\"x\",\"value\":\"a\"}}\n")
    };
    let mut text: String =
        (0..22).map(|n| append("invoke", n)).chain((0..22).map(|n| append("ok", n))).collect();
    text += "{\"type\":\"invoke\",\"process\":0,\"f\":\"get\",\"key\":\"x\"}\n";
    text += "{\"type\":\"ok\",\"process\":0,\"f\":\"get\",\"key\":\"x\",\"value\":\"b\"}\n";
    let (code, out, _) = run_on(&["history", "--budget", "1000", "-"], &text);
    assert_eq!(code, 1, "{out}");
    assert!(out.contains("this operation can't follow:\n  lines 45-46: process 0 get x"), "{out}");
}

#[test]
#[ignore = "slow"]
fn an_inconclusive_check_is_reported_separately_and_fails_expectations() {
    let open: String = (3..13).map(|client| format!("submit c{client} -> n1 append x {client}\n")).collect();
    let text = format!(
        "consensus 1\nprotocol raft\nclients 12\noption reads local\nfire n1 election\ndeliver all\n\
         submit c1 -> n1 set x=1\ndeliver all\npartition n1 | n2 n3\n{}deliver all\nfire n2 election\ndeliver all\n\
         submit c1 -> n2 set x=2\ndeliver all\nsubmit c2 -> n1 get x\ndeliver all\n",
        open.replace("append x 12", "incr x")
    );
    let (code, out, _) = run_on(&["run", "-"], &text);
    assert_eq!(code, 3, "{out}");
    assert!(out.contains("15 of 16 invariants hold, 1 could not be checked, "), "{out}");
    let first = "-:26:1: inconclusive: linearizability couldn't be checked: ";
    assert!(out.starts_with(first), "{out}");
    let (code, out, _) = run_on(&["verify", "-"], &text);
    assert!(code == 3 && out.starts_with(first), "{code} {out}");

    let claims = "expect not violated(linearizability)\nexpect violations == 0\nexpect holds(log-matching)\n";
    let (code, out, _) = run_on(&["verify", "-"], &(text + claims));
    assert_eq!(code, 1, "{out}");
    let failures =
        out.lines().filter(|line| line.contains("does not hold: linearizability could not be checked"));
    assert_eq!(failures.count(), 2, "{out}");
}

#[test]
fn exported_histories_can_be_checked() {
    let text = "consensus 1\nprotocol raft\nuntil leader within 2s\nsubmit c1 set x=1\nsubmit c1 cas x 7 8\nrun 1s\n";
    let (code, out, err) = run_on(&["run", "-", "--history"], text);
    assert_eq!(code, 0);
    assert!(out.lines().all(|line| line.starts_with('{')) && err.contains("invariants hold"), "{out}\n{err}");
    assert!(out.contains("\"value\":false,\"found\":\"1\""), "{out}");
    assert!(out.contains("\"index\":3"), "the order of events with equal times is kept: {out}");
    let (code, out, _) = run_on(&["history", "-"], &out);
    assert_eq!(
        (code, out.as_str()),
        (0, "linearizable: one order explains all responses (2 operations, 1 key)\n")
    );
}

#[test]
fn a_link_keeps_the_open_position_of_its_file() {
    let text = "consensus 1\nprotocol raft\nopen at 1s\n\nrun 3s\n";
    let (_, link, _) = run_on(&["link", "-"], text);
    let (_, out, _) = run(&["text", link.trim_end()]);
    assert!(out.contains("\nopen at 1000ms\n"), "{out}");
}

#[test]
fn a_stall_is_reported_but_is_not_a_failure() {
    let file = "tests/data/progress/an-old-leader-keeps-one-link-and-blocks-a-connected-majority.scenario";
    let verdict = "no progress for 20s although n1, n2 and n3 are connected";
    let (code, out, _) = run(&["run", file]);
    assert!(code == 0 && out.contains(&format!("\n{verdict}\n")), "{out}");
    assert_eq!(run(&["verify", file]), (0, format!("ok    {file} ({verdict})\n"), String::new()));
}

#[test]
fn verify_names_the_violations_that_an_expected_one_allows() {
    let text = "consensus 1\nprotocol raft\nhold timers\nfire n1 election\ndeliver all\ncut n1 <-> n3\n\
                submit c1 -> n1 set x=1\ndeliver all\nwipe n2\nexpect violation quorum-durability\nrestart n2\n\
                crash n1\nfire n3 election\ndeliver all\nsubmit c1 -> n3 get x\ndeliver all\n";
    let others = "leader-completeness, state-machine-safety, no-stale-reads, linearizability";
    assert_eq!(
        run_on(&["verify", "-"], text),
        (0, format!("ok    - (also violated: {others})\n"), String::new())
    );
}

#[test]
fn verify_prints_the_right_answer_of_each_question() {
    let ask = |wait: &str, leader: &str| {
        format!(
            "ask \"Who leads?\"\nanswer \"Nobody\" if not {leader}\nanswer \"Somebody\" if {leader}\nrun {wait}\ncaption \"So.\"\n"
        )
    };
    let expected = "ok    -\n-:4:1: right answer: Nobody\n-:9:1: right answer: Somebody\n";

    let alone = format!("consensus 1\nprotocol raft\n\n{}{}", ask("1ms", "leader"), ask("3s", "leader"));
    let compared = format!(
        "consensus 1\nprotocol raft\ncompare zab\n{}{}",
        ask("1ms", "zab(leader)"),
        ask("3s", "zab(leader)")
    );
    let restored = format!(
        "consensus 1\nprotocol raft\nwithout timeout-starts-election\n{}{}",
        ask("3s", "leader").replace("caption \"So.\"", "invite \"Fix it\" replay"),
        ask("3s", "leader")
    );
    for text in [alone, compared, restored] {
        assert_eq!(run_on(&["verify", "-"], &text), (0, expected.to_owned(), String::new()), "{text}");
    }
}

#[test]
fn a_history_with_too_much_concurrency_is_inconclusive() {
    let mut tangled = String::new();
    for process in 0..60 {
        let set = format!("\"f\":\"set\",\"key\":\"a\",\"value\":{process}");
        tangled += &format!("{{\"type\":\"invoke\",\"process\":{process},{set}}}\n");
    }
    tangled += "{\"type\":\"invoke\",\"process\":98,\"f\":\"incr\",\"key\":\"a\"}\n";
    tangled += "{\"type\":\"invoke\",\"process\":99,\"f\":\"get\",\"key\":\"a\"}\n";
    tangled += "{\"type\":\"ok\",\"process\":99,\"value\":99}\n";
    let (code, out, err) = run_on(&["history", "-", "--budget", "100000"], &tangled);
    assert_eq!((code, err.as_str()), (3, "a larger budget may give a result; try --budget 1000000\n"));
    assert!(out.starts_with("unknown: the search gave up on 1 of 1 key"), "{out}");
}

#[test]
fn grade_reports_which_links_solve_a_puzzle() {
    let puzzle = "www/lessons/puzzles/make-two-leaders-at-once.scenario";
    let text = std::fs::read_to_string(root().join(puzzle)).expect("the path exists");
    let (set, _) = text.split_once("within 3 moves\n").expect("it sets a goal");
    let link = |tried: &str| {
        let (code, out, err) = run_on(&["link", "-"], format!("{set}within 3 moves\nleave\n{tried}"));
        assert_eq!(code, 0, "{err}");
        out.trim().to_owned()
    };
    let solved = link("partition leader | follower.1 follower.2\nrun 3s\n");
    let class =
        format!("Ann Lee https://playground.example/{solved}\nBob {}\nEve #nonsense\n", link("run 60s\n"));
    let (code, out, _) = run_on(&["grade", puzzle, "-"], &class);
    let lines: Vec<&str> = out.lines().collect();
    assert_eq!(code, 1);
    assert!(lines[0].starts_with("✓  Ann Lee") && lines[0].ends_with("1 move (par 1)"), "{out}");
    assert!(lines[1].starts_with("✗  Bob") && lines[1].ends_with("not solved after 0 moves"), "{out}");
    assert!(lines[2].starts_with("✗  Eve"), "{out}");
    assert_eq!(run(&["grade", puzzle, &solved]).0, 0);
    let (code, _, err) = run(&["grade", FIXTURE, &solved]);
    assert_eq!(code, 2);
    assert!(err.contains("no goal"), "{err}");
}

#[test]
fn grade_reports_how_many_rules_each_player_found() {
    let game = |name: &str| format!("www/playground/games/{name}/rounds.json"); // a built-in game can also be named
    let class = "Ann https://playground.example/#build-paxos-1=2.13.2.1.3.1.2.1.3.2.\n\
        Bob build-paxos-1=2.13.1.\nEve build-raft-1=2.\n";
    let (code, out, err) = run_on(&["grade", &game("paxos"), "-"], class);
    let verdicts: Vec<&str> = out.lines().map(|line| &line[line.len().min(27)..]).collect();
    let wanted =
        ["10 of 10 rules, 1 wrong card", "2 of 10 rules, 2 wrong cards", "this link isn't from this game"];
    assert_eq!((code, verdicts), (1, wanted.to_vec()), "{out}{err}");
    let raft = "#build-raft-2=2.31.3.3.1.2.2.1.2.1.3.3.1.";
    for raft_game in [&game("raft"), "build-raft"] {
        let (code, out, _) = run(&["grade", raft_game, raft]);
        assert!(code == 0 && out.contains("13 of 13 rules, 1 wrong card"), "{out}");
    }
}

#[test]
fn a_counterexample_keeps_the_settings_of_its_file_and_verifies() {
    let round = root().join("www/playground/games/raft/3-two-votes.scenario");
    let (code, found, err) = run(&["explore", &round.to_string_lossy()]);
    assert!(code == 1 && found.contains("\noption no-op off\n"), "{found}{err}");
    let scenario = &found[found.find("consensus 1").expect("a scenario is printed")..];
    assert!(scenario.matches("caption").count() < 6, "{scenario}");
    let (code, out, err) = run_on(&["verify", "-"], scenario);
    assert_eq!(code, 0, "{out}{err}");
}

#[test]
fn extra_rules_are_only_listed_on_request() {
    let lists = |words: &[&str]| run(words).1.contains("paxos all-must-accept (extra)");
    assert_eq!((lists(&["rules", "paxos"]), lists(&["rules", "paxos", "--all"])), (false, true));
    assert!(lists(&["rules", "paxos", "all-must-accept"]), "naming the rule also lists it");
}

#[test]
fn rules_shows_one_rule_and_suggests_a_name_for_a_prefix() {
    let (code, out, _) = run(&["rules", "raft", "up-to-date-log"]);
    assert!(
        code == 0 && out.starts_with("raft up-to-date-log (") && out.matches("\nraft ").count() == 0,
        "{out}"
    );
    for words in [&["rules", "raft", "up-to-date"][..], &["explore", "raft", "--without", "up-to-date"]] {
        let (code, _, err) = run(words);
        assert!(
            code == 2 && err.ends_with("has no rule “up-to-date”; did you mean `up-to-date-log`?\n"),
            "{err}"
        );
    }
}

#[test]
fn a_protocol_name_takes_precedence_over_a_directory() {
    let folder = std::env::temp_dir().join(format!("consensus-folder-{}", std::process::id()));
    std::fs::create_dir_all(folder.join("paxos")).expect("the folder can be created");
    let explore = |what| {
        captured(
            &consensus(&["explore", what, "--runs", "1"])
                .current_dir(&folder)
                .output()
                .expect("the process starts"),
        )
    };
    let named = explore("paxos");
    let path = explore("./paxos");
    std::fs::remove_dir_all(&folder).expect("the path exists");
    assert_eq!(named.0, 0, "{}", named.2);
    assert_eq!(
        (path.0, path.2.as_str()),
        (2, "./paxos: this is a directory; pass the files in it instead\n")
    );
}

/// Runs the CLI in a pseudo-terminal, and returns its standard output.
#[cfg(target_os = "linux")]
fn run_in_terminal(arguments: &[&str], columns: u16) -> std::io::Result<String> {
    use rustix::fs::{Mode, OFlags, open};
    use rustix::pty::{OpenptFlags, openpt, ptsname, unlockpt};
    use rustix::termios::{Winsize, tcsetwinsize};
    use std::io::Read as _;

    let screen = openpt(OpenptFlags::RDWR | OpenptFlags::NOCTTY | OpenptFlags::CLOEXEC)?;
    unlockpt(&screen)?;
    let terminal =
        open(ptsname(&screen, [])?, OFlags::RDWR | OFlags::NOCTTY | OFlags::CLOEXEC, Mode::empty())?;
    tcsetwinsize(&terminal, Winsize { ws_row: 24, ws_col: columns, ws_xpixel: 0, ws_ypixel: 0 })?;

    let mut child = consensus(arguments).stdin(Stdio::null()).stdout(terminal).spawn()?;
    let mut shown = Vec::new();
    // Linux reports the end of a terminal's output as an error.
    let _ = std::fs::File::from(screen).read_to_end(&mut shown);
    child.wait()?;

    Ok(String::from_utf8_lossy(&shown).replace('\r', ""))
}

#[cfg(target_os = "linux")]
#[test]
fn prose_is_wrapped_on_a_terminal_but_not_in_a_pipe() {
    let rule = ["rules", "raft", "up-to-date-log"];
    let shown = run_in_terminal(&rule, 50).expect("the process starts in a terminal");
    let plain = run(&rule).1;
    assert!(plain.lines().any(|line| line.len() > 80), "{plain}");
    assert!(
        shown.lines().skip(1).all(|line| line.chars().count() <= 50 && line.starts_with("  ")),
        "{shown}"
    );
    let words = |text: &str| text.split_whitespace().skip(2).collect::<Vec<_>>().join(" ");
    assert_eq!(words(&shown), words(&plain), "nothing is lost");
}

#[test]
fn missing_files_and_lesson_names_get_specific_errors() {
    for command in ["run", "explore", "compare", "verify", "history", "trace", "link", "grade"] {
        let words = [command, "missing.scenario", "#link"];
        let (code, _, err) = run(&words[..if command == "grade" { 3 } else { 2 }]);
        assert_eq!((code, err.as_str()), (2, "missing.scenario: no such file\n"), "{command}");
    }
    let (code, _, err) = run(&["run", "https://playground.example/#a-split-vote-elects-nobody/2"]);
    assert_eq!(code, 2);
    assert!(err.starts_with("“a-split-vote-elects-nobody” is a lesson name"), "{err}");
}

#[test]
fn a_short_link_to_a_rule_is_not_called_a_damaged_one() {
    for link in ["rules/raft/up-to-date-log", "https://playground.example/#rules/raft/up-to-date-log/answer"]
    {
        let (code, _, err) = run(&["run", link]);
        assert!(code == 2 && err.starts_with("this is a rule's short link"), "{link}: {err}");
    }
}

#[test]
fn only_what_resembles_a_link_is_called_a_damaged_one() {
    let link = run(&["link", FIXTURE]).1;
    let truncated = &link.trim_start_matches('#')[..link.len() - 20];
    for command in ["run", "text", "link", "compare"] {
        for (word, rest) in [
            ("crash", "\n"),
            ("crash.scenaro", "\n"),
            ("raft", "; this command needs a scenario"),
            ("leader-crash", "; if it's the name of a lesson"),
            (truncated, ", and it isn't a valid link either: this link was truncated"),
        ] {
            let (code, _, err) = run(&[command, word]);
            assert!(code == 2 && err.starts_with(&format!("{word}: no such file{rest}")), "{command}: {err}");
        }
    }
}

#[test]
fn the_help_shows_a_scenario_that_passes() {
    for arguments in [&["help"][..], &["help", "run"]] {
        let (_, help, _) = run(arguments);
        let scenario = help.split("\n\n").find(|paragraph| paragraph.trim().starts_with("consensus 1"));
        let (code, out, err) = run_on(&["verify", "-"], scenario.expect("the help has a scenario"));
        assert_eq!(code, 0, "{out}{err}");
    }
}

#[test]
fn a_printed_scenario_names_its_engine() {
    let pinned = format!("\nprotocol raft\nengine {}\n", playground::ENGINE);
    let link = run_on(&["link", "-"], "consensus 1\nprotocol raft\nrun 1s\n").1;
    for arguments in [&["text", link.trim_end()][..], &["explore", "raft", "--without", "more-than-half"]] {
        let (_, out, _) = run(arguments);
        assert!(out.contains(&pinned), "{out}");
    }
}

#[test]
fn an_argument_that_a_result_would_ignore_is_refused() {
    for (line, ignored) in [
        ("explore raft --runs 1 --servers 7", "--servers"),
        ("explore raft --seed 2 --once", "--once"),
        ("explore raft --shard 1/2 --terms 3", "--terms"),
        ("explore --merge - --invariant agreement", "--invariant"),
        ("explore --merge - --exhaustive", "--exhaustive"),
        ("plan --list --json", "--json"),
        ("plan cluster.plan --list", "--list"),
    ] {
        let (code, out, err) = run(&line.split(' ').collect::<Vec<_>>());
        assert!(code == 2 && out.is_empty() && err.contains(ignored), "{line}: {code} {out}{err}");
    }
}

#[test]
fn run_exits_with_3_and_starts_with_what_it_has_not_checked() {
    for (script, first) in [
        ("expect n1.up != yes", "-:3:17: warning: unknown value `yes`"),
        ("expect never(leader.term > 1)", "-:3:8: inconclusive: never(leader.term > 1) couldn't be checked"),
        ("compare zab\nexpect zab(never(leader.term > 1))", "-:4:8: inconclusive: side by side: ZAB: "),
    ] {
        let text = format!("consensus 1\nprotocol raft\n{script}\n");
        let (code, out, err) = run_on(&["run", "-"], &text);
        assert!(code == 3 && format!("{err}{out}").starts_with(first), "{script}: {code} {err}{out}");
        assert_eq!(run(&["run", run_on(&["link", "-"], &text).1.trim()]).0, 3, "{script}");
    }

    let failing = "consensus 1\nprotocol raft\nexpect never(leader.term > 1)\nexpect leader\n";
    assert_eq!(["run", "verify"].map(|command| run_on(&[command, "-"], failing).0), [1, 1]);
}

#[test]
fn run_checks_a_comparison_and_a_rival_in_a_file_or_a_link() {
    for script in
        ["compare zab\nexpect zab(leaders == N)", "rival\nconsensus 1\nprotocol raft\nexpect leaders == N"]
    {
        for (leaders, code) in [("0", 0), ("7", 1)] {
            let text = format!("consensus 1\nprotocol raft\n{}\n", script.replace('N', leaders));
            assert_eq!(run_on(&["run", "-"], &text).0, code, "{text}");
            assert_eq!(run(&["run", run_on(&["link", "-"], &text).1.trim()]).0, code, "{text}");
        }
    }
}

#[test]
fn a_link_does_not_warn_about_a_deliberate_option_that_has_its_default_value() {
    let text =
        "consensus 1\nprotocol raft\noption election-timeout-min 300ms\noption election-timeout-max 300ms\n";
    let (code, _, err) = run(&["run", run_on(&["link", "-"], text).1.trim()]);
    assert_eq!((code, err.as_str()), (0, ""));
}

#[test]
fn a_link_replaces_the_fragment_of_the_page() {
    let link = |page: &str| run(&["link", FIXTURE, "--page", page]);
    assert_eq!(link("https://playground.example/?present#old"), link("https://playground.example/?present"));
}

#[cfg(target_os = "linux")]
#[test]
fn a_full_disk_is_an_error() {
    let full = std::fs::OpenOptions::new().write(true).open("/dev/full").expect("the path exists");
    let output = consensus(&["run", FIXTURE, "--history"]).stdout(full).output().expect("the process starts");
    let (code, _, err) = captured(&output);
    assert_eq!(code, 2);
    assert!(err.starts_with("standard output: "), "{err}");
}
