//! A common value type for JSON and EDN, so that the rest of the crate doesn't depend on the file format.

use clojure_reader::edn::Edn;
use std::fmt;

/// The maximum nesting depth. No history needs more, so deeper values become [`Datum::Other`].
const DEPTH: usize = 8;

/// A parsed JSON or EDN value.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Datum {
    Nothing,
    Flag(bool),
    Number(i64),
    /// A number written with a fraction or an exponent.
    Real(String),
    /// A string, or an EDN keyword or symbol.
    Text(String),
    List(Vec<Datum>),
    Map(Vec<(String, Datum)>),
    /// An EDN set, whose elements are never needed.
    Set,
    /// Any value that a history has no use for.
    Other,
}

impl Datum {
    /// Returns a string or an integer as a string.
    pub(crate) fn text(&self) -> Option<String> {
        match self {
            Datum::Number(number) => Some(number.to_string()),
            Datum::Text(text) => Some(text.clone()),
            // Spreadsheets write integers as `1.0` if the column has an empty cell.
            Datum::Real(number) => number.strip_suffix(".0").map(ToOwned::to_owned),
            _ => None,
        }
    }

    pub(crate) fn unless_null(self) -> Option<Datum> {
        (self != Datum::Nothing).then_some(self)
    }

    /// Returns true if this is a map with the given field.
    pub(crate) fn has(&self, name: &str) -> bool {
        matches!(self, Datum::Map(fields) if fields.iter().any(|(field, _)| field == name))
    }

    /// Returns the elements of a two-element list.
    pub(crate) fn pair(&self) -> Option<(&Datum, &Datum)> {
        let Datum::List(list) = self else { return None };
        if let [one, other] = list.as_slice() { Some((one, other)) } else { None }
    }

    pub(crate) fn of_json(json: serde_json::Value, depth: usize) -> Datum {
        use serde_json::Value;
        match json {
            Value::Null => Datum::Nothing,
            Value::Bool(flag) => Datum::Flag(flag),
            Value::Number(number) => match number.as_i64() {
                Some(number) => Datum::Number(number),
                None if number.is_u64() => Datum::Text(number.to_string()),
                None => Datum::Real(number.to_string()),
            },
            Value::String(text) => Datum::Text(text),
            Value::Array(_) | Value::Object(_) if depth == DEPTH => Datum::Other,
            Value::Array(list) => {
                Datum::List(list.into_iter().map(|one| Datum::of_json(one, depth + 1)).collect())
            }
            Value::Object(map) => {
                Datum::Map(map.into_iter().map(|(key, one)| (key, Datum::of_json(one, depth + 1))).collect())
            }
        }
    }

    /// Converts an EDN value, ignoring tags such as the one in `#jepsen.history.Op {…}`.
    pub(crate) fn of_edn(edn: &Edn<'_>, depth: usize) -> Datum {
        match edn {
            Edn::Nil => Datum::Nothing,
            Edn::Bool(flag) => Datum::Flag(*flag),
            Edn::Int(number) => Datum::Number(*number),
            Edn::Double(number) => Datum::Real(format!("{:?}", number.0)),
            Edn::Str(text) | Edn::Key(text) | Edn::Symbol(text) => Datum::Text(text.to_string()),
            Edn::Set(_) => Datum::Set,
            _ if depth == DEPTH => Datum::Other,
            Edn::Tagged(_, inner) => Datum::of_edn(inner, depth + 1),
            Edn::Vector(list) | Edn::List(list) => {
                Datum::List(list.iter().map(|one| Datum::of_edn(one, depth + 1)).collect())
            }
            Edn::Map(map) => {
                let inside = |edn| Datum::of_edn(edn, depth + 1);
                Datum::Map(
                    map.iter().filter_map(|(key, one)| Some((inside(key).text()?, inside(one)))).collect(),
                )
            }
            _ => Datum::Other,
        }
    }
}

impl fmt::Display for Datum {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Datum::Nothing => f.write_str("null"),
            Datum::Flag(flag) => flag.fmt(f),
            Datum::Number(number) => number.fmt(f),
            Datum::Real(number) => f.write_str(number),
            Datum::Text(text) => write!(f, "{:?}", crate::report::clipped(text)),
            Datum::List(list) => {
                let first: Vec<String> = list.iter().take(3).map(Datum::to_string).collect();
                write!(f, "[{}{}]", first.join(", "), if list.len() > 3 { ", …" } else { "" })
            }
            Datum::Map(_) => f.write_str("a map"),
            Datum::Set => f.write_str("a set"),
            Datum::Other => f.write_str("an unsupported value"),
        }
    }
}
