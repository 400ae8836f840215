//! The runtime values of expressions, and the rules for comparing them.

use crate::{Comparison, Literal};
use protocol::{NodeId, Term};
use std::borrow::Cow;
use std::cmp::Ordering;
use std::fmt;

/// The labels shown instead of a role for a server that is waiting to join the cluster or is outside it.
pub const NO_MEMBER: [&str; 2] = ["Learner", "Outside"];

/// The value of an expression.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Value<'a> {
    /// True or false.
    Flag(bool),
    /// A number.
    Number(i64),
    /// A term.
    Term(Term),
    /// A server.
    Node(NodeId),
    /// A server's role, plus its label from [`NO_MEMBER`] if it isn't a member. It compares equal to either.
    Role(&'static str, Option<&'static str>),
    /// A string.
    Text(Cow<'a, str>),
    /// An empty value, such as a vote that hasn't been cast, a missing entry or an unset key.
    Nothing,
}

impl<'a> Value<'a> {
    /// Wraps a string that the engine displays, mapping `none` to [`Value::Nothing`]. A string is equal to
    /// any value that prints the same way, so there's no need to parse `3` or `n1` here.
    pub fn shown(text: &'a str) -> Value<'a> {
        if text == "none" { Value::Nothing } else { Value::Text(Cow::Borrowed(text)) }
    }

    /// Wraps a count or an index.
    pub fn count(number: u64) -> Value<'a> {
        Value::Number(i64::try_from(number).unwrap_or(i64::MAX))
    }

    /// Compares two values. Returns `None` if the operator needs an ordering and the values have none.
    pub(crate) fn compare(&self, by: Comparison, other: &Value<'_>) -> Option<bool> {
        let order = match by {
            Comparison::Equal => return Some(self.equals(other)),
            Comparison::Differs => return Some(!self.equals(other)),
            _ => self.rank()?.compare(other.rank()?),
        };

        Some(match by {
            Comparison::Less => order == Ordering::Less,
            Comparison::AtMost => order != Ordering::Greater,
            Comparison::More => order == Ordering::Greater,
            _ => order != Ordering::Less,
        })
    }

    /// Tests for equality. Numbers are compared numerically, and everything else by its printed form.
    fn equals(&self, other: &Value<'_>) -> bool {
        match (self, other) {
            (Value::Nothing, Value::Nothing) => true,
            (Value::Nothing, _) | (_, Value::Nothing) => false,
            (Value::Text(one), Value::Text(two)) => one == two,
            (Value::Role(role, instead), Value::Text(text))
            | (Value::Text(text), Value::Role(role, instead)) => {
                text == role || instead.is_some_and(|instead| text == instead)
            }
            _ => match (self.rank(), other.rank()) {
                (Some(one), Some(two)) => one.compare(two) == Ordering::Equal,
                _ => self.to_string() == other.to_string(),
            },
        }
    }

    /// Returns true for a number, a term, or a string that parses as one.
    pub(crate) fn is_number(&self) -> bool {
        self.rank().is_some()
    }

    fn rank(&self) -> Option<Rank> {
        match self {
            Value::Number(number) => Some(Rank { number: *number, owner: None }),
            Value::Term(term) => {
                Some(Rank { number: i64::from(term.number), owner: term.owner().map(|node| node.0) })
            }
            Value::Text(text) => Rank::read(text),
            _ => None,
        }
    }
}

/// The sort key of a number or term. Owners are only compared if both sides have one.
#[derive(Clone, Copy)]
struct Rank {
    number: i64,
    owner: Option<u8>,
}

impl Rank {
    fn read(text: &str) -> Option<Rank> {
        match text.split_once('.') {
            None => Some(Rank { number: text.parse().ok()?, owner: None }),
            Some((number, owner)) => {
                Some(Rank { number: number.parse().ok()?, owner: Some(owner.parse().ok()?) })
            }
        }
    }

    fn compare(self, other: Rank) -> Ordering {
        let by_number = self.number.cmp(&other.number);
        match (self.owner, other.owner) {
            (Some(one), Some(two)) => by_number.then(one.cmp(&two)),
            _ => by_number,
        }
    }
}

impl<'a> From<&'a Literal> for Value<'a> {
    fn from(literal: &'a Literal) -> Value<'a> {
        match literal {
            Literal::Flag(flag) => Value::Flag(*flag),
            Literal::Number(number) => Value::Number(*number),
            Literal::Term { number, owner } => Value::Term(Term::owned(*number, *owner)),
            Literal::Text(text) => Value::Text(Cow::Borrowed(text)),
            Literal::Nothing => Value::Nothing,
        }
    }
}

impl fmt::Display for Value<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::Flag(flag) => f.write_str(if *flag { "true" } else { "false" }),
            Value::Number(number) => number.fmt(f),
            Value::Term(term) => term.fmt(f),
            Value::Node(node) => node.fmt(f),
            Value::Role(role, _) => f.write_str(role),
            Value::Text(text) => f.write_str(text),
            Value::Nothing => f.write_str("none"),
        }
    }
}
