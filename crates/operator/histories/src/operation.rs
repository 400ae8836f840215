//! Converts an entry's fields into a typed operation or response, allowing for the conventions of different
//! Jepsen tests.

use crate::Request;
use crate::datum::Datum;
use crate::entry::{Entry, EntryError, Function, Ignored};
use check::history::Response;
use protocol::{Op, Reply};
use std::sync::Arc;

/// Fields whose name says that they hold a read's result, even next to a null `value`.
const RESULTS: [&str; 3] = ["result", "output", "response"];

/// Returns an invocation's key and value, and whether they were given together. Jepsen's multi-register tests
/// write both in the value, as `[key value]`.
pub(crate) fn key_and_value(
    entry: &Entry,
    f: Function,
    ignored: &mut Ignored,
) -> (Option<String>, Option<Datum>, bool) {
    let pair = entry.value.as_ref().filter(|_| entry.key.is_none()).and_then(Datum::pair);
    let pair = pair.filter(|(key, _)| key.text().is_some());
    match pair {
        Some((key, value)) if f != Function::Cas || matches!(value, Datum::List(_)) => {
            let value = without_version(value, f == Function::Cas, ignored);
            (key.text(), value.clone().unless_null(), true)
        }
        _ => (entry.key.clone(), entry.value.clone(), false),
    }
}

/// Strips the version from `[version value]`, which Jepsen's etcd test writes after the key. For a `cas`, the
/// inner value is itself a pair.
fn without_version<'a>(value: &'a Datum, is_cas: bool, ignored: &mut Ignored) -> &'a Datum {
    let versioned = value.pair().filter(|(version, value)| {
        matches!(version, Datum::Nothing | Datum::Number(_)) && (!is_cas || value.pair().is_some())
    });
    ignored.versions |= versioned.is_some();
    versioned.map_or(value, |(_, value)| value)
}

/// Parses the operation in an `invoke` entry.
pub(crate) fn operation(f: Function, key: Arc<str>, value: Option<&Datum>) -> Result<Op, String> {
    let text = |what: &str| {
        let text = value.and_then(Datum::text).ok_or_else(|| format!("expected value: {what}"))?;
        Ok::<Arc<str>, String>(text.into())
    };

    match f {
        Function::Set => Ok(Op::Set { key, value: text("the string or integer to store")? }),
        Function::Append => Ok(Op::Append { key, value: text("the string or integer to append")? }),
        Function::Cas => {
            let pair = value.and_then(Datum::pair).and_then(|(old, new)| Some((old.text()?, new.text()?)));
            let (old, new) = pair.ok_or("expected value: [old, new], each a string or an integer")?;
            Ok(Op::Cas { key, old: old.into(), new: new.into() })
        }
        // For these operations, any value in the invocation is only a placeholder or an expected result.
        Function::Get => Ok(Op::Get { key }),
        Function::Incr => Ok(Op::Incr { key }),
        Function::Sync => Ok(Op::Sync { key }),
    }
}

/// Returns true if the fields that a completion repeats match its invocation.
pub(crate) fn matches_invocation(request: &Request, entry: &Entry) -> bool {
    let f = match request.op {
        Op::Set { .. } => Function::Set,
        Op::Get { .. } => Function::Get,
        Op::Append { .. } => Function::Append,
        Op::Cas { .. } => Function::Cas,
        Op::Incr { .. } => Function::Incr,
        Op::Sync { .. } => Function::Sync,
    };
    entry.f.is_none_or(|other| other == f)
        && entry.key.as_ref().is_none_or(|key| **key == **request.op.key())
        && (entry.seq.is_none() || entry.seq == request.seq)
}

/// Returns the unknown field that may hold the result of a read whose `ok` entry has no value. A field that was
/// already in the `invoke`, such as the name of a server, can't.
pub(crate) fn misplaced_result<'a>(entry: &'a Entry, in_invocation: &[(String, Datum)]) -> Option<&'a str> {
    let is_storable =
        |value: &Datum| value.text().is_some() || !matches!(value, Datum::Flag(_) | Datum::Real(_));
    let names = entry.others.iter().filter(|(_, value)| is_storable(value)).map(|(name, _)| name.as_str());
    let mut added = names.filter(|name| in_invocation.iter().all(|(known, _)| known != name));
    added.find(|name| !entry.has_value || RESULTS.contains(name))
}

/// Parses the response in an `ok` entry.
pub(crate) fn response(
    request: &Request,
    entry: &Entry,
    ignored: &mut Ignored,
) -> Result<Response, EntryError> {
    let op = &request.op;
    if entry.invalid {
        return match op {
            Op::Append { .. } | Op::Incr { .. } => Ok(Response::Invalid),
            _ => Err("`invalid` is only allowed for append and incr".into()),
        };
    }

    let mut result = entry.value.as_ref();
    if request.is_key_in_value
        && let Some(both) = result
    {
        let pair = both.pair().filter(|(key, _)| key.text().as_deref() == Some(&**op.key()));
        let (_, value) = pair.ok_or_else(|| format!("expected value: [{}, …], found {both}", op.key()))?;
        result = Some(without_version(value, matches!(op, Op::Cas { .. }), ignored));
    }

    let result = result.filter(|value| **value != Datum::Nothing);
    match op {
        Op::Cas { old, new, .. } => Ok(cas_response([old, new], result, entry.found.as_ref())?),
        _ if entry.found.is_some() => Err("`found` is only allowed for a cas that didn't match".into()),
        Op::Get { .. } => match result.map(|value| (value, value.text())) {
            None => Ok(Response::Reply(Reply::Value(None))),
            Some((_, Some(text))) if text.is_empty() => Ok(Response::Blank),
            Some((_, Some(text))) => Ok(Response::Reply(Reply::Value(Some(text.into())))),
            Some((Datum::List(_) | Datum::Set, None)) => Err(EntryError::Unsupported(
                "this reads a set or a list; only keys with single values are supported".into(),
            )),
            Some((value, None)) => {
                Err(format!("expected value: the string that was read, or null; found {value}").into())
            }
        },
        Op::Incr { .. } => match result {
            Some(Datum::Number(number)) => Ok(Response::Reply(Reply::Number(*number))),
            _ => Err("expected value: the integer after the increment".into()),
        },
        Op::Sync { .. } => Ok(Response::Reply(Reply::Synced)),
        Op::Set { value, .. } | Op::Append { value, .. } => match result {
            Some(result) if result.text().as_deref() != Some(value) => {
                Err(format!("expected the value from the invoke ({value:?}) or no value; found {result}")
                    .into())
            }
            _ => Ok(Response::Reply(Reply::Stored)),
        },
    }
}

/// Parses the result of a `cas`. Success is `true` or the original pair. A mismatch is `false`, optionally
/// with the value that was found.
fn cas_response(
    [old, new]: [&str; 2],
    result: Option<&Datum>,
    found: Option<&Datum>,
) -> Result<Response, String> {
    let repeats = |(one, other): (&Datum, &Datum)| {
        one.text().as_deref() == Some(old) && other.text().as_deref() == Some(new)
    };

    match (result, found) {
        (Some(Datum::Flag(true)), None) => Ok(Response::Reply(Reply::Stored)),
        (Some(result), None) if result.pair().is_some_and(repeats) => Ok(Response::Reply(Reply::Stored)),
        (Some(Datum::Flag(false)), None) => Ok(Response::Differs),
        (Some(Datum::Flag(false)), Some(Datum::Nothing)) => Ok(Response::Reply(Reply::Differs(None))),
        (Some(Datum::Flag(false)), Some(found)) => match found.text() {
            Some(text) => Ok(Response::Reply(Reply::Differs(Some(text.into())))),
            None => Err(format!("expected found: the key's actual value, or null; found {found}")),
        },
        (_, Some(_)) => Err("`found` is only allowed when the value is false".into()),
        _ => Err("expected value: true if the cas succeeded, or false if the old value didn't match".into()),
    }
}
