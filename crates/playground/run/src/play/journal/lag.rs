//! Notices the servers that are connected to the leader, but aren't catching up with it.

use super::{Context, Journal, ServerState};
use protocol::{Index, NodeId, NodeSet, OptionKind, ProtocolSpec, RoleKind, Span, Time, Topic, Verdict};
use sim::Config;

/// The shortest time without progress after which a server counts as stuck.
const MIN_LAG_TIMEOUT: Span = Span(2_000_000);
/// How many of the protocol's longest timeouts a server gets, so that slow settings aren't mistaken for a fault.
const TIMEOUTS: u64 = 3;

/// How far a server that is behind its leader has got.
#[derive(Clone, Copy, Debug)]
pub(super) struct Lag {
    leader: NodeId,
    commit: Index,
    last: Index,
    /// The furthest offset that the leader has reached in a snapshot for this server.
    offset: usize,
    /// When any of these last changed.
    progressed_at: Time,
    is_stuck: bool,
}

/// Returns how long a server may stay behind without progress before it counts as stuck.
pub(super) fn lag_timeout(spec: &ProtocolSpec, config: &Config) -> Span {
    let options = spec.options.iter().zip(&config.options);
    let timeouts = options.filter(|(option, _)| matches!(option.kind, OptionKind::Span { .. }));
    let longest = timeouts.filter_map(|(_, value)| u64::try_from(*value).ok()).max().unwrap_or(0);
    MIN_LAG_TIMEOUT.max(Span(longest * TIMEOUTS))
}

impl Journal {
    /// Returns the servers that have been behind a leader for [`Journal::lag_timeout`] without making any
    /// progress.
    pub(crate) fn stuck_behind(&self, leader: NodeId) -> NodeSet {
        let is_stuck =
            |server: &&ServerState| server.lag.is_some_and(|lag| lag.is_stuck && lag.leader == leader);
        NodeSet::of(self.servers.iter().filter(is_stuck).map(|server| server.id))
    }

    pub(super) fn follow_lags(&mut self, cx: &Context<'_>) {
        let leaders =
            self.servers.iter().filter(|server| server.is_running && server.role == Some(RoleKind::Leading));
        let leader = leaders
            .max_by_key(|leader| leader.term())
            .filter(|_| self.spec.has_leader)
            .map(|leader| leader.id);

        for slot in 0..self.servers.len() {
            let server = &self.servers[slot];
            let lag = leader.and_then(|leader| self.lag(cx, server, self.server(leader)));
            let is_stuck = |lag: Option<Lag>| lag.is_some_and(|lag| lag.is_stuck);

            self.has_changed |= is_stuck(lag) != is_stuck(server.lag);
            self.servers[slot].lag = lag;
        }
    }

    /// Returns a server's lag after the current event, or `None` if it's up to date or out of the leader's reach.
    fn lag(&self, cx: &Context<'_>, server: &ServerState, leader: &ServerState) -> Option<Lag> {
        let status = server.status?;
        let is_served = leader.reach.has(server.id) && leader.members.all().has(server.id);
        if !is_served || status.commit >= leader.status?.commit {
            return None;
        }

        // A server that is receiving a snapshot has nothing to show for it until the last chunk.
        let of_leader = cx.seen.firings.iter().filter(|(node, _)| *node == leader.id);
        let chunks = of_leader.map(|(_, firing)| firing).filter(|firing| {
            self.spec.is_about(firing.rule, Topic::SnapshotChunk)
                && firing.field("follower") == Some(server.id)
        });
        let offset = chunks.filter_map(|firing| firing.field("offset")).max().unwrap_or(0);

        let now = self.now.at;
        let is_unchanged = |lag: &Lag| {
            (lag.leader, lag.commit, lag.last) == (leader.id, status.commit, status.last)
                && offset <= lag.offset
        };
        Some(match server.lag.filter(is_unchanged) {
            Some(lag) => Lag { is_stuck: now - lag.progressed_at >= self.patience, ..lag },
            None => Lag {
                leader: leader.id,
                commit: status.commit,
                last: status.last,
                offset,
                progressed_at: now,
                is_stuck: false,
            },
        })
    }

    /// Notes the followers that won't get their lost entries back, because the rule for that is off.
    pub(super) fn note_unrepaired(&mut self, cx: &Context<'_>) {
        for (leader, firing) in &cx.seen.firings {
            if firing.verdict != Verdict::Overridden || !self.spec.is_about(firing.rule, Topic::Repair) {
                continue;
            }

            let term = Some(self.servers[leader.slot()].term());
            let is_follower = |server: &&mut ServerState| firing.field("follower") == Some(server.id);
            if let Some(follower) = self.servers.iter_mut().find(is_follower) {
                self.has_changed |= follower.unrepaired_in != term;
                follower.unrepaired_in = term;
            }
        }
    }
}
