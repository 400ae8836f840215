//! Resolves the targets in an action to specific servers and clients.
//!
//! Scenarios can refer to servers by role, as in `crash leader`, so that they don't depend on who wins an
//! election. Such a target is resolved when the action runs.

use crate::{Action, Addr, Filter, Place, Refusal, Sim, Target};
use protocol::{NodeId, Protocol, RoleKind};

impl<P: Protocol> Sim<P> {
    /// The running leader with the highest term, if any.
    pub fn leader(&self) -> Option<NodeId> {
        let leading = self.machines.iter().filter(|machine| self.leads(machine.id));
        let leading =
            leading.filter_map(|machine| Some((machine.core.as_deref()?.status().term, machine.id)));
        leading.max().map(|(_, node)| node)
    }

    /// Whether a server is running and acting as leader, in any term.
    pub fn leads(&self, node: NodeId) -> bool {
        let core = self.machines[node.slot()].core.as_deref();
        core.is_some_and(|core| self.spec.roles[usize::from(core.status().role)].kind == RoleKind::Leading)
    }

    /// Resolves a target to a server.
    ///
    /// # Errors
    /// If no server currently matches.
    pub fn node(&self, target: Target) -> Result<NodeId, Refusal> {
        match target {
            Target::Node(node) => self.check_endpoint(Addr::Server(node)).map(|()| node),
            Target::Leader => self.leader().ok_or_else(|| Refusal("no server leads at this moment".into())),
            Target::Follower(k) => {
                let leader = self.leader();
                let others =
                    self.machines.iter().filter(|machine| machine.is_up() && Some(machine.id) != leader);
                let found =
                    usize::from(k).checked_sub(1).and_then(|k| others.map(|machine| machine.id).nth(k));
                found.ok_or_else(|| Refusal(format!("there is no follower.{k} at this moment")))
            }
            Target::LastCrashed => {
                self.crashes.last().copied().ok_or_else(|| Refusal("no server is down at this moment".into()))
            }
        }
    }

    /// Like [`Sim::node`], but also requires the server to be running.
    pub(crate) fn running(&self, target: Target) -> Result<NodeId, Refusal> {
        let node = self.node(target)?;
        if self.machines[node.slot()].is_up() { Ok(node) } else { Err(Refusal(format!("{node} is down"))) }
    }

    /// Resolves an endpoint to an address.
    ///
    /// # Errors
    /// If no server or client currently matches.
    pub fn place(&self, place: Place) -> Result<Addr, Refusal> {
        match place {
            Place::Server(target) => self.node(target).map(Addr::Server),
            Place::Client(client) => self.check_endpoint(Addr::Client(client)).map(|()| Addr::Client(client)),
        }
    }

    pub(crate) fn check_endpoint(&self, endpoint: Addr) -> Result<(), Refusal> {
        if self.network.endpoints().contains(&endpoint) {
            return Ok(());
        }

        let servers = self.machines.len();
        let clients = self.clients.len();
        Err(Refusal(match endpoint {
            Addr::Server(node) => format!("there is no {node}: the servers are n1 to n{servers}"),
            Addr::Client(client) if clients == 0 => format!("there is no {client}: this run has no clients"),
            Addr::Client(client) => format!("there is no {client}: the clients are c1 to c{clients}"),
        }))
    }

    /// Resolves the two ends of a link, and checks that such a link exists.
    pub(crate) fn ends(&self, a: Place, b: Place) -> Result<(Addr, Addr), Refusal> {
        let a = self.place(a)?;
        let b = self.place(b)?;

        if a == b {
            return Err(Refusal(format!("{a} has no link to itself")));
        }
        if let (Addr::Client(_), Addr::Client(_)) = (a, b) {
            return Err(Refusal(format!("no link joins {a} and {b}: clients talk to servers only")));
        }
        Ok((a, b))
    }

    /// Resolves the groups of a partition, and checks that no endpoint is listed twice.
    pub(crate) fn groups(&self, groups: &[Vec<Place>]) -> Result<Vec<Vec<Addr>>, Refusal> {
        let mut placed = Vec::new();
        let mut resolved = Vec::new();
        for group in groups {
            let members = group.iter().map(|place| self.place(*place)).collect::<Result<Vec<_>, _>>()?;
            for member in &members {
                if placed.contains(member) {
                    return Err(Refusal(format!("{member} stands in two groups")));
                }
                placed.push(*member);
            }
            resolved.push(members);
        }

        Ok(resolved)
    }

    /// Returns the filter with its endpoints resolved to ids.
    pub(crate) fn resolve_filter(&self, filter: &Filter) -> Result<Filter, Refusal> {
        let resolve = |place: Option<Place>| place.map(|place| self.place(place).map(numbered)).transpose();
        Ok(Filter { kind: filter.kind, from: resolve(filter.from)?, to: resolve(filter.to)? })
    }

    /// Returns the endpoint at which an action takes place, if there is a single one.
    pub(crate) fn endpoint_of(&self, action: &Action) -> Option<Addr> {
        let target = match action {
            Action::Submit { client, .. } | Action::Retry(client) => return Some(Addr::Client(*client)),
            Action::Crash(target)
            | Action::Restart(target)
            | Action::Pause(target)
            | Action::PauseFor(target, _)
            | Action::Resume(target)
            | Action::Sync(target)
            | Action::Wipe(target)
            | Action::Snapshot(target)
            | Action::Disk { node: target, .. }
            | Action::Damage { node: target, .. }
            | Action::Clock { node: target, .. }
            | Action::SetClock { node: target, .. }
            | Action::Fire { node: target, .. }
            | Action::Transfer { from: target, .. }
            | Action::Change { at: target, .. } => *target,
            Action::Deliver(message) => return self.place(message.to).ok(),
            _ => return None,
        };

        self.node(target).ok().map(Addr::Server)
    }
}

/// Converts an address to a [`Place`] that refers to it by id rather than by role.
pub(crate) fn numbered(endpoint: Addr) -> Place {
    match endpoint {
        Addr::Server(node) => Place::Server(Target::Node(node)),
        Addr::Client(client) => Place::Client(client),
    }
}
