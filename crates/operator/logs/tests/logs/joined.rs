//! Several servers' logs in one file, as `cat` joins them.

use crate::answers::cases;
use crate::{analyse, assert_mentions, brief, try_analyse};
use logs::Observed;
use std::fs::read_to_string;
use test_files::list_files;

const UNCLEAR: &str = "unclear which server wrote";

/// Returns the whole answer, with the logs called by their numbers.
fn answer(observed: &Observed) -> String {
    let logs::Answer { advice, open_questions, .. } = observed.answer();
    let advice = advice.map_or_default(|advice| advice.text);
    let text =
        [brief(&observed.summary()), observed.answer().text(), advice, open_questions.concat()].join("\n");
    let names = observed.files.iter().enumerate().rev();
    names.fold(text, |text, (index, name)| text.replace(name, &format!("log {index}")))
}

fn orders<'a>(logs: &[&'a str]) -> Vec<Vec<&'a str>> {
    if logs.len() == 1 {
        return vec![logs.to_vec()];
    }
    let starting_with = |first: usize| {
        let rest = orders(&[&logs[..first], &logs[first + 1..]].concat());
        rest.into_iter().map(move |rest| [vec![logs[first]], rest].concat())
    };
    (0..logs.len()).flat_map(starting_with).collect()
}

/// Returns the answers to some logs as separate files, and as one.
fn separate_and_joined(logs: &[&str]) -> [String; 2] {
    [logs, &[&logs.join("\n")]].map(|files| answer(&try_analyse(files).expect("the logs are recognised")))
}

/// Returns true if time goes back between each log and the next. Otherwise they look like interleaved lines.
fn has_visible_seams(logs: &[&str]) -> bool {
    let time = |line| Some(files::unwrap(line, &|_| false, &mut drop).at?.micros);
    logs.array_windows().all(|[one, next]| {
        let ends = one.lines().rev().find_map(time).zip(next.lines().find_map(time));
        ends.is_some_and(|(end, start)| end - start > 1_000_000)
    })
}

#[test]
fn joined_logs_get_the_same_answer_in_any_order_or_say_what_is_unclear() {
    let example = |name: &str| {
        let paths =
            list_files(format!("{}/../../../www/operator/logs/{name}", env!("CARGO_MANIFEST_DIR")), "log");
        paths.iter().map(|path| read_to_string(path).expect("the file is text")).collect::<Vec<_>>()
    };
    let recorded = cases().map(|case| case.logs().into_iter().map(str::to_owned).collect());

    let mut same = 0;
    for logs in
        recorded.chain(["quorum-lost", "a-disk-forgets-a-vote"].map(example)).filter(|logs| logs.len() > 1)
    {
        for order in orders(&Vec::from_iter(logs.iter().map(String::as_str))) {
            let [separate, joined] = separate_and_joined(&order);
            if has_visible_seams(&order) && !joined.contains(UNCLEAR) {
                assert_eq!(joined, separate, "{}", order.join("\n---\n"));
            }
            same += usize::from(joined == separate);
        }
    }
    assert!(same >= 130, "{same} orders");
}

/// Returns the log of an etcd server, in text or in JSON, in which a1 is elected before `rest` happens.
fn etcd(id: &str, is_json: bool, rest: &[(&str, &str, &str)]) -> String {
    let members = format!("{id} switched to configuration voters=(161 162 163)");
    let elected = format!("raft.node: {id} elected leader a1 at term 2");
    let start = [("00:01", "info", members.as_str()), ("00:02", "info", elected.as_str())];
    let line = |(time, level, message): &(&str, &str, &str)| match (is_json, *level) {
        (true, _) => format!(
            r#"{{"level":"{level}","ts":"2026-04-02T08:{time}.000Z","caller":"etcdmain/etcd.go:1","msg":"{message}"}}"#
        ),
        (false, "fatal") => format!("2026-04-02 08:{time}.000000 C | etcdmain: {message}"),
        (false, _) => format!("2026-04-02 08:{time}.000000 I | etcdserver: {message}"),
    };
    start.iter().chain(rest).map(line).collect::<Vec<_>>().join("\n")
}

const SHUTDOWN: (&str, &str, &str) = ("01:00", "info", "received terminated signal, shutting down...");
const FAILED_START: [(&str, &str, &str); 3] = [
    SHUTDOWN,
    ("01:10", "info", "starting an etcd server"),
    ("01:10", "fatal", "cannot access data directory: permission denied"),
];
const CUT_OFF: [(&str, &str, &str); 4] = [
    ("01:01", "warn", "peer became inactive local-member-id=a1 peer-id=a2 i/o timeout"),
    ("01:01", "warn", "peer became inactive local-member-id=a1 peer-id=a3 i/o timeout"),
    ("01:02", "warn", "a1 stepped down to follower since quorum is not active"),
    ("01:20", "info", "a1 became candidate at term 3"),
];

#[test]
fn shutdowns_and_crashes_survive_joining_in_both_of_etcds_formats() {
    for is_json in [false, true] {
        let logs = [
            etcd("a1", is_json, &CUT_OFF),
            etcd("a2", is_json, &[SHUTDOWN]),
            etcd("a3", is_json, &FAILED_START),
        ];
        for order in orders(&logs.each_ref().map(String::as_str)) {
            let [separate, joined] = separate_and_joined(&order);
            assert_mentions(&joined, &["cause down(", "a3 crashed", "permission denied"], &[]);
            assert_eq!(joined, separate);
        }
    }
}

#[test]
fn a_log_with_only_a_failed_start_is_not_taken_for_the_running_servers() {
    let failed = "2026-04-02 08:01:10.000000 E | etcdmain: error verifying flags, unknown cipher suite";
    let [separate, joined] = separate_and_joined(&[&etcd("a1", false, &CUT_OFF), failed]);
    assert_mentions(&separate, &["crashed(the server in log 1)"], &[]);
    assert_mentions(
        &joined,
        &[UNCLEAR, "the shutdown or crash in log 0, line 7"],
        &["crashed(", "the server in"],
    );
}

#[test]
fn a_joined_file_is_listed_once() {
    let joined = [etcd("a1", false, &CUT_OFF), etcd("a2", false, &[SHUTDOWN])].join("\n");
    let observed = try_analyse(&[&joined, &etcd("a3", false, &[SHUTDOWN])]).expect("the logs are recognised");
    assert_eq!(observed.files.len(), 3);
    assert_eq!(observed.given_files(), ["1.log", "2.log"]);
}

/// Returns a start of etcd in the text format, with its name if it gets that far, and then `rest`.
fn start(time: &str, name: Option<&str>, rest: &str) -> String {
    let name = name.map(|name| format!("I | embed: name = {name}"));
    let lines = ["I | etcdmain: etcd Version: 3.4.16"].into_iter().chain(name.as_deref()).chain(rest.lines());
    lines
        .zip(0..)
        .map(|(line, at)| format!("2026-04-02 08:{time}.{at}00000 {line}"))
        .collect::<Vec<_>>()
        .join("\n")
}

/// Returns the log of the member m1, m2 or m3, which starts and sees a1 elected.
fn running(time: &str, number: u8) -> String {
    let rest = format!(
        "I | raft: a{number} switched to configuration voters=(161 162 163)\n\
         I | raft: raft.node: a{number} elected leader a1 at term 2"
    );
    start(time, Some(&format!("m{number}")), &rest)
}

const CORRUPT: &str = "C | mvcc/backend: cannot open database (invalid database)";
const BUSY: &str = "C | etcdmain: bind: address already in use";
const BAD_FLAG: &str = "flag provided but not defined: -bogus";

fn joined_answers(logs: &[String]) -> Vec<String> {
    let orders = orders(&Vec::from_iter(logs.iter().map(String::as_str)));
    orders.iter().map(|order| answer(&analyse(&[&order.join("\n")]))).collect()
}

#[test]
fn a_start_under_another_name_begins_another_log_although_time_goes_on() {
    for joined in
        joined_answers(&[running("00:01", 1), running("00:01", 2), start("05:00", Some("m3"), CORRUPT)])
    {
        assert_mentions(
            &joined,
            &["leader(m1)", "The data of m3 seems"],
            &["m1 crashed", "m2 crashed", UNCLEAR],
        );
    }
}

#[test]
fn an_anonymous_start_is_only_a_killed_servers_restart_in_its_own_file() {
    for joined in joined_answers(&[running("00:01", 1), running("00:01", 2), BAD_FLAG.to_owned()]) {
        assert_mentions(&joined, &["unclear-stop", UNCLEAR], &["the server in", "firewall"]);
    }

    let own = answer(&analyse(&[&[running("00:01", 2), BAD_FLAG.to_owned()].join("\n")]));
    assert_mentions(&own, &["failed-start(m2)"], &[UNCLEAR]);
}

#[test]
fn a_failed_start_between_two_runs_of_a_server_is_its_own() {
    let fixed = [running("00:01", 2), BAD_FLAG.to_owned(), running("01:00", 2)].join("\n");
    for joined in joined_answers(&[running("00:01", 1), fixed]) {
        assert_mentions(&joined, &[], &["-bogus", UNCLEAR]);
    }
}

#[test]
fn an_anonymous_crash_loop_is_left_out_and_its_error_goes_to_nobody_else() {
    let repeat = |times: [&str; 2], name, error| times.map(|time| start(time, name, error)).join("\n");
    let loops = [repeat(["01:00", "01:10"], None, BUSY), repeat(["01:05", "01:15"], Some("m3"), CORRUPT)];
    for joined in joined_answers(&[&[running("00:01", 1)], &loops[..]].concat()) {
        assert_mentions(&joined, &["The data of m3 seems", UNCLEAR], &["already in use", "the server in"]);
    }
}

#[test]
fn an_unclear_failure_is_over_once_every_voter_has_run() {
    let fixed = [start("00:00", None, BUSY), running("01:00", 2)].join("\n");
    for joined in joined_answers(&[running("01:00", 1), fixed, running("01:00", 3)]) {
        assert_mentions(&joined, &["leader(m1)"], &["already in use", "Fix the error"]);
    }
}

#[test]
fn a_member_that_was_added_again_keeps_its_name_and_its_later_lines() {
    let replaced =
        [running("00:01", 2), running("01:00", 2).replace("a2", "a4"), start("02:00", None, CORRUPT)];
    assert_mentions(&answer(&analyse(&[&replaced.join("\n")])), &["m2 crashed"], &[UNCLEAR]);
}

#[test]
fn a_name_that_etcd_rejects_is_not_the_servers() {
    let error = "C | etcdmain: couldn't find local name \"typo\" in the initial cluster configuration";
    for name in [Some("typo"), None] {
        let log = [running("00:01", 2), start("01:00", name, error)].join("\n");
        assert_mentions(&answer(&analyse(&[&log])), &["failed-start(m2)"], &[]);
    }
}

#[test]
fn a_name_without_an_id_is_the_only_voter_left_unless_another_log_has_that_name() {
    let leader = running("00:01", 1)
        + "\n2026-04-02 08:01:00.000000 W | rafthttp: peer a2 became inactive\
           \n2026-04-02 08:01:00.000000 W | rafthttp: peer a3 became inactive";
    for (name, servers) in [("m3", 3), ("m2", 4)] {
        let observed = analyse(&[&leader, &running("00:01", 2), &start("01:00", Some(name), CORRUPT)]);
        assert_eq!(observed.servers.len(), servers, "{name}");
    }
}

#[test]
fn a_startup_banner_belongs_to_the_log_below_it() {
    let vault = |host: u8| {
        format!(
            "==> Vault server started! Log data will stream in below:\n\
             08:00:00.100 [INFO] core: vault is unsealed\n\
             08:00:00.200 [INFO] storage.raft: entering follower state: follower=\"Node at 10.9.0.{host}:8201 [Follower]\"\n\
             08:00:30.000 [INFO] storage.raft: entering candidate state: node=\"Node at 10.9.0.{host}:8201 [Candidate]\" term=3"
        )
    };
    let [separate, joined] = separate_and_joined(&[&vault(1), &vault(2)]);
    assert_eq!(joined, separate);
}

#[test]
fn lines_keep_their_numbers_in_the_joined_file() {
    let observed = analyse(&[&[etcd("a1", false, &CUT_OFF), etcd("a2", false, &[SHUTDOWN])].join("\n")]);
    let stop = observed.lines.iter().find(|line| line.lifecycle.is_some()).expect("a2 stops");
    assert_eq!(
        (observed.name(stop.server), observed.location(stop.location).as_str()),
        ("a2", "1.log, line 9")
    );
}

#[test]
fn a_stop_among_interleaved_lines_is_pointed_out_and_no_firewall_is_blamed() {
    let logs = [etcd("a1", false, &CUT_OFF), etcd("a2", false, &[SHUTDOWN]), etcd("a3", false, &[SHUTDOWN])];
    let mut lines: Vec<&str> = logs.iter().flat_map(|log| log.lines()).collect();
    lines.sort_unstable();
    let expected = [UNCLEAR, "Find out which server logged the shutdown or crash in log 0, line 8."];
    assert_mentions(&answer(&analyse(&[&lines.join("\n")])), &expected, &["firewall", "was shut down"]);
}

#[test]
fn interleaved_lines_with_different_clocks_do_not_add_servers() {
    let round = |minute: u8| {
        let line = |(id, second): (&str, u8)| {
            format!("08:{minute}:{second} {id} became follower at term {minute}\n")
        };
        [("a1", 40), ("a2", 30), ("a3", 20)].map(line).concat() + &format!("08:{minute}:10 slow fdatasync\n")
    };
    let log: String = (10..50).map(round).collect();
    let observed = try_analyse(&[&log]).expect("the log is recognised");
    assert_eq!(observed.servers.len(), 3);
    assert_mentions(&answer(&observed), &[UNCLEAR], &[]);
}

#[test]
fn a_server_whose_clock_is_set_back_remains_one_server() {
    let stop = ("00:10", "info", SHUTDOWN.2);
    let later = ("05:00", "info", "compacted");
    for (rest, expected, is_unclear) in [
        ([later, ("00:05", "info", "a2 became follower at term 3"), stop], "stopped(a2)", false),
        ([later, later, stop], "stopped(a2)", true),
        ([("05:00", "info", SHUTDOWN.2), FAILED_START[1], FAILED_START[2]], "crashed(a2)", true),
    ] {
        let observed = try_analyse(&[&etcd("a2", false, &rest)]).expect("the log is recognised");
        assert_mentions(&brief(&observed.summary()), &[expected], &[]);
        assert_eq!((observed.files.len(), answer(&observed).contains(UNCLEAR)), (1, is_unclear));
    }
}
