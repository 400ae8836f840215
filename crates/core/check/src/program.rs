//! The checks that only apply to a user's program: it must not throw, and it must make progress.
//!
//! No protocol can make progress under every fault, so progress is only demanded during a *calm*. In a calm,
//! a majority is running and connected by healthy links, every other server is down or completely cut off,
//! nothing is held, and no action is performed. The limit grows with the program's own timeouts, so that a
//! slow but correct program isn't accused.
//!
//! A program also has *hints*, which are invariants that it probably relies on but doesn't have to keep. They
//! are checked like any other, but their violations are stored separately.

use crate::checker::Checker;
use crate::invariant::Invariant;
use crate::violation::{Evidence, Moment, Subject, Violation, Witness};
use protocol::{Exception, Index, NodeId, NodeSet, Protocol, RoleKind, Span, Term, is_majority};
use sim::{Addr, Client, Event, Link, Sim, What};
use std::sync::Arc;

/// The shortest time that a program gets to make progress during a calm.
const MIN_PATIENCE: Span = Span::ms(10_000);
/// The longest time that any program gets to make progress.
pub const MAX_PATIENCE: Span = Span::ms(25_000);
/// Within those limits, a program gets this many of its longest timeouts.
const TIMEOUTS: u64 = 15;

/// With more messages than this in flight, a program is flooding the network.
pub const MAX_IN_FLIGHT: usize = 2_000;

/// The rate of a clock that runs at the true speed, in millionths.
const TRUE_RATE: u32 = 1_000_000;

#[derive(Clone, Debug, Default)]
pub(crate) struct ProgramState {
    pub(crate) hints: Arc<Vec<Violation>>,
    /// The last action or the last progress, whichever came later.
    waits_since: Moment,
    longest_timeout: Span,
    /// Each server's term when the wait began.
    terms_then: Vec<Option<Term>>,
}

impl Checker {
    /// The violations of a program's hints, in event order.
    pub fn hints(&self) -> &[Violation] {
        &self.program.hints
    }

    pub(crate) fn is_hint(&self, key: &str) -> bool {
        self.spec.promises.iter().all(|invariant| invariant.key != key)
    }

    /// Whether servers may apply these different contents at one index. A program may skip reads on some
    /// servers, since they don't change the data.
    pub(crate) fn may_differ(&self, one: u64, other: u64) -> bool {
        let is_harmless = |content: u64| match self.named(content) {
            Subject::Command(op) => !op.writes(),
            subject => subject == Subject::NoOp,
        };
        self.spec.is_program() && is_harmless(one) && is_harmless(other)
    }

    /// Checks that a follower isn't truncating its log at an entry that the leader of its term has too.
    pub(crate) fn check_keeps_what_matches(&mut self, node: NodeId, from: Index) {
        if !self.invariant_keys.has(Invariant::KeepWhatMatches) {
            return;
        }
        let record = &self.records[node.slot()];
        let (term, removed) = (record.entered.0, self.cut(record.tip, from));
        let mut servers = (1u8..).map(NodeId).zip(&self.records);
        let leader = servers.find(|(other, theirs)| {
            *other != node
                && record.leads.is_none()
                && theirs.leads == Some(term)
                && self.has(theirs.tip, removed)
        });
        let Some((leader, _)) = leader else { return };
        self.violate(Invariant::KeepWhatMatches, node, leader, |checker| {
            let (what, index) = checker.entry_text(removed);
            let text =
                format!("{node} removed {what} from {index}, although its leader {leader} has that entry");
            (
                text,
                [checker.led(leader, term), checker.did(node, format!("{node} removed {what}")).about(&what)],
            )
        });
    }

    /// Whether a program still owes progress: a reply to a client or, if it doesn't serve clients, a leader.
    pub fn is_waiting<P: Protocol>(&self, sim: &Sim<P>) -> bool {
        if self.serves_clients() {
            sim.clients().iter().any(|client| client.busy_with().is_some())
        } else {
            !has_leader(sim)
        }
    }

    fn serves_clients(&self) -> bool {
        self.invariant_keys.has(Invariant::Validity)
    }

    pub(crate) fn note_progress(&mut self) {
        self.program.waits_since = self.now;
    }

    pub(crate) fn check_program<P: Protocol>(&mut self, event: &Event, sim: &Sim<P>) {
        self.note_tested(&[Invariant::NoErrors, Invariant::Progress]);
        for machine in sim.machines() {
            if let Some(exception) = machine.core.as_deref().and_then(P::exception) {
                self.threw(machine.id, exception);
            }
            let timeouts = machine.timers.iter().filter_map(|timer| Some(timer.due_at? - timer.set_at));
            self.program.longest_timeout = timeouts.fold(self.program.longest_timeout, Span::max);
        }
        if !self.invariant_keys.has(Invariant::Progress) {
            return;
        }
        if sim.in_flight() > MAX_IN_FLIGHT && is_undisturbed(sim) {
            let flood = format!("More than {MAX_IN_FLIGHT} messages are in flight");
            return self.stalled(flood, "The servers send messages faster than they consume them".to_owned());
        }
        let is_waiting = self.is_waiting(sim);
        if !is_waiting || matches!(event.what, What::Action(_) | What::Ended(_)) {
            self.note_progress();
        }
        if self.program.waits_since == self.now {
            self.program.terms_then.clear();
            self.program.terms_then.extend(sim.machines().iter().map(|machine| term_of(sim, machine.id)));
        }
        // If nothing is left to happen, no later event could report the stall.
        let is_idle = is_waiting && sim.in_flight() == 0 && sim.coming().is_none();
        if is_idle || sim.now() >= self.program.waits_since.at + self.patience() {
            self.check_stall(sim, is_idle);
        }
    }

    /// Returns the time allowed for progress, in whole seconds.
    fn patience(&self) -> Span {
        let second = Span::ms(1_000).0;
        let timeouts = (TIMEOUTS * self.program.longest_timeout.0).div_ceil(second) * second;
        Span(timeouts).clamp(MIN_PATIENCE, MAX_PATIENCE)
    }

    fn check_stall<P: Protocol>(&mut self, sim: &Sim<P>, is_idle: bool) {
        let Some(majority) = calm_majority(sim) else { return self.note_progress() };
        let seconds = self.patience().0 / Span::ms(1_000).0;
        let what = if self.serves_clients() {
            let mut clients = sim.clients().iter().filter(|client| reaches_only(sim, client, majority));
            let Some(operation) = clients.find_map(Client::busy_with) else { return self.note_progress() };
            let (client, op) = (operation.command.client(), operation.command.op());
            format!("{client} got no reply to {op} for {seconds} s")
        } else if is_idle {
            "There's no leader, and no timer is running".to_owned()
        } else {
            format!("There was no leader for {seconds} s")
        };
        let servers =
            if majority.len() == sim.machines().len() { "all servers".into() } else { majority.listed() };
        self.stalled(
            what,
            format!(
                "Meanwhile, {servers} were up and connected{}",
                self.leadership_during_wait(sim, majority)
            ),
        );
    }

    /// Returns a clause on what became of the leadership during a stall, which is usually where to look.
    fn leadership_during_wait<P: Protocol>(&self, sim: &Sim<P>, majority: NodeSet) -> String {
        let highest = |term: &dyn Fn(NodeId) -> Option<Term>| {
            majority.iter().filter_map(term).max().unwrap_or_default()
        };
        let then = highest(&|node| *self.program.terms_then.get(node.slot())?);
        let (now, term) = (highest(&|node| term_of(sim, node)), self.spec.term);
        let since = self.program.waits_since.position;
        let elections = self.leaderships.iter().filter(|one| one.moment.position > since).count();
        let leaders = NodeSet::of(majority.iter().filter(|node| leads(sim, *node)));
        match (elections, leaders.len()) {
            (2.., _) => format!(", and a leader was elected {elections} times"),
            (_, 1) => format!(", and {leaders} is the leader"),
            (0, 0) if now > then => {
                format!(". The {term} rose from {then} to {now}, but nobody became the leader")
            }
            (0, 0) if now.number > 0 => format!(", but none of them led or entered a new {term}"),
            _ => String::new(),
        }
    }

    fn stalled(&mut self, what: String, circumstances: String) {
        self.violate(Invariant::Progress, NodeId(0), NodeId(0), |checker| {
            let since = checker.program.waits_since;
            (what.clone(), [Witness::of(what).on(checker.now), Witness::of(circumstances).on(since)])
        });
    }

    fn threw(&mut self, node: NodeId, exception: &Exception) {
        let Exception { line, is_fatal, ref message } = *exception;
        self.violate_with(
            Evidence::Exception { line, is_fatal },
            Invariant::NoErrors,
            node,
            node,
            |checker| {
                let location = if line > 0 { format!(" on line {line}") } else { String::new() };
                let (what, message) =
                    (format!("{node} threw an exception{location}"), message.trim_end_matches('.'));
                let witness = |text: &str| Witness::of(text.to_owned()).by(node).on(checker.now);
                (
                    format!("{what}: {message}"),
                    [witness(&what), witness(&format!("The error was “{message}”"))],
                )
            },
        );
    }
}

fn term_of<P: Protocol>(sim: &Sim<P>, node: NodeId) -> Option<Term> {
    sim.machines()[node.slot()].core.as_deref().map(|core| core.status().term)
}

fn leads<P: Protocol>(sim: &Sim<P>, node: NodeId) -> bool {
    let core = sim.machines()[node.slot()].core.as_deref();
    core.is_some_and(|core| P::spec().roles[usize::from(core.status().role)].kind == RoleKind::Leading)
}

/// Whether a server is leading and no server that can reach it is in a later term.
fn has_leader<P: Protocol>(sim: &Sim<P>) -> bool {
    running(sim).filter(|node| leads(sim, *node)).any(|leader| {
        let is_heard = |other: &NodeId| !sim.is_cut(Addr::Server(*other), Addr::Server(leader));
        running(sim).filter(is_heard).all(|other| term_of(sim, other) <= term_of(sim, leader))
    })
}

/// Whether nothing is held or paused, and all clocks and links have their default settings.
fn is_undisturbed<P: Protocol>(sim: &Sim<P>) -> bool {
    let endpoints = sim.places();
    sim.held_messages().is_empty()
        && sim.held_timers().is_empty()
        && sim.machines().iter().all(|machine| !machine.paused && machine.rate == TRUE_RATE)
        && endpoints.iter().all(|from| endpoints.iter().all(|to| sim.link(*from, *to) == Link::default()))
}

fn running<P: Protocol>(sim: &Sim<P>) -> impl Iterator<Item = NodeId> {
    sim.machines().iter().filter(|machine| machine.is_up()).map(|machine| machine.id)
}

/// Whether an endpoint is connected to the whole group, and cut off from every other running server.
fn is_within<P: Protocol>(sim: &Sim<P>, endpoint: Addr, group: NodeSet) -> bool {
    running(sim).all(|node| {
        let server = Addr::Server(node);
        let cuts = [sim.is_cut(endpoint, server), sim.is_cut(server, endpoint)];
        server == endpoint || cuts == [!group.has(node); 2]
    })
}

/// A client that can reach a stale leader may be redirected to it forever, which isn't the program's fault.
fn reaches_only<P: Protocol>(sim: &Sim<P>, client: &Client, majority: NodeSet) -> bool {
    is_within(sim, Addr::Client(client.id), majority)
}

/// Returns the majority that has to make progress, or `None` if this isn't a calm.
fn calm_majority<P: Protocol>(sim: &Sim<P>) -> Option<NodeSet> {
    let reached_by = |node: NodeId| {
        let is_reached =
            |other: &NodeId| *other == node || !sim.is_cut(Addr::Server(node), Addr::Server(*other));
        NodeSet::of(running(sim).filter(is_reached))
    };
    let majority =
        running(sim).map(reached_by).find(|group| is_majority(group.len(), sim.machines().len()))?;
    let is_sealed = majority.iter().all(|node| is_within(sim, Addr::Server(node), majority));
    (is_sealed && is_undisturbed(sim)).then_some(majority)
}
