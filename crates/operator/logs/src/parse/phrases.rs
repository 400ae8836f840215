//! The table-driven parser, for programs whose lines consist of fixed phrases. Each program has a
//! [`Vocabulary`] that maps patterns to meanings.

pub(super) use super::meaning::Meaning;

use super::Parsed;
use super::fields;
use super::finder::Finder;
use super::meaning::Phrase;
use super::pattern::{self, Match};
use super::tables::{
    ADDRESSES, CONFIGURED_NAMES, DAMAGED_DATA, EPOCH, FATAL_LEVELS, REJECTED_NAMES, RETRIED_ELECTION,
    UNMARKED, VOCABULARIES, VOTE_NOTIFICATION,
};
use crate::line::Ineligibility::NotVoter;
use crate::line::{Line, Location, Rejection};
use crate::names::Names;
use crate::program::Program;
use protocol::NodeId;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

/// Phrases are only searched for in this many bytes of a line.
pub(super) const MAX_LENGTH: usize = 4096;

/// A pattern and its meaning.
type Row = (&'static str, Meaning);

/// A table of phrases. The first row that matches wins.
pub(super) type Rows = &'static [Row];

/// The format of one program's lines.
#[derive(Debug)]
pub(super) struct Vocabulary {
    /// The program, or `None` for the shared table of lines without a marker.
    pub(super) program: Option<Program>,
    /// Each of the program's lines contains one of these strings.
    pub(super) markers: &'static [&'static str],
    /// Patterns that capture the writer's ID.
    pub(super) writer: &'static [&'static str],
    /// The strings before and after the name of the Raft group. If the second is empty, the name is one word.
    pub(super) group: &'static [(&'static str, &'static str)],
    /// The prefix of a server's number, which some lines leave out.
    pub(super) prefix: &'static str,
    /// Patterns that capture the writer's term.
    pub(super) term: &'static [&'static str],
    /// Patterns that capture the list of voters.
    pub(super) voters: &'static [&'static str],
    pub(super) rows: Rows,
}

impl Vocabulary {
    /// Returns the name of the Raft group that a line is about.
    pub(super) fn group_name<'a>(&self, text: &'a str) -> Option<&'a str> {
        self.group.iter().filter(|(before, _)| text.contains(before)).find_map(|(before, after)| {
            let (_, rest) = text.split_once(before)?;
            let (name, _) = if after.is_empty() {
                rest.split_at(rest.find(|c: char| !c.is_alphanumeric()).unwrap_or(rest.len()))
            } else {
                rest.split_once(after)?
            };
            let is_quoted = after.starts_with('\'');
            ((1..=90).contains(&name.len()) && (is_quoted || !name.contains(' '))).then_some(name)
        })
    }
}

/// All rows by their keys, with their rank and program. One search for all keys is faster than trying each
/// row.
static ROWS: LazyLock<Finder<(usize, Option<Program>, &Row)>> = LazyLock::new(|| {
    let vocabularies = VOCABULARIES.into_iter().chain([&*UNMARKED]);
    let rows =
        vocabularies.flat_map(|vocabulary| vocabulary.rows.iter().map(|row| (vocabulary.program, row)));
    let keyed = |(rank, (program, row)): (usize, (_, &'static Row))| {
        let (pattern, _) = row;
        (pattern::key(pattern), (rank, program, row))
    };
    Finder::new(rows.enumerate().map(keyed))
});

/// Finds the first of a vocabulary's phrases in a line, or else the first unmarked phrase.
pub(super) fn find<'a>(vocabulary: &Vocabulary, text: &'a str) -> Option<(Match<'a>, Meaning)> {
    let text = &text[..text.floor_char_boundary(MAX_LENGTH)];
    let rows = ROWS
        .all(text)
        .map(|(_, row)| row)
        .filter(|(_, program, _)| program.is_none() || *program == vocabulary.program);
    let by_rank: BTreeMap<usize, &Row> = rows.map(|(rank, _, row)| (rank, row)).collect();
    by_rank.into_values().find_map(|(pattern, meaning)| Some((pattern::find(pattern, text)?, *meaning)))
}

pub(super) fn parse(vocabulary: &Vocabulary, text: &str, location: Location, names: &mut Names) -> Parsed {
    record_addresses(text, names);
    let Some((mut found, meaning)) = find(vocabulary, text) else { return Ok(Vec::new()) };

    let (join, meaning) = match meaning {
        Meaning::Joining(join, meaning) => (Some(join), *meaning),
        _ => (None, meaning),
    };
    let address = match meaning {
        Meaning::Unresolved | Meaning::Both(_, Meaning::LeaderUnreachable | Meaning::Unresolved) => {
            found.servers.pop()
        }
        _ => None,
    };

    let mut parser = Parser { vocabulary, text, found, names };
    let meaning = parser.in_context(meaning)?;
    if meaning == Meaning::Ignored {
        return Ok(Vec::new());
    }

    let (line, peers) = parser.line(meaning, location)?;
    let epoch = epoch(text).filter(|_| meaning == Meaning::BecameLeader);
    let is_failed_start =
        matches!(meaning, Meaning::FailedToStart | Meaning::Both(Meaning::FailedToStart, _));
    let is_crash = is_failed_start || matches!(meaning, Meaning::Crashed(_));
    let blocks_leadership = meaning == Meaning::CannotLead;
    let error = is_crash.then(|| fields::quoted_field(text, "error")).flatten();
    let shows_damaged_data =
        is_crash && DAMAGED_DATA.iter().any(|phrase| error.unwrap_or(text).contains(phrase));
    let line = Line { join, epoch, is_failed_start, blocks_leadership, shows_damaged_data, ..line };
    let (general, per_peer) = match meaning {
        Meaning::Both(Meaning::FailedToStart, cause) => (Meaning::Crashed(false), *cause),
        Meaning::Both(general, per_peer) => (parser.unless_stale(*general), *per_peer),
        Meaning::StartedTakeover => (Meaning::StartedPreVote, Meaning::Error),
        Meaning::Crashed(_) => (meaning, Meaning::Error),
        Meaning::FailedToStart => (Meaning::Crashed(false), Meaning::Error),
        Meaning::CannotLead => (Meaning::Ignored, Meaning::Error),
        _ => (Meaning::Ignored, meaning),
    };

    // A failed start's message is less specific than its error, and may even be misleading.
    let error = error.filter(|_| is_failed_start);
    let level = FATAL_LEVELS.iter().find(|level| text[parser.found.start..].starts_with(*level));
    let start = parser.found.start + level.map_or(0, |level| level.len());
    let (text, start) = error.map_or((text, start), |error| (error, 0));
    let is_decisive = is_crash || blocks_leadership;
    let apply = |meaning: Meaning, peer| {
        meaning.apply(line.clone(), &Phrase { text, start, peer, address, is_decisive })
    };
    let started = is_failed_start.then_some(Meaning::Started);
    let mut lines: Vec<Line> =
        started.into_iter().chain([general]).filter_map(|meaning| apply(meaning, None)).collect();
    if is_failed_start && per_peer != Meaning::Error {
        lines.extend(apply(Meaning::Error, None));
    }
    if peers.is_empty() {
        lines.extend(apply(per_peer, None));
    }
    lines.extend(peers.into_iter().filter_map(|peer| apply(per_peer, Some(peer))));

    Ok(lines)
}

/// Returns true if the writer exits after this line.
fn is_fatal(text: &str) -> bool {
    FATAL_LEVELS.iter().any(|level| text.contains(level))
}

/// Returns the epoch in which a ZooKeeper server starts to lead. It's the upper half of its first zxid.
fn epoch(text: &str) -> Option<u64> {
    let (_, rest) = text.split_once(EPOCH)?;
    let zxid = u64::from_str_radix(fields::token(rest), 16).ok()?;
    Some(zxid >> u32::BITS)
}

/// Records the addresses that a line gives next to server IDs.
fn record_addresses(text: &str, names: &mut Names) {
    for pattern in ADDRESSES {
        let mut rest = &text[..text.floor_char_boundary(MAX_LENGTH)];
        // `#` captures any number as a term. In these patterns it's the port.
        while let Some(Match { servers, term: port, start }) = pattern::find(pattern, rest) {
            let id = servers[0];
            let host = servers[1];
            names.add_alias(&port.map_or(host.to_owned(), |port| format!("{host}:{port}")), id);
            rest = &rest[start + 1..];
        }
    }
}

/// Parses one line in which a phrase was found.
struct Parser<'a> {
    vocabulary: &'a Vocabulary,
    text: &'a str,
    found: Match<'a>,
    names: &'a mut Names,
}

impl Parser<'_> {
    /// Adjusts a meaning for the writer's earlier lines, and records what later lines will need to know.
    fn in_context(&mut self, meaning: Meaning) -> Result<Meaning, String> {
        let state = self.names.state();
        let was_taking_over =
            state.is_taking_over && !matches!(meaning, Meaning::BecameLeader | Meaning::ElectionTimeout);
        state.is_taking_over = was_taking_over || meaning == Meaning::StartedTakeover;
        let meaning = match meaning {
            Meaning::LostElection if was_taking_over => Meaning::ActsAsFollower,
            Meaning::Error | Meaning::DiskProblem if is_fatal(self.text) => Meaning::Crashed(false),
            Meaning::Unsealed if state.is_leader.is_some() => Meaning::Ignored,
            Meaning::Unsealed => Meaning::Started,
            _ => meaning,
        };

        if meaning == Meaning::Sealed {
            state.is_leader = None;
        }

        // A new leader may announce that it has discovered itself.
        let discovers_itself = meaning == Meaning::DiscoveredLeader
            && self.found.term.is_none()
            && state.is_leader == Some(true)
            && pattern::find_any(self.vocabulary.writer, self.text).is_none();
        if self.vocabulary.program.is_some() {
            state.is_leader = Some(meaning == Meaning::BecameLeader);
        }

        match (meaning, self.found.servers.first()) {
            (Meaning::OwnName, Some(id)) => self.names.switch_writer(id)?,
            (Meaning::OwnAlias, Some(alias)) => self.names.add_writer_alias(alias),
            _ => {}
        }

        let is_used_up = discovers_itself || matches!(meaning, Meaning::OwnName | Meaning::OwnAlias);
        Ok(if is_used_up { Meaning::Ignored } else { self.unless_stale(meaning) })
    }

    /// Ignores the meanings that only count until the writer has seen a leader.
    fn unless_stale(&mut self, meaning: Meaning) -> Meaning {
        let may_be_stale = matches!(meaning, Meaning::AwaitingLeader | Meaning::ReportsFollowerRole);
        if may_be_stale && self.names.state().has_seen_leader { Meaning::Ignored } else { meaning }
    }

    /// Returns what all events in the line have in common, and the peers that it mentions.
    fn line(&mut self, meaning: Meaning, location: Location) -> Result<(Line, Vec<NodeId>), String> {
        let Parser { vocabulary, text, .. } = *self;
        let writer = self.writer(meaning)?;
        let mut line = Line { is_sparse: true, ..Line::new(location, writer) };
        line.term = self.found.term.or_else(|| pattern::find_any(vocabulary.term, text)?.term);

        let mut ids = std::mem::take(&mut self.found.servers);
        if matches!(meaning, Meaning::ActsAsFollower | Meaning::RequestServed) {
            line.unresolved_leader = Some(ids.pop().unwrap_or_default().to_owned());
        }
        if meaning == RETRIED_ELECTION {
            // Kafka lists all voters, and marks those that didn't reply as UNRECORDED.
            ids.retain(|id| {
                text.rsplit_once(&format!("{id}=")).is_some_and(|(_, state)| state.starts_with("UNREC"))
            });
        }

        let mut peers = self.servers(&ids)?;
        let voters = pattern::find_any(vocabulary.voters, text).map_or_default(|found| found.servers);
        line.listed_voters = self.servers(&voters)?;
        self.names.narrow_writer(&line.listed_voters, &peers);
        if let Meaning::Ineligible(NotVoter) | Meaning::Both(Meaning::Ineligible(NotVoter), _) = meaning {
            self.names.state().possible_ids = Some(BTreeSet::new());
        }

        // A rejection may name the leader after the candidate. A leader names itself there.
        if meaning == Meaning::RejectedVote(Rejection::HasLeader) && peers.len() > 1 {
            line.leader = peers.pop();
            if let Some(leader) = line.leader.filter(|_| self.names.writer_leads()) {
                self.names.identify_writer(leader);
            }
        }

        if meaning == VOTE_NOTIFICATION {
            let candidate = peers.pop();
            line.voted_for = candidate.filter(|_| peers == [writer]).map(Some);
        }

        if !matches!(meaning, Meaning::BecameLeader | Meaning::FollowsLeader | Meaning::DiscoveredLeader) {
            // A writer that uses HashiCorp's Raft is identified by the peers it mentions.
            if vocabulary.program.is_none() && meaning != Meaning::ElectionTimeout {
                for peer in &peers {
                    self.names.add_peer(*peer);
                }
            }
            peers.retain(|peer| *peer != writer);
        }

        Ok((line, peers))
    }

    fn writer(&mut self, meaning: Meaning) -> Result<NodeId, String> {
        let captured = |patterns: &[&'static str]| {
            pattern::find_any(patterns, self.text).and_then(|found| found.servers.first().copied())
        };
        let known = self.names.writer_id().filter(|_| self.vocabulary.program.is_some()).map(str::to_owned);
        let writer = self.names.author(captured(self.vocabulary.writer).or(known.as_deref()))?;

        match meaning {
            Meaning::Started | Meaning::ShutDown | Meaning::RequestServed | Meaning::AwaitingLeader => {
                if let Some(name) = captured(&CONFIGURED_NAMES) {
                    self.names.name_writer(writer, name, meaning == Meaning::Started);
                }
            }
            Meaning::Crashed(_) | Meaning::FailedToStart => {
                if let Some(name) = captured(&REJECTED_NAMES) {
                    self.names.retract_name(writer, name);
                }
            }
            _ => {}
        }
        Ok(writer)
    }

    fn servers(&mut self, ids: &[&str]) -> Result<Vec<NodeId>, String> {
        let prefix = |id: &str| if id.starts_with(char::is_numeric) { self.vocabulary.prefix } else { "" };
        ids.iter().map(|id| self.names.server(&[prefix(id), id].concat())).collect()
    }
}
