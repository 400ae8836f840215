//! What a stretch of lines shows about the server that wrote it, and whether two stretches have the same one.

use super::Logs;
use crate::line::{Line, Symptom};
use std::collections::BTreeSet;

/// How a server's last process ended.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum Exit {
    /// It's still running, or it was killed.
    #[default]
    NotLogged,
    Shutdown,
    /// It crashed or failed to start, with this error.
    Crash(Option<Symptom>),
}

/// The server that wrote a stretch of lines, as far as they show it.
#[derive(Clone, Debug, Default)]
pub(super) struct Author {
    /// The IDs and addresses that it has given itself.
    pub(super) ids: BTreeSet<String>,
    names: BTreeSet<String>,
    pub(super) exit: Exit,
}

impl Author {
    /// Describes the writer of the logs from `first_log` to the current one.
    pub(super) fn of(logs: &Logs, first_log: usize) -> Author {
        let mut author = Author { exit: exit(logs.current_lines()), ..Author::default() };
        for group in logs.groups.values() {
            author.ids.extend(group.names.own_ids(first_log).map(str::to_owned));
            author.names.extend(group.names.own_names(first_log).map(str::to_owned));
        }
        author
    }

    pub(super) fn is_anonymous(&self) -> bool {
        self.ids.is_empty() && self.names.is_empty()
    }

    /// Returns true if both give the same ID or name. A replaced member keeps its name, and a renamed one its ID.
    pub(super) fn is(&self, other: &Author) -> bool {
        self.ids.iter().chain(&self.names).any(|own| other.ids.contains(own) || other.names.contains(own))
    }

    /// Returns true if they give different names or different IDs. A server may restart at another address.
    pub(super) fn differs_from(&self, other: &Author) -> bool {
        let both = |has: fn(&Author) -> bool| has(self) && has(other);
        !self.is(other)
            && (both(|author| !author.names.is_empty())
                || both(|author| author.ids.iter().any(|id| !id.contains(':'))))
    }

    /// Adds what later lines show about the same server.
    pub(super) fn extend(&mut self, later: Author) {
        self.ids.extend(later.ids);
        self.names.extend(later.names);
        self.exit = later.exit;
    }
}

fn exit<'a>(lines: impl DoubleEndedIterator<Item = &'a Line>) -> Exit {
    // A crash's error is the event after it.
    let mut next: Option<&Line> = None;
    for line in lines.rev() {
        if line.symptom == Some(Symptom::Crashed) {
            return Exit::Crash(next.and_then(|next| next.symptom.clone()));
        }
        if line.lifecycle.is_some() {
            return if line.stops_server() { Exit::Shutdown } else { Exit::NotLogged };
        }
        next = Some(line);
    }
    Exit::NotLogged
}
