//! The bounds that keep an exhaustive search finite.

use protocol::{ClientId, Command, Op};

/// Limits on what can happen in a run. The search tries everything within these bounds and the cluster's
/// settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bounds {
    /// The highest term that a server may reach.
    pub terms: u32,
    /// The number of client commands.
    pub commands: u8,
    /// The number of crashes. A crashed server restarts immediately, since being down is the same as
    /// receiving nothing.
    pub crashes: u8,
    /// The number of leadership transfers, if the protocol supports them.
    pub transfers: u8,
    /// The number of snapshots that can be requested. The options may make servers take more on their own.
    pub snapshots: u8,
    /// The number of membership changes, if the protocol supports them. At most 3.
    pub changes: u8,
    /// The number of timeouts that don't raise a term, such as heartbeats. `None` means unlimited.
    pub ticks: Option<u8>,
    /// How many times a message can be delivered.
    pub copies: Copies,
    /// The maximum number of moves in a schedule. `None` means unlimited.
    pub depth: Option<u32>,
    /// True to merge states that differ only in server numbering, where that is sound.
    pub symmetry: bool,
    /// True to try the over-approximation first. It only applies if messages can be duplicated and every rule
    /// is on.
    pub over_approximation: bool,
    /// True to include the checker's state in each search state, since invariants can depend on history.
    /// Without it, as in other model checkers, every violation found is real but some may be missed.
    pub checker_states: bool,
    /// The memory limit in bytes. A search that reaches it is reported as incomplete.
    pub bytes: u64,
}

/// How many times a message can be delivered. In either case it can also be delayed, reordered or lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Copies {
    /// At most once.
    One,
    /// Any number of times, at any point.
    Many,
}

impl Default for Bounds {
    fn default() -> Bounds {
        Bounds {
            terms: 2,
            commands: 2,
            crashes: 1,
            transfers: 0,
            snapshots: 0,
            changes: 0,
            ticks: None,
            copies: Copies::Many,
            depth: None,
            symmetry: true,
            over_approximation: true,
            checker_states: true,
            bytes: 8 << 30,
        }
    }
}

impl Bounds {
    /// Returns one command per client, alternating between writing a new value and reading it.
    pub fn commands(&self) -> Vec<Command> {
        let key = || "x".into();
        let values = (b'a'..=b'z').map(char::from).flat_map(|value| [value; 2]);
        let op = |(value, number): (char, u8)| match number % 2 {
            1 => Op::Set { key: key(), value: value.to_string().into() },
            _ => Op::Get { key: key() },
        };
        let ops = values.zip(1..=self.commands).map(op);
        (1..).map(ClientId).zip(ops).map(|(client, op)| Command::new(client, 1, op)).collect()
    }
}
