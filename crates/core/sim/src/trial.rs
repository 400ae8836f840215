//! Unchecked, unobserved shortcuts for a few [`Action`](crate::Action)s.
//!
//! The cluster planner runs many trials using only these. Calling them directly keeps the code for all the
//! other actions out of its WebAssembly module.

use crate::watch::What;
use crate::{Addr, Sim};
use protocol::{ClientId, NodeId, Op, Protocol, Span, TimerId};

impl<P: Protocol> Sim<P> {
    /// Performs `work` as an action's event, without checking that it is possible.
    fn trial(&mut self, endpoint: Addr, work: impl FnOnce(&mut Sim<P>)) {
        if self.events == 0 {
            self.step(&mut ());
        }

        self.actions += 1;
        self.begin(self.now, What::Action(self.actions - 1), Some(endpoint), &mut ());
        work(self);
        self.forget_ended_pauses();
    }

    /// Fires a server's timer now.
    pub fn fire_timer(&mut self, node: NodeId, timer: TimerId) {
        self.trial(Addr::Server(node), |sim| sim.fire(node, timer, &mut ()));
    }

    /// Crashes a server.
    pub fn crash_server(&mut self, node: NodeId) {
        self.trial(Addr::Server(node), |sim| sim.crash(node, &mut ()));
    }

    /// Pauses a server for a fixed time.
    pub fn pause_server(&mut self, node: NodeId, length: Span) {
        self.trial(Addr::Server(node), |sim| sim.pause_for(node, length));
    }

    /// Submits a client operation to a server.
    pub fn submit(&mut self, client: ClientId, to: NodeId, op: Op) {
        self.trial(Addr::Client(client), |sim| sim.invoke(client, Some(to), op, &mut ()));
    }
}
