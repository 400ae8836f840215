//! Classifies a file as a scenario, a client history or a server log by looking at its first lines.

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

impl Kind {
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

/// Classifies a file from its first lines, which must already be unwrapped.
pub(crate) fn kind<'a>(lines: impl Iterator<Item = &'a str> + Clone) -> Kind {
    let content = lines.map(str::trim).filter(|line| !line.is_empty() && !line.starts_with(['#', ';']));
    if content.clone().next().is_some_and(is_header) {
        return Kind::Scenario;
    }
    if content.clone().next().is_some_and(is_table_of_operations) {
        return Kind::History;
    }

    let [histories, logs] =
        [is_history_line, is_log_line].map(|matches| content.clone().filter(|line| matches(line)).count());
    match () {
        // Other records also have `type` and `process` fields, so require an invocation.
        () if histories > logs && content.clone().any(|line| line.contains("invoke")) => Kind::History,
        () if logs > 0 => Kind::Log,
        () => Kind::Other,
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

/// Returns true for a history entry: a JSON or EDN map with the right fields, or a row of Jepsen's
/// `history.txt`.
fn is_history_line(line: &str) -> bool {
    let has = |name: &str| line.contains(&format!("\"{name}\"")) || line.contains(&format!(":{name} "));
    let is_map = line.starts_with(['{', '[', '(', '#']) && has("type") && (has("f") || has("process"));
    let mut words = line.split_whitespace().skip(1);
    is_map
        || words.any(|word| matches!(word, ":invoke" | ":ok" | ":fail" | ":info"))
            && words.next().is_some_and(|f| f.starts_with(':'))
}

/// Returns true for the header of a history in table form.
fn is_table_of_operations(line: &str) -> bool {
    let has =
        |wanted: &str| line.split([',', ';', '\t']).any(|name| name.trim().eq_ignore_ascii_case(wanted));
    has("type") && has("process")
}

/// Returns true if a line has a timestamp, mentions a term, or is in a format described in `docs/trace.md`.
fn is_log_line(line: &str) -> bool {
    let fields = ["\"server\"", "\"nid\"", "\"members\"", "\"msg\"", "\"position\"", "\"@message\""];
    line.contains(" term ")
        || crate::time::leading_time(line).is_some()
        || (line.starts_with('{') && fields.iter().any(|field| line.contains(field)))
        || (line.contains(" -> ") && line.starts_with(|c: char| c.is_ascii_digit()))
}
