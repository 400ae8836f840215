//! Replaces the provisional servers in the parsed lines with the real ones, once all files have been read.

use crate::line::{Line, Role, Symptom};
use crate::names::Names;
use crate::parse::Logs;
use crate::{MAX_SKEW, SECOND};
use protocol::NodeId;
use std::collections::{BTreeMap, BTreeSet};

/// Attributes every line to a real server. Removes and returns the lines that could belong to several.
pub(crate) fn resolve(files: &mut [Vec<Line>], names: &mut Names, logs: &Logs) -> Vec<Line> {
    link_nats_ids(files, names);
    follow_replacements(files, names);
    identify_leaders(files, names);
    names.name_writers(&logs.files, &logs.sources);
    let resolved = names.resolved();
    names.resolve_configured_names(&resolved);

    let resolver = Resolver::new(files, names, &resolved);
    let mut unattributed = Vec::new();
    for lines in files.iter_mut() {
        unattributed.extend(lines.extract_if(.., |line| resolved[line.server.slot()].is_none()));
        lines.retain_mut(|line| resolver.apply(line));
    }
    drop_other_containers(files, names);
    unattributed.extend(take_unclear_logs(files, names, logs));
    unattributed
}

/// Returns true if a line neither names its server nor takes part in Raft.
fn is_unclear(line: &Line, names: &Names) -> bool {
    line.term.is_none() && line.role.is_none() && names.is_anonymous(line.server)
}

/// Removes the stretches of a joined file that only have such lines. Each would become a server of its own, although it
/// may belong to any of the others.
fn take_unclear_logs(files: &mut [Vec<Line>], names: &Names, logs: &Logs) -> Vec<Line> {
    let joined = files.iter_mut().enumerate().filter(|(log, _)| logs.joined.contains(log));
    let unclear = joined.filter(|(_, lines)| lines.iter().all(|line| is_unclear(line, names)));
    unclear.flat_map(|(_, lines)| std::mem::take(lines)).collect()
}

/// Drops the containers that only have such lines, if every voter has been found in another. They run other programs.
fn drop_other_containers(files: &mut [Vec<Line>], names: &Names) {
    let all = || files.iter().flatten();
    let servers: BTreeSet<NodeId> =
        all().filter(|line| !is_unclear(line, names)).map(|line| line.server).collect();
    let voters = all().filter_map(|line| Some((line.at, line.voters()?))).max_by_key(|(at, _)| *at);

    if voters.is_some_and(|(_, voters)| voters.iter().all(|voter| servers.contains(voter))) {
        for lines in files {
            lines.retain(|line| line.source == 0 || servers.contains(&line.server));
        }
    }
}

/// Gives a replaced member's anonymous lines to its new ID. Those from before then are about a server that no
/// longer exists, and are dropped.
fn follow_replacements(files: &mut [Vec<Line>], names: &mut Names) {
    for (placeholder, replacement) in names.replacements() {
        names.copy_name(placeholder, replacement);
        for lines in files.iter_mut() {
            let mut has_joined = false;
            lines.retain(|line| {
                has_joined |= line.server == replacement;
                has_joined || line.server != placeholder
            });
            for server in lines.iter_mut().flat_map(Line::servers).filter(|server| **server == placeholder) {
                *server = replacement;
            }
        }
    }
}

/// In debug mode, NATS logs each new leader twice in a row: by its Raft ID, and then by its name.
fn link_nats_ids(files: &[Vec<Line>], names: &mut Names) {
    for [first, second] in files.iter().flat_map(|lines| lines.array_windows()) {
        if let Some((id, name)) = first.leader.zip(second.leader)
            && first.server == second.server
            && first.at.zip(second.at).is_some_and(|(at, later)| at.abs_diff(later) < SECOND)
            && first.text.contains("RAFT [")
            && second.text.contains("new metadata leader")
        {
            let [id, name] = [id, name].map(|server| names.id(server).to_owned());
            names.add_alias(&id, &name);
        }
    }
}

/// Identifies anonymous writers that become leader by what the other servers call their leader.
fn identify_leaders(files: &[Vec<Line>], names: &mut Names) {
    let all = || files.iter().flatten();
    let reliable = || all().filter(|line| !line.is_ambiguous);
    let by_term: BTreeMap<u64, NodeId> = reliable().filter_map(|line| line.term.zip(line.leader)).collect();

    // Without a term, match by time: another server names a leader that has no lines under that name.
    let authors: BTreeSet<NodeId> = all().map(|line| line.server).collect();
    let named_leader =
        |line: &Line| line.leader.or(line.transfer_target()).filter(|leader| !authors.contains(leader));
    let by_time: BTreeMap<i64, &Line> =
        all().filter_map(|line| named_leader(line).and(line.at).zip(Some(line))).collect();
    let peer = |line: &Line| match line.symptom {
        Some(Symptom::LostLeader(peer) | Symptom::Unreachable(peer, _)) => Some(peer),
        _ => named_leader(line),
    };
    let peers: BTreeSet<(NodeId, NodeId)> =
        all().filter_map(|line| Some((line.server, peer(line)?))).collect();

    for line in reliable().filter(|line| line.role == Some(Role::Leader)) {
        let reports = |before: u64, after: u64| {
            let window = line
                .at
                .map_or(0..0, |at| at.saturating_sub_unsigned(before)..at.saturating_add_unsigned(after));
            by_time.range(window).map(|(_, report)| *report)
        };
        let at_once = || reports(SECOND / 10, SECOND).find_map(named_leader);
        // A report by a skewed clock only counts if it can't be about the leader before or after this one.
        let with_skew = || {
            let mut named = reports(MAX_SKEW, MAX_SKEW)
                .filter(|report| report.rejection.is_none())
                .filter_map(named_leader);
            named
                .next()
                .filter(|first| !peers.contains(&(line.server, *first)) && named.all(|other| other == *first))
        };

        if let Some(leader) =
            line.term.and_then(|term| by_term.get(&term).copied()).or_else(at_once).or_else(with_skew)
        {
            names.infer_writer(line.server, leader);
        }
    }

    // A writer that acts as leader throughout names itself when it rejects a vote on behalf of the leader.
    let authors_of = |matches: fn(&Line) -> bool| {
        reliable().filter(|line| matches(line)).map(|line| line.server).collect::<BTreeSet<_>>()
    };
    let always_leading = &authors_of(|line| line.is_leader_only) - &authors_of(|line| line.role.is_some());
    for line in reliable().filter(|line| line.rejection.is_some() && always_leading.contains(&line.server)) {
        if let Some(leader) = line.leader {
            names.infer_writer(line.server, leader);
        }
    }
}

/// Resolves the servers in each line.
///
/// Some programs refer to a server by name in some lines and by address in others, without ever linking the
/// two. Counting both would invent a server, so one of the references has to be set aside.
struct Resolver<'a> {
    names: &'a Names,
    resolved: &'a [Option<NodeId>],
    /// The servers that have lines of their own.
    authors: BTreeSet<NodeId>,
    /// The number of unreachable servers that are known by address, and by name.
    unreachable_addresses: usize,
    unreachable_names: usize,
    /// True if there are logs from at least three servers that identify themselves by name.
    has_named_cluster: bool,
}

impl<'a> Resolver<'a> {
    fn new(files: &[Vec<Line>], names: &'a Names, resolved: &'a [Option<NodeId>]) -> Resolver<'a> {
        let all = || files.iter().flatten();
        let is_address = |server: &NodeId| names.id(*server).contains(':');
        let authors: BTreeSet<NodeId> = all().filter_map(|line| resolved[line.server.slot()]).collect();
        let unreachable: BTreeSet<NodeId> =
            all().filter_map(|line| resolved[line.unreachable_peer()?.slot()]).collect();
        let unreachable_addresses = unreachable.iter().filter(|server| is_address(server)).count();
        let named = authors
            .iter()
            .filter(|server| !is_address(server) && names.unidentified_writer(**server).is_none());

        Resolver {
            names,
            resolved,
            has_named_cluster: named.count() > 2,
            authors,
            unreachable_addresses,
            unreachable_names: unreachable.len() - unreachable_addresses,
        }
    }

    fn is_address(&self, server: NodeId) -> bool {
        self.resolved[server.slot()].is_some_and(|server| self.names.id(server).contains(':'))
    }

    fn is_author(&self, server: NodeId) -> bool {
        self.resolved[server.slot()].is_some_and(|server| self.authors.contains(&server))
    }

    /// Returns true for a name that may belong to one of the servers that are only known by address.
    fn may_have_address(&self, server: NodeId) -> bool {
        self.unreachable_addresses > 0 && !self.is_address(server) && !self.is_author(server)
    }

    /// Returns true if an unreachable peer may already be known under another name.
    fn may_be_duplicate(&self, peer: NodeId) -> bool {
        if self.is_address(peer) {
            self.has_named_cluster && !self.is_author(peer)
        } else {
            self.unreachable_names <= self.unreachable_addresses && self.may_have_address(peer)
        }
    }

    /// Resolves a line. Returns false if it has to be dropped.
    fn apply(&self, line: &mut Line) -> bool {
        let names = self.names;
        if let Some(leader) = line.leader.take_if(|leader| self.may_have_address(*leader)) {
            line.unresolved_leader = Some(names.id(leader).to_owned());
        } else if let Some(leader) = line.unresolved_leader.as_ref().and_then(|name| names.find(name)) {
            line.leader = Some(leader);
            line.unresolved_leader = None;
        }

        if let Some(Symptom::Unreachable(peer, error)) = &line.symptom
            && self.may_be_duplicate(*peer)
        {
            let error = error.clone();
            line.symptom = Some(Symptom::UnreachableAddress(names.id(*peer).to_owned(), error));
        }

        // The writer is one of the voters it lists, and would be counted twice.
        if names.is_unidentified_voter(line.server) {
            line.listed_voters.clear();
        }

        for server in line.servers() {
            let Some(resolved) = self.resolved[server.slot()] else { return false };
            *server = resolved;
        }

        // A server doesn't fail to reach itself, so such a line was attributed to the wrong writer.
        line.unreachable_peer() != Some(line.server)
    }
}
