//! The environment that a schedule is played in: a simulated cluster, the invariant checker, and an observer
//! that tracks which rules apply.

use crate::moves::{self, MessageKey, Move};
use crate::setting::{Clock, Setting};
use check::{Checker, Violation};
use protocol::{Command, Fact, Firing, Index, NodeId, Observer, Protocol, Span, Term, Verdict};
use sim::{Action, Event, Fate, Filter, Flight, Operation, Sim, Watch};

/// Watches a schedule and collects the signals that guide the search.
#[derive(Clone, Debug)]
pub(crate) struct ClusterObserver {
    pub(crate) checker: Checker,
    /// The number of times a disabled rule would have applied.
    pub(crate) overridden: u32,
    /// The first such firing, with its server.
    pub(crate) first_overridden: Option<(NodeId, Firing)>,
    /// The server where that last happened.
    pub(crate) last_overridden: Option<NodeId>,
    /// The number of events that matter to the whole cluster: new leaders, votes, commits and truncations.
    pub(crate) significant: u32,
    /// The number of events of any kind that changed what a server reports or has on disk.
    pub(crate) notable: u32,
    /// The first server to become leader.
    pub(crate) first_leader: Option<NodeId>,
    /// The servers that have been leader. Bit 0 is n1.
    pub(crate) led: u32,
    /// The number of times a server became leader in a term in which a rival also had votes.
    pub(crate) rivalled: u32,
    /// The votes cast: the term and the candidate of each.
    votes: Vec<(Term, NodeId)>,
    /// For protocols with slots, the value that each server last accepted in each slot.
    accepted: Option<Vec<(NodeId, Index, u64)>>,
    /// How often each rule held and how often it refused. Empty unless counting is on.
    pub(crate) firings: Vec<[u32; 2]>,
    /// The facts collected for a campaign's coverage statistics.
    pub(crate) facts: Vec<(NodeId, Fact)>,
}

impl ClusterObserver {
    /// Returns the number of times a disabled rule would have applied, and the number of cluster-wide events.
    pub(crate) fn counters(&self) -> (u32, u32) {
        (self.overridden, self.significant)
    }

    /// Returns the servers (bit 0 is n1) whose last accepted value in `slot` is `content`.
    fn holding(&self, slot: Index, content: u64) -> u32 {
        let accepted = self.accepted.iter().flatten();
        let holders = accepted.filter(|(_, index, value)| (*index, *value) == (slot, content));
        holders.fold(0, |set, (node, ..)| set | 1 << node.slot())
    }
}

/// Returns true for facts that matter to the whole cluster.
pub(crate) fn is_significant(fact: &Fact) -> bool {
    match fact {
        Fact::Led { .. } | Fact::Truncated { .. } | Fact::Supported { .. } => true,
        Fact::Committed { leading, .. } => *leading,
        _ => false,
    }
}

impl Observer for ClusterObserver {
    const RULES: bool = true;
    const FACTS: bool = true;

    fn rule(&mut self, node: NodeId, firing: Firing) {
        match (firing.verdict, self.firings.get_mut(usize::from(firing.rule.0))) {
            (Verdict::Overridden, _) => {
                self.overridden += 1;
                self.notable += 1;
                self.last_overridden = Some(node);
                self.first_overridden.get_or_insert((node, firing));
            }
            (verdict, Some(counts)) => counts[usize::from(verdict == Verdict::Refused)] += 1,
            _ => {}
        }
    }

    fn fact(&mut self, node: NodeId, fact: Fact) {
        self.checker.fact(node, fact);

        match fact {
            Fact::Led { term } => {
                let rival = |(of, voted): &(Term, NodeId)| *of == term && *voted != node;
                self.rivalled += u32::from(self.votes.iter().any(rival));
                self.first_leader.get_or_insert(node);
                self.led |= 1 << node.slot();
            }
            Fact::Supported { term, node: voted } if !self.votes.contains(&(term, voted)) => {
                self.votes.push((term, voted));
            }
            _ => {}
        }

        if let (Some(accepted), Fact::Appended { index, content, .. }) = (&mut self.accepted, fact) {
            accepted.retain(|(other, slot, _)| (*other, *slot) != (node, index));
            accepted.push((node, index, content));
        }

        self.significant += u32::from(is_significant(&fact));
        self.notable += 1;
        if !self.firings.is_empty() {
            self.facts.push((node, fact));
        }
    }
}

impl<P: Protocol> Watch<P> for ClusterObserver {
    fn begin(&mut self, event: &Event) {
        Watch::<P>::begin(&mut self.checker, event);
    }
    fn sent(&mut self, flight: &Flight<P::Message>, covered: bool) {
        Watch::<P>::sent(&mut self.checker, flight, covered);
    }
    fn ended(&mut self, flight: &Flight<P::Message>, fate: Fate, at: protocol::Time) {
        Watch::<P>::ended(&mut self.checker, flight, fate, at);
    }
    fn wrote(&mut self, node: NodeId, disk: &P::Durable) {
        self.notable += 1;
        Watch::<P>::wrote(&mut self.checker, node, disk);
    }
    fn crashed(&mut self, node: NodeId) {
        Watch::<P>::crashed(&mut self.checker, node);
    }
    fn booted(&mut self, node: NodeId) {
        Watch::<P>::booted(&mut self.checker, node);
    }
    fn wiped(&mut self, node: NodeId) {
        Watch::<P>::wiped(&mut self.checker, node);
    }
    fn invoked(&mut self, command: &Command) {
        Watch::<P>::invoked(&mut self.checker, command);
    }
    fn concluded(&mut self, operation: &Operation) {
        Watch::<P>::concluded(&mut self.checker, operation);
    }
    fn end(&mut self, event: &Event, sim: &Sim<P>) {
        Watch::<P>::end(&mut self.checker, event, sim);
    }
}

/// A cluster driven by a schedule. Clones share their history.
#[derive(Clone, Debug)]
pub(crate) struct Cluster<P: Protocol> {
    pub(crate) sim: Sim<P>,
    pub(crate) observer: ClusterObserver,
    pub(crate) clock: Clock,
    /// The number of messages sent before the last move. Messages with this ID or higher are new.
    pub(crate) fresh: u32,
}

impl<P: Protocol> Cluster<P> {
    /// Returns a cluster that has just booted.
    pub(crate) fn new(setting: &Setting, counts: bool) -> Cluster<P> {
        let Setting { protocol, ref config, clock, .. } = *setting;
        let rules = if counts { protocol.rules.len() } else { 0 };
        let observer = ClusterObserver {
            checker: Checker::new(protocol, config.servers)
                .of_engine(config.engine)
                .with_liars(config.liars()),
            overridden: 0,
            first_overridden: None,
            last_overridden: None,
            first_leader: None,
            led: 0,
            rivalled: 0,
            votes: Vec::new(),
            significant: 0,
            notable: 0,
            accepted: protocol.slots.then(Vec::new),
            firings: vec![[0; 2]; rules],
            facts: Vec::new(),
        };

        let mut cluster =
            Cluster { sim: Sim::with_spec(protocol, config.clone()), observer, clock, fresh: 0 };
        cluster.sim.step(&mut cluster.observer);
        if clock == Clock::Held {
            for action in hold_actions() {
                // Holding messages or timers can't fail.
                let _ = cluster.sim.act(&action, &mut cluster.observer);
            }
        }

        cluster
    }

    /// Makes a move. Returns false, without changing anything, if it isn't possible.
    pub(crate) fn make(&mut self, step: &Move) -> bool {
        let fresh = self.sim.sent();
        let done = self.try_move(step);
        if done {
            self.fresh = fresh;
        }
        done
    }

    /// Applies a move to the message with this ID. Returns false if that isn't possible.
    pub(crate) fn move_message(&mut self, id: u32, step: &Move) -> bool {
        let fresh = self.sim.sent();
        let action = self.sim.reference(id).and_then(|message| moves::action_on(step, message));
        let done = action.is_some_and(|action| self.sim.act(&action, &mut self.observer).is_ok());
        if done {
            self.fresh = fresh;
        }
        done
    }

    /// Makes a move if it is possible, and returns whether it was made.
    fn try_move(&mut self, step: &Move) -> bool {
        if let Move::Wait(span) = step {
            return self.clock != Clock::Still && self.wait(*span);
        }
        if P::IS_PROGRAM && *step == Move::Settle {
            return self.settle();
        }
        let Some(action) = moves::action(&self.sim, step) else { return false };
        // Check first, so that an impossible action doesn't even count as an event.
        self.sim.check(&action).is_ok() && self.sim.act(&action, &mut self.observer).is_ok()
    }

    fn wait(&mut self, span: Span) -> bool {
        let end = self.sim.now() + span;
        while !self.has_run_away() && self.sim.step_until(end, &mut self.observer) {}
        self.sim.advance(end);
        true
    }

    /// Whether a program has failed or is flooding the network, so that playing on could take very long.
    pub(crate) fn has_run_away(&self) -> bool {
        P::IS_PROGRAM && (self.sim.in_flight() > check::MAX_IN_FLIGHT || self.first_violation(None).is_some())
    }

    /// Lets time pass until a program has made the progress that it owes, or has taken too long.
    fn settle(&mut self) -> bool {
        const SLICE: Span = Span::ms(100);
        let end = self.sim.now() + self.observer.checker.longest_wait() + Span::ms(1_000);
        self.wait(SLICE);
        while !self.has_run_away() && self.observer.checker.is_waiting(&self.sim) && self.sim.now() < end {
            self.wait(SLICE);
        }
        true
    }

    /// Lets time pass until `events` notable events have happened or the time limit is reached. If
    /// `stop_at_override` is true, also stops when a disabled rule would have applied. Returns the time
    /// taken. Any other events due at that instant happen too.
    pub(crate) fn wait_for_events(&mut self, events: u32, stop_at_override: bool, limit: Span) -> Span {
        let begin = self.sim.now();
        let wanted = self.observer.notable.saturating_add(events);
        let end = begin + limit;
        let overridden = self.observer.overridden;
        let is_over = |observer: &ClusterObserver| {
            observer.notable >= wanted || stop_at_override && observer.overridden > overridden
        };

        while !is_over(&self.observer) && self.sim.step_until(end, &mut self.observer) {}
        let over = if is_over(&self.observer) { self.sim.now() } else { end };
        self.wait(over - self.sim.now());
        over - begin
    }

    /// Scores how close the cluster is to a failure: the number of violations, plus one if the latest
    /// committed or chosen entry is on too few servers to be safe.
    pub(crate) fn closeness_to_failure(&self) -> usize {
        let checker = &self.observer.checker;
        checker.violations().len() + checker.hints().len() + usize::from(self.lacking() != 0)
    }

    /// Returns the servers (bit 0 is n1) that lack the latest committed or chosen entry, or 0 if a quorum
    /// has it.
    pub(crate) fn lacking(&self) -> u32 {
        let checker = &self.observer.checker;
        let of = self.sim.machines().len();
        let holders = if self.sim.spec().slots {
            checker.chosen().last().map(|chosen| self.observer.holding(chosen.index, chosen.content))
        } else {
            checker.last_committed_on().map(|on| u32::try_from(on.bits()).unwrap_or(u32::MAX))
        };

        let thin =
            holders.filter(|holders| (holders.count_ones() as usize) < checker.quorums().to_commit(of));
        thin.map_or(0, |holders| !holders & ((1 << of) - 1))
    }

    /// Returns true if a server has accepted a different value in the most recently chosen slot.
    pub(crate) fn differs(&self) -> bool {
        let accepted = self.observer.accepted.iter().flatten();
        let chosen = self.observer.checker.chosen().last();
        chosen.is_some_and(|chosen| {
            accepted.clone().any(|(_, slot, value)| *slot == chosen.index && *value != chosen.content)
        })
    }

    /// Resolves a move against the current state, replacing its key with that of the message it matches.
    /// Returns `None` if there is no such message.
    pub(crate) fn resolve(&self, step: &Move) -> Option<Move> {
        let Some(wanted) = step.message_key() else { return Some(step.clone()) };
        let found = self.message_key(moves::find(&self.sim, wanted)?)?;
        Some(match step {
            Move::Duplicate(_) => Move::Duplicate(found),
            Move::Drop(_) => Move::Drop(found),
            _ => Move::Deliver(found),
        })
    }

    /// Returns the key for the message in flight with this ID.
    pub(crate) fn message_key(&self, id: u32) -> Option<MessageKey> {
        let flight = self.sim.each_flight().find(|flight| flight.id == id)?;
        Some(moves::key::<P>(flight))
    }

    /// Returns the first violation of the given invariant, or of any invariant if it is `None`.
    pub(crate) fn first_violation(&self, invariant: Option<&str>) -> Option<&Violation> {
        let wanted = |violation: &&Violation| invariant.is_none_or(|key| violation.promise == key);
        self.observer.checker.violations().iter().find(wanted)
    }

    /// Returns the violation that is most visible to clients, if they could notice any.
    pub(crate) fn worst_visible_violation(&self) -> Option<&Violation> {
        let violations = self.observer.checker.violations().iter();
        violations.filter(|violation| !violation.harm.is_inner()).min_by_key(|violation| violation.harm)
    }
}

/// Returns the actions that let time pass without any messages arriving or timers firing.
pub(crate) fn hold_actions() -> [Action; 2] {
    [Action::HoldMessages(Filter::default()), Action::HoldTimers(None)]
}
