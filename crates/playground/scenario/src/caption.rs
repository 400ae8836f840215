//! Captions: text shown to the user, with expressions in braces that are evaluated when the caption appears.

use crate::text::Printer;
use crate::{EvalError, Expr, Missing, Monitor, Value, World, eval, limits};
use protocol::ProtocolSpec;

/// A part of a caption.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Piece {
    /// Literal text.
    Words(String),
    /// An expression in braces.
    Value(Expr),
}

/// Escapes plain text for use as a caption by doubling each opening brace.
pub fn as_caption(words: &str) -> String {
    words.replace('{', "{{")
}

/// Returns the unescaped text of a caption that has no expressions, or the source text of any other caption.
pub fn words_of(caption: &str) -> String {
    if has_values(caption) { caption.to_owned() } else { caption.replace("{{", "{") }
}

/// Returns true if the caption contains an expression in braces.
pub fn has_values(caption: &str) -> bool {
    caption.replace("{{", "").contains('{')
}

/// Evaluates a caption. Returns its text, with a question mark for each missing value, and an error message
/// for each of those values.
pub fn fill(
    pieces: &[Piece],
    world: &dyn World,
    monitor: &Monitor,
    spec: &ProtocolSpec,
) -> (String, Vec<String>) {
    let mut text = String::new();
    let mut errors = Vec::new();
    for piece in pieces {
        match piece {
            Piece::Words(words) => text.push_str(words),
            Piece::Value(expr) => match caption_value(expr, world, monitor) {
                Ok(value) => text.push_str(&value.to_string()),
                Err(error) => {
                    text.push('?');
                    let source = Printer::show(expr, spec);
                    errors.push(format!("{{{source}}} has no value here: {error}"));
                }
            },
        }
    }

    if let Some((end, _)) = text.char_indices().nth(limits::CAPTION) {
        text.truncate(end);
    }

    (text, errors)
}

/// Evaluates an expression in a caption. A missing server is an error rather than `none`, because a caption
/// that names it would make no sense.
fn caption_value<'a>(
    expr: &'a Expr,
    world: &'a dyn World,
    monitor: &Monitor,
) -> Result<Value<'a>, EvalError> {
    match (expr, eval(expr, world, monitor)?) {
        (Expr::Server(target), Value::Nothing) => Err(EvalError::Absent(Missing::Server(*target))),
        (_, value) => Ok(value),
    }
}
