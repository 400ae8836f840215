//! Keeps track of what is wrong with the cluster's machines and links, and since when.
//!
//! A fault is read from the cluster's state, so it doesn't matter which action or setting brought it about, or what
//! ends it. The event at which it first appears is its origin.

use crate::frame::FaultKind;
use crate::play::cluster::Cluster;
use crate::play::journal::RunPosition;
use crate::play::session::RunSession;
use protocol::{NodeId, Span};
use sim::{Action, Addr, Disk, Filter, Link};

/// The loss rate of a link that delivers nothing, in millionths.
pub(crate) const TOTAL_LOSS: u32 = 1_000_000;

/// A way in which a machine, a link or a message is worse off than by default.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fault {
    Down(NodeId),
    Paused(NodeId),
    HungDisk(NodeId),
    SlowDisk {
        node: NodeId,
        least: Span,
        most: Span,
    },
    Cut {
        from: Addr,
        to: Addr,
    },
    /// `most` includes the link's jitter and reordering.
    SlowLink {
        from: Addr,
        to: Addr,
        least: Span,
        most: Span,
    },
    /// `loss` is in millionths.
    LossyLink {
        from: Addr,
        to: Addr,
        loss: u32,
    },
    Held(Filter),
    /// An action has delayed the message with this ID.
    Delayed(u32),
    /// An action has dropped a message. That takes no time, so it's never in the log.
    Dropped,
}

impl Fault {
    pub(crate) fn kind(self) -> FaultKind {
        match self {
            Fault::Down(_) => FaultKind::Down,
            Fault::Paused(_) => FaultKind::Paused,
            Fault::HungDisk(_) => FaultKind::HungDisk,
            Fault::SlowDisk { .. } => FaultKind::SlowDisk,
            Fault::Cut { .. } => FaultKind::Cut,
            Fault::SlowLink { .. } => FaultKind::SlowLink,
            Fault::LossyLink { .. } => FaultKind::LossyLink,
            Fault::Held(_) => FaultKind::Held,
            Fault::Delayed(_) => FaultKind::Delayed,
            Fault::Dropped => FaultKind::Dropped,
        }
    }

    /// Whether the fault keeps servers from reaching each other at all, which the journal counts too.
    pub(crate) fn is_outage(self) -> bool {
        matches!(
            self,
            Fault::Down(_) | Fault::Paused(_) | Fault::Cut { .. } | Fault::LossyLink { loss: TOTAL_LOSS, .. }
        )
    }
}

/// A fault and the period in which it is in force.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Spell {
    pub(crate) fault: Fault,
    /// The moment after the action that caused the fault, or after the boot if it's a setting.
    pub(crate) since: RunPosition,
    pub(crate) until: Option<RunPosition>,
}

/// The faults that are in force after each event that changes them.
#[derive(Default)]
pub(crate) struct FaultLog {
    periods: Vec<(RunPosition, Vec<Spell>)>,
}

impl FaultLog {
    /// Returns the faults that are in force at any moment from one position to another. A fault that outlasts that
    /// period has no end.
    pub(crate) fn between(&self, from: u32, to: u32) -> Vec<Spell> {
        let begun_by = |position| self.periods.partition_point(|(start, _)| start.position <= position);
        let mut spells: Vec<Spell> = Vec::new();

        for (start, current) in &self.periods[begun_by(from).saturating_sub(1)..begun_by(to)] {
            let is_first = spells.is_empty();
            for spell in spells.iter_mut().filter(|spell| spell.until.is_none() && !current.contains(spell)) {
                spell.until = Some(*start);
            }
            spells.extend(current.iter().filter(|spell| is_first || spell.since == *start));
        }
        spells
    }

    /// Forgets the changes after a position.
    pub(super) fn truncate(&mut self, position: u32) {
        self.periods.truncate(self.periods.partition_point(|(start, _)| start.position <= position));
    }

    fn note(&mut self, now: RunPosition, faults: Vec<Fault>) {
        let earlier = self.periods.last().map_or_default(|(_, spells)| &spells[..]);
        if earlier.iter().map(|spell| &spell.fault).eq(&faults) {
            return;
        }

        let spell = |fault| {
            let known = earlier.iter().find(|spell| spell.fault == fault);
            known.copied().unwrap_or(Spell { fault, since: now, until: None })
        };
        let spells = faults.into_iter().map(spell).collect();
        self.periods.push((now, spells));
    }
}

impl RunSession {
    /// Records the faults that are in force after the head's last event.
    pub(super) fn note_faults(&mut self) {
        let cluster = &*self.head.cluster;
        let now = RunPosition { position: cluster.position(), at: cluster.now() };

        let mut faults = faults_of(cluster);
        if let Some(Action::Delay(message, _)) = self.action_in(now.position - 1).map(|past| &past.action) {
            faults.extend(cluster.referred(message).map(Fault::Delayed));
        }
        self.faults.note(now, faults);
    }
}

fn faults_of(cluster: &dyn Cluster) -> Vec<Fault> {
    let mut faults = Vec::new();
    for server in cluster.servers() {
        let node = server.id();
        faults.extend((!server.is_up()).then_some(Fault::Down(node)));
        faults.extend(server.is_paused().then_some(Fault::Paused(node)));
        faults.extend(match server.disk_latency() {
            Disk::Sync => None,
            Disk::Takes { least, most } => Some(Fault::SlowDisk { node, least, most }),
            Disk::Explicit | Disk::Torn => Some(Fault::HungDisk(node)),
        });
    }

    let places = cluster.places();
    let links = places.iter().flat_map(|from| places.iter().map(move |to| (*from, *to)));
    for (from, to) in links.filter(|(from, to)| from != to && matches!(from.min(to), Addr::Server(_))) {
        let Link { least, most, jitter, loss, reorder, .. } = cluster.link(from, to);
        let most = Span((most.0 + jitter.0) * if reorder > 0 { 2 } else { 1 });

        faults.extend(cluster.is_cut(from, to).then_some(Fault::Cut { from, to }));
        faults.extend((most > Link::default().most).then_some(Fault::SlowLink { from, to, least, most }));
        faults.extend((loss > 0).then_some(Fault::LossyLink { from, to, loss }));
    }

    faults.extend(cluster.held_messages().iter().copied().map(Fault::Held));
    faults
}
