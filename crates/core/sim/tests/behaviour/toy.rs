//! A toy protocol for testing the simulator.
//!
//! When a server's tick timer fires, it pings all the others. A server that receives a ping increments a
//! counter on disk and replies. n1 is always the leader, and every server logs its inputs in a diary.

use protocol::{
    Answer, Cell, Channel, Content, Digest, Durable, Effects, FactView, Family, Index, Input, KindInfo,
    Message, NodeId, NodeView, OptionInfo, OptionKind, Protocol, ProtocolSpec, Reply, Requirement, RoleInfo,
    RoleKind, Setup, Span, Status, Term, Time, TimerId, TimerInfo,
};

/// A repeating timer that pings all other servers.
pub(crate) const TICK: TimerId = TimerId(0);
/// Started by a ping and stopped by a pong, if the `alarm` option is on.
pub(crate) const ALARM: TimerId = TimerId(1);

/// Indices into the options.
pub(crate) const MIN_TICK: usize = 0;
pub(crate) const MAX_TICK: usize = 1;
/// How servers respond to clients: 0 n1 serves and the others redirect, 1 there is no leader, 2 no response,
/// 3 `Unknown`, 4 `Failed`.
pub(crate) const MANNER: usize = 2;
/// If set, pongs don't wait for the disk.
pub(crate) const HASTY: usize = 3;
pub(crate) const WITH_ALARM: usize = 4;

const fn span(key: &'static str, default: i64) -> OptionInfo {
    OptionInfo { key, words: "", source: "", kind: OptionKind::Span { least: 0, most: i64::MAX }, default }
}

const LOOSE: ProtocolSpec = ProtocolSpec {
    key: "toy",
    name: "Toy",
    no_sync: "nobody needs one",
    no_snapshot: "nobody keeps a log",
    no_members: "nobody joins or leaves",
    no_damage: "nothing here is read again",
    roles: &[
        RoleInfo { name: "Follower", kind: RoleKind::Idle },
        RoleInfo { name: "Leader", kind: RoleKind::Leading },
    ],
    timers: &[
        TimerInfo { key: "tick", name: "tick timer", ring: true },
        TimerInfo { key: "alarm", name: "alarm timer", ring: false },
    ],
    kinds: &[
        KindInfo { name: "Ping", family: Family::Propose, reply: false },
        KindInfo { name: "Pong", family: Family::Acknowledge, reply: true },
    ],
    options: &[
        span("tick-least", 10_000_000),
        span("tick-most", 10_000_000),
        span("manner", 0),
        span("hasty", 0),
        span("alarm", 0),
    ],
    ..ProtocolSpec::BLANK
};

static REORDERABLE: ProtocolSpec = LOOSE;
static FIFO: ProtocolSpec = ProtocolSpec { channel: Channel::Fifo, ..LOOSE };

#[derive(Clone, Debug, PartialEq, Hash)]
pub(crate) enum Word {
    Ping(u32),
    /// The reply to a ping, with the counter that the sender claims to have on disk.
    Pong(u32, u32),
}

impl Message for Word {
    fn kind(&self) -> u8 {
        matches!(self, Word::Pong(..)).into()
    }
    fn term(&self) -> Term {
        Term::default()
    }
    fn label(&self) -> String {
        match self {
            Word::Ping(n) => format!("ping {n}"),
            Word::Pong(n, _) => format!("pong {n}"),
        }
    }
    fn fields(&self) -> Vec<(&'static str, String)> {
        Vec::new()
    }
    fn is_routine(&self) -> bool {
        false
    }
    fn requirement(&self) -> Requirement {
        let number = if let Word::Pong(_, count) = self { *count } else { 0 };
        Requirement { term: Term::new(number), ..Requirement::default() }
    }
    fn digest(&self, _: &mut Digest) {}
}

/// The number of pings that a server has received.
#[derive(Clone, Debug, Default, PartialEq, Hash)]
pub(crate) struct Count(pub(crate) u32);

impl Durable for Count {
    type Delta = u32;
    fn write(&mut self, delta: u32) {
        self.0 = delta;
    }
    fn covers(&self, need: &Requirement) -> bool {
        self.0 >= need.term.number
    }
    fn digest(&self, _: &mut Digest) {}
}

#[derive(Clone, Debug, Hash)]
pub(crate) struct Toy<const IN_ORDER: bool> {
    id: NodeId,
    setup: Setup,
    ticks: u32,
    count: u32,
    pub(crate) diary: Vec<String>,
}

type Fx<'a, const IN_ORDER: bool> = Effects<'a, Toy<IN_ORDER>>;

impl<const IN_ORDER: bool> Toy<IN_ORDER> {
    fn option(&self, place: usize) -> i64 {
        self.setup.options[place]
    }

    fn set_tick(&self, fx: &mut Fx<IN_ORDER>) {
        let [least, most] = [MIN_TICK, MAX_TICK].map(|place| Span(self.option(place).unsigned_abs()));
        fx.set_timer(TICK, least, most);
    }

    fn on_tick(&mut self, fx: &mut Fx<IN_ORDER>) {
        self.ticks += 1;
        for node in self.setup.servers.iter().filter(|node| **node != self.id) {
            fx.send(*node, Word::Ping(self.ticks));
        }
        self.set_tick(fx);
    }

    fn on_ping(&mut self, from: NodeId, n: u32, fx: &mut Fx<IN_ORDER>) {
        self.count += 1;
        fx.persist(self.count);
        if self.option(HASTY) == 0 {
            fx.send_when_durable(from, Word::Pong(n, self.count));
        } else {
            fx.send(from, Word::Pong(n, self.count));
        }
        if self.option(WITH_ALARM) != 0 {
            fx.set_timer(ALARM, Span::ms(50), Span::ms(50));
        }
    }

    fn answer(&self) -> Option<Answer> {
        match (self.option(MANNER), self.id) {
            (0, NodeId(1)) => Some(Answer::Done(Reply::Stored)),
            (0, _) => Some(Answer::NotLeader { hint: Some(NodeId(1)) }),
            (1, _) => Some(Answer::NotLeader { hint: None }),
            (3, _) => Some(Answer::Unknown),
            (4, _) => Some(Answer::Failed),
            _ => None,
        }
    }
}

impl<const IN_ORDER: bool> Protocol for Toy<IN_ORDER> {
    type Message = Word;
    type Durable = Count;
    const SPEC: &'static ProtocolSpec = if IN_ORDER { &FIFO } else { &REORDERABLE };

    fn start(id: NodeId, setup: &Setup, durable: &Count, now: Time, fx: &mut Effects<Self>) -> Self {
        let diary = vec![format!("{now} boots with {}", durable.0)];
        let toy = Toy { id, setup: setup.clone(), ticks: 0, count: durable.0, diary };
        toy.set_tick(fx);
        toy
    }

    fn step(&mut self, now: Time, input: Input<Word>, fx: &mut Effects<Self>) {
        let line = match &input {
            Input::Message { from, message } => format!("{} from {from}", message.label()),
            Input::Timer(timer) => Self::SPEC.timers[usize::from(timer.0)].key.to_owned(),
            Input::Request(command) => format!("{} asked by {}", command.op(), command.client()),
            Input::Persisted(write) => format!("write {} on disk", write.0),
            Input::Transfer(node) => format!("hands over to {node}"),
            Input::ChannelOpened(node) => format!("channel to {node} opens"),
            Input::ChannelClosed(node) => format!("channel to {node} closes"),
            Input::TakeSnapshot => "a snapshot is due".to_owned(),
            Input::ChangeMembers(change) => format!("members change: {change:?}"),
            Input::Register(client) => format!("{client} registers"),
        };
        self.diary.push(format!("{now} {line}"));
        match input {
            Input::Message { from, message: Word::Ping(n) } => self.on_ping(from, n, fx),
            Input::Message { message: Word::Pong(..), .. } if self.option(WITH_ALARM) != 0 => {
                fx.cancel_timer(ALARM)
            }
            Input::Timer(TICK) => self.on_tick(fx),
            Input::Request(command) => {
                if let Some(answer) = self.answer() {
                    fx.answer(command.client(), command.seq(), answer);
                }
            }
            _ => {}
        }
    }

    fn durable(&self) -> Count {
        Count(self.count)
    }

    fn status(&self) -> Status {
        let role = u8::from(self.option(MANNER) == 0 && self.id == NodeId(1));
        Status { role, last: self.count.into(), ..Status::default() }
    }

    fn content_at(&self, _: Index) -> Option<&Content> {
        None
    }

    fn value_of(&self, _: &str) -> Option<&str> {
        None
    }

    fn facts(&self, _: &Count) -> Vec<FactView> {
        Vec::new()
    }

    fn view(&self, _: &Count) -> NodeView {
        NodeView {
            id: self.id,
            term: Term::default(),
            role: "",
            note: String::new(),
            facts: Vec::new(),
            commit: 0,
            applied: 0,
            tally: None,
            lease: None,
            peers: Vec::new(),
            state: Vec::new(),
        }
    }

    fn cells(&self, _: &Count, _: Index, _: Index) -> Vec<Cell> {
        Vec::new()
    }
}
