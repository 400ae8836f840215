//! Parses the `twin` setting, which adds a second copy of a server so that it lies.

use super::error::ParseResult;
use super::parser::Parser;
use crate::limits;
use protocol::NodeId;

impl Parser<'_> {
    /// Parses `n5 of n1` and returns the liar, n1. The twin's own name must be the first unused one.
    pub(super) fn twin(&mut self) -> ParseResult<NodeId> {
        let at = self.cursor.here();
        if !self.scope.spec.is_program() {
            let message = format!("{} assumes that servers never lie", self.scope.spec.name);
            return Err(self.cursor.error(at, message, "`twin` only with `protocol program`"));
        }
        if self.scope.servers >= limits::SERVERS {
            let message = format!("too many servers; the limit is {}, including the twin", limits::SERVERS);
            return Err(self.cursor.error(at, message, ""));
        }

        let twin = NodeId(self.scope.servers + 1).to_string();
        if !self.cursor.eat_word(&twin) {
            let expected = format!("the first name after the cluster's servers, as in `twin {twin} of n1`");
            return Err(self.cursor.unexpected(&expected));
        }

        self.keyword("of")?;
        self.preset_node()
    }
}
