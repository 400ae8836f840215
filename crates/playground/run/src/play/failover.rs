//! Finds out what a new leader waited for before it gave up on the previous one.

use crate::play::cluster::{Cluster, Server};
use protocol::{NodeId, NodeSet, RoleKind, Time};
use sim::{Addr, Event, What};

/// What makes a follower give up on its leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Wait {
    Timeout,
    ClosedConnection,
}

#[derive(Clone, Copy, Debug, Default)]
struct Follower {
    is_following: bool,
    /// When and why it last stopped following. `None` for any other cause, such as an action or a message.
    gave_up: Option<(Time, Wait)>,
}

/// Follows when and why each server stops following.
#[derive(Debug, Default)]
pub(crate) struct Failovers {
    servers: Vec<Follower>,
    /// The servers that are down or paused, and the links that are cut.
    stopped: NodeSet,
    cuts: Vec<(Addr, Addr)>,
    /// When one of those faults last ended.
    repaired_at: Time,
}

impl Failovers {
    pub(crate) fn new(servers: usize) -> Failovers {
        Failovers { servers: vec![Follower::default(); servers], ..Failovers::default() }
    }

    /// Takes note of an event that has just ended.
    pub(crate) fn follow(&mut self, event: &Event, cluster: &dyn Cluster) {
        let wait = match event.what {
            What::Timer(..) => Some(Wait::Timeout),
            What::Channel(..) => Some(Wait::ClosedConnection),
            _ => None,
        };

        for (server, known) in cluster.servers().zip(&mut self.servers) {
            let role = server.status().map(|status| cluster.spec().roles[usize::from(status.role)].kind);
            let is_following = role == Some(RoleKind::Idle);
            if known.is_following != is_following {
                *known = Follower {
                    is_following,
                    gave_up: wait.filter(|_| !is_following).map(|wait| (event.at, wait)),
                };
            }
        }

        if matches!(event.what, What::Action(_) | What::Ended(_)) {
            let stopped = cluster.servers().filter(|server| !server.is_up() || server.is_paused());
            let (stopped, cuts) = (NodeSet::of(stopped.map(Server::id)), cluster.cuts());
            if !self.stopped.difference(stopped).is_empty() || self.cuts.iter().any(|cut| !cuts.contains(cut))
            {
                self.repaired_at = event.at;
            }
            (self.stopped, self.cuts) = (stopped, cuts);
        }
    }

    /// Returns what a new leader waited for after the previous one was lost. After a repair, it
    /// may have been waiting for a majority instead, so the result is `None`.
    pub(crate) fn wait_of(&self, leader: NodeId, lost_at: Time) -> Option<Wait> {
        let (gave_up_at, wait) = self.servers[leader.slot()].gave_up?;
        (gave_up_at >= lost_at && self.repaired_at <= lost_at).then_some(wait)
    }
}
