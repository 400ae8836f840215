//! Finds the lines of different servers whose order is certain, whatever their timestamps say.

use crate::MAX_SKEW;
use crate::line::{Kind, Line, Message, Role};
use protocol::NodeId;
use std::collections::{BTreeMap, BTreeSet};

/// A stream, and an index into its lines.
pub(super) type LineIndex = (usize, usize);

/// Two lines, of which the first happened before the second.
pub(super) type Constraint = (LineIndex, LineIndex);

/// An event on one server that must precede an event on another.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Cause {
    /// A message with these contents is sent.
    Sends(Kind, NodeId, NodeId, [Option<u64>; 4]),
    /// A server votes for another in a term.
    Votes(NodeId, NodeId, u64),
    /// A server starts an election in a term.
    Campaigns(NodeId, u64),
    /// A server becomes leader in a term.
    Leads(NodeId, u64),
}

fn sends(message: &Message) -> Cause {
    // The term identifies a vote request, and the first line about its arrival gives nothing else.
    let is_identified = message.kind == Kind::RequestVote && message.term.is_some();
    let after = message.after.filter(|_| !is_identified).map(|after| after.index);
    let contents = [message.term, after, message.match_index, message.granted.map(u64::from)];
    Cause::Sends(message.kind, message.from, message.to, contents)
}

/// Returns the events in a line that other lines may depend on.
fn effects(line: &Line) -> [Option<Cause>; 4] {
    let server = line.server;
    let term_as = |role| line.term.filter(|_| line.role == Some(role));
    // A text log also mentions an old vote whenever it rejects another candidate.
    let vote = line.voted_for.flatten().filter(|_| !line.is_sparse || line.message.is_some());
    let vote = vote.zip(line.term).map(|(candidate, term)| Cause::Votes(server, candidate, term));
    let starts_election = term_as(Role::Candidate).map(|term| Cause::Campaigns(server, term));

    [
        line.sent().map(sends),
        vote,
        starts_election,
        term_as(Role::Leader).map(|term| Cause::Leads(server, term)),
    ]
}

/// Returns the events that must precede a line.
fn prerequisites(line: &Line) -> [Option<Cause>; 3] {
    let message = line.received().filter(|message| message.from != message.to);
    let implied = message.and_then(|&Message { kind, from, to, term, granted, .. }| match kind {
        Kind::RequestVote => Some(Cause::Campaigns(from, term?)),
        Kind::RequestVoteReply if granted == Some(true) => Some(Cause::Votes(from, to, term?)),
        Kind::AppendEntries | Kind::InstallSnapshot => Some(Cause::Leads(from, term?)),
        _ => None,
    });
    [message.map(sends), implied, line.leader.zip(line.term).map(|(leader, term)| Cause::Leads(leader, term))]
}

fn indexed(streams: &[Vec<Line>]) -> impl Iterator<Item = (LineIndex, &Line)> {
    (0..streams.len()).flat_map(|stream| (0..).map(move |index| (stream, index)).zip(&streams[stream]))
}

/// Returns the pairs of lines in different streams that must be in order.
pub(super) fn constraints(streams: &[Vec<Line>]) -> Vec<Constraint> {
    // If an event is logged more than once, only its first occurrence is certain to come first.
    let mut first: BTreeMap<Cause, LineIndex> = BTreeMap::new();
    for (at @ (stream, _), line) in indexed(streams) {
        for cause in effects(line).into_iter().flatten() {
            let known = first.entry(cause).or_insert(at);
            let (known_stream, index) = *known;
            if known_stream != stream && line.at < streams[known_stream][index].at {
                *known = at;
            }
        }
    }

    let mut found = succession(streams);
    for (at, line) in indexed(streams) {
        let causes = prerequisites(line).into_iter().filter_map(|cause| first.get(&cause?));
        found.extend(causes.map(|cause| (*cause, at)));
    }

    found.retain(|((cause_stream, _), (effect_stream, _))| cause_stream != effect_stream);
    found
}

/// Puts each victory before the reports of it that give no term. A report that seems to come moments before the
/// victory can't be about an earlier one, unless the winner's own log shows that it had just been leading.
pub(super) fn reports(streams: &[Vec<Line>], time: impl Fn(&Line) -> Option<i64>) -> Vec<Constraint> {
    let all = || indexed(streams).filter_map(|(index, line)| Some((index, line, time(line)?)));

    // These are the times at which each server took office, and without a line, those at which it left.
    let mut changes: BTreeMap<(NodeId, i64), Option<LineIndex>> = BTreeMap::new();
    let mut leaders = BTreeSet::new();
    for (index, line, at) in all() {
        if line.role == Some(Role::Leader) {
            changes.extend(leaders.insert(line.server).then_some(((line.server, at), Some(index))));
        } else if (line.role.is_some() || line.lifecycle.is_some()) && leaders.remove(&line.server) {
            changes.insert((line.server, at), None);
        }
    }

    let constraint = |(report, line, at): (LineIndex, &Line, i64)| {
        let is_news = line.is_sparse && line.term.is_none() && line.rejection.is_none();
        let leader = line.leader.filter(|leader| is_news && *leader != line.server)?;
        let around =
            (leader, at.saturating_sub_unsigned(MAX_SKEW))..(leader, at.saturating_add_unsigned(MAX_SKEW));
        let (_, victory) = changes.range(around).next()?;
        Some(((*victory)?, report))
    };
    all().filter_map(constraint).collect()
}

/// Orders the elections in text logs by their terms or epochs. A full trace is ordered by its messages.
fn succession(streams: &[Vec<Line>]) -> Vec<Constraint> {
    let mut elections: BTreeMap<u64, LineIndex> = BTreeMap::new();
    for (stream, lines) in streams.iter().enumerate() {
        // HashiCorp's library only logs the term when the server becomes a candidate.
        let mut candidacy = None;
        let mut highest = 0;
        let voters = lines.iter().rev().find_map(Line::voters);
        for (index, line) in lines.iter().enumerate().filter(|(_, line)| line.is_sparse) {
            let term = line.epoch.or(line.term);
            // The terms of a cluster that was recreated start again.
            if term.is_some_and(|term| term < highest) {
                return Vec::new();
            }

            match line.role {
                Some(Role::Candidate) => candidacy = term,
                // A cluster of one may be a stray server, which counts its own terms.
                Some(Role::Leader) if voters != Some(&[line.server]) => {
                    if let Some(term) = term.or(candidacy) {
                        elections.entry(term).or_insert((stream, index));
                        highest = term;
                    }
                }
                Some(_) => candidacy = None,
                None => {}
            }
        }
    }

    elections.values().copied().zip(elections.values().copied().skip(1)).collect()
}
