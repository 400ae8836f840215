//! The settings of a run.
//!
//! A [`Config`] and a list of actions determine a run completely. Links only store the settings that differ
//! from the defaults, so the defaults in this file must never change.

use crate::Addr;
use protocol::{ENGINE, NodeId, NodeSet, Preset, ProtocolSpec, Quorums, RuleSet, Setup, Span};

/// The latency and fault rates of a link. Probabilities are in millionths.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Link {
    /// The minimum latency.
    pub least: Span,
    /// The maximum latency. Each message's latency is drawn uniformly from the range.
    pub most: Span,
    /// The maximum extra delay, drawn uniformly and added to the latency.
    pub jitter: Span,
    /// The probability that a message is lost.
    pub loss: u32,
    /// The probability that a message that isn't lost arrives twice. The duplicate has its own latency.
    pub duplicate: u32,
    /// The probability that a message is delayed by a further `most + jitter`, so that later ones overtake
    /// it.
    pub reorder: u32,
}

impl Default for Link {
    /// A latency of 20 to 40 ms and no faults. Frozen as part of scenario format 1.
    fn default() -> Link {
        Link { least: Span::ms(20), most: Span::ms(40), jitter: Span(0), loss: 0, duplicate: 0, reorder: 0 }
    }
}

impl Link {
    /// Whether latency is the only random property of this link.
    pub(crate) fn is_plain(&self) -> bool {
        self.jitter.0 == 0 && self.loss | self.duplicate | self.reorder == 0
    }
}

/// How long a write takes to reach the disk.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Disk {
    /// Writes complete immediately.
    #[default]
    Sync,
    /// Each write takes a random time from this range.
    Takes {
        /// The minimum duration.
        least: Span,
        /// The maximum duration.
        most: Span,
    },
    /// Writes stay pending until [`crate::Action::Sync`]. A crash loses all pending writes.
    Explicit,
    /// Like `Explicit`, but a crash completes all pending writes except the last, which is torn. The protocol
    /// decides how to handle the torn write.
    Torn,
}

impl Disk {
    /// Whether writes wait for [`crate::Action::Sync`].
    pub fn waits(self) -> bool {
        matches!(self, Disk::Explicit | Disk::Torn)
    }
}

/// The settings of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Config {
    /// The number of servers, from 1 to 12. A twin counts as one.
    pub servers: u8,
    /// The server that lies, if any. The last server is its twin: a second copy that runs under its name.
    pub liar: Option<NodeId>,
    /// The initial members of the cluster. An empty set means all servers.
    pub members: NodeSet,
    /// The number of clients, from 0 to 12.
    pub clients: u8,
    /// The seed for all random numbers.
    pub seed: u64,
    /// A value for each of the protocol's options, in order.
    pub options: Vec<i64>,
    /// The protocol's rules that are switched off.
    pub off: RuleSet,
    /// The extra rules that are switched on.
    pub extra: RuleSet,
    /// The default settings for all links.
    pub network: Link,
    /// Per-link overrides of `network`, sorted and listed separately for each direction.
    pub links: Vec<((Addr, Addr), Link)>,
    /// How long disk writes take.
    pub disk: Disk,
    /// How long a client waits for a reply before retrying.
    pub client_timeout: Span,
    /// The number of times a client retries before giving up.
    pub client_retries: u8,
    /// Whether clients start out resending a request whose outcome is in doubt. If not, they report an unknown
    /// outcome and wait for [`crate::Action::Retry`].
    pub auto_retry: bool,
    /// The initial disk contents, sorted by server. Servers without a preset start empty. A run with presets
    /// is *synthetic*, because its starting state wasn't produced by a run.
    pub presets: Vec<Preset>,
    /// The engine version whose behaviour to use. This is the newest unless an old link is being replayed.
    pub engine: u16,
}

impl Config {
    /// Returns the default settings, which are frozen as part of scenario format 1.
    pub fn of(spec: &ProtocolSpec) -> Config {
        Config {
            servers: 3,
            liar: None,
            members: NodeSet::default(),
            clients: 1,
            seed: 1,
            options: spec.options.iter().map(|option| option.default).collect(),
            off: RuleSet::default(),
            extra: RuleSet::default(),
            network: Link::default(),
            links: Vec::new(),
            disk: Disk::Sync,
            client_timeout: Span::ms(500),
            client_retries: 10,
            auto_retry: true,
            presets: Vec::new(),
            engine: ENGINE,
        }
    }

    /// Returns the initial settings of the link from one endpoint to another.
    pub fn link(&self, from: Addr, to: Addr) -> Link {
        if self.links.is_empty() {
            return self.network;
        }
        self.links.iter().find(|(ends, _)| *ends == (from, to)).map_or(self.network, |(_, link)| *link)
    }

    /// The initial members of the cluster.
    pub fn first_members(&self) -> NodeSet {
        if self.members.is_empty() { NodeSet::of((1..=self.servers).map(NodeId)) } else { self.members }
    }

    /// The sizes of the run's quorums.
    pub fn quorums(&self, spec: &ProtocolSpec) -> Quorums {
        Quorums::of(spec, &self.options, self.servers.into())
    }

    /// Finds an option that makes a quorum larger than the cluster. Returns its index and an error message.
    pub fn oversized_quorum(&self, spec: &ProtocolSpec) -> Option<(usize, String)> {
        let mut options = spec.options.iter().zip(&self.options).enumerate();
        let (index, (option, size)) = options
            .find(|(_, (option, size))| spec.is_quorum_option(option.key) && **size > self.servers.into())?;

        let servers = if self.servers == 1 { "1 server".into() } else { format!("{} servers", self.servers) };
        Some((index, format!("`{}` is {size}, but the cluster only has {servers}", option.key)))
    }

    /// The rules that differ from their default: those switched off, plus the extra ones switched on.
    pub fn switched(&self) -> RuleSet {
        self.off.iter().chain(self.extra.iter()).collect()
    }

    /// Returns the settings that are passed to each node.
    pub fn setup(&self) -> Setup {
        Setup {
            servers: (1..=self.cluster_size()).map(NodeId).collect(),
            members: self.first_members(),
            options: self.options.clone(),
            off: self.switched(),
            engine: self.engine,
        }
    }
}
