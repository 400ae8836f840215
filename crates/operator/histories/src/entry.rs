//! Parses one history entry, which either invokes an operation or reports how it completed.

use crate::datum::Datum;
use std::collections::BTreeSet;

/// The `type` of an entry.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Kind {
    Invoke,
    Ok,
    Fail,
    #[default]
    Info,
}

/// The operation named by an entry's `f` field.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Function {
    Set,
    Get,
    Append,
    Cas,
    Incr,
    Sync,
}

/// The accepted names of entry types and, below, of operations, including synonyms used by other tools.
const KINDS: [(&str, Kind); 4] =
    [("invoke", Kind::Invoke), ("ok", Kind::Ok), ("fail", Kind::Fail), ("info", Kind::Info)];
const FUNCTIONS: [(&str, Function); 9] = [
    ("set", Function::Set),
    ("write", Function::Set),
    ("put", Function::Set),
    ("get", Function::Get),
    ("read", Function::Get),
    ("append", Function::Append),
    ("cas", Function::Cas),
    ("incr", Function::Incr),
    ("sync", Function::Sync),
];

/// Unsupported data types, each with the operations that identify it. `remove` doesn't identify a set, because
/// key-value stores have it too.
const UNSUPPORTED: [(&str, &[&str]); 9] = [
    (TRANSACTIONS, &["txn"]),
    ("a set or a counter", &["add"]),
    ("a counter", &["inc", "increment", "dec", "decr", "decrement"]),
    ("a queue", &["enqueue", "dequeue", "drain"]),
    ("a lock", &["acquire", "release", "lock", "unlock"]),
    ("a bank account", &["transfer"]),
    ("a log", &["send", "poll"]),
    ("unique IDs", &["generate"]),
    ("a broadcast", &["broadcast"]),
];
const TRANSACTIONS: &str = "a transaction";
const SUPPORTED: &str = "only read, write, cas, append and incr on single keys are supported";
const KEY: &str = "expected key: a string or an integer";

/// Jepsen's name for its fault injector, which isn't a client.
const NEMESIS: &str = "nemesis";

/// The reason that an entry can't be used.
#[derive(Debug)]
pub(crate) enum EntryError {
    /// The entry is malformed, but the rest of the history can still be checked.
    Invalid(String),
    /// The entry belongs to another data type, so checking the rest as a key-value store would be meaningless.
    Unsupported(String),
}

impl<T: Into<String>> From<T> for EntryError {
    fn from(why: T) -> EntryError {
        EntryError::Invalid(why.into())
    }
}

/// An invocation or a completion.
#[derive(Clone, Debug, Default)]
pub(crate) struct Entry {
    pub(crate) kind: Kind,
    /// The process's number or name.
    pub(crate) process: String,
    pub(crate) f: Option<Function>,
    pub(crate) key: Option<String>,
    pub(crate) value: Option<Datum>,
    pub(crate) invalid: bool,
    pub(crate) seq: Option<u64>,
    /// The value that a failed `cas` found, if it was reported.
    pub(crate) found: Option<Datum>,
    pub(crate) index: Option<Datum>,
    pub(crate) time: Option<Datum>,
    /// True if the entry has a `value` field, even if that is null.
    pub(crate) has_value: bool,
    /// The unknown fields that aren't empty.
    pub(crate) others: Vec<(String, Datum)>,
}

/// The parts of a history that were ignored.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Ignored {
    /// The number of entries that aren't from a client.
    pub(crate) others: usize,
    /// The names of unknown fields.
    pub(crate) fields: BTreeSet<String>,
    /// True if values came with versions.
    pub(crate) versions: bool,
}

/// Parses an entry. Returns `None` for one that isn't from a client, such as Jepsen's nemesis. An error
/// includes the entry's process, if it has one.
pub(crate) fn read(
    datum: Datum,
    ignored: &mut Ignored,
) -> Result<Option<Entry>, (EntryError, Option<String>)> {
    let Datum::Map(mut fields) = datum else {
        return Err((format!("expected a map with type and process, found {datum}").into(), None));
    };
    let position = fields.iter().position(|(name, _)| name == "process");
    let process = position.map(|position| fields.swap_remove(position));
    let process = process.map(|(_, value)| value).filter(|value| *value != Datum::Nothing);
    let Some(process) = process.as_ref().and_then(Datum::text).filter(|name| !name.is_empty()) else {
        let found = process.map_or_default(|other| format!("; found {other}"));
        return Err((format!("expected process: a number or a name{found}").into(), None));
    };

    if process == NEMESIS {
        ignored.others += 1;
        return Ok(None);
    }

    match fields_of(fields, ignored) {
        Ok(entry) => Ok(Some(Entry { process, ..entry })),
        Err(why) => Err((why, Some(process))),
    }
}

/// Returns true for an `invoke` entry, even if its operation is invalid.
pub(crate) fn is_invocation(datum: Datum) -> bool {
    let invoke = ("type".to_owned(), Datum::Text("invoke".to_owned()));
    datum.has("process") && matches!(datum, Datum::Map(fields) if fields.contains(&invoke))
}

fn fields_of(fields: Vec<(String, Datum)>, ignored: &mut Ignored) -> Result<Entry, EntryError> {
    let mut kind = None;
    let mut f = None;
    let mut entry = Entry::default();
    for (name, value) in fields {
        match name.as_str() {
            "type" => kind = Some(value),
            "f" => f = value.unless_null(),
            "key" if value == Datum::Nothing => entry.key = None,
            "key" => entry.key = Some(value.text().ok_or_else(|| format!("{KEY}; found {value}"))?),
            "value" => (entry.has_value, entry.value) = (true, value.unless_null()),
            "invalid" => entry.invalid = flag("invalid", &value)?,
            "seq" => entry.seq = Some(whole("seq", &value)?),
            "found" => entry.found = Some(value),
            "index" => entry.index = value.unless_null(),
            "time" => entry.time = value.unless_null(),
            "error" => {}
            _ => {
                if !ignored.fields.contains(&name) {
                    ignored.fields.insert(name.clone());
                }
                if value != Datum::Nothing && value != Datum::Text(String::new()) {
                    entry.others.push((name, value));
                }
            }
        }
    }

    entry.kind = word("type", &KINDS, &kind.ok_or("expected type: invoke, ok, fail or info")?)?;

    let transaction = entry.value.as_ref().is_some_and(is_transaction).then_some(TRANSACTIONS);
    let unsupported = UNSUPPORTED
        .iter()
        .find(|(_, names)| matches!(&f, Some(Datum::Text(f)) if names.contains(&f.as_str())));
    // An `info` entry may come from a fault injector that isn't called `nemesis`.
    if entry.kind != Kind::Info
        && let Some(what) = transaction.or(unsupported.map(|(what, _)| *what))
    {
        let other = if what == TRANSACTIONS { "; use Elle to check transactions" } else { "" };
        return Err(EntryError::Unsupported(format!(
            "this operation involves {what}, but {SUPPORTED}{other}"
        )));
    }

    entry.f = f.map(|f| word("f", &FUNCTIONS, &f)).transpose()?;
    if entry.f == Some(Function::Cas) && entry.key.is_none() {
        entry.value = entry.value.map(nested);
    }
    Ok(entry)
}

/// Normalizes the `cas` value `[key old new]` to `[key [old new]]`.
fn nested(value: Datum) -> Datum {
    match value {
        Datum::List(mut list) if list.len() == 3 => {
            let values = list.split_off(1);
            list.push(Datum::List(values));
            Datum::List(list)
        }
        other => other,
    }
}

/// Returns true for a list of operations such as `[[:r 3 nil] [:append 4 2]]`, alone or as `[key list]`.
fn is_transaction(value: &Datum) -> bool {
    let is_part = |it: &Datum| matches!(it, Datum::List(part) if matches!(part[..], [Datum::Text(_), _, _]));
    matches!(value, Datum::List(parts) if !parts.is_empty() && parts.iter().all(is_part))
        || value.pair().is_some_and(|(_, inner)| is_transaction(inner))
}

fn flag(name: &str, value: &Datum) -> Result<bool, String> {
    match value {
        Datum::Flag(flag) => Ok(*flag),
        Datum::Nothing => Ok(false),
        _ => Err(format!("expected {name}: true or false; found {value}")),
    }
}

fn whole(name: &str, value: &Datum) -> Result<u64, String> {
    let number = if let Datum::Number(number) = value { u64::try_from(*number).ok() } else { None };
    number.ok_or_else(|| format!("expected {name}: a non-negative integer; found {value}"))
}

fn word<T: Copy>(name: &str, known: &[(&str, T)], value: &Datum) -> Result<T, String> {
    let found = known.iter().find(|(word, _)| matches!(value, Datum::Text(text) if text == word));
    found.map(|(_, one)| *one).ok_or_else(|| {
        let mut words: Vec<&str> = known.iter().map(|(word, _)| *word).collect();
        let last = words.pop().unwrap_or_default();
        format!("expected {name}: {} or {last}; found {value}", words.join(", "))
    })
}
