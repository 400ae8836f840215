//! An over-approximation that covers all schedules at once, for networks that can duplicate messages.
//!
//! Most of the state explosion comes from the messages in flight, which record each server's whole history.
//! So here a state only consists of the servers, the checker's state and the used bounds. It has a single
//! message set: the union of the messages left by every path to that state. These sets grow until they reach
//! a fixed point.
//!
//! This includes every real behaviour within the bounds, plus some impossible ones that mix messages from
//! different paths. If it finds no violation, there is none. If it finds one, the exact search has to decide
//! whether it is real.

use crate::bounds::Bounds;
use crate::checker_states::CheckerStates;
use crate::envelope_set::EnvelopeSet;
use crate::layer::{State, Used};
use crate::steps::{Kind, StepInput, Steps};
use crate::table::Numbers;
use protocol::{Digest, Names, NodeId, Protocol, TimerId};

/// A state without its messages.
struct Next {
    servers: Vec<u32>,
    checker_state: u32,
    used: Used,
}

/// The tables that taking a step reads and extends.
struct Tables<'a, P: Protocol> {
    steps: &'a mut Steps<P>,
    checker_states: &'a mut CheckerStates,
}

/// Every state reached so far, each with the messages that can be delivered in it.
#[derive(Debug)]
pub(crate) struct OverApproximation {
    width: usize,
    /// For each pair of renamings, the one that undoes the first and then applies the second.
    relative_renamings: Vec<u8>,
    numbers: Numbers,
    servers: Vec<u32>,
    checker_states: Vec<u32>,
    used: Vec<Used>,
    /// The renaming that gives each state its smallest hash.
    names: Vec<u8>,
    envelopes: Vec<EnvelopeSet>,
    /// True for states that are queued to be visited or revisited.
    is_queued: Vec<bool>,
    now: Vec<u32>,
    next: Vec<u32>,
    pub(crate) rounds: u32,
    pub(crate) taken: u64,
    /// True if an invariant has been violated.
    pub(crate) broken: bool,
    heap: usize,
}

impl OverApproximation {
    pub(crate) fn new<P: Protocol>(
        first: &State,
        steps: &mut Steps<P>,
        checker_states: &CheckerStates,
    ) -> OverApproximation {
        let mut over_approximation = OverApproximation {
            width: first.servers.len(),
            relative_renamings: relative_renamings(&steps.names),
            numbers: Numbers::default(),
            servers: Vec::new(),
            checker_states: Vec::new(),
            used: Vec::new(),
            names: Vec::new(),
            envelopes: Vec::new(),
            is_queued: Vec::new(),
            now: Vec::new(),
            next: Vec::new(),
            rounds: 0,
            taken: 0,
            broken: false,
            heap: 0,
        };

        let next =
            Next { servers: first.servers.clone(), checker_state: first.checker_state, used: first.used };
        let envelopes: EnvelopeSet = first.envelopes.iter().copied().collect();
        let (key, names) = key(&next, steps, checker_states);
        over_approximation.add(&next, key, names, envelopes);
        over_approximation
    }

    /// Visits the next queued state. Returns false if the queue is empty.
    pub(crate) fn advance<P: Protocol>(
        &mut self,
        bounds: &Bounds,
        steps: &mut Steps<P>,
        checker_states: &mut CheckerStates,
    ) -> bool {
        if self.now.is_empty() {
            std::mem::swap(&mut self.now, &mut self.next);
            self.now.reverse();
            self.rounds += 1;
        }
        let Some(number) = self.now.pop() else { return false };

        let state = number as usize;
        self.is_queued[state] = false;
        let here = self.at(number);
        let envelopes = self.envelopes[state].clone();

        let mut next = Next { servers: here.servers.clone(), ..here };
        let mut tables = Tables { steps, checker_states };
        for envelope in envelopes.iter() {
            let slot = tables.steps.envelope(envelope).to.slot();
            self.try_step(&here, &envelopes, slot, StepInput::Envelope(envelope), &mut next, &mut tables);
        }

        for slot in 0..here.servers.len() {
            let timers = tables.steps.server(here.servers[slot]).timers;
            for timer in (0..P::SPEC.timers.len()).filter(|timer| timers >> timer & 1 == 1) {
                let step_input = StepInput::Timer(TimerId(u8::try_from(timer).unwrap_or(u8::MAX)));
                self.try_step(&here, &envelopes, slot, step_input, &mut next, &mut tables);
            }
            if here.used.commands < bounds.commands {
                let step_input = StepInput::Command(here.used.commands);
                self.try_step(&here, &envelopes, slot, step_input, &mut next, &mut tables);
            }
            if here.used.crashes < bounds.crashes {
                self.try_step(&here, &envelopes, slot, StepInput::Crash, &mut next, &mut tables);
            }
            if here.used.transfers < bounds.transfers {
                for to in (1..).map(NodeId).take(here.servers.len()) {
                    self.try_step(&here, &envelopes, slot, StepInput::Transfer(to), &mut next, &mut tables);
                }
            }
            if here.used.snapshots < bounds.snapshots && tables.steps.may_snapshot(here.servers[slot]) {
                self.try_step(&here, &envelopes, slot, StepInput::Snapshot, &mut next, &mut tables);
            }
            if here.used.changes < bounds.changes {
                for node in (1..).map(NodeId).take(here.servers.len()) {
                    for step_input in [StepInput::Add(node), StepInput::Remove(node)] {
                        self.try_step(&here, &envelopes, slot, step_input, &mut next, &mut tables);
                    }
                }
            }
        }
        true
    }

    /// Returns a state without its messages.
    fn at(&self, number: u32) -> Next {
        let state = number as usize;
        let servers = self.servers[state * self.width..(state + 1) * self.width].to_vec();
        Next { servers, checker_state: self.checker_states[state], used: self.used[state] }
    }

    fn try_step<P: Protocol>(
        &mut self,
        here: &Next,
        envelopes: &EnvelopeSet,
        slot: usize,
        step_input: StepInput,
        next: &mut Next,
        Tables { steps, checker_states }: &mut Tables<'_, P>,
    ) {
        let number = steps.number(here.servers[slot], step_input);
        let step = steps.step(number);
        if matches!(step.kind, Kind::Idle | Kind::Beyond) {
            return;
        }

        self.taken += 1;
        next.checker_state = if step.events != 0 {
            checker_states.after(here.checker_state, number, steps, self.rounds)
        } else {
            here.checker_state
        };
        if step.kind == Kind::Repeatable && next.checker_state == here.checker_state {
            return;
        }

        next.used = here.used;
        match step_input {
            StepInput::Command(_) => next.used.commands += 1,
            StepInput::Crash => next.used.crashes += 1,
            StepInput::Transfer(_) => next.used.transfers += 1,
            StepInput::Snapshot => next.used.snapshots += 1,
            StepInput::Add(_) | StepInput::Remove(_) => next.used.changes += 1,
            StepInput::Envelope(_) | StepInput::Timer(_) => {}
        }
        next.servers.clone_from(&here.servers);
        next.servers[slot] = step.server;

        let (key, names) = key(next, steps, checker_states);
        let Some(known) = self.numbers.get(key) else {
            self.broken |= checker_states.has_violation(next.checker_state);
            let envelopes = settled(next, slot, envelopes.clone(), number, steps, checker_states);
            return self.add(next, key, names, envelopes);
        };

        let renaming = usize::from(
            self.relative_renamings[usize::from(self.names[known as usize]) * steps.names.len() + names],
        );
        let there = &self.envelopes[known as usize];
        let has = |envelope: u32| there.has(steps.renamed(envelope, renaming));
        let is_subset = if renaming == 0 { envelopes.is_subset_of(there) } else { envelopes.iter().all(has) };
        if !is_subset || !steps.sent(step).iter().all(|envelope| has(*envelope)) {
            let envelopes = settled(next, slot, envelopes.clone(), number, steps, checker_states);
            self.widen(known, renaming, &envelopes, steps);
        }
    }

    /// Adds messages to a known state, and queues it to be visited again.
    fn widen<P: Protocol>(&mut self, known: u32, renaming: usize, more: &EnvelopeSet, steps: &Steps<P>) {
        let number = known as usize;
        let mut envelopes = std::mem::take(&mut self.envelopes[number]);
        self.heap -= envelopes.bytes();
        more.iter().for_each(|envelope| _ = envelopes.insert(steps.renamed(envelope, renaming)));
        // Both sets are closed under repeatable steps, so their union is too.
        self.heap += envelopes.bytes();
        self.envelopes[number] = envelopes;
        if !self.is_queued[number] {
            self.is_queued[number] = true;
            self.next.push(known);
        }
    }

    fn add(&mut self, next: &Next, key: u64, names: usize, envelopes: EnvelopeSet) {
        let number = u32::try_from(self.checker_states.len()).unwrap_or(u32::MAX);
        self.servers.extend_from_slice(&next.servers);
        self.checker_states.push(next.checker_state);
        self.used.push(next.used);
        self.names.push(u8::try_from(names).unwrap_or_default());
        self.heap += envelopes.bytes();
        self.envelopes.push(envelopes);
        self.is_queued.push(true);
        self.next.push(number);
        self.numbers.put(key, number);
    }

    /// Returns the number of states reached and the number still queued.
    pub(crate) fn counts(&self) -> (usize, usize) {
        (self.checker_states.len(), self.now.len() + self.next.len())
    }

    /// Returns the approximate memory use in bytes.
    pub(crate) fn bytes(&self) -> usize {
        let each = self.width * 4 + 4 + 3 + 1 + size_of::<EnvelopeSet>() + 1 + 4;
        self.checker_states.capacity() * each + self.heap + self.numbers.bytes()
    }
}

/// Returns a state's canonical hash and the renaming that produces it.
#[inline]
fn key<P: Protocol>(next: &Next, steps: &Steps<P>, checker_states: &CheckerStates) -> (u64, usize) {
    let mut min = (u64::MAX, 0);
    for (names, checker_state) in checker_states.hashes(next.checker_state).iter().enumerate() {
        let servers = next.servers.iter().map(|server| steps.server_sums(*server)[names]);
        let sum = servers.fold(*checker_state, u64::wrapping_add);
        min = min.min((sum, names));
    }

    let (sum, names) = min;
    let mut digest = Digest::from(sum);
    digest.word(next.used.word().into());
    (digest.finish(), names)
}

/// Returns the deliverable messages after a step by the server at `slot`, including everything sent by the
/// repeatable steps that can follow.
fn settled<P: Protocol>(
    next: &Next,
    slot: usize,
    mut envelopes: EnvelopeSet,
    step: u32,
    steps: &mut Steps<P>,
    checker_states: &mut CheckerStates,
) -> EnvelopeSet {
    let mut open: Vec<(usize, StepInput)> = Vec::new();
    let inbox = envelopes.iter().filter(|envelope| steps.envelope(*envelope).to.slot() == slot);
    open.extend(inbox.map(|envelope| (slot, StepInput::Envelope(envelope))));
    let timers = steps.server(next.servers[slot]).timers;
    let count = u8::try_from(P::SPEC.timers.len()).unwrap_or(u8::MAX);
    let running = (0..count).filter(|timer| timers >> timer & 1 == 1);
    open.extend(running.map(|timer| (slot, StepInput::Timer(TimerId(timer)))));

    let mut send = |number: u32, steps: &Steps<P>, open: &mut Vec<(usize, StepInput)>| {
        for envelope in steps.sent(steps.step(number)) {
            if envelopes.insert(*envelope) {
                open.push((steps.envelope(*envelope).to.slot(), StepInput::Envelope(*envelope)));
            }
        }
    };
    send(step, steps, &mut open);

    while let Some((slot, step_input)) = open.pop() {
        let number = steps.number(next.servers[slot], step_input);
        let step = steps.step(number);
        let repeats = step.kind == Kind::Repeatable
            && (step.events == 0
                || checker_states.after(next.checker_state, number, steps, 0) == next.checker_state);
        if repeats {
            send(number, steps, &mut open);
        }
    }

    envelopes
}

/// Builds the table for [`OverApproximation::relative_renamings`].
fn relative_renamings(names: &[Names]) -> Vec<u8> {
    let servers = |names: &Names| (1..=12).map(NodeId).map(|node| names.node(node)).collect::<Vec<_>>();
    let undone_and_done = |first: &Names, second: &Names| {
        let mut permutation = servers(first);
        for node in (1..=12).map(NodeId) {
            // The first renaming must map the server to the name that the second gives it.
            let old = (1..=12).map(NodeId).find(|old| first.node(*old) == second.node(node)).unwrap_or(node);
            permutation[node.slot()] = old;
        }
        names.iter().position(|names| servers(names) == permutation).unwrap_or_default()
    };

    let pairs = names.iter().flat_map(|first| names.iter().map(move |second| (first, second)));
    pairs.map(|(first, second)| u8::try_from(undone_and_done(first, second)).unwrap_or_default()).collect()
}
