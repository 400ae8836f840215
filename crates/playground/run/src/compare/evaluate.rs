//! Evaluates a condition across the runs of a comparison.
//!
//! A part that names a protocol, such as `zab(leader == n1)`, is evaluated in that protocol's run. Any other part
//! must hold in every run.

use super::play::Play;
use super::translate::Vocabulary;
use protocol::ProtocolSpec;
use scenario::{Expr, print_condition};

/// One protocol's run so far, with the vocabulary for translating conditions into that protocol.
#[derive(Clone, Copy)]
pub(super) struct Side<'a> {
    pub(super) vocabulary: Vocabulary,
    pub(super) play: &'a Play,
}

impl Side<'_> {
    fn evaluate(&self, condition: &Expr) -> Result<bool, String> {
        self.play.evaluate(condition).map_err(|error| format!("{}: {error}", self.vocabulary.to.name))
    }
}

/// Returns the parts of a condition that apply to one protocol, translated for it. Untranslatable parts are omitted.
pub(super) fn conditions_for(condition: &Expr, vocabulary: Vocabulary) -> Vec<Expr> {
    match condition {
        Expr::With { protocol, condition } if protocol == vocabulary.to.key => vec![(**condition).clone()],
        Expr::With { .. } => Vec::new(),
        Expr::Not(inner) if inner.names_a_protocol() => conditions_for(inner, vocabulary),
        Expr::All(parts) | Expr::Any(parts) if condition.names_a_protocol() => {
            parts.iter().flat_map(|part| conditions_for(part, vocabulary)).collect()
        }
        _ => vocabulary.condition(condition).into_iter().collect(),
    }
}

/// Evaluates a condition across all runs.
///
/// # Errors
/// Fails if a value is missing or the condition can't be translated.
pub(super) fn holds(condition: &Expr, sides: &[Side<'_>]) -> Result<bool, String> {
    match condition {
        Expr::With { protocol, condition } => {
            let side = sides.iter().find(|side| side.vocabulary.to.key == protocol);
            side.ok_or_else(|| format!("{protocol} isn't part of this comparison"))?.evaluate(condition)
        }
        Expr::Not(inner) if inner.names_a_protocol() => holds(inner, sides).map(|holds| !holds),
        Expr::All(parts) if condition.names_a_protocol() => evaluate_operands(parts, false, sides),
        Expr::Any(parts) if condition.names_a_protocol() => evaluate_operands(parts, true, sides),
        _ => with_each(condition, sides),
    }
}

/// Evaluates `and` or `or`. A part that evaluates to `decisive` settles the result, even if another has no value.
fn evaluate_operands(parts: &[Expr], decisive: bool, sides: &[Side<'_>]) -> Result<bool, String> {
    let mut absent = None;
    for part in parts {
        match holds(part, sides) {
            Ok(flag) if flag == decisive => return Ok(decisive),
            Ok(_) => {}
            Err(error) => absent = absent.or(Some(error)),
        }
    }
    absent.map_or(Ok(!decisive), Err)
}

fn with_each(condition: &Expr, sides: &[Side<'_>]) -> Result<bool, String> {
    for side in sides {
        let translated = side.vocabulary.condition(condition).ok_or_else(|| {
            let text = print_condition(condition, side.vocabulary.from);
            format!("“{text}” has no equivalent in {}", side.vocabulary.to.name)
        })?;
        if !side.evaluate(&translated)? {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Returns a message for each part of a condition that has never had a value in one of the runs.
pub(super) fn unchecked(condition: &Expr, sides: &[Side<'_>]) -> Vec<String> {
    let mut messages = Vec::new();
    for Side { vocabulary, play } in sides {
        for asked in conditions_for(condition, *vocabulary) {
            let name = vocabulary.to.name;
            messages.extend(play.unchecked(&asked).iter().map(|message| format!("{name}: {message}")));
        }
    }
    messages
}

/// Explains why a condition doesn't hold, listing the parts that failed in each run.
pub(super) fn report(condition: &Expr, spec: &ProtocolSpec, sides: &[Side<'_>]) -> String {
    let mut text = format!("{} does not hold side by side", print_condition(condition, spec));
    for side in sides {
        for asked in conditions_for(condition, side.vocabulary) {
            if side.evaluate(&asked) != Ok(true) {
                text += &format!("; {}: {}", side.vocabulary.to.name, side.play.report(&asked));
            }
        }
    }
    text
}
