//! The current state of every link.
//!
//! Links are directional, so one direction can be cut or slow while the other works normally.

use crate::{Addr, Config, Link};

/// A matrix of links between all endpoints, with the servers first and then the clients.
#[derive(Clone, Debug)]
pub(crate) struct Network {
    servers: usize,
    endpoints: Vec<Addr>,
    /// The link from each endpoint to each other one, in row-major order.
    paths: Vec<Path>,
}

/// One direction of a link.
#[derive(Clone, Debug)]
pub(crate) struct Path {
    pub(crate) link: Link,
    pub(crate) is_cut: bool,
}

impl Network {
    pub(crate) fn new(config: &Config, endpoints: Vec<Addr>) -> Network {
        let path = |from: Addr, to: Addr| Path { link: config.link(from, to), is_cut: false };
        let paths = endpoints.iter().flat_map(|from| endpoints.iter().map(|to| path(*from, *to))).collect();
        Network { servers: usize::from(config.servers), endpoints, paths }
    }

    pub(crate) fn endpoints(&self) -> &[Addr] {
        &self.endpoints
    }

    /// Returns an endpoint's row in the matrix.
    pub(crate) fn slot(&self, endpoint: Addr) -> usize {
        match endpoint {
            Addr::Server(node) => node.slot(),
            Addr::Client(client) => self.servers + client.slot(),
        }
    }

    /// Returns a link's index in the matrix.
    pub(crate) fn at(&self, from: Addr, to: Addr) -> usize {
        self.slot(from) * self.endpoints.len() + self.slot(to)
    }

    pub(crate) fn is_cut(&self, from: Addr, to: Addr) -> bool {
        self.path(self.at(from, to)).is_cut
    }

    pub(crate) fn set_cut(&mut self, from: Addr, to: Addr, cut: bool) {
        let at = self.at(from, to);
        self.paths[at].is_cut = cut;
    }

    pub(crate) fn link(&self, from: Addr, to: Addr) -> Link {
        self.path(self.at(from, to)).link
    }

    pub(crate) fn path(&self, at: usize) -> &Path {
        &self.paths[at]
    }

    pub(crate) fn set_link(&mut self, from: Addr, to: Addr, link: Link) {
        let at = self.at(from, to);
        self.paths[at].link = link;
    }

    pub(crate) fn set_all_links(&mut self, link: Link) {
        self.paths.iter_mut().for_each(|path| path.link = link);
    }

    pub(crate) fn restore_all(&mut self) {
        self.paths.iter_mut().for_each(|path| path.is_cut = false);
    }

    /// Iterates over the cut links, listing each direction separately.
    pub(crate) fn cuts(&self) -> impl Iterator<Item = (Addr, Addr)> {
        let pairs = self.endpoints.iter().flat_map(|from| self.endpoints.iter().map(move |to| (*from, *to)));
        pairs.zip(&self.paths).filter(|(_, path)| path.is_cut).map(|(pair, _)| pair)
    }

    /// Cuts every link between different groups and restores all other links.
    ///
    /// Unlisted servers form one additional group. A listed client is cut off from the servers in other
    /// groups, while an unlisted client can reach every server.
    pub(crate) fn partition(&mut self, groups: &[Vec<Addr>]) {
        let group_of = |endpoint: Addr| groups.iter().position(|group| group.contains(&endpoint));
        let is_client = |endpoint: Addr| matches!(endpoint, Addr::Client(_));
        let is_unlisted_client = |endpoint: Addr| is_client(endpoint) && group_of(endpoint).is_none();

        let endpoints = self.endpoints.clone();
        for &from in &endpoints {
            for &to in &endpoints {
                let are_clients = is_client(from) && is_client(to);
                let are_apart =
                    group_of(from) != group_of(to) && !is_unlisted_client(from) && !is_unlisted_client(to);
                self.set_cut(from, to, are_apart && !are_clients);
            }
        }
    }
}
