//! Extracts the length of a stall from the line that reports it, so that the planner can use it.

use super::fields::text_after;

/// The text that precedes the length, and the planner's name for the system that logs it.
const PREFIXES: [(&str, &str); 6] = [
    ("exceeded-duration", "etcd"),
    ("ms timeout for ", "etcd"),
    ("slow fdatasync\",\"took", "etcd"),
    ("sync duration of ", "etcd"),
    ("Readloop processing time", "nats"),
    ("took extra", "raft"),
];

/// Returns the length in microseconds, and the system.
pub(super) fn pause(text: &str) -> Option<(u64, &'static str)> {
    PREFIXES.iter().find_map(|(prefix, system)| Some((duration(text_after(text, prefix)?)?, *system)))
}

/// Parses the first duration in the text, such as `289.6ms` or `1.2s`.
fn duration(text: &str) -> Option<u64> {
    let text = text.trim_start_matches(|c: char| !c.is_ascii_digit());
    let end = text.find(|c: char| !c.is_ascii_digit() && c != '.')?;
    let units = [("ms", 1_000), ("s", 1)];
    let (_, per_second) = units.into_iter().find(|(unit, _)| text[end..].trim_start().starts_with(unit))?;
    Some(files::time::seconds(&text[..end])?.unsigned_abs() / per_second)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_length_of_a_stall_is_parsed() {
        for (text, found) in [
            (
                r#""heartbeat-interval":"100ms","expected-duration":"200ms","exceeded-duration":"289.641ms""#,
                289_641,
            ),
            ("failed to send out heartbeat on time (exceeded the 100ms timeout for 1.5s)", 1_500_000),
            ("wal: sync duration of 4.1s, expected less than 1s", 4_100_000),
            (r#""msg":"slow fdatasync","took":"1.25s","expected-duration":"1s""#, 1_250_000),
            ("Readloop processing time: 2.3s", 2_300_000),
        ] {
            assert_eq!(pause(text).map(|(duration, _)| duration), Some(found), "{text}");
        }
        for text in
            ["sync duration of 99999999999999999999s", "sync duration of 1h", "took extra", "heartbeat"]
        {
            assert_eq!(pause(text), None, "{text}");
        }
    }
}
