//! A server that lies, made with the Twins technique (Bano et al., 2020).
//!
//! The liar runs on two machines. Both copies follow the program faithfully and use the same name, but neither
//! knows what the other has said. A message to the liar is sent to each copy separately, so the network decides
//! which of them gets it, and an honest server can hear from both. The liar therefore appears to equivocate
//! and to forget, although the simulator knows nothing about the program's messages.
//!
//! The second copy, the *twin*, is the run's last machine. Actions and the trace refer to it by that number,
//! which the program never sees. Only a user's program can have a twin.

use crate::flight::Body;
use crate::{Addr, Config, Sim, Watch};
use protocol::{NodeId, NodeSet, Protocol};

impl Config {
    /// Adds a twin of `liar` as the last machine.
    pub fn add_twin(&mut self, liar: NodeId) {
        self.servers += 1;
        self.liar = Some(liar);
    }

    /// The machine that runs the liar's second copy, if there is a liar.
    pub fn twin(&self) -> Option<NodeId> {
        self.liar.map(|_| NodeId(self.servers))
    }

    /// Both copies of the liar, or the empty set.
    pub fn liars(&self) -> NodeSet {
        NodeSet::of(self.liar.into_iter().chain(self.twin()))
    }

    /// The number of servers that the protocol knows about, which doesn't include a twin.
    pub fn cluster_size(&self) -> u8 {
        self.servers - u8::from(self.liar.is_some())
    }

    /// Returns the name that the protocol knows a machine by.
    pub fn name_of(&self, node: NodeId) -> NodeId {
        self.liar.filter(|_| self.twin() == Some(node)).unwrap_or(node)
    }
}

impl<P: Protocol> Sim<P> {
    /// Like [`Config::name_of`], but free for the built-in protocols.
    #[inline(always)]
    pub(crate) fn name_of(&self, node: NodeId) -> NodeId {
        if P::IS_PROGRAM { self.config.name_of(node) } else { node }
    }

    /// Whether a machine runs a copy of the liar.
    #[inline(always)]
    pub(crate) fn is_liar(&self, node: NodeId) -> bool {
        P::IS_PROGRAM && self.config.liars().has(node)
    }

    /// Sends a message to the server called `to`, or to both of its copies if it's the liar.
    #[inline(always)]
    pub(crate) fn send_message<W: Watch<P>>(
        &mut self,
        from: NodeId,
        to: NodeId,
        message: P::Message,
        watch: &mut W,
    ) {
        if !self.is_liar(to) {
            return self.dispatch(Addr::Server(from), Addr::Server(to), Body::Protocol(message), watch);
        }

        // The copies never talk to each other, so a message from a copy to itself only goes there.
        let copies = if self.is_liar(from) { NodeSet::of([from]) } else { self.config.liars() };
        for copy in copies.iter() {
            self.dispatch(Addr::Server(from), Addr::Server(copy), Body::Protocol(message.clone()), watch);
        }
    }
}
