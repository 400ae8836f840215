//! Hints that a scenario may have mistaken a refused operation, such as a `cas` that didn't match, for a success.

use crate::play::refused::RefusedOperation;
use protocol::ProtocolSpec;
use scenario::{ClientField, Expr, Line, Piece, Scenario, parse_caption};
use sim::Action;

/// Returns a hint for each refused operation whose result the scenario never looks at, with the index of the first
/// line that requires it to be `ok`. An author who goes on to read a reply or the key knows what happened.
pub(super) fn hints(
    refused: &[(usize, RefusedOperation)],
    scenario: &Scenario,
    spec: &ProtocolSpec,
) -> Vec<(usize, String)> {
    if refused.is_empty() {
        return Vec::new();
    }
    let reads: Vec<Vec<Expr>> =
        scenario.lines.iter().map(|line| results_read(line, scenario, spec)).collect();

    let mut hints = Vec::new();
    for (index, (line, operation)) in refused.iter().enumerate() {
        let RefusedOperation { command, number, reply } = operation;
        let is_repeated = refused[..index].iter().any(|(_, earlier)| earlier == operation);

        // A question comes before the operation that it's about.
        let submitted = scenario.lines.iter().position(|line| submits(line, operation));
        let since = submitted.map_or(0, |submitted| submitted.min(*line));
        let is_other_key =
            |read: &Expr| matches!(read, Expr::Pair { key, .. } if **key != **command.op().key());
        if is_repeated || !reads.iter().skip(since).flatten().all(is_other_key) {
            continue;
        }

        let (client, op) = (command.client(), command.op());
        let hint = format!(
            "`{op}` was refused ({reply}), but any reply counts as `ok`; check `{client}.op[{number}].reply` too"
        );
        hints.push((*line, hint));
    }
    hints
}

fn submits(line: &Line, RefusedOperation { command, .. }: &RefusedOperation) -> bool {
    matches!(line.action(), Some(Action::Submit { client, op, .. }) if *client == command.client() && op == command.op())
}

/// Returns the clients' replies and the store's keys that a line reads.
fn results_read(line: &Line, scenario: &Scenario, spec: &ProtocolSpec) -> Vec<Expr> {
    let mut reads = Vec::new();
    let mut visit = |part: &Expr| {
        if matches!(part, Expr::Pair { .. } | Expr::Client { field: ClientField::Reply(_), .. }) {
            reads.push(part.clone());
        }
    };

    match line {
        Line::Until { condition, .. } | Line::Goal { condition, .. } | Line::Expect(condition) => {
            condition.each(&mut visit);
        }
        Line::Ask { answers, .. } => answers.iter().for_each(|answer| answer.condition.each(&mut visit)),
        Line::Caption(caption) => {
            for piece in parse_caption(caption, spec, &scenario.config, &[]).unwrap_or_default() {
                if let Piece::Value(value) = piece {
                    value.each(&mut visit);
                }
            }
        }
        _ => {}
    }
    reads
}
