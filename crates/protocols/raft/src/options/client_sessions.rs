//! The `client-sessions` option (dissertation §6.3, Fig. 6.1). A client registers a session before its first
//! command, and old sessions expire to make room for new ones.
//!
//! Each registration is a log entry. If the reply is lost, the client simply registers again; no command is
//! duplicated.
//!
//! When there are too many sessions, the least recently used one expires. Every server must expire the same
//! one, or a command would be applied on some servers and not on others. So recency is defined by the log
//! alone: a session is used whenever one of its entries is applied.

use crate::client::Pending;
use crate::node::Fx;
use crate::rules::{ExpireByTheLog, RefuseExpiredSessions};
use crate::state::Raft;
use crate::without;
use protocol::{Answer, ClientId, Content, Entry, Fact, Index, StateMachine};

impl Raft {
    /// Handles *RegisterClient*. The registration goes through the log, so that every server knows the session.
    pub(crate) fn on_register(&mut self, client: ClientId, fx: &mut Fx) {
        if !self.redirects(client, 0, fx) && !self.rejects_during_transfer(client, 0, fx) {
            self.wait_for(Pending { index: self.log.last_index() + 1, client, seq: 0 }, fx);
            self.propose(Content::Register(client), fx);
        }
    }

    /// Opens a session when its registration is applied. The entry's index is unique, so it serves as the id.
    pub(crate) fn begin_session(&mut self, index: Index, client: ClientId, fx: &mut Fx) -> Answer {
        let limit = self.options.client_sessions.max(1);
        while self.state_machine.registered().count() >= limit {
            let oldest = self.state_machine.registered().min_by_key(|(_, _, used)| *used);
            let Some((owner, session, _)) = oldest else { break };

            let is_reported = fx.is_on::<ExpireByTheLog>() || !self.is_leader();
            if is_reported && !fx.obeys(ExpireByTheLog { oldest: owner, limit, client }) {
                return without::expire_by_the_log();
            }
            self.state_machine.end_session(owner, session);
        }

        self.state_machine.use_session(client, index, index);
        Answer::Registered(index)
    }
}

/// Returns true if `entry` is a command from a session that no longer exists (`SESSION_EXPIRED` in Fig. 6.1).
/// Otherwise marks its session as used.
pub(crate) fn is_expired(state_machine: &mut StateMachine, index: Index, entry: &Entry, fx: &mut Fx) -> bool {
    let Some(command) = entry.content.command().filter(|command| command.session() > 0) else {
        return false;
    };

    let client = command.client();
    if fx.refuses(state_machine.is_expired(command), RefuseExpiredSessions { client, seq: command.seq() }) {
        fx.fact(|| Fact::Skipped { index });
        return true;
    }

    state_machine.use_session(client, command.session(), index);
    false
}
