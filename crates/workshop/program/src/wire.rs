//! The text format in which the engine asks an interpreter to run one event.
//!
//! A **request** has four lines of JSON: the server and the cluster size, the memory, the disk and the event.
//!
//! ```text
//! ["n2",3]
//! {"role":"follower","$store":{},"$applied":0}
//! {"term":1,"votedFor":null}
//! ["message",0,"n1",{"term":2}]
//! ```
//!
//! The event is `["start"]`, `["message",KIND,FROM,FIELDS]`, `["timer",TIMER]` or `["request",COMMAND]`, where
//! kinds and timers are indexes. The memory is an empty line when the server starts, and so is the disk if
//! nothing has been stored yet. `$store` is the key-value store and `$applied` is the last index applied to it.
//! A command looks like `{"client":"c1","seq":1,"op":"cas","key":"x","old":"a","value":"b"}`.
//!
//! A **response** has the new memory and disk, followed by a line for each effect:
//!
//! ```text
//! send n1 KIND FIELDS
//! timer TIMER MIN_MS MAX_MS
//! cancel TIMER
//! apply INDEX COMMAND
//! reply [COMMAND,RESULT]
//! redirect [COMMAND,SERVER]
//! assert LINE "MESSAGE"
//! error {"line":12,"message":"x is not defined","isFatal":false}
//! ```
//!
//! `apply` takes `null` for an entry without a command, and `redirect` takes `null` for an unknown leader. A
//! result is `"ok"`, a value or `null` for `get`, a number for `incr`, `{"found":VALUE}` for a failed `cas`, or
//! `{"error":REASON}` with the reason that [`Op::run`] gives. After an `error`, the state is unchanged and there
//! are no other effects. A fatal error, such as an endless loop, is too slow to reproduce many times. `assert`
//! reports a failed `console.assert`, and the event's other effects still happen.

use crate::names::intern;
use protocol::{Answer, ClientId, Command, Exception, Index, NodeId, Op, Reply, Span, TimerId};
use serde_json::{Value, json};

/// The most servers and clients that a cluster can have.
const MAX_ID: u8 = 12;

/// The event that boots a server.
pub(crate) const START: &str = r#"["start"]"#;

/// A line of a response.
#[derive(Debug, PartialEq)]
pub(crate) enum Effect<'a> {
    Send { to: NodeId, kind: u8, fields: &'a str },
    SetTimer { timer: TimerId, min: Span, max: Span },
    CancelTimer(TimerId),
    Apply { index: Index, command: Option<Command> },
    Answer { command: Command, answer: Answer },
    FailedAssertion(Exception),
    Error(Exception),
}

/// Parses JSON, treating invalid text as `null`.
pub(crate) fn parse(text: &str) -> Value {
    serde_json::from_str(text).unwrap_or_default()
}

/// Parses a line of a response. Returns `None` if it is malformed.
pub(crate) fn effect(line: &str) -> Option<Effect<'_>> {
    let (verb, rest) = line.split_once(' ')?;
    let mut words = rest.splitn(3, ' ');
    Some(match verb {
        "send" => Effect::Send {
            to: NodeId(numbered('n', words.next()?)?),
            kind: words.next()?.parse().ok()?,
            fields: words.next()?,
        },
        "timer" => {
            let timer = TimerId(words.next()?.parse().ok()?);
            let mut span = || words.next()?.parse::<u32>().ok().map(|ms| Span::ms(ms.max(1).into()));
            let min = span()?;
            let max = span()?;
            Effect::SetTimer { timer, min, max: max.max(min) }
        }
        "cancel" => Effect::CancelTimer(TimerId(rest.parse().ok()?)),
        "apply" => {
            let (index, entry) = rest.split_once(' ')?;
            Effect::Apply { index: index.parse().ok()?, command: command(&parse(entry)) }
        }
        "reply" | "redirect" => {
            let pair = parse(rest);
            let command = command(&pair[0])?;
            let answer = if verb == "reply" {
                Answer::Done(reply(command.op(), &pair[1]))
            } else {
                Answer::NotLeader { hint: server(&pair[1]) }
            };
            Effect::Answer { command, answer }
        }
        "assert" => {
            let (line, message) = rest.split_once(' ')?;
            let message = parse(message).as_str().unwrap_or_default().to_owned();
            Effect::FailedAssertion(Exception { line: line.parse().ok()?, message, is_fatal: false })
        }
        "error" => {
            let error = parse(rest);
            Effect::Error(Exception {
                line: u32::try_from(error["line"].as_u64()?).ok()?,
                message: error["message"].as_str()?.to_owned(),
                is_fatal: error["isFatal"] == true,
            })
        }
        _ => return None,
    })
}

/// Parses a name such as `n2` or `c1` into its number.
fn numbered(prefix: char, name: &str) -> Option<u8> {
    name.strip_prefix(prefix)?.parse().ok().filter(|number| (1..=MAX_ID).contains(number))
}

/// Returns the server that a value names, if it names one.
pub(crate) fn server(value: &Value) -> Option<NodeId> {
    numbered('n', value.as_str()?).map(NodeId)
}

/// Returns the client command that a value represents, if it is one.
pub(crate) fn command(value: &Value) -> Option<Command> {
    let client = ClientId(numbered('c', value.get("client")?.as_str()?)?);
    let text = |name: &str| value.get(name)?.as_str().map(Into::into);
    let key = text("key")?;

    let op = match value["op"].as_str()? {
        "set" => Op::Set { key, value: text("value")? },
        "append" => Op::Append { key, value: text("value")? },
        "cas" => Op::Cas { key, old: text("old")?, new: text("value")? },
        "incr" => Op::Incr { key },
        "get" => Op::Get { key },
        _ => return None,
    };
    Some(Command::new(client, u32::try_from(value["seq"].as_u64()?).ok()?, op))
}

/// Returns the client commands anywhere in a value.
pub(crate) fn commands_in(value: &Value) -> Vec<Command> {
    match (command(value), value) {
        (Some(command), _) => vec![command],
        (None, Value::Array(items)) => items.iter().flat_map(commands_in).collect(),
        (None, Value::Object(fields)) => fields.values().flat_map(commands_in).collect(),
        _ => Vec::new(),
    }
}

/// Formats a command for a request. The order of the fields is fixed, because it ends up in fingerprints.
pub(crate) fn command_text(command: &Command) -> String {
    let field = |name: &str, text: &str| format!(r#","{name}":{}"#, json!(text));
    let (op, arguments) = match command.op() {
        Op::Set { value, .. } => ("set", field("value", value)),
        Op::Append { value, .. } => ("append", field("value", value)),
        Op::Cas { old, new, .. } => ("cas", field("old", old) + &field("value", new)),
        Op::Incr { .. } => ("incr", String::new()),
        Op::Get { .. } | Op::Sync { .. } => ("get", String::new()),
    };

    let client = command.client();
    let seq = command.seq();
    let key = field("key", command.op().key());
    format!(r#"{{"client":"{client}","seq":{seq},"op":"{op}"{key}{arguments}}}"#)
}

fn reply(op: &Op, result: &Value) -> Reply {
    match (op, result) {
        (Op::Get { .. }, _) => Reply::Value(result.as_str().map(Into::into)),
        (_, Value::Number(number)) => Reply::Number(number.as_i64().unwrap_or_default()),
        (_, Value::String(_)) => Reply::Stored,
        _ => match result["error"].as_str() {
            Some(reason) => Reply::Invalid(intern(reason)),
            None => Reply::Differs(result["found"].as_str().map(Into::into)),
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_operation_round_trips_through_text() {
        let key = || "k \"1\"".into();
        let value = || "é\n".into();
        for op in [
            Op::Set { key: key(), value: value() },
            Op::Append { key: key(), value: value() },
            Op::Cas { key: key(), old: "old".into(), new: value() },
            Op::Incr { key: key() },
            Op::Get { key: key() },
        ] {
            let sent = Command::new(ClientId(2), 7, op);
            assert_eq!(command(&parse(&command_text(&sent))), Some(sent));
        }
    }

    #[test]
    fn malformed_effects_are_rejected() {
        for line in
            ["", "send", "send n0 0 {}", "send n13 0 {}", "timer 0 5", "reply [{},1]", "error {}", "go 1"]
        {
            assert_eq!(effect(line), None, "{line}");
        }
    }
}
