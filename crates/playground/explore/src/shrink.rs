//! Shrinks a schedule that violates an invariant into a minimal one that violates the same invariant.
//!
//! This is delta debugging (Zeller and Hildebrandt, 2002). We remove runs of moves, longest first, as long as
//! the violation remains, and skip any moves that become impossible. Messages are identified by content, so
//! removing one move doesn't change the meaning of the others. Further passes remove servers and reset
//! options (unless the settings were fixed), and remove pairs of moves that only work together. A final pass
//! makes the result easier to read (`tidy`).
//!
//! Shrinking works in slices and is deterministic, so a schedule always shrinks to the same result.

use crate::moves::{MessageHold, Move, Names};
use crate::replay::{FailingSchedule, replay};
use crate::setting::{Clock, Setting};
use crate::tidy;
use crate::trial::Hit;
use protocol::{ClientId, MemberChange, NodeId, NodeSet, Protocol, Span};
use sim::{Addr, Config, Disk};
use std::marker::PhantomData;

/// The maximum distance between two moves that are removed as a pair.
const MAX_PAIR_DISTANCE: usize = 14;

/// The passes of the shrinker, in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Pass {
    /// Removes `size` consecutive moves, working backwards from the end.
    Parts { size: usize, end: usize },
    /// Removes a server.
    Servers { slot: usize },
    /// Resets a setting to its default.
    Settings { position: usize },
    /// Removes a pair of moves.
    Pairs { first: usize, second: usize },
    /// Shortens a wait to a round number, trying an eighth of its length first and then longer ones.
    Waits { position: usize, eighths: u64 },
    /// Renames and reorders for readability.
    Tidy { position: usize },
    /// Nothing is left to try.
    Done,
}

/// A schedule that is being shrunk.
#[derive(Debug)]
pub(crate) struct Shrink<P: Protocol> {
    pub(crate) best: FailingSchedule,
    invariant: &'static str,
    /// True if the settings were fixed and must not be changed.
    keeps_settings: bool,
    pass: Pass,
    /// True if the schedule has shrunk since the first pass began.
    shorter: bool,
    /// The number of moves when the passes last finished.
    tidied: usize,
    protocol: PhantomData<P>,
}

impl<P: Protocol> Shrink<P> {
    pub(crate) fn new(hit: &Hit, keeps_settings: bool) -> Shrink<P> {
        let best =
            FailingSchedule { setting: hit.setting.clone(), moves: hit.moves.clone(), first_leader: None };
        let pass = Pass::Parts { size: best.moves.len().div_ceil(2), end: best.moves.len() };
        let invariant = hit.invariant;
        Shrink { best, invariant, keeps_settings, pass, shorter: false, tidied: 0, protocol: PhantomData }
    }

    /// Tries the next candidate. Returns the number of events that took, or `None` if there is nothing left
    /// to try.
    pub(crate) fn advance(&mut self) -> Option<u32> {
        match self.pass {
            Pass::Parts { size, end } => Some(self.try_part(size, end)),
            Pass::Servers { slot } => Some(self.try_server(slot)),
            Pass::Settings { position } => Some(self.try_setting(position)),
            Pass::Pairs { first, second } => Some(self.try_pair(first, second)),
            Pass::Waits { position, eighths } => Some(self.try_wait(position, eighths)),
            Pass::Tidy { position } => Some(self.try_tidy(position)),
            Pass::Done => None,
        }
    }

    /// Replays a candidate, and keeps it if it still violates the invariant and `accepts` prefers it to the
    /// best so far. Returns the number of events played, and whether it was kept.
    fn consider(
        &mut self,
        setting: &Setting,
        moves: &[Move],
        accepts: impl Fn(&FailingSchedule, &FailingSchedule) -> bool,
    ) -> (u32, bool) {
        let (events, broken) = replay::<P>(setting, moves, self.invariant);
        let Some(broken) = broken.filter(|broken| accepts(broken, &self.best)) else {
            return (events, false);
        };

        self.shorter |= broken.moves.len() < self.best.moves.len();
        self.best = broken;
        (events, true)
    }

    fn try_part(&mut self, size: usize, end: usize) -> u32 {
        let end = end.min(self.best.moves.len());
        let start = end.saturating_sub(size);
        let mut moves = self.best.moves.clone();
        moves.drain(start..end);

        let setting = self.best.setting.clone();
        let (events, _) = self.consider(&setting, &moves, is_shorter);

        self.pass = if start > 0 {
            Pass::Parts { size, end: start }
        } else if size > 1 {
            Pass::Parts { size: size / 2, end: self.best.moves.len() }
        } else {
            Pass::Servers { slot: 0 }
        };
        events
    }

    fn try_server(&mut self, slot: usize) -> u32 {
        let mut setting = self.best.setting.clone();
        let servers = usize::from(setting.config.servers);
        self.pass = Pass::Servers { slot: slot + 1 };
        // Presets and quorum sizes are only consistent for the cluster size they were written for.
        let is_sized =
            !setting.config.presets.is_empty() || setting.config.quorums(setting.protocol).is_flexible();
        if self.keeps_settings || slot >= servers || servers <= 2 || is_sized {
            self.pass = Pass::Settings { position: 0 };
            return 0;
        }

        setting.config.servers -= 1;
        let gone = NodeId(u8::try_from(slot + 1).unwrap_or(u8::MAX));
        let names = without(servers, slot);
        let members = names.nodes(setting.config.members.without(gone));
        let is_all = members.len() == servers - 1;
        setting.config.members = if is_all { NodeSet::default() } else { members };

        let without_gone = |step: &Move| match step {
            Move::Split(set) => Move::Split(set & !(1 << slot)),
            _ => step.clone(),
        };
        let remaining = self.best.moves.iter().filter(|step| !concerns(step, gone));
        let moves: Vec<Move> = remaining.map(|step| without_gone(step).renamed(&names)).collect();

        let (events, is_kept) = self.consider(&setting, &moves, is_not_longer);

        self.shorter |= is_kept;
        events
    }

    fn try_setting(&mut self, position: usize) -> u32 {
        let mut setting = self.best.setting.clone();
        self.pass = Pass::Settings { position: position + 1 };
        let options = setting.protocol.options;
        let usual = Config::of(setting.protocol);

        // The positions after the last option stand for the disk, the clock or the seed, and the clients'
        // retries.
        match position.checked_sub(options.len()) {
            Some(1) if !setting.protocol.is_fifo() => setting.clock = Clock::Still,
            None | Some(..=2) if self.keeps_settings => return 0,
            // Resetting one quorum size could make the run unsafe even with every rule on.
            None if setting.protocol.is_quorum_option(options[position].key) => return 0,
            None => setting.config.options[position] = options[position].default,
            Some(0) => setting.config.disk = Disk::Sync,
            Some(1) => setting.config.seed = 1,
            Some(2) => setting.config.client_retries = usual.client_retries,
            _ => {
                self.pass = Pass::Pairs { first: 0, second: 1 };
                return 0;
            }
        }

        let moves = self.best.moves.clone();
        let (events, _) = self.consider(&setting, &moves, is_not_longer);
        events
    }

    fn try_pair(&mut self, first: usize, second: usize) -> u32 {
        let length = self.best.moves.len();
        if first + 1 >= length {
            let again = std::mem::take(&mut self.shorter);
            self.pass = if again {
                Pass::Parts { size: length.div_ceil(4), end: length }
            } else {
                Pass::Waits { position: 0, eighths: 1 }
            };
            return 0;
        }

        let last = (first + MAX_PAIR_DISTANCE).min(length - 1);
        self.pass = if second < last {
            Pass::Pairs { first, second: second + 1 }
        } else {
            Pass::Pairs { first: first + 1, second: first + 2 }
        };

        let mut moves = self.best.moves.clone();
        if second < length {
            moves.remove(second);
        }
        moves.remove(first);
        let setting = self.best.setting.clone();
        let (events, _) = self.consider(&setting, &moves, is_shorter);
        events
    }

    fn try_wait(&mut self, position: usize, eighths: u64) -> u32 {
        let next = Pass::Waits { position: position + 1, eighths: 1 };
        self.pass = if eighths < 8 { Pass::Waits { position, eighths: 2 * eighths } } else { next };

        match self.best.moves.get(position) {
            None => self.pass = Pass::Tidy { position: 0 },
            Some(Move::Wait(span)) => {
                let mut moves = self.best.moves.clone();
                moves[position] = Move::Wait(tidy::round(Span(span.0 * eighths / 8)));
                let setting = self.best.setting.clone();
                let (events, is_kept) = self.consider(&setting, &moves, is_not_longer);
                if is_kept {
                    self.pass = next;
                }
                return events;
            }
            Some(_) => self.pass = next,
        }
        0
    }

    /// With a running clock, shortening a wait can make another move unnecessary, so the passes are repeated.
    fn repeat_if_shortened(&mut self) -> Pass {
        let length = self.best.moves.len();
        let before = std::mem::replace(&mut self.tidied, length);
        if self.best.setting.clock != Clock::Running || before == length {
            return Pass::Done;
        }
        Pass::Parts { size: 1, end: length }
    }

    fn try_tidy(&mut self, position: usize) -> u32 {
        self.pass = Pass::Tidy { position: position + 1 };
        match tidy::candidate(&self.best, position) {
            tidy::Candidate::This(setting, moves) => {
                let (events, _) = self.consider(&setting, &moves, is_not_longer);
                events
            }
            tidy::Candidate::Nothing => 0,
            tidy::Candidate::NoMore => {
                self.pass = self.repeat_if_shortened();
                0
            }
        }
    }
}

fn is_shorter(new: &FailingSchedule, old: &FailingSchedule) -> bool {
    new.moves.len() < old.moves.len()
}

fn is_not_longer(new: &FailingSchedule, old: &FailingSchedule) -> bool {
    new.moves.len() <= old.moves.len()
}

/// Returns true if a move involves the server.
fn concerns(step: &Move, node: NodeId) -> bool {
    let in_message = step.message_key().is_some_and(|key| [key.from, key.to].contains(&Addr::Server(node)));
    let cut = matches!(step, Move::Cut(a, b) if *a == node || *b == node);
    let changes = match step {
        Move::Change(_, MemberChange::Add(a) | MemberChange::Learn(a) | MemberChange::Remove(a)) => {
            *a == node
        }
        Move::Change(_, MemberChange::To(members)) => members.has(node),
        _ => false,
    };
    let held = matches!(step, Move::Hold(MessageHold { from, to, .. }) if [*from, *to].contains(&Some(node)));

    in_message || cut || held || changes || step.node() == Some(node)
}

/// Returns the renumbering after a server is removed, in which the higher-numbered servers move down by one.
fn without(servers: usize, gone: usize) -> Names {
    let name =
        |slot: usize| NodeId(u8::try_from(if slot > gone { slot } else { slot + 1 }).unwrap_or(u8::MAX));
    Names { servers: Vec::from_fn(servers, name), clients: Vec::<ClientId>::new() }
}
