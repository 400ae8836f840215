//! Warns about comparisons with a constant result, such as `leader != N2`, which usually come from a typo.

use super::parser::Parser;
use super::suggest::{self, unknown};
use crate::{ClientField, Expr, Field, Literal, OUTCOMES, Part, Value};
use protocol::{FactKind, NodeId};

/// The values that an expression can have, apart from `none`.
#[derive(PartialEq, Eq)]
pub(super) enum ValueKind {
    Number,
    Server,
    /// One of these words, such as a role, an outcome, `true` or `false`.
    Word(Vec<&'static str>),
}

impl ValueKind {
    fn overlaps(&self, other: &ValueKind) -> bool {
        match (self, other) {
            (ValueKind::Word(words), ValueKind::Word(others)) => {
                words.iter().any(|word| others.contains(word))
            }
            _ => self == other,
        }
    }

    fn describe(&self) -> String {
        match self {
            ValueKind::Number => "a number".to_owned(),
            ValueKind::Server => "a server".to_owned(),
            ValueKind::Word(words) => format!("one of {}", words.join(", ")),
        }
    }
}

impl Parser<'_> {
    /// Warns if the two sides of a comparison can never be equal.
    pub(super) fn check_comparison(&self, (at, one): (usize, &Expr), (other_at, other): (usize, &Expr)) {
        let found = match (self.kind_of(one), self.kind_of(other)) {
            (Some(kind), Some(other_kind)) => (!kind.overlaps(&other_kind)).then(|| {
                let message =
                    format!("this is {}, so the two sides can never be equal", other_kind.describe());
                (other_at, (message, kind.describe()))
            }),
            (Some(kind), None) => self.mismatch(kind, other).map(|warning| (other_at, warning)),
            (None, Some(kind)) => self.mismatch(kind, one).map(|warning| (at, warning)),
            (None, None) => match (one, other) {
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

    /// Returns the kind of an expression's value, or `None` for a literal and for what may be any text.
    pub(super) fn kind_of(&self, value: &Expr) -> Option<ValueKind> {
        let flag = || ValueKind::Word(vec!["true", "false"]);
        Some(match value {
            Expr::Literal(_) | Expr::Pair { .. } | Expr::Entry { part: Part::Content, .. } => return None,
            Expr::Server(_) | Expr::Field { field: Field::Leader, .. } => ValueKind::Server,
            Expr::Field { field: Field::Role, .. } => ValueKind::Word(self.roles()),
            Expr::Field { field: Field::Up, .. } => flag(),
            Expr::Field { .. } | Expr::Entry { .. } | Expr::Messages { .. } | Expr::Counter(_) => {
                ValueKind::Number
            }
            Expr::Client { field, .. } => match field {
                ClientField::Ops => ValueKind::Number,
                ClientField::Last | ClientField::Outcome(_) => ValueKind::Word(OUTCOMES.to_vec()),
                ClientField::Reply(_) => return None,
            },
            Expr::Fact { key, .. } => match self.scope.spec.facts.iter().find(|fact| fact.key == key)?.kind {
                FactKind::Number => ValueKind::Number,
                FactKind::Server => ValueKind::Server,
                FactKind::Word(words) => ValueKind::Word(words.to_vec()),
                FactKind::Text => return None,
            },
            Expr::Holds(_)
            | Expr::Violated(_)
            | Expr::Compare { .. }
            | Expr::Not(_)
            | Expr::All(_)
            | Expr::Any(_)
            | Expr::Always(_)
            | Expr::Never(_)
            | Expr::With { .. }
            | Expr::Stalled(_) => flag(),
        })
    }

    /// If a literal can't be a value of type `kind`, returns a warning and what was expected instead.
    fn mismatch(&self, kind: ValueKind, literal: &Expr) -> Option<(String, String)> {
        let Expr::Literal(literal) = literal else { return None };
        if *literal == Literal::Nothing {
            return None;
        }

        let word = Value::from(literal).to_string();
        match kind {
            ValueKind::Number => {
                let is_number = Value::from(literal).is_number();
                (!is_number).then(|| {
                    (format!("`{}` isn't a number", suggest::excerpt(&word)), "a number or `none`".into())
                })
            }
            ValueKind::Server => {
                let servers: Vec<String> = (1..=self.scope.servers).map(|n| NodeId(n).to_string()).collect();
                if servers.contains(&word) {
                    return None;
                }

                let digits = word.trim_start_matches(|c: char| !c.is_ascii_digit());
                let near = servers.iter().find(|server| server.get(1..) == Some(digits));
                let hint = near.map_or_default(|near| format!("; did you mean `{near}`?"));
                Some((format!("unknown server `{}`{hint}", suggest::excerpt(&word)), self.expected_server()))
            }
            ValueKind::Word(words) => (!words.contains(&word.as_str()))
                .then(|| (unknown("value", &word, "possible values:", &words), String::new())),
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
