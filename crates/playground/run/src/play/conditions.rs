//! Exposes the state of a run to the scenario's conditions, such as those in `until` and `expect` lines.

use crate::play::cluster::Server;
use crate::play::script::ScriptRunner;
use protocol::{ClientId, FactView, Index, Members, NodeId, RoleKind, Span, Status};
use scenario::{ClientField, Counter, Fate, Field, NO_MEMBER, Part, Value, World};
use sim::{Earlier, Filter, Outcome, Target};
use std::borrow::Cow;

/// The state against which a condition is evaluated.
pub(crate) struct ConditionContext<'a> {
    runner: &'a ScriptRunner,
    /// True if an invariant whose check was inconclusive counts as holding.
    is_lenient: bool,
    earlier: Earlier,
}

impl<'a> ConditionContext<'a> {
    pub(crate) fn of(runner: &'a ScriptRunner) -> ConditionContext<'a> {
        ConditionContext { runner, is_lenient: false, earlier: Earlier::of(runner.cluster.config().engine) }
    }

    /// Returns the context for an `until` line.
    pub(crate) fn of_wait(runner: &'a ScriptRunner) -> ConditionContext<'a> {
        let context = ConditionContext::of(runner);
        ConditionContext { is_lenient: context.earlier.waits_leniently, ..context }
    }

    fn of_server(&self, node: NodeId) -> Option<&'a dyn Server> {
        self.runner.cluster.server(node)
    }

    fn status(&self, node: NodeId) -> Option<Status> {
        self.of_server(node)?.status()
    }

    fn facts(&self, node: NodeId) -> Vec<FactView> {
        self.of_server(node).map_or_default(Server::facts)
    }
}

/// Returns the name to show instead of the role for an idle learner or non-member. This follows the committed
/// configuration, not the server's own view.
pub(crate) fn no_member(members: Members, node: NodeId, role: RoleKind) -> Option<&'static str> {
    let [learner, outside] = NO_MEMBER;
    let name = if members.learners.has(node) { learner } else { outside };
    (role == RoleKind::Idle && !members.counted().has(node)).then_some(name)
}

fn owned<'v>(text: String) -> Value<'v> {
    if text == "none" { Value::Nothing } else { Value::Text(Cow::Owned(text)) }
}

impl World for ConditionContext<'_> {
    fn server(&self, target: Target) -> Option<NodeId> {
        self.runner.cluster.node(target).ok()
    }

    fn field(&self, node: NodeId, field: Field) -> Option<Value<'_>> {
        let server = self.of_server(node)?;
        if field == Field::Up {
            return Some(Value::Flag(server.is_up() && !server.is_paused()));
        }

        let status = server.status()?;
        Some(match field {
            Field::Role => {
                let role = self.runner.spec().roles[usize::from(status.role)];
                Value::Role(role.name, no_member(self.runner.checker.members(), node, role.kind))
            }
            Field::Term => Value::Term(status.term),
            Field::Commit => Value::count(status.commit),
            Field::Applied => Value::count(status.applied),
            Field::Last => Value::count(status.last),
            Field::Leader => status.leader.map_or(Value::Nothing, Value::Node),
            Field::Up => Value::Flag(true),
            Field::Snapshot => Value::count(status.snapshot),
        })
    }

    fn fact(&self, node: NodeId, key: &str) -> Option<Value<'_>> {
        self.facts(node).into_iter().find(|fact| fact.key == key).map(|fact| owned(fact.value))
    }

    fn fact_keys(&self, node: NodeId) -> Vec<&'static str> {
        if !self.earlier.refuses_missing_facts {
            return self.runner.spec().facts.iter().map(|fact| fact.key).collect();
        }
        self.facts(node).into_iter().map(|fact| fact.key).collect()
    }

    fn entry(&self, node: NodeId, index: Index, part: Part) -> Option<Value<'_>> {
        let server = self.of_server(node)?;
        match part {
            Part::Content => server.content_at(index).map(|content| owned(content.to_string())),
            Part::Term => {
                let cells = server.cells(index, index);
                let entry = cells.iter().find(|cell| cell.snapshot_from.is_none());
                entry.map(|cell| Value::Term(cell.term))
            }
        }
    }

    fn pair(&self, node: NodeId, key: &str) -> Option<Value<'_>> {
        self.of_server(node)?.value_of(key).map(|value| owned(value.to_owned()))
    }

    fn client(&self, client: ClientId, field: ClientField) -> Option<Value<'_>> {
        let operations = &self.runner.cluster.clients().get(client.slot())?.operations;
        let numbered = |k: u32| operations.get(usize::try_from(k).ok()?.checked_sub(1)?);

        Some(match field {
            ClientField::Ops => Value::count(operations.len() as u64),
            ClientField::Last => Value::Text(Cow::Borrowed(operations.last()?.outcome.name())),
            ClientField::Outcome(k) => Value::Text(Cow::Borrowed(numbered(k)?.outcome.name())),
            ClientField::Reply(k) => match &numbered(k)?.outcome {
                Outcome::Done(reply) => owned(reply.to_string()),
                _ => Value::Nothing,
            },
        })
    }

    fn messages(&self, fate: Fate, filter: &Filter) -> u64 {
        let sums = self.runner.counts.sum(filter);
        u64::from(match fate {
            Fate::Sent => sums.sent,
            Fate::Delivered => sums.delivered,
            Fate::Lost => sums.lost,
            Fate::InFlight => sums.sent - sums.delivered - sums.lost,
        })
    }

    fn counter(&self, counter: Counter) -> u64 {
        let leads = |node: NodeId| {
            let role =
                self.status(node).map(|status| self.runner.spec().roles[usize::from(status.role)].kind);
            role == Some(RoleKind::Leading)
        };

        match counter {
            Counter::Leaders => {
                self.runner.cluster.servers().filter(|server| leads(server.id())).count() as u64
            }
            Counter::Elections => u64::from(self.runner.counts.elections),
            Counter::Wins => u64::from(self.runner.counts.wins),
            Counter::Violations => self.runner.checker.violations().len() as u64,
        }
    }

    fn holds(&self, invariant: &str) -> Option<bool> {
        let is_known = self.runner.spec().promises.iter().any(|known| known.key == invariant);
        is_known.then(|| self.runner.checker.holds(invariant))
    }

    fn unjudged(&self) -> Vec<&'static str> {
        if self.is_lenient { Vec::new() } else { self.runner.checker.undecided_invariants() }
    }

    fn invariants(&self) -> Vec<&'static str> {
        self.runner.spec().promises.iter().map(|invariant| invariant.key).collect()
    }

    fn stalled(&self) -> Option<Span> {
        let now = self.runner.cluster.now();
        self.runner.meter.stuck_since().map(|since| now - since)
    }
}
