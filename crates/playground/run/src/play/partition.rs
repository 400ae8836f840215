//! Recognises a partition among the links that are cut.

use crate::play::cluster::Cluster;
use sim::Addr;

/// Whether the links that are cut form a partition.
pub(crate) fn is_partitioned(cluster: &dyn Cluster) -> bool {
    !groups(cluster, &cluster.cuts()).is_empty()
}

/// Returns the sides of the partition, if the cuts form a clean one: every cut link runs between two groups,
/// and every link between two groups is cut.
pub(crate) fn groups(cluster: &dyn Cluster, cuts: &[(Addr, Addr)]) -> Vec<Vec<String>> {
    if cuts.is_empty() {
        return Vec::new();
    }

    let servers: Vec<Addr> = cluster.servers().map(|server| Addr::Server(server.id())).collect();
    let apart = |a: Addr, b: Addr| cuts.contains(&(a, b)) && cuts.contains(&(b, a));

    let mut groups: Vec<Vec<Addr>> = Vec::new();
    for server in &servers {
        match groups.iter_mut().find(|group| !apart(group[0], *server)) {
            Some(group) => group.push(*server),
            None => groups.push(vec![*server]),
        }
    }

    let group_of = |place: Addr| groups.iter().position(|group| group.contains(&place));
    let clean = servers
        .iter()
        .all(|a| servers.iter().all(|b| a == b || (group_of(*a) != group_of(*b)) == apart(*a, *b)));
    let one_way =
        cuts.iter().any(|(a, b)| !apart(*a, *b) && group_of(*a).is_some() && group_of(*b).is_some());

    if groups.len() < 2 || !clean || one_way {
        return Vec::new();
    }
    groups.iter().map(|group| group.iter().map(Addr::to_string).collect()).collect()
}
