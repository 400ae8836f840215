//! Tests for histories that are only partly understood.

use histories::{BUDGET, History, HistoryParser, Judgement};

const WRITE: &str = r#"{"type":"invoke","process":1,"f":"set","key":"x","value":"1"}
{"type":"ok","process":1}
"#;
const READ: &str = r#"{"type":"invoke","process":2,"f":"get","key":"x"}
"#;
const STALE: &str = r#"{"type":"ok","process":2,"value":null}
"#;

fn checked(bytes: impl AsRef<[u8]>) -> History {
    let mut reading = HistoryParser::default();
    reading.push(bytes.as_ref()).expect("it is text");
    let mut history = reading.end().expect("it has operations");
    history.check(None, BUDGET);
    history
}

fn judgement(text: impl AsRef<[u8]>) -> Judgement {
    checked(text).report().judgement
}

/// Asserts that the report and the page both start with the line and the reason, and give no other verdict.
#[track_caller]
fn assert_unknown(bytes: impl AsRef<[u8]>, line: usize, why: &str) {
    let history = checked(bytes);
    let (report, view) = (history.report(), history.view());
    let wanted = format!("line {line} couldn't be checked: {why}");

    assert_eq!(report.judgement, Judgement::Unknown, "{}", report.text);
    assert!(report.text.starts_with(&format!("unknown: {wanted}")), "{}", report.text);
    assert!(!report.text.contains("linearizable"), "{}", report.text);
    assert!(view.odd.is_some_and(|odd| odd.starts_with(&wanted)));
    assert!(view.verdict == "unknown" && view.keys.iter().all(|key| key.verdict == "unknown"));
}

#[test]
fn values_that_differ_only_in_undecodable_bytes_are_not_equal() {
    let write = |name| WRITE.replace("\"1\"", name);
    let text = write("\"Müller\"") + &write("\"Möller\"") + READ + &STALE.replace("null", "\"Müller\"");
    assert_eq!(judgement(&text), Judgement::NotLinearizable);

    let latin1: Vec<u8> = text.chars().map(|c| u8::try_from(c).expect("it is in Latin-1")).collect();
    assert_unknown(latin1, 1, "it isn't valid UTF-8");
    assert_eq!(judgement(write("\"\u{fffd}\"")), Judgement::Linearizable);
}

#[test]
fn a_truncated_history_is_unknown() {
    // A gzip header, and an uncompressed block that promises 255 bytes.
    let gzip = [b"\x1f\x8b\x08\0\0\0\0\0\0\x03\x01\xff\0\0\xff", WRITE.as_bytes()].concat();
    assert_unknown(gzip, 2, "the compressed file is truncated");

    assert_unknown(format!("{READ}{}{{\"type\":\"inv", STALE.trim_end()), 2, "column ");
    assert_unknown("0\t:invoke\t:read\tnil\n0\t:o", 2, "expected an entry");

    let unclosed = "the file ends before the list's closing bracket";
    assert_unknown(format!("[{}", WRITE.replace('\n', ",\n")), 2, unclosed);
    assert_unknown(
        "[{:type :invoke, :process 1, :f :write, :value 1}\n {:type :ok, :process 1}",
        2,
        unclosed,
    );
}

#[test]
fn a_result_in_an_unknown_field_is_not_a_missing_value() {
    let why = "expected the read's result in value";
    for fields in [r#""result":"1""#, r#""got":7"#, r#""value":null,"output":"1""#] {
        assert_unknown(format!("{WRITE}{READ}{{\"type\":\"ok\",\"process\":2,{fields}}}"), 4, why);
    }
    assert_unknown("type,process,f,value,seen\ninvoke,1,read,,\nok,1,read,,7", 3, why);

    assert_eq!(
        judgement("type,process,f,value,node\ninvoke,1,read,,n1\nok,1,read,,n1"),
        Judgement::Linearizable
    );
    let with_latency = STALE.replace("null", "null,\"latency\":3");
    assert_eq!(judgement(format!("{WRITE}{READ}{with_latency}")), Judgement::NotLinearizable);
}

#[test]
fn a_field_is_not_the_result_if_any_read_has_a_value_or_its_type_is_wrong() {
    let unset = |field: &str| READ.to_owned() + &STALE.replace("\"value\":null", field);
    let one = READ.to_owned() + &STALE.replace("null", "1");
    assert_eq!(judgement(unset("\"latency\":3") + WRITE + &one), Judgement::Linearizable);
    assert_eq!(judgement(WRITE.to_owned() + &one + &unset("\"latency\":3")), Judgement::NotLinearizable);
    assert_eq!(judgement(unset("\"seconds\":0.25,\"cached\":true")), Judgement::Linearizable);
}

#[test]
fn keys_under_another_name_are_not_taken_for_one_register() {
    // Each operation is its function, its value and the field's value.
    let table = |field: &str, operations: &[&str]| {
        let rows = operations.iter().map(|row| format!("invoke,1,{row}\nok,1,{row}\n"));
        format!("type,process,f,value,{field}\n{}", String::from_iter(rows))
    };
    assert_unknown(table("cell", &["set,1,x", "set,2,y", "get,1,x"]), 2, "“cell” may be the key");
    assert_unknown(table("k", &["set,1,x", "get,1,y"]), 2, "“k” may be the key");

    for (field, operations, wanted) in [
        ("node", ["set,1,a", "get,1,b", "get,1,a"], Judgement::Linearizable),
        ("node", ["set,1,a", "set,2,a", "get,1,b"], Judgement::NotLinearizable),
        ("id", ["set,1,a", "set,2,b", "get,,c"], Judgement::NotLinearizable),
        ("k", ["set,1,x", "set,2,x", "get,1,x"], Judgement::NotLinearizable),
    ] {
        assert_eq!(judgement(table(field, &operations)), wanted, "{operations:?}");
    }
}

#[test]
fn the_first_invalid_entry_is_named_and_the_others_are_counted() {
    let delete = WRITE.replace("set", "delete");
    let text = format!("{WRITE}{delete}{{\"type\":\"inv");
    assert_unknown(&text, 3, "expected f: ");
    assert!(checked(text).report().text.ends_with("(3 of the 5 entries were left out)"));

    // Only Jepsen's `[key [version value]]` has a version.
    assert_unknown(
        WRITE.to_owned() + &WRITE.replace("\"1\"", "[1,2]"),
        3,
        "expected value: the string or integer",
    );
}

#[test]
fn a_read_is_not_blamed_for_what_an_unsupported_operation_did() {
    let history = checked(WRITE.to_owned() + &WRITE.replace("set", "delete") + READ + STALE);
    let text = history.report().text;
    assert!(text.starts_with("unknown: line 3 ") && text.lines().count() == 1, "{text}");

    let picture = history.picture(0, None).expect("there is a key");
    assert!(picture.why.is_none() && picture.bars.iter().all(|bar| bar.role.is_empty()), "{picture:?}");
}

#[test]
fn a_violation_counts_unless_the_missing_entries_could_explain_it() {
    let garbage = "{\"type\":\"inv\n";
    let report = checked(format!("{WRITE}{READ}{STALE}{garbage}")).report();
    assert_eq!(report.judgement, Judgement::NotLinearizable);
    assert!(report.text.contains("\nline 5 couldn't be checked"), "{}", report.text);

    let bad_response = format!("{READ}{{\"type\":\"ok\",\"process\":2,\"value\":true}}\n");
    assert_eq!(judgement(format!("{bad_response}{WRITE}{READ}{STALE}")), Judgement::NotLinearizable);

    let seven = STALE.replace("null", "7");
    assert_unknown(format!("{garbage}{READ}{seven}"), 1, "column ");
    let timed = format!("{READ}{seven}").replace('}', ",\"time\":5}");
    assert_unknown(timed + garbage, 3, "column ");
}
