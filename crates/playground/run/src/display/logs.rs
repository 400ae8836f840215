//! Builds the log cells of a frame, and decides which of them are the committed entry.
//!
//! A frame holds only the tail of each log, so that its size doesn't grow with the run. The log grid
//! asks for the rest separately, as an outline of each whole log and the few cells that are scrolled into view.

use crate::display::draw::ServerFacts;
use crate::frame::{CellView, ContentKind, FrameLimits, LogSpan, MessageEntry, NodeFrame, TermView, chip};
use crate::play::cluster::{Cluster, Server};
use crate::play::script::ScriptRunner;
use crate::play::session::RunSession;
use check::{Checker, Chosen};
use protocol::{Cell, Content, Index, Members, NodeSet, Preset, SentEntry, Table, Term};
use serde::Serialize;

/// The range of log indexes that fits in a frame.
pub(crate) struct LogTail {
    pub(crate) span: LogSpan,
    /// The committed entry at each index in the range that has one.
    committed: Table<Index, Chosen>,
}

impl LogTail {
    pub(crate) fn of(session: &RunSession, facts: &[ServerFacts<'_>], limits: FrameLimits) -> LogTail {
        let held = facts.iter().map(|facts| facts.status().last);
        let chosen = session.cursor.checker.chosen();
        let last = held.chain(chosen.iter().map(|chosen| chosen.index)).max().unwrap_or_default();
        let from = last.saturating_sub(limits.cells - 1).max(1);

        // A snapshot keeps only the hash of its last entry, but that hash covers all earlier entries.
        let snapshot = facts.iter().map(|facts| facts.status().snapshot).max().unwrap_or_default();
        let same = from > 1 && agree(facts, snapshot.max(from - 1));

        let mut committed = Table::default();
        for chosen in chosen.iter().filter(|chosen| chosen.index >= from) {
            committed.insert(chosen.index, *chosen);
        }

        LogTail { span: LogSpan { from, last, same }, committed }
    }
}

/// Whether all servers hold the same entries up to `index` and know that they are committed.
fn agree(facts: &[ServerFacts<'_>], index: Index) -> bool {
    let hash = |facts: &ServerFacts<'_>| {
        facts.running().prefix_hash(index).filter(|_| facts.status().commit >= index)
    };
    let first = facts.first().and_then(hash);
    first.is_some() && facts.iter().all(|facts| hash(facts) == first)
}

/// How a server's entry relates to the entry that is committed at the same index.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Match {
    /// It is the committed entry.
    Chosen,
    /// A different entry is committed, at this index or at one that the entry depends on.
    Conflicts,
    /// Neither: nothing is committed yet, or it is an earlier Paxos proposal of the chosen value.
    Open,
}

/// Compares an entry with the committed one. A snapshot has no `content`, and `is_known` means that the
/// entry's holder believes it to be committed.
///
/// Comparing content isn't enough, because a client that times out sends the same command to the next leader,
/// which often appends it at the same index.
pub(super) fn compare(
    term: Term,
    content: Option<&Content>,
    is_known: bool,
    committed: &Chosen,
    has_slots: bool,
) -> Match {
    if content.is_some_and(|content| content.hash() != committed.content) {
        Match::Conflicts
    } else if !has_slots {
        // Index and term identify a Raft entry. They identify a ZAB transaction too, since an epoch's leader
        // assigns zxids in log order. A copy from another term will be truncated.
        if term == committed.term { Match::Chosen } else { Match::Conflicts }
    } else if is_known || term >= committed.term {
        // Once a proposal is chosen, every higher ballot proposes the same value (P2 in Paxos Made Simple).
        Match::Chosen
    } else {
        Match::Open
    }
}

/// Whether a server's uncommitted entry follows one that conflicts with the committed log. A log is truncated from
/// its first conflict onwards, so the entry can't be committed either. That doesn't hold for independent slots, and
/// isn't certain for a program or with a rule switched off.
fn follows_conflict(cluster: &dyn Cluster, checker: &Checker, server: &dyn Server, index: Index) -> bool {
    let spec = cluster.spec();
    if spec.slots || spec.is_program() || !cluster.config().off.is_empty() {
        return false;
    }

    // Two logs that differ anywhere also differ at every later index, so the last committed entry decides.
    let Some(last) = checker.chosen().iter().next_back().filter(|last| last.index < index) else {
        return false;
    };
    let own = server.cells(last.index, last.index).pop();
    own.is_some_and(|cell| cell.index == last.index && cell.term != last.term)
}

/// Whether an uncommitted entry follows a conflicting one in the log of a running server.
pub(super) fn is_doomed(cluster: &dyn Cluster, checker: &Checker, index: Index, term: Term) -> bool {
    let has_entry =
        |server: &dyn Server| server.cells(index, index).pop().is_some_and(|cell| cell.term == term);
    cluster.servers().any(|server| follows_conflict(cluster, checker, server, index) && has_entry(server))
}

/// Returns a server's cells in the frame's index range.
pub(crate) fn cells(session: &RunSession, facts: &ServerFacts<'_>, tail: &LogTail) -> Vec<CellView> {
    let server = facts.running();
    let view = |cell: Cell| {
        let content = server.content_at(cell.index).filter(|_| cell.snapshot_from.is_none());
        cell_view(session, server, tail, cell, content)
    };
    server.cells(tail.span.from, tail.span.last).into_iter().map(view).collect()
}

/// Returns the proposal that a server has accepted, in a protocol that decides a single value.
pub(crate) fn accepted(session: &RunSession, facts: &ServerFacts<'_>, tail: &LogTail) -> Option<CellView> {
    let server = facts.running();
    let (cell, content) = server.accepted()?;

    // Knowing the decision says nothing for an accepted proposal with another value.
    let committed = cell.committed && server.content_at(cell.index) == Some(content);
    Some(cell_view(session, server, tail, Cell { committed, ..cell }, Some(content)))
}

fn cell_view(
    session: &RunSession,
    server: &dyn Server,
    tail: &LogTail,
    cell: Cell,
    content: Option<&Content>,
) -> CellView {
    let found = match tail.committed.get(&cell.index) {
        // A program's servers may commit without a leader, as they do in PBFT.
        None if cell.committed && session.spec().is_program() => Match::Chosen,
        Some(committed) => compare(cell.term, content, cell.committed, committed, session.spec().slots),
        None if follows_conflict(session.cluster(), &session.cursor.checker, server, cell.index) => {
            Match::Conflicts
        }
        None => Match::Open,
    };
    let members = server.members().filter(|_| !cell.acks.is_empty());
    let is_placeholder = content.is_some() && is_placeholder(&session.scenario.config.presets, &cell);

    CellView {
        index: cell.index,
        snapshot_from: cell.snapshot_from,
        term: TermView(Some(cell.term)),
        mark: cell.mark.unwrap_or_else(|| cell.term.to_string()),
        hue: session.trace.colour(cell.term),
        kind: match cell.snapshot_from {
            Some(_) => ContentKind::Snapshot,
            None => content.map_or_default(ContentKind::of),
        },
        chip: content.and_then(chip).unwrap_or_else(|| cell.text.clone()),
        text: cell.text,
        plain: content.is_none_or(|content| content.command().is_none()),
        is_placeholder,
        brief: content.and_then(Content::members).map(Members::brief),
        durable: cell.durable,
        committed: cell.committed,
        applied: cell.applied,
        chosen: found == Match::Chosen,
        conflicts: found == Match::Conflicts,
        damaged: server.damaged().contains(&cell.index),
        count: members.map(|members| members.count(NodeSet::of(cell.acks.iter().copied()))),
        acks: cell.acks,
    }
}

/// Whether a preset gives an entry without a command. Servers store it as a no-op, but no leader appended it as one.
fn is_placeholder(presets: &[Preset], cell: &Cell) -> bool {
    let mut entries = presets.iter().flat_map(|preset| (1..).zip(&preset.log));
    entries.any(|(index, (term, op))| index == cell.index && Term::new(*term) == cell.term && op.is_none())
}

/// Describes an entry inside a message, in the same state as a copy in a server's log would have.
pub(crate) fn message_entry(runner: &ScriptRunner, nodes: &[NodeFrame], entry: &SentEntry) -> MessageEntry {
    let SentEntry { term, content, mark, .. } = entry;
    let mut cells = nodes.iter().flat_map(|node| &node.cells);
    let index =
        entry.index.or_else(|| cells.find(|cell| Some(&cell.mark) == mark.as_ref()).map(|cell| cell.index));

    // The entries in flight are nearly always the latest ones.
    let mut chosen = runner.checker.chosen().iter().rev();
    let found = if let Some(index) = index {
        match chosen.find(|chosen| chosen.index == index) {
            Some(committed) => compare(*term, Some(content), false, committed, runner.spec().slots),
            None if is_doomed(&*runner.cluster, &runner.checker, index, *term) => Match::Conflicts,
            None => Match::Open,
        }
    } else {
        // A client's command has no term yet, and may have been committed in any.
        let is_it =
            |chosen: &Chosen| chosen.content == content.hash() && (mark.is_none() || chosen.term == *term);
        if chosen.any(is_it) { Match::Chosen } else { Match::Open }
    };

    MessageEntry {
        index,
        term: TermView(Some(*term)),
        kind: ContentKind::of(content),
        key: content.command().map(|command| command.op().key().to_string()),
        chip: chip(content).unwrap_or_else(|| content.to_string()),
        chosen: found == Match::Chosen,
        conflicts: found == Match::Conflicts,
    }
}

/// One server's log: an outline of all of it, and the entries in a range of indexes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ServerLog {
    /// The server's name.
    pub name: String,
    /// The whole log, in index order. Empty slots aren't part of any segment.
    pub segments: Vec<LogSegment>,
    /// The entries in the requested range, and the snapshot if it covers any of that range.
    pub cells: Vec<CellView>,
}

/// A snapshot, or consecutive log entries that have the same term and are all in the same state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct LogSegment {
    /// The first index.
    pub from: Index,
    /// The last index.
    pub to: Index,
    /// The term of the entries, or of a snapshot's last entry.
    pub term: String,
    /// True for a snapshot.
    pub snapshot: bool,
    /// True if this server knows that the entries are committed.
    pub committed: bool,
    /// True if these are the committed entries, whether or not this server knows that.
    pub chosen: bool,
    /// True if the entries can't be committed, because they conflict with those that are.
    pub conflicts: bool,
}

/// The most indexes for which [`server_logs`] returns cells.
const MAX_CELLS: Index = 1_000;

/// Returns the outline of every server's log, with the cells for `count` indexes starting at `from`.
pub(crate) fn server_logs(session: &RunSession, from: Index, count: Index) -> Vec<ServerLog> {
    let cluster = session.cluster();
    let facts: Vec<ServerFacts<'_>> =
        cluster.servers().map(|server| ServerFacts::new(cluster, server)).collect();
    let whole = LogTail::of(session, &facts, FrameLimits::REPORT);
    let end = from.saturating_add(count.min(MAX_CELLS));

    let log = |facts: &ServerFacts<'_>| {
        let mut cells = cells(session, facts, &whole);
        let segments = segments(&cells);
        cells.retain(|cell| cell.index >= from && cell.snapshot_from.unwrap_or(cell.index).max(from) < end);
        ServerLog { name: facts.server.id().to_string(), segments, cells }
    };
    facts.iter().map(log).collect()
}

/// Merges neighbouring cells that have the same term and state.
fn segments(cells: &[CellView]) -> Vec<LogSegment> {
    let state =
        |cell: &CellView| (cell.term, cell.snapshot_from, cell.committed, cell.chosen, cell.conflicts);
    let segment = |cells: &[CellView]| {
        let first = cells.first()?;
        let last = cells.last()?;
        Some(LogSegment {
            from: first.snapshot_from.unwrap_or(first.index),
            to: last.index,
            term: first.term.to_string(),
            snapshot: first.snapshot_from.is_some(),
            committed: first.committed,
            chosen: first.chosen,
            conflicts: first.conflicts,
        })
    };

    cells.chunk_by(|a, b| a.index + 1 == b.index && state(a) == state(b)).filter_map(segment).collect()
}
