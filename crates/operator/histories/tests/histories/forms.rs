//! Tests for the supported history formats. Each example writes 1 and then reads the key.

use histories::{BUDGET, HistoryParser, HistoryReport, Judgement, check_history, is_history};

/// The examples, with `READ` as a placeholder for the value that is read.
const FORMS: [(&str, &str); 14] = [
    (
        "named clients",
        "
{\"type\":\"invoke\",\"process\":\"client-1\",\"f\":\"put\",\"key\":\"x\",\"value\":1}
{\"type\":\"ok\",\"process\":\"client-1\",\"f\":\"put\",\"key\":\"x\",\"value\":1}
{\"type\":\"invoke\",\"process\":\"client-2\",\"f\":\"read\",\"key\":\"x\",\"value\":5}
{\"type\":\"ok\",\"process\":\"client-2\",\"f\":\"read\",\"key\":\"x\",\"value\":READ}",
    ),
    (
        "a JSON array",
        "[
  {\"type\": \"invoke\", \"process\": 0, \"f\": \"write\", \"value\": 1},
  {\"type\": \"ok\", \"process\": 0, \"f\": \"write\", \"value\": 1},
  {\"type\": \"invoke\", \"process\": 1, \"f\": \"read\", \"value\": null}, {\"type\": \"ok\",
   \"process\": 1, \"f\": \"read\", \"value\": READ}]",
    ),
    (
        "lines grouped by client",
        "
{\"type\":\"invoke\",\"process\":1,\"f\":\"read\",\"time\":300}
{\"type\":\"ok\",\"process\":1,\"f\":\"read\",\"value\":READ,\"time\":310.5}
{\"type\":\"invoke\",\"process\":0,\"f\":\"write\",\"value\":1,\"time\":100}
{\"type\":\"ok\",\"process\":0,\"f\":\"write\",\"value\":1,\"time\":110}",
    ),
    (
        "lines grouped by client, with timestamps",
        "
{\"type\":\"invoke\",\"process\":1,\"f\":\"read\",\"time\":\"2026-03-01T12:00:00Z\"}
{\"type\":\"ok\",\"process\":1,\"f\":\"read\",\"value\":READ,\"time\":\"2026-03-01T12:00:00.25Z\"}
{\"type\":\"invoke\",\"process\":0,\"f\":\"write\",\"value\":1,\"time\":\"2026-03-01T11:59:59Z\"}
{\"type\":\"ok\",\"process\":0,\"f\":\"write\",\"value\":1,\"time\":\"2026-03-01T11:59:59.3Z\"}",
    ),
    (
        "Jepsen's history.txt",
        "
0	:invoke	:write	1
:nemesis	:info	:start-partition	:majority
0	:ok	:write	1
1	:invoke	:read	nil
1	:ok	:read	READ",
    ),
    (
        "Jepsen's log",
        "
INFO  jepsen.util - 0	:invoke	:write	1
INFO  jepsen.util - 0	:ok	:write	1
INFO  jepsen.util - 2	:invoke	:write	8
INFO  jepsen.util - 2	:info	:write	:timed-out
INFO  jepsen.util - 1	:invoke	:read	nil
INFO  jepsen.util - 1	:ok	:read	READ",
    ),
    (
        "values with versions",
        "
{:type :invoke, :f :write, :value [0 [nil 1]], :process 0}
{:type :ok, :f :write, :value [0 [1 1]], :process 0}
{:type :invoke, :f :read, :value [0 [nil nil]], :process 1}
{:type :ok, :f :read, :value [0 [1 READ]], :process 1}",
    ),
    (
        "EDN over several lines",
        "; a comment
({:type :invoke, :f :write,
  :value 1, :process 0}
 {:type :ok, :f :write, :value 1, :process 0} {:type :invoke, :f :read, :process 1}
 #jepsen.history.Op{:type :ok, :f :read, :error \"}\", :value READ, :process 1})",
    ),
    (
        "a table",
        "
process;Type;f;key;value
alice;invoke;write;x;1
alice;ok;write;x;1
bob;invoke;read;x;
bob;ok;read;x;READ",
    ),
    (
        "Jepsen's whole log",
        "
INFO  jepsen.core - Worker 0 starting
INFO  jepsen.util - 0\t:invoke\t:write\t1
WARN  jepsen.register - connection broken {while: planning}
INFO  jepsen.util - 0\t:ok\t:write\t1
INFO  jepsen.util - 1\t:invoke\t:read\tnil
INFO  jepsen.util - 1\t:ok\t:read\tREAD",
    ),
    (
        "a spreadsheet's table",
        "
sep=,
Our test,,,
type,process,f,value
invoke,0,write,1
ok,0,write,1
,,,
invoke,1,read,
ok,1,read,READ
,,,",
    ),
    (
        "a table with tabs",
        "type\tprocess\tf\tvalue\ninvoke\t1\tread\t\nok\t1\tread\tnull\ninvoke\t0\twrite\t1\nok\t0\twrite\t1\ninvoke\t1\tread\t\nok\t1\tread\tREAD",
    ),
    (
        "a table with integers written as decimals",
        "
type,process,f,value
invoke,0.0,write,1.0
ok,0.0,write,1.0
invoke,1.0,read,
ok,1.0,read,READ",
    ),
    (
        "a quote in a chat",
        "
```json
> {\"type\":\"invoke\",\"process\":0,\"f\":\"write\",\"value\":1}
> {\"type\":\"ok\",\"process\":0,\"f\":\"write\",\"value\":1}
> {\"type\":\"invoke\",\"process\":1,\"f\":\"read\"}
> {\"type\":\"ok\",\"process\":1,\"f\":\"read\",\"value\":READ}
```",
    ),
];

fn checked(text: &str) -> HistoryReport {
    check_history(text, BUDGET).unwrap_or_else(|why| panic!("{why}\n{text}"))
}

#[test]
fn every_format_gives_the_same_verdict() {
    for (name, form) in FORMS {
        for (read, wanted) in [("1", Judgement::Linearizable), ("7", Judgement::NotLinearizable)] {
            let report = checked(&form.replace("READ", read));
            assert_eq!(report.judgement, wanted, "{name}: {}", report.text);
            assert_eq!(report.first, None, "the initial value was overwritten");
        }
    }
}

#[test]
fn every_format_is_recognised_even_if_its_operations_are_invalid() {
    for (name, form) in FORMS {
        assert!(is_history(form) && is_history(&form.replace("write", "a").replace("read", "b")), "{name}");
    }
    assert!(is_history(r#"{"time":"2026-03-01T12:00:01Z","server":"n1","type":"invoke","process":1}"#));
    assert!(is_history("\"type\",\"process\"\n\"invoke\",\"Ann\""));
    for other in ["", "Dear all,", r#"{"type":"info","process":"etcd","msg":"invoke"}"#] {
        assert!(!is_history(other), "{other}");
    }
}

#[test]
fn a_value_that_was_never_written_is_suggested_as_the_initial_value() {
    let text = "{:type :invoke, :f :read, :process 0}\n{:type :ok, :f :read, :value 0, :process 0}\n\
                {:type :invoke, :f :cas, :value [0 3], :process 1}\n{:type :ok, :f :cas, :value [0 3], :process 1}";
    let report = checked(text);
    assert_eq!((report.judgement, report.first.as_deref()), (Judgement::NotLinearizable, Some("0")));
    assert!(
        report.text.ends_with("\n0 was read before anybody had written it; was it the initial value?"),
        "{}",
        report.text
    );
    let mut reading = HistoryParser::default();
    reading.push(text.as_bytes()).expect("the input is valid");
    let mut history = reading.end().expect("it has operations");
    for (first, wanted) in [("0", Judgement::Linearizable), ("1", Judgement::NotLinearizable)] {
        history.check(Some(first), BUDGET);
        assert_eq!((history.report().judgement, history.report().first), (wanted, None));
    }
}

#[test]
fn keys_of_a_store_in_use_may_have_different_initial_values() {
    let read = |process: u8, key: &str, value: &str| {
        format!(
            "{{\"type\":\"invoke\",\"process\":{process},\"f\":\"read\",\"key\":\"{key}\"}}\n\
             {{\"type\":\"ok\",\"process\":{process},\"value\":\"{value}\"}}\n"
        )
    };
    let text = read(1, "a", "old") + &read(2, "b", "older");
    let report = checked(&text);
    assert_eq!((report.judgement, report.in_use), (Judgement::NotLinearizable, true));
    let checked_in_use = |text: &str| {
        let mut reading = HistoryParser::default();
        reading.push(text.as_bytes()).expect("the input is valid");
        let mut history = reading.end().expect("it has operations");
        history.check_with_unknown_initial_values(BUDGET);
        history.report()
    };
    let report = checked_in_use(&text);
    assert_eq!(report.judgement, Judgement::Linearizable);
    assert!(report.text.ends_with("initial values: a old, b older"), "{}", report.text);
    let lost = text + &read(1, "a", "new");
    assert_eq!(checked_in_use(&lost).judgement, Judgement::NotLinearizable, "nobody wrote the second value");
}

#[test]
fn variants_from_real_stores_and_courses_are_accepted() {
    let rows = "INFO  jepsen.util - 0\t:invoke\t:write\t1\nINFO  jepsen.util - 0\t:ok\t:write\t1\n\
                INFO  jepsen.core - Analyzing\n0\t:invoke\t:write\t1\n0\t:invoke\t:write\t1";
    assert_eq!(checked(rows).judgement, Judgement::Linearizable, "the analysis section is ignored");
    let swap = |read: u8| {
        format!(
            "{{:process 0 :type :invoke :f :write :value [7 2]}}\n{{:process 0 :type :ok :f :write :value [7 2]}}\n\
             {{:process 0 :type :invoke :f :cas :value [7 2 3]}}\n{{:process 0 :type :ok :f :cas :value [7 2 3]}}\n\
             {{:process 1 :type :invoke :f :read :value [7 nil]}}\n{{:process 1 :type :ok :f :read :value [7 {read}]}}"
        )
    };
    let verdicts = [2, 3].map(|read| checked(&swap(read)).judgement);
    assert_eq!(verdicts, [Judgement::NotLinearizable, Judgement::Linearizable]);
    let from_empty = r#"{"type":"invoke","process":0,"f":"cas","key":"r","value":["","9"]}
{"type":"ok","process":0,"value":true}"#;
    assert_eq!(
        checked(from_empty).judgement,
        Judgement::Linearizable,
        "an empty string matches a missing value"
    );
}

#[test]
fn clojures_number_suffixes_and_escapes_are_read() {
    for (written, read, wanted) in [
        ("3N", "3", Judgement::Linearizable),
        ("-3N", "3N", Judgement::NotLinearizable),
        ("\"3N\"", "3N", Judgement::NotLinearizable),
        ("99999999999999999998N", "99999999999999999999N", Judgement::NotLinearizable),
        (r#""a\f\b""#, "\"a\u{c}\u{8}\"", Judgement::Linearizable),
        (r#""a\\f""#, r#""a\f""#, Judgement::NotLinearizable),
        (":n3N", "\"n3N\"", Judgement::Linearizable),
    ] {
        let text = format!(
            "{{:type :info, :process :nemesis, :value [0.5M \\f \\\" 1E+3M], :time 0N}}
             {{:type :invoke, :process 1N, :f :write, :value {written}, :time 0.5M}}
             {{:type :ok, :process 1, :time 1N}}
             {{:type :invoke, :process 2, :f :read, :time 2}}
             {{:type :ok, :process 2, :value {read}, :time 2.5M}}"
        );
        assert_eq!(checked(&text).judgement, wanted, "{text}");
    }
}

#[test]
fn another_data_type_is_refused_in_every_format_although_its_reads_parse() {
    let types = [
        ("txn", "a transaction"),
        ("add", "a set or a counter"),
        ("inc", "a counter"),
        ("enqueue", "a queue"),
        ("acquire", "a lock"),
    ];
    for (name, form) in FORMS {
        for (f, what) in types {
            let text = form.replace("READ", "1").replace("write", f).replace("put", f);
            let message = check_history(&text, BUDGET).expect_err(name);
            assert!(message.contains(&format!(": this operation involves {what}, ")), "{name}: {message}");
        }

        let message = check_history(&form.replace("READ", "[1]"), BUDGET).expect_err(name);
        assert!(message.contains(": this reads a set or a list"), "{name}: {message}");
    }
}

#[test]
fn only_a_client_of_another_data_type_causes_a_refusal() {
    for (row, wanted) in [
        ("0 :ok :read [7 #{1 2}]", None),
        ("1 :invoke :write [7 [[:w 1 2]]]", None),
        ("0 :ok :read [7", Some(Judgement::Unknown)),
        ("1 :invoke :remove [7 nil]", Some(Judgement::Unknown)),
        (":chaos :info :add :n4", Some(Judgement::Unknown)),
        (":nemesis :invoke :add :n4", Some(Judgement::Linearizable)),
    ] {
        let report = check_history(&format!("0 :invoke :read [7 nil]\n{row}"), BUDGET);
        assert_eq!(report.ok().map(|report| report.judgement), wanted, "{row}");
    }
}

#[test]
fn a_file_without_operations_is_rejected() {
    for text in ["", "\n\n", "{\"type\":\"info\",\"process\":\"nemesis\",\"f\":\"kill\"}\n"] {
        assert_eq!(check_history(text, BUDGET).expect_err(text), "the file contains no client operations");
    }
    let mut reading = HistoryParser::default();
    let message =
        (0..10_000).find_map(|_| reading.push(b"{\"a\":1}\n").err()).expect("it gives up before the end");
    assert!(message.starts_with("line 1: expected process"), "{message}");
}
