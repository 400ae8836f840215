//! Recognises the names that log rotation gives to a log's older files.

/// A rotation count has at most this many digits.
const MAX_COUNT_DIGITS: usize = 3;
/// A date or a Unix time has at least this many digits.
const MIN_DATE_DIGITS: usize = 8;

/// Returns the name that a file had before it was rotated: `etcd.log` for `etcd.log.2.gz`,
/// `etcd.log-20260301` and `etcd-2026-03-01T12-00-00.000.log`. Any other name is returned unchanged.
pub fn original_name(name: &str) -> String {
    let name = name.trim_suffix(".gz");
    match name.strip_suffix(".log") {
        Some(stem) => format!("{}.log", without_date(stem).unwrap_or(stem)),
        None => without_date(name).or_else(|| without_count(name)).unwrap_or(name).to_owned(),
    }
}

fn without_count(name: &str) -> Option<&str> {
    let (stem, count) = name.rsplit_once('.')?;
    let is_count =
        (1..=MAX_COUNT_DIGITS).contains(&count.len()) && count.bytes().all(|byte| byte.is_ascii_digit());
    // The last part of an IP address isn't a count.
    (is_count && stem.ends_with(char::is_alphabetic)).then_some(stem)
}

fn without_date(name: &str) -> Option<&str> {
    let is_date = |text: &str| {
        let digits = text.split(|c: char| !c.is_ascii_digit()).next().unwrap_or_default().len();
        let is_iso = digits == "2026".len() && text.get(..4).zip(text.get(4..5)).is_some_and(is_year);
        (digits >= MIN_DATE_DIGITS || (is_iso && text.len() >= "2026-03-01".len()))
            && text.chars().all(|c| c.is_ascii_digit() || "-_.:TZ".contains(c))
    };

    let mut separators = name.match_indices(['.', '-', '_']).map(|(at, _)| at);
    separators.find(|at| is_date(&name[at + 1..])).map(|at| &name[..at])
}

/// Returns true for four digits and a separator that can begin a date.
fn is_year((digits, separator): (&str, &str)) -> bool {
    digits.starts_with("20") && separator == "-"
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rotated_files_have_the_name_of_their_log() {
        for name in [
            "node1.log",
            "node1.log.1",
            "node1.log.12.gz",
            "node1.log.gz",
            "node1.log-20260301.gz",
            "node1.log.2026-03-01",
            "node1.log.2026-03-01T12-00-00",
            "node1.log.20260301-120000.gz",
            "node1-2026-03-01T12-00-00.000.log",
            "node1-1772366400000000000.log",
        ] {
            assert_eq!(original_name(name), "node1.log", "{name}");
        }
        assert_eq!(original_name("/var/log/syslog.1"), "/var/log/syslog");
    }

    #[test]
    fn numbers_that_name_a_server_are_kept() {
        for name in
            ["node-1.log", "node.1.log", "10.0.0.1", "ip-10-0-0-1.log", "2026-03-01/a.log", "db-27017"]
        {
            assert_eq!(original_name(name), name);
        }
    }
}
