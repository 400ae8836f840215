//! Presets: disk contents that a scenario specifies for the start of a run.
//!
//! They let a lesson begin in an interesting state, such as Figure 7 of the Raft paper, without playing all
//! the events that lead up to it.

use crate::{ClientId, Command, Content, Entry, Log, NodeId, Op, Table, Term};

/// The initial contents of one server's disk. Because presets are written by hand, the protocol checks that a
/// real run could have produced them; see [`crate::ProtocolSpec::presets`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Preset {
    /// The server that owns the disk.
    pub node: NodeId,
    /// The server's current term.
    pub term: u32,
    /// The candidate that it voted for in that term.
    pub vote: Option<NodeId>,
    /// The term and operation of each log entry. A no-op has no operation.
    pub log: Vec<(u32, Option<Op>)>,
}

/// The reason why no real run could produce a set of presets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Misfit {
    /// The server with the invalid preset.
    pub node: NodeId,
    /// The invalid part of that preset.
    pub part: PresetPart,
    /// The error message, as one sentence without a full stop.
    pub words: String,
}

/// A part of a preset.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PresetPart {
    /// The term.
    Term,
    /// The vote.
    Vote,
    /// A log entry, by zero-based position.
    Entry(usize),
}

/// Validates the presets for a cluster. They are sorted by server, with at most one per server.
pub type JudgePresets = fn(servers: u8, presets: &[Preset]) -> Result<(), Misfit>;

/// Builds the log for each preset. All commands belong to [`ClientId::EARLIER`], and entries with the same
/// index and term share a command.
///
/// Sequence numbers are assigned one log at a time. A log can only share a prefix with an earlier one, so the
/// numbers increase along every log and the state machine never mistakes a command for a duplicate.
pub fn preset_logs(presets: &[Preset]) -> Vec<Log> {
    let mut numbers: Table<(usize, u32), u32> = Table::default();
    let mut count = 0;
    let mut entry = |(index, (term, op)): (usize, &(u32, Option<Op>))| {
        let content = op.as_ref().map_or(Content::Noop, |op| {
            let number = numbers.at((index, *term));
            if *number == 0 {
                count += 1;
                *number = count;
            }
            Content::Command(Command::new(ClientId::EARLIER, *number, op.clone()))
        });
        Entry { term: Term::new(*term), content }
    };

    let mut log_of = |preset: &Preset| {
        let mut log = Log::default();
        preset.log.iter().enumerate().map(&mut entry).for_each(|entry| _ = log.push(entry));
        log
    };

    presets.iter().map(&mut log_of).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn preset(node: u8, log: &[(u32, Option<&str>)]) -> Preset {
        let set = |value: &&str| Op::Set { key: "x".into(), value: (*value).into() };
        let log = log.iter().map(|(term, value)| (*term, value.as_ref().map(set))).collect();
        Preset { node: NodeId(node), term: 9, vote: None, log }
    }

    #[test]
    fn shared_entries_share_a_command_and_sequence_numbers_increase() {
        let logs = preset_logs(&[
            preset(1, &[(1, Some("a")), (1, None), (3, Some("c"))]),
            preset(2, &[(1, Some("a")), (2, Some("b"))]),
            preset(3, &[(1, Some("a")), (1, None), (3, Some("c")), (4, Some("d"))]),
        ]);
        assert_eq!(logs[0].hash_at(1), logs[1].hash_at(1));
        assert_eq!(logs[0].hash_at(3), logs[2].hash_at(3));
        assert_ne!(logs[0].hash_at(2), logs[1].hash_at(2));
        let numbers = |log: &Log| {
            let commands = log.iter().filter_map(|(_, entry)| entry.content.command().map(Command::seq));
            commands.collect::<Vec<u32>>()
        };
        assert_eq!(logs.iter().map(numbers).collect::<Vec<_>>(), [vec![1, 2], vec![1, 3], vec![1, 2, 4]]);
    }
}
