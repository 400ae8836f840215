//! Collects a run's current settings, and gives them to a fresh cluster of another size so that an experiment can go on.

use crate::play::cluster::Cluster;
use crate::play::session::RunSession;
use crate::views::Resized;
use protocol::phrase::listed;
use scenario::{Scenario, print_unpinned};
use sim::{Addr, Config, Link};

/// A one-way link's ends and its settings.
type OwnLink = ((Addr, Addr), Link);

/// Returns the most common settings, and each link that differs from them.
pub(crate) fn link_settings(cluster: &dyn Cluster) -> (Link, Vec<OwnLink>) {
    let client = |place: &Addr| matches!(place, Addr::Client(_));
    let pairs = cluster.places().iter().flat_map(|from| cluster.places().iter().map(move |to| (*from, *to)));
    let pairs = pairs.filter(|(from, to)| from != to && !(client(from) && client(to)));
    let all: Vec<OwnLink> = pairs.map(|(from, to)| ((from, to), cluster.link(from, to))).collect();

    let count = |link: &Link| all.iter().filter(|(_, other)| other == link).count();
    // `max_by_key` returns the last maximum, so reverse to break ties in favour of the first.
    let usual = all.iter().rev().map(|(_, link)| *link).max_by_key(count).unwrap_or(cluster.config().network);
    (usual, all.into_iter().filter(|(_, link)| *link != usual).collect())
}

/// Returns `fresh` with the run's rules, options and network, as far as they fit its size.
pub(crate) fn with_settings(session: &RunSession, mut fresh: Scenario) -> Resized {
    let (spec, old) = (session.spec(), &session.scenario.config);
    let new = &mut fresh.config;
    (new.off, new.extra, new.options) = (old.off, old.extra, old.options.clone());
    let mut notes = Vec::new();

    // The quorums are reset together, because either one alone might no longer overlap the other.
    let overlap = |config: &Config| config.quorums(spec).overlap(config.servers.into());
    if new.oversized_quorum(spec).is_some() || (overlap(old) && !overlap(new)) {
        let options = spec.options.iter().zip(&mut new.options);
        let changed =
            options.filter(|(option, value)| spec.is_quorum_option(option.key) && **value != option.default);
        let mut reset = Vec::new();
        for (option, value) in changed {
            reset.push(option.setting(std::mem::replace(value, option.default)));
        }
        notes.push(format!(
            "The quorums are majorities again, because this size doesn't suit {}.",
            listed(&reset)
        ));
    }

    let exists = |end: Addr| match end {
        Addr::Server(node) => node.0 <= new.cluster_size(),
        Addr::Client(client) => client.0 <= new.clients,
    };
    let (network, links) = link_settings(session.cluster());
    let (mut links, lost): (Vec<_>, Vec<_>) =
        links.into_iter().partition(|((from, to), _)| exists(*from) && exists(*to));
    if !lost.is_empty() {
        notes.push("The settings of the links that no longer exist were dropped.".to_owned());
    }

    protocol::sort_by_key(&mut links, |(ends, _)| *ends);
    (new.network, new.links) = (network, links);
    Resized { text: print_unpinned(&fresh, spec), notes }
}
