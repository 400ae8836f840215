//! Tests on histories with known verdicts, including the fixtures and the examples in `docs/history.md`.

use histories::{BUDGET, Judgement, check_history};
use std::collections::BTreeMap;
use std::path::Path;
use test_files::list_files;

/// A small search budget, so that hard histories give up quickly.
const SMALL_BUDGET: u64 = 100_000;

const LINEARIZABLE: [&str; 7] = [
    "compare-and-swap",
    "failed-write-is-not-read",
    "increment-run-once",
    "overlapping-writes-read-the-first",
    "overlapping-writes-read-the-second",
    "unknown-write-is-read",
    "unknown-write-takes-effect-late",
];

const NOT_LINEARIZABLE: [&str; 4] =
    ["failed-write-is-read", "increment-run-twice", "stale-read", "value-never-written"];

fn root() -> &'static Path {
    Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../../.."))
}

fn fixtures() -> BTreeMap<String, String> {
    let files = list_files(root().join("crates/operator/histories/tests/fixtures"), "jsonl");
    let read = |path: std::path::PathBuf| {
        let name = path.file_stem().and_then(|name| name.to_str()).expect("the path is UTF-8").to_owned();
        (name, std::fs::read_to_string(&path).expect("it is text"))
    };
    files.into_iter().map(read).collect()
}

fn checked(text: &str) -> (Judgement, String) {
    let report = check_history(text, SMALL_BUDGET).expect("the input is valid");
    (report.judgement, report.text)
}

#[test]
fn every_fixture_has_the_expected_verdict() {
    let mut found = fixtures();
    for (names, verdict) in
        [(&LINEARIZABLE[..], Judgement::Linearizable), (&NOT_LINEARIZABLE[..], Judgement::NotLinearizable)]
    {
        for name in names {
            let text = found.remove(*name).unwrap_or_else(|| panic!("no fixture {name}"));
            assert_eq!(checked(&text).0, verdict, "{name}");
        }
    }
    assert!(found.is_empty(), "without a verdict: {found:?}");
}

#[test]
fn a_violation_is_reported_with_its_cause_and_a_partial_order() {
    let (_, text) = checked(&fixtures()["stale-read"]);
    let wanted = "\
not linearizable: no order of the operations on x explains all responses
process 2 read 1 after process 1 had successfully written 2; nobody wrote 1 again
this order of 2 of the 3 operations explains all earlier responses:
  lines 1-2: process 1 set x=1 → stored
  lines 3-4: process 1 set x=2 → stored
x then holds \"2\", so this operation can't follow:
  lines 5-6: process 2 get x → \"1\"";
    assert_eq!(text, wanted);
}

#[test]
fn an_inconclusive_key_does_not_hide_a_violation_on_another() {
    let mut tangled = String::new();
    for process in 0..60 {
        tangled += &format!(
            "{{\"type\":\"invoke\",\"process\":{process},\"f\":\"set\",\"key\":\"a\",\"value\":{process}}}\n"
        );
    }
    tangled += "{\"type\":\"invoke\",\"process\":99,\"f\":\"incr\",\"key\":\"a\"}\n";
    for (process, value) in (100..112).zip([9, 8, 7, 6, 5, 4, 3, 2, 1, 0, 9, 99]) {
        tangled += &format!("{{\"type\":\"invoke\",\"process\":{process},\"f\":\"get\",\"key\":\"a\"}}\n");
        tangled += &format!("{{\"type\":\"ok\",\"process\":{process},\"value\":{value}}}\n");
    }
    let (verdict, text) = checked(&tangled);
    assert_eq!(verdict, Judgement::Unknown, "{text}");
    let wanted = "\
unknown: the search gave up on 1 of 1 key
  a: 73 operations, up to 62 in flight at once (line 62)";
    assert_eq!(text, wanted);
    let stale = fixtures()["stale-read"]
        .replace("\"process\":1", "\"process\":201")
        .replace("\"process\":2,", "\"process\":202,");
    assert_eq!(checked(&(tangled + &stale)).0, Judgement::NotLinearizable);
}

#[test]
fn a_long_history_needs_only_a_small_budget() {
    let mut text = String::new();
    for number in 0..20_000 {
        let process = number % 5;
        let key = number % 8;
        text += &format!("{{\"type\":\"invoke\",\"process\":{process},\"f\":\"incr\",\"key\":\"k{key}\"}}\n");
        text += &format!("{{\"type\":\"ok\",\"process\":{process},\"value\":{}}}\n", number / 8 + 1);
    }
    let (verdict, message) = checked(&text);
    assert_eq!(verdict, Judgement::Linearizable);
    assert_eq!(message, "linearizable: one order explains all responses (20000 operations, 8 keys)");
}

/// Invalid histories, each with part of its expected error.
const WRONG: [(&str, &str); 26] = [
    ("{", "line 1: column 1: EOF while parsing an object"),
    ("3", "line 1: expected an entry, such as {"),
    (r#"{"type":"invoke"}"#, "line 1: expected process: a number or a name"),
    (r#"{"type":"begin","process":1}"#, r#"line 1: expected type: invoke, ok, fail or info; found "begin""#),
    (
        r#"{"type":"invoke","process":1,"f":"set","key":"x","vaule":"1"}"#,
        "line 1: expected value: the string or integer to store",
    ),
    (r#"{"type":"invoke","process":1,"key":"x"}"#, "line 1: expected f: set, get, append, cas, incr or sync"),
    (
        r#"{"type":"invoke","process":1,"f":"delete","value":1}"#,
        r#"line 1: expected f: set, write, put, get, read, append, cas, incr or sync; found "delete""#,
    ),
    (
        "{:type :invoke, :process 0, :f :read, :value [[:r 3 nil] [:append 4 2]]}",
        "line 1: this operation involves a transaction, but ",
    ),
    (
        "{:type :invoke, :process 0, :f :read, :value nil}\n{:type :ok, :process 0, :f :read, :value #{1 2}}",
        "line 2: this reads a set or a list; ",
    ),
    (
        r#"{"type":"invoke","process":1,"f":"enqueue","value":1}"#,
        r#"line 1: this operation involves a queue, but only read, write, cas, append and incr on single keys are supported"#,
    ),
    (
        "{\"type\":\"invoke\",\"process\":1,\"f\":\"get\",\"key\":\"x\"}\n{\"type\":\"invoke\",\"process\":2,\"f\":\"get\"}",
        "line 2: expected a key, as on line 1",
    ),
    (
        "{\"type\":\"invoke\",\"process\":1,\"f\":\"get\"}\n{\"type\":\"invoke\",\"process\":2,\"f\":\"get\",\"key\":\"x\"}",
        "line 2: expected no key, as on line 1; found \"x\"",
    ),
    (
        r#"{"type":"invoke","process":1,"f":"set","key":"x"}"#,
        "line 1: expected value: the string or integer to store",
    ),
    (
        r#"{"type":"invoke","process":1,"f":"set","key":"x","value":1.5}"#,
        "expected value: the string or integer",
    ),
    (
        r#"{"type":"invoke","process":1,"f":"cas","key":"x","value":["a"]}"#,
        "line 1: expected value: [old, new]",
    ),
    (
        r#"{"type":"invoke","process":1,"f":"cas","key":"x","value":"a"}"#,
        "line 1: expected value: [old, new]",
    ),
    (
        r#"{"type":"ok","process":1,"value":"1"}"#,
        "line 1: expected an invoke from process 1 before this response",
    ),
    (
        "{\"type\":\"invoke\",\"process\":1,\"f\":\"get\",\"key\":\"x\"}\n\n{\"type\":\"invoke\",\"process\":1,\"f\":\"get\",\"key\":\"x\"}",
        "line 3: expected ok, fail or info for the operation that process 1 invoked on line 1, but found another invoke",
    ),
    (
        "{\"type\":\"invoke\",\"process\":1,\"f\":\"get\",\"key\":\"x\"}\n{\"type\":\"ok\",\"process\":1,\"key\":\"y\"}",
        "line 2: expected the response to `get x`, which process 1 invoked on line 1",
    ),
    (
        "{\"type\":\"invoke\",\"process\":1,\"f\":\"incr\",\"key\":\"x\"}\n{\"type\":\"ok\",\"process\":1}",
        "line 2: expected value: the integer after the increment",
    ),
    (
        "{\"type\":\"invoke\",\"process\":1,\"f\":\"set\",\"key\":\"x\",\"value\":1}\n{\"type\":\"ok\",\"process\":1,\"value\":2}",
        "line 2: expected the value from the invoke (\"1\") or no value; found 2",
    ),
    (
        "{\"type\":\"invoke\",\"process\":1,\"f\":\"cas\",\"key\":\"x\",\"value\":[1,2]}\n{\"type\":\"ok\",\"process\":1,\"value\":true,\"found\":3}",
        "line 2: `found` is only allowed when the value is false",
    ),
    (
        "{\"type\":\"invoke\",\"process\":1,\"f\":\"incr\",\"key\":\"x\",\"seq\":1}\n{\"type\":\"ok\",\"process\":1,\"value\":1}\n{\"type\":\"invoke\",\"process\":1,\"f\":\"incr\",\"key\":\"x\",\"seq\":1}",
        "line 3: seq 1 was already used on line 1, and that operation has completed",
    ),
    ("{:type :invoke, :process 0\n :f :read", "line 1: invalid EDN: unexpected end of input"),
    ("\n[{:type :ok, :process 0}]", "line 2: expected an invoke from process 0 before this response"),
    ("[{:type :info, :process :nemesis}]\n\n{:type :info}", "line 3: expected process: a number or a name"),
];

#[test]
fn errors_give_the_line_and_what_was_expected() {
    for (text, wanted) in WRONG {
        let message = check_history(text, BUDGET).map_or_else(
            |message| message,
            |report| {
                assert_eq!(report.judgement, Judgement::Unknown, "{text}");
                report.text.replace(" couldn't be checked", "")
            },
        );
        assert!(message.contains(wanted), "{text}\n  actual:   {message}\n  expected: {wanted}");
    }
}

#[test]
fn deeply_nested_values_are_rejected() {
    let deep = format!("{{\"type\":\"invoke\",\"process\":1,\"value\":{}", "[".repeat(9_000));
    assert!(check_history(&deep, BUDGET).expect_err("it's nested too deeply").starts_with("line 1: "));
}

#[test]
fn the_documented_examples_have_the_stated_verdicts() {
    let document = std::fs::read_to_string(root().join("docs/history.md")).expect("the path exists");
    let mut blocks = document.split("```");
    let mut count = 0;
    while let (Some(before), Some(block)) = (blocks.next(), blocks.next()) {
        let history = block.strip_prefix("jsonl\n").or_else(|| block.strip_prefix("edn\n"));
        let Some(history) = history else { continue };
        let says_not = before.trim_end().ends_with("not linearizable:");
        let wanted = if says_not { Judgement::NotLinearizable } else { Judgement::Linearizable };
        assert_eq!(checked(history).0, wanted, "{history}");
        count += 1;
    }
    assert!(count >= 2, "it has examples");
}

/// Returns a deterministic random number generator (xorshift, Marsaglia 2003).
pub(crate) fn random() -> impl FnMut(usize) -> usize {
    let mut random = 0x2545_f491_4f6c_dd1d_u64;
    move |bound| {
        random ^= random << 13;
        random ^= random >> 7;
        random ^= random << 17;
        usize::try_from(random >> 1).expect("usize has 64 bits") % bound
    }
}

/// Swaps, duplicates or truncates a line, or corrupts some of its characters.
fn mangle(lines: &mut [Vec<u8>], below: &mut impl FnMut(usize) -> usize) {
    let one = below(lines.len());
    let other = below(lines.len());
    let at = below(lines[one].len().max(1));
    match below(5) {
        0 => lines.swap(one, other),
        1 => lines[one] = lines[other].clone(),
        2 => lines[one].truncate(at),
        3 => {
            if let Some(byte) = lines[one].get_mut(at) {
                *byte = b"{}[]\",:019ntf"[at % 13];
            }
        }
        _ => {
            let digits = lines[one].iter_mut().filter(|byte| byte.is_ascii_digit());
            digits.for_each(|byte| *byte = b'3');
        }
    }
}

#[test]
fn mutated_histories_are_checked_or_rejected() {
    let texts: Vec<String> = fixtures().into_values().filter(|text| !text.is_empty()).collect();
    let mut below = random();
    let mut checked = [0; 3];
    for _ in 0..4_000 {
        let text = &texts[below(texts.len())];
        let mut lines: Vec<Vec<u8>> = text.lines().map(|line| line.as_bytes().to_vec()).collect();
        for _ in 0..1 + below(3) {
            mangle(&mut lines, &mut below);
        }
        let text = lines.join(&b'\n');
        match check_history(&String::from_utf8_lossy(&text), SMALL_BUDGET) {
            Ok(report) => checked[report.judgement as usize] += 1,
            Err(message) => assert!(message.starts_with("line "), "{message}"),
        }
    }
    assert!(checked.iter().all(|count| *count > 100), "each verdict is common: {checked:?}");
}

#[test]
fn long_values_are_supported_and_elided_in_reports() {
    let mut text = String::new();
    let mut whole = String::new();
    for number in 0..2_000 {
        let process = number % 4;
        let value = format!("{number:0100}");
        text += &format!(
            "{{\"type\":\"invoke\",\"process\":{process},\"f\":\"append\",\"value\":\"{value}\"}}\n"
        );
        text += &format!("{{\"type\":\"ok\",\"process\":{process}}}\n");
        whole += &value;
    }
    let read = |value: &str| {
        format!(
            "{{\"type\":\"invoke\",\"process\":9,\"f\":\"read\"}}\n{{\"type\":\"ok\",\"process\":9,\"value\":\"{value}\"}}\n"
        )
    };
    assert_eq!(checked(&(text.clone() + &read(&whole))).0, Judgement::Linearizable);
    let (verdict, message) = checked(&(text + &read(&whole[1..])));
    assert_eq!(verdict, Judgement::NotLinearizable);
    assert!(message.len() < 10_000 && message.contains("… 199879 characters …"), "{message}");
}

#[test]
fn concurrent_appends_are_ordered_by_what_was_read() {
    let mut below = random();
    let mut text = String::new();
    let mut whole = String::new();
    for round in 0..60 {
        let mut order: Vec<usize> = (0..50).collect();
        for place in 0..50 {
            text += &format!(
                "{{\"type\":\"invoke\",\"process\":{place},\"f\":\"append\",\"value\":\"{round}.{place};\"}}\n"
            );
            order.swap(place, below(50));
        }
        order.iter().for_each(|place| whole += &format!("{round}.{place};"));
        order.iter().for_each(|place| text += &format!("{{\"type\":\"ok\",\"process\":{place}}}\n"));
        text += "{\"type\":\"invoke\",\"process\":99,\"f\":\"get\"}\n";
        text += &format!("{{\"type\":\"ok\",\"process\":99,\"value\":\"{whole}\"}}\n");
    }
    assert_eq!(checked(&text).0, Judgement::Linearizable);
    let other = whole.replace("59.7;", "59.77;");
    let report = check_history(&text.replace(&whole, &other), 10 * SMALL_BUDGET).expect("the input is valid");
    assert_eq!(report.judgement, Judgement::NotLinearizable);
}

#[test]
fn reading_an_empty_string_only_matches_a_missing_value() {
    let read =
        "{\"type\":\"invoke\",\"process\":1,\"f\":\"get\"}\n{\"type\":\"ok\",\"process\":1,\"value\":\"\"}\n";
    let set =
        "{\"type\":\"invoke\",\"process\":1,\"f\":\"set\",\"value\":1}\n{\"type\":\"ok\",\"process\":1}\n";
    assert_eq!(checked(&format!("{read}{set}")).0, Judgement::Linearizable);
    assert_eq!(checked(&format!("{set}{read}")).0, Judgement::NotLinearizable);
}

#[test]
fn a_mismatched_cas_can_report_the_value_it_found() {
    let history = |found: &str| {
        format!(
            "{{\"type\":\"invoke\",\"process\":1,\"f\":\"set\",\"value\":1}}\n{{\"type\":\"ok\",\"process\":1}}\n\
             {{\"type\":\"invoke\",\"process\":1,\"f\":\"cas\",\"value\":[5,6]}}\n\
             {{\"type\":\"ok\",\"process\":1,\"value\":false{found}}}\n"
        )
    };
    let verdicts =
        ["", ",\"found\":1", ",\"found\":2", ",\"found\":null"].map(|found| checked(&history(found)).0);
    let yes = Judgement::Linearizable;
    let no = Judgement::NotLinearizable;
    assert_eq!(verdicts, [yes, yes, no, no]);
}

#[test]
fn jepsen_output_is_accepted_unchanged() {
    let text = r#"
        ; two registers: the key stands in the value
        [#jepsen.history.Op{:index 0, :time 17, :type :invoke, :process 0, :f :write, :value [7 1]}
         #jepsen.history.Op{:index 1, :time 18, :type :info, :process :nemesis, :f :kill, :value {"n1" 0.5}}
         #jepsen.history.Op{:index 2, :time 19, :type :ok, :process 0, :f :write, :value [7 1], :node "n1"}
         #jepsen.history.Op{:index 3, :time 20, :type :invoke, :process 1, :f :cas, :value [7 [1 2]]}
         #jepsen.history.Op{:index 4, :time 21, :type :fail, :process 1, :f :cas, :value [7 [1 2]], :error [:http 412]}
         #jepsen.history.Op{:index 5, :time 22, :type :invoke, :process 0, :f :read, :value [8 nil]}
         #jepsen.history.Op{:index 6, :time 23, :type :ok, :process 0, :f :read, :value [8 nil]}
         #jepsen.history.Op{:index 7, :time 24, :type :invoke, :process 0, :f :read, :value [7 nil]}
         #jepsen.history.Op{:index 8, :time 25, :type :ok, :process 0, :f :read, :value [7 1]}]"#;
    let (verdict, message) = checked(text);
    assert_eq!(verdict, Judgement::Linearizable);
    let wanted = "\
linearizable: one order explains all responses (4 operations, 2 keys)
ignored 1 non-client entry
ignored fields: node";
    assert_eq!(message, wanted);
    let (verdict, message) =
        checked(&text.replace(":process 0, :f :read, :value [7 1]", ":process 0, :f :read, :value [7 2]"));
    assert_eq!(verdict, Judgement::NotLinearizable, "the failed cas had no effect");
    assert!(message.contains("lines 10-11: process 0 get 7 → \"2\""), "{message}");
}
