//! Parses simulator traces, as printed by `consensus run --trace` and exported by the page. Each line gives
//! an event and, after the last ` -> `, its effects. The playground's `trace_line` module defines the
//! grammar.

use super::{ParseError, Parsed};
use crate::line::{Direction, Entry, EntryId, Kind, Lifecycle, Line, Location, Message, ROLES};
use crate::names::Names;
use protocol::NodeId;
use std::collections::BTreeMap;

/// Parses a line such as `3 454.784ms n3 get RequestVote from n2 {…} -> term 1; send RequestVoteReply to n2`.
/// Returns `None` if it doesn't have that form.
pub(super) fn parse(
    text: &str,
    location: Location,
    names: &mut Names,
) -> Result<Option<Vec<Line>>, ParseError> {
    let Some((at, own, description)) = parts(text) else { return Ok(None) };
    let mut lines = event(own, description, location, names)?;
    lines.iter_mut().for_each(|line| line.at = Some(at));
    Ok(Some(lines))
}

/// Returns true if [`parse`] would accept the line.
pub(super) fn is_event(text: &str) -> bool {
    text.trim_start().starts_with(|c: char| c.is_ascii_digit()) && parts(text).is_some()
}

/// Splits a line into its time, its endpoint and its event.
fn parts(text: &str) -> Option<(i64, &str, &str)> {
    let (number, rest) = text.trim_start().split_once(' ')?;
    number.parse::<u32>().ok()?;
    let (time, rest) = rest.trim_start().split_once(' ')?;
    let (own, description) = rest.trim_start().split_once(' ')?;
    let (count, scale) = time.strip_suffix("ms").zip(Some(1000)).or(time.strip_suffix('s').zip(Some(1)))?;
    Some((files::time::seconds(count)? / scale, own, description.trim_start()))
}

/// Parses an event at an endpoint. Returns one line for each server that it changes.
pub(super) fn event(own: &str, description: &str, location: Location, names: &mut Names) -> Parsed {
    let mut event = Event { location, names, lines: BTreeMap::new(), sent: Vec::new() };
    let own = event.server(own)?;

    let (happened, changes) = description.rsplit_once(" -> ").unwrap_or((description, ""));
    if happened.starts_with("refused ") {
        return Ok(Vec::new());
    }

    let stops = happened.starts_with("do crash ") || happened.starts_with("do wipe ");
    if let Some(server) = own.filter(|_| stops) {
        event.line(server).lifecycle = Some(Lifecycle::Stopped);
    }

    event.received(own, happened)?;
    for change in changes.split("; ").filter(|change| !change.is_empty()) {
        event.change(own, change)?;
    }
    if happened == "boot" {
        event.lines.values_mut().for_each(default_to_empty_disk);
    }

    event.members(happened);
    event.infer_stored_entries();

    let Event { lines, sent, .. } = event;
    Ok(lines.into_values().chain(sent).collect())
}

/// Builds the error for a message between servers that Raft doesn't have.
fn other_protocol(kind: &str) -> ParseError {
    ParseError::OtherProtocol(format!("“{kind}” isn't a Raft message, and only Raft runs can be read"))
}

struct Event<'a> {
    location: Location,
    names: &'a mut Names,
    lines: BTreeMap<NodeId, Line>,
    /// One line for each message that was sent.
    sent: Vec<Line>,
}

impl Event<'_> {
    /// Returns the server with a name such as `n2`, or `None` for a client.
    fn server(&mut self, name: &str) -> Result<Option<NodeId>, ParseError> {
        let number = name.strip_prefix('n').and_then(|number| number.parse::<u8>().ok());
        let server = number.filter(|number| *number > 0).map(|_| self.names.server(name));
        server.transpose().map_err(|why| ParseError::Field("line".to_owned(), why))
    }

    fn line(&mut self, server: NodeId) -> &mut Line {
        self.lines.entry(server).or_insert_with(|| Line::new(self.location, server))
    }

    /// Parses `get KIND from n2 {…}` or `do deliver KIND n2->n1 {…}`.
    fn received(&mut self, own: Option<NodeId>, happened: &str) -> Result<(), ParseError> {
        let Some((head, fields)) = happened.split_once(" {") else { return Ok(()) };
        let mut words = head.split(' ');
        let (kind, from, to) = match (words.next(), words.next(), words.next(), words.next()) {
            (Some("get"), Some(kind), Some("from"), Some(from)) => (kind, from, ""),
            (Some("do"), Some("deliver"), Some(kind), Some(link)) => {
                let (from, to) = link.split_once("->").unwrap_or_default();
                (kind, from, to)
            }
            _ => return Ok(()),
        };

        let to = if to.is_empty() { own } else { self.server(to)? };
        let (Some(from), Some(to)) = (self.server(from)?, to) else { return Ok(()) }; // ignore clients
        let kind = Kind::named(kind).ok_or_else(|| other_protocol(kind))?;
        let fields = fields.trim_suffix('}');
        self.line(to).message = Some((Direction::Received, message(kind, from, to, fields)));
        Ok(())
    }

    /// Parses `[n2 ](term 3 | Leader | log 4 | commit 3 | snapshot 2 | send KIND to n1 n3 | up)`.
    fn change(&mut self, own: Option<NodeId>, change: &str) -> Result<(), ParseError> {
        let (first, rest) = change.split_once(' ').unwrap_or((change, ""));
        let named = self.server(first)?.map(|other| (other, rest));
        let Some((server, change)) = named.or(own.map(|own| (own, change))) else { return Ok(()) };
        let (word, value) = change.split_once(' ').unwrap_or((change, ""));
        if word == "send" {
            return self.send(server, value);
        }

        let line = self.line(server);
        let number = value.parse::<u64>().ok();
        match word {
            "up" => {
                line.lifecycle = Some(Lifecycle::Started);
                let before = value.trim_start_matches('(').trim_end_matches(')');
                for change in before.split(", ").filter(|change| !change.is_empty()) {
                    self.change(Some(server), change)?;
                }
            }
            "term" => line.term = number,
            "log" => line.last = number.map(|index| EntryId { index, term: None }),
            "commit" => line.commit = number,
            "snapshot" => line.snapshot = number,
            _ => {
                line.role = ROLES.iter().find(|(name, _)| *name == word).map(|(_, role)| *role).or(line.role)
            }
        }
        Ok(())
    }

    /// Infers the voters from the recipients of a candidate's requests. After a membership change they are
    /// unknown.
    fn members(&mut self, happened: &str) {
        let is_vote_request =
            |line: &&Line| line.sent().is_some_and(|message| message.kind == Kind::RequestVote);
        let asked: Vec<NodeId> =
            self.sent.iter().filter(is_vote_request).filter_map(|line| Some(line.sent()?.to)).collect();
        if let Some(candidate) = self.sent.iter().find(is_vote_request).map(|line| line.server) {
            let members = asked.into_iter().chain([candidate]).collect();
            self.line(candidate).members = Some(vec![members]);
        }

        let is_change =
            |entry: &Entry| entry.command.as_ref().is_some_and(|text| text.starts_with("members "));
        let carries = |line: &Line| {
            line.received().is_some_and(|message| message.entries.iter().flatten().any(is_change))
        };
        let is_requested =
            ["do add ", "do remove ", "do members "].iter().any(|verb| happened.starts_with(verb));
        for line in self.lines.values_mut().filter(|line| is_requested || carries(line)) {
            line.members = Some(Vec::new());
        }
    }

    /// Infers which entries a follower stored. The trace only gives the new end of its log.
    fn infer_stored_entries(&mut self) {
        for line in self.lines.values_mut() {
            let (Some(last), Some((Direction::Received, message))) = (line.last, &line.message) else {
                continue;
            };
            line.entries =
                message.entries.iter().flatten().filter(|entry| entry.index <= last.index).cloned().collect();
        }
    }

    fn send(&mut self, from: NodeId, description: &str) -> Result<(), ParseError> {
        let (kind, receivers) = description.split_once(" to ").unwrap_or_default();
        let Some(kind) = Kind::named(kind) else { return Ok(()) };
        for to in receivers.split(' ') {
            if let Some(to) = self.server(to)? {
                let message = Some((Direction::Sent, Message::new(kind, from, to)));
                self.sent.push(Line { message, ..Line::new(self.location, from) });
            }
        }
        Ok(())
    }
}

/// A run starts with empty disks, unless the line says otherwise.
fn default_to_empty_disk(line: &mut Line) {
    line.term = line.term.or(Some(0));
    line.commit = line.commit.or(Some(0));
    line.last = line.last.or(Some(EntryId { index: 0, term: None }));
}

/// The pairs of fields with which a message identifies an entry.
const ENTRIES: [(&str, &str); 3] = [
    ("last_log_index", "last_log_term"),
    ("prev_log_index", "prev_log_term"),
    ("last_included_index", "last_included_term"),
];

/// Parses a message's fields: `term 1, leader_id n2, prev_log_index 0, …`.
fn message(kind: Kind, from: NodeId, to: NodeId, fields: &str) -> Message {
    let value = |name: &str| {
        let found = fields.split(", ").find_map(|field| field.strip_prefix(name)?.strip_prefix(' '));
        found.map(str::trim)
    };
    let number = |name: &str| value(name)?.parse::<u64>().ok();

    let mut message = Message::new(kind, from, to);
    message.term = number("term");
    let found = ENTRIES.into_iter().find_map(|(index, term)| Some((number(index)?, number(term))));
    message.after = found.map(|(index, term)| EntryId { index, term });
    message.granted = value("vote_granted").or(value("success")).map(|granted| granted == "true");
    message.match_index = number("match_index");

    let entries = fields.split_once("entries ").map_or_default(|(_, entries)| entries);
    let entries = entries.split(", leader_commit ").next().unwrap_or_default();
    let entries = entries.split_inclusive("), ").filter_map(entry).collect();
    message.entries = (kind == Kind::AppendEntries).then_some(entries);
    message
}

/// Parses `2: x=1 (term 1)`.
fn entry(text: &str) -> Option<Entry> {
    let (index, rest) = text.split_once(": ")?;
    let (command, term) = rest.rsplit_once(" (term ")?;
    let term = term.split(')').next()?.parse().ok()?;
    Some(Entry { index: index.parse().ok()?, term, command: Some(command.to_owned()) })
}
