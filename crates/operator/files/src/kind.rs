//! Classifies a file as a scenario, a client history or a server log.

/// The kind of content in a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A playground scenario.
    Scenario,
    /// A history of client requests and responses.
    History,
    /// The log output of a cluster's servers.
    Log,
    /// None of these, judging by the start of the file.
    Other,
}

/// The number of bytes of text used to classify a file.
const SAMPLE_SIZE: usize = 256 * 1024;

impl Kind {
    /// Classifies a file's text. The history and log parsers are asked, in that order, whether they recognise its start.
    pub fn of(name: &str, text: &str, is_history: fn(&str) -> bool, is_log: fn(&str) -> bool) -> Kind {
        let sample = &text[..text.floor_char_boundary(SAMPLE_SIZE)];
        let first_line =
            sample.lines().map(str::trim).find(|line| !line.is_empty() && !line.starts_with(['#', ';']));

        match () {
            () if name.to_lowercase().ends_with(".scenario") || first_line.is_some_and(is_header) => {
                Kind::Scenario
            }
            () if is_history(sample) => Kind::History,
            () if is_log(sample) => Kind::Log,
            () => Kind::Other,
        }
    }

    /// Returns the kind's lowercase name.
    pub fn name(self) -> &'static str {
        ["scenario", "history", "log", "other"][self as usize]
    }

    /// Returns a message that names the kind and suggests the command that reads it.
    pub fn wrong_kind_message(self, file: &str) -> Option<String> {
        Some(match self {
            Kind::Scenario => format!("this is a scenario; try: consensus run {file}"),
            Kind::History => format!("this is a client history; try: consensus history {file}"),
            Kind::Log => format!("this is a server log; try: consensus trace {file}"),
            Kind::Other => return None,
        })
    }
}

/// Returns true for `consensus 1`, or for `protocol raft` in case the author left out the first line.
fn is_header(line: &str) -> bool {
    let protocol = line.strip_prefix("protocol ").map(str::trim);
    if protocol.is_some_and(|name| !name.is_empty() && !name.contains([' ', '=', ':'])) {
        return true;
    }
    let version = line.strip_prefix("consensus ").map(str::trim_start);
    version.is_some_and(|version| version.starts_with(|c: char| c.is_ascii_digit()))
}
