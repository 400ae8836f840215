//! Asserts that the journal agrees with itself and with the run. Only debug builds check this.

use super::{Context, Journal};

impl Journal {
    /// Checks the journal at the end of an event. `first_new` is the ID of the event's first key event.
    pub(super) fn assert_invariants(&self, cx: &Context<'_>, first_new: usize) {
        assert_eq!(self.commits, cx.checker.chosen().len(), "every commit has been seen");
        assert_eq!(self.violations, cx.checker.violations().len(), "every violation has been seen");
        for id in first_new..self.events.len() {
            let event = &self.events[id];
            assert_eq!(self.events[event.series].id, event.series, "an event's ID is its index");
            assert_eq!(self.events[event.series].series, event.series, "a series is named after its start");
            assert_eq!(self.changes.last(), Some(&event.moment.position), "a key event changes the feed");
        }

        for (state, server) in self.servers.iter().zip(cx.cluster.servers()) {
            let node = state.id;
            assert_eq!(state.status, server.status(), "{node}'s status is up to date");
            assert_eq!(state.is_running, server.is_up() && !server.is_paused(), "{node} is running");
            assert_eq!(state.reach.has(node), state.is_running, "{node} reaches itself while it's running");
            let is_mutual = state.reach.iter().all(|other| self.server(other).reach.has(node));
            assert!(is_mutual, "the servers that {node} reaches can reach it too");
            assert!(state.log.is_sorted_by(|a, b| a.index < b.index), "{node}'s log is in index order");
        }
    }
}
