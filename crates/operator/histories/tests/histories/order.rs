//! Tests for histories whose lines aren't in order, because two clients' files were joined.

use histories::{BUDGET, Judgement, check_history};

/// Returns a history in which the first two lines read x and the last two write it. `fields` are added to the four lines.
fn history(read: &str, fields: [String; 4]) -> String {
    let [a, b, c, d] = fields;
    format!(
        r#"{{"type":"invoke","process":2,"f":"get","key":"x"{a}}}
{{"type":"ok","process":2,"value":{read}{b}}}
{{"type":"invoke","process":1,"f":"set","key":"x","value":1{c}}}
{{"type":"ok","process":1{d}}}"#
    )
}

/// Formats four values of a field, which are separated by spaces. `_` leaves the field out.
fn field(name: &str, values: &str) -> [String; 4] {
    let format = |value| if value == "_" { String::new() } else { format!(",\"{name}\":{value}") };
    Vec::from_iter(values.split(' ').map(format)).try_into().expect("there are four values")
}

fn both(indexes: &str, times: &str) -> [String; 4] {
    let (indexes, times) = (field("index", indexes), field("time", times));
    [0, 1, 2, 3].map(|line| indexes[line].clone() + &times[line])
}

/// Asserts that the write is taken to come first.
#[track_caller]
fn assert_sorted(history: impl Fn(&str) -> String) {
    for (read, wanted) in [("null", Judgement::NotLinearizable), ("1", Judgement::Linearizable)] {
        let report = check_history(&history(read), BUDGET).expect("it has operations");
        assert_eq!(report.judgement, wanted, "{}\n{}", history(read), report.text);
    }
}

#[test]
fn times_are_read_in_every_notation() {
    for times in [
        r#""1767225603000000000" "1767225604000000000" "1767225601000000000" "1767225602000000000""#,
        r#""1767225600000000003" "1767225600000000004" "1767225600000000001" "1767225600000000002""#,
        "1767225603000000000.0 1767225604000000000.0 1767225601000000000.0 1767225602000000000.0",
        "18000000000000000003 18000000000000000004 18000000000000000001 18000000000000000002",
        "1.1e3 2e3 9.5e2 1000",
        "3e-9 4e-9 1e-9 2e-9",
        "-0.25 0 -1.5 -0.5",
        r#""1,5E+3" "1600" "2,125" "3,5""#,
        r#""3,500" "4,500" "1,500" "2,500""#,
    ] {
        assert_sorted(|read| history(read, field("time", times)));
    }

    assert_sorted(|read| {
        format!(
            "type;process;f;key;value;time\ninvoke;2;get;x;;3,5\nok;2;get;x;{read};4,5\ninvoke;1;set;x;1;1,5\nok;1;set;x;1;2,5"
        )
    });
}

#[test]
fn a_point_in_a_table_may_separate_thousands() {
    let table = |times: [&str; 4]| {
        let rows = ["invoke;2;get;", "ok;2;get;", "invoke;1;set;1", "ok;1;set;1"];
        let rows = rows.iter().zip(times).map(|(row, time)| format!("{row};{time}\n"));
        check_history(&format!("type;process;f;value;time\n{}", String::from_iter(rows)), BUDGET)
            .expect("it has operations")
    };
    assert!(
        table(["1.003", "1.004", "901", "902"])
            .text
            .starts_with("unknown: line 2 couldn't be checked: the `.`")
    );
    assert_eq!(table(["1.003", "2", "0.901", "1"]).judgement, Judgement::NotLinearizable);
}

#[test]
fn an_index_only_gives_the_order_if_it_is_unique() {
    assert_sorted(|read| history(read, field("index", "2 3 0 1")));
    for indexes in ["0 1 0 1", "0 0 1 1", "0 _ 1 _", "2 3 0 1"] {
        assert_sorted(|read| history(read, both(indexes, "3 4 1 2")));
    }

    // A clock that steps back during an operation can't be the better witness.
    assert_sorted(|read| history(read, both("2 3 0 1", "1 2 4 3")));
}

#[test]
fn the_order_of_the_lines_is_no_substitute_for_unusable_times() {
    for (fields, line, why) in [
        (field("time", "3 _ 1 2"), 2, "expected time, as on line 1"),
        (field("time", "null 4 1 2"), 1, "expected time, as on line 2"),
        (field("time", r#"3 4 "1ms" 2"#), 3, "expected time: a number"),
        (field("time", r#"3 4 "1,000,000" 2"#), 3, "expected time: a number"),
        (field("time", r#""1,003" "1,004" 901 902"#), 1, "the `,` in the time could separate thousands"),
        (
            field("time", r#"3 4 "2026-03-01T12:00:00Z" 2"#),
            3,
            "expected time in the same format as on line 1",
        ),
        (field("time", "30 4 10 2"), 2, "its time is before that of the same client on line 1"),
        (field("index", "3 2 0 1"), 2, "its index is before that of the same client on line 1"),
        (
            field("time", r#""23:59:58" "23:59:59" "00:00:01" "00:00:02""#),
            3,
            "its time is before that of line 2, but could be on a later day",
        ),
        (field("index", "0 1 0 1"), 3, "its index repeats that of line 1"),
        (field("index", "2 3 _ _"), 3, "expected index, as on line 1"),
        (field("timestamp", "3 4 1 2"), 3, "the lines aren't in order of timestamp"),
        (field("began", "3 3 1 2"), 3, "the lines aren't in order of began"),
        (field("time_us", "1 4 2 3"), 3, "the lines aren't in order of time_us"),
        (both("0 1 2 3", "3 4 1 2"), 3, "its index and its time give different orders"),
    ] {
        for read in ["null", "1"] {
            let report = check_history(&history(read, fields.clone()), BUDGET).expect("it has operations");
            let wanted = format!("unknown: line {line} couldn't be checked: {why}");
            assert!(report.text.starts_with(&wanted), "{}", report.text);
            assert_eq!((report.judgement, report.was_given_up), (Judgement::Unknown, false));
        }
    }
}

#[test]
fn round_times_only_pass_if_they_order_the_clients() {
    for [early, late] in [
        [r#""3/1/2026\t12:00""#, r#""3/1/2026\t12:01""#],
        [r#""2026-03-01T12:00:00Z""#, r#""2026-03-01T12:01:00Z""#],
        ["1.76723E+18", "1.76724E+18"],
        ["1.77237E+12", "1.77238E+12"],
    ] {
        assert_sorted(|read| history(read, field("time", &[late, late, early, early].join(" "))));

        let tied = history("null", field("time", &[early, early, early, late].join(" ")));
        let text = check_history(&tied, BUDGET).expect("it has operations").text;
        assert!(text.starts_with("unknown: line 3 couldn't be checked: it has the same time"), "{text}");
    }
}

#[test]
fn equal_times_only_pass_with_an_index() {
    let times = "46082.5 46082.5 46082.5 46082.5";
    let text = check_history(&history("null", field("time", times)), BUDGET).expect("it has operations").text;
    assert!(text.contains("the times are too coarse to order the clients"), "{text}");

    assert_sorted(|read| history(read, both("2 3 0 1", times)));
}

#[test]
fn a_time_may_leave_out_zero_seconds_as_in_java() {
    let times = field("time", r#""12:00" "12:00" "12:00" "12:00:01""#);
    let report = check_history(&history("null", times), BUDGET).expect("it has operations");
    assert_eq!(report.judgement, Judgement::Linearizable, "{}", report.text);
}

#[test]
fn joined_tables_are_one_history_if_they_have_times() {
    for second in [
        "type,process,f,value,time\ninvoke,1,set,1,1\nok,1,set,1,2",
        "\u{feff}sep=,\ntype,process,f,value,time\r\ninvoke,1,set,1,1\r\nok,1,set,1,2",
    ] {
        assert_sorted(|read| {
            format!("type,process,f,value,time\ninvoke,2,get,,3\nok,2,get,{read},4\n{second}")
        });
    }

    let untimed =
        "type,process,f,value\ninvoke,2,get,\nok,2,get,\ntype,process,f,value\ninvoke,1,set,1\nok,1,set,1";
    let text = check_history(untimed, BUDGET).expect("it has operations").text;
    assert!(text.starts_with("unknown: line 4 couldn't be checked: another file starts here"), "{text}");
}

#[test]
fn a_clock_that_steps_back_between_operations_makes_the_order_unknown() {
    let rows = "type,process,f,value,time\ninvoke,1,set,a,7\nok,1,set,a,8\ninvoke,1,get,,3\nok,1,get,,4";
    let report = check_history(rows, BUDGET).expect("it has operations").text;
    assert!(report.starts_with("unknown: line 4 couldn't be checked: its time is before"), "{report}");
}

#[test]
fn a_field_that_only_responses_have_is_a_time_if_it_rises_for_all_clients() {
    let rows = [(1, 3), (1, 4), (2, 1), (2, 2)]
        .map(|(who, at)| format!("invoke,{who},set,a,\nok,{who},set,a,{at}\n"));
    let report = check_history(&format!("type,process,f,value,ended\n{}", rows.concat()), BUDGET);
    assert!(report.expect("it has operations").text.contains("the lines aren't in order of ended"));
}

#[test]
fn an_ignored_field_that_does_not_behave_like_a_misplaced_time_is_harmless() {
    let rows = ["invoke,1,set,a", "invoke,2,get,", "ok,2,get,a", "ok,1,set,a", "invoke,1,get,", "ok,1,get,a"];
    for (name, values) in [
        ("timestamp", ["1", "2", "2", "3", "4", "5"]),
        ("server", ["2", "1", "1", "2", "2", "2"]),
        ("latency", ["", "", "3", "9", "", "2"]),
        ("latency", ["", "", "9", "3", "", "4"]),
        ("request", ["1", "2", "2", "1", "3", "3"]),
    ] {
        let rows = String::from_iter(rows.iter().zip(values).map(|(row, value)| format!("{row},{value}\n")));
        let report = check_history(&format!("type,process,f,value,{name}\n{rows}"), BUDGET)
            .expect("it has operations");
        assert_eq!(report.judgement, Judgement::Linearizable, "{}", report.text);
    }
}
