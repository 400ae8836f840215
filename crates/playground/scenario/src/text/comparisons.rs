//! Warns about comparisons with a constant result, such as `leader != N2`, which usually come from a typo.

use super::endpoint::SERVER;
use super::parser::Parser;
use super::suggest::{self, unknown};
use crate::{ClientField, Expr, Field, Literal, Part, Value};
use protocol::{FactKind, NodeId};

impl Parser<'_> {
    /// Warns if the two sides of a comparison can never be equal.
    pub(super) fn check_comparison(&self, (at, one): (usize, &Expr), (other_at, other): (usize, &Expr)) {
        let found = match (self.kind_of(one), self.kind_of(other)) {
            (Some(kind), _) if matches!(other, Expr::Literal(_)) => {
                self.mismatch(kind, other).map(|warning| (other_at, warning))
            }
            (_, Some(kind)) if matches!(one, Expr::Literal(_)) => {
                self.mismatch(kind, one).map(|warning| (at, warning))
            }
            _ => match (one, other) {
                (Expr::Literal(Literal::Text(word)), Expr::Literal(_)) => Some((at, unknown_name(word))),
                (Expr::Literal(_), Expr::Literal(Literal::Text(word))) => {
                    Some((other_at, unknown_name(word)))
                }
                _ => None,
            },
        };

        if let Some((at, (message, expected))) = found {
            self.cursor.warn(at, message, &expected);
        }
    }

    /// Returns the type of an expression, if it's known statically.
    pub(super) fn kind_of(&self, value: &Expr) -> Option<FactKind> {
        match value {
            Expr::Server(_) | Expr::Field { field: Field::Leader, .. } => Some(FactKind::Server),
            Expr::Field { field: Field::Role | Field::Up, .. } => None,
            Expr::Field { .. } | Expr::Entry { part: Part::Term, .. } => Some(FactKind::Number),
            Expr::Client { field: ClientField::Ops, .. } => Some(FactKind::Number),
            Expr::Messages { .. } | Expr::Counter(_) => Some(FactKind::Number),
            Expr::Fact { key, .. } => {
                self.scope.spec.facts.iter().find(|fact| fact.key == key).map(|fact| fact.kind)
            }
            _ => None,
        }
    }

    /// If a literal can't be a value of type `kind`, returns a warning and what was expected instead.
    fn mismatch(&self, kind: FactKind, literal: &Expr) -> Option<(String, String)> {
        let Expr::Literal(literal) = literal else { return None };
        if *literal == Literal::Nothing {
            return None;
        }

        let word = Value::from(literal).to_string();
        match kind {
            FactKind::Number => {
                let is_number = Value::from(literal).is_number();
                (!is_number).then(|| {
                    (format!("`{}` isn't a number", suggest::excerpt(&word)), "a number or `none`".into())
                })
            }
            FactKind::Server => {
                let servers: Vec<String> = (1..=self.scope.servers).map(|n| NodeId(n).to_string()).collect();
                if servers.contains(&word) {
                    return None;
                }

                let digits = word.trim_start_matches(|c: char| !c.is_ascii_digit());
                let near = servers.iter().find(|server| server.get(1..) == Some(digits));
                let hint = near.map_or(String::new(), |near| format!("; did you mean `{near}`?"));
                Some((format!("unknown server `{}`{hint}", suggest::excerpt(&word)), SERVER.into()))
            }
            FactKind::Word(words) if !words.contains(&word.as_str()) => {
                Some((unknown("value", &word, "possible values:", words), String::new()))
            }
            _ => None,
        }
    }
}

fn unknown_name(word: &str) -> (String, String) {
    let word = suggest::excerpt(word);
    (
        format!("`{word}` doesn't refer to anything in the run"),
        format!("a value from the run, such as `leader.kv[{word}]` for a stored key"),
    )
}
