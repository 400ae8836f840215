//! Makes a shrunk schedule easier to read: the first leader becomes n1, clients and values are named in order
//! of appearance, and each server's moves are grouped together.

use crate::moves::{Move, Names};
use crate::replay::FailingSchedule;
use crate::setting::{Clock, Setting};
use protocol::{ClientId, NodeId, Op, Span};

/// The next candidate to try.
pub(crate) enum Candidate {
    /// Try these settings and moves.
    This(Box<Setting>, Vec<Move>),
    /// There is no candidate at this position, but there may be later ones.
    Nothing,
    /// Every candidate has been tried.
    NoMore,
}

/// The number of other seeds to try. With a running clock, renaming a server changes its latencies, so the
/// original seed may no longer work.
const SEEDS: usize = 6;

/// Returns the candidate at a position in this sequence: first renamed values and clients, and renamed
/// servers, each with several seeds; then, for each move, a version that shifts it up next to its server's
/// previous move.
pub(crate) fn candidate(best: &FailingSchedule, position: usize) -> Candidate {
    let renamed = |servers: Vec<NodeId>, store: bool, seed: usize| {
        let names = Names { servers, clients: clients(&best.moves, best.setting.config.clients) };
        let mut setting = best.setting.clone();
        let used = best.moves.iter().filter_map(client_of).map(|client| names.clients[client.slot()].0).max();
        setting.config.clients = used.unwrap_or(setting.config.clients.min(1));
        setting.config.members = names.nodes(setting.config.members);

        let moves: Vec<Move> = best.moves.iter().map(|step| step.renamed(&names)).collect();
        let moves = name_values(moves, store);

        if seed > 0 {
            if setting.clock != Clock::Running || moves == best.moves {
                return Candidate::Nothing;
            }
            setting.config.seed = seed as u64;
        }
        Candidate::This(Box::new(setting), moves)
    };

    let servers = usize::from(best.setting.config.servers);
    // Servers can't be renumbered if the settings refer to them by name.
    let names_servers = !best.setting.config.presets.is_empty() || best.setting.config.liar.is_some();
    match (position / 2, position % 2) {
        (seed @ 0..=SEEDS, 0) => renamed((1..=best.setting.config.servers).map(NodeId).collect(), true, seed),
        (0..=SEEDS, _) if names_servers => Candidate::Nothing,
        (seed @ 0..=SEEDS, _) => renamed(by_appearance(best, servers), false, seed),
        _ => shift_up(best, position - 2 * (SEEDS + 1)),
    }
}

/// Rounds a duration up to a number that is easy to read.
pub(crate) fn round(span: Span) -> Span {
    const UNITS: [u64; 3] = [10, 50, 100];
    let unit = Span::ms(UNITS[usize::from(span > Span::ms(100)) + usize::from(span > Span::ms(500))]).0;
    Span(span.0.div_ceil(unit).max(1) * unit)
}

/// Renumbers the servers in order of appearance, starting with the first leader.
fn by_appearance(best: &FailingSchedule, servers: usize) -> Vec<NodeId> {
    let mut order: Vec<NodeId> = best.first_leader.into_iter().collect();
    for node in best.moves.iter().filter_map(Move::node).chain((1..=12).map(NodeId)) {
        if !order.contains(&node) && node.slot() < servers {
            order.push(node);
        }
    }

    let position = |slot: usize| order.iter().position(|node| node.slot() == slot).unwrap_or(slot);
    Vec::from_fn(servers, |slot| NodeId(u8::try_from(position(slot) + 1).unwrap_or(u8::MAX)))
}

fn client_of(step: &Move) -> Option<ClientId> {
    if let Move::Submit(client, ..) = step { Some(*client) } else { None }
}

fn clients(moves: &[Move], clients: u8) -> Vec<ClientId> {
    let mut order: Vec<ClientId> = Vec::new();
    for client in moves.iter().filter_map(client_of).chain((1..=clients).map(ClientId)) {
        if !order.contains(&client) {
            order.push(client);
        }
    }

    let position = |client: ClientId| order.iter().position(|other| *other == client).unwrap_or_default();
    (1..=clients).map(|n| ClientId(u8::try_from(position(ClientId(n)) + 1).unwrap_or(u8::MAX))).collect()
}

/// Renames writes to `set x=a`, `set x=b` and so on. If `store` is true, other operations are replaced by
/// writes too.
fn name_values(mut moves: Vec<Move>, store: bool) -> Vec<Move> {
    let ops =
        moves.iter_mut().filter_map(|step| if let Move::Submit(_, _, op) = step { Some(op) } else { None });
    for (op, key) in ops.filter(|op| store || matches!(op, Op::Set { .. })).zip('a'..='z') {
        *op = Op::Set { key: "x".into(), value: key.to_string().into() };
    }
    moves
}

/// Shifts one move up so that it directly follows the same server's previous move.
fn shift_up(best: &FailingSchedule, position: usize) -> Candidate {
    let Some(step) = best.moves.get(position) else { return Candidate::NoMore };
    let node = step.node();
    let last = best.moves[..position].iter().rposition(|other| node.is_some() && other.node() == node);
    let Some(to) = last.map(|last| last + 1).filter(|to| *to < position) else { return Candidate::Nothing };

    let mut moves = best.moves.clone();
    let step = moves.remove(position);
    moves.insert(to, step);
    Candidate::This(Box::new(best.setting.clone()), moves)
}
