//! Streams log files and translates their lines into [`Line`]s. Each line is parsed on its own, so a file
//! may mix formats.
//!
//! `direction` ensures that the oldest line comes first, and `seams` separates logs that were joined. Most lines
//! of most logs are irrelevant, and files may be larger than memory, so `scan` rejects lines in a single cheap
//! pass. The rest are unwrapped from their log collector's format, routed to their Raft group and parsed by
//! `formats`. Finally `retain` drops the repeats.

mod author;
mod direction;
mod docker;
mod error_log;
mod etcd_events;
mod etcd_raft;
mod fields;
mod finder;
mod formats;
mod hashicorp;
mod json;
mod link_errors;
mod meaning;
mod own_format;
mod pattern;
mod pause;
mod phrases;
mod programs;
mod quote;
mod retain;
mod rotation;
mod scan;
mod seams;
mod simulator;
mod survivors;
mod tables;

pub(crate) use direction::MAX_HELD_BYTES;
pub(crate) use error_log::ErrorLine;
pub(crate) use finder::Finder;
pub(crate) use own_format::OwnFormat;
pub(crate) use retain::GroupLines;
pub use rotation::PREVIEW_BYTES;
pub(crate) use rotation::{Part, locate};
pub(crate) use scan::Severity;
pub(crate) use survivors::MAX_SHUTDOWN;

use crate::line::{Line, Location, Symptom};
use crate::program::{Program, Recogniser};
use direction::Backlog;
use error_log::RecentErrors;
use files::time::{DAY, Time};
use files::{Notes, Reader, Refused, Unwrapped, Wrapping};
use meaning::Meaning;
use phrases::Vocabulary;
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use tables::{FIRST_RANGE, GOSSIP, UNMARKED};

/// The most recognised lines that can be analysed together. Other lines don't count.
pub const MAX_LINES: usize = 400_000;
/// How many invalid lines are recorded individually.
const MAX_SKIPPED: usize = 100;
/// How many groups get a copy of a line that concerns them all. A server may have thousands.
const MAX_GROUPS: usize = 16;
/// How many lines at the start of a file are searched for headings and for the program's markers.
const HEAD_LINES: usize = 1000;
/// The highest index allowed. JavaScript's integers are exact up to here, and no real index comes close.
const MAX_INDEX: u64 = 1 << 53;
/// The highest term allowed. The page stores terms in 32 bits.
const MAX_TERM: u64 = u32::MAX as u64;

/// A line that was skipped because it's invalid.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SkippedLine {
    /// The file and line number.
    pub location: Location,
    /// The column of the error, in characters from 1.
    pub column: usize,
    /// What is wrong.
    pub text: String,
}

/// The lines that mention a Raft term but weren't recognised.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Unrecognised {
    /// How many there are.
    pub count: usize,
    /// The location and text of the first.
    pub first: Option<(Location, String)>,
}

/// The last line of a file.
#[derive(Clone, Debug)]
pub(crate) struct FileEnd {
    pub(crate) location: Location,
    pub(crate) text: String,
    pub(crate) at: i64,
    /// False if the last line has no timestamp, and `at` is that of an earlier line.
    pub(crate) is_exact: bool,
}

/// Why a line is invalid.
#[derive(Debug)]
enum ParseError {
    /// The named JSON field is wrong.
    Field(String, String),
    /// The line is malformed at this column.
    Syntax(usize, String),
    /// The whole file is a trace of another protocol, so its other lines would be misread.
    OtherProtocol(String),
}

impl From<String> for ParseError {
    fn from(message: String) -> ParseError {
        ParseError::Syntax(1, message)
    }
}

/// The events in one line of a file. There may be none, or several.
type Parsed = Result<Vec<Line>, ParseError>;

/// A streaming parser for log files. First [`preview`](Logs::preview) every file. Then call
/// [`begin`](Logs::begin), [`push`](Logs::push) and [`end`](Logs::end) for each, in the
/// [`reading_order`](Logs::reading_order).
#[derive(Debug, Default)]
pub struct Logs {
    /// The Raft group that was requested.
    pub(crate) wanted: Option<String>,
    /// True if the busiest group became the wanted one because there were too many lines to keep them all.
    pub(crate) has_dropped_groups: bool,
    /// The name of each log. A rotated log is named after its newest file.
    pub(crate) files: Vec<String>,
    pub(crate) parts: Vec<Part>,
    previews: rotation::Previews,
    /// The files that `grep` names. [`Line::matched_file`] counts them from 1.
    matched_files: Vec<String>,
    /// The time of a line that a source logged well after its server had stopped, by file and source.
    pub(crate) survivors: BTreeMap<(usize, usize), i64>,
    /// The containers and hosts that log collectors name. [`Line::source`] counts them from 1.
    pub(crate) sources: Vec<String>,
    /// The lines of each Raft group. Those that name no group are filed under an empty name.
    pub(crate) groups: BTreeMap<String, GroupLines>,
    pub(crate) skipped: Vec<SkippedLine>,
    pub(crate) skipped_count: usize,
    /// The number of recognised lines that mention a term.
    pub(crate) recognised: usize,
    pub(crate) unrecognised: Unrecognised,
    pub(crate) own_format: OwnFormat,
    /// The first line's offset from UTC, in microseconds.
    pub(crate) utc_offset: Option<i64>,
    pub(crate) file_ends: Vec<Option<FileEnd>>,
    pub(crate) is_other_protocol: bool,
    /// True once a file has had a line that isn't blank.
    pub(crate) has_text: bool,
    pub(crate) recogniser: Recogniser,
    /// The last warnings and errors of each finished file.
    pub(crate) errors: Vec<ErrorLine>,
    /// The logs that were separated from each other within one file.
    pub(crate) joined: BTreeSet<usize>,
    /// A line from each stretch of a file whose server is unclear.
    pub(crate) unattributed: Vec<Line>,
    seams: seams::Seams,
    programs: programs::ServerPrograms,
    /// The vocabulary whose marker was seen last. Other programs' phrases are coincidences then.
    last_marked: Option<&'static Vocabulary>,
    /// The number of lines retained in all groups.
    retained: usize,
    file: CurrentFile,
}

/// The parser's state within one log, which carries over from one rotated file to the next.
#[derive(Debug, Default)]
struct CurrentFile {
    reader: Option<(Reader, Backlog)>,
    /// The number of lines so far.
    lines: usize,
    stops: survivors::Stops,
    /// The last line that isn't a continuation. It gives the time at which the file ends.
    last_line: String,
    last_location: Location,
    /// The time of the last recognised line.
    at: Option<Time>,
    /// The last Raft group that a line named.
    group: String,
    /// The source named by the last heading, such as `==> n1.log <==`.
    heading: usize,
    /// A line that wasn't recognised, but may continue in the next one.
    unfinished: Option<(Location, String)>,
    /// The number of lines that were recognised.
    parsed: usize,
    errors: RecentErrors,
}

/// A line after the first, cheap look at it.
struct Scanned<'a> {
    raw: &'a str,
    /// The same line without Docker's record around it.
    own: Cow<'a, str>,
    scan: scan::Scan,
}

impl Scanned<'_> {
    fn new(raw: &str) -> Scanned<'_> {
        let own = docker::message(raw);
        Scanned { raw, scan: scan::scan(&own), own }
    }
}

/// A relevant line on its way to the parsers.
struct Input<'a> {
    location: Location,
    raw: &'a str,
    /// The same line without Docker's record around it.
    message: &'a str,
    unwrapped: Unwrapped<'a>,
    /// The collector formats that were stripped.
    layers: Vec<Wrapping>,
    /// The vocabulary whose marker the line contains.
    vocabulary: Option<&'static Vocabulary>,
}

impl Logs {
    /// Creates a parser. `group` selects a Raft group; by default, all of them are checked.
    pub fn new(group: Option<&str>) -> Logs {
        Logs { wanted: group.map(str::to_owned), ..Logs::default() }
    }

    /// Announces a file, with up to [`PREVIEW_BYTES`] from its start. This lets a log's rotated files be read
    /// as one.
    pub fn preview(&mut self, name: &str, beginning: &[u8]) {
        self.previews.add(name, beginning);
    }

    /// Returns the indexes of the previewed files, in the order in which to read them.
    pub fn reading_order(&self) -> Vec<usize> {
        self.previews.order()
    }

    /// Starts a new file.
    pub fn begin(&mut self, name: &str) {
        let end = rotation::outer_time(&self.file.last_line).or(self.file.at.map(|at| at.micros));
        // The preview of a file that is newest first doesn't show when it begins.
        let previous = self.parts.last().filter(|previous| previous.reversal.is_none());
        let log = previous.and_then(|previous| self.previews.common_log(&previous.name, end, name));
        if let Some((log, known)) = log.zip(self.files.last_mut()) {
            log.clone_into(known);
        } else {
            self.open_log(name.to_owned());
        }

        let after = Location { file: self.files.len() - 1, line: self.file.lines };
        self.parts.push(Part { name: name.to_owned(), after, notes: Notes::default(), reversal: None });
        self.file.reader = Some((Reader::default(), Backlog::default()));
        self.seams = seams::Seams::default();
    }

    /// Parses the next chunk of the file. Chunks may have any size.
    ///
    /// # Errors
    /// If the file isn't text, or more than [`MAX_LINES`] lines have been recognised.
    pub fn push(&mut self, bytes: &[u8]) -> Result<(), String> {
        let Some((mut reader, mut backlog)) = self.file.reader.take() else { return Ok(()) };
        reader
            .push(bytes, &mut |number, text| self.take(&mut backlog, number, text))
            .map_err(|why| self.unreadable(&why))?;
        self.file.reader = Some((reader, backlog));
        self.enforce_limit()
    }

    /// Finishes the file.
    ///
    /// # Errors
    /// The same as for [`Logs::push`].
    pub fn end(&mut self) -> Result<(), String> {
        let Some((reader, mut backlog)) = self.file.reader.take() else { return Ok(()) };
        let notes = reader.end(&mut |number, text| self.take(&mut backlog, number, text));
        let reversal = backlog.end(&mut |number, text| self.line_or_hold(number, text));
        self.release();
        let notes = notes.map_err(|why| self.unreadable(&why))?;
        if let Some(part) = self.parts.last_mut() {
            part.notes.add(&notes);
            part.reversal = reversal;
        }

        self.file_ends[self.files.len() - 1] = self.file_end(&self.file.last_line, self.file.last_location);
        self.enforce_limit()
    }

    /// Describes the end of the current log, given its last line.
    fn file_end(&self, text: &str, location: Location) -> Option<FileEnd> {
        let last = self.file.at.and(formats::unwrap(text, &mut drop).at);
        let (end, _) = files::time::following(self.file.at, last);
        end.map(|end| FileEnd {
            location,
            text: quote::verbatim(text),
            at: end.micros,
            is_exact: is_same_time_of_day(last, Some(end)),
        })
    }

    fn open_log(&mut self, name: String) {
        self.close_log();
        self.files.push(name);
        self.file_ends.push(None);
    }

    /// Finishes the current log, once no more of its rotated files can follow.
    fn close_log(&mut self) {
        let CurrentFile { at, errors, .. } = std::mem::take(&mut self.file);
        let errors = errors.finish(at, &mut |source| self.source(source));
        self.errors.extend(errors);
    }

    /// Finishes the last log, and leaves out what other programs wrote. Only now is it known which is the server.
    pub(crate) fn finish(&mut self) {
        self.close_log();
        for lines in self.groups.values_mut().flat_map(|group| &mut group.files) {
            lines.retain(|line| !self.programs.is_foreign(line.program.as_deref()));
        }
        self.errors.retain(|error| !self.programs.is_foreign(error.program.as_deref()));
    }

    /// Returns the last critical error, if there is one.
    pub(crate) fn critical_error(&self) -> Option<&ErrorLine> {
        self.errors.iter().rfind(|error| error.severity == Severity::Critical)
    }

    fn unreadable(&self, why: &Refused) -> String {
        format!("{}: {why}", self.parts.last().map_or("", |part| &part.name))
    }

    /// Keeps the retained lines within [`MAX_LINES`], if necessary by dropping all but the busiest group.
    fn enforce_limit(&mut self) -> Result<(), String> {
        if self.retained > MAX_LINES && self.groups.len() > 1 && self.wanted.is_none() {
            let busiest = self.groups.iter().max_by_key(|(_, group)| group.weight);
            let wanted = self.wanted.insert(busiest.map_or_default(|(name, _)| name.clone()));
            for (_, group) in self.groups.iter_mut().filter(|(name, _)| *name != wanted) {
                *group = GroupLines::default();
            }
            self.has_dropped_groups = true;
            self.retained = self.groups.values().flat_map(|group| &group.files).map(Vec::len).sum();
        }

        if self.retained <= MAX_LINES {
            return Ok(());
        }
        Err(format!(
            "the logs contain more than {MAX_LINES} Raft events. Narrow them down to the time of the incident, for example with “grep 'T12:'”"
        ))
    }

    /// Takes the file's next line. It's cleaned first, so that no filter or quotation sees its colour codes.
    fn take(&mut self, backlog: &mut Backlog, number: usize, raw: &str) {
        // Docker's JSON files spell the escape character out. One that is escaped twice is left for `unwrap`.
        let is_spelled_out = raw.contains(r"\u001b[") && !raw.contains(r"\\u001b[");
        let unescaped = is_spelled_out.then(|| raw.replace(r"\u001b[", "\u{1b}["));

        let text = files::clean(unescaped.as_deref().unwrap_or(raw), &mut |wrapping| {
            if let Some(part) = self.parts.last_mut() {
                part.notes.count(wrapping);
            }
        });
        backlog.push(number, &text, &mut |number, text| self.line_or_hold(number, text));
    }

    fn line(&mut self, number: usize, &Scanned { raw, ref own, scan }: &Scanned) {
        let location @ Location { line: number, .. } = self.location(number);
        self.file.lines = number;
        self.has_text = self.has_text || !raw.trim().is_empty();
        let is_foreign = self.programs.has_foreign_text(raw);
        if !is_foreign
            && (raw.starts_with(|c: char| !c.is_whitespace()) || files::time::leading_time(raw).is_some())
        {
            raw.clone_into(&mut self.file.last_line);
            self.file.last_location = location;
        }

        if ends_with_level(own) {
            self.file.unfinished = Some((location, raw.trim_end().to_owned()));
            return;
        }
        let joined = self.file.unfinished.take().and_then(|(at, start)| Some((at, join(&start, own)?)));
        let (start, text) = joined.as_ref().map_or((location, raw), |(start, text)| (*start, text));
        let message = if joined.is_some() { &docker::message(text) } else { own };

        if (number <= HEAD_LINES || message.ends_with("<=="))
            && let Some(name) = fields::heading(message)
        {
            self.file.heading = self.source(name);
        }
        if !is_foreign
            && let Some((source, at)) = self.file.stops.survivor(raw, self.file.heading, &self.sources)
        {
            self.survivors.insert((location.file, source), at);
        }
        if number <= HEAD_LINES {
            self.recogniser.count_markers(&docker::unescaped(text));
        }

        let scan = if joined.is_some() { scan::scan(message) } else { scan };
        // A stack frame names a class such as `Leader`, but says nothing about the server's current role.
        if own.trim_start().starts_with("at ") && (own.contains(".java:") || own.ends_with("(Native Method)"))
        {
            return;
        }

        if scan.has_exception && joined.is_none() && (is_continuation(own) || starts_with_java_class(own)) {
            for name in [self.file.group.as_str(), ""] {
                let is_retained =
                    self.groups.get_mut(name).is_some_and(|group| group.add_exception(location, own));
                self.retained += usize::from(is_retained);
            }
        }

        let is_recognised =
            (scan.is_relevant || simulator::is_event(message)) && self.route(start, text, message);
        if !is_recognised {
            self.own_format.add_unrecognised(location, own, scan.is_relevant);
        }

        let CurrentFile { errors, heading, at, .. } = &mut self.file;
        errors.add(&error_log::RawLine {
            location,
            text: raw,
            message: own,
            scan,
            is_recognised,
            heading: *heading,
            at: *at,
        });
    }

    /// Parses a line for each Raft group that it concerns. Returns true if it was recognised.
    fn route(&mut self, location: Location, raw: &str, message: &str) -> bool {
        let mut layers = Vec::new();
        let unwrapped = formats::unwrap(raw, &mut |layer| layers.push(layer));
        let vocabulary = formats::marked_vocabulary(&unwrapped.text);
        self.last_marked = vocabulary.or(self.last_marked);
        let input = Input { location, raw, message, unwrapped, layers, vocabulary };

        let mut is_recognised = false;
        for name in self.groups_of(&input) {
            let is_wanted = self.wanted.as_ref() == Some(&name);
            let has_room = self.groups.len() <= MAX_GROUPS || is_wanted;
            let known = self.groups.remove(&name).or_else(|| Some(self.groups.get("")?.fork(has_room)));
            let mut group = known.unwrap_or_default();
            if self.wanted.is_none() || is_wanted || name.is_empty() {
                is_recognised |= self.parse(&mut group, &input);
            }
            self.groups.insert(name, group);
        }
        is_recognised
    }

    /// Returns the names of the Raft groups that a line concerns.
    fn groups_of(&mut self, input: &Input) -> BTreeSet<String> {
        let text = &input.unwrapped.text;
        let named = formats::group_name(text, input.vocabulary);
        let mut names = BTreeSet::from([named.unwrap_or_default().to_owned()]);
        if let Some(name) = named {
            name.clone_into(&mut self.file.group);
        } else if self.groups.keys().any(|name| !name.is_empty())
            && let Some((_, meaning)) = phrases::find(input.vocabulary.unwrap_or(&UNMARKED), text)
        {
            // An application's lines continue whatever its Raft library last said about a group.
            let own = if input.vocabulary.is_some() { "" } else { &self.file.group };
            names = BTreeSet::from([own.to_owned()]);
            if Meaning::concerns_all_groups(meaning) {
                // Starting at the requested group ensures that it gets a copy.
                let all = self.groups.range(self.wanted.clone().unwrap_or_default()..).map(|(name, _)| name);
                names.extend(all.filter(|name| !name.is_empty() && *name != own).take(MAX_GROUPS).cloned());
            }
        }

        if self.groups.contains_key(FIRST_RANGE) && input.raw.contains(GOSSIP) {
            names.insert(FIRST_RANGE.to_owned());
        }
        names
    }

    /// Parses a line into one group. Returns true if it was recognised.
    fn parse(&mut self, group: &mut GroupLines, input: &Input) -> bool {
        let Input { location, raw, ref unwrapped, vocabulary, .. } = *input;
        let source = unwrapped.source.as_ref().map_or(self.file.heading, |name| self.source(name));
        group.names.writer = (location.file, source);
        let (lines, program) = match formats::parse(input, self.last_marked, group) {
            Ok(parsed) => parsed,
            Err(error) => {
                self.skip(location, raw, error);
                return false;
            }
        };

        self.count_terms(input, !lines.is_empty());
        if let (Some(Program::JsonLines), Some(fields)) = (program, &unwrapped.object) {
            self.own_format.add(location, raw, fields);
        }

        if lines.is_empty() {
            self.file.unfinished = (vocabulary.is_some() || is_truncated_json(input.message))
                .then(|| (location, raw.trim_end().to_owned()));
            return false;
        }

        if let Some(program) = program {
            self.recogniser.count_parsed(program);
        }
        // In a shared log such as the journal, the first lines may all be from other programs.
        self.file.parsed += 1;
        if self.file.parsed <= HEAD_LINES && location.line > HEAD_LINES {
            self.recogniser.count_markers(&docker::unescaped(raw));
        }
        if let Some(part) = self.parts.last_mut() {
            input.layers.iter().for_each(|layer| part.notes.count(*layer));
        }

        let matched_file = unwrapped.file.as_ref().map_or(0, |name| number_of(&mut self.matched_files, name));
        let has_own_time = self.advance_clock(group, input);
        let is_crash = lines.iter().any(|line| line.symptom == Some(Symptom::Crashed));
        let is_failed_start = is_crash && group.ends_with_start_banner(location.file);

        for mut line in lines {
            // A startup or shutdown banner has no timestamp, and is ordered with the next line. So is a crash
            // that directly follows a startup banner.
            let is_banner = !has_own_time && (is_failed_start || (line.lifecycle.is_some() && !is_crash));
            line.is_time_borrowed = !has_own_time && line.at.is_none() && self.file.at.is_some();
            line.at = line.at.or(self.file.at.filter(|_| !is_banner).map(|at| at.micros));
            line.source = source;
            line.matched_file = matched_file;
            line.program = programs::subject(unwrapped);
            line.is_from_systemd = unwrapped.program.as_deref() == Some("systemd");
            self.programs.add(&line, input.message);
            self.file.stops.add(&line);

            if matches!(line.symptom, Some(Symptom::DiskProblem(..) | Symptom::Stalled(_))) {
                line.pause = pause::pause(&unwrapped.text);
            }
            if is_bounded(&line) {
                self.retained += usize::from(group.add(line, raw, &unwrapped.text));
            } else {
                self.skip(
                    location,
                    raw,
                    format!("an index exceeds {MAX_INDEX}, or a term exceeds {MAX_TERM}").into(),
                );
            }
        }
        true
    }

    /// Counts a line as recognised or unrecognised, if it mentions a term.
    fn count_terms(
        &mut self,
        Input { location, raw, unwrapped, vocabulary, .. }: &Input,
        is_recognised: bool,
    ) {
        if !fields::mentions_term(&unwrapped.text) {
            return;
        }

        if is_recognised {
            self.recognised += 1;
        } else if unwrapped.object.is_none()
            && vocabulary.is_none()
            && !formats::is_ignorable(&unwrapped.text)
        {
            self.unrecognised.count += 1;
            self.unrecognised.first.get_or_insert_with(|| (*location, quote::verbatim(raw)));
        }
    }

    /// Updates the file's current time. Returns false if the line has no timestamp of its own.
    fn advance_clock(&mut self, group: &mut GroupLines, input: &Input) -> bool {
        let previous = self.file.at;
        let is_plausible =
            |time: &Time| previous.is_none_or(|previous| (time.micros - previous.micros).abs() < DAY);
        let own = input.unwrapped.at.or_else(|| files::time::within(input.message).filter(is_plausible));
        self.utc_offset = self.utc_offset.or(own.map(|time| time.utc_offset));

        // The journal omits the year. If a later line gives it, the earlier ones move to that year.
        let (at, shift) = files::time::following(previous, own);
        self.file.at = at;
        if shift != 0 {
            for line in group.files.get_mut(input.location.file).into_iter().flatten() {
                line.at = line.at.map(|at| at.saturating_add(shift));
            }
        }
        is_same_time_of_day(own, at)
    }

    /// Returns the number of a container or host, counted from 1.
    fn source(&mut self, name: &str) -> usize {
        number_of(&mut self.sources, name)
    }

    fn skip(&mut self, location: Location, raw: &str, error: ParseError) {
        let column_of =
            |field: &str| raw.find(&format!("\"{field}\"")).map_or(1, |at| raw[..at].chars().count() + 1);
        let (column, text) = match error {
            ParseError::Field(field, text) => (column_of(&field), text),
            ParseError::Syntax(column, text) => (column, text),
            ParseError::OtherProtocol(text) => {
                self.is_other_protocol = true;
                (column_of("protocol"), text)
            }
        };

        self.skipped_count += 1;
        if self.skipped_count <= MAX_SKIPPED {
            self.skipped.push(SkippedLine { location, column, text });
        }
    }
}

/// Returns true if a line's timestamp was adopted. One without a date isn't, if it's far from the line before.
fn is_same_time_of_day(own: Option<Time>, adopted: Option<Time>) -> bool {
    let time_of_day = |time: Time| time.micros.saturating_add(time.utc_offset).rem_euclid(DAY);
    own.is_some() && own.map(time_of_day) == adopted.map(time_of_day)
}

/// Returns true if every index and term in a line is small enough that later arithmetic can't overflow.
fn is_bounded(line: &Line) -> bool {
    let message = line.message.as_ref().map(|(_, message)| message);
    let mut ids = line.last.into_iter().chain(message.and_then(|message| message.after));
    let carried = message.and_then(|message| message.entries.as_ref()).into_iter().flatten();
    let single = [line.commit, line.snapshot, message.and_then(|message| message.match_index)];
    let terms = [line.term, message.and_then(|message| message.term)];

    let fits = |index: u64, term: Option<u64>| index <= MAX_INDEX && term <= Some(MAX_TERM);
    line.entries.iter().chain(carried).all(|entry| entry.index > 0 && fits(entry.index, Some(entry.term)))
        && ids.all(|id| fits(id.index, id.term))
        && single.into_iter().flatten().all(|index| fits(index, None))
        && terms.into_iter().all(|term| fits(0, term))
}

/// Returns a name's position in a list, counted from 1, and adds it if it's new.
fn number_of(names: &mut Vec<String>, name: &str) -> usize {
    if let Some(index) = names.iter().position(|known| known == name) {
        return index + 1;
    }
    names.push(name.to_owned());
    names.len()
}

/// Joins a line to the unfinished one before it, if it's a continuation. People and programs wrap long lines.
fn join(unfinished: &str, next: &str) -> Option<String> {
    let start = docker::message(unfinished);
    let start = start.trim_end();

    // The lines of a logger without timestamps all begin alike.
    let is_sibling = || start.get(..3) == next.get(..3) && !has_time(start);
    if !ends_with_level(start)
        && (start.len() >= phrases::MAX_LENGTH || !is_continuation(next) || is_sibling())
    {
        return None;
    }

    // A terminal wraps JSON anywhere, but people wrap text at a space.
    let whole =
        if is_truncated_json(start) { [start, next].concat() } else { [start, next.trim_start()].join(" ") };
    Some(docker::with_message(unfinished, whole))
}

/// Returns true if a line doesn't look like the start of a log entry.
fn is_continuation(text: &str) -> bool {
    !text.contains("{\"") && !has_time(text)
}

/// Returns true if the text after a line's timestamp starts with a class such as `java.net.ConnectException`.
fn starts_with_java_class(text: &str) -> bool {
    let (_, message) = files::time::leading(text);
    message.starts_with("java.")
}

fn has_time(text: &str) -> bool {
    pattern::find(":#:#", text).is_some()
}

/// Returns true if a line ends with its level. Camunda puts the message on the next line.
fn ends_with_level(text: &str) -> bool {
    ["] TRACE", "] DEBUG", "] INFO", "] WARN", "] ERROR"].iter().any(|level| text.trim_end().ends_with(level))
}

fn is_truncated_json(text: &str) -> bool {
    text.starts_with("{\"") && !text.trim_end().ends_with('}')
}
