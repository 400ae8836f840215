//! The headline's sentences about servers that are connected to the leader, but aren't catching up with it.

use super::Draft;
use crate::explain::feed::rows::names;
use crate::explain::feed::views::HeadlineKind;
use crate::play::journal::ServerState;
use protocol::{NodeSet, RoleKind};

impl Draft<'_> {
    /// Makes the servers that aren't catching up the title. Returns false if there are none.
    pub(super) fn lagging(&mut self, leader: &ServerState) -> bool {
        let servers = self.unrepaired(leader).union(self.narrator.journal.stuck_behind(leader.id));
        let template = match servers.len() {
            0 => return false,
            1 => "{0} isn't catching up.",
            _ => "{0} aren't catching up.",
        };
        self.title(HeadlineKind::Steady, template, &[&names(servers)]);
        true
    }

    /// Reports the servers that aren't catching up, whatever the title is about.
    pub(super) fn add_lagging(&mut self) {
        let narrator = self.narrator;
        let Some(&leader) = self.with_role(RoleKind::Leading).first() else { return };

        let unrepaired = self.unrepaired(leader);
        if !unrepaired.is_empty() {
            self.state(
                "{0} didn't resend the entries that {1} lost, because the rule for that is switched off.",
                &[&leader.id, &names(unrepaired)],
            );
        }

        let stuck = narrator.journal.stuck_behind(leader.id).difference(unrepaired);
        let template = match stuck.len() {
            0 => return,
            1 => {
                "{0} is connected to the leader, {1}, but it's behind and has made no progress for at least {2} s."
            }
            _ => {
                "{0} are connected to the leader, {1}, but they're behind and have made no progress for at least {2} s."
            }
        };
        let seconds = (narrator.journal.patience.0 / 1_000_000).to_string();
        self.state(template, &[&names(stuck), &leader.id, &seconds]);
    }

    /// Returns the running followers whose lost entries the leader has declined to send again.
    fn unrepaired(&self, leader: &ServerState) -> NodeSet {
        let last = |server: &ServerState| server.status.map(|status| status.last);
        let is_lacking = |server: &&ServerState| {
            server.is_running && server.unrepaired_in == Some(leader.term()) && last(server) < last(leader)
        };
        NodeSet::of(self.narrator.journal.servers.iter().filter(is_lacking).map(|server| server.id))
    }
}
