//! The diagnosis as data, for scripts and tests. `consensus trace --json` prints it, and `docs/trace.md` lists
//! the kinds. Those and the field names are stable, but the sentences may be reworded.

use super::{Remedy, Writer};
use crate::diagnosis::{
    Cause, CauseKind, Citation, Departure, Doubt, Fact, Finding, LeaderLoss, LossReason, PastOutage, Servers,
    State,
};
use crate::line::LinkErrorKind;
use crate::parse::locate;
use crate::{Observed, Program, Violation};
use protocol::NodeId;
use serde::Serialize;

/// Everything that the logs establish. Servers are given by their names.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Summary {
    /// The program that was recognised.
    pub program: Option<Program>,
    /// The Raft group that was analysed, if the logs name it or cover several.
    pub group: Option<String>,
    /// The servers that the logs mention.
    pub servers: Vec<Server>,
    /// The current leader, if the evidence supports one.
    pub leader: Option<String>,
    /// The term of the current or last seen leader.
    pub term: Option<u64>,
    /// The state of the cluster when the logs end.
    pub state: Statement,
    /// Why the last seen leader can't be named as the current one.
    pub doubt: Option<Statement>,
    /// Why no leader can be elected.
    pub cause: Option<Statement>,
    /// What happened to the previous leader.
    pub leader_loss: Option<Statement>,
    /// The outages that have ended.
    pub past_outages: Vec<Outage>,
    /// Other observations, most important first.
    pub findings: Vec<Statement>,
    /// What to do next.
    pub next_step: Option<NextStep>,
    /// The first violation of each invariant. Its kind is the invariant's key.
    pub violations: Vec<Statement>,
    /// What kept the logs from being checked in full, as a sentence.
    pub unchecked: Option<String>,
    /// Notes on how the files were read.
    pub notes: Vec<String>,
}

/// A server that the logs mention.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Server {
    /// The name by which the diagnosis refers to it.
    pub name: String,
    /// Its ID or address in the logs.
    pub id: String,
    /// True if some of the recognised lines are its own.
    pub has_log: bool,
    /// What was added to its timestamps to put the lines in order.
    pub clock_shift_micros: i64,
}

/// One thing that the diagnosis says.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Statement {
    /// What kind of thing it is, such as `no-leader`.
    pub kind: &'static str,
    /// The servers that it's about.
    pub servers: Vec<String>,
    /// The other servers involved, such as those that can't be reached.
    pub peers: Vec<String>,
    /// The line that shows it, unless the statement is about what the logs lack.
    pub evidence: Option<Evidence>,
    /// The statement as a sentence.
    pub text: String,
}

/// A line of a log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Evidence {
    /// The name of the file.
    pub file: String,
    /// The line number, from 1.
    pub line: usize,
    /// The time on the line, or `no timestamp`.
    pub time: String,
    /// The line as it appears in the file, truncated if it's very long.
    pub text: String,
}

/// An outage that ended with an election.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Outage {
    /// The server that had no leader, or `None` if the whole cluster had none.
    pub server: Option<String>,
    /// A lower bound on its length.
    pub min_micros: u64,
    /// The election that ended it.
    pub until: Evidence,
    /// Why it lasted.
    pub cause: Option<Statement>,
}

/// The next step for the cluster's operator.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct NextStep {
    /// What it's about.
    pub kind: Remedy,
    /// What to do, in a sentence or two.
    pub text: String,
}

/// A statement's kind, servers and peers.
type Facts = (&'static str, Servers, Servers);

fn about(kind: &'static str, server: NodeId) -> Facts {
    (kind, [server].into(), Servers::new())
}

fn about_all(kind: &'static str, servers: &Servers) -> Facts {
    (kind, servers.clone(), Servers::new())
}

fn about_pair(kind: &'static str, server: NodeId, peer: NodeId) -> Facts {
    (kind, [server].into(), [peer].into())
}

fn general(kind: &'static str) -> Facts {
    about_all(kind, &Servers::new())
}

impl Observed {
    /// Returns the diagnosis as data.
    pub fn summary(&self) -> Summary {
        let writer = Writer { logs: self };
        let diagnosis = &self.diagnosis;
        let state = &diagnosis.state;

        let server = |&server: &NodeId| Server {
            name: self.name(server).to_owned(),
            id: self.servers[server.slot()].clone(),
            has_log: self.lines.iter().any(|line| line.server == server),
            clock_shift_micros: self.clock_shifts[server.slot()],
        };
        let finding = |finding: &Finding| {
            writer.statement(finding_facts(finding), Some(finding.line), &writer.finding(finding))
        };
        let violation = |violation: &Violation| {
            let facts = about(violation.rule.rule().key, self.lines[violation.position].server);
            writer.statement(facts, Some(violation.position), &writer.violation(&violation.detail))
        };

        Summary {
            program: self.program,
            group: self.group.as_ref().map(|group| group.name.clone()),
            servers: self.mentioned.iter().map(server).collect(),
            leader: self.leader().map(|leader| self.name(leader).to_owned()),
            term: match *state {
                State::Leader { term, .. } | State::LastSeen { term, .. } => term,
                _ => None,
            },
            state: writer.statement(state_facts(state), state.position(), &writer.state(state)),
            doubt: match state {
                State::LastSeen { leader, doubt, .. } => Some(writer.statement(
                    doubt_facts(doubt),
                    doubt.position(),
                    &writer.doubt(*leader, doubt),
                )),
                _ => None,
            },
            cause: diagnosis.cause.as_ref().map(|cause| writer.cause_statement(cause)),
            leader_loss: diagnosis.leader_loss.as_ref().and_then(|loss| {
                Some(writer.statement(loss_facts(loss), Some(loss.position()), &writer.leader_loss(loss)?))
            }),
            past_outages: diagnosis.past_outages.iter().map(|outage| writer.outage(outage)).collect(),
            findings: diagnosis.findings.iter().map(finding).collect(),
            next_step: writer.advice().map(|advice| NextStep { kind: advice.remedy, text: advice.text }),
            violations: self.verdict.violations.iter().map(violation).collect(),
            unchecked: writer.unchecked().map(|clause| writer.sentence(&clause)),
            notes: self.notes(),
        }
    }
}

impl Writer<'_> {
    fn statement(
        &self,
        (kind, servers, peers): Facts,
        at: Option<impl Into<Citation>>,
        clause: &str,
    ) -> Statement {
        let names =
            |servers: Servers| servers.into_iter().map(|server| self.name(server).to_owned()).collect();
        let evidence = at.map(|at| self.evidence(at.into()));
        Statement {
            kind,
            servers: names(servers),
            peers: names(peers),
            evidence,
            text: self.sentence(clause),
        }
    }

    fn evidence(&self, citation: Citation) -> Evidence {
        let cited = self.logs.cited(citation);
        let (file, line) = locate(&self.logs.parts, cited.location);
        Evidence {
            file: file.to_owned(),
            line,
            time: self.logs.when_cited(citation),
            text: cited.text.to_owned(),
        }
    }

    fn cause_statement(&self, cause: &Cause) -> Statement {
        self.statement(cause_facts(&cause.kind), cause.evidence.first().copied(), &self.cause(cause))
    }

    fn outage(&self, outage: &PastOutage) -> Outage {
        Outage {
            server: outage.server.map(|server| self.name(server).to_owned()),
            min_micros: outage.length,
            until: self.evidence(outage.until.into()),
            cause: outage.cause.as_ref().map(|cause| self.cause_statement(cause)),
        }
    }
}

fn state_facts(state: &State) -> Facts {
    match state {
        State::Leader { leader, .. } => about("leader", *leader),
        State::LastSeen { leader, .. } => about("last-seen", *leader),
        State::LeaderWithoutQuorum { leader, .. } => about("leader-without-quorum", *leader),
        State::UnidentifiedLeader { witness, .. } => about("unidentified-leader", *witness),
        State::NoLeader { .. } => general("no-leader"),
        State::NoLeaderOn { servers, .. } => about_all("no-leader-on", servers),
        State::NoLeaderEarlier { servers, .. } => about_all("no-leader-earlier", servers),
        State::SuccessorUnknown { leader, .. } => about("successor-unknown", *leader),
        State::WinnerUnknown { candidates, .. } => about_all("winner-unknown", candidates),
        State::Unknown => general("unknown"),
    }
}

fn doubt_facts(doubt: &Doubt) -> Facts {
    match doubt {
        Doubt::Clocks { .. } => general("clocks"),
        Doubt::OlderTerm { leader, .. } => about("older-term", *leader),
        Doubt::NotJoined => general("not-joined"),
        Doubt::NoQuorum(servers) => about_all("no-quorum", servers),
        Doubt::Disputed(servers) => about_all("disputed", servers),
        Doubt::Lost { server, .. } => about("lost-contact", *server),
        Doubt::UnclearStop => general("unclear-stop"),
        Doubt::FailedStart(error) => about("failed-start", error.server),
    }
}

fn cause_facts(cause: &CauseKind) -> Facts {
    match cause {
        CauseKind::LostData(servers) => about_all("lost-data", servers),
        CauseKind::ClusterMismatch { server, peers } => ("cluster-mismatch", [*server].into(), peers.clone()),
        CauseKind::SelfAddressed(servers) => about_all("self-addressed", servers),
        CauseKind::LoopbackPeer { server, peer } => about_pair("loopback-peer", *server, *peer),
        CauseKind::Down(servers) => about_all("down", servers),
        CauseKind::PeersSilent(servers) => about_all("silent", servers),
        CauseKind::Sealed(servers) => about_all("sealed", servers),
        CauseKind::Unreachable { links, .. } => {
            let from = links.iter().flat_map(|links| &links.from).copied().collect();
            ("unreachable", from, links.iter().flat_map(|links| &links.to).copied().collect())
        }
        CauseKind::NotJoined(servers) => about_all("not-joined", servers),
        CauseKind::Ineligible { servers, .. } => about_all("ineligible", servers),
        CauseKind::PeersStarting(servers) => about_all("starting", servers),
        CauseKind::DiskFailure { quote, .. } => about("disk", quote.server),
        CauseKind::Rejected(rejected) => {
            ("vote-rejected", rejected.voters.clone(), [rejected.candidate].into())
        }
        CauseKind::StaleLease { voter, candidate } => about_pair("stale-lease", *voter, *candidate),
        CauseKind::SplitVote(servers) => about_all("split-vote", servers),
        CauseKind::NoReplies { candidate, peers } => ("no-replies", [*candidate].into(), peers.clone()),
    }
}

fn loss_facts(&LeaderLoss { leader, ref reason, .. }: &LeaderLoss) -> Facts {
    match *reason {
        LossReason::Departed { how, .. } => match how {
            Departure::LostQuorum => about("lost-quorum", leader),
            Departure::HigherTerm { from } => ("higher-term", [leader].into(), from.into_iter().collect()),
            Departure::Transferred(target) => about_pair("transferred", leader, target),
            Departure::ShutDown | Departure::Stopped => about("stopped", leader),
            Departure::Crashed => about("crashed", leader),
            Departure::LostData => about("lost-data", leader),
            Departure::Restarted => about("restarted", leader),
            Departure::SteppedDown => about("stepped-down", leader),
        },
        LossReason::LostContact { follower, .. } => about_pair("lost-contact", leader, follower),
        LossReason::Challenged { candidate, .. } => about_pair("challenged", leader, candidate),
        LossReason::Unknown { .. } => about("unknown", leader),
    }
}

fn finding_facts(finding: &Finding) -> Facts {
    match finding.fact {
        Fact::SpaceAlarm(server) => about("space-alarm", server),
        Fact::ClocksDisagree { ref servers, ref peers, .. } => {
            ("clocks-disagree", servers.clone(), peers.clone())
        }
        Fact::Elected(server) => about("not-joined", server),
        Fact::Refused(LinkErrorKind::Mismatch, ref quote) => about("cluster-mismatch", quote.server),
        Fact::Refused(_, ref quote) => about("credentials-rejected", quote.server),
        Fact::SplitVote { ref candidates, .. } => about_all("split-vote", candidates),
        Fact::RepeatedElections { server, .. } => about("repeated-elections", server),
        Fact::AlreadyVoted(server) => about("already-voted", server),
        Fact::StaleLeader(server) => about("stale-leader", server),
        Fact::LateStepDown(server) => about("late-step-down", server),
        Fact::StillSearching(server) => about("still-searching", server),
        Fact::LostLeader { server, .. } => about("lost-leader", server),
        Fact::TransferStarted(to) => about("transfer-started", to),
        Fact::FrequentElections(_) => general("frequent-elections"),
        Fact::Ineligible { server, .. } => about("ineligible", server),
        Fact::LostData(server) => about("lost-data", server),
        Fact::SeparateCluster(server) => about("separate-cluster", server),
        Fact::QuorumSearching(ref servers) => about_all("quorum-searching", servers),
        Fact::Removed(server) => about("removed", server),
        Fact::Stopped { server, has_crashed: true, .. } => about("crashed", server),
        Fact::Stopped { server, .. } => about("stopped", server),
        Fact::UnclearStart(ref quote) => about("failed-start", quote.server),
        Fact::Sealed(server) => about("sealed", server),
        Fact::LogEnds(server) => about("log-ends", server),
        Fact::Unreachable(ref links) => ("unreachable", links.from.clone(), links.to.clone()),
        Fact::Unresolved { server, .. } => about("unresolved-host", server),
        Fact::UnknownAddresses { server, .. } => about("unreachable-address", server),
        Fact::ClusterMismatch { server, peer, .. } => about_pair("cluster-mismatch", server, peer),
        Fact::Rejected(ref rejected) => {
            ("vote-rejected", rejected.voters.clone(), [rejected.candidate].into())
        }
        Fact::Moved { server, .. } => about("moved", server),
        Fact::ListensOnLoopback(server) => about("listens-on-loopback", server),
        Fact::Disk { ref quote, ref others, .. } => about_all("disk", &(others | &[quote.server].into())),
        Fact::Stall(ref quote) => about("stall", quote.server),
        Fact::Error(ref quote) => about("error", quote.server),
        Fact::LogsEndEarly => general("logs-end-early"),
        Fact::Vote { voter, candidate, is_granted: true, .. } => about_pair("voted", voter, candidate),
        Fact::Vote { voter, candidate, .. } => about_pair("vote-requested", voter, candidate),
        Fact::Started(server) => about("started", server),
        Fact::Follower(server) => about("follower", server),
    }
}
