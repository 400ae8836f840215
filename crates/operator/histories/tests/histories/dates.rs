//! Tests for times that are written as dates.

use histories::{BUDGET, HistoryReport, Judgement, check_history};

/// Checks a file that lists a read of an unset key before a write. The read is stale if it happened later.
fn checked(read_at: &str, written_at: &str) -> HistoryReport {
    let text = format!(
        "type\tprocess\tf\tvalue\ttime\ninvoke\t2\tget\t\t{read_at}\nok\t2\tget\t\t{read_at}\n\
         invoke\t1\tset\ta\t{written_at}\nok\t1\tset\ta\t{written_at}"
    );
    check_history(&text, BUDGET).expect("it has operations")
}

#[test]
fn dates_are_read_as_programs_and_spreadsheets_write_them() {
    for (earlier, later) in [
        ("2026-03-01T12:00:01.000000001Z", "2026-03-01T12:00:01.000000002Z"),
        ("2026-03-01 12:00:01,250", "2026-03-01 12:00:01,3"),
        ("2026-03-01 12:00:01.250 UTC", "2026-03-01T12:00:02Z"),
        ("2026-03-01 12:00:01.250 CET", "2026-03-01 12:00:02 CET"),
        ("2026-03-01 12:00:01 America/Lima", "2026-03-01 13:00:01 America/Lima"),
        ("2026-03-01 13:00:01.25+02", "2026-03-01 12:00:01.25+00"),
        ("2026-03-01 17:15:00 +0530 IST m=+0.000012", "2026-03-01 12:00:00 +0000 UTC m=+0.5"),
        ("2026-10-25T02:30+02:00[Europe/Paris]", "2026-10-25T02:10:00.5+01:00[Europe/Paris]"),
        ("Sat Feb 28 2026 13:00:01 GMT+0100 (Central European Time)", "Sun Mar 01 2026 01:00:01 GMT-0500"),
        ("Sat, 28 Feb 2026 12:00:01 GMT", "Sun, 01 Mar 2026 12:00:01 GMT"),
        ("Wed Dec 31 12:00:01 CET 2025", "Thu Jan  1 12:00:01 CET 2026"),
        ("3/1/2026 9:00", "3/2/2026 8:00"),
        ("1/31/2026 12:00:01", "2/1/2026 12:00:01"),
        ("31.01.2026 12:00:01", "01.02.2026 12:00:01"),
        ("3/1/26 12:30:00 AM", "3/1/26 1:30:00 AM"),
        ("3/1/2026, 12:30:00\u{202f}PM", "3/1/2026, 1:30:00\u{202f}PM"),
        ("28-Feb-2026 12:00:01", "1-March-2026 12:00:01"),
        ("[2026/02/28 12:00:01]", "[2026/03/01 12:00:01]"),
        ("[3/1/2026 12:30:01 PM]", "[3/1/2026 1:30:01 PM]"),
        ("2026-03-01 14:00:01 UTC +02:00", "2026-03-01 12:00:40 UTC +00:00"),
        ("Sunday 2026-03-01 14:00:01 GMT +0200", "2026-03-01T12:00:40Z[UTC]"),
        ("2026-03-01 16:00:01 +0400 +04 m=+0.5", "2026-03-01 09:00:02 GMT-0300 (GMT-03:00)"),
    ] {
        assert_eq!(checked(later, earlier).judgement, Judgement::NotLinearizable, "{earlier}");
        assert_eq!(checked(earlier, later).judgement, Judgement::Linearizable, "{earlier}");
    }
}

#[test]
fn a_time_without_a_date_is_read_as_spreadsheets_write_it() {
    for (earlier, later) in [("9:59:58", "10:00:00.5"), ("11:59:58 AM", "1:00:00 PM")] {
        assert_eq!(checked(earlier, later).judgement, Judgement::Linearizable, "{earlier}");
        assert_eq!(checked(later, earlier).judgement, Judgement::Unknown, "it may be on the next day");
    }
}

#[test]
fn a_time_is_not_read_in_part() {
    for time in [
        "2026-03-01 14:00:01 UTC +2",
        "2026-03-01 14:00:01 UTC (+02:00)",
        "2026-03-01 14:00:01 GMT Daylight Time",
        "2026-03-01 14:00:01 Z +02:00",
        "2026-03-01 14:00:01 +0000 +0200",
        "2026-03-01 02:00:01 +02:00 PM",
        "UTC+2 2026-03-01 14:00:01",
        "PM 3/1/2026 2:00:01",
    ] {
        let text = checked(time, time).text;
        assert!(text.starts_with("unknown: line 2 couldn't be checked: expected time"), "{time}: {text}");
    }
}

#[test]
fn dates_that_could_be_in_either_order_are_not_guessed() {
    for (one, other, line, why) in [
        ("1/2/2026 12:00:01", "2/1/2026 12:00:01", 2, "the order depends on which numbers are the day"),
        ("28/02/26 12:00:01", "01/03/26 12:00:01", 2, "the order depends on which numbers are the day"),
        ("1/13/2026 12:00:01", "14/1/2026 12:00:01", 4, "expected time in the same format as on line 2"),
        ("2026-10-25 02:30:00 CEST", "2026-10-25 02:10:00 CET", 4, "its time zone differs"),
        ("2026-03-01 12:00:00", "2026-03-01 12:30:00+01:00", 4, "its time zone differs"),
        ("2026-02-30 12:00:00", "2026-03-01 12:00:00", 2, "expected time: a number"),
        ("2026-03-01 12:30:00 p.m.", "2026-03-01 1:30:00 p.m.", 2, "expected time: a number"),
    ] {
        let text = checked(one, other).text;
        assert!(text.starts_with(&format!("unknown: line {line} couldn't be checked: {why}")), "{text}");
    }
}
