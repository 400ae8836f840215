//! Checks that every statement has a line that supports it, and that every printed time is on such a line.

use files::time::{Time, leading_time, time_of_day};
use logs::summary::Statement;
use logs::{Observed, Summary};
use std::collections::BTreeSet;

/// The statements that say what the logs lack, and so need no line, as their field and kind.
const ABSENCES: [(&str, &str); 5] = [
    ("state", "unknown"),
    ("doubt", "not-joined"),
    ("doubt", "no-quorum"),
    ("doubt", "disputed"),
    ("doubt", "unclear-stop"),
];

fn statements(summary: &Summary) -> Vec<(&'static str, &Statement)> {
    let past_causes = summary.past_outages.iter().flat_map(|outage| &outage.cause);
    let mut all = vec![("state", &summary.state)];
    all.extend(summary.doubt.iter().map(|doubt| ("doubt", doubt)));
    all.extend(summary.cause.iter().chain(past_causes).map(|cause| ("cause", cause)));
    all.extend(summary.leader_loss.iter().map(|loss| ("leaderLoss", loss)));
    all.extend(summary.findings.iter().map(|finding| ("findings", finding)));
    all.extend(summary.violations.iter().map(|violation| ("violations", violation)));
    all
}

/// Returns the times of day in a sentence, apart from those in quoted messages.
fn printed_times(sentence: &str) -> impl Iterator<Item = &str> {
    let words = sentence.split(['“', '”']).step_by(2).flat_map(|part| part.split(' '));
    let words = words.map(|word| word.trim_end_matches(['.', ',', ';']));
    words.filter(|word| word.replace(|c: char| c.is_ascii_digit(), "0") == "00:00:00.000")
}

/// Returns the times of day on a log line, both as they're written and in the answer's time zone.
fn times_on(line: &str, observed: &Observed) -> Vec<String> {
    let written = line.match_indices(':').filter_map(|(at, _)| leading_time(line.get(at.checked_sub(2)?..)?));
    let times = written.chain(files::unwrap(line, &|_| true, &mut drop).at);
    let times = times.chain(
        line.split([':', ',', '}'])
            .filter_map(|number| Some(Time { micros: number.parse().ok()?, utc_offset: 0, is_dated: true })),
    );
    times
        .flat_map(|time| {
            [time.utc_offset, observed.utc_offset].map(|zone| time_of_day(time.micros.saturating_add(zone)))
        })
        .collect()
}

pub(crate) fn check(observed: &Observed) {
    let assert_on_line = |sentence: &str, line: &str| {
        for time in printed_times(sentence) {
            assert!(
                times_on(line, observed).iter().any(|own| own == time),
                "“{sentence}” isn't from: {line}"
            );
        }
    };

    let summary = observed.summary();
    for (field, Statement { kind, evidence, text, .. }) in statements(&summary) {
        assert!(evidence.is_some() || ABSENCES.contains(&(field, kind)), "no line supports “{text}”");
        let (time, line) = evidence.as_ref().map_or(("", ""), |line| (&line.time, &line.text));
        assert_on_line(time, line);

        // This is the only statement with two times. The second comes from a later line.
        if *kind == "no-leader-earlier" {
            let logged: BTreeSet<String> =
                observed.lines.iter().flat_map(|line| times_on(&line.text, observed)).collect();
            assert!(printed_times(text).all(|time| logged.contains(time)), "{text}");
        } else {
            assert_on_line(text, line);
        }
    }

    for outage in &summary.past_outages {
        assert_on_line(&outage.until.time, &outage.until.text);
    }
    for (position, _) in observed.answer().timeline {
        let when = observed.when(position);
        let padding = if when.contains('.') { "" } else { ".000" };
        assert_on_line(&(when + padding), &observed.lines[position].text);
    }
}
