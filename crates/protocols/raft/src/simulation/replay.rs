//! A shortcut for replaying the log after a restart, which only saves time.
//!
//! The replay would arrive at the state that the server had before it crashed. So the server reuses that cached
//! state, and only reports the rules that would have applied along the way.

use crate::narrate;
use crate::node::Fx;
use crate::rules::ApplyInOrder;
use crate::state::{Leader, Raft, Role};
use protocol::Repeats;

impl Raft {
    /// Skips ahead to the cached state, if nothing has been applied since the restart and the cache is valid.
    #[inline]
    pub(crate) fn skip_replay_if_cached(&mut self, fx: &mut Fx) {
        if self.last_applied == 0 {
            self.restore_cached_state(fx);
        }
    }

    #[inline(never)] // keeps the usual commit short
    fn restore_cached_state(&mut self, fx: &mut Fx) {
        let commit_index = self.commit_index;
        let Some((last, state_machine)) = self.log.cached_state(commit_index) else { return };
        let is_awaited = |leader: &Leader| leader.pending.front().is_some_and(|first| first.index <= last);
        if matches!(&self.role, Role::Leader(leader) if is_awaited(leader))
            || state_machine.registered().next().is_some()
            || !fx.may_skip_replay(last)
        {
            return;
        }

        let mut repeats = Repeats::default();
        for (index, entry) in self.log.iter().take_while(|(index, _)| *index <= last) {
            fx.obeys(ApplyInOrder { index, commit_index });
            if let Some(command) = entry.content.command()
                && let Some(repeated) = repeats.next(command)
            {
                narrate::repeated(command, repeated, fx);
            }
        }

        self.state_machine = state_machine.clone();
        self.last_applied = last;
    }
}
