//! The trait through which the checker, the trace and the searches listen to what nodes report.

use crate::{Check, Fact, Firing, Index, NodeId, RuleId};

/// Receives the rule firings and facts that nodes report. `()` ignores them.
pub trait Observer {
    /// Whether this observer wants rule firings. If not, they are never constructed.
    const RULES: bool;
    /// Whether this observer wants facts. If not, they are never constructed.
    const FACTS: bool;
    /// Called when a node evaluates a rule.
    fn rule(&mut self, node: NodeId, firing: Firing);
    /// Called when a node reports a fact.
    fn fact(&mut self, node: NodeId, fact: Fact);
    /// Called before a restarted node reapplies its log up to `index`. Returning true means that the observer
    /// has already seen those entries applied, so the node needn't report them again.
    fn knows(&mut self, _node: NodeId, _index: Index) -> bool {
        false
    }
    /// Whether this observer wants checks as well as firings. If not, they are never constructed.
    fn wants_checks(&self) -> bool {
        false
    }
    /// Called when a node evaluates a condition from its paper.
    fn check(&mut self, _node: NodeId, _check: Check) {}
    /// Called whenever a rule's condition is met, even if that is too trivial for a firing. Only an observer that wants
    /// checks gets this call.
    fn passed(&mut self, _node: NodeId, _rule: RuleId) {}
}

impl Observer for () {
    const RULES: bool = false;
    const FACTS: bool = false;
    fn rule(&mut self, _: NodeId, _: Firing) {}
    fn fact(&mut self, _: NodeId, _: Fact) {}
}

/// Forwards every report to both observers.
impl<A: Observer, B: Observer> Observer for (A, B) {
    const RULES: bool = A::RULES || B::RULES;
    const FACTS: bool = A::FACTS || B::FACTS;
    fn rule(&mut self, node: NodeId, firing: Firing) {
        self.0.rule(node, firing);
        self.1.rule(node, firing);
    }
    fn fact(&mut self, node: NodeId, fact: Fact) {
        self.0.fact(node, fact);
        self.1.fact(node, fact);
    }
    fn wants_checks(&self) -> bool {
        self.0.wants_checks() || self.1.wants_checks()
    }
    fn check(&mut self, node: NodeId, check: Check) {
        self.0.check(node, check.clone());
        self.1.check(node, check);
    }
    fn passed(&mut self, node: NodeId, rule: RuleId) {
        self.0.passed(node, rule);
        self.1.passed(node, rule);
    }
}

/// Forwards every report to the borrowed observer.
impl<A: Observer> Observer for &mut A {
    const RULES: bool = A::RULES;
    const FACTS: bool = A::FACTS;
    fn rule(&mut self, node: NodeId, firing: Firing) {
        (**self).rule(node, firing);
    }
    fn fact(&mut self, node: NodeId, fact: Fact) {
        (**self).fact(node, fact);
    }
    fn wants_checks(&self) -> bool {
        (**self).wants_checks()
    }
    fn check(&mut self, node: NodeId, check: Check) {
        (**self).check(node, check);
    }
    fn passed(&mut self, node: NodeId, rule: RuleId) {
        (**self).passed(node, rule);
    }
}
