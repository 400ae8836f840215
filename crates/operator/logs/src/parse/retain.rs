//! Decides which lines of a Raft group to keep. A server in trouble repeats the same complaint many times a
//! second, and one copy a minute is enough.

use super::{link_errors, quote};
use crate::line::{
    Ineligibility, Lifecycle, Line, LinkError, LinkErrorKind, Location, Members, Repeat, Role, Symptom,
};
use crate::names::{MAX_SERVERS, Names};
use crate::{MINUTE, SECOND};
use protocol::NodeId;
use std::collections::BTreeMap;

/// A repeated complaint is kept once in this interval.
const COMPLAINT_INTERVAL: u64 = MINUTE;
/// A line that only confirms that there is a leader is kept once in this many microseconds.
const CONFIRMATION_INTERVAL: i64 = 10_000_000;
/// After a link recovers, old requests go on timing out and etcd's prober repeats its last result for this
/// long.
const MAX_LEFTOVER: u64 = 30 * SECOND;
const TIMEOUT_PHRASES: [&str; 2] = ["i/o timeout", "deadline exceeded"];
const PROBE_PHRASES: [&str; 2] = ["prober detected", "health check for peer"];
/// How many events without a timestamp are ordered with the next line. A failed start has up to four.
const MAX_BANNERS: usize = 4;
/// An exception follows its log line within this many lines.
const MAX_DISTANCE: usize = 2;
/// A new group inherits server-wide problems from this many of the last lines that named no group.
const MAX_INHERITED: usize = 20;

/// What a complaint is about.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Subject {
    Peer(NodeId),
    /// The first words of a message, or a host name.
    Message(String),
    SpaceAlarm,
}

/// The last copy of a complaint that was kept.
#[derive(Debug)]
struct Complaint {
    at: i64,
    /// Its index in the file's retained lines.
    index: usize,
    /// The value of `GroupLines::epoch` at the time.
    epoch: usize,
    /// The connection errors that it has come with so far.
    errors: Vec<LinkError>,
}

/// The last contact between a writer and a peer.
#[derive(Clone, Copy, Debug, Default)]
struct Contact {
    at: Option<i64>,
    /// The last contact that ended a failure.
    recovered_at: Option<i64>,
}

/// The retained lines of one Raft group.
#[derive(Debug, Default)]
pub(crate) struct GroupLines {
    pub(crate) names: Names,
    /// The lines of each file.
    pub(crate) files: Vec<Vec<Line>>,
    /// A measure of the group's activity, in which trouble counts for more than routine.
    pub(crate) weight: usize,
    /// The voters, if a line lists them for all servers.
    pub(crate) members: Option<Members>,
    /// The complaints by file, server and subject.
    complaints: BTreeMap<(usize, NodeId, Subject), Complaint>,
    /// The contacts by file, source and peer.
    contacts: BTreeMap<(usize, usize, NodeId), Contact>,
    /// The number of starts and elections so far. A complaint that recurs after one is news.
    epoch: usize,
    /// The last line, if it reported a problem. A Java program logs the exception on the next line.
    last_problem: Option<Line>,
    longest_pause: Option<(u64, &'static str)>,
}

impl GroupLines {
    /// Starts a new group from the lines that named none. It inherits the servers' names and, if
    /// `inherits_problems` is true, the recent problems that affect all groups.
    pub(super) fn fork(&self, inherits_problems: bool) -> GroupLines {
        let is_server_wide = |line: &&Line| {
            !line.is_leader_only
                && matches!(
                    line.symptom,
                    Some(Symptom::Unreachable(..) | Symptom::DiskProblem(..) | Symptom::Stalled(_))
                )
        };

        let count = if inherits_problems { MAX_INHERITED } else { 0 };
        let inherited = |lines: &Vec<Line>| {
            lines[lines.len().saturating_sub(count)..].iter().filter(is_server_wide).cloned().collect()
        };
        let files: Vec<Vec<Line>> = self.files.iter().map(inherited).collect();
        let weight = files.iter().flatten().map(weight).sum();
        GroupLines { names: self.names.for_new_group(), files, weight, ..GroupLines::default() }
    }

    /// Adds a line unless it's a repeat, and returns true if it was added. `raw` is its text in the file, and
    /// `message` is the same without a collector's wrapping.
    pub(super) fn add(&mut self, mut line: Line, raw: &str, message: &str) -> bool {
        let file = line.location.file;
        self.files.resize_with(file + 1, Vec::new);

        let lines = &mut self.files[file];
        let is_banner = |banner: &&mut Line| {
            banner.at.is_none()
                && (banner.lifecycle.is_some() || matches!(banner.symptom, Some(Symptom::Error(_))))
        };
        for banner in lines.iter_mut().rev().take_while(is_banner).take(MAX_BANNERS) {
            banner.at = line.at;
            banner.is_time_borrowed = line.at.is_some();
        }

        if line.lifecycle == Some(Lifecycle::Stopped) && line.symptom == Some(Symptom::LostData) {
            // The server discards a group of its own to join the others, so its elections were irrelevant.
            while lines.pop_if(|last| last.source == line.source && last.role.is_some()).is_some() {}
            return false;
        }

        // After a vote, RabbitMQ names its old leader once more, but with the new term. Without the term, the
        // line repeats an earlier one. If there isn't one, only the term can show that the line is out of date.
        let follows_request = lines.last().and_then(Line::received).is_some();
        if line.is_ambiguous && line.leader.is_some() && follows_request && self.names.state().has_seen_leader
        {
            line.term = None;
        }

        self.last_problem = (line.symptom.is_some() && !line.is_ambiguous)
            .then(|| Line { text: raw.to_owned(), ..line.clone() });
        if line.lifecycle == Some(Lifecycle::Started) {
            // A new process has no failures left over from the old one's connections.
            self.contacts.retain(|(own_file, source, _), _| (*own_file, *source) != (file, line.source));
        }

        if self.is_repeated_complaint(&line, raw, message) {
            return false;
        }

        if line.shows_leader() {
            self.names.state().has_seen_leader = true;
        }
        if line.role == Some(Role::Leader)
            || line.lifecycle == Some(Lifecycle::Started)
            || line.symptom == Some(Symptom::SpaceAlarmCleared)
        {
            self.epoch += 1;
        }
        self.weight += weight(&line);

        if self.is_repeated_confirmation(&line) {
            return false;
        }

        line.text = quote::verbatim(raw);
        self.files[file].push(line);
        true
    }

    /// Returns true if a file's last line is a startup banner that is still waiting for a timestamp.
    pub(super) fn ends_with_start_banner(&self, file: usize) -> bool {
        let last = self.files.get(file).and_then(|lines| lines.last());
        last.is_some_and(|line| line.at.is_none() && line.lifecycle == Some(Lifecycle::Started))
    }

    /// Attributes an exception, such as `java.net.ConnectException: Connection refused`, to the problem just
    /// before it. Returns true if that added a line.
    pub(super) fn add_exception(&mut self, location: Location, text: &str) -> bool {
        let is_adjacent = |last: &Line| {
            last.location.file == location.file && last.location.line + MAX_DISTANCE >= location.line
        };
        let Some(problem) = self.last_problem.take().filter(is_adjacent) else { return false };

        let class =
            text.find("Exception").and_then(|end| text[..end].rfind(['.', ' '])).map_or(0, |at| at + 1);
        let exception = quote::message(text, class);
        let symptom = match (problem.symptom, link_errors::parse(text)) {
            (Some(Symptom::Unreachable(..) | Symptom::UnreachableAddress(..)), None)
            | (Some(Symptom::Unresolved(_)), _) => return false,
            (Some(Symptom::UnreachableAddress(address, _)), error) => {
                Symptom::UnreachableAddress(address, error)
            }
            (Some(Symptom::Unreachable(peer, _)), error) => Symptom::Unreachable(peer, error),
            (Some(Symptom::Error(message)), _) => Symptom::Error(format!("{message} … {exception}")),
            _ => Symptom::Error(exception),
        };

        // The exception is part of the problem's log entry, so the two lines are quoted together.
        let Line { location, at, is_time_borrowed, source, program, matched_file, server, .. } = problem;
        let line = Line {
            at,
            is_time_borrowed,
            source,
            program,
            matched_file,
            symptom: Some(symptom),
            is_sparse: true,
            ..Line::new(location, server)
        };
        let is_added = self.add(line, &format!("{} {}", problem.text.trim_end(), text.trim_start()), text);
        self.last_problem = None;
        is_added
    }

    /// Returns true if a line only confirms, as its server just did, that there is a leader. A busy leader
    /// writes millions of those.
    fn is_repeated_confirmation(&self, line: &Line) -> bool {
        let is_confirmation = (line.is_leader_only || line.unresolved_leader.is_some())
            && line.symptom.is_none()
            && line.at.is_some()
            && line.listed_voters.is_empty();

        let mut recent = self.files[line.location.file].iter().rev().take(MAX_SERVERS);
        let interval = |line: &Line| line.at.map(|at| at / CONFIRMATION_INTERVAL);
        is_confirmation
            && recent.find(|last| last.server == line.server).is_some_and(|last| {
                (last.is_leader_only, last.term, last.join, interval(last))
                    == (line.is_leader_only, line.term, line.join, interval(line))
                    && last.unresolved_leader == line.unresolved_leader
            })
    }

    /// Returns true if a line repeats a recent complaint, or reports a recovery that nothing led up to.
    fn is_repeated_complaint(&mut self, line: &Line, raw: &str, message: &str) -> bool {
        let key = |subject| (line.location.file, line.server, subject);
        if let Some(reply) = line.received() {
            // HashiCorp's Raft logs a request that it couldn't send as "denied". Any other reply is contact.
            let is_bare_denial =
                reply.granted == Some(false) && line.rejection.is_none() && line.term.is_none();
            let complaint = key(Subject::Peer(reply.from));
            if is_bare_denial && self.complaints.contains_key(&complaint) {
                return true;
            }
            // A vote request may arrive over a link that only works in one direction.
            if reply.kind.forces_term_update() || self.complaints.contains_key(&complaint) {
                self.record_contact(line, reply.from);
            }
        }

        let (subject, error) = match &line.symptom {
            Some(Symptom::Unreachable(peer, _)) if self.is_leftover(line, *peer, message) => return true,
            Some(Symptom::Unreachable(peer, error)) => (Subject::Peer(*peer), error.clone()),
            Some(Symptom::Reconnected(peer)) => return !self.record_contact(line, *peer),
            Some(Symptom::Unresolved(host)) => (Subject::Message(host.clone()), None),
            // Every crash keeps its own error.
            Some(Symptom::Error(_))
                if self.files[line.location.file]
                    .last()
                    .is_some_and(|last| last.location == line.location && last.stops_server()) =>
            {
                return false;
            }
            Some(Symptom::SpaceAlarm) => (Subject::SpaceAlarm, None),
            Some(
                Symptom::DiskProblem(_, quote)
                | Symptom::Stalled(quote)
                | Symptom::Refused(_, quote)
                | Symptom::Error(quote),
            ) => {
                // Repeats differ in their numbers, and one with an exception appended is news.
                let first_words = quote.split('…').flat_map(|part| part.split(' ').take(3)).collect();
                let error = link_errors::known(message)
                    .map(|(kind, text)| LinkError { kind, description: text.to_owned() });
                (Subject::Message(first_words), error)
            }
            _ => return false,
        };

        let now = line.at.unwrap_or(0);
        let key = key(subject);
        let lines = &mut self.files[line.location.file];
        let is_recent =
            |last: &&mut Complaint| last.epoch == self.epoch && now.abs_diff(last.at) < COMPLAINT_INTERVAL;
        let mut errors = Vec::new();
        if let Some(last) = self.complaints.get_mut(&key).filter(is_recent) {
            if !error.as_ref().is_some_and(|error| adds_information(error, &last.errors))
                && line.pause <= self.longest_pause
            {
                if let Some(kept) = lines
                    .get_mut(last.index)
                    .filter(|kept| kept.at == Some(last.at) && line.own_time() > kept.at)
                {
                    record_repeat(kept, line.location, raw, now.abs_diff(last.at));
                }
                return true;
            }
            errors = std::mem::take(&mut last.errors);
        }

        errors.extend(error);
        self.longest_pause = self.longest_pause.max(line.pause);
        self.complaints.insert(key, Complaint { at: now, index: lines.len(), epoch: self.epoch, errors });
        false
    }

    /// Records that a line's writer is in contact with a peer. Returns true if that ends a failure.
    fn record_contact(&mut self, line: &Line, peer: NodeId) -> bool {
        let has_recovered =
            self.complaints.remove(&(line.location.file, line.server, Subject::Peer(peer))).is_some();
        let contact = self.contacts.entry((line.location.file, line.source, peer)).or_default();
        contact.at = line.at;
        if has_recovered {
            contact.recovered_at = line.at;
        }
        has_recovered
    }

    /// Returns true if a failure is left over from before the link recovered.
    fn is_leftover(&self, line: &Line, peer: NodeId, message: &str) -> bool {
        let Some(contact) = self.contacts.get(&(line.location.file, line.source, peer)) else { return false };
        let is_recent = |then: Option<i64>| {
            line.at.zip(then).is_some_and(|(now, then)| now.abs_diff(then) < MAX_LEFTOVER)
        };
        let has_any = |phrases: [&str; 2]| phrases.iter().any(|phrase| message.contains(phrase));
        // On a link that hadn't failed, a timeout is the first sign of a new failure.
        (is_recent(contact.at) && has_any(PROBE_PHRASES))
            || (is_recent(contact.recovered_at) && has_any(TIMEOUT_PHRASES))
    }
}

/// Records a repeat of a retained complaint, unless one that is at least as late is known.
fn record_repeat(kept: &mut Line, location: Location, raw: &str, delay: u64) {
    if delay > kept.repeats_for() {
        kept.last_repeat = Some(Box::new(Repeat { location, text: quote::verbatim(raw), delay }));
    }
}

/// Returns true if an error says more than the earlier ones of the same complaint.
fn adds_information(error: &LinkError, earlier: &[LinkError]) -> bool {
    /// Unknown errors may differ in every line, so only this many are kept.
    const MAX_ERRORS: usize = 8;
    let is_vague = |error: &LinkError| error.kind >= LinkErrorKind::Interrupted;
    earlier.len() < MAX_ERRORS
        && !earlier.contains(error)
        && (!is_vague(error) || earlier.iter().all(is_vague))
}

/// Returns how much a line adds to its group's weight.
fn weight(line: &Line) -> usize {
    match line.symptom {
        None if line.role == Some(Role::Follower) || line.lifecycle.is_some() => 1,
        None if line.unresolved_leader.is_some() => 0,
        Some(Symptom::NoLeader) if line.is_ambiguous => 0,
        Some(Symptom::LostQuorum | Symptom::Ineligible(Ineligibility::NoQuorum)) => 10,
        _ => 3,
    }
}
