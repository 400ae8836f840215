//! Picks out the key events of a run: elections, commits, discarded entries, retries and the user's actions.
//!
//! A [`Journal`] is part of a script runner, like the checker, and is updated after every event. Checkpoints
//! therefore include it, so it is always correct after seeking or branching and never has to reread the run.
//! A session only keeps a journal once somebody has asked for its feed or its outcomes.
//!
//! The journal is also the one place that counts quorums for the narration: who reaches whom, who elected a
//! leader, and which acknowledgements committed an entry.

mod actions;
mod catch_up;
mod clients;
mod elections;
mod event;
mod invariants;
mod lag;
mod log;
mod settings;

pub(crate) use event::{
    Abandoned, Behind, CatchUp, Count, Discard, Happening, KeyEvent, Mandate, Reach, Retry, RunPosition,
    Setting, Start, StepDown, UserAction,
};
pub(crate) use log::{CommitStatus, Entry, chosen_at};

use crate::play::cluster::{Cluster, Server};
use crate::play::faults::TOTAL_LOSS;
use crate::play::recorder::RecordTo;
use crate::play::script::{Progress, ScriptRunner};
use crate::play::session::RunSession;
use check::{Checker, Group, LONG, Meter};
use clients::Attempt;
use elections::{Before, Election};
use lag::Lag;
use protocol::{
    Answer, ClientId, Fact, Family, Firing, Index, Members, NodeId, NodeSet, ProtocolSpec, Quorums, RoleKind,
    RuleSet, Span, Status, Term, Time, Topic, Verdict,
};
use scenario::Scenario;
use sim::{Action, Addr, AppendOnlyList, Kind, Operation, What};
use std::borrow::Cow;
use std::cmp::Reverse;

/// How many key events to search for an earlier one that a new event repeats.
const LOOK_BACK: usize = 64;

/// How a protocol chooses who may write, which decides how its events are reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Style {
    /// A candidate starts a term and asks for votes, as in Raft.
    Votes,
    /// A leader collects promises and then fills slots, as in Multi-Paxos.
    Promises,
    /// Any server collects promises to choose a single value, as in Paxos.
    Decree,
    /// The servers agree on a leader, which then synchronizes them, as in ZAB.
    Syncs,
    /// A user's program, for which only what is observed can be reported.
    Program,
}

impl Style {
    pub(crate) fn of(spec: &ProtocolSpec) -> Style {
        match (spec.slots, spec.has_leader) {
            _ if spec.is_program() => Style::Program,
            (_, false) => Style::Decree,
            (true, true) => Style::Promises,
            _ if spec.roles.iter().any(|role| role.kind == RoleKind::Syncing) => Style::Syncs,
            _ => Style::Votes,
        }
    }
}

/// What the simulator has reported during the current event.
#[derive(Clone, Debug, Default)]
pub(crate) struct Seen {
    pub(crate) what: Option<What>,
    pub(crate) place: Option<Addr>,
    pub(crate) firings: Vec<(NodeId, Firing)>,
    pub(crate) facts: Vec<(NodeId, Fact)>,
    /// The ID of the message that was delivered or lost.
    pub(crate) message: Option<u32>,
    pub(crate) arrival: Option<Arrival>,
    /// The slots of the entries in that message, in a protocol with slots.
    pub(crate) carried: Vec<Index>,
    /// The server to which a client sent a request.
    pub(crate) requested: Option<NodeId>,
    pub(crate) concluded: Option<Operation>,
}

impl Seen {
    /// Returns an empty record for the next event, which reuses this one's memory.
    fn emptied(self) -> Seen {
        let Seen { mut firings, mut facts, .. } = self;
        firings.clear();
        facts.clear();
        Seen { firings, facts, ..Seen::default() }
    }
}

/// A message that was delivered.
#[derive(Clone, Debug)]
pub(crate) struct Arrival {
    pub(crate) from: Addr,
    pub(crate) kind: Kind,
    pub(crate) term: Term,
    /// For a reply to a client, the request's sequence number and the answer.
    pub(crate) answer: Option<(u32, Answer)>,
}

/// The event that has just ended, and the state that it left behind.
struct Context<'a> {
    cluster: &'a dyn Cluster,
    checker: &'a Checker,
    seen: &'a Seen,
    /// True if a server's timer fired, by itself or through an action.
    is_timeout: bool,
}

impl Context<'_> {
    fn node(&self) -> Option<NodeId> {
        self.seen.place.and_then(server_of)
    }

    fn client(&self) -> Option<ClientId> {
        if let Some(Addr::Client(client)) = self.seen.place { Some(client) } else { None }
    }

    fn sender(&self) -> Option<Addr> {
        self.seen.arrival.as_ref().map(|arrival| arrival.from)
    }

    /// Returns the purpose of the message that another server delivered.
    fn family(&self) -> Option<Family> {
        let Kind::Protocol(kind) = self.seen.arrival.as_ref()?.kind else { return None };
        Some(self.cluster.spec().kinds.get(usize::from(kind))?.family)
    }

    fn facts_of(&self, node: NodeId) -> impl Iterator<Item = Fact> {
        self.seen.facts.iter().filter(move |(at, _)| *at == node).map(|(_, fact)| *fact)
    }

    /// Whether a rule about this topic had this verdict at a server.
    fn has_fired(&self, node: NodeId, topic: Topic, verdict: Verdict) -> bool {
        let is_wanted =
            |firing: &Firing| firing.verdict == verdict && self.cluster.spec().is_about(firing.rule, topic);
        self.seen.firings.iter().any(|(at, firing)| *at == node && is_wanted(firing))
    }
}

pub(crate) fn server_of(addr: Addr) -> Option<NodeId> {
    if let Addr::Server(node) = addr { Some(node) } else { None }
}

/// What the journal knows about a server.
#[derive(Clone, Debug, Default)]
pub(crate) struct ServerState {
    pub(crate) id: NodeId,
    /// `None` while the server is down, as is `role`.
    pub(crate) status: Option<Status>,
    pub(crate) role: Option<RoleKind>,
    /// True if the server is up and isn't paused.
    pub(crate) is_running: bool,
    /// The running servers that this one can exchange messages with, including itself.
    pub(crate) reach: NodeSet,
    /// The running servers that get this one's messages, but whose replies are lost.
    pub(crate) unheard: NodeSet,
    pub(crate) members: Members,
    /// The members before the server's latest event. Committing one configuration can start the next.
    earlier_members: Members,
    quorums: Quorums,
    /// The term whose leader has declined to resend entries that this server has lost, if any.
    pub(crate) unrepaired_in: Option<Term>,
    /// The servers that last voted for this one, in a protocol where they agree on a leader first.
    supporters: NodeSet,
    /// The tail of the server's log, in index order.
    pub(crate) log: Vec<Entry>,
    /// Set from when the server is known to be behind until it has caught up.
    behind: Option<Behind>,
    /// Set while the leader reaches this server and has committed more.
    lag: Option<Lag>,
}

impl ServerState {
    pub(crate) fn term(&self) -> Term {
        self.status.map_or_default(|status| status.acting_term)
    }

    /// Counts servers against the quorum that this one needs to become the leader.
    pub(crate) fn votes(&self, servers: NodeSet) -> Count {
        Count::new(servers, self.members, |of| self.quorums.to_lead(of))
    }

    /// Counts servers against the quorum that this one needs to commit an entry.
    pub(crate) fn copies(&self, servers: NodeSet) -> Count {
        Count::new(servers, self.members, |of| self.quorums.to_commit(of))
    }

    /// Counts the acknowledgements on which this server has just committed, against the members at the time.
    fn acknowledgements(&self, servers: NodeSet) -> Count {
        let earlier = Count::new(servers, self.earlier_members, |of| self.quorums.to_commit(of));
        if earlier.is_quorum() { earlier } else { self.copies(servers) }
    }

    pub(crate) fn contact(&self) -> Reach {
        Reach { count: self.reached(), unheard: self.unheard }
    }

    /// Counts the servers that this one reaches against the quorum that it needs next.
    pub(crate) fn reached(&self) -> Count {
        if self.role == Some(RoleKind::Leading) { self.copies(self.reach) } else { self.votes(self.reach) }
    }
}

/// The key events of a run so far, and the state needed to recognise the next ones.
#[derive(Clone, Debug)]
pub(crate) struct Journal {
    pub(crate) spec: &'static ProtocolSpec,
    pub(crate) quorums: Quorums,
    pub(crate) events: AppendOnlyList<KeyEvent>,
    /// The positions at which a key event happened or a role, log or client changed. A feed stays the same
    /// between them.
    pub(crate) changes: AppendOnlyList<u32>,
    pub(crate) servers: Vec<ServerState>,
    pub(crate) seen: Seen,
    /// True if no member reaches enough others to make progress.
    pub(crate) is_stalled: bool,
    /// The connected servers, once the liveness meter has seen them make no progress for [`LONG`].
    pub(crate) stuck: Option<Group>,
    /// The switched rules that haven't made a difference yet.
    pub(crate) dormant: RuleSet,
    /// The latest addition or handover, if the leader gave it up.
    pub(crate) abandoned: Option<Abandoned>,
    /// The leader just before the last action, if it reached a quorum, and the servers that it reached.
    pub(crate) incumbent: Option<(NodeId, NodeSet)>,
    /// How long a server may stay behind the leader without progress before it counts as stuck.
    pub(crate) patience: Span,
    mandates: AppendOnlyList<Mandate>,
    attempts: Vec<Attempt>,
    election: Election,
    /// The number of commits and violations that have been reported.
    commits: usize,
    violations: usize,
    highest_commit: Index,
    /// Every server that has been in a committed configuration.
    ever_members: NodeSet,
    now: RunPosition,
    message: Option<u32>,
    has_changed: bool,
}

impl Journal {
    /// Creates a journal for a cluster that hasn't booted yet.
    fn new(cluster: &dyn Cluster) -> Journal {
        let spec = cluster.spec();
        let quorums = cluster.quorums();
        let state = |server: &dyn Server| ServerState { id: server.id(), quorums, ..ServerState::default() };

        Journal {
            spec,
            quorums,
            events: AppendOnlyList::default(),
            changes: AppendOnlyList::default(),
            servers: cluster.servers().map(state).collect(),
            seen: Seen::default(),
            is_stalled: false,
            stuck: None,
            dormant: cluster.config().switched(),
            abandoned: None,
            incumbent: None,
            patience: lag::lag_timeout(spec, cluster.config()),
            mandates: AppendOnlyList::default(),
            attempts: vec![Attempt::default(); cluster.clients().len()],
            election: Election::default(),
            commits: 0,
            violations: 0,
            highest_commit: 0,
            ever_members: NodeSet::default(),
            now: RunPosition::default(),
            message: None,
            has_changed: false,
        }
    }

    pub(crate) fn style(&self) -> Style {
        Style::of(self.spec)
    }

    pub(crate) fn server(&self, node: NodeId) -> &ServerState {
        &self.servers[node.slot()]
    }

    /// Returns the running servers that have a role, starting with the highest term.
    pub(crate) fn with_role(&self, role: RoleKind) -> Vec<&ServerState> {
        let mut found: Vec<&ServerState> =
            self.servers.iter().filter(|server| server.is_running && server.role == Some(role)).collect();
        protocol::sort_by_key(&mut found, |server| Reverse(server.term()));
        found
    }

    /// Returns the last quorum that let a server lead or propose, up to a position.
    pub(crate) fn mandate(&self, node: NodeId, position: u32) -> Option<Count> {
        let mut mandates = self.mandates.iter().rev();
        mandates.find(|mandate| mandate.node == node && mandate.position <= position).map(|found| found.votes)
    }

    /// Whether a server reaches fewer servers than its next quorum. A program's quorums are unknown.
    pub(crate) fn lacks_quorum(&self, server: &ServerState) -> bool {
        !self.spec.is_program() && !server.reached().is_quorum()
    }

    /// Returns the running servers, counted against the given configuration.
    pub(crate) fn running(&self, members: Members) -> Count {
        let running = self.servers.iter().filter(|server| server.is_running);
        Count::new(NodeSet::of(running.map(|server| server.id)), members, |of| self.quorums.to_recover(of))
    }

    /// Returns the servers whose removal has been committed.
    pub(crate) fn removed(&self, checker: &Checker) -> NodeSet {
        self.ever_members.difference(checker.members().all())
    }

    /// Records the event that has just ended. `action` is the action that it performed or refused, if any.
    pub(crate) fn record(
        &mut self,
        cluster: &dyn Cluster,
        checker: &Checker,
        meter: &Meter,
        action: Option<&Action>,
    ) {
        let seen = std::mem::take(&mut self.seen);
        let action = action.filter(|_| matches!(seen.what, Some(What::Action(_))));
        let is_timeout =
            matches!(seen.what, Some(What::Timer(..))) || matches!(action, Some(Action::Fire { .. }));
        let cx = Context { cluster, checker, seen: &seen, is_timeout };
        let first_new = self.events.len();

        self.now = RunPosition { position: cluster.position(), at: cluster.now() };
        self.message = seen.message;
        self.ever_members = self.ever_members.union(checker.members().all());

        if seen.what == Some(What::Boot) {
            self.note_settings(&cx);
        }
        if let Some(action) = action {
            self.note_action(&cx, action);
        }
        self.note_departures(&cx);

        for server in cluster.servers() {
            let node = server.id();
            let is_linked = matches!(seen.what, Some(What::Channel(a, b, _)) if a == node || b == node);
            if seen.what == Some(What::Boot) || is_linked || cx.node() == Some(node) {
                self.follow_server(&cx, server);
            }
        }
        if matches!(seen.what, Some(What::Boot | What::Action(_) | What::Ended(_))) {
            self.follow_network(&cx);
        }

        self.note_commits(&cx);
        self.note_earlier_terms(&cx);
        self.note_unrepaired(&cx);
        self.note_abandoned(&cx);
        self.follow_lags(&cx);
        self.follow_executions(&cx);
        self.note_reads(&cx);
        self.follow_clients(&cx);

        if self.has_changed {
            self.note_stall(&cx);
            self.note_stuck_entries(&cx);
        }
        self.follow_meter(meter);
        self.note_violations(checker);

        // The headline counts the disks that have a write.
        self.has_changed |= matches!(seen.what, Some(What::Wrote(..)));
        if std::mem::take(&mut self.has_changed) {
            self.changes.push(self.now.position);
        }

        if cfg!(debug_assertions) {
            self.assert_invariants(&cx, first_new);
        }
        self.seen = seen.emptied();
    }

    fn follow_server(&mut self, cx: &Context<'_>, server: &dyn Server) {
        let node = server.id();
        let status = server.status();
        let role = status.map(|status| self.spec.roles[usize::from(status.role)].kind);
        let members = server.members().unwrap_or_else(|| cx.checker.members());

        let state = &mut self.servers[node.slot()];
        let old_status = state.status;
        let before = Before::of(state);
        self.has_changed |= state.status != status || state.members != members;
        state.status = status;
        state.role = role;
        state.earlier_members = std::mem::replace(&mut state.members, members);

        if old_status.is_none() {
            state.behind = (self.highest_commit > 0).then_some(Behind {
                returned: Some(self.now),
                restarted: true,
                snapshot: None,
            });
        }

        self.follow_votes(cx, server);
        if let Some(before) = before {
            self.follow_role(cx, node, before);
        }
        self.follow_log(cx, server, old_status);
        self.note_acceptance(cx, node);
        self.note_catch_up(cx, node);
    }

    /// Works out which servers can reach each other.
    fn follow_network(&mut self, cx: &Context<'_>) {
        let cluster = cx.cluster;
        let running = cluster.servers().filter(|server| server.is_up() && !server.is_paused());
        let running = NodeSet::of(running.map(Server::id));
        let is_open = |from: NodeId, to: NodeId| {
            let [from, to] = [from, to].map(Addr::Server);
            from == to || !cluster.is_cut(from, to) && cluster.link(from, to).loss < TOTAL_LOSS
        };

        for state in &mut self.servers {
            let node = state.id;
            let was_cut_off = !state.reached().is_quorum();
            state.is_running = running.has(node);

            let recipients = NodeSet::of(running.iter().filter(|to| state.is_running && is_open(node, *to)));
            let reach = NodeSet::of(recipients.iter().filter(|from| is_open(*from, node)));
            self.has_changed |= state.reach != reach || state.unheard != recipients.difference(reach);
            state.reach = reach;
            state.unheard = recipients.difference(reach);

            let is_behind = state.status.is_some_and(|status| status.commit < self.highest_commit);
            if was_cut_off && is_behind && state.reached().is_quorum() {
                state.behind.get_or_insert_default().returned.get_or_insert(self.now);
            }
        }
    }

    fn note_stall(&mut self, cx: &Context<'_>) {
        // With flexible quorums, a server may be able to win an election and still be unable to commit.
        let is_stuck =
            |server: &ServerState| self.lacks_quorum(server) || !server.copies(server.reach).is_quorum();

        // A removed server may reach a majority of the members that it remembers, but they won't elect it.
        let removed = self.removed(cx.checker);
        let is_member = |server: &&ServerState| {
            let voters = server.members.counted().union(cx.checker.members().counted());
            voters.difference(removed).has(server.id)
        };

        let has_finished = self.style() == Style::Decree && self.commits > 0;
        let is_stalled =
            !self.spec.is_program() && !has_finished && self.servers.iter().filter(is_member).all(is_stuck);
        if is_stalled && !self.is_stalled {
            self.push(Happening::Stalled { running: self.running(cx.checker.members()) });
        }
        self.is_stalled = is_stalled;
    }

    fn follow_meter(&mut self, meter: &Meter) {
        let is_stuck = meter.stuck_since().is_some_and(|since| self.now.at - since >= LONG);
        let stuck = is_stuck.then(|| meter.group());
        self.has_changed |= stuck != self.stuck;
        self.stuck = stuck;
    }

    /// Reports the first violation of each invariant.
    fn note_violations(&mut self, checker: &Checker) {
        let violations = checker.violations();
        for (number, violation) in violations.iter().enumerate().skip(self.violations) {
            if violations[..number].iter().all(|earlier| earlier.promise != violation.promise) {
                self.push(Happening::Violated(number));
            }
        }
        self.violations = violations.len();
    }

    /// Returns the latest key events, newest first. Unnumbered ones don't count towards the limit, or they would
    /// change which of the others are recorded.
    fn latest(&self) -> impl Iterator<Item = &KeyEvent> {
        let mut numbered = 0;
        self.events.iter().rev().take_while(move |event| {
            numbered += usize::from(!event.what.is_unnumbered());
            numbered <= LOOK_BACK
        })
    }

    /// Returns the latest key events since the network was healed, newest first.
    fn recent(&self) -> impl Iterator<Item = &KeyEvent> {
        self.latest().take_while(|event| !matches!(event.what, Happening::Acted(UserAction::Heal)))
    }

    fn push(&mut self, what: Happening) {
        let series = self.recent().find(|event| what.repeats(&event.what)).map(|event| event.series);
        self.push_in_series(series, what);
    }

    /// Records a key event that replaces the row of an earlier series, or starts a series of its own.
    fn push_in_series(&mut self, series: Option<usize>, what: Happening) {
        let id = self.events.len();
        let series = series.unwrap_or(id);
        self.events.push(KeyEvent { id, series, moment: self.now, message: self.message, what });
        self.has_changed = true;
    }

    /// Records a key event unless exactly the same has been recorded recently.
    fn push_once(&mut self, what: Happening) {
        if !self.recent().any(|event| event.what == what) {
            self.push(what);
        }
    }
}

impl RunSession {
    /// Gives every runner a journal by replaying the run once. Later calls do nothing.
    pub(crate) fn start_journal(&mut self) {
        if self.head.journal.is_some() {
            return;
        }

        self.ahead_to(self.position());
        let mut replay = Replay::new(&self.head, &self.scenario);

        let mut runners: Vec<&mut ScriptRunner> = self.checkpoints.iter_mut().collect();
        let cursor = self.cursor.cluster.position();
        runners.insert(runners.partition_point(|one| one.cluster.position() <= cursor), &mut self.cursor);
        runners.push(&mut self.head);
        for runner in runners {
            runner.journal = Some(Box::new(replay.journal_at(runner.cluster.position())));
        }
    }

    /// Returns the journal at the cursor. If the session doesn't keep one, this replays the run.
    pub(crate) fn journal(&self) -> Cow<'_, Journal> {
        match self.cursor.journal.as_deref() {
            Some(journal) => Cow::Borrowed(journal),
            None => Cow::Owned(Replay::new(&self.head, &self.scenario).journal_at(self.position())),
        }
    }
}

/// Plays a scenario again from its start, this time with a journal.
struct Replay<'a> {
    runner: ScriptRunner,
    scenario: &'a Scenario,
}

impl<'a> Replay<'a> {
    /// `like` is any runner for the same protocol.
    fn new(like: &ScriptRunner, scenario: &'a Scenario) -> Replay<'a> {
        let mut runner = like.with_scenario(scenario);
        runner.journal = Some(Box::new(Journal::new(&*runner.cluster)));
        Replay { runner, scenario }
    }

    /// Plays on to a position, and returns the journal there.
    fn journal_at(&mut self, position: u32) -> Journal {
        while self.runner.cluster.position() < position
            && self.runner.advance(self.scenario, Time(u64::MAX), usize::MAX, RecordTo::Nowhere)
                == Progress::Event
        {}
        self.runner.journal.as_deref().expect("a replay has a journal").clone()
    }
}
