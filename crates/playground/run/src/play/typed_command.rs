//! Checks a command that the user has typed, in words that suit a text field rather than a scenario.

use crate::play::next_write::NextWrite;
use crate::play::session::RunSession;
use crate::views::Error;
use protocol::Op;
use scenario::{parse_operation, print_operation};

/// Fails with a correct example if a command is unfinished, or if it's a read that could become the only value. A
/// script may still submit such a read. Any other mistake is reported when the command is submitted.
pub(crate) fn check(session: &RunSession, command: &str) -> Result<(), Error> {
    let spec = session.spec();
    let parse = |text: &str| parse_operation(text, spec, &session.scenario.config);
    match parse(command) {
        Ok(Op::Get { .. }) if spec.slots && !spec.finds_leader => Err(format!(
            "{} chooses only one value, so a read would compete to be that value. Submit a write instead, and the \
             servers will show what was chosen.",
            spec.name
        )),
        Ok(_) => Ok(()),
        Err(_) => {
            // A command is unfinished if more words, or an `=` before its last, would make it valid.
            let longer = ["x", "x x", "x x x", "=x", "x=x"].map(|rest| format!("{command} {rest}"));
            let assigned = command.rsplit_once(' ').map(|(start, last)| format!("{start}={last}"));
            // An unknown operation mustn't pass for the key of a write that lacks both `set` and `=`.
            let is_meant = |op: &Op| command.contains('=') || command.split(' ').next() != Some(op.key());
            let mut completed = longer.iter().chain(&assigned).filter_map(|text| parse(text).ok());
            let Some(op) = completed.find(is_meant) else { return Ok(()) };

            let next = NextWrite::of(session.cluster());
            let key = next.key.clone();
            let example = match op {
                Op::Set { .. } => next.op(),
                Op::Get { .. } => Op::Get { key },
                Op::Incr { .. } => Op::Incr { key },
                Op::Sync { .. } => Op::Sync { key },
                Op::Append { .. } => Op::Append { key, value: "a".into() },
                Op::Cas { .. } => Op::Cas { key, old: "1".into(), new: "2".into() },
            };
            Err(format!("That isn't a complete command. Try `{}`.", print_operation(&example, spec)))
        }
    }
}
