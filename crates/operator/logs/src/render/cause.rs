//! Clauses that describe a cause, in the present tense while it lasts and in the past tense afterwards.

use super::answer::parenthesised;
use super::{Writer, list, singular_or_plural};
use crate::diagnosis::{BrokenLinks, Cause, CauseKind, Quote, Rejected, Servers};
use crate::line::{DiskFault, Ineligibility, LinkError, Rejection};
use crate::program::Program;
use std::collections::BTreeSet;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Tense {
    Present,
    Past,
}

impl Tense {
    pub(super) fn pick<'a>(self, present: &'a str, past: &'a str) -> &'a str {
        if self == Tense::Present { present } else { past }
    }

    /// Conjugates a verb for its subject.
    fn verb<'a>(self, subject: &Servers, singular: &'a str, plural: &'a str, past: &'a str) -> &'a str {
        self.pick(singular_or_plural(subject, singular, plural), past)
    }
}

fn not_joined(tense: Tense) -> &'static str {
    tense.pick(
        "elections finish, but no quorum joins the winner in time",
        "an election finished, but no quorum joined the winner in time",
    )
}

impl Writer<'_> {
    pub(super) fn cause(&self, cause: &Cause) -> String {
        let tense = if cause.is_current { Tense::Present } else { Tense::Past };
        match &cause.kind {
            CauseKind::LostData(servers) => {
                format!(
                    "{} came back without {} Raft data",
                    self.joined_with_and(servers),
                    singular_or_plural(servers, "its", "their")
                )
            }
            CauseKind::ClusterMismatch { server, peers } => {
                let belong = tense.verb(peers, "belongs", "belong", "belonged");
                format!(
                    "{} {belong} to a different cluster from {}",
                    self.joined_with_and(peers),
                    self.name(*server)
                )
            }
            CauseKind::SelfAddressed(servers) => format!(
                "{} {} {} own vote requests, which points to a wrong peer address",
                self.joined_with_and(servers),
                tense.verb(servers, "receives", "receive", "received"),
                singular_or_plural(servers, "its", "their")
            ),
            CauseKind::LoopbackPeer { server, peer } => format!(
                "{} {} to reach a peer at the loopback address {}",
                self.name(*server),
                tense.pick("is trying", "was trying"),
                self.logs.servers[peer.slot()]
            ),
            CauseKind::Down(servers) => self.quorum_lost(servers, self.down(), tense),
            CauseKind::PeersSilent(servers) => format!(
                "{} {} logged nothing since then, and there is no quorum without {}",
                self.joined_with_and(servers),
                singular_or_plural(servers, "has", "have"),
                singular_or_plural(servers, "it", "them")
            ),
            CauseKind::Sealed(servers) => self.quorum_lost(servers, "sealed", tense),
            CauseKind::Unreachable { links, voters } => self.unreachable(links, *voters, tense),
            CauseKind::NotJoined(_) => not_joined(tense).to_owned(),
            CauseKind::Ineligible { servers, reason } => self.ineligible(servers, *reason, tense),
            CauseKind::PeersStarting(servers) => self.are(servers, "still starting up", tense),
            CauseKind::DiskFailure { fault, quote } => self.disk_failure(*fault, quote),
            CauseKind::Rejected(rejected) => self.rejected(rejected, tense),
            CauseKind::StaleLease { voter, candidate } => format!(
                "{} was looking for a leader itself, but rejected {} on behalf of its old leader",
                self.name(*voter),
                self.name(*candidate)
            ),
            CauseKind::SplitVote(servers) => self.are(servers, "competing in the same elections", tense),
            CauseKind::NoReplies { candidate, peers } => format!(
                "{} {} requesting votes, but its log shows no reply from {}",
                self.name(*candidate),
                tense.pick("keeps", "kept"),
                self.joined_with_or(peers)
            ),
        }
    }

    fn disk_failure(&self, fault: DiskFault, quote: &Quote) -> String {
        let problem = if fault == DiskFault::Full { "ran low on disk space" } else { "hit a storage error" };
        self.did(quote.server, problem, quote.at) + &parenthesised(Some(quote))
    }

    /// Returns a clause such as "a is down" or "a and b were down".
    pub(super) fn are(&self, servers: &Servers, state: &str, tense: Tense) -> String {
        let verb = tense.verb(servers, "is", "are", singular_or_plural(servers, "was", "were"));
        format!("{} {verb} {state}", self.joined_with_and(servers))
    }

    fn quorum_lost(&self, servers: &Servers, state: &str, tense: Tense) -> String {
        format!("{}, which {} no quorum", self.are(servers, state, tense), tense.pick("leaves", "left"))
    }

    /// Vault logs the same lines when it's sealed as when it shuts down.
    fn down(&self) -> &'static str {
        if self.logs.program == Some(Program::Vault) { "sealed or down" } else { "down" }
    }

    fn unreachable(&self, links: &[BrokenLinks], voters: Option<usize>, tense: Tense) -> String {
        let clauses: Vec<String> = links.iter().map(|links| self.broken_links(links, tense)).collect();
        let needs = tense.pick("needs", "needed");
        let quorum = voters.map(|voters| match voters {
            2 => format!(", and a quorum {needs} both voters"),
            _ => format!(", and a quorum {needs} {} of the {voters} voters", voters / 2 + 1),
        });
        clauses.join("; ") + &quorum.unwrap_or_default()
    }

    /// Returns "a and b can't reach c or d (connection refused)". If the peers' errors differ, each gets its own.
    pub(super) fn broken_links(&self, links: &BrokenLinks, tense: Tense) -> String {
        let described = |errors: &BTreeSet<LinkError>| {
            let errors: Vec<&str> = errors.iter().map(|error| error.description.as_str()).collect();
            if errors.is_empty() { String::new() } else { format!(" ({})", errors.join(", ")) }
        };

        let distinct: BTreeSet<_> = links.errors.values().collect();
        let peers = match Vec::from_iter(distinct)[..] {
            [shared] => self.joined_with_or(&links.to) + &described(shared),
            _ => {
                // The peers without an error come last, so that the last error doesn't seem to apply to them.
                let mut peers = Vec::from_iter(&links.errors);
                peers.sort_by_key(|(_, errors)| errors.is_empty());
                list(
                    peers.iter().map(|(peer, errors)| self.name(**peer).to_owned() + &described(errors)),
                    "or",
                )
            }
        };
        format!("{} {} reach {peers}", self.joined_with_and(&links.from), tense.pick("can't", "couldn't"))
    }

    pub(super) fn ineligible(&self, servers: &Servers, reason: Ineligibility, tense: Tense) -> String {
        let names = self.joined_with_and(servers);
        let cannot = tense.pick("can't", "couldn't");
        let problem = match reason {
            Ineligibility::NoCluster => {
                format!("{} joined a cluster", tense.verb(servers, "hasn't", "haven't", "hadn't"))
            }
            Ineligibility::NotVoter => {
                format!(
                    "{} see {} as a voter",
                    tense.verb(servers, "doesn't", "don't", "didn't"),
                    singular_or_plural(servers, "itself", "themselves")
                )
            }
            Ineligibility::PendingChange => {
                format!("{} a pending membership change", tense.verb(servers, "has", "have", "had"))
            }
            Ineligibility::OpeningDatabase => {
                let database = singular_or_plural(servers, "its database", "their databases");
                return self.are(servers, &format!("still opening {database}"), tense);
            }
            Ineligibility::NoQuorum => return format!("{names} {cannot} reach a quorum"),
        };

        let they = singular_or_plural(servers, "it", "they");
        format!("{names} {problem}, so {they} {cannot} start an election")
    }

    pub(super) fn rejected(&self, Rejected { voters, candidate, reason }: &Rejected, tense: Tense) -> String {
        let they = singular_or_plural(voters, "it", "they");
        let have = tense.verb(voters, "has", "have", "had");
        let reason = match reason {
            Some(Rejection::StaleLog) => format!(", whose log {} behind", tense.pick("is", "was")),
            Some(Rejection::HasLeader) => format!(" because {they} still {have} a leader"),
            Some(Rejection::HasVoted) => format!(" because {they} {have} already voted"),
            Some(Rejection::NotMember) => {
                format!(
                    ", which {they} {} recognise as a voter",
                    tense.verb(voters, "doesn't", "don't", "didn't")
                )
            }
            None => String::new(),
        };

        let refuse = tense.verb(voters, "refuses", "refuse", "refused");
        format!("{} {refuse} to vote for {}{reason}", self.joined_with_and(voters), self.name(*candidate))
    }
}
