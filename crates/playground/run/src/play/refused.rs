//! Finds the operations that a condition requires to be `ok`, but that the store refused.
//!
//! Any reply makes an operation's outcome `ok`, so `c1.last == ok` is also true of a `cas` that didn't match.

use crate::play::cluster::is_refusal;
use scenario::{ClientField, Comparison, Expr, Literal};
use sim::{Client, Outcome};

/// An operation whose outcome is `ok`, although the store refused it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RefusedOperation {
    /// The command that was refused.
    pub command: protocol::Command,
    /// Its number among its client's operations, starting at 1.
    pub number: usize,
    /// The store's reply.
    pub reply: protocol::Reply,
}

/// Returns the refused operations that must be `ok` for a condition to hold. Alternatives are skipped, because
/// `c1.last == ok or c1.last == failed` doesn't claim that anything was stored.
pub(crate) fn required_by(condition: &Expr, clients: &[Client]) -> Vec<RefusedOperation> {
    match condition {
        Expr::All(parts) => parts.iter().flat_map(|part| required_by(part, clients)).collect(),
        Expr::Compare { left, by: Comparison::Equal, right } => {
            Vec::from_iter(compared(left, right, clients).or_else(|| compared(right, left, clients)))
        }
        _ => Vec::new(),
    }
}

/// Returns the operation whose `outcome` is compared with `expected`, if they are equal and it was refused.
fn compared(outcome: &Expr, expected: &Expr, clients: &[Client]) -> Option<RefusedOperation> {
    let (Expr::Client { client, field }, Expr::Literal(Literal::Text(expected))) = (outcome, expected) else {
        return None;
    };

    let operations = &clients.get(client.slot())?.operations;
    let number = match field {
        ClientField::Last => operations.len(),
        ClientField::Outcome(number) => usize::try_from(*number).ok()?,
        ClientField::Ops | ClientField::Reply(_) => return None,
    };

    let operation = operations.get(number.checked_sub(1)?)?;
    let Outcome::Done(reply) = &operation.outcome else { return None };
    (operation.outcome.name() == expected && is_refusal(reply)).then(|| RefusedOperation {
        command: operation.command.clone(),
        number,
        reply: reply.clone(),
    })
}
