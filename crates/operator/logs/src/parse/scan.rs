//! The first, cheap look at every line: might it be about Raft, and does it report an error?

use super::finder::Finder;
use super::meaning::Meaning;
use super::tables::{CRITICAL_PHRASES, FIRST_LINES, UNMARKED, VOCABULARIES};
use super::{link_errors, pattern};
use std::sync::LazyLock;

/// How serious a logged problem is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Severity {
    Warning,
    Error,
    /// A fatal error, an exception, or a failure with a known network error.
    Critical,
}

/// What a single pass over a line shows.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Scan {
    /// True if one of the parsers may recognise the line.
    pub(super) is_relevant: bool,
    /// The phrase in it with which a process may begin its log.
    pub(super) start: Option<&'static str>,
    pub(super) has_exception: bool,
    pub(super) has_link_error: bool,
    pub(super) severity: Option<Severity>,
}

/// What a keyword indicates.
#[derive(Clone, Copy)]
enum Keyword {
    Relevant,
    Start(&'static str),
    /// A log level. It only counts near the start of a line.
    Level(Option<Severity>),
    Failure,
    LinkError,
    Critical,
    Exception,
}

/// A log level ends within this many bytes of the start of its line.
const MAX_PREFIX: usize = 200;

/// Every line that a Raft library's parser or the JSON parser recognises contains one of these.
const RELEVANT: &[&str] = &[
    "erm",
    "aft",
    "erver\"",
    "\"members\"",
    "\"position\"",
    "\"format\"",
    "peer",
    "eartbeat",
    "uorum",
    "lection",
    "eader",
    "vot",
    "Vote",
    "luster",
    "REPL",
    "ELECTION",
    "LEAD",
    "ransition",
    "Node at",
    "to contact",
    "LAN server",
    "adding server",
    "snapshot to",
    "replication",
    "pipeline append",
    "configuration",
    "ppendEntries",
    "MsgTimeoutNow",
    ":\"fatal\"",
    ":\"panic\"",
];

/// The ways in which loggers write a level. The routine levels are listed so that they can take precedence
/// over a later word in the message.
const LEVELS: [(Option<Severity>, &[&str]); 4] = [
    (None, &["INFO", "DEBUG", "[INF]", " I | ", "l\":\"info", "\"s\":\"I\""]),
    (
        Some(Severity::Warning),
        &["WARN", "[WRN]", " W | ", "level=warn", "l\":\"warn", "l\\\":\\\"warn", "\"s\":\"W\"", "[warning]"],
    ),
    (
        Some(Severity::Error),
        &[
            "ERRO",
            "[ERR]",
            " E | ",
            "level=error",
            "l\":\"error",
            "l\\\":\\\"error",
            "\"s\":\"E\"",
            "[error]",
        ],
    ),
    (
        Some(Severity::Critical),
        &[
            "FATAL",
            "[FTL]",
            "CRITICAL",
            " C | ",
            "level=fatal",
            "l\":\"fatal",
            "l\\\":\\\"fatal",
            "l\":\"panic",
            "\"s\":\"F\"",
            "[critical]",
            "panic: ",
        ],
    ),
];

/// Words that report a failure. A first letter is left out where it may be a capital.
const FAILURES: [&str; 9] = [
    "error",
    " failed",
    "ailed to ",
    "nable to ",
    "ould not ",
    "annot ",
    "imed out",
    "imeout to ",
    "ejecting ",
];

static KEYWORDS: LazyLock<Finder<Keyword>> = LazyLock::new(|| {
    let markers = VOCABULARIES.into_iter().flat_map(|vocabulary| vocabulary.markers.iter().copied());
    let keys = markers.chain(UNMARKED.rows.iter().map(|(pattern, _)| pattern::key(pattern)));
    let keys = keys.filter(|key| !RELEVANT.iter().any(|word| key.contains(word)));
    let mut keywords: Vec<(&str, Keyword)> =
        RELEVANT.iter().copied().chain(keys).map(|word| (word, Keyword::Relevant)).collect();

    let banners = UNMARKED.rows.iter().filter(|(_, meaning)| *meaning == Meaning::Started);
    let starts = banners.map(|(phrase, _)| *phrase).chain(FIRST_LINES.concat());
    keywords.extend(starts.map(|phrase| (phrase, Keyword::Start(phrase))));

    for (severity, levels) in LEVELS {
        keywords.extend(levels.iter().map(|level| (*level, Keyword::Level(severity))));
    }
    keywords.extend(FAILURES.map(|word| (word, Keyword::Failure)));
    keywords.extend(link_errors::phrases().map(|phrase| (phrase, Keyword::LinkError)));
    keywords.extend(CRITICAL_PHRASES.map(|phrase| (phrase, Keyword::Critical)));
    keywords.push(("Exception", Keyword::Exception));

    Finder::new(keywords.into_iter())
});

pub(super) fn scan(text: &str) -> Scan {
    let mut scan = Scan::default();
    let mut level = glog_level(text).map(Some);
    let mut has_failure = false;
    let mut is_critical = false;

    for (end, keyword) in KEYWORDS.all(text) {
        match keyword {
            Keyword::Relevant => scan.is_relevant = true,
            Keyword::Level(severity) if end <= MAX_PREFIX => level = level.or(Some(severity)),
            Keyword::Level(_) => {}
            Keyword::Start(phrase) => scan.start = Some(phrase),
            Keyword::Failure => has_failure = true,
            Keyword::LinkError => scan.has_link_error = true,
            Keyword::Critical => is_critical = true,
            Keyword::Exception => scan.has_exception = true,
        }
    }

    // Some programs, such as MongoDB, log failed connections at a routine level.
    scan.severity = level.flatten();
    if is_critical || (scan.has_link_error && (has_failure || scan.severity.is_some())) {
        scan.severity = Some(Severity::Critical);
    }
    scan
}

/// Reads the level from a glog prefix, such as `W0301 07:37:40.644465`.
fn glog_level(text: &str) -> Option<Severity> {
    let severity = match text.as_bytes().first()? {
        b'W' => Severity::Warning,
        b'E' => Severity::Error,
        b'F' => Severity::Critical,
        _ => return None,
    };
    text.as_bytes().get(1..5)?.iter().all(u8::is_ascii_digit).then_some(severity)
}
