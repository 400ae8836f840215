//! Describes the liveness meter, which detects a cluster that could make progress but doesn't.

use crate::explain::words::{connected_clause, names_except_hub};
use crate::frame::{MeterView, SinceView, StallView, StuckView};
use crate::play::cluster::Cluster;
use crate::text::listed;
use check::{Group, LONG, Meter, Stall};
use protocol::Time;

/// Returns the meter's reading at `now`.
pub(crate) fn view(meter: &Meter, cluster: &dyn Cluster, now: Time) -> MeterView {
    let group = meter.group();
    let since = meter.stalled_since().map(|(position, at)| SinceView { position, at: at.0 });
    MeterView {
        connected: !group.servers.is_empty(),
        who: connectivity(group, cluster.quorums().noun()),
        wanted: pending_work(meter, cluster, since.is_some()),
        since,
        longest: meter.longest().map(stall_view),
        stuck: stuck(meter, now).map(|since| StuckView { since: since.0, although: connected_clause(group) }),
    }
}

/// Describes a stuck cluster, such as `no progress for 20s although n1, n2 and n3 are connected`. Returns
/// `None` if the cluster has made progress recently or can't make any.
pub(crate) fn verdict(meter: &Meter, now: Time) -> Option<String> {
    let since = stuck(meter, now)?;
    Some(format!("no progress for {} although {}", now - since, connected_clause(meter.group())))
}

/// Returns the time at which the current stall will count as stuck.
pub(crate) fn stuck_at(meter: &Meter, now: Time) -> Option<Time> {
    meter.stuck_since().map(|since| since + LONG).filter(|at| *at > now)
}

/// Returns the start of the current stall, if it has lasted long enough to count as stuck.
fn stuck(meter: &Meter, now: Time) -> Option<Time> {
    meter.stuck_since().filter(|since| now - *since >= LONG)
}

/// Says whether enough servers are connected, and which. `quorum` is the word for a large enough group.
fn connectivity(group: Group, quorum: &str) -> String {
    match (group.hub, names_except_hub(group).as_slice()) {
        (Some(hub), others) => {
            format!(
                "{hub} can exchange messages with a {quorum}: {}. The others can't all reach each other.",
                listed(others)
            )
        }
        (None, []) => format!("No {quorum} is connected, so the cluster can't make progress."),
        (None, [one]) => format!("{one} is up and forms a {quorum} on its own."),
        (None, all) => format!("A {quorum} is connected: {} are up and can reach each other.", listed(all)),
    }
}

fn stall_view(stall: Stall) -> StallView {
    StallView { position: stall.position, at: stall.at.0, time: stall.time.0, events: stall.events }
}

/// Says what the cluster has yet to do: answer its clients, or get a working leader.
fn pending_work(meter: &Meter, cluster: &dyn Cluster, stalls: bool) -> String {
    let busy = cluster.clients().iter().filter_map(|client| Some((client.id, client.busy_with()?)));
    let waits = busy.map(|(id, asked)| {
        let cut_off = if meter.reaches(id) { "" } else { " but can't reach all of them" };
        format!("{id} is waiting for “{}”{cut_off}", asked.command.op())
    });

    match waits.collect::<Vec<_>>().as_slice() {
        [] if stalls => match cluster.leader() {
            Some(leader) => format!("{leader} is the leader but can't reach a {}.", cluster.quorums().noun()),
            None => "They have no leader.".to_owned(),
        },
        [] => "No commands are pending.".to_owned(),
        waits => format!("{}.", listed(waits)),
    }
}
