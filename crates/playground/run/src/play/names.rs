//! Resolves the names that callers give to servers, so that every call accepts the same ones as a scenario does.

use crate::play::session::RunSession;
use crate::views::Error;
use protocol::NodeId;
use scenario::parse_endpoint;
use sim::Place;

impl RunSession {
    /// Returns the server that a name such as `n1`, `leader`, `follower.2` or a given `s1` refers to at the cursor.
    ///
    /// # Errors
    /// Fails if the name isn't a server's, or if no server has that role at the moment.
    pub(crate) fn server_named(&self, name: &str) -> Result<NodeId, Error> {
        match parse_endpoint(name, self.spec(), &self.scenario.config, &self.scenario.names) {
            Ok(Place::Server(target)) => self.cluster().node(target).map_err(|refusal| refusal.to_string()),
            _ => Err(format!("there is no server {name} in this run")),
        }
    }

    /// Replaces a role such as `leader` with the name of the server that has it. Any other name is unchanged.
    pub(crate) fn plain_name(&self, name: &str) -> String {
        self.server_named(name).map_or_else(|_| name.to_owned(), |node| node.to_string())
    }
}
