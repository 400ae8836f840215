//! Works out which values a scenario's conditions need, so that the runner doesn't track any others.

use protocol::ProtocolSpec;
use scenario::{Expr, Line, Piece, Scenario, has_values, parse_caption};

/// Whether any condition or caption uses the number of messages, elections or election wins.
pub(crate) fn counters(scenario: &Scenario, spec: &ProtocolSpec) -> bool {
    let wanted = |expr: &Expr| matches!(expr, Expr::Messages { .. } | Expr::Counter(_));
    any(scenario, &wanted) || caption_expressions(scenario, spec).iter().any(|expr| within(expr, &wanted))
}

/// Returns the expressions in the captions' `{…}` placeholders.
fn caption_expressions(scenario: &Scenario, spec: &ProtocolSpec) -> Vec<Expr> {
    let captions = scenario.lines.iter().filter_map(|line| match line {
        Line::Caption(text) if has_values(text) => parse_caption(text, spec, &scenario.config, &[]).ok(),
        _ => None,
    });
    let values = captions.flatten().filter_map(|piece| match piece {
        Piece::Value(expr) => Some(expr),
        Piece::Words(_) => None,
    });
    values.collect()
}

/// Whether any condition uses `always` or `never`.
pub(crate) fn monitor(scenario: &Scenario) -> bool {
    any(scenario, &|expr| matches!(expr, Expr::Always(_) | Expr::Never(_)))
}

fn any(scenario: &Scenario, wanted: &dyn Fn(&Expr) -> bool) -> bool {
    scenario.lines.iter().any(|line| match line {
        Line::Until { condition, .. } | Line::Goal { condition, .. } | Line::Expect(condition) => {
            within(condition, wanted)
        }
        Line::Ask { answers, .. } => answers.iter().any(|answer| within(&answer.condition, wanted)),
        _ => false,
    })
}

fn within(expr: &Expr, wanted: &dyn Fn(&Expr) -> bool) -> bool {
    wanted(expr)
        || match expr {
            Expr::Not(inner) | Expr::Always(inner) | Expr::Never(inner) => within(inner, wanted),
            Expr::All(parts) | Expr::Any(parts) => parts.iter().any(|part| within(part, wanted)),
            Expr::Compare { left, right, .. } => within(left, wanted) || within(right, wanted),
            _ => false,
        }
}
