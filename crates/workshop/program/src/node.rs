//! The [`Protocol`] implementation: a server that runs the loaded program.

use crate::spec::{EMPTY, ROLES};
use crate::step::{Output, State, Step};
use crate::variables::{Entry, Fields, Variables, mix};
use crate::{display, fingerprint, loaded, wire};
use protocol::{
    Cell, Command, Content, Digest, Durable, Effects, Exception, FactView, Index, Input, InvariantInfo,
    Message, NodeId, NodeView, Protocol, ProtocolSpec, Requirement, Setup, Status, Term, Time,
};
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// A message that a program sent.
#[derive(Clone, Debug, PartialEq)]
pub struct ProgramMessage {
    pub(crate) kind: u8,
    pub(crate) fields: Rc<Fields>,
    pub(crate) is_routine: bool,
}

impl Hash for ProgramMessage {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (self.kind, self.fields.json.hash).hash(hasher);
    }
}

impl Message for ProgramMessage {
    fn kind(&self) -> u8 {
        self.kind
    }

    fn term(&self) -> Term {
        self.fields.term
    }

    fn label(&self) -> String {
        Program::spec().kinds[usize::from(self.kind)].name.to_owned()
    }

    fn fields(&self) -> Vec<(&'static str, String)> {
        display::fields(&self.fields.json.text)
    }

    fn commands(&self) -> Vec<Command> {
        wire::commands_in(&wire::parse(&self.fields.json.text))
    }

    fn is_routine(&self) -> bool {
        self.is_routine
    }

    fn refuses(&self) -> bool {
        self.fields.is_refusal
    }

    fn requirement(&self) -> Requirement {
        Requirement::default()
    }

    fn digest(&self, digest: &mut Digest) {
        digest.word(self.fields.json.hash ^ u64::from(self.kind));
    }
}

/// The object that a program declared with `persistent`.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    variables: Rc<Variables>,
}

impl PartialEq for Disk {
    fn eq(&self, other: &Disk) -> bool {
        self.variables.json == other.variables.json
    }
}

impl Hash for Disk {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.variables.json.hash.hash(hasher);
    }
}

fn end_of(log: &[Entry]) -> (Index, u64) {
    (log.len() as Index, log.last().map_or(0, |last| last.hash))
}

impl Durable for Disk {
    type Delta = Disk;

    fn write(&mut self, delta: Disk) {
        *self = delta;
    }

    fn covers(&self, _: &Requirement) -> bool {
        true
    }

    fn digest(&self, digest: &mut Digest) {
        digest.word(self.variables.json.hash);
    }

    fn log_end(&self) -> Option<(Index, u64)> {
        Some(end_of(self.variables.log.as_deref().unwrap_or_default()))
    }
}

/// A server that runs the loaded program.
#[derive(Clone, Debug)]
pub struct Program {
    id: NodeId,
    servers: usize,
    /// The number of events handled since the server booted.
    events: u32,
    /// The last of those events, which left the server in its current state.
    last: Rc<Step>,
}

impl Hash for Program {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (self.id, self.last.hash).hash(hasher);
    }
}

impl Program {
    fn state(&self) -> &State {
        &self.last.after
    }

    /// Returns the variables on the disk and then those in memory, as `list` formats them.
    fn facts_from(&self, list: fn(&str) -> Vec<(&'static str, String)>) -> Vec<FactView> {
        let of = |variables: &Variables, durable: bool| {
            let fields = list(&variables.json.text).into_iter();
            fields.map(move |(key, value)| FactView { key, label: key, value, durable })
        };
        of(&self.state().disk, true).chain(of(&self.state().memory, false)).collect()
    }

    /// Performs the effects of the last step.
    fn perform(&self, fx: &mut Effects<Self>) {
        let Step { before, after, facts, outputs, .. } = &*self.last;
        facts.iter().for_each(|fact| fx.fact(|| *fact));
        if before.disk.json.hash != after.disk.json.hash {
            fx.persist(self.durable());
        }

        for output in outputs {
            match output {
                Output::Send(to, message) => fx.send(*to, message.clone()),
                Output::SetTimer(timer, min, max) => fx.set_timer(*timer, *min, *max),
                Output::CancelTimer(timer) => fx.cancel_timer(*timer),
                Output::Answer(command, answer) => fx.answer(command.client(), command.seq(), answer.clone()),
            }
        }
    }
}

impl Protocol for Program {
    type Message = ProgramMessage;
    type Durable = Disk;
    const SPEC: &'static ProtocolSpec = &EMPTY;
    const IS_PROGRAM: bool = true;

    fn spec() -> &'static ProtocolSpec {
        loaded::spec()
    }

    fn hints() -> &'static [InvariantInfo] {
        loaded::hints()
    }

    fn shows_leadership() -> bool {
        loaded::shows_leadership()
    }

    fn fingerprinted_status(&self) -> Option<Status> {
        Some(fingerprint::status(self.state(), self.status()))
    }

    fn failed_assertion(&self) -> Option<&Exception> {
        self.last.failed_assertion.as_ref()
    }

    fn exception(&self) -> Option<&Exception> {
        self.last.exception.as_ref()
    }

    fn last_call(&self) -> Option<(u32, String)> {
        Some((self.events, loaded::request(self.id, self.servers, &self.last.before, &self.last.event)))
    }

    fn start(id: NodeId, setup: &Setup, disk: &Disk, _: Time, fx: &mut Effects<Self>) -> Self {
        let servers = setup.servers.len();
        let state = State { disk: disk.variables.clone(), ..State::default() };
        let last = loaded::step(id, servers, &state, 0, || wire::START.to_owned());
        let program = Program { id, servers, events: 1, last };
        program.perform(fx);
        program
    }

    fn step(&mut self, _: Time, input: Input<ProgramMessage>, fx: &mut Effects<Self>) {
        let id = self.id;
        let servers = self.servers;
        let state = self.state();
        self.last = match input {
            // A server that threw an exception while booting has no state to run with.
            _ if state.memory.json.text.is_empty() => return,
            Input::Message { from, message: ProgramMessage { kind, fields, .. } } => {
                let key = mix([1, from.0.into(), kind.into(), fields.json.hash]);
                loaded::step(id, servers, state, key, || {
                    format!(r#"["message",{kind},"{from}",{}]"#, fields.json.text)
                })
            }
            Input::Timer(timer) => loaded::step(id, servers, state, mix([2, timer.0.into()]), || {
                format!(r#"["timer",{}]"#, timer.0)
            }),
            Input::Request(command) => {
                let event = || format!(r#"["request",{}]"#, wire::command_text(&command));
                loaded::step(id, servers, state, mix([3, command.hash()]), event)
            }
            _ => return,
        };

        self.events += 1;
        self.perform(fx);
    }

    fn durable(&self) -> Disk {
        Disk { variables: self.state().disk.clone() }
    }

    fn status(&self) -> Status {
        let state = self.state();
        let (last, log_hash) = end_of(state.log());
        Status {
            term: state.term(),
            acting_term: state.term(),
            role: state.role(),
            leader: state.memory.leader.or(state.disk.leader).filter(|node| node.slot() < self.servers),
            last,
            commit: state.commit(),
            applied: state.memory.applied,
            snapshot: 0,
            log_hash,
            state_hash: self.last.hash,
        }
    }

    fn content_at(&self, index: Index) -> Option<&Content> {
        self.state().entry(index).map(|entry| &entry.content)
    }

    fn prefix_hash(&self, index: Index) -> Option<u64> {
        self.state().entry(index).map(|entry| entry.hash)
    }

    fn value_of(&self, key: &str) -> Option<&str> {
        self.state().memory.store.iter().find(|(known, _)| known == key).map(|(_, value)| value.as_str())
    }

    fn facts(&self, _: &Disk) -> Vec<FactView> {
        self.facts_from(display::fields)
    }

    fn view(&self, _: &Disk) -> NodeView {
        let state = self.state();
        let vote = state.vote().filter(|vote| *vote != self.id);
        NodeView {
            id: self.id,
            term: state.term(),
            role: ROLES[usize::from(state.role())].name,
            note: vote.map_or_default(|vote| format!("voted {vote}")),
            facts: self.facts_from(display::variables),
            commit: state.commit(),
            applied: state.memory.applied,
            tally: None,
            lease: None,
            peers: Vec::new(),
            state: state.memory.store.clone(),
        }
    }

    fn cells(&self, _: &Disk, from: Index, to: Index) -> Vec<Cell> {
        let state = self.state();
        let cell = |index: Index| {
            state.entry(index).filter(|entry| !entry.is_missing).map(|entry| Cell {
                index,
                snapshot_from: None,
                term: entry.term,
                mark: None,
                text: entry.content.to_string(),
                durable: state.disk.log.is_some(),
                committed: index <= state.commit(),
                applied: index <= state.memory.applied,
                acks: Vec::new(),
            })
        };

        (from.max(1)..=to.min(state.log().len() as Index)).filter_map(cell).collect()
    }
}
