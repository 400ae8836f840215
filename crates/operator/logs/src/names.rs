//! Works out which IDs, addresses and names in the logs refer to the same server.
//!
//! One server may appear as a hexadecimal ID, an address and a configured name, and many lines don't say who
//! wrote them at all. While parsing, every distinct string gets a provisional [`NodeId`], and so does every
//! anonymous writer. [`Names::resolved`] then merges those that turned out to be the same server.

use crate::MIN_VOTERS;
use protocol::NodeId;
use std::collections::{BTreeMap, BTreeSet};

/// The most servers that fit in the picture.
pub const MAX_SERVERS: usize = 16;

/// The origin of a line: its file, and its source within the file if a log collector names several.
pub(crate) type Writer = (usize, usize);

/// What is known about a server's identity once all files have been read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Identity {
    /// The ID or address by which its Raft lines refer to it.
    pub(crate) id: String,
    /// Its configured name, if the logs give one.
    pub(crate) name: Option<String>,
    /// True if no line identifies it, and `id` is only the name of its file.
    pub(crate) is_file_name: bool,
}

/// What earlier lines have shown about a writer. The meaning of some phrases depends on it.
#[derive(Clone, Debug, Default)]
pub(crate) struct WriterState {
    /// Whether it's the leader, according to its last change of role.
    pub(crate) is_leader: Option<bool>,
    /// True once it has logged anything that shows a leader.
    pub(crate) has_seen_leader: bool,
    /// The members that it found on disk, if it has just started.
    pub(crate) initial_members: Option<Vec<NodeId>>,
    /// True while it's challenging a healthy leader. If it loses, it still has that leader.
    pub(crate) is_taking_over: bool,
    /// The voters it has listed, minus those it has referred to as peers. It's one of them, unless it has
    /// said that it isn't a voter, which empties the set.
    pub(crate) possible_ids: Option<BTreeSet<NodeId>>,
    /// The configured name that it had before its current one.
    earlier_name: Option<String>,
    /// True if it has restarted under the same name, and hasn't given its ID since.
    is_restarting: bool,
    /// Its new ID, if it was removed from the cluster and added again.
    replacement: Option<NodeId>,
}

/// The servers that the logs mention.
#[derive(Clone, Debug, Default)]
pub(crate) struct Names {
    ids: Vec<String>,
    /// Maps other strings for a server, such as its UUID, to its ID.
    aliases: BTreeMap<String, String>,
    /// Maps an ID or an alias to the server's configured name.
    configured: BTreeMap<String, String>,
    /// The IDs that are really file names.
    file_names: BTreeSet<String>,
    /// The writer of the line that is being parsed.
    pub(crate) writer: Writer,
    states: BTreeMap<Writer, WriterState>,
    /// The server to which each writer's anonymous lines are attributed.
    placeholders: BTreeMap<Writer, NodeId>,
    /// The servers that each writer has identified itself as. There are several if a file mixes their logs.
    identified: BTreeMap<Writer, BTreeSet<NodeId>>,
    /// The servers that each writer has referred to as peers.
    peers: BTreeMap<Writer, BTreeSet<NodeId>>,
}

impl Names {
    /// Returns a copy for another Raft group on the same servers, in which nobody has led yet.
    pub(crate) fn for_new_group(&self) -> Names {
        let mut names = self.clone();
        for state in names.states.values_mut() {
            state.is_leader = None;
            state.has_seen_leader = false;
        }
        names
    }

    /// Returns the server with this ID or alias, and adds it if it's new.
    pub(crate) fn server(&mut self, id: &str) -> Result<NodeId, String> {
        if let Some(server) = self.find(id) {
            return Ok(server);
        }
        if self.ids.len() == usize::from(u8::MAX) {
            return Err(too_many(id));
        }
        self.ids.push(self.aliases.get(id).map_or(id, String::as_str).to_owned());
        Ok(node(self.ids.len() - 1))
    }

    /// Adds a server that is only known by the file it wrote.
    pub(crate) fn anonymous(&mut self, file: &str) -> Result<NodeId, String> {
        self.file_names.insert(file.to_owned());
        self.server(file)
    }

    /// Looks up a server by its ID or an alias.
    pub(crate) fn find(&self, id: &str) -> Option<NodeId> {
        self.find_exact(self.aliases.get(id).map_or(id, String::as_str))
    }

    fn find_exact(&self, id: &str) -> Option<NodeId> {
        self.ids.iter().position(|known| known == id).map(node)
    }

    pub(crate) fn id(&self, server: NodeId) -> &str {
        &self.ids[server.slot()]
    }

    /// Records that `alias` and `id` are the same server.
    pub(crate) fn add_alias(&mut self, alias: &str, id: &str) {
        if alias != id && !alias.is_empty() && !id.is_empty() && !self.aliases.contains_key(id) {
            self.aliases.insert(alias.to_owned(), id.to_owned());
        }
    }

    /// Records a member of a HashiCorp Raft cluster. Its ID may be a name that the operator chose.
    pub(crate) fn add_member(&mut self, id: &str, address: &str) {
        self.add_alias(id, address);

        let is_generated = id.len() >= 32 || id.contains(':') || !id.contains(char::is_alphabetic);
        if !is_generated && !self.configured.contains_key(address) {
            self.set_name(address, id);
        }
    }

    /// Records a server's configured name.
    pub(crate) fn set_name(&mut self, id: &str, name: &str) {
        // "default" is etcd's name for a member that wasn't given one.
        if !name.is_empty() && name != "default" {
            self.configured.insert(id.to_owned(), name.to_owned());
        }
    }

    /// Records the name that the current writer gives itself. `is_start` is true in its startup banner.
    pub(crate) fn name_writer(&mut self, writer: NodeId, name: &str, is_start: bool) {
        let id = self.id(writer).to_owned();
        let known = self.configured.get(&id).cloned();
        let state = self.state();
        if is_start {
            state.is_restarting = known.as_deref() == Some(name);
            state.earlier_name = known;
        }
        self.set_name(&id, name);
    }

    /// Takes back a name that turned out to be a mistake, if the current writer has given it.
    pub(crate) fn retract_name(&mut self, writer: NodeId, name: &str) {
        let id = self.id(writer).to_owned();
        if self.configured.get(&id).is_none_or(|known| known != name) {
            return;
        }
        match self.state().earlier_name.clone() {
            Some(name) => self.configured.insert(id, name),
            None => self.configured.remove(&id),
        };
    }

    /// Returns the placeholder and the new ID of each writer that was removed from the cluster and added again.
    pub(crate) fn replacements(&self) -> BTreeMap<NodeId, NodeId> {
        let replacement = |(writer, placeholder): (&Writer, &NodeId)| {
            Some((*placeholder, self.states.get(writer)?.replacement?))
        };
        self.placeholders.iter().filter_map(replacement).collect()
    }

    /// Gives a server the configured name of another, which turned out to be the same machine.
    pub(crate) fn copy_name(&mut self, from: NodeId, to: NodeId) {
        if let Some(name) = self.configured.get(self.id(from)).cloned() {
            self.configured.insert(self.id(to).to_owned(), name);
        }
    }

    /// Returns what is known about the current writer.
    pub(crate) fn state(&mut self) -> &mut WriterState {
        self.states.entry(self.writer).or_default()
    }

    /// Returns true if the current writer is the leader.
    pub(crate) fn writer_leads(&self) -> bool {
        self.states.get(&self.writer).is_some_and(|state| state.is_leader == Some(true))
    }

    /// Returns a stand-in for the current log's writer, for lines that don't say which server wrote them.
    pub(crate) fn placeholder(&mut self) -> Result<NodeId, String> {
        if let Some(server) = self.placeholders.get(&self.writer) {
            return Ok(*server);
        }
        let server = self.server(&placeholder_id(self.writer))?;
        self.placeholders.insert(self.writer, server);
        Ok(server)
    }

    /// Returns the author of the current line, which may give its own ID.
    pub(crate) fn author(&mut self, id: Option<&str>) -> Result<NodeId, String> {
        let Some(id) = id else { return self.placeholder() };
        let server = self.server(id)?;
        self.identify_writer(server);
        Ok(server)
    }

    /// Returns the author of a line that gives its own address. A server has moved if it restarts with an
    /// address that no member has, while its old address is still a member's.
    pub(crate) fn author_at(&mut self, address: &str) -> Result<NodeId, String> {
        let members = self.state().initial_members.take().unwrap_or_default();
        let is_member = |id: &str| self.find(id).is_some_and(|server| members.contains(&server));

        if !is_member(address) && self.writer_id().is_some_and(is_member) {
            self.add_writer_alias(address);
        }
        self.author(Some(address))
    }

    /// Records that the current line was written by this server.
    pub(crate) fn identify_writer(&mut self, server: NodeId) {
        let ids = self.identified.entry(self.writer).or_default();
        let has_changed = ids.insert(server) && ids.len() > 1;

        if let Some(state) = self.states.get_mut(&self.writer) {
            let is_replaced = std::mem::take(&mut state.is_restarting) && has_changed;
            // If an older ID comes back, several servers wrote these lines.
            state.replacement = (is_replaced || state.replacement == Some(server)).then_some(server);
        }
    }

    /// Records the ID in a startup banner. It holds until the next banner, which may be another server's.
    pub(crate) fn switch_writer(&mut self, id: &str) -> Result<(), String> {
        let server = self.server(id)?;
        self.aliases.entry(placeholder_id(self.writer)).or_insert_with(|| self.ids[server.slot()].clone());
        self.placeholders.insert(self.writer, server);
        self.identified.insert(self.writer, BTreeSet::from([server]));
        Ok(())
    }

    /// Records which server a placeholder stands for, unless its writer has identified itself.
    pub(crate) fn infer_writer(&mut self, placeholder: NodeId, server: NodeId) {
        if let Some(writer) = self.unidentified_writer(placeholder) {
            self.identified.insert(writer, BTreeSet::from([server]));
        }
    }

    /// Returns the current writer's ID, if it has given exactly one.
    pub(crate) fn writer_id(&self) -> Option<&str> {
        let servers = self.identified.get(&self.writer).filter(|servers| servers.len() == 1)?;
        servers.first().map(|server| self.id(*server))
    }

    /// Returns the IDs that the writers have given themselves, from one log onwards.
    pub(crate) fn own_ids(&self, first_log: usize) -> impl Iterator<Item = &str> {
        self.identified
            .range((first_log, 0)..)
            .flat_map(|(_, servers)| servers)
            .map(|server| self.id(*server))
    }

    /// Returns the configured names that the writers have given themselves, from one log onwards.
    pub(crate) fn own_names(&self, first_log: usize) -> impl Iterator<Item = &str> {
        let placeholders = self.placeholders.range((first_log, 0)..).map(|(_, server)| self.id(*server));
        self.own_ids(first_log)
            .chain(placeholders)
            .filter_map(|id| self.configured.get(id).map(String::as_str))
    }

    /// Returns true if a writer has given neither its ID nor its configured name.
    pub(crate) fn is_anonymous(&self, server: NodeId) -> bool {
        self.unidentified_writer(server).is_some() && !self.configured.contains_key(self.id(server))
    }

    /// Records an alias of the current writer, if its ID is known.
    pub(crate) fn add_writer_alias(&mut self, alias: &str) {
        if let Some(id) = self.writer_id().map(str::to_owned) {
            self.add_alias(alias, &id);
        }
    }

    /// Records that the current writer refers to a server as a peer, and so isn't that server.
    pub(crate) fn add_peer(&mut self, peer: NodeId) {
        self.peers.entry(self.writer).or_default().insert(peer);
    }

    /// Narrows down who the current writer is, from the voters it lists and the peers it mentions.
    pub(crate) fn narrow_writer(&mut self, voters: &[NodeId], peers: &[NodeId]) {
        let possible = &mut self.state().possible_ids;
        if possible.is_none() && !voters.is_empty() {
            *possible = Some(voters.iter().copied().collect());
        }
        if let Some(possible) = possible {
            possible.retain(|server| !peers.contains(server));
        }
    }

    /// Returns the writer that a server is the placeholder for, if that writer hasn't been identified.
    pub(crate) fn unidentified_writer(&self, server: NodeId) -> Option<Writer> {
        let mut placeholders = self.placeholders.iter();
        let found =
            placeholders.find(|(writer, own)| **own == server && !self.identified.contains_key(writer));
        found.map(|(writer, _)| *writer)
    }

    /// Returns true if a server is an unidentified writer that has listed the voters, itself among them.
    pub(crate) fn is_unidentified_voter(&self, server: NodeId) -> bool {
        let state = self.unidentified_writer(server).and_then(|writer| self.states.get(&writer));
        state.and_then(|state| state.possible_ids.as_ref()).is_some_and(|ids| !ids.is_empty())
    }

    /// Names each unidentified writer after its source, or after its file if it has none.
    pub(crate) fn name_writers(&mut self, files: &[String], sources: &[String]) {
        let mentioned = self.ids.clone();
        for (writer, placeholder) in &self.placeholders {
            if self.identified.contains_key(writer) {
                continue;
            }

            let possible = self.states.get(writer).and_then(|state| state.possible_ids.as_ref());
            if let Some(only) = possible.filter(|possible| possible.len() == 1) {
                self.identified.insert(*writer, only.clone());
                continue;
            }

            let (file, source) = *writer;
            let id = source.checked_sub(1).map_or(&files[file], |source| &sources[source]);
            // Other lines may use a container's name for the server in it.
            if let Some(index) = mentioned.iter().position(|mentioned| mentioned == id) {
                self.identified.insert(*writer, BTreeSet::from([node(index)]));
                continue;
            }

            if let Some(name) = self.configured.remove(&self.ids[placeholder.slot()]) {
                self.configured.insert(id.clone(), name);
            }
            self.ids[placeholder.slot()].clone_from(id);
            if source == 0 || id.ends_with(".log") {
                self.file_names.insert(id.clone());
            }
        }
    }

    /// Returns the server that each provisional one turned out to be, or `None` for the placeholder of a
    /// writer that may be any of several.
    pub(crate) fn resolved(&self) -> Vec<Option<NodeId>> {
        // A host may appear with or without its port or domain, as in `nats-0.nats.default.svc`.
        let follow_alias = |server: NodeId| {
            let id = self.id(server);
            let alias = self.aliases.get(id).map(String::as_str);
            let without_port = id.rsplit_once(':').map(|(host, _)| host);
            let without_domain =
                id.split_once('.').map(|(host, _)| host).filter(|host| host.contains(char::is_alphabetic));
            [alias, without_port, without_domain]
                .into_iter()
                .flatten()
                .find_map(|id| self.find_exact(id))
                .unwrap_or(server)
        };

        // Two steps are needed if a writer is known by its ID, and that ID by an address.
        let mut resolved =
            Vec::from_fn(self.ids.len(), |index| Some(follow_alias(follow_alias(node(index)))));

        for (writer, placeholder) in &self.placeholders {
            let servers = resolve_all(self.identified.get(writer).into_iter().flatten(), &resolved);
            if !servers.is_empty() {
                resolved[placeholder.slot()] = servers.first().copied().filter(|_| servers.len() == 1);
            }
        }

        self.resolve_by_elimination(&mut resolved);
        resolved
    }

    /// Identifies a writer as the only server that the others refer to as a peer and it doesn't. That proves
    /// nothing unless the logs name enough servers to make up a cluster.
    fn resolve_by_elimination(&self, resolved: &mut [Option<NodeId>]) {
        let all_peers = resolve_all(self.peers.values().flatten(), resolved);
        let mut taken = resolve_all(self.identified.values().flatten(), resolved);

        // One server may be mentioned both by name and by address, so the two are counted separately.
        let known = &all_peers | &taken;
        let is_address = |server: &NodeId| self.id(*server).contains(':');
        let is_in_whole_cluster = |server: &NodeId| {
            known.iter().filter(|other| is_address(other) == is_address(server)).count() >= MIN_VOTERS
        };

        loop {
            let mut unidentified = self.placeholders.iter().filter(|(writer, placeholder)| {
                !self.identified.contains_key(writer) && resolved[placeholder.slot()] == Some(**placeholder)
            });
            let found = unidentified.find_map(|(writer, placeholder)| {
                let own_peers = match self.peers.get(writer) {
                    Some(peers) => resolve_all(peers, resolved),
                    None => self.is_only_name_left(*placeholder, &taken, resolved).then(BTreeSet::new)?,
                };
                let mut candidates =
                    all_peers.iter().filter(|peer| !own_peers.contains(peer) && !taken.contains(peer));
                let only = candidates.next().filter(|_| candidates.next().is_none())?;
                let is_writer = self.unidentified_writer(*only).is_some();
                (is_in_whole_cluster(only) && !is_writer).then_some((*placeholder, *only))
            });

            let Some((placeholder, server)) = found else { return };
            resolved[placeholder.slot()] = Some(server);
            taken.insert(server);
        }
    }

    /// Returns true if a writer's name sets it apart from all `taken` servers, and no other name lacks an ID.
    fn is_only_name_left(
        &self,
        writer: NodeId,
        taken: &BTreeSet<NodeId>,
        resolved: &[Option<NodeId>],
    ) -> bool {
        let Some(own) = self.configured.get(self.id(writer)) else { return false };
        let mut others = self.configured.iter().filter(|(id, _)| *id != self.id(writer));
        let named: BTreeSet<NodeId> =
            others.clone().filter_map(|(id, _)| resolved[self.find(id)?.slot()]).collect();
        named == *taken && others.all(|(_, name)| name != own)
    }

    /// Moves each configured name to the server that its ID resolved to.
    pub(crate) fn resolve_configured_names(&mut self, resolved: &[Option<NodeId>]) {
        let mut configured = BTreeMap::new();
        for (id, name) in &self.configured {
            if let Some(server) =
                self.find_exact(id).or_else(|| self.find(id)).and_then(|server| resolved[server.slot()])
            {
                configured.insert(self.id(server).to_owned(), name.clone());
            }
        }
        self.configured = configured;
    }

    /// Drops all other servers, and returns the new number of each one that remains.
    pub(crate) fn retain(&mut self, servers: &BTreeSet<NodeId>) -> BTreeMap<NodeId, NodeId> {
        self.ids = servers.iter().map(|server| self.id(*server).to_owned()).collect();
        servers.iter().enumerate().map(|(index, server)| (*server, node(index))).collect()
    }

    /// Puts the servers in display order. Returns them, and the final number of each provisional server.
    ///
    /// Where servers already have numbers, the picture's `n1`, `n2`, … follow them. Otherwise servers are
    /// numbered by their first lines, and those without any come last.
    pub(crate) fn into_numbered(
        self,
        first_line: impl Fn(NodeId) -> Option<usize>,
    ) -> (Vec<Identity>, Vec<NodeId>) {
        let identity = |id: &String| Identity {
            id: id.clone(),
            name: self.configured.get(id).cloned(),
            is_file_name: self.file_names.contains(id),
        };
        let identities: Vec<Identity> = self.ids.iter().map(identity).collect();

        let slots = slots_from_ids(&self.ids).filter(|_| self.configured.is_empty()).unwrap_or_else(|| {
            let mut order: Vec<usize> = (0..identities.len()).collect();
            match ordinals(&identities) {
                Some(ordinals) => order.sort_by_key(|index| ordinals[*index]),
                None => order.sort_by_key(|index| first_line(node(*index)).unwrap_or(usize::MAX)),
            }
            let mut slots = vec![0; order.len()];
            for (slot, index) in order.into_iter().enumerate() {
                slots[index] = slot;
            }
            slots
        });

        let count = slots.iter().max().map_or(0, |last| last + 1);
        let filler = |slot| Identity { id: node(slot).to_string(), name: None, is_file_name: false };
        let mut ordered = Vec::from_fn(count, filler);
        for (identity, slot) in identities.into_iter().zip(&slots) {
            ordered[*slot] = identity;
        }
        (ordered, slots.into_iter().map(node).collect())
    }
}

/// Returns each server's slot if all IDs are small, distinct numbers such as `3` or `n3`, with few gaps.
fn slots_from_ids(ids: &[String]) -> Option<Vec<usize>> {
    let slot = |id: &String| {
        let digits = id.trim_start_matches(|c: char| c.is_ascii_alphabetic());
        let number: usize = digits.parse().ok()?;
        (id.len() - digits.len() <= 4 && (1..=MAX_SERVERS).contains(&number)).then(|| number - 1)
    };
    let slots: Vec<usize> = ids.iter().map(slot).collect::<Option<_>>()?;

    let distinct: BTreeSet<usize> = slots.iter().copied().collect();
    // Each gap is drawn as a server, so more than a few would invent a larger cluster.
    let gaps = distinct.last()? + 1 - distinct.len();
    (distinct.len() == slots.len() && gaps * 2 <= slots.len()).then_some(slots)
}

/// Returns the number in each name, if all names have the same prefix before it, as `db-0` and `db-1` do.
fn ordinals(identities: &[Identity]) -> Option<Vec<u32>> {
    let mut prefixes = BTreeSet::new();
    let mut ordinals = Vec::new();
    for identity in identities {
        let name = identity.name.as_ref().unwrap_or(&identity.id);
        let (prefix, rest) = name.split_at(name.find(|c: char| c.is_ascii_digit()).filter(|at| *at > 0)?);
        prefixes.insert(prefix);
        ordinals.push(rest.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok()?);
    }
    (prefixes.len() == 1).then_some(ordinals)
}

fn resolve_all<'a>(
    servers: impl IntoIterator<Item = &'a NodeId>,
    resolved: &[Option<NodeId>],
) -> BTreeSet<NodeId> {
    servers.into_iter().filter_map(|server| resolved[server.slot()]).collect()
}

/// Returns an ID that no log can contain.
fn placeholder_id((file, source): Writer) -> String {
    format!("\0{file} {source}")
}

pub(crate) fn too_many(id: &str) -> String {
    format!("too many servers: “{id}” exceeds the limit of {MAX_SERVERS}")
}

/// Returns the server at a zero-based index.
fn node(index: usize) -> NodeId {
    NodeId(u8::try_from(index + 1).unwrap_or(u8::MAX))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Numbers servers of which only the first has no lines, and returns their IDs in display order.
    fn numbered(ids: &[&str]) -> Vec<String> {
        let mut names = Names::default();
        for id in ids {
            names.server(id).expect("there is room");
        }
        let (identities, _) = names.into_numbered(|server| (server.0 != 1).then_some(0));
        identities.into_iter().map(|identity| identity.id).collect()
    }

    #[test]
    fn numbered_servers_keep_their_order() {
        assert_eq!(numbered(&["n3", "n1"]), ["n1", "n2", "n3"]);
        assert_eq!(numbered(&["2", "1"]), ["1", "2"]);
        assert_eq!(
            numbered(&["db-0:27017", "db-2:27017", "db-1:27017"]),
            ["db-0:27017", "db-1:27017", "db-2:27017"]
        );
    }

    #[test]
    fn unnumbered_servers_with_their_own_lines_come_first() {
        assert_eq!(numbered(&["8e9e05", "a1"]), ["a1", "8e9e05"]);
        assert_eq!(numbered(&["n1", "m1"]), ["m1", "n1"], "both would be number 1");
        assert_eq!(numbered(&["14", "15"]), ["15", "14"], "13 more servers would have to be invented");
    }

    #[test]
    fn anonymous_lines_belong_to_the_only_server_that_wrote_their_file() {
        let mut names = Names::default();
        let [anonymous, one, other] = [names.placeholder(), names.server("a1"), names.server("b2")]
            .map(|server| server.expect("there is room"));
        names.identify_writer(one);
        assert_eq!(names.resolved()[anonymous.slot()], Some(one));
        names.identify_writer(other);
        assert_eq!(names.resolved()[anonymous.slot()], None, "it may be either");
        names.add_alias("b2", "a1");
        assert_eq!(names.resolved()[anonymous.slot()], Some(one), "both are the same server");
    }
}
