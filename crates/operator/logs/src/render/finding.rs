//! The sentence for each finding.

use super::answer::{link_error, parenthesised};
use super::cause::Tense;
use super::{Writer, duration, list};
use crate::diagnosis::{Citation, Fact, Finding, Quote, Servers};
use crate::line::{Ineligibility, LinkError};
use protocol::NodeId;
use protocol::phrase::counted;

impl Writer<'_> {
    /// Returns "node1 did something at 12:00:01.250".
    pub(super) fn did(&self, server: NodeId, action: &str, at: impl Into<Citation>) -> String {
        format!("{} {action} at {}", self.name(server), self.when(at))
    }

    fn lost_leader(&self, server: NodeId, at: Citation, has_recovered: bool) -> String {
        self.did(server, "lost track of the leader", at) + if has_recovered { ", but recovered" } else { "" }
    }

    fn was_ineligible(&self, server: NodeId, reason: Ineligibility, at: Citation) -> String {
        format!("at {}, {}", self.when(at), self.ineligible(&[server].into(), reason, Tense::Past))
    }

    fn late_step_down(&self, server: NodeId, at: Citation) -> String {
        format!("{} didn't step down until {}, after it had been replaced", self.name(server), self.when(at))
    }

    fn stopped(&self, server: NodeId, at: Citation, has_crashed: bool, error: Option<&Quote>) -> String {
        let action = match error {
            _ if self.logs.lines[at.position()].is_failed_start => "failed to start".to_owned(),
            _ if has_crashed => "crashed".to_owned(),
            Some(_) => "shut itself down".to_owned(),
            None => format!("was {}", self.shut_down()),
        };
        self.did(server, &action, at) + &parenthesised(error)
    }

    pub(super) fn failed_start(&self, error: &Quote) -> String {
        self.did(error.server, "couldn't start", error.at) + &parenthesised(Some(error))
    }

    fn sealed(&self, server: NodeId) -> String {
        format!("{} last started sealed, and its log doesn't show it being unsealed", self.name(server))
    }

    fn moved(&self, server: NodeId, address: &str, configured: &str) -> String {
        format!("{} started at {address}, but its configured address is {configured}", self.name(server))
    }

    fn clocks(&self, servers: &Servers, peers: &Servers, shift: i64) -> String {
        format!(
            "the clocks disagree: the timestamps of {} seem to be at least {} {} those of {}",
            self.joined_with_and(servers),
            duration(shift.unsigned_abs()),
            if shift > 0 { "behind" } else { "ahead of" },
            if peers.is_empty() { "the others".to_owned() } else { self.joined_with_and(peers) }
        )
    }

    fn logged(&self, quote: &Quote) -> String {
        self.did(quote.server, &format!("logged “{}”", quote.message), quote.at)
    }

    fn split_vote(&self, candidates: &Servers, term: u64) -> String {
        format!(
            "{} were rival candidates in term {term}, which can split the vote",
            self.joined_with_and(candidates)
        )
    }

    fn repeated_elections(&self, server: NodeId, count: usize, is_pre_vote: bool) -> String {
        let attempts = counted(count, if is_pre_vote { "pre-vote" } else { "election" });
        format!("{} started {attempts} without taking office", self.name(server))
    }

    fn space_alarm(&self, server: NodeId, at: Citation) -> String {
        let alarm = self.did(server, "reported a NOSPACE alarm", at);
        format!("writes fail because the database is over its quota: {alarm}, and no later line clears it")
    }

    fn unjoined(&self, server: NodeId, at: Citation) -> String {
        self.did(server, "won an election", at) + ", but these logs don't show that a quorum joined it"
    }

    fn already_voted(&self, server: NodeId, at: Citation) -> String {
        self.did(server, "was asked for its vote", at) + ", but had already voted in that term"
    }

    fn disk(&self, quote: &Quote, others: &Servers) -> String {
        match others.len() {
            0 => self.logged(quote),
            _ => format!(
                "{}, and {} logged the same problem",
                self.logged(quote),
                self.joined_with_and(others)
            ),
        }
    }

    fn unknown_addresses(&self, addresses: &[String], error: Option<&LinkError>) -> String {
        format!("couldn't connect to {}{}", list(addresses.iter(), "or"), link_error(error))
    }

    fn unresolved(&self, server: NodeId, hosts: &[String], at: Citation) -> String {
        let hosts = list(hosts.iter().map(|host| format!("“{host}”")), "or");
        format!("{} couldn't resolve {hosts}{}", self.name(server), self.most_recently(at))
    }

    pub(super) fn finding(&self, finding: &Finding) -> String {
        let at = finding.line;
        match finding.fact {
            Fact::SpaceAlarm(server) => self.space_alarm(server, at),
            Fact::Elected(server) => self.unjoined(server, at),
            Fact::SplitVote { ref candidates, term } => self.split_vote(candidates, term),
            Fact::RepeatedElections { server, count, is_pre_vote } => {
                self.repeated_elections(server, count, is_pre_vote)
            }
            Fact::AlreadyVoted(server) => self.already_voted(server, at),
            Fact::ClocksDisagree { ref servers, ref peers, shift } => self.clocks(servers, peers, shift),
            Fact::StaleLeader(server) => self.did(server, "was still acting as leader", at),
            Fact::LateStepDown(server) => self.late_step_down(server, at),
            Fact::StillSearching(server) => self.did(server, "was still looking for a leader", at),
            Fact::LostLeader { server, has_recovered } => self.lost_leader(server, at, has_recovered),
            Fact::TransferStarted(to) => {
                format!("the leader began a transfer to {} at {}", self.name(to), self.when(at))
            }
            Fact::FrequentElections(count) => {
                format!("these logs show {count} more successful elections after {}", self.when(at))
            }
            Fact::Ineligible { server, reason } => self.was_ineligible(server, reason, at),
            Fact::LostData(server) => self.did(server, "found that its Raft data was missing", at),
            Fact::Removed(server) => self.did(server, "was removed from the set of voters", at),
            Fact::SeparateCluster(server) => {
                self.did(server, "started as a separate one-member cluster", at) + ", and elected itself"
            }
            Fact::QuorumSearching(ref servers) => {
                format!(
                    "{} are enough for a quorum, yet each was looking for a leader",
                    self.joined_with_and(servers)
                )
            }
            Fact::Stopped { server, has_crashed, ref error } => {
                self.stopped(server, at, has_crashed, error.as_ref())
            }
            Fact::UnclearStart(ref error) => self.failed_start(error) + ", but may already have been running",
            Fact::Sealed(server) => self.sealed(server),
            Fact::LogEnds(server) => {
                format!("the log of {} ends at {}", self.name(server), self.when(at))
            }
            Fact::Unreachable(ref links) => self.broken_links(links, Tense::Past) + &self.most_recently(at),
            Fact::UnknownAddresses { server, ref addresses, ref error } => {
                self.did(server, &self.unknown_addresses(addresses, error.as_ref()), at)
            }
            Fact::Unresolved { server, ref hosts } => self.unresolved(server, hosts, at),
            Fact::ClusterMismatch { server, peer } => {
                self.did(server, &format!("reported a cluster mismatch with {}", self.name(peer)), at)
            }
            Fact::Rejected(ref rejected) => self.rejected(rejected, Tense::Past) + &self.most_recently(at),
            Fact::Moved { server, ref address, ref configured } => self.moved(server, address, configured),
            Fact::ListensOnLoopback(server) => {
                format!("{} was listening for peers on a loopback address", self.name(server))
            }
            Fact::Disk { ref quote, ref others, .. } => self.disk(quote, others),
            Fact::Refused(_, ref quote) | Fact::Stall(ref quote) | Fact::Error(ref quote) => {
                self.logged(quote)
            }
            Fact::LogsEndEarly => {
                "the logs end within seconds, so an election may still have succeeded".to_owned()
            }
            Fact::Vote { voter, candidate, is_granted } => {
                let action = if is_granted { "voted for" } else { "received a vote request from" };
                self.did(voter, &format!("{action} {}", self.name(candidate)), at)
            }
            Fact::Started(server) => self.did(server, "started", at),
            Fact::Follower(server) => self.did(server, "was a follower", at),
        }
    }
}
