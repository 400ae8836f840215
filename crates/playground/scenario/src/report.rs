//! Explains why a condition doesn't hold, by listing the actual values of its operands.

use crate::text::Printer;
use crate::{EvalError, Expr, Missing, Monitor, Value, World, eval, holds};
use protocol::ProtocolSpec;
use sim::Target;

/// Returns the message for a failed condition, such as
/// `n1.term == 2 and n1.commit == 1 does not hold: n1.commit is 0`.
pub fn report(condition: &Expr, world: &dyn World, monitor: &Monitor, spec: &ProtocolSpec) -> String {
    let mut findings = Vec::new();
    let mut whole = condition;
    while let Expr::Not(inner) = whole {
        whole = inner;
    }
    Reporter { world, monitor, spec, whole }.collect(condition, &mut findings);

    let mut text = Printer::show(condition, spec);
    text.push_str(" does not hold");
    if !findings.is_empty() {
        text.push_str(": ");
        text.push_str(&findings.join(", "));
    }
    text
}

struct Reporter<'a> {
    world: &'a dyn World,
    monitor: &'a Monitor,
    spec: &'a ProtocolSpec,
    /// The whole condition, minus any leading `not`. If it's a single value, the message has already named
    /// it.
    whole: &'a Expr,
}

impl Reporter<'_> {
    fn collect(&self, expr: &Expr, findings: &mut Vec<String>) {
        match expr {
            // Only the failing operands are worth reporting.
            Expr::All(parts) => {
                parts.iter().filter(|part| !self.holds(part)).for_each(|part| self.collect(part, findings));
            }
            Expr::Any(parts) => parts.iter().for_each(|part| self.collect(part, findings)),
            Expr::Not(inner) => self.collect(inner, findings),
            Expr::Compare { left, right, .. } => {
                self.collect(left, findings);
                self.collect(right, findings);
            }
            Expr::Literal(_) | Expr::Server(Target::Node(_)) => {}
            Expr::Always(_) | Expr::Never(_) => {
                if let Some(moment) = self.monitor.broke(expr) {
                    self.describe(
                        expr,
                        &format!("first failed at {}, after event {} at that time", moment.at, moment.n),
                        findings,
                    );
                } else if let Err(error) = eval(expr, self.world, self.monitor) {
                    push_unique(findings, error.to_string());
                }
            }
            Expr::Stalled(_) => push_unique(
                findings,
                match self.world.stalled() {
                    Some(time) => format!("there has been no progress for {time}"),
                    None => "the cluster is making progress or isn't expected to".to_owned(),
                },
            ),
            Expr::Server(target) if self.world.server(*target).is_none() => {
                push_unique(findings, EvalError::Absent(Missing::Server(*target)).to_string());
            }
            _ => match eval(expr, self.world, self.monitor) {
                Ok(Value::Flag(_)) if expr == self.whole => {}
                Ok(value) => self.describe(expr, &format!("is {value}"), findings),
                Err(error) => push_unique(findings, error.to_string()),
            },
        }
    }

    fn describe(&self, expr: &Expr, what: &str, findings: &mut Vec<String>) {
        let name = if expr == self.whole { "it".to_owned() } else { Printer::show(expr, self.spec) };
        push_unique(findings, format!("{name} {what}"));
    }

    fn holds(&self, expr: &Expr) -> bool {
        holds(expr, self.world, self.monitor) == Ok(true)
    }
}

fn push_unique(findings: &mut Vec<String>, finding: String) {
    if !findings.contains(&finding) {
        findings.push(finding);
    }
}
