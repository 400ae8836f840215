//! The report that `consensus trace` prints, and the notes on how the files were read.

use super::advice::lines_to_look_for;
use super::{Answer, Writer, duration, list};
use crate::diagnosis::{Citation, CitedLine, ErrorSummary, Leadership};
use crate::line::Location;
use crate::parse::{Part, locate};
use crate::program::Program;
use crate::{Logs, Observed, SkippedLine};
use files::time::{DAY, format_month_and_day, time_of_day};
use protocol::NodeId;
use protocol::phrase::counted;

/// How many skipped lines, other groups and leaders are listed individually.
const MAX_SKIPPED: usize = 5;
const MAX_GROUPS: usize = 5;
const MAX_LEADERS: usize = 20;

/// A smaller timestamp counts from a program's start rather than from 1970.
const MIN_DATE: i64 = 1_000_000_000_000;

impl Observed {
    /// Returns the answer, the evidence, the recent errors, the timeline and notes on the input.
    pub fn report(&self) -> String {
        let Answer { headline, details, advice, timeline, open_questions, program } = self.answer();

        let mut summary = vec![headline];
        summary.extend(details.into_iter().chain(open_questions));
        let advice = advice.into_iter().flat_map(|advice| {
            let lesson = advice.lesson.map(|(_, title)| format!("Related lesson: “{title}”"));
            std::iter::once(format!("Next step: {}", advice.text)).chain(lesson)
        });

        let evidence = self.diagnosis.evidence.iter().map(|citation| self.quote(*citation));
        let timeline = self.timed_rows(timeline);
        let mut sections = vec![summary.join("\n"), advice.collect::<Vec<_>>().join("\n")];
        sections.extend(self.violation_sections());
        sections.extend([
            section("Evidence", evidence),
            section(
                "Most frequent recent warnings and errors (latest line of each kind)",
                self.error_lines(),
            ),
            section("Timeline", timeline),
            section("Leaders", self.leader_lines()),
            section(
                "Input",
                program.map(|program| format!("Program: {program}")).into_iter().chain(self.input_lines()),
            ),
        ]);

        sections.extend(self.all_clear());
        sections.retain(|section| !section.is_empty());
        sections.join("\n\n")
    }

    /// Lists the invariants that were checked and held, and those that the logs give no way to check.
    pub fn invariants_report(&self) -> String {
        let held = self.held().map(|rule| rule.name.to_owned());
        let unchecked = self.verdict.unchecked().map(|rule| format!("{}: needs {}", rule.name, rule.needs));
        let mut sections = vec![
            section("Invariants that hold in these logs", held),
            section("Invariants not checked", unchecked),
        ];
        sections.retain(|section| !section.is_empty());
        sections.join("\n\n")
    }

    /// Formats the time of a line, or its position if the logs have no timestamps. A whole second has no
    /// fraction, because its line may come after others from the same second.
    pub fn when(&self, position: usize) -> String {
        self.when_cited(position.into()).trim_end_matches(".000").to_owned()
    }

    pub(crate) fn when_cited(&self, citation: Citation) -> String {
        self.time_on(citation).unwrap_or_else(|| "no timestamp".to_owned())
    }

    /// Like [`Observed::when`], but returns `None` for a line without a timestamp among lines that have them.
    pub(super) fn time_on(&self, citation: Citation) -> Option<String> {
        match self.start {
            Some(_) => self.cited(citation).at.map(|at| self.clock_time(at)),
            None => Some(format!("step {}", citation.position() + 1)),
        }
    }

    /// Formats a timestamp in the first line's time zone. The day is added if the lines span several.
    fn clock_time(&self, timestamp: i64) -> String {
        let Some(first) = self.local_start() else { return format!("{} ms", milliseconds(timestamp)) };
        let at = timestamp.saturating_add(self.utc_offset);
        let start = first.min(at);
        let end = first.saturating_add_unsigned(self.times.last().copied().unwrap_or(0)).max(at);
        let is_same_day =
            format_month_and_day(start) == format_month_and_day(end) && end.saturating_sub(start) < DAY;
        if is_same_day {
            time_of_day(at)
        } else {
            format!("{} {}", format_month_and_day(at), time_of_day(at))
        }
    }

    /// Returns the first line's local time in microseconds since 1970, or `None` if the logs have no dates.
    fn local_start(&self) -> Option<i64> {
        self.start.filter(|start| *start > MIN_DATE).map(|start| start.saturating_add(self.utc_offset))
    }

    /// Formats a location as `n1.log, line 12`.
    pub fn location(&self, location: Location) -> String {
        describe_location(&self.parts, location)
    }

    /// Returns what the user should know about how the files were read, one note each.
    pub fn notes(&self) -> Vec<String> {
        let mut notes = Vec::new();

        if let Some(group) = self.group.as_ref().filter(|group| !group.others.is_empty()) {
            let more = (group.others.len() > MAX_GROUPS).then_some("more");
            let others = list(group.others.iter().take(MAX_GROUPS).map(String::as_str).chain(more), "and");
            notes.push(format!(
                "This answer is about Raft group {}. The logs also cover {others}.",
                group.name
            ));
        }

        notes.extend(self.file_notes());
        for &position in &self.verdict.empty_starts {
            let server = self.names.get(self.lines[position].server);
            notes.push(format!(
                "At {}, {server} started with no Raft data. That's only safe in a new cluster or as a new member.",
                Writer { logs: self }.when(position)));
        }

        notes.extend(
            Writer { logs: self }.ignored_fields().map(|fields| format!("Ignored fields: {fields}.")),
        );
        if let Some((location, text)) = &self.unrecognised.first {
            let count = self.unrecognised.count;
            let total = self.unrecognised.count + self.recognised;
            notes.push(format!(
                "Not recognised: {count} of {} with a Raft term. The first is {}: {text}",
                counted(total, "line"),
                self.location(*location)
            ));
        }

        for SkippedLine { location, column, text } in self.skipped.iter().take(MAX_SKIPPED) {
            notes.push(format!("Skipped {}, column {column}: {text}", self.location(*location)));
        }
        if self.skipped_count > MAX_SKIPPED {
            notes
                .push(format!("Skipped {}.", counted(self.skipped_count - MAX_SKIPPED, "more invalid line")));
        }
        notes
    }

    /// Returns what was done to the files and to their timestamps.
    fn file_notes(&self) -> Vec<String> {
        let mut notes = Vec::new();
        for index in 0..self.files.len() {
            let parts = || self.parts.iter().filter(move |part| part.after.file == index);
            notes
                .extend(parts().filter_map(|part| Some(format!("{}: {}", part.name, part.notes.summary()?))));
            if parts().count() > 1 {
                let names = list(parts().map(|part| part.name.as_str()), "and");
                notes.push(format!("{names} were read as one log, in that order."));
            }
            for (file, reversal) in parts().filter_map(|part| Some((&part.name, part.reversal.as_ref()?))) {
                notes.push(format!("{file} lists the newest line first, so it was read in reverse."));
                if reversal.is_truncated {
                    let limit = crate::parse::MAX_HELD_BYTES / 1_000_000;
                    notes.push(format!("Only the newest {limit} MB of relevant lines in {file} were read."));
                }
            }
        }

        for &server in &self.mentioned {
            let shift = self.clock_shifts[server.slot()];
            if shift != 0 {
                notes.push(format!(
                    "The lines of {} are ordered as if it had logged them {} {}. Their times are shown unchanged.",
                    self.names.get(server),
                    duration(shift.unsigned_abs()),
                    if shift > 0 { "later" } else { "earlier" }
                ));
            }
        }
        notes
    }

    /// Returns the name of the server or file that a summary of errors belongs to.
    pub(crate) fn error_source(&self, summary: &ErrorSummary) -> &str {
        summary.server.map_or(&self.files[summary.file], |server| self.names.get(server))
    }

    pub(crate) fn cited(&self, citation: Citation) -> CitedLine<'_> {
        citation.resolve(&self.lines, &self.file_ends)
    }

    /// Formats the earliest and latest times on the recognised lines, including repeats.
    fn span(&self) -> [String; 2] {
        let time = |line: &Citation| self.cited(*line).at;
        let first =
            (0..self.lines.len()).map(Citation::Line).min_by_key(|line| time(line).unwrap_or(i64::MAX));
        let last = (0..self.lines.len()).map(Citation::LastRepeat).max_by_key(time);
        [first, last].map(|line| line.map_or_default(|line| self.when_cited(line)))
    }

    fn quote(&self, citation: Citation) -> String {
        let CitedLine { location, text, .. } = self.cited(citation);
        self.quote_at(location, text)
    }

    fn quote_at(&self, location: Location, text: &str) -> String {
        let (file, line) = locate(&self.parts, location);
        format!("{file}:{line}: {text}")
    }

    fn violation_sections(&self) -> impl Iterator<Item = String> {
        self.verdict.violations.iter().map(|violation| {
            let rule = violation.rule.rule();
            let location = self.location(self.lines[violation.position].location);
            let time = Writer { logs: self }.when(violation.position);
            let title = format!("Violation of “{}”: {location}, at {time}", rule.name);
            let explanation = [self.describe(violation), format!("{} ({})", rule.words, rule.source)];
            let lines = violation
                .earlier
                .into_iter()
                .chain([violation.position])
                .map(|position| self.quote(position.into()));
            section(&title, explanation.into_iter().chain(lines))
        })
    }

    fn error_lines(&self) -> impl Iterator<Item = String> {
        let mut lines = Vec::new();
        for summary in &self.diagnosis.errors {
            lines.push(self.error_source(summary).to_owned());
            for (count, error) in &summary.errors {
                let count = format!("{count}{}×", if summary.is_partial { "+" } else { "" });
                lines.push(format!("{count:>6} {}", self.quote_at(error.location, &error.text)));
                lines.extend(error.detail.iter().map(|detail| format!("{:6} {detail}", "")));
            }
        }
        lines.into_iter()
    }

    fn leader_lines(&self) -> impl Iterator<Item = String> {
        let leaderships = &self.diagnosis.leaderships;
        let omitted = leaderships.len().saturating_sub(MAX_LEADERS);
        let row = |&Leadership { leader, term, from, .. }: &Leadership| {
            (from, format!("{}{}", self.names.get(leader), super::in_term(term)))
        };
        let rows = self.timed_rows(leaderships[omitted..].iter().map(row).collect());
        (omitted > 0).then(|| format!("({omitted} earlier)")).into_iter().chain(rows)
    }

    /// Puts the time of each row's line in a column before its text.
    fn timed_rows(&self, rows: Vec<(usize, String)>) -> impl Iterator<Item = String> {
        let width = rows.iter().map(|(position, _)| self.when(*position).len()).max().unwrap_or(0);
        rows.into_iter().map(move |(position, text)| format!("{:width$}  {text}", self.when(position)))
    }

    fn input_lines(&self) -> impl Iterator<Item = String> {
        let servers = self.mentioned.iter().map(|server| Writer { logs: self }.legend(*server));
        let events = counted(self.lines.len(), "event");
        let [first, last] = self.span();
        let lines = [
            format!("Servers: {}", servers.collect::<Vec<_>>().join(", ")),
            format!("{events} recognised, from {first} to {last}"),
        ];
        lines.into_iter().chain(self.notes())
    }
}

impl Writer<'_> {
    /// Returns a server's name, with its ID and its file where they add something.
    fn legend(&self, server: NodeId) -> String {
        let name = self.name(server);
        let id = self.logs.servers[server.slot()].as_str();
        let line = self.logs.lines.iter().find(|line| line.server == server);
        let file = line
            .filter(|_| self.logs.files.len() > 1)
            .map(|line| self.logs.files[line.location.file].as_str());

        let mut extras: Vec<&str> =
            std::iter::once(id).chain(file).filter(|extra| !name.contains(extra)).collect();
        extras.dedup();
        if extras.is_empty() { name.to_owned() } else { format!("{name} ({})", extras.join(", ")) }
    }
}

/// Formats indented lines under a title. Returns an empty string if there are none.
fn section(title: &str, lines: impl Iterator<Item = String>) -> String {
    let body: String = lines.flat_map(|line| ["\n  ".to_owned(), line]).collect();
    if body.is_empty() { body } else { format!("{title}{body}") }
}

fn milliseconds(micros: i64) -> String {
    let sign = if micros < 0 { "-" } else { "" };
    format!("{sign}{}.{:03}", (micros / 1000).abs(), (micros % 1000).abs())
}

fn describe_location(parts: &[Part], location: Location) -> String {
    let (file, line) = locate(parts, location);
    format!("{file}, line {line}")
}

/// Explains why nothing in the logs was recognised, and what to try instead.
pub(crate) fn nothing_recognised(logs: &Logs) -> String {
    if let Some(SkippedLine { location, column, text }) = logs.skipped.first() {
        return format!("{}, column {column}: {text}", describe_location(&logs.parts, *location));
    }
    if !logs.has_text {
        return "these logs are empty".to_owned();
    }

    let mut lines = vec!["no Raft events were recognised in these logs.".to_owned()];
    if let Some((location, text)) = &logs.unrecognised.first {
        let count = counted(logs.unrecognised.count, "line");
        let location = describe_location(&logs.parts, *location);
        lines.push(format!(
            "Found {count} with a Raft term in an unknown format. The first is {location}:\n  {text}"
        ));
    }

    let program = logs.recogniser.program();
    match program.and_then(|program| Some((program, lines_to_look_for(program)?))) {
        Some((program, hint)) => lines.push(format!("They seem to come from {}. {hint}", program.name())),
        None => {
            let tested = list(Program::TESTED.into_iter().map(Program::name), "and");
            lines.push(format!("The logs of {tested} are supported. Any other program can log its changes of state like this:"));
            lines.push(
                r#"  {"server":"n1","at":"2026-03-01T12:00:01.250Z","currentTerm":2,"role":"Candidate"}"#
                    .to_owned(),
            );
            lines.push(
                "See docs/trace.md for this format, and for programs with experimental support.".to_owned(),
            );
        }
    }

    lines.join("\n")
}
