//! Follows a client's request and its reply through the network, for the headline and for “Why?”.

use super::Narrator;
use super::sentence::{Sentence, say};
use crate::play::journal::RunPosition;
use protocol::{ClientId, NodeId};
use sim::{Fate, Loss, MessageRow};

impl<'a> Narrator<'a> {
    /// Returns the request that a client sent at a moment.
    pub(super) fn request_sent_at(&self, sent: RunPosition) -> Option<&'a MessageRow> {
        self.session.sent_before(sent.position).last().filter(|row| row.sent_in + 1 == sent.position)
    }

    /// Says when and why a request to a server was lost, if it has been.
    pub(super) fn lost_request(&self, server: NodeId, sent: RunPosition) -> Option<(RunPosition, Sentence)> {
        let end = self.request_sent_at(sent)?.end.filter(|(_, event, _)| *event < self.position);
        let Some((at, event, Fate::Lost(loss))) = end else { return None };

        let template = match loss {
            Loss::Cut | Loss::Closed => "The request was lost, because the link to {server} was cut.",
            Loss::Down => "The request was lost, because {server} was down.",
            Loss::Dropped | Loss::Chance => "The request was lost on its way to {server}.",
        };
        Some((RunPosition { position: event + 1, at }, say!(template, server)))
    }

    /// Returns the last message that a server has sent to a client since a moment.
    pub(super) fn reply_since(
        &self,
        server: NodeId,
        client: ClientId,
        since: RunPosition,
    ) -> Option<&'a MessageRow> {
        let client = self.session.trace.servers + client.0 - 1;
        let earlier = self.session.sent_before(self.position - 1).iter().rev();
        earlier
            .take_while(|row| row.sent_in >= since.position)
            .find(|row| row.from + 1 == server.0 && row.to == client)
    }
}
