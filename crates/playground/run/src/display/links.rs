//! Reports the current latency and fault settings of the network links.

use crate::play::cluster::Cluster;
use crate::views::NetworkView;
use serde::Serialize;
use sim::{Addr, Link};

/// The settings of one link, or the default for all other links.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct LinkView {
    /// The sender and recipient of a one-way link; empty for the default.
    pub ends: Vec<String>,
    /// The link's settings.
    pub network: NetworkView,
}

/// A one-way link's ends and its settings.
type OwnLink = ((Addr, Addr), Link);

/// Returns the most common settings, and each link that differs from them.
pub(crate) fn settings(cluster: &dyn Cluster) -> (Link, Vec<OwnLink>) {
    let client = |place: &Addr| matches!(place, Addr::Client(_));
    let pairs = cluster.places().iter().flat_map(|from| cluster.places().iter().map(move |to| (*from, *to)));
    let pairs = pairs.filter(|(from, to)| from != to && !(client(from) && client(to)));
    let all: Vec<OwnLink> = pairs.map(|(from, to)| ((from, to), cluster.link(from, to))).collect();

    let count = |link: &Link| all.iter().filter(|(_, other)| other == link).count();
    // `max_by_key` returns the last maximum, so reverse to break ties in favour of the first.
    let usual = all.iter().rev().map(|(_, link)| *link).max_by_key(count).unwrap_or(cluster.config().network);
    (usual, all.into_iter().filter(|(_, link)| *link != usual).collect())
}

/// Returns the most common settings first, followed by each link that differs from them.
pub(crate) fn links(cluster: &dyn Cluster) -> Vec<LinkView> {
    let (usual, own) = settings(cluster);
    let own = own.into_iter().map(|((from, to), link)| LinkView {
        ends: vec![from.to_string(), to.to_string()],
        network: view(&link),
    });
    [LinkView { ends: Vec::new(), network: view(&usual) }].into_iter().chain(own).collect()
}

/// Converts a link's settings to the page's format.
pub(crate) fn view(link: &Link) -> NetworkView {
    NetworkView {
        least: link.least.0,
        most: link.most.0,
        jitter: link.jitter.0,
        loss: link.loss,
        duplicate: link.duplicate,
        reorder: link.reorder,
    }
}
