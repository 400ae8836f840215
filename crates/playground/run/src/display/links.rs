//! Reports the current latency and fault settings of the network links.

use crate::play::cluster::Cluster;
use crate::play::settings::link_settings;
use crate::views::NetworkView;
use serde::Serialize;
use sim::Link;

/// The settings of one link, or the default for all other links.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct LinkView {
    /// The sender and recipient of a one-way link; empty for the default.
    pub ends: Vec<String>,
    /// The link's settings.
    pub network: NetworkView,
}

/// Returns the most common settings first, followed by each link that differs from them.
pub(crate) fn links(cluster: &dyn Cluster) -> Vec<LinkView> {
    let (usual, own) = link_settings(cluster);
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
