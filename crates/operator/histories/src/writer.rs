//! Exports the client history of a simulated run in the JSON format that this crate reads.

use protocol::{ClientId, Op, Preset, Reply, Time, preset_logs};
use sim::{Operation, Outcome};

/// Returns a run's client history as JSON lines.
///
/// Each command in a preset log is exported as an invocation with no response, from a process of its own.
pub fn history_of(presets: &[Preset], operations: Vec<Operation>) -> String {
    let mut lines = Vec::new();
    let mut earlier = 0;
    for log in preset_logs(presets) {
        for command in log.iter().filter_map(|(_, entry)| entry.content.command()) {
            if command.seq() > earlier {
                earlier = command.seq();
                let process = u32::from(ClientId::EARLIER.0) + earlier;
                lines.push((0, true, line("invoke", process, Time(0), command.op(), &request(command.op()))));
            }
        }
    }

    let start = Some((0, Time(0)));
    let (mut previous_client, mut previous_end) = (ClientId::EARLIER, start);
    for operation in operations {
        let Operation { command, invoked_at, invoked_in, ended_at, ended_in, outcome, .. } = operation;
        let op = command.op();
        let client = command.client();

        // A client has one request in flight at a time, so queued requests start when the last one ends.
        let ready_at = if previous_client == client { previous_end } else { start };
        let Some(ready_at) = ready_at else { continue };
        let (event, at) = ready_at.max((invoked_in, invoked_at));
        let end = ended_in.zip(ended_at);
        (previous_client, previous_end) = (client, end);

        let process = u32::from(client.0);
        lines.push((event, true, line("invoke", process, at, op, &request(op))));

        let kind = match outcome {
            Outcome::Pending => continue,
            Outcome::Done(_) => "ok",
            Outcome::Failed => "fail",
            Outcome::Unknown => "info",
        };
        if let Some((event, at)) = end {
            lines.push((event, false, line(kind, process, at, op, &response(op, &outcome))));
        }
    }

    // A client sends its next request in the same event that delivers a response, so sort responses first.
    lines.sort_by_key(|(event, is_invocation, _)| (*event, *is_invocation));
    // The index says that this order also holds between events with the same time.
    lines
        .iter()
        .enumerate()
        .map(|(index, (.., fields))| format!("{{{fields},\"index\":{index}}}\n"))
        .collect()
}

/// Formats the fields of one entry. The time is in nanoseconds, as in Jepsen.
fn line(kind: &str, process: u32, at: Time, op: &Op, more: &str) -> String {
    let printed = op.to_string();
    let f = printed.split(' ').next().unwrap_or_default();
    let key = quoted(op.key());
    let time = at.0 * 1_000;
    format!("\"type\":\"{kind}\",\"process\":{process},\"f\":\"{f}\",\"key\":{key}{more},\"time\":{time}")
}

fn quoted(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}

fn request(op: &Op) -> String {
    match op {
        Op::Set { value, .. } | Op::Append { value, .. } => format!(",\"value\":{}", quoted(value)),
        Op::Cas { old, new, .. } => format!(",\"value\":[{},{}]", quoted(old), quoted(new)),
        Op::Get { .. } | Op::Incr { .. } | Op::Sync { .. } => String::new(),
    }
}

fn response(op: &Op, outcome: &Outcome) -> String {
    let Outcome::Done(reply) = outcome else { return String::new() };
    let text = |text: &Option<std::sync::Arc<str>>| text.as_deref().map_or("null".to_owned(), quoted);
    match (op, reply) {
        (Op::Cas { .. }, Reply::Stored) => ",\"value\":true".to_owned(),
        (_, Reply::Stored | Reply::Synced) => String::new(),
        (_, Reply::Value(value)) => format!(",\"value\":{}", text(value)),
        (_, Reply::Number(number)) => format!(",\"value\":{number}"),
        (_, Reply::Differs(found)) => format!(",\"value\":false,\"found\":{}", text(found)),
        (_, Reply::Invalid(_)) => ",\"invalid\":true".to_owned(),
    }
}
