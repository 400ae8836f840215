//! Adds a write to the goal of a puzzle that doesn't name any value.
//!
//! Three servers can only be given their roles in six ways, so a classmate's moves would often solve such a
//! puzzle. A write with the student's own key and value makes every solution different.

use super::Puzzle;
use super::renaming::{Write, first_write, unused_keys};
use crate::run::Run;
use protocol::{ClientId, NodeId, Op, Span};
use scenario::{Comparison, Expr, Line, Literal};
use sim::{Action, Target};

/// How long the solution waits for the write to be committed.
const COMMIT_TIMEOUT: Span = Span::ms(10_000);

/// Returns the puzzle with a goal that also asks for a write, together with that write. If the solution
/// already commits one of the `renamed` writes, that one is used. Otherwise the user gets an extra move.
/// Returns `None` if no such puzzle is solvable.
pub(super) fn with_own_write(puzzle: &Puzzle, like: &dyn Run, renamed: &[Write]) -> Option<(Puzzle, Write)> {
    let solution = puzzle.solution();
    let mut candidates = Vec::new();
    if let Some(write) = first_write(&solution).filter(|write| renamed.contains(write)) {
        candidates.push((asking_for(puzzle, &write, false, solution.clone()), write));
    }

    let write = ((*unused_keys(&puzzle.scenario).first()?).to_owned(), "1".to_owned());
    let committed = Line::Until { condition: is_applied(puzzle, &write), within: COMMIT_TIMEOUT };
    let extra = vec![submit(&write), committed];
    for moves in [[solution.clone(), extra.clone()], [extra, solution]] {
        candidates.push((asking_for(puzzle, &write, true, moves.concat()), write.clone()));
    }

    candidates.into_iter().find(|(puzzle, _)| puzzle.scenario.config.clients > 0 && puzzle.is_solvable(like))
}

/// Returns the move that submits a write.
pub(super) fn submit((key, value): &Write) -> Line {
    let op = Op::Set { key: key.as_str().into(), value: value.as_str().into() };
    Line::Act { action: Action::Submit { client: ClientId(1), to: None, op }, tolerant: false }
}

/// Returns the puzzle with the write added to its goal, and with the given solution.
fn asking_for(puzzle: &Puzzle, write: &Write, is_extra_move: bool, solution: Vec<Line>) -> Puzzle {
    let mut changed = puzzle.clone();
    let lines = &mut changed.scenario.lines;
    lines.truncate(puzzle.goal + 1);

    if let Some(Line::Goal { words, condition, moves }) = lines.last_mut() {
        let (key, value) = write;
        let extra = if is_extra_move { ", with one extra move" } else { "" };
        *words += &format!(" Also get the write {key}={value} committed{extra}.");
        // The two parts may be reached in either order, and needn't hold at the same time.
        *condition = Expr::All(vec![has_held(condition.clone()), has_held(is_applied(puzzle, write))]);
        *moves += u16::from(is_extra_move);
    }

    lines.extend(solution);
    changed
}

/// Returns the condition that some server has applied the write.
fn is_applied(puzzle: &Puzzle, (key, value): &Write) -> Expr {
    let value = value.parse().map_or_else(|_| Literal::Text(value.clone()), Literal::Number);
    let has_value = |id| Expr::Compare {
        left: Box::new(Expr::Pair { of: Target::Node(NodeId(id)), key: key.clone() }),
        by: Comparison::Equal,
        right: Box::new(Expr::Literal(value.clone())),
    };
    Expr::Any((1..=puzzle.scenario.config.servers).map(has_value).collect())
}

/// Returns a condition that stays true once this one has held. `always` and `never` can't be nested, so a
/// condition that contains them is returned unchanged.
fn has_held(condition: Expr) -> Expr {
    let mut is_watched = false;
    condition.each(&mut |part| is_watched |= matches!(part, Expr::Always(_) | Expr::Never(_)));
    if is_watched { condition } else { Expr::Not(Box::new(Expr::Never(Box::new(condition)))) }
}
