//! Tracks cluster membership, which determines whose disks count towards a majority.
//!
//! Each entry records the configuration in effect for a log that ends with it. A log is therefore always
//! checked against its own configuration, regardless of what any server believes.

use crate::Chosen;
use crate::checker::Checker;
use protocol::{Members, NodeSet, Quorums};
use sim::Config;
use std::sync::Arc;

/// The initial configuration, followed by every later one with the content hash of its entry.
#[derive(Clone, Debug)]
pub(crate) struct Configurations(Arc<Vec<(u64, Members)>>);

impl Configurations {
    pub(crate) fn new(servers: u8) -> Configurations {
        let all = NodeSet::of((1..=servers).map(protocol::NodeId));
        Configurations(Arc::new(vec![(0, Members::of(all))]))
    }
}

impl Checker {
    /// Sets the initial members of the cluster and the sizes of its quorums.
    pub fn set_initial_members(&mut self, config: &Config) {
        self.quorums = config.quorums(self.spec);
        let initial = (0, Members::of(config.first_members()));
        if self.configurations.0[0] != initial {
            Arc::make_mut(&mut self.configurations.0)[0] = initial;
        }
    }

    pub(crate) fn on_configured(&mut self, content: u64, members: Members) {
        let known = &mut self.configurations.0;
        if !known.contains(&(content, members)) {
            Arc::make_mut(known).push((content, members));
        }
    }

    /// Returns the configuration in an entry with this content, if it is a membership change.
    pub(crate) fn configuration(&self, content: u64) -> Option<Members> {
        let mut known = self.configurations.0.iter().skip(1);
        known.find(|(hash, _)| *hash == content).map(|(_, members)| *members)
    }

    /// Returns the id of the configuration in effect after appending `content` to the entry `before`.
    pub(crate) fn configuration_after(&self, before: u32, content: u64) -> u16 {
        let known = &self.configurations.0;
        let own = known.iter().skip(1).position(|(hash, _)| *hash == content);
        let own = own.and_then(|slot| u16::try_from(slot + 1).ok());
        own.unwrap_or_else(|| self.entries.value(before).map_or(0, |entry| entry.configuration))
    }

    /// Returns the configuration with this id.
    pub(crate) fn members_by_number(&self, id: u16) -> Members {
        let (_, members) = self.configurations.0[usize::from(id)];
        members
    }

    /// Returns the configuration of the log that ends with `tip`.
    pub(crate) fn members_in(&self, tip: u32) -> Members {
        self.members_by_number(self.entries.value(tip).map_or(0, |entry| entry.configuration))
    }

    /// Returns the sizes of the run's quorums.
    pub fn quorums(&self) -> Quorums {
        self.quorums
    }

    /// Returns the most recently committed configuration.
    pub fn members(&self) -> Members {
        self.committers
            .last()
            .map_or_else(|| self.members_by_number(0), |commit| self.members_in(commit.entry))
    }

    /// Returns the entry that holds the most recently committed configuration, or `None` for the initial one.
    pub fn members_entry(&self) -> Option<&Chosen> {
        let id = self.entries.value(self.committers.last()?.entry)?.configuration;
        let (content, _) = self.configurations.0.get(usize::from(id)).filter(|_| id > 0)?;
        self.chosen().iter().rev().find(|chosen| chosen.content == *content)
    }
}
