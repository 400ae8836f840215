//! Recovers a program's original log line from the wrapping added by container runtimes, journals, log
//! services, chat apps and spreadsheets. A line can have several layers, which are removed from the outside
//! in.

use crate::time::{self, Time};
use serde_json::{Map, Value};
use std::borrow::Cow;

/// The fields of a JSON object.
pub type Fields = Map<String, Value>;

/// A log line with its wrapping removed.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Unwrapped<'a> {
    /// The timestamp from the line or its wrapping, if there is one.
    pub at: Option<Time>,
    /// The log collector's name for the container, pod or host.
    pub source: Option<String>,
    /// The program that wrote the line, according to the system journal.
    pub program: Option<String>,
    /// The file in which `grep` found the line.
    pub file: Option<String>,
    /// The text. For a structured log, this is the message followed by its fields: `became leader term=3`.
    pub text: Cow<'a, str>,
    /// The line's fields, if it's a JSON object that the caller wants to interpret itself.
    pub object: Option<Fields>,
}

/// A kind of wrapping around a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wrapping {
    /// Terminal colour codes.
    Colours,
    /// The `> ` used for quoting in email and Markdown.
    Quote,
    /// A table row, as exported by spreadsheets and log services.
    Table,
    /// A container or host name: `etcd-1  | `, `[pod/etcd-0/etcd] `.
    Name,
    /// The containerd prefix: `2026-03-01T12:00:00.25Z stderr F `.
    Containerd,
    /// An extra timestamp before the line's own, as added by `kubectl logs --timestamps`.
    Time,
    /// The journal's prefix: `Mar 01 12:00:00 host etcd[12]: `.
    Journal,
    /// A JSON object with the line in a field.
    Record,
    /// The prefix added by `grep`: `n1.log:17:`.
    Match,
}

impl Wrapping {
    pub(crate) const ALL: [(Wrapping, &'static str); 9] = [
        (Wrapping::Colours, "colour codes"),
        (Wrapping::Quote, "quote markers"),
        (Wrapping::Table, "CSV quoting"),
        (Wrapping::Name, "container names"),
        (Wrapping::Containerd, "containerd prefixes"),
        (Wrapping::Time, "extra timestamps"),
        (Wrapping::Journal, "journal prefixes"),
        (Wrapping::Record, "JSON wrappers"),
        (Wrapping::Match, "grep prefixes"),
    ];
}

/// The fields in which collectors and structured logs store the message.
const MESSAGES: [&str; 11] = [
    "msg",
    "message",
    "@message",
    "MESSAGE",
    "log",
    "line",
    "textPayload",
    "_raw",
    "_msg",
    "short_message",
    "body",
];
/// The fields that may hold a nested object containing the message.
const INNER: [&str; 6] = ["jsonPayload", "_source", "result", "attributes", "content", "fields"];
/// Timestamp fields, unambiguous ones first: a structured log may use `time` for a duration.
const TIMES: [&str; 8] = [
    "@timestamp",
    "ts",
    "time",
    "timestamp",
    "_time",
    "__REALTIME_TIMESTAMP",
    "_SOURCE_REALTIME_TIMESTAMP",
    "date",
];
/// Metadata fields that say nothing about what happened.
const LEVELS: [&str; 10] =
    ["level", "lvl", "severity", "logger", "caller", "@level", "@module", "@caller", "stacktrace", "stream"];
/// The maximum number of layers to remove.
const MAX_LAYERS: usize = 8;

/// Removes what terminals and web pages add to a line: colour codes, for which it calls `found`, a byte order
/// mark, and non-breaking spaces.
pub fn clean<'a>(line: &'a str, found: &mut dyn FnMut(Wrapping)) -> Cow<'a, str> {
    if line.contains('\u{1b}') {
        found(Wrapping::Colours);
    } else if line.is_ascii() || !line.contains(['\u{feff}', '\u{a0}']) {
        return Cow::Borrowed(line);
    }
    Cow::Owned(plain(line))
}

/// Removes the wrapping from a line, calling `found` for each layer. A JSON object that `is_payload` accepts
/// is treated as the line itself and isn't unwrapped further.
pub fn unwrap<'a>(
    line: &'a str,
    is_payload: &dyn Fn(&Fields) -> bool,
    found: &mut dyn FnMut(Wrapping),
) -> Unwrapped<'a> {
    let mut unwrapped = Unwrapped { text: clean(line, found), ..Unwrapped::default() };

    for _ in 0..MAX_LAYERS {
        let layer = match &unwrapped.text {
            Cow::Borrowed(text) => peel(text),
            Cow::Owned(text) => peel(text).map(Layer::into_owned),
        };
        let layer = match layer {
            Some(layer) => layer,
            None => match object(&unwrapped.text, is_payload) {
                Some(Object::Payload(text, fields)) => {
                    unwrapped.text = Cow::Owned(text);
                    unwrapped.at = time::preferred(unwrapped.at, stamp(&fields));
                    unwrapped.object = Some(fields);
                    break;
                }
                Some(Object::Wrapper(layer)) => layer,
                None => break,
            },
        };

        if let Some(wrapping) = layer.wrapping {
            found(wrapping);
        }
        unwrapped.at = time::preferred(unwrapped.at, layer.at);
        unwrapped.source = layer.source.or(unwrapped.source);
        unwrapped.program = layer.program.or(unwrapped.program);
        unwrapped.file = layer.file.or(unwrapped.file);
        unwrapped.text =
            if layer.text.contains('\u{1b}') { Cow::Owned(plain(&layer.text)) } else { layer.text };
    }

    if unwrapped.object.is_none() {
        unwrapped.at = time::preferred(unwrapped.at, time::leading_time(&unwrapped.text));
        // A line embedded in another line's field has escaped quotes.
        if unwrapped.text.contains("=\\\"") {
            unwrapped.text = Cow::Owned(unwrapped.text.replace("\\\"", "\""));
        }
    }

    unwrapped
}

/// One layer of wrapping, and the text inside it.
struct Layer<'a> {
    wrapping: Option<Wrapping>,
    at: Option<Time>,
    source: Option<String>,
    program: Option<String>,
    file: Option<String>,
    text: Cow<'a, str>,
}

impl<'a> Layer<'a> {
    fn new(wrapping: Wrapping, text: &'a str) -> Layer<'a> {
        Layer {
            wrapping: Some(wrapping),
            at: None,
            source: None,
            program: None,
            file: None,
            text: text.into(),
        }
    }

    /// Creates a layer for a host or container name.
    fn named(name: &str, text: &'a str) -> Layer<'a> {
        Layer { source: Some(name.to_owned()), ..Layer::new(Wrapping::Name, text) }
    }

    fn into_owned(Layer { wrapping, at, source, program, file, text }: Layer) -> Layer<'static> {
        Layer { wrapping, at, source, program, file, text: text.into_owned().into() }
    }
}

/// Strips terminal escape sequences and replaces non-breaking spaces.
fn plain(text: &str) -> String {
    let mut rest = text.trim_start_matches('\u{feff}');
    let mut clean = String::with_capacity(rest.len());
    while let Some((before, after)) = rest.split_once("\u{1b}[") {
        clean.push_str(before);
        rest = after.trim_start_matches(|c: char| c.is_ascii_digit() || matches!(c, ';' | '?'));
        rest = rest.trim_prefix(|c: char| c.is_ascii_alphabetic());
    }
    clean.push_str(rest);
    clean.replace('\u{a0}', " ")
}

/// Removes one layer of non-JSON wrapping.
fn peel(line: &str) -> Option<Layer<'_>> {
    let text = line.trim_start();
    if text.starts_with('{') {
        return None;
    }
    [quote, file, number, containerd, name, journal, outer_timestamp].iter().find_map(|layer| layer(text))
}

fn quote(text: &str) -> Option<Layer<'_>> {
    Some(Layer::new(Wrapping::Quote, text.strip_prefix('>')?.trim_start()))
}

/// Removes the file name that `grep` adds: `n1.log:…` or `/var/log/syslog.1:…`, or `n1.log.2-…` on a context
/// line.
fn file(text: &str) -> Option<Layer<'_>> {
    let word = text.split([' ', ':']).next()?;
    let matched =
        text[word.len()..].strip_prefix(':').filter(|_| is_log_file(word)).map(|inside| (word, inside));

    let context = || {
        let rest = &text[word.find(".log")? + ".log".len()..];
        let rest = rest.trim_start_matches(|c: char| c == '.' || c.is_ascii_digit());
        Some((&text[..text.len() - rest.len()], rest.strip_prefix([':', '-'])?))
    };
    let (name, inside) = matched.or_else(context)?;

    // Rotated files belong to the same server.
    let layer = Layer::named(&crate::original_name(name), inside);
    Some(Layer { wrapping: Some(Wrapping::Match), file: Some(name.to_owned()), ..layer })
}

/// Returns true for the name or path of a log file, rotated or not.
fn is_log_file(word: &str) -> bool {
    const ENDINGS: [&str; 6] = [".log", ".txt", ".out", ".json", "syslog", "messages"];
    let is_path = word.starts_with("/var/log/");
    is_path
        || (ENDINGS.iter().any(|ending| word.contains(ending))
            && ENDINGS.iter().any(|ending| crate::original_name(word).ends_with(ending))
            && !word.contains(['"', '=', '[']))
}

/// Removes the `17:` that `grep -n` adds, taking care not to match the start of a date or time.
fn number(text: &str) -> Option<Layer<'_>> {
    let inside = text.strip_prefix(|c: char| c.is_ascii_digit())?.trim_start_matches(char::is_numeric);
    let inside = inside.strip_prefix([':', '-']).filter(|_| time::first(text).is_none())?;
    (inside.starts_with('{') || time::leading_time(inside).is_some())
        .then(|| Layer::new(Wrapping::Match, inside))
}

fn containerd(text: &str) -> Option<Layer<'_>> {
    let (at, rest) = time::leading(text);
    let rest = rest.strip_prefix("stdout ").or_else(|| rest.strip_prefix("stderr "))?;
    let inside = rest.strip_prefix("F ").or_else(|| rest.strip_prefix("P "))?;
    Some(Layer { at, ..Layer::new(Wrapping::Containerd, inside) })
}

/// Matches `node-1 2026-03-01T12:00:00Z …`, where someone merging logs has put the host name first.
fn is_host((name, inside): &(&str, &str)) -> bool {
    is_machine(name)
        && inside.trim_start_matches("raft").starts_with(|c: char| c.is_ascii_digit() || c == '[')
        && time::leading_time(inside).is_some_and(|time| time.is_dated)
}

fn is_machine(name: &str) -> bool {
    name.starts_with(|c: char| c.is_ascii_lowercase())
        && name.contains(|c: char| c.is_ascii_digit())
        && name.bytes().all(|c| c.is_ascii_alphanumeric() || matches!(c, b'-' | b'.' | b'_'))
}

/// Removes a container or host name: `etcd-1  | …`, `12:00:00 etcd1 | …` or `[pod/etcd-0/etcd] …`.
fn name(text: &str) -> Option<Layer<'_>> {
    if let Some((name, inside)) = text.strip_prefix("[pod/").and_then(|text| text.split_once("] ")) {
        return Some(Layer::named(name.split('/').next()?, inside));
    }

    // Test harnesses that run several processes write `[ts-2] I0301 …`.
    let is_timed = |(name, inside): &(&str, &str)| is_machine(name) && time::leading_time(inside).is_some();
    let bracket = text.strip_prefix('[').and_then(|text| text.split_once("] "));
    let bracket = bracket.filter(|(_, inside)| inside.starts_with(['I', 'W', 'E', 'F'])).filter(is_timed);

    // Tables have the host in their first or last column.
    let cell = text.split_once(",\"").map(|(name, inside)| (name, inside.trim_suffix('"')));

    // Tools that tail several pods put the container name after the pod name.
    let pod = text.split_once(' ').and_then(|(name, rest)| {
        Some((name, rest.trim_start_matches(|c: char| c.is_ascii_lowercase() || c == '-').strip_prefix(' ')?))
    });

    let leading_host = [text.split_once([' ', ',', '\t']), cell, pod].into_iter().flatten().find(is_host);
    let trailing_host = text.rsplit_once('\t').map(|(inside, name)| (name, inside)).filter(is_timed);
    if let Some((name, inside)) =
        bracket.or(leading_host).or(text.split_once(": ").filter(is_timed)).or(trailing_host)
    {
        return Some(Layer::named(name, inside));
    }

    let (before, inside) = text.split_once('|')?;
    let (at, rest) = time::leading(before);
    let name = rest.trim();
    // A single letter before the bar is etcd's log level, not a name.
    let is_name = (2..=60).contains(&name.len()) && !name.contains(['{', ':', ' ', '"', '=', '[']);
    is_name.then(|| Layer { at, ..Layer::named(name, inside.trim_start()) })
}

/// Removes the journal's prefix: `Mar 01 12:00:00 host etcd[12]: …`.
fn journal(text: &str) -> Option<Layer<'_>> {
    let (at, rest) = time::leading(text);
    let (head, inside) = rest.split_once("]: ").filter(|_| at.is_some())?;
    let (host, program) = head.split_once(' ')?;
    let (program, process) = program.split_once('[')?;

    let is_word = |word: &str| !word.is_empty() && !word.contains([' ', '"', '{', '[']);
    let is_number = !process.is_empty() && process.bytes().all(|digit| digit.is_ascii_digit());
    let is_journal = is_word(host) && is_word(program) && is_number;

    // Keep the host name, since several machines may write to one journal.
    let program = is_journal.then(|| program.to_owned())?;
    Some(Layer {
        at,
        wrapping: Some(Wrapping::Journal),
        program: Some(program),
        ..Layer::named(host, inside)
    })
}

/// Removes a timestamp that precedes another timestamp or a JSON object.
fn outer_timestamp(text: &str) -> Option<Layer<'_>> {
    let (at, rest) = time::leading(text);
    let is_first =
        at.is_some() && (rest.starts_with('{') || time::leading_time(rest).is_some_and(|time| time.is_dated));
    is_first.then(|| Layer { at, ..Layer::new(Wrapping::Time, rest) })
}

enum Object<'a> {
    /// The object is the line itself.
    Payload(String, Fields),
    /// The object is a wrapper around the line.
    Wrapper(Layer<'a>),
}

/// Parses the JSON object in a line, ignoring any prefix.
fn object<'a>(line: &str, is_payload: &dyn Fn(&Fields) -> bool) -> Option<Object<'a>> {
    let is_table = line.contains("{\"\"");
    let line = if is_table { Cow::Owned(line.replace("\"\"", "\"")) } else { Cow::Borrowed(line) };
    let start = if line.trim_start().starts_with('{') { line.find('{')? } else { line.find("{\"")? };
    let end = line.rfind('}')?;
    let text = line.get(start..=end)?;
    let fields: Fields = serde_json::from_str(text).ok()?;

    if is_payload(&fields) {
        return Some(Object::Payload(text.to_owned(), fields));
    }

    let (mut text, is_nested) = record(&fields)?;
    let before = line[..start].trim();
    let at = time::preferred(time::leading_time(before), stamp(&fields));
    if !is_nested && !text.trim_start().starts_with('{') {
        let known = [&MESSAGES[..], &TIMES, &LEVELS].concat();
        append_fields(
            fields.iter().filter(|(name, _)| !known.contains(&name.as_str())),
            MAX_LAYERS,
            &mut text,
        );
    }

    if fields.get("level").is_some_and(|level| level == "fatal" || level == "panic") {
        text.insert_str(0, "[FATAL] ");
    }

    let wrapping = Some(if is_table { Wrapping::Table } else { Wrapping::Record });
    let wrapping = wrapping.filter(|_| is_table || is_nested || !fields.contains_key("msg"));
    let source = source(&fields);
    let program = fields.get("SYSLOG_IDENTIFIER").and_then(Value::as_str).map(str::to_owned);
    Some(Object::Wrapper(Layer { wrapping, at, source, program, file: None, text: Cow::Owned(text) }))
}

/// Returns a record's message, and whether it came from a nested object.
fn record(fields: &Fields) -> Option<(String, bool)> {
    let inner = || INNER.iter().find_map(|name| fields.get(*name)?.as_object());
    let message = |fields: &Fields| {
        let found = MESSAGES.iter().find_map(|name| fields.get(*name)?.as_str());
        found.map(|text| text.trim_end_matches(['\n', '\r']).to_owned())
    };
    let nested =
        || Some(Value::Object(inner().filter(|inner| message(inner).is_some())?.clone()).to_string());
    message(fields).map(|text| (text, false)).or_else(|| Some((nested()?, true)))
}

/// Appends a structured log's fields, including nested ones, as `name=value` pairs. Raft group members are
/// formatted the way text logs print them.
fn append_fields<'a>(fields: impl Iterator<Item = (&'a String, &'a Value)>, depth: usize, text: &mut String) {
    for (name, value) in fields {
        match value {
            Value::String(value) if value.contains(' ') => text.extend([" ", name, "=\"", value, "\""]),
            Value::String(value) => text.extend([" ", name, "=", value]),
            Value::Number(_) | Value::Bool(_) => text.extend([" ", name, "=", &value.to_string()]),
            Value::Object(inside) => match (inside.get("ID"), inside.get("Address")) {
                (Some(Value::String(id)), Some(Value::String(address))) => {
                    text.extend([" ", name, "=\"{Voter ", id, " ", address, "}\""]);
                }
                _ if depth > 0 => append_fields(inside.iter(), depth - 1, text),
                _ => {}
            },
            _ => {}
        }
    }
}

/// Returns the collector's name for the container, pod or host that wrote a line.
fn source(fields: &Fields) -> Option<String> {
    let names = ["pod", "pod_name", "container_name", "CONTAINER_NAME", "_HOSTNAME"];
    let name = names.iter().find_map(|name| fields.get(*name)?.as_str())?;
    Some(name.to_owned())
}

/// Returns a record's timestamp.
fn stamp(fields: &Fields) -> Option<Time> {
    // Google Cloud Logging stores seconds and nanoseconds separately.
    if let (Some(seconds), Some(nanos)) = (fields.get("timestampSeconds"), fields.get("timestampNanos")) {
        return time::unix_timestamp(&format!("{seconds}.{:09}", nanos.as_u64()?));
    }

    let mongodb = || fields.get("t")?.get("$date");
    let found = TIMES.into_iter().find_map(|name| fields.get(name)).or_else(mongodb)?;
    match found {
        Value::String(text) => time::whole(text).or_else(|| time::unix_timestamp(text)),
        Value::Number(number) => time::unix_timestamp(&number.to_string()),
        _ => None,
    }
}
