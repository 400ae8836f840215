//! The headline's sentences about servers that are connected to the leader, but aren't catching up with it.

use super::Draft;
use crate::explain::feed::rows::names;
use crate::explain::feed::sentence::say;
use crate::explain::feed::views::HeadlineKind;
use crate::play::journal::ServerState;
use protocol::{NodeSet, RoleKind};

impl Draft<'_> {
    /// Makes the servers that aren't catching up the title. Returns false if there are none.
    pub(super) fn lagging(&mut self, leader: &ServerState) -> bool {
        let servers = self.unrepaired(leader).union(self.narrator.journal.stuck_behind(leader.id));
        let template = match servers.len() {
            0 => return false,
            1 => "{servers} isn't catching up.",
            _ => "{servers} aren't catching up.",
        };
        self.title(HeadlineKind::Steady, say!(template, servers = names(servers)));
        true
    }

    /// Reports the servers that aren't catching up, whatever the title is about.
    pub(super) fn add_lagging(&mut self) {
        let narrator = self.narrator;
        let Some(&leader) = self.with_role(RoleKind::Leading).first() else { return };

        let unrepaired = self.unrepaired(leader);
        if !unrepaired.is_empty() {
            self.state(say!(
                "{leader} didn't resend the entries that {servers} lost, because the rule for that is switched off.",
                leader = leader.id,
                servers = names(unrepaired)
            ));
        }

        let stuck = narrator.journal.stuck_behind(leader.id).difference(unrepaired);
        let template = match stuck.len() {
            0 => return,
            1 => {
                "{stuck} is connected to the leader, {leader}, but it's behind and has made no progress for at least {seconds} s."
            }
            _ => {
                "{stuck} are connected to the leader, {leader}, but they're behind and have made no progress for at least {seconds} s."
            }
        };
        let seconds = (narrator.journal.patience.0 / 1_000_000).to_string();
        self.state(say!(template, stuck = names(stuck), leader = leader.id, seconds));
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
