//! The facts that every part of the diagnosis draws on: the lines, the voters, and each server's final state.

use super::events::{self, Event, EventKind};
use super::leadership::{self, Leadership};
use super::{MINUTE, Onset, Position, Quote, SECOND, Servers, strays};
use crate::cluster::Server;
use crate::line::{Lifecycle, Line, Symptom};
use crate::order::Clocks;
use crate::parse::{FileEnd, MAX_SHUTDOWN};
use crate::{MAX_SKEW, MIN_VOTERS};
use protocol::NodeId;
use std::collections::BTreeMap;

/// A problem counts as current if it was logged this close to the end of the logs. Every supported program
/// retries an election more often than this.
const RECENT: u64 = 2 * MINUTE;
/// A log that ends this long before the others belongs to a server that may be dead.
const SILENT: u64 = 10 * SECOND;

/// The merged logs that a diagnosis is made from.
#[derive(Clone, Copy)]
pub(crate) struct Input<'a> {
    pub(crate) lines: &'a [Line],
    /// The time of each line, in microseconds since the first.
    pub(crate) times: &'a [u64],
    /// The timestamp of the first line, or `None` if no line has one and the times are made up.
    pub(crate) start: Option<i64>,
    /// Each server's ID or address.
    pub(crate) ids: &'a [String],
    /// The servers that some line mentions.
    pub(crate) mentioned: &'a Servers,
    /// The number of files that were given, or of the containers or hosts in them.
    pub(crate) logs: usize,
    /// The servers that are only known by the file they wrote.
    pub(crate) anonymous: &'a Servers,
    pub(crate) file_ends: &'a [Option<FileEnd>],
    /// The time of a line that a source logged well after its server had stopped, by file and source.
    pub(crate) survivors: &'a BTreeMap<(usize, usize), i64>,
    /// The last shutdown or crash that was left out, because its server isn't known.
    pub(crate) unclear_stop: Option<&'a Line>,
    /// The line at which each server failed to start, if nothing shows that it had stopped or that it's still running.
    pub(crate) unnoticed: &'a BTreeMap<NodeId, Position>,
    pub(crate) clocks: &'a Clocks,
}

/// The input, and what is derived from it once.
pub(super) struct Context<'a> {
    pub(super) input: Input<'a>,
    pub(super) lines: &'a [Line],
    pub(super) times: &'a [u64],
    /// The time at which the last file ends.
    pub(super) end: u64,
    pub(super) events: Vec<Event>,
    pub(super) leaderships: Vec<Leadership>,
    pub(super) voters: Voters,
    /// Each server's state at the end of its own log.
    pub(super) cluster: Vec<Server>,
    /// The servers that have lines of their own.
    pub(super) observed: Servers,
    /// The servers that don't always log when they find a leader.
    pub(super) quiet: Servers,
    /// The servers whose logs end with a shutdown, a crash or a sealed start.
    pub(super) down: Servers,
    /// The servers that now form a cluster of their own, and the lines at which they started as one.
    pub(super) strays: BTreeMap<NodeId, Position>,
    /// The servers that wrote to each file.
    writers: Vec<Servers>,
    /// The clock correction for each file, taken from the server that wrote its last recognised line.
    file_shifts: Vec<i64>,
}

impl<'a> Context<'a> {
    pub(super) fn new(input: Input<'a>) -> Context<'a> {
        let Input { lines, times, .. } = input;
        let (mut events, cluster) = events::extract(lines, input.ids.len());
        let strays = strays::find(lines, &events);
        events.retain(|event| !strays::is_foreign(&strays, event.server, event.position));

        let mut writers = vec![Servers::new(); input.file_ends.len()];
        let mut file_shifts = vec![0; writers.len()];
        let mut quiet = Servers::new();
        for line in lines {
            if let Some(servers) = writers.get_mut(line.location.file) {
                servers.insert(line.server);
                file_shifts[line.location.file] = input.clocks.shifts[line.server.slot()];
            }
            if line.is_ambiguous {
                quiet.insert(line.server);
            }
        }

        let observed: Servers =
            input.mentioned.iter().copied().filter(|server| cluster[server.slot()].is_observed).collect();
        let mut context = Context {
            input,
            lines,
            times,
            end: 0,
            leaderships: leadership::collect(lines, &events, &observed),
            events,
            voters: Voters::new(&input, &strays),
            cluster,
            observed,
            quiet,
            down: Servers::new(),
            strays,
            writers,
            file_shifts,
        };

        let file_ends = (0..context.writers.len()).filter_map(|file| context.file_end(file));
        context.end = file_ends.chain(times.last().copied()).max().unwrap_or(0);
        context.down =
            context.observed.iter().copied().filter(|server| context.stays_down(*server)).collect();
        context
    }

    fn stays_down(&self, server: NodeId) -> bool {
        let state = &self.cluster[server.slot()];
        if !state.is_down || state.is_sealed {
            return state.is_down;
        }

        self.last_lifecycle(server).is_none_or(|stop| self.ends_log(stop))
    }

    /// Returns true if a server's log doesn't go on for long after this stop or failure.
    fn ends_log(&self, stop: Position) -> bool {
        let Line { server, location, source, at, .. } = self.lines[stop];
        let last_line = self.last_line(server).map(|at| self.last_seen(at));
        let end = self.log_end(server).max(last_line.filter(|_| !self.lines[stop].is_time_borrowed));
        let survives =
            self.input.survivors.get(&(location.file, source)).is_some_and(|later| Some(*later) > at);

        !survives && end.is_none_or(|end| end.saturating_sub(self.times[stop]) <= MAX_SHUTDOWN)
    }

    /// Returns the failed starts that end a server's log, although neither it nor a peer had logged that it was gone.
    pub(super) fn unnoticed_failures(&self) -> impl Iterator<Item = (NodeId, Position)> {
        // A failure without a timestamp may have come just before any later line.
        let failures = self.input.unnoticed.iter().map(|(server, at)| (*server, *at));
        failures.filter(|(_, at)| self.lines[*at].is_time_borrowed || self.ends_log(*at))
    }

    /// Returns the errors of those that may have been duplicates, so that their servers may be running or not.
    pub(super) fn unclear_starts(&self) -> impl Iterator<Item = Quote> {
        let unclear = self.unnoticed_failures().filter(|(server, _)| !self.down.contains(server));
        unclear.filter_map(|(server, at)| self.first_error(server, at))
    }

    /// Returns the first error that a server logged at or after a position.
    pub(super) fn first_error(&self, server: NodeId, from: Position) -> Option<Quote> {
        self.lines.iter().enumerate().skip(from).find_map(|(at, line)| match &line.symptom {
            Some(Symptom::Error(message)) if line.server == server => {
                Some(Quote { server, at, message: message.clone() })
            }
            _ => None,
        })
    }

    /// Converts a timestamp from a file to microseconds since the first line. It's negative if it's earlier.
    pub(super) fn elapsed(&self, file: usize, timestamp: i64) -> Option<i64> {
        Some(timestamp.saturating_add(*self.file_shifts.get(file)?).saturating_sub(self.input.start?))
    }

    /// Returns the time of a file's last line, whatever that line is about.
    pub(super) fn file_end(&self, file: usize) -> Option<u64> {
        self.elapsed(file, self.input.file_ends.get(file)?.as_ref()?.at)?.try_into().ok()
    }

    /// Returns true if one line came after another by more than their clocks may differ. A full trace is ordered by its messages.
    pub(super) fn is_clearly_after(&self, later: Position, earlier: Position) -> bool {
        let [one, other] = [later, earlier].map(|at| &self.lines[at]);
        if one.server == other.server || !one.is_sparse || !self.has_timestamps() {
            return later > earlier;
        }
        self.between(earlier, later) > MAX_SKEW
    }

    pub(super) fn has_timestamps(&self) -> bool {
        self.input.start.is_some()
    }

    /// Returns true if there are logs from as many servers as there are voters, and from each known voter.
    pub(super) fn has_all_logs(&self) -> bool {
        self.observed.len() >= self.voters.count && self.voters.known.is_subset(&self.observed)
    }

    /// Returns the time from one line to another, or 0 if they are in the opposite order.
    pub(super) fn between(&self, from: Position, to: Position) -> u64 {
        self.times[to].saturating_sub(self.times[from])
    }

    /// Returns the time at which a line, or one of the repeats that were dropped, was last logged.
    pub(super) fn last_seen(&self, position: Position) -> u64 {
        self.times[position].saturating_add(self.lines[position].repeats_for())
    }

    /// Returns true if an event belongs to the outage that a leadership ended: it's a vote for that term or an earlier
    /// one, or a problem that hasn't been logged since the election. Missing data and wrong addresses outlast elections.
    pub(super) fn is_settled_by(&self, event: &Event, leadership: &Leadership) -> bool {
        let election = &self.lines[leadership.from];
        let is_earlier = election.shows_leader()
            && !election.is_leader_only
            && event.position < leadership.from
            && self.last_seen(event.position) <= self.times[leadership.from];

        match event.kind {
            EventKind::ReceivedVoteRequest(_, term) => {
                is_earlier || (term.is_some() && term <= leadership.term)
            }
            EventKind::Symptom(Symptom::LostData | Symptom::Moved { .. } | Symptom::ListensOnLoopback) => {
                false
            }
            EventKind::Symptom(_) | EventKind::ReceivedOwnRequest => is_earlier && !event.kind.is_search(),
            _ => false,
        }
    }

    pub(super) fn is_recent(&self, position: Position) -> bool {
        self.end.saturating_sub(self.last_seen(position)) < RECENT
    }

    pub(super) fn onset(&self, at: Position, may_be_earlier: bool) -> Onset {
        Onset { at, may_be_earlier: may_be_earlier && self.has_timestamps() }
    }

    pub(super) fn id(&self, server: NodeId) -> &str {
        &self.input.ids[server.slot()]
    }

    /// Returns true if a server has a recognised line at or after a position.
    pub(super) fn has_logged_since(&self, server: NodeId, position: Position) -> bool {
        self.lines[position..].iter().any(|line| line.server == server)
    }

    /// Returns the line in which a server last started or stopped.
    pub(super) fn last_lifecycle(&self, server: NodeId) -> Option<Position> {
        self.lines.iter().rposition(|line| line.server == server && line.lifecycle.is_some())
    }

    /// Returns true if a server logged a start in the given lines.
    pub(super) fn has_started(&self, server: NodeId, from: Position, to: Position) -> bool {
        let lines = self.lines.get(from..=to).unwrap_or_default();
        lines.iter().any(|line| line.server == server && line.lifecycle == Some(Lifecycle::Started))
    }

    /// Returns the server that wrote a file, if there is exactly one.
    pub(super) fn sole_writer(&self, file: usize) -> Option<NodeId> {
        self.writers.get(file).filter(|servers| servers.len() == 1)?.first().copied()
    }

    /// Returns the time at which a server's log ends. It's unknown if the server shares a file with others,
    /// or if the last line of a file has no timestamp.
    pub(super) fn log_end(&self, server: NodeId) -> Option<u64> {
        let last_line = self.last_line(server)?;
        let file = self.lines[last_line].location.file;
        self.sole_writer(file)?;
        self.input.file_ends[file].as_ref().filter(|end| end.is_exact)?;

        // The last line of a file that is out of order may not be its latest.
        self.file_end(file).filter(|end| *end >= self.times[last_line])
    }

    pub(super) fn last_line(&self, server: NodeId) -> Option<Position> {
        self.lines.iter().rposition(|line| line.server == server)
    }

    /// Returns true unless a server has stopped, or its log has.
    pub(super) fn is_running(&self, server: NodeId) -> bool {
        !self.down.contains(&server) && !self.is_silent(server)
    }

    /// Returns true if a server's log ends well before the others.
    pub(super) fn is_silent(&self, server: NodeId) -> bool {
        self.log_end(server).is_some_and(|end| self.end - end > SILENT)
    }
}

/// The voting members of the cluster, as far as the logs show them.
pub(super) struct Voters {
    pub(super) known: Servers,
    /// The number of voters. It's a lower bound unless `are_listed` is true.
    pub(super) count: usize,
    /// True if a line lists the voters. Otherwise every server that is mentioned counts as one.
    pub(super) are_listed: bool,
    /// True if the list is one that a server logged at startup, so the membership may have changed since.
    pub(super) is_from_startup: bool,
}

impl Voters {
    /// Takes the voters from the last reliable list.
    fn new(input: &Input, strays: &BTreeMap<NodeId, Position>) -> Voters {
        let newest_first = || {
            let lines = input.lines.iter().enumerate().rev();
            lines.filter(|(at, line)| !strays::is_foreign(strays, line.server, *at)).map(|(_, line)| line)
        };

        let leaders_list = newest_first().filter(|line| line.is_leader_only).find_map(Line::voters);
        // The list that a server logs at startup is stale if the server has just joined as a non-voter
        // (it won't log its promotion), or if it was removed while it was down.
        let is_stale = |line: &Line| {
            let was_removed = leaders_list.is_some_and(|voters| !voters.contains(&line.server));
            line.lifecycle.is_some() && (was_removed || !line.listed_voters.contains(&line.server))
        };

        match newest_first().filter(|line| !is_stale(line)).find_map(|line| Some((line, line.voters()?))) {
            Some((line, list)) => {
                let known: Servers = list.iter().copied().collect();
                Voters {
                    count: known.len(),
                    known,
                    are_listed: true,
                    is_from_startup: line.lifecycle.is_some(),
                }
            }
            None => Voters {
                known: input.mentioned.clone(),
                count: input.ids.len().max(MIN_VOTERS),
                are_listed: false,
                is_from_startup: false,
            },
        }
    }

    pub(super) fn contains(&self, server: NodeId) -> bool {
        self.known.contains(&server)
    }

    /// Returns true if there is no quorum without this many voters.
    pub(super) fn is_quorum_lost_without(&self, missing: usize) -> bool {
        missing * 2 >= self.count
    }

    /// Returns true if `server` can't form a quorum without `peers`.
    pub(super) fn are_needed<'a>(&self, server: NodeId, peers: impl IntoIterator<Item = &'a NodeId>) -> bool {
        let missing = peers.into_iter().filter(|peer| **peer != server && self.contains(**peer)).count();
        missing > 0 && self.is_quorum_lost_without(missing)
    }
}
