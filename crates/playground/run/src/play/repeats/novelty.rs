//! Decides whether an event shows something new.
//!
//! An event that changes a server or ends a client's operation always does. One that only passes messages does if
//! it has a result to show, such as a loss or a refusal, and the same hasn't happened recently.

use super::broadcast::{Effect, Pattern, Stop, Trigger};
use crate::play::cluster::{Cluster, Message, Server};
use crate::play::heartbeats::sends_only_heartbeats;
use crate::play::recorder::{RecordTo, Recorder};
use crate::play::script::ScriptRunner;
use crate::play::session::RunSession;
use protocol::{FactView, Grade, Index, NodeId, PeerView, ProtocolSpec, Status, Term, Time, Topic, Verdict};
use sim::{Addr, Event, Fate, Kind, MessageRow, Operation, What};

/// An event only counts as a repeat of one that is at most this many events earlier.
const MEMORY: u32 = 400;
/// How many earlier events can affect the result. A loss depends on whether the losses before it were repeats.
pub(super) const HISTORY: u32 = 2 * MEMORY;

/// What an event shows.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Shows {
    Nothing,
    News,
    /// The same as the previous stop, for another server.
    Echo,
}

/// Follows a replay, and remembers what it has recently shown.
pub(super) struct Novelty {
    servers: Vec<Option<ServerState>>,
    /// The outcomes since the last fault or repair.
    outcomes: Recent<Outcome>,
    /// The messages whose latest copy was lost. Losing one again isn't the work of a new fault.
    blocked: Recent<(Addr, Addr, Content)>,
    /// The latest stops, which differ only in the server.
    broadcast: Vec<Stop>,
}

impl Novelty {
    pub(super) fn new(cluster: &dyn Cluster) -> Novelty {
        let servers = cluster.servers().map(ServerState::of).collect();
        Novelty { servers, outcomes: Recent(Vec::new()), blocked: Recent(Vec::new()), broadcast: Vec::new() }
    }

    /// Replays the next event of the session's run, and returns what it shows.
    pub(super) fn advance(&mut self, runner: &mut ScriptRunner, session: &RunSession) -> Shows {
        let event = runner.cluster.position();
        let record = session.trace.records[event as usize];
        let violations = runner.checker.violations().len();
        let chosen = runner.checker.chosen().len();
        let mut seen = Seen::default();
        runner.advance(&session.scenario, Time(u64::MAX), usize::MAX, RecordTo::Custom(&mut seen));

        // A program's variables are its own, so anything but a heartbeat may have changed one that matters.
        let has_changed = if session.spec().is_program() {
            !session.is_heartbeat(event) && !matches!(record.what, What::Lost(_))
        } else {
            self.update_servers(&*runner.cluster, record.what, &mut seen) || seen.has_concluded
        };

        let stop = seen
            .take_stop(session, event, runner.line)
            .filter(|_| runner.checker.violations().len() == violations);
        let is_notable = record.grade > Grade::Routine;
        let is_new = match record.what {
            What::Action(_) | What::Ended(_) if !seen.has_invoked => {
                self.outcomes.0.clear();
                true
            }
            What::Boot | What::Action(_) | What::Ended(_) | What::Wrote(..) => true,
            What::Refused(_) => is_notable,
            What::Channel(..) => false,
            What::Timer(..) | What::Waited(_) => {
                is_notable && self.outcomes.insert(Outcome::Timeout(seen.place, seen.sent), event)
            }
            What::Lost(id) => self.is_new_loss(&session.trace.messages[id as usize], seen, event),
            What::Delivered(id) => self.is_new_delivery(session, id, seen, event),
        };
        if !has_changed && !is_new {
            return Shows::Nothing;
        }

        let is_echo = stop.as_ref().is_some_and(|stop| stop.joins(&self.broadcast));
        if !is_echo {
            self.broadcast.clear();
        }
        self.broadcast.extend(stop);

        // A value is chosen before any server has counted it, so no server's state shows that the stop must end here.
        if runner.checker.chosen().len() > chosen {
            self.broadcast.clear();
        }
        if is_echo { Shows::Echo } else { Shows::News }
    }

    /// Looks at the servers that an event may have changed, and returns whether it did.
    fn update_servers(&mut self, cluster: &dyn Cluster, what: What, seen: &mut Seen) -> bool {
        let is_local = matches!(what, What::Delivered(_) | What::Lost(_) | What::Timer(..));

        let mut has_changed = false;
        for (server, known) in cluster.servers().zip(&mut self.servers) {
            let is_actor = seen.place == Some(Addr::Server(server.id()));
            if is_local && !is_actor {
                continue;
            }

            let old = std::mem::replace(known, ServerState::of(server));
            has_changed |= old != *known;
            if let Some((old, new)) = old.as_ref().zip(known.as_ref()).filter(|(old, new)| old != new) {
                seen.effects.insert(if is_actor { 0 } else { seen.effects.len() }, new.effect_since(old));
            }
        }
        has_changed
    }

    fn is_new_loss(&mut self, message: &MessageRow, seen: Seen, event: u32) -> bool {
        let Some((from, to, content)) = seen.arrival else { return false };

        let outcome =
            if message.routine { Outcome::HeartbeatLost } else { Outcome::Lost(from, content.clone()) };
        self.blocked.insert((from, to, content), event) && self.outcomes.insert(outcome, event)
    }

    fn is_new_delivery(&mut self, session: &RunSession, id: u32, seen: Seen, event: u32) -> bool {
        let Some(arrival) = seen.arrival else { return false };
        self.blocked.0.retain(|(lost, _)| *lost != arrival);
        let (from, to, content) = arrival;

        let trace = &session.trace;
        let message = &trace.messages[id as usize];
        let is_notable = trace.records[event as usize].grade > Grade::Routine;
        let is_request = matches!(from, Addr::Client(_));
        let is_answered = seen.sent.as_ref() != Some(&content) && !sends_only_heartbeats(trace, event);
        // A server may set entries aside until a later message, whereas a value for a slot takes effect at once.
        let brings_entries = content.last_entry.is_some() && !session.spec().slots;
        let has_result = is_notable || is_request || is_answered || brings_entries;

        // Whoever gets the same answer from one server after another learns nothing new. Each vote has its own reason.
        let is_replication = message.routine || message.for_read.is_some() || content.last_entry.is_some();
        let ends = match (from, to) {
            (client @ Addr::Client(_), _) | (_, client @ Addr::Client(_)) => [client; 2],
            _ if content.is_refusal => {
                return self.outcomes.insert(Outcome::Refused(to, message.term), event);
            }
            _ if is_replication && seen.sent.as_ref().is_some_and(|sent| sent.is_refusal) => [from; 2],
            _ => [from, to],
        };

        let outcome = Outcome::Delivered { ends, term: message.term, content, sent: seen.sent };
        // A leader counts the replies to a read's round before it answers.
        let confirms_read = message.for_read.is_some() && !message.routine;
        (has_result && self.outcomes.insert(outcome, event)) || confirms_read
    }
}

/// The state of a running server, apart from its timers.
#[derive(PartialEq)]
struct ServerState {
    status: Status,
    note: String,
    facts: Vec<FactView>,
    peers: Vec<PeerView>,
    /// The votes or acknowledgements that it has counted. Any beyond a quorum make no difference.
    counted: Option<usize>,
    has_quorum: bool,
    /// The server that it has voted for, unless that is itself.
    vote: Option<NodeId>,
}

impl ServerState {
    fn of(server: &dyn Server) -> Option<ServerState> {
        let (status, view) = (server.status()?, server.view()?);
        let has_quorum = view.tally.as_ref().is_some_and(|tally| tally.have.len() >= tally.need);
        let vote = server.voted_for().filter(|vote| *vote != server.id());
        let counted = view.tally.map(|tally| tally.have.len().min(tally.need));
        Some(ServerState {
            status,
            note: view.note,
            facts: view.facts,
            peers: view.peers,
            counted,
            has_quorum,
            vote,
        })
    }

    fn effect_since(&self, old: &ServerState) -> Effect {
        Effect {
            status: [old.status, self.status],
            completes_quorum: self.has_quorum && !old.has_quorum,
            new_vote: self.vote.filter(|_| self.vote != old.vote),
        }
    }
}

/// The part of a message that stays the same when it is retried.
#[derive(Clone, PartialEq)]
struct Content {
    kind: Kind,
    is_refusal: bool,
    last_entry: Option<Index>,
    /// The fields of a refusal, or of a message to or from a client.
    fields: Vec<(&'static str, String)>,
}

impl Content {
    fn of(message: &Message<'_>) -> Content {
        let is_between_servers = matches!((message.from, message.to), (Addr::Server(_), Addr::Server(_)));
        Content {
            kind: message.kind,
            is_refusal: message.body.refuses(),
            last_entry: message.body.entries().last().map(|entry| entry.index.unwrap_or_default()),
            fields: if is_between_servers && !message.body.refuses() {
                Vec::new()
            } else {
                message.body.fields()
            },
        }
    }
}

/// What an event shows. Two events with equal outcomes look alike to the user.
#[derive(PartialEq)]
enum Outcome {
    HeartbeatLost,
    Lost(Addr, Content),
    Refused(Addr, Term),
    Delivered { ends: [Addr; 2], term: Term, content: Content, sent: Option<Content> },
    Timeout(Option<Addr>, Option<Content>),
}

/// The values from the last [`MEMORY`] events, each with the latest event in which it occurred.
struct Recent<T>(Vec<(T, u32)>);

impl<T: PartialEq> Recent<T> {
    /// Adds a value, and returns true if it wasn't there yet.
    fn insert(&mut self, value: T, event: u32) -> bool {
        self.0.retain(|(_, last)| event - last <= MEMORY);
        let earlier = self.0.iter().position(|(known, _)| *known == value);
        let is_new = earlier.map(|index| self.0.swap_remove(index)).is_none();

        self.0.push((value, event));
        is_new
    }
}

/// What happened in one event.
#[derive(Default)]
struct Seen {
    place: Option<Addr>,
    /// The sender, recipient and content of the message that was delivered or lost.
    arrival: Option<(Addr, Addr, Content)>,
    /// The last message that was sent.
    sent: Option<Content>,
    has_invoked: bool,
    has_concluded: bool,
    trigger: Option<Trigger>,
    sent_kinds: Vec<(Kind, bool)>,
    effects: Vec<Effect>,
}

impl Seen {
    /// Describes the event for comparison with its neighbours, or returns `None` if it always gets its own stop.
    fn take_stop(&mut self, session: &RunSession, event: u32, line: usize) -> Option<Stop> {
        let (trigger, peer) = match session.trace.records[event as usize].what {
            What::Delivered(_) | What::Lost(_) => (self.trigger.take()?, Some(self.arrival.as_ref()?.0)),
            What::Timer(_, timer) => (Trigger::Timer(timer), None),
            What::Channel(_, other, is_open) => (Trigger::Channel { is_open }, Some(Addr::Server(other))),
            What::Wrote(..) => (Trigger::Write, None),
            _ => return None,
        };

        // A majority for an earlier term's entry changes nothing, but it's still the reply that completes a majority.
        let firings = session.trace.firings_of(event);
        let rules: Vec<_> = firings.map(|(_, firing)| (firing.rule, firing.verdict)).collect();
        let is_held_back = rules.iter().any(|(rule, verdict)| {
            *verdict == Verdict::Refused && session.spec().is_about(*rule, Topic::EarlierTerm)
        });

        let pattern = Pattern { line, trigger, rules, sent: std::mem::take(&mut self.sent_kinds) };
        let effects = std::mem::take(&mut self.effects);
        (!is_held_back).then_some(Stop { event, actor: self.place, peer, pattern, effects })
    }
}

impl Recorder for Seen {
    fn begin(&mut self, event: &Event) {
        self.place = event.place;
    }

    fn sent(&mut self, message: &Message<'_>, _: &ProtocolSpec) {
        self.sent = Some(Content::of(message));
        self.sent_kinds.push((message.kind, message.body.refuses()));
    }

    fn ended(&mut self, message: &Message<'_>, fate: Fate, _: &ProtocolSpec) {
        if self.arrival.is_none() {
            self.arrival = Some((message.from, message.to, Content::of(message)));
            self.trigger = Trigger::of(message, fate);
        }
    }

    fn invoked(&mut self) {
        self.has_invoked = true;
    }

    fn concluded(&mut self, _: &Operation) {
        self.has_concluded = true;
    }
}
