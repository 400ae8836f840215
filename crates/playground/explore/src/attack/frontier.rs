//! Remembers the situations that an attack has reached, so that it can continue from the promising ones.
//!
//! This follows Go-Explore (Ecoffet et al., 2021). A *situation* is a coarse summary of the cluster that
//! ignores the names of servers and the numbers of terms. The frontier keeps the shortest path to each.
//!
//! A path is promising if the logs have diverged or a hint is violated. It is also promising if a server has
//! reacted to a message in a way that few schedules have seen, since bugs live in code that rarely runs.

use super::acks::Acks;
use crate::random::Random;
use crate::walk::Walk;
use protocol::{Digest, Message, NodeId, Protocol, Status};
use std::collections::BTreeMap;

/// The most promising of this many random paths is continued. Small tournaments keep the search broad.
const TOURNAMENTS: [usize; 3] = [3, 12, 30];

/// The average weight of each of the [`signs`].
const WEIGHTS: [i64; 8] = [2, 1, 2, 2, 3, 2, 1, 2];

/// The weight of a violated hint, which is the surest sign of all.
const HINT_WEIGHT: i64 = 8;

/// The weight of an acknowledgement in flight whose recipient has since lost those entries.
const MISLEADING_ACK_WEIGHT: i64 = 6;

/// The percentage of tournaments that only include paths with a violated hint, once there are any.
const SUSPECT_PERCENT: u32 = 50;

/// Longer paths take too long to shrink.
const MAX_MOVES: usize = 160;

/// A reaction is rare if fewer than one in this many schedules include it.
const RARE: u32 = 12;

/// A schedule so far, and what has happened in it.
#[derive(Clone, Debug)]
pub(super) struct Path<P: Protocol> {
    pub(super) walk: Walk<P>,
    /// The reactions that have occurred, as bits numbered by [`Frontier::reactions`].
    reactions: u128,
    /// The servers that have removed entries from their logs. Bit 0 is n1.
    pub(super) truncated: u32,
    /// The servers whose logs have become shorter.
    shortened: u32,
    /// Whether the most recent leader has taken note of a reply since its election.
    has_leader_heard: bool,
    /// The number of times that a message from an earlier term has changed a server's state, either itself
    /// or through the reply to it. A message that was held back counts too.
    pub(super) stale_effects: u32,
    /// The servers that took part in the last phase of a program without timers.
    pub(super) last_group: u32,
    /// The ID of the message that is being held back until a later round.
    pub(super) held: Option<u32>,
    /// The ID of a request's copy that is being held back until its client has moved on.
    pub(super) held_request: Option<u32>,
    pub(super) acks: Acks,
}

impl<P: Protocol> Path<P> {
    pub(super) fn new(walk: Walk<P>) -> Path<P> {
        Path {
            walk,
            reactions: 0,
            truncated: 0,
            shortened: 0,
            has_leader_heard: false,
            stale_effects: 0,
            last_group: 0,
            held: None,
            held_request: None,
            acks: Acks::default(),
        }
    }
}

#[derive(Debug)]
struct Saved<P: Protocol> {
    path: Path<P>,
    worth: i64,
    visits: i64,
}

#[derive(Debug)]
pub(super) struct Frontier<P: Protocol> {
    weights: [i64; WEIGHTS.len()],
    saved: Vec<Saved<P>>,
    /// The index in `saved` for the hash of each situation.
    situations: BTreeMap<u64, usize>,
    /// The indexes in `saved` of the paths that have violated a hint.
    suspects: Vec<usize>,
    /// The hash of each kind of reaction seen so far, and the number of schedules that included it.
    reactions: Vec<(u64, u32)>,
    schedules: u32,
}

impl<P: Protocol> Frontier<P> {
    /// Creates an empty frontier. Each one weighs the signs differently, so batches chase different bugs.
    pub(super) fn new(random: &mut Random) -> Frontier<P> {
        let weights = WEIGHTS.map(|weight| weight * random.pick(&[0, 1, 1, 2, 3]).copied().unwrap_or(1));
        Frontier {
            weights,
            saved: Vec::new(),
            situations: BTreeMap::new(),
            suspects: Vec::new(),
            reactions: Vec::new(),
            schedules: 0,
        }
    }

    /// Records how a server reacted to a message. `before` is its status beforehand.
    pub(super) fn note_reaction(
        &mut self,
        path: &mut Path<P>,
        node: NodeId,
        message: &P::Message,
        before: Status,
    ) {
        let Some(core) = path.walk.cluster.sim.machines()[node.slot()].core.as_deref() else { return };
        let after = core.status();
        if after.state_hash == before.state_hash {
            return;
        }

        let age = message.term().cmp(&before.term);
        let truncates = before.last > 0 && core.prefix_hash(before.last) != Some(before.log_hash);
        path.truncated |= u32::from(truncates) << node.slot();
        path.shortened |= u32::from(after.last < before.last) << node.slot();
        if path.walk.leads(node) {
            path.has_leader_heard = before.role == after.role;
        }
        path.stale_effects += u32::from(age.is_lt() && message.term().number > 0);

        let change = (after.role, after.last > before.last, truncates, after.commit > before.commit);
        let reaction = Digest::of((message.kind(), message.refuses(), age, before.role, change));
        let known = self.reactions.iter().position(|(known, _)| *known == reaction);
        let bit = known.unwrap_or(self.reactions.len());
        if bit < u128::BITS as usize {
            self.reactions.extend(known.is_none().then_some((reaction, 0)));
            path.reactions |= 1 << bit;
        }
    }

    /// Counts the reactions of a finished schedule.
    pub(super) fn finish(&mut self, path: &Path<P>) {
        self.schedules += 1;
        for (bit, (_, count)) in self.reactions.iter_mut().enumerate() {
            *count += u32::from(path.reactions >> bit & 1 == 1);
        }
    }

    /// Saves a path if its situation is new, or if it gets there in fewer moves.
    pub(super) fn offer(&mut self, path: &Path<P>) {
        let moves = path.walk.moves.len();
        if moves > MAX_MOVES || path.walk.cluster.has_run_away() {
            return;
        }

        let signs = signs(path);
        let nearness = path.walk.cluster.closeness_to_failure().min(3);
        let may_mislead = path.acks.misleading(&path.walk).next().is_some();
        let situation = Digest::of((
            servers(&path.walk),
            signs,
            nearness,
            path.reactions & self.rare(),
            path.has_leader_heard,
            path.held.is_some(),
            may_mislead,
        ));

        let worth =
            signs.iter().zip(self.weights).map(|(sign, weight)| weight * i64::from(*sign)).sum::<i64>()
                + HINT_WEIGHT * i64::try_from(nearness).unwrap_or_default()
                + MISLEADING_ACK_WEIGHT * i64::from(may_mislead)
                - i64::try_from(moves / 12).unwrap_or_default();

        match self.situations.get(&situation).map(|index| &mut self.saved[*index]) {
            Some(saved) if moves < saved.path.walk.moves.len() => {
                (saved.path, saved.worth) = (path.clone(), worth)
            }
            Some(_) => {}
            None => {
                if !path.walk.cluster.observer.checker.hints().is_empty() {
                    self.suspects.push(self.saved.len());
                }
                self.situations.insert(situation, self.saved.len());
                self.saved.push(Saved { path: path.clone(), worth, visits: 0 });
            }
        }
    }

    /// Returns a promising path to continue. Each use makes a path less attractive.
    pub(super) fn pick(&mut self, random: &mut Random) -> Option<Path<P>> {
        let rare = self.rare();
        let score = |index: &usize| {
            let saved = self.saved.get(*index)?;
            let rare_reactions = (saved.path.reactions & rare).count_ones().min(2);
            Some(saved.worth + 2 * i64::from(rare_reactions) - saved.visits)
        };

        let size = *random.pick(&TOURNAMENTS)?;
        let prefers_suspects = !self.suspects.is_empty() && random.percent(SUSPECT_PERCENT);
        let draw = |_| {
            if prefers_suspects {
                self.suspects[random.below(self.suspects.len())]
            } else {
                random.below(self.saved.len())
            }
        };

        let index = (0..size).map(draw).max_by_key(score)?;
        let saved = self.saved.get_mut(index)?;
        saved.visits += 1;
        Some(saved.path.clone())
    }

    fn rare(&self) -> u128 {
        let rare = self.reactions.iter().enumerate().filter(|(_, (_, count))| count * RARE < self.schedules);
        rare.fold(0, |set, (bit, _)| set | 1 << bit)
    }
}

fn cores<P: Protocol>(walk: &Walk<P>) -> impl Iterator<Item = &P> {
    walk.cluster.sim.machines().iter().filter_map(|machine| machine.core.as_deref())
}

/// Whether a server's log has an entry that differs from another server's at the same index.
fn conflicts<P: Protocol>(walk: &Walk<P>, one: &P) -> bool {
    cores(walk).any(|other| {
        let index = one.status().last.min(other.status().last);
        one.prefix_hash(index) != other.prefix_hash(index)
    })
}

/// Whether two running servers have different entries at the same index.
pub(super) fn has_diverged<P: Protocol>(walk: &Walk<P>) -> bool {
    cores(walk).any(|core| conflicts(walk, core))
}

/// Summarises the running servers, in any order.
fn servers<P: Protocol>(walk: &Walk<P>) -> u64 {
    let highest = cores(walk).map(|core| core.status().term).max();
    Digest::of_set(cores(walk).map(|core| {
        let Status { role, term, last, applied, .. } = core.status();
        (role, Some(term) == highest, last.min(3), applied.min(2), conflicts(walk, core))
    }))
}

/// Counts the signs that a path has reached a state in which protocols go wrong.
fn signs<P: Protocol>(path: &Path<P>) -> [u32; WEIGHTS.len()] {
    let walk = &path.walk;
    let observer = &path.walk.cluster.observer;
    let leads_again = walk.servers(|node| walk.leads(node) && path.truncated >> node.slot() & 1 == 1);
    let has_uncommitted = |node: NodeId| walk.status(node).is_some_and(|status| status.commit < status.last);
    [
        has_diverged(walk).into(),
        cores(walk).any(|core| core.status().applied > 0).into(),
        u32::from(path.truncated & observer.led != 0) + u32::from(path.shortened & observer.led != 0),
        u32::from(!leads_again.is_empty()),
        path.stale_effects.min(1),
        observer.rivalled.min(1),
        observer.led.count_ones().min(3),
        u32::from(walk.servers(has_uncommitted).len() > 1),
    ]
}
