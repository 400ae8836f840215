//! Recognises a stale read, whether or not the protocol allows it.

use crate::play::account::Account;
use crate::play::session::RunSession;
use protocol::{NodeId, Reply};
use sim::{Execution, Operation, Outcome, What};

/// Returns an account of a read that has just ended, if its server had yet to apply a write that was acknowledged
/// before the read began, and the value shows that.
pub(super) fn missed_write(session: &RunSession, read: &Operation) -> Option<Account> {
    let Outcome::Done(Reply::Value(returned)) = &read.outcome else { return None };
    let trace = &session.trace;
    let id = match trace.records.last()?.what {
        What::Delivered(id) => id as usize,
        _ => trace
            .messages
            .iter()
            .rposition(|row| row.end.is_some_and(|(_, event, _)| Some(event) == read.ended_in))?,
    };

    let operation = |row: &Execution| {
        let client = session.head.cluster.clients().get(row.client.slot())?;
        client.operations.get((row.seq as usize).checked_sub(1)?)
    };
    let unapplied = trace.requests.executions_after(trace.requests.answer_in(id)?.applied);

    // The read may return any value that the key has had since the last such write.
    let (mut value, mut missed) = (returned.clone(), None);
    for write in unapplied.iter().filter_map(operation) {
        let op = write.command.op();
        let Some(written) = (op.key() == read.command.op().key()).then(|| op.run(value.as_ref()).1).flatten()
        else {
            continue;
        };

        let is_acknowledged =
            matches!(write.outcome, Outcome::Done(_)) && write.ended_in < Some(read.invoked_in);
        value = Some(written);
        if value == *returned {
            missed = None;
        } else if is_acknowledged {
            missed = Some(&write.command);
        }
    }

    let server = NodeId(trace.messages[id].from + 1);
    Some(Account { server, missed: Some(missed?.clone()), ..Account::default() })
}
