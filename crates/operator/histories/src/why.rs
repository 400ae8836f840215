//! Explains in one sentence why a response can't be linearized.

use crate::builder::named;
use crate::linearize::{BadResponse, Conflict, found};
use crate::report::value;
use crate::{Calls, End, History, KeyHistory, Request};
use check::history::{Call, Response};
use protocol::{Op, Reply};

/// Returns an explanation such as
/// `process 2 read 7 after process 1 had successfully written 8; nobody wrote 7 again`.
pub(crate) fn why(history: &History, key: &KeyHistory, calls: &Calls, bad_response: &BadResponse) -> String {
    let Calls { indexes, calls } = calls;
    let request = |call: usize| &key.operations[indexes[call]];
    let who = |call: usize| process_name(history, request(call));
    let culprit = who(bad_response.call);
    let call = &calls[bad_response.call];
    let observed = found(call).flatten().map(value);

    match bad_response.conflict {
        Some(Conflict::NeverWritten) => {
            let Some(observed) = observed else {
                return format!("{culprit} found no value, but the key had one from the start");
            };
            let mut failed = key.operations.iter().filter(|other| matches!(other.end, End::Failed(_)));
            let objection = match failed.find(|other| written_value(other) == found(call).flatten()) {
                Some(failed) => {
                    format!(
                        "even though {}'s write of {observed} had failed",
                        self::process_name(history, failed)
                    )
                }
                None => format!("but nobody had written {observed}"),
            };
            format!("{culprit} {}, {objection}", past_tense(call))
        }
        Some(Conflict::ReplacedTwice(one, other))
            if one == bad_response.call || other == bad_response.call =>
        {
            let before = if one == bad_response.call { other } else { one };
            let observed = observed.unwrap_or_default();
            format!(
                "{culprit} {}, even though {} had already replaced {observed}; nobody wrote {observed} again",
                past_tense(call),
                who(before)
            )
        }
        Some(Conflict::Stale(late, known)) if late == bad_response.call && known < calls.len() => {
            let objection = match observed {
                Some(observed) => format!("nobody wrote {observed} again"),
                None => "nobody had deleted it".to_owned(),
            };
            format!(
                "{culprit} {} after {} had {}; {objection}",
                past_tense(call),
                who(known),
                past_participle(&calls[known])
            )
        }
        _ => format!("{culprit} {}, which no order of the earlier operations can explain", past_tense(call)),
    }
}

/// Returns the name of the process that invoked an operation.
pub(crate) fn process_name(history: &History, request: &Request) -> String {
    named(&history.processes[request.process as usize])
}

fn written_value(request: &Request) -> Option<&str> {
    match &request.op {
        Op::Set { value, .. } | Op::Cas { new: value, .. } => Some(value),
        _ => None,
    }
}

/// Describes what an operation did according to its response: `read 7`.
fn past_tense(call: &Call) -> String {
    match (&call.op, call.response.as_ref().map(|(_, response)| response)) {
        (Op::Get { .. }, Some(Response::Reply(Reply::Value(Some(text))))) => format!("read {}", value(text)),
        (Op::Get { .. }, _) => "read no value".to_owned(),
        (Op::Cas { old, new, .. }, Some(Response::Reply(Reply::Stored))) => {
            format!("replaced {} with {}", value(old), value(new))
        }
        (Op::Cas { .. }, Some(Response::Reply(Reply::Differs(Some(text))))) => {
            format!("found {}", value(text))
        }
        (Op::Cas { old, .. }, Some(_)) => format!("was told that the value wasn't {}", value(old)),
        (Op::Incr { .. }, Some(Response::Reply(Reply::Number(number)))) => {
            format!("incremented the value to {number}")
        }
        (op, Some(Response::Reply(reply))) => format!("got “{reply}” for “{op}”"),
        (op, _) => format!("invoked “{op}”"),
    }
}

/// Like [`past_tense`], but worded to follow "had".
fn past_participle(call: &Call) -> String {
    match &call.op {
        Op::Set { value: text, .. } => format!("successfully written {}", value(text)),
        _ => past_tense(call),
    }
}
