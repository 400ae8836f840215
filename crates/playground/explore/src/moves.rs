//! The moves that make up a schedule, and how they translate into simulator actions.

use protocol::{
    ClientId, Digest, Index, MemberChange, Message as _, NodeId, NodeSet, Op, Protocol, Span, TimerId,
};
use sim::{Action, Addr, Body, Disk, Filter, Flight, Kind, MessageRef, Place, Sim, Target};

/// Identifies a message in flight by its content, so that it can still be found after unrelated moves have
/// been removed from the schedule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageKey {
    /// The kind of message.
    pub kind: Kind,
    /// The sender.
    pub from: Addr,
    /// The recipient.
    pub to: Addr,
    /// A hash of the content.
    pub content: u64,
}

/// One move in a schedule. Servers are identified by number, because a symbol like `leader` could refer to a
/// different server once another move is removed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Move {
    /// A client sends a command to a server.
    Submit(ClientId, NodeId, Op),
    /// A message arrives.
    Deliver(MessageKey),
    /// A message is duplicated.
    Duplicate(MessageKey),
    /// A message is lost.
    Drop(MessageKey),
    /// A timer fires.
    Fire(NodeId, TimerId),
    /// A server crashes and loses everything that isn't on its disk.
    Crash(NodeId),
    /// A server restarts.
    Restart(NodeId),
    /// A server's pending writes reach its disk.
    Sync(NodeId),
    /// A server takes a snapshot.
    Snapshot(NodeId),
    /// An entry on a server's disk is damaged.
    Damage(NodeId, Index),
    /// A server's disk changes speed.
    Disk(NodeId, Disk),
    /// The link between two servers is cut.
    Cut(NodeId, NodeId),
    /// These servers (bit 0 is n1) are partitioned from the rest, replacing any earlier cuts.
    Split(u16),
    /// Every cut link is restored.
    Heal,
    /// From now on, matching messages are held at the recipient.
    Hold(MessageHold),
    /// The held messages are released.
    Release,
    /// A server's timers are held.
    Stall(NodeId),
    /// All held timers are released.
    Wake,
    /// Time passes.
    Wait(Span),
    /// A leader transfers leadership to another server.
    Transfer(NodeId, NodeId),
    /// A leader changes the membership.
    Change(NodeId, MemberChange),
    /// These servers (bit 0 is n1) are partitioned from the other servers and from every client.
    Isolate(u16),
    /// Time passes until a program has answered its clients, or has taken too long.
    Settle,
}

/// Selects messages to hold by kind, sender and recipient. `None` matches anything.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct MessageHold {
    pub(crate) kind: Option<Kind>,
    pub(crate) from: Option<NodeId>,
    pub(crate) to: Option<NodeId>,
}

impl Move {
    /// Returns the server that the move happens on, if there is one.
    pub fn node(&self) -> Option<NodeId> {
        match self {
            Move::Deliver(MessageKey { to: Addr::Server(node), .. })
            | Move::Submit(_, node, _)
            | Move::Fire(node, _)
            | Move::Crash(node)
            | Move::Restart(node)
            | Move::Stall(node)
            | Move::Sync(node)
            | Move::Transfer(node, _)
            | Move::Change(node, _)
            | Move::Damage(node, _)
            | Move::Disk(node, _)
            | Move::Snapshot(node) => Some(*node),
            _ => None,
        }
    }

    /// Returns the message that the move acts on, if there is one.
    pub(crate) fn message_key(&self) -> Option<&MessageKey> {
        match self {
            Move::Deliver(key) | Move::Duplicate(key) | Move::Drop(key) => Some(key),
            _ => None,
        }
    }

    /// Returns the same move with its servers and clients renumbered.
    #[must_use]
    pub(crate) fn renamed(&self, names: &Names) -> Move {
        let key =
            |key: &MessageKey| MessageKey { from: names.addr(key.from), to: names.addr(key.to), ..*key };
        match self {
            Move::Submit(client, node, op) => {
                Move::Submit(names.client(*client), names.node(*node), op.clone())
            }
            Move::Deliver(one) => Move::Deliver(key(one)),
            Move::Duplicate(one) => Move::Duplicate(key(one)),
            Move::Drop(one) => Move::Drop(key(one)),
            Move::Fire(node, timer) => Move::Fire(names.node(*node), *timer),
            Move::Crash(node) => Move::Crash(names.node(*node)),
            Move::Restart(node) => Move::Restart(names.node(*node)),
            Move::Sync(node) => Move::Sync(names.node(*node)),
            Move::Snapshot(node) => Move::Snapshot(names.node(*node)),
            Move::Damage(node, index) => Move::Damage(names.node(*node), *index),
            Move::Disk(node, takes) => Move::Disk(names.node(*node), *takes),
            Move::Cut(a, b) => Move::Cut(names.node(*a), names.node(*b)),
            Move::Transfer(from, to) => Move::Transfer(names.node(*from), names.node(*to)),
            Move::Change(at, change) => {
                Move::Change(names.node(*at), change.renamed(|node| names.node(node)))
            }
            Move::Split(servers) => Move::Split(names.set(*servers)),
            Move::Isolate(servers) => Move::Isolate(names.set(*servers)),
            Move::Hold(MessageHold { kind, from, to }) => Move::Hold(MessageHold {
                kind: *kind,
                from: from.map(|node| names.node(node)),
                to: to.map(|node| names.node(node)),
            }),
            Move::Stall(node) => Move::Stall(names.node(*node)),
            Move::Heal | Move::Release | Move::Wake | Move::Wait(_) | Move::Settle => self.clone(),
        }
    }
}

/// Appends a move, merging consecutive waits into one.
pub(crate) fn push(moves: &mut Vec<Move>, step: Move) {
    match (moves.last_mut(), &step) {
        (Some(Move::Wait(so_far)), Move::Wait(more)) => *so_far = Span(so_far.0 + more.0),
        _ => moves.push(step),
    }
}

/// New numbers for servers and clients, indexed by their old numbers.
#[derive(Clone, Debug)]
pub(crate) struct Names {
    pub(crate) servers: Vec<NodeId>,
    pub(crate) clients: Vec<ClientId>,
}

impl Names {
    fn node(&self, node: NodeId) -> NodeId {
        self.servers.get(node.slot()).copied().unwrap_or(node)
    }

    fn set(&self, servers: u16) -> u16 {
        let members = members(servers, self.servers.len());
        members.fold(0, |set, node| set | 1 << self.node(node).slot())
    }

    /// Renumbers a set of servers.
    pub(crate) fn nodes(&self, nodes: NodeSet) -> NodeSet {
        NodeSet::of(nodes.iter().map(|node| self.node(node)))
    }

    fn client(&self, client: ClientId) -> ClientId {
        self.clients.get(client.slot()).copied().unwrap_or(client)
    }

    fn addr(&self, addr: Addr) -> Addr {
        match addr {
            Addr::Server(node) => Addr::Server(self.node(node)),
            Addr::Client(client) => Addr::Client(self.client(client)),
        }
    }
}

/// Iterates over the servers in a bit set, for a cluster of the given size.
pub(crate) fn members(set: u16, servers: usize) -> impl Iterator<Item = NodeId> {
    (1u8..).map(NodeId).take(servers).filter(move |node| set >> node.slot() & 1 == 1)
}

/// Returns the key that identifies a message in flight.
pub(crate) fn key<P: Protocol>(flight: &Flight<P::Message>) -> MessageKey {
    let mut digest = Digest::default();
    match &flight.body {
        Body::Protocol(message) => message.digest(&mut digest),
        Body::Request(command) => digest.word(command.hash()),
        Body::Register(client) => digest.word(client.0.into()),
        // A server can answer the same request twice with different responses.
        Body::Reply { seq, answer, .. } => {
            digest.word(u64::from(*seq));
            format!("{answer:?}").bytes().for_each(|byte| digest.word(u64::from(byte)));
        }
    }

    let content = match &flight.body {
        Body::Protocol(message) if P::IS_PROGRAM => {
            let gist = u64::from(message.term().number) << 1 | u64::from(message.refuses());
            gist << GIST | digest.finish() >> (u64::BITS - GIST)
        }
        _ => digest.finish(),
    };
    MessageKey { kind: flight.body.kind(), from: flight.from, to: flight.to, content }
}

/// For a program's message, the bits of the content from this one up hold its term and whether it is a refusal.
/// They identify a message whose other fields have changed because a command was removed from the run.
const GIST: u32 = 48;

/// Finds the message in flight that matches a key. If none has the same content, falls back to the latest
/// message of that kind on that link.
pub(crate) fn find<P: Protocol>(sim: &Sim<P>, wanted: &MessageKey) -> Option<u32> {
    let alike = |flight: &&Flight<P::Message>| {
        (flight.from, flight.to, flight.body.kind()) == (wanted.from, wanted.to, wanted.kind)
            && flight.doomed.is_none()
    };

    let best = sim.each_flight().filter(alike).max_by_key(|flight| {
        let content = key::<P>(flight).content;
        let same = content == wanted.content;
        let similar = P::IS_PROGRAM && content >> GIST == wanted.content >> GIST;
        // Prefer the oldest exact match, and otherwise the newest message.
        (same, similar, if same { u32::MAX - flight.id } else { flight.id })
    });
    best.map(|flight| flight.id)
}

/// Returns the action for a move whose message has already been found.
pub(crate) fn action_on(step: &Move, message: MessageRef) -> Option<Action> {
    match step {
        Move::Deliver(_) => Some(Action::Deliver(message)),
        Move::Duplicate(_) => Some(Action::Duplicate(message)),
        Move::Drop(_) => Some(Action::Drop(message)),
        _ => None,
    }
}

/// Returns the action for a move in the current state, or `None` if there isn't one.
pub(crate) fn action<P: Protocol>(sim: &Sim<P>, step: &Move) -> Option<Action> {
    if let Some(key) = step.message_key() {
        return action_on(step, sim.reference(find(sim, key)?)?);
    }

    Some(match step {
        Move::Submit(client, node, op) => {
            Action::Submit { client: *client, to: Some(Target::Node(*node)), op: op.clone() }
        }
        Move::Fire(node, timer) => Action::Fire { node: Target::Node(*node), timer: *timer },
        Move::Crash(node) => Action::Crash(Target::Node(*node)),
        Move::Restart(node) => Action::Restart(Target::Node(*node)),
        Move::Sync(node) => Action::Sync(Target::Node(*node)),
        Move::Snapshot(node) => Action::Snapshot(Target::Node(*node)),
        Move::Damage(node, index) => Action::Damage { node: Target::Node(*node), index: *index },
        Move::Disk(node, takes) => Action::Disk { node: Target::Node(*node), takes: *takes },
        Move::Cut(a, b) => Action::Cut { from: server(*a), to: server(*b), both: true },
        Move::Split(servers) => {
            let side = |set: u16| members(set, sim.machines().len()).map(server).collect();
            Action::Partition(vec![side(*servers), side(!*servers)])
        }
        Move::Isolate(servers) if P::IS_PROGRAM => {
            let side = |set: u16| members(set, sim.machines().len()).map(server);
            let clients = sim.clients().iter().map(|client| Place::Client(client.id));
            Action::Partition(vec![side(*servers).collect(), side(!*servers).chain(clients).collect()])
        }
        Move::Heal => Action::Heal,
        Move::Hold(MessageHold { kind, from, to }) => {
            Action::HoldMessages(Filter { kind: *kind, from: from.map(server), to: to.map(server) })
        }
        Move::Release => Action::ReleaseMessages(Filter::default()),
        Move::Stall(node) => Action::HoldTimers(Some(Target::Node(*node))),
        Move::Wake => Action::ReleaseTimers(None),
        Move::Transfer(from, to) => Action::Transfer { from: Target::Node(*from), to: Target::Node(*to) },
        Move::Change(at, change) => Action::Change { change: (*change).into(), at: Target::Node(*at) },
        _ => return None,
    })
}

fn server(node: NodeId) -> Place {
    Place::Server(Target::Node(node))
}
