//! Tracks the user's attempt at a puzzle's goal.

use crate::play::budget::Cost;
use scenario::Expr;

/// A goal, and the user's progress towards it.
#[derive(Clone, Debug)]
pub(crate) struct Attempt {
    /// The script line that set the goal.
    pub(crate) line: usize,
    /// The condition to reach.
    pub(crate) condition: Expr,
    /// The cost of evaluating the condition.
    pub(crate) cost: Cost,
    /// The maximum number of moves allowed.
    pub(crate) most: u32,
    /// The number of moves made so far.
    pub(crate) moves: u32,
    /// True once the condition has held within the move limit.
    pub(crate) reached: bool,
}

impl Attempt {
    pub(crate) fn new(line: usize, condition: &Expr, most: u16) -> Attempt {
        let cost = Cost::of(condition);
        let most = u32::from(most);
        Attempt { line, condition: condition.clone(), cost, most, moves: 0, reached: false }
    }
}
