//! Selects one Raft group. A file may cover several groups, and a set of files several clusters, but terms,
//! votes and leaders only have meaning within one. By default, every group is checked for safety. The
//! answer is about the busiest one with a violation, or else about the busiest of all.
//!
//! Most programs name the group in each line. Where they don't, lines belong to different groups if two
//! containers claim the same server ID, or if no line connects their servers.

use crate::line::{Line, Members};
use crate::merged::Merged;
use crate::names::{MAX_SERVERS, Names, too_many};
use crate::parse::{GroupLines, Logs, SkippedLine};
use crate::program::Program;
use protocol::NodeId;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// The Raft group that was analysed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Group {
    /// Its name in the logs, or else the name of its containers or of one of its servers.
    pub name: String,
    /// The other groups in the same logs, busiest first.
    pub others: Vec<String>,
    /// True if the user chose this group, so the others weren't checked.
    pub is_requested: bool,
}

/// The lines of the selected group.
#[derive(Debug, Default)]
pub(crate) struct Selection {
    pub(crate) files: Vec<Vec<Line>>,
    pub(crate) names: Names,
    pub(crate) members: Option<Members>,
    pub(crate) group: Option<Group>,
    /// The lines that were dropped because they mention too many servers.
    pub(crate) skipped: Vec<SkippedLine>,
    /// The lines that were dropped because any of several servers may have written them.
    pub(crate) unattributed: Vec<Line>,
}

/// Selects the requested group, or else the one that matters most.
///
/// # Errors
/// If the requested group doesn't exist.
pub(crate) fn select(logs: &mut Logs) -> Result<Selection, String> {
    let wanted = logs.wanted.take();
    let mut groups = std::mem::take(&mut logs.groups);
    let weight =
        |group: &GroupLines| group.weight.max(usize::from(group.files.iter().any(|lines| !lines.is_empty())));

    // The lines that don't name a group are filed under an empty name. NATS doesn't name its metadata group. In other
    // programs, those lines aren't a group at all, unless they outweigh every named one.
    let has_metadata_group = logs.recogniser.program() == Some(Program::Nats);
    let name = match &wanted {
        Some(wanted) => groups.contains_key(wanted).then(|| wanted.clone()),
        None => {
            let mut names: Vec<&String> = groups.keys().collect();
            names.sort_by_key(|name| Reverse(weight(&groups[*name])));
            let others = names.iter().skip(1).copied().filter(|name| has_metadata_group || !name.is_empty());
            let has_violation = |name: &&String| {
                let GroupLines { names, files, members, .. } = &groups[*name];
                let copy = Selection {
                    files: files.clone(),
                    names: names.clone(),
                    members: members.clone(),
                    ..Selection::default()
                };
                copy.resolved(name, None, logs).is_ok_and(Selection::has_violation)
            };
            names.first().map(|busiest| most_urgent(*busiest, others, has_violation).clone())
        }
    };
    let name = name.unwrap_or_default();

    let GroupLines { names, files, members, .. } = groups.remove(&name).unwrap_or_default();
    let selection = Selection { files, names, members, ..Selection::default() };
    let mut selection = selection.resolved(&name, wanted.as_deref(), logs)?;

    if !name.is_empty() {
        if let Some(metadata) = groups.remove("").filter(|_| has_metadata_group) {
            groups.insert("the metadata group".to_owned(), metadata);
        }
        let others = busiest_first(groups.iter().map(|(name, group)| (name.clone(), weight(group))));
        selection.group = Some(Group { name, others, is_requested: wanted.is_some() });
    }
    Ok(selection)
}

/// Returns the default group, unless it has no violation and one of the others has.
fn most_urgent<T>(default: T, mut others: impl Iterator<Item = T>, has_violation: impl Fn(&T) -> bool) -> T {
    others.find(&has_violation).filter(|_| !has_violation(&default)).unwrap_or(default)
}

fn busiest_first(weights: impl Iterator<Item = (String, usize)>) -> Vec<String> {
    let mut weights: Vec<(String, usize)> = weights.filter(|(name, _)| !name.is_empty()).collect();
    weights.sort_by_key(|(_, weight)| Reverse(*weight));
    weights.into_iter().map(|(name, _)| name).collect()
}

/// Maps the name of each inferred group to its lines, as (file, index).
type Partition = BTreeMap<String, BTreeSet<(usize, usize)>>;

impl Selection {
    /// Identifies the servers in the lines that were filed under `name`, and narrows those lines down to one group.
    fn resolved(mut self, name: &str, wanted: Option<&str>, logs: &Logs) -> Result<Selection, String> {
        self.unattributed = crate::resolve::resolve(&mut self.files, &mut self.names, logs);
        if name.is_empty() {
            self.select_unnamed(wanted.filter(|wanted| !wanted.is_empty()), &logs.sources)?;
        }
        self.limit_servers();
        Ok(self)
    }

    fn has_violation(self) -> bool {
        self.files.iter().any(|lines| !lines.is_empty()) && Merged::of(self).has_violation()
    }

    /// Returns a copy of one inferred group.
    fn copy_of(&self, group: &BTreeSet<(usize, usize)>) -> Selection {
        let mut files = vec![Vec::new(); self.files.len()];
        for &(file, index) in group {
            files[file].push(self.files[file][index].clone());
        }

        let mut copy = Selection {
            files,
            names: self.names.clone(),
            members: self.members.clone(),
            ..Selection::default()
        };
        copy.limit_servers();
        copy
    }

    /// Selects one of the groups that can be inferred among lines that don't name theirs.
    fn select_unnamed(&mut self, wanted: Option<&str>, sources: &[String]) -> Result<(), String> {
        let partition = self
            .by_container(wanted.is_some(), sources)
            .unwrap_or_else(|| self.by_connection(wanted.is_some()));

        let line = |&(file, index): &(usize, usize)| &self.files[file][index];
        let selected = if let Some(wanted) = wanted {
            let has_server =
                |lines: &BTreeSet<_>| lines.iter().any(|at| self.names.id(line(at).server) == wanted);
            let found = partition.iter().find(|(name, lines)| *name == wanted || has_server(lines));
            Some(found.ok_or_else(|| format!("these logs have no Raft group called {wanted}"))?)
        } else {
            // A cluster that was restored from a backup has new IDs. Prefer it to the one it replaced.
            let newest_start =
                partition.values().filter_map(|lines| lines.iter().filter_map(|at| line(at).at).min()).max();
            let is_current = |lines: &BTreeSet<_>| lines.iter().any(|at| line(at).at >= newest_start);
            // A server in the wrong cluster campaigns endlessly, so it may well have the most lines.
            let has_mismatch = self.files.iter().flatten().any(|line| line.mismatched_peer().is_some());
            let credibility = |lines: &BTreeSet<_>| {
                has_mismatch
                    .then(|| (self.authors(lines).len(), lines.iter().any(|at| line(at).shows_leader())))
            };
            let default = partition.iter().max_by_key(|(name, lines)| {
                (is_current(lines), credibility(lines), lines.len(), Reverse(*name))
            });
            default.map(|default @ (default_name, _)| {
                let others = partition.iter().filter(|(name, _)| *name != default_name);
                most_urgent(default, others, |(_, lines)| self.copy_of(lines).has_violation())
            })
        };

        let Some((name, selected)) = selected.filter(|_| partition.len() > 1) else { return Ok(()) };
        let others = partition
            .iter()
            .filter(|(other, _)| *other != name)
            .map(|(other, lines)| (other.clone(), lines.len()));
        let foreigner = self.foreign_member(&partition, selected);
        if foreigner.is_none() {
            self.group = Some(Group {
                name: name.clone(),
                others: busiest_first(others),
                is_requested: wanted.is_some(),
            });
        }

        for (file, lines) in self.files.iter_mut().enumerate() {
            let mut indexes = 0..;
            lines.retain(|_| indexes.next().is_some_and(|index| selected.contains(&(file, index))));
        }

        if let Some((member, line)) = foreigner {
            // Only one of its lines is kept, to show that its log was read. The rest is about another cluster.
            self.names.copy_name(line.server, member);
            let Line { location, text, at, source, matched_file, .. } = line;
            let line =
                Line { text, at, source, matched_file, is_sparse: true, ..Line::new(location, member) };
            let lines = &mut self.files[location.file];
            lines.insert(lines.partition_point(|other| other.location < location), line);
        }

        Ok(())
    }

    fn lines<'a>(&'a self, group: &'a BTreeSet<(usize, usize)>) -> impl Iterator<Item = &'a Line> {
        group.iter().map(|&(file, index)| &self.files[file][index])
    }

    fn authors(&self, group: &BTreeSet<(usize, usize)>) -> BTreeSet<NodeId> {
        self.lines(group).map(|line| line.server).collect()
    }

    /// Recognises the only other group as a misconfigured member of the selected one. An etcd server with the
    /// wrong token derives different IDs for itself and its peers. Returns the ID that its peers expect, and
    /// the last line in which it reports the mismatch.
    fn foreign_member(
        &self,
        partition: &Partition,
        selected: &BTreeSet<(usize, usize)>,
    ) -> Option<(NodeId, Line)> {
        let other = partition.values().find(|lines| *lines != selected).filter(|_| partition.len() == 2)?;
        let complaint = self.lines(other).filter(|line| line.mismatched_peer().is_some()).last()?;
        let mismatched: BTreeSet<NodeId> = self.lines(selected).filter_map(Line::mismatched_peer).collect();
        let without_log = &mismatched - &self.authors(selected);

        let member =
            without_log.first().filter(|_| without_log.len() == 1 && self.authors(other).len() == 1)?;
        Some((*member, complaint.clone()))
    }

    fn partition<'a>(&self, group_of: impl Fn(&Line) -> &'a str) -> Partition {
        let mut partition: BTreeMap<&str, BTreeSet<(usize, usize)>> = BTreeMap::new();
        for (file, lines) in self.files.iter().enumerate() {
            for (index, line) in lines.iter().enumerate() {
                partition.entry(group_of(line)).or_default().insert((file, index));
            }
        }
        partition.into_iter().map(|(name, lines)| (name.to_owned(), lines)).collect()
    }

    /// Splits the lines by container, if two containers claim the same server ID.
    fn by_container(&self, is_requested: bool, sources: &[String]) -> Option<Partition> {
        let source =
            |line: &Line| line.source.checked_sub(1).map_or_default(|source| sources[source].as_str());
        let mut sources_by_server: BTreeMap<NodeId, BTreeSet<&str>> = BTreeMap::new();
        for line in self.files.iter().flatten().filter(|line| line.source > 0) {
            sources_by_server.entry(line.server).or_default().insert(source(line));
        }

        // One server may have a log file for each day.
        let without_date = |name: &&str| {
            name.replace(|c: char| !is_requested && c.is_numeric() && name.contains(".log"), "")
        };
        let is_shared =
            |sources: &BTreeSet<&str>| sources.iter().map(without_date).collect::<BTreeSet<_>>().len() > 1;
        if !sources_by_server.values().any(is_shared) {
            return None;
        }

        let are_services_enough = sources_by_server.values().all(|sources| {
            sources.iter().map(|source| service(source)).collect::<BTreeSet<_>>().len() == sources.len()
        });
        Some(self.partition(|line| if are_services_enough { service(source(line)) } else { source(line) }))
    }

    /// Splits the lines into the clusters whose servers mention each other.
    fn by_connection(&self, is_requested: bool) -> Partition {
        // Complete traces come from one cluster. An unidentified writer may be a member of any cluster, so
        // it's only set apart if a group was requested.
        let joins_all = |line: &Line| {
            !line.is_sparse || (!is_requested && self.names.unidentified_writer(line.server).is_some())
        };
        if self.members.is_some() || self.files.iter().flatten().any(joins_all) {
            return Partition::new();
        }

        let clusters = connected_clusters(self.files.iter().flatten());
        self.partition(|line| self.names.id(clusters[&line.server]))
    }

    /// Drops the servers that no line mentions any more, and the lines that would exceed [`MAX_SERVERS`].
    fn limit_servers(&mut self) {
        let mut servers: BTreeSet<NodeId> = self.members.iter().flatten().flatten().copied().collect();
        for lines in &mut self.files {
            lines.retain_mut(|line| {
                let new: BTreeSet<NodeId> =
                    line.servers().map(|server| *server).filter(|server| !servers.contains(server)).collect();
                if servers.len() + new.len() > MAX_SERVERS {
                    let text = too_many(new.first().map_or_default(|server| self.names.id(*server)));
                    self.skipped.push(SkippedLine { location: line.location, column: 1, text });
                    return false;
                }
                servers.extend(new);
                true
            });
        }

        let numbers = self.names.retain(&servers);
        let mentioned = self.files.iter_mut().flatten().flat_map(Line::servers);
        for server in mentioned.chain(self.members.iter_mut().flatten().flatten()) {
            *server = numbers[server];
        }
    }
}

/// Returns the service that a container belongs to: `alpha` for `alpha-1` or `alpha_2`.
fn service(container: &str) -> &str {
    container.trim_end_matches(|c: char| c.is_ascii_digit()).trim_end_matches(['-', '_', '.'])
}

/// Maps each server to the first server of its cluster. A server with no connections is assigned to the
/// largest cluster, unless it lists itself as the only member.
fn connected_clusters<'a>(lines: impl Iterator<Item = &'a Line>) -> BTreeMap<NodeId, NodeId> {
    let mut roots: BTreeMap<NodeId, NodeId> = BTreeMap::new();
    let mut standalone = BTreeSet::new();
    for line in lines {
        if line.members.iter().flatten().chain([&line.listed_voters]).any(|voters| *voters == [line.server]) {
            standalone.insert(line.server);
        }
        let joined: BTreeSet<NodeId> =
            line.clone().servers().map(|server| *roots.entry(*server).or_insert(*server)).collect();
        if let Some(&first) = joined.first().filter(|_| joined.len() > 1) {
            for root in roots.values_mut().filter(|root| joined.contains(root)) {
                *root = first;
            }
        }
    }

    let size = |root: NodeId| roots.values().filter(|other| **other == root).count();
    let largest = roots.values().copied().max_by_key(|root| (size(*root), Reverse(*root)));
    let cluster = |(&server, &root): (&NodeId, &NodeId)| {
        let is_unconnected = size(root) == 1 && !standalone.contains(&server);
        (server, largest.filter(|_| is_unconnected).unwrap_or(root))
    };
    roots.iter().map(cluster).collect()
}
