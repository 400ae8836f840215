//! Evaluates expressions against the current state of a run, which is exposed through the [`World`] trait.

use crate::text::{unknown, unknown_fact};
use crate::{ClientField, Counter, Expr, Fate, Field, Monitor, Part, Value};
use protocol::{ClientId, Index, NodeId, Span};
use sim::{Filter, Place, Target};
use std::fmt;

/// The state of a run at one moment, as seen by conditions. The scenario player implements this trait.
///
/// `None` always means that the value doesn't exist right now. A value that exists but is empty is
/// [`Value::Nothing`].
pub trait World {
    /// Resolves a target such as `leader` to a server, if there currently is one.
    fn server(&self, target: Target) -> Option<NodeId>;
    /// Returns a field that servers have in every protocol.
    fn field(&self, node: NodeId, field: Field) -> Option<Value<'_>>;
    /// Returns a protocol-specific value, identified by its [`protocol::FactView::key`].
    fn fact(&self, node: NodeId, key: &str) -> Option<Value<'_>>;
    /// Returns every key that [`World::fact`] may ever have a value for on this server.
    fn fact_keys(&self, node: NodeId) -> Vec<&'static str>;
    /// Returns part of the log entry at `index`, or [`Value::Nothing`] if there is no such entry.
    fn entry(&self, node: NodeId, index: Index, part: Part) -> Option<Value<'_>>;
    /// Returns the value of `key` in a server's state machine, or [`Value::Nothing`] if it isn't set.
    fn pair(&self, node: NodeId, key: &str) -> Option<Value<'_>>;
    /// Returns a field of a client. Outcomes are the strings in [`crate::OUTCOMES`].
    fn client(&self, client: ClientId, field: ClientField) -> Option<Value<'_>>;
    /// Counts the matching messages. Symbolic targets in the filter, such as `leader`, are already resolved.
    fn messages(&self, fate: Fate, filter: &Filter) -> u64;
    /// Returns a run-wide counter.
    fn counter(&self, counter: Counter) -> u64;
    /// Returns whether an invariant has held so far, or `None` if there is no invariant with this name.
    fn holds(&self, invariant: &str) -> Option<bool>;
    /// Returns the invariants whose check was inconclusive.
    fn unjudged(&self) -> Vec<&'static str>;
    /// Returns the names that [`World::holds`] accepts.
    fn invariants(&self) -> Vec<&'static str>;
    /// Returns how long the cluster has made no progress despite a connected majority, or `None` if it isn't
    /// stalled.
    fn stalled(&self) -> Option<Span>;
}

/// The reason an expression couldn't be evaluated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EvalError {
    /// The value doesn't exist now but may later, for example because there is no leader or an operation
    /// hasn't been submitted. `until` treats this as "not yet".
    Absent(Missing),
    /// The expression can never have a value: it names an unknown fact or invariant, or compares two
    /// unordered values.
    Wrong(String),
}

/// The reason a value is missing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Missing {
    /// No server currently matches the target.
    Server(Target),
    /// The field currently has no value on this server.
    Field(NodeId, Field),
    /// The fact currently has no value on this server.
    Fact(NodeId, &'static str),
    /// The client hasn't submitted that operation yet.
    Client(ClientId),
    /// The check of this invariant was inconclusive.
    Verdict(&'static str),
}

impl fmt::Display for EvalError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            EvalError::Absent(Missing::Server(Target::Leader)) => f.write_str("there is no leader"),
            EvalError::Absent(Missing::Server(target)) => write!(f, "there is no `{target}` right now"),
            EvalError::Absent(Missing::Field(node, field)) => {
                write!(f, "{node} has no {} right now", field.name())
            }
            EvalError::Absent(Missing::Fact(node, key)) => write!(f, "{node} has no `{key}` right now"),
            EvalError::Absent(Missing::Client(client)) => {
                write!(f, "{client} hasn't submitted that operation yet")
            }
            EvalError::Absent(Missing::Verdict(name)) => write!(f, "{name} could not be checked"),
            EvalError::Wrong(why) => f.write_str(why),
        }
    }
}

/// Evaluates an expression.
///
/// # Errors
///
/// Fails if a value is missing or the expression is invalid.
pub fn eval<'a>(expr: &'a Expr, world: &'a dyn World, monitor: &Monitor) -> Result<Value<'a>, EvalError> {
    let server = |target: Target| world.server(target).ok_or(EvalError::Absent(Missing::Server(target)));
    match expr {
        Expr::Literal(literal) => Ok(literal.into()),
        Expr::Server(target) => Ok(world.server(*target).map_or(Value::Nothing, Value::Node)),
        Expr::Field { of, field } => {
            let node = server(*of)?;
            world.field(node, *field).ok_or(EvalError::Absent(Missing::Field(node, *field)))
        }
        Expr::Fact { of, key } => {
            let node = server(*of)?;
            world.fact(node, key).ok_or_else(|| missing_fact(world, node, key))
        }
        Expr::Entry { of, index, part } => {
            Ok(world.entry(server(*of)?, *index, *part).unwrap_or(Value::Nothing))
        }
        Expr::Pair { of, key } => Ok(world.pair(server(*of)?, key).unwrap_or(Value::Nothing)),
        Expr::Client { client, field } => {
            world.client(*client, *field).ok_or(EvalError::Absent(Missing::Client(*client)))
        }
        Expr::Messages { fate, filter } => {
            Ok(Value::count(world.messages(*fate, &resolve(filter, &server)?)))
        }
        Expr::Counter(counter) => {
            require_verdicts(expr, world)?;
            Ok(Value::count(world.counter(*counter)))
        }
        Expr::Holds(name) => invariant(world, name).map(Value::Flag),
        Expr::Violated(name) => invariant(world, name).map(|holds| Value::Flag(!holds)),
        Expr::Compare { left, by, right } => {
            let one = eval(left, world, monitor)?;
            let two = eval(right, world, monitor)?;
            let holds = one.compare(*by, &two);
            holds.map(Value::Flag).ok_or_else(|| {
                EvalError::Wrong(format!("can't order {one} and {two}; compare them with == or !="))
            })
        }
        Expr::Not(inner) => Ok(Value::Flag(!holds(inner, world, monitor)?)),
        Expr::All(parts) => short_circuit(parts, false, world, monitor),
        Expr::Any(parts) => short_circuit(parts, true, world, monitor),
        Expr::Always(_) | Expr::Never(_) => {
            let held = monitor.verdict(expr)?;
            if held {
                require_verdicts(expr, world)?;
            }
            Ok(Value::Flag(held))
        }
        Expr::Stalled(span) => Ok(Value::Flag(world.stalled().is_some_and(|time| time >= *span))),
        Expr::With { protocol, .. } => Err(EvalError::Wrong(format!(
            "a condition on {protocol} can only be checked in a side-by-side comparison"
        ))),
    }
}

/// Returns whether a condition holds. A server such as `leader` counts as true if it exists.
///
/// # Errors
///
/// Same as [`eval`].
pub fn holds(condition: &Expr, world: &dyn World, monitor: &Monitor) -> Result<bool, EvalError> {
    match eval(condition, world, monitor)? {
        Value::Flag(flag) => Ok(flag),
        Value::Node(_) => Ok(true),
        Value::Nothing => Ok(false),
        value => Err(EvalError::Wrong(format!("{value} is neither true nor false"))),
    }
}

/// Evaluates `and` or `or`. One decisive operand settles the result, even if another operand has no value.
fn short_circuit<'a>(
    parts: &[Expr],
    decisive: bool,
    world: &dyn World,
    monitor: &Monitor,
) -> Result<Value<'a>, EvalError> {
    let mut absent = None;
    for part in parts {
        match holds(part, world, monitor) {
            Ok(flag) if flag == decisive => return Ok(Value::Flag(decisive)),
            Ok(_) => {}
            Err(wrong @ EvalError::Wrong(_)) => return Err(wrong),
            Err(error) => absent = absent.or(Some(error)),
        }
    }
    absent.map_or(Ok(Value::Flag(!decisive)), Err)
}

fn invariant(world: &dyn World, name: &str) -> Result<bool, EvalError> {
    let holds = world.holds(name).ok_or_else(|| {
        EvalError::Wrong(unknown("invariant", name, "known invariants:", &world.invariants()))
    })?;
    require_verdict(world, |unjudged| unjudged == name).map(|()| holds)
}

/// Fails if the expression depends on an invariant whose check was inconclusive.
fn require_verdicts(expr: &Expr, world: &dyn World) -> Result<(), EvalError> {
    let mut result = Ok(());
    expr.each(&mut |part| {
        if result.is_ok() {
            result = match part {
                Expr::Holds(name) | Expr::Violated(name) => {
                    require_verdict(world, |unjudged| unjudged == name)
                }
                Expr::Counter(Counter::Violations) => require_verdict(world, |_| true),
                _ => Ok(()),
            };
        }
    });
    result
}

fn require_verdict(world: &dyn World, concerned: impl Fn(&str) -> bool) -> Result<(), EvalError> {
    match world.unjudged().into_iter().find(|name| concerned(name)) {
        Some(name) => Err(EvalError::Absent(Missing::Verdict(name))),
        None => Ok(()),
    }
}

/// Returns the error for a fact with no value: `Absent` if it may have one later, `Wrong` if it's unknown.
fn missing_fact(world: &dyn World, node: NodeId, key: &str) -> EvalError {
    let facts = world.fact_keys(node);
    match facts.iter().find(|known| **known == key) {
        Some(known) => EvalError::Absent(Missing::Fact(node, known)),
        None => EvalError::Wrong(unknown_fact(&node.to_string(), key, &facts)),
    }
}

/// Resolves symbolic targets in a filter, such as `leader`, to server IDs.
fn resolve(
    filter: &Filter,
    server: &dyn Fn(Target) -> Result<NodeId, EvalError>,
) -> Result<Filter, EvalError> {
    let place = |place: Option<Place>| match place {
        Some(Place::Server(target)) => server(target).map(|node| Some(Place::Server(Target::Node(node)))),
        other => Ok(other),
    };
    Ok(Filter { kind: filter.kind, from: place(filter.from)?, to: place(filter.to)? })
}
