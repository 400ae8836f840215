//! Turns a diagnosis into English. All of its sentences are written here, last, and nothing reads them back.
//!
//! The reader may be in the middle of an outage, so the answer gives the finding, the evidence and the next
//! step, in the terms that operators use. Servers go by the names they have in their own logs. Only what
//! still holds when the logs end is put in the present tense; everything else comes with its time.

mod advice;
mod answer;
mod cause;
mod finding;
mod names;
mod report;
mod safety;
pub mod summary;
mod timeline;
mod violation;

pub use advice::{Advice, Remedy};
pub(crate) use names::ServerNames;
pub(crate) use report::nothing_recognised;
pub use summary::Summary;

use crate::diagnosis::Citation;
use crate::{MILLISECOND, Observed, SECOND};
use protocol::NodeId;
use std::collections::BTreeSet;

/// The diagnosis in words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    /// One sentence: a safety violation, or else what couldn't be checked, or else whether there is a leader.
    pub headline: String,
    /// The cause and the other findings, one sentence each.
    pub details: Vec<String>,
    /// What to do next.
    pub advice: Option<Advice>,
    /// The events that led there: the position of each line, and a sentence.
    pub timeline: Vec<(usize, String)>,
    /// What these logs leave open, and which logs would help.
    pub open_questions: Vec<String>,
    /// The program that was recognised, with a warning if support for it is experimental.
    pub program: Option<String>,
}

impl Answer {
    /// Returns the headline and the details as one paragraph.
    pub fn text(&self) -> String {
        std::iter::once(&self.headline).chain(&self.details).cloned().collect::<Vec<_>>().join(" ")
    }
}

impl Observed {
    /// Puts the diagnosis into words.
    pub fn answer(&self) -> Answer {
        let writer = Writer { logs: self };
        let (headline, details) = writer.answer();
        Answer {
            headline,
            details,
            advice: writer.advice(),
            timeline: writer.timeline(),
            open_questions: writer.open_questions(),
            program: writer.program(),
        }
    }
}

/// Writes about one set of logs. Its methods return clauses, which [`ServerNames::sentence`] completes.
#[derive(Clone, Copy)]
struct Writer<'a> {
    logs: &'a Observed,
}

impl Writer<'_> {
    fn name(&self, server: NodeId) -> &str {
        self.logs.names.get(server)
    }

    /// Formats servers as "a, b and c".
    fn joined_with_and(&self, servers: &BTreeSet<NodeId>) -> String {
        list(servers.iter().map(|server| self.name(*server)), "and")
    }

    /// Formats servers as "a, b or c", for use after a negation.
    fn joined_with_or(&self, servers: &BTreeSet<NodeId>) -> String {
        list(servers.iter().map(|server| self.name(*server)), "or")
    }

    fn when(&self, line: impl Into<Citation>) -> String {
        self.logs.time_on(line.into()).unwrap_or_else(|| "an unknown time".to_owned())
    }

    fn sentence(&self, clause: &str) -> String {
        self.logs.names.sentence(clause)
    }
}

fn list(items: impl Iterator<Item: Into<String>>, conjunction: &str) -> String {
    let mut items: Vec<String> = items.map(Into::into).collect();
    let last = items.pop().unwrap_or_default();
    if items.is_empty() { last } else { format!("{} {conjunction} {last}", items.join(", ")) }
}

/// Picks the form of a word that agrees with the number of servers.
fn singular_or_plural<'a>(servers: &BTreeSet<NodeId>, singular: &'a str, plural: &'a str) -> &'a str {
    if servers.len() == 1 { singular } else { plural }
}

/// Formats a duration given in microseconds: "35 ms", "4.2 s", "3 min", "2 h".
fn duration(micros: u64) -> String {
    let seconds = micros / SECOND;
    match seconds {
        0 => format!("{} ms", micros.div_ceil(MILLISECOND)),
        1..10 => format!("{seconds}.{} s", micros / (SECOND / 10) % 10),
        10..120 => format!("{seconds} s"),
        120..7200 => format!("{} min", seconds / 60),
        _ => format!("{} h", seconds / 3600),
    }
}

/// Returns " in term 3", or an empty string if the term is unknown.
pub(crate) fn in_term(term: Option<u64>) -> String {
    term.map_or_default(|term| format!(" in term {term}"))
}
