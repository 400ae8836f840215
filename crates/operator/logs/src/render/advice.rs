//! Chooses the next step for the operator from the typed diagnosis. Commands and settings are only named for
//! the program that was recognised, and no step destroys data.

use super::cause::Tense;
use super::{Writer, singular_or_plural};
use crate::diagnosis::{
    BrokenLinks, CauseKind, Departure, Diagnosis, Doubt, Fact, Finding, LossReason, Quote, Rejected, Servers,
    State,
};
use crate::line::{DiskFault, Ineligibility, Line, LinkErrorKind, Rejection};
use crate::program::Program;
use protocol::NodeId;

/// The next step for the cluster's operator.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "ObservedAdvice"))]
pub struct Advice {
    /// What the step is about.
    #[serde(skip)]
    pub remedy: Remedy,
    /// What to do, in a sentence or two.
    pub text: String,
    /// The key and title of a lesson that explains the background.
    pub lesson: Option<(&'static str, &'static str)>,
}

/// What a next step is about. The ones that follow from the most specific evidence come first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Remedy {
    /// Keep the logs and the data, after a safety violation.
    PreserveEvidence,
    /// Restore or replace a server that lost its data.
    RestoreData,
    /// Compare the cluster's name, ID or token on all servers.
    ClusterIdentity,
    /// Compare the passwords or keys on all servers.
    Credentials,
    /// Check the certificates.
    Certificates,
    /// Shrink the database or raise its quota.
    Quota,
    /// Fix the error that crashed a server, or that keeps it from leading.
    FixCrash,
    /// Unseal Vault.
    Unseal,
    /// Start servers that were shut down, or wait for them to start.
    Start,
    /// Check a disk.
    Disk,
    /// Make the host names resolve.
    #[serde(rename = "network")]
    HostNames,
    /// Check the member list, or form the cluster.
    Membership,
    /// Find out why the candidates are rejected or compete.
    Elections,
    /// Check that the servers are running and can reach each other.
    Network,
    /// Look for the cause of a stall.
    Stall,
    /// Ask the servers for their current state, or look for more lines.
    MoreEvidence,
}

/// A lesson's key and title.
type Lesson = (&'static str, &'static str);

const EMPTY_DISK: Lesson = ("an-empty-disk-needs-a-new-name", "Replacing a server that lost its disk");
const MEMBERSHIP: Lesson = ("a-new-server-learns-before-it-counts", "Adding a server as a learner");
const QUORUM: Lesson = ("three-servers-survive-the-loss-of-one", "Three servers tolerate one crash");
const STALE_LOG: Lesson = ("an-old-leader-cannot-win-over-a-newer-log", "Raft's election restriction");
const LEASE: Lesson = ("a-lease-is-as-good-as-the-clocks", "Leader leases and clock drift");
const SPLIT_VOTE: Lesson = ("a-split-vote-elects-nobody", "A split vote elects nobody");
const DISK: Lesson =
    ("a-leader-that-cannot-write-has-to-give-way", "A leader's stalled disk blocks the cluster");
const PRE_VOTE: Lesson =
    ("pre-vote-keeps-the-term-of-a-lonely-server-low", "Pre-vote avoids most disruptive elections");
const CHECK_QUORUM: Lesson =
    ("a-leader-that-hears-no-majority-steps-down", "Check-quorum: an isolated leader steps down");

const FREE_SPACE: &str = "Free up space with `etcdctl compact`, which discards old revisions, and `etcdctl defrag` on \
                          each server, or raise `--quota-backend-bytes`. Then run `etcdctl alarm disarm`.";
const JOIN_WINNER: &str = "Check that the servers can reach each other's quorum port, which is the first port in the \
                           `server.N` lines of zoo.cfg. If they can, raise `initLimit`.";
/// A pod that waits for its cluster isn't ready, and by default Kubernetes gives such a pod no DNS record.
const UNREADY_PODS: &str = " On Kubernetes, the headless Service needs `publishNotReadyAddresses: true`.";

fn advice(remedy: Remedy, text: impl Into<String>, lesson: impl Into<Option<Lesson>>) -> Advice {
    Advice { remedy, text: text.into(), lesson: lesson.into() }
}

impl Writer<'_> {
    pub(super) fn advice(&self) -> Option<Advice> {
        let Diagnosis { state, findings, .. } = &self.logs.diagnosis;
        let known = self.for_known_problems();
        if !matches!(state, State::LastSeen { doubt: Doubt::FailedStart(_), .. })
            && !findings.iter().any(|finding| matches!(finding.fact, Fact::UnclearStart(_)))
        {
            return known;
        }

        // Only the servers can tell whether a failed start was a duplicate, so asking them comes first.
        let ask = self.ask_for_status();
        Some(match known.filter(|advice| advice.remedy < Remedy::Network) {
            Some(advice) => Advice { text: format!("{ask} {}", advice.text), ..advice },
            None => advice(
                Remedy::MoreEvidence,
                ask + " If one isn't running, fix its error and start it again.",
                None,
            ),
        })
    }

    fn for_known_problems(&self) -> Option<Advice> {
        let mut advice = self.most_specific_advice()?;
        let needed = self.needed_servers();

        // Starting a server won't help until the host names resolve.
        let mut steps = self.logs.diagnosis.findings.iter().filter_map(|finding| self.for_finding(finding));
        if let Some(mut lookup) = steps.find(|advice| advice.remedy == Remedy::HostNames)
            && matches!(advice.remedy, Remedy::FixCrash | Remedy::Start | Remedy::HostNames)
        {
            if !needed.is_empty() {
                lookup.text = format!("{} {}", lookup.text, self.for_stopped(&needed).text);
            }
            return Some(lookup);
        }

        // Whatever else is wrong, a crashed server won't come back by itself.
        if (advice.remedy > Remedy::FixCrash || advice.remedy == Remedy::Quota) && !self.crashed().is_empty()
        {
            advice.text = format!("{} {}", self.for_stopped(&needed).text, advice.text);
        }
        Some(advice)
    }

    /// Returns the members that have to be started: those that crashed and, without a leader, those that were shut down.
    fn needed_servers(&self) -> Servers {
        let Diagnosis { state, down, expelled, .. } = &self.logs.diagnosis;
        // A sealed Vault counts as down, although it's running.
        let has_exited = |server: &NodeId| {
            let last =
                self.logs.lines.iter().rfind(|line| line.server == *server && line.lifecycle.is_some());
            last.is_some_and(Line::stops_server)
        };
        let stopped = down.difference(expelled).copied().filter(|_| !state.has_leader()).filter(has_exited);
        stopped.chain(self.crashed()).collect()
    }

    /// Returns the crashed servers that are still members.
    fn crashed(&self) -> Servers {
        let Diagnosis { crashes, expelled, .. } = &self.logs.diagnosis;
        crashes.keys().copied().filter(|server| !expelled.contains(server)).collect()
    }

    fn most_specific_advice(&self) -> Option<Advice> {
        let Diagnosis { cause, findings, expelled, .. } = &self.logs.diagnosis;
        if !self.logs.verdict.violations.is_empty() {
            let text = "Check that these logs all come from one cluster, and that no data directory was restored or \
                        replaced. Keep a copy of the logs and the data before you restart anything.";
            return Some(advice(Remedy::PreserveEvidence, text, None));
        }

        if self.is_about_expelled_servers() {
            return Some(self.add_again(expelled));
        }

        let findings = findings.iter().filter_map(|finding| self.for_finding(finding));
        let Some(cause) = cause.as_ref().map(|cause| self.for_cause(&cause.kind)) else {
            // A server that is still missing matters more than a stall that has passed.
            return match findings.min_by_key(|advice| advice.remedy) {
                Some(stall) if stall.remedy == Remedy::Stall => self.for_missing_servers().or(Some(stall)),
                best => best.or_else(|| self.for_state()).or_else(|| self.for_missing_servers()),
            };
        };

        // Failed connections and elections may only be the effect of a peer that refuses to talk or can't be found.
        let is_symptom = cause.remedy >= Remedy::Membership;
        let is_root =
            |advice: &Advice| advice.remedy <= Remedy::Certificates || advice.remedy == Remedy::HostNames;
        let refusals = findings.filter(|advice| is_symptom && is_root(advice));
        Some(refusals.min_by_key(|advice| advice.remedy).unwrap_or(cause))
    }

    /// Returns the finding that the next step responds to, if there is one.
    pub(super) fn decisive_finding(&self) -> Option<&Finding> {
        let Diagnosis { findings, expelled, .. } = &self.logs.diagnosis;
        let remedy = self.for_known_problems()?.remedy;
        let is_about_expelled = self.is_about_expelled_servers();

        findings.iter().find(|finding| match &finding.fact {
            Fact::Stopped { server, .. } if is_about_expelled => expelled.contains(server),
            _ => self.for_finding(finding).is_some_and(|advice| advice.remedy == remedy),
        })
    }

    /// Returns true if only removed members have logs or lack a leader. Their removal explains their other symptoms.
    fn is_about_expelled_servers(&self) -> bool {
        let Diagnosis { state, expelled, .. } = &self.logs.diagnosis;
        match state {
            _ if expelled.is_empty() => false,
            State::NoLeaderOn { servers, .. } | State::NoLeaderEarlier { servers, .. } => {
                servers.is_subset(expelled)
            }
            _ => self.logs.lines.iter().all(|line| expelled.contains(&line.server)),
        }
    }

    /// Advises on the servers whose logs end early, because the cluster can survive fewer failures without them.
    fn for_missing_servers(&self) -> Option<Advice> {
        let Diagnosis { vanished, down, expelled, .. } = &self.logs.diagnosis;
        let vanished: Servers = vanished.keys().copied().collect();
        if !vanished.is_empty() {
            let text = format!(
                "{} {} without a shutdown.",
                self.check_running(&vanished),
                singular_or_plural(&vanished, "Its log ends", "Their logs end")
            );
            return Some(advice(Remedy::Network, text, QUORUM));
        }

        let down = &(down - expelled);
        if down.is_empty() {
            return (!expelled.is_empty()).then(|| self.add_again(expelled));
        }

        let crashed = self.crashed();
        if !crashed.is_empty() {
            return Some(self.for_stopped(&crashed));
        }

        let they = singular_or_plural(down, "it was", "they were");
        let text = format!("{}, unless {they} stopped or removed on purpose.", self.start_again(down));
        Some(advice(Remedy::Start, text, QUORUM))
    }

    /// Advises on stopped servers, and on any that crashed or lost their data, starting with the quickest remedy.
    /// A removed member would only stop again, so the others come first.
    fn for_stopped(&self, servers: &Servers) -> Advice {
        let Diagnosis { crashes, expelled, .. } = &self.logs.diagnosis;
        let lost = self.logs.diagnosis.servers_without_data();
        let stopped = &(&(servers - expelled) - &lost) - &self.crashed();
        let (damaged, crashed): (Servers, Servers) = self
            .crashed()
            .difference(&lost)
            .partition(|server| self.logs.lines[crashes[server]].shows_damaged_data);

        let mut steps = Vec::new();
        if !stopped.is_empty() {
            steps.push(advice(Remedy::Start, self.start_again(&stopped) + ".", QUORUM));
        }
        if !crashed.is_empty() {
            steps.push(self.fix_crash(&crashed));
        }
        if !damaged.is_empty() {
            steps.push(self.replace_damaged(&damaged));
        }
        if !lost.is_empty() {
            steps.push(self.restore_data(&lost));
        }

        let text = Vec::from_iter(steps.iter().map(|step| step.text.as_str())).join(" ");
        steps.pop().map_or_else(|| self.add_again(servers), |most_specific| Advice { text, ..most_specific })
    }

    fn replace_damaged(&self, servers: &Servers) -> Advice {
        let text = format!(
            "The data of {} seems to be damaged. While the others have a quorum, remove {}, move its data aside and add \
             it as a new member. If they can't form one, restore the cluster from a backup.",
            self.joined_with_and(servers),
            singular_or_plural(servers, "it", "each one")
        );
        advice(Remedy::FixCrash, text, EMPTY_DISK)
    }

    fn restore_data(&self, servers: &Servers) -> Advice {
        let text = format!(
            "Reattach the original data of {}, not an older copy. Or, while the others have a quorum, remove {} and add \
             it as a new member.",
            self.joined_with_and(servers),
            singular_or_plural(servers, "it", "each one")
        );
        advice(Remedy::RestoreData, text, EMPTY_DISK)
    }

    /// This advice doesn't name a command, because programs that embed etcd, such as k3s, manage its members themselves.
    fn add_again(&self, servers: &Servers) -> Advice {
        let text = format!(
            "To bring {} back while the others have a quorum, move {} data aside and add it as a new member.",
            self.joined_with_and(servers),
            singular_or_plural(servers, "its", "each one's")
        );
        advice(Remedy::Membership, text, MEMBERSHIP)
    }

    fn start_again(&self, servers: &Servers) -> String {
        format!("Start{} {} again", self.and_unseal(), self.joined_with_and(servers))
    }

    /// Vault also has to be unsealed after a start.
    fn and_unseal(&self) -> &'static str {
        if self.logs.program == Some(Program::Vault) { " and unseal" } else { "" }
    }

    /// Advises on logs that show neither a cause nor a problem.
    fn for_state(&self) -> Option<Advice> {
        let Diagnosis { state, leader_loss, expelled, .. } = &self.logs.diagnosis;
        let loss = leader_loss.as_ref().map(|loss| &loss.reason);
        Some(match state {
            _ if state.has_leader() => return None,
            State::LastSeen { leader, doubt: Doubt::Lost { server, .. }, .. } => {
                let running = self.check_running(&[*leader].into());
                advice(
                    Remedy::Network,
                    format!("{running} If so, check its connection to {}.", self.name(*server)),
                    None,
                )
            }
            State::LastSeen { .. } => advice(Remedy::MoreEvidence, self.ask_for_status(), None),
            _ if matches!(loss, Some(LossReason::Departed { how: Departure::LostQuorum, .. })) => advice(
                Remedy::Network,
                format!("Check that the other servers are {}, and can reach each other.", self.running()),
                CHECK_QUORUM,
            ),
            State::Unknown if !expelled.is_empty() => return None,
            State::Unknown => advice(Remedy::MoreEvidence, lines_to_look_for(self.logs.program?)?, None),
            _ if !state.is_outage() => return None,
            _ => advice(Remedy::MoreEvidence, self.ask_for_status(), None),
        })
    }

    fn for_cause(&self, cause: &CauseKind) -> Advice {
        match cause {
            CauseKind::LostData(_) => self.for_stopped(&self.logs.diagnosis.down),
            CauseKind::ClusterMismatch { .. } => self.compare_cluster_identity(),
            CauseKind::SelfAddressed(servers) => self.check_addresses_on(servers),
            CauseKind::LoopbackPeer { server, .. } => self.check_addresses_on(&[*server].into()),
            CauseKind::Down(servers) => self.for_stopped(servers),
            CauseKind::PeersSilent(servers) => advice(
                Remedy::Network,
                format!("{} If so, look for a stall.", self.check_running(servers)),
                QUORUM,
            ),
            CauseKind::Sealed(servers) => self.unseal(servers),
            CauseKind::Unreachable { links, .. } => self.restore_links(links, Some(QUORUM)),
            CauseKind::NotJoined(_) => advice(Remedy::Network, JOIN_WINNER, None),
            CauseKind::Ineligible { servers, reason } => self.for_ineligible(servers, *reason),
            CauseKind::PeersStarting(servers) => {
                let logs = singular_or_plural(servers, "its log", "their logs");
                let text = format!(
                    "Wait for {} to start, and follow the progress in {logs}.",
                    self.joined_with_and(servers)
                );
                advice(Remedy::Start, text, None)
            }
            CauseKind::DiskFailure { fault, quote } => self.for_disk(*fault, self.name(quote.server)),
            CauseKind::Rejected(rejected) => self.for_rejection(rejected),
            CauseKind::StaleLease { voter, .. } => advice(
                Remedy::Elections,
                format!("If this goes on for several election timeouts, restart {}.", self.name(*voter)),
                LEASE,
            ),
            CauseKind::SplitVote(_) => self.for_split_vote(),
            CauseKind::NoReplies { peers, .. } => advice(
                Remedy::Network,
                format!("{} {}", self.check_running(peers), self.check_addresses()),
                QUORUM,
            ),
        }
    }

    fn for_rejection(&self, rejected: &Rejected) -> Advice {
        let voters = self.joined_with_and(&rejected.voters);
        let candidate = self.name(rejected.candidate);
        match rejected.reason {
            Some(Rejection::StaleLog) => advice(
                Remedy::Elections,
                format!(
                    "Give {voters} a few election timeouts to get elected instead, and collect the logs again if there \
                     is still no leader. Don't delete the data there: it's newer."
                ),
                STALE_LOG,
            ),
            Some(Rejection::HasLeader) => advice(
                Remedy::Network,
                format!("Check the connection from the leader to {candidate}."),
                PRE_VOTE,
            ),
            Some(Rejection::NotMember) => {
                advice(Remedy::Membership, "Compare the member lists of all servers.", MEMBERSHIP)
            }
            Some(Rejection::HasVoted) => self.for_split_vote(),
            None => advice(
                Remedy::Elections,
                format!("Look for the reason in the logs of {voters}, at debug level if necessary."),
                None,
            ),
        }
    }

    fn for_finding(&self, finding: &Finding) -> Option<Advice> {
        let has_leader = self.logs.diagnosis.state.has_leader();
        Some(match finding.fact {
            Fact::LostData(server) | Fact::Stopped { server, has_crashed: true, .. } => {
                // During an outage, the servers that were only shut down are needed too.
                let Diagnosis { state, down, .. } = &self.logs.diagnosis;
                let others = down.iter().copied().filter(|_| state.is_outage());
                self.for_stopped(&others.chain([server]).collect())
            }
            Fact::Error(Quote { server, at, .. }) if self.logs.lines[at].blocks_leadership => {
                let name = self.name(server);
                let text = format!(
                    "Fix the error that keeps {name} from acting as the leader. Another election won't help."
                );
                advice(Remedy::FixCrash, text, None)
            }
            Fact::SpaceAlarm(_) => advice(Remedy::Quota, FREE_SPACE, None),
            Fact::Sealed(server) => self.unseal(&[server].into()),
            Fact::ClusterMismatch { .. } | Fact::SeparateCluster(_) => self.compare_cluster_identity(),
            Fact::Refused(kind, _) => self.for_refusal(kind)?,
            Fact::QuorumSearching(ref servers) => advice(
                Remedy::Network,
                format!("{} {}", self.look_for_partition(servers), self.check_addresses()),
                QUORUM,
            ),
            Fact::Unreachable(ref links) => self.restore_links(std::slice::from_ref(links), None),
            Fact::Unresolved { server, .. } if !has_leader || !self.has_seen_leader(server) => {
                advice(Remedy::HostNames, self.check_host_names() + UNREADY_PODS, None)
            }
            Fact::Elected(_) => advice(Remedy::Network, JOIN_WINNER, None),
            Fact::UnknownAddresses { ref error, .. } => {
                let text = format!(
                    "Check that every server is {}. If so, check {}.",
                    self.running(),
                    self.peer_addresses()
                );
                let refusal = error.as_ref().and_then(|error| self.for_refusal(error.kind));
                refusal.unwrap_or(advice(Remedy::Network, text, None))
            }
            Fact::Disk { fault, ref quote, ref others } => {
                self.for_disk(fault, &self.joined_with_and(&(others | &[quote.server].into())))
            }
            Fact::StillSearching(server)
            | Fact::Ineligible { server, reason: Ineligibility::NoQuorum, .. }
                if has_leader =>
            {
                let text = format!("Check the connection between {} and the leader.", self.name(server));
                advice(Remedy::Network, text, PRE_VOTE)
            }
            Fact::Ineligible { server, reason } => self.for_ineligible(&[server].into(), reason),
            Fact::Stall(Quote { server, .. }) => {
                let text =
                    format!("Check {} for CPU throttling, swapping and slow disk writes.", self.name(server));
                advice(Remedy::Stall, text, None)
            }
            Fact::LateStepDown(server) | Fact::StaleLeader(server) => {
                let text = format!(
                    "Find out whether {} stalled or was cut off from the network.",
                    self.name(server)
                );
                advice(Remedy::Stall, text, None)
            }
            _ => return None,
        })
    }

    fn has_seen_leader(&self, server: NodeId) -> bool {
        self.logs.lines.iter().any(|line| line.server == server && line.shows_leader())
    }

    /// Advises on the connection errors in which a peer is reached, but refuses to talk.
    fn for_refusal(&self, kind: LinkErrorKind) -> Option<Advice> {
        Some(match kind {
            LinkErrorKind::Tls => advice(
                Remedy::Certificates,
                "Check whether the certificates have expired, and whether they match the servers' names and the CA that each server trusts.",
                None,
            ),
            LinkErrorKind::Authentication => {
                advice(Remedy::Credentials, "Check that all servers use the same credentials.", None)
            }
            LinkErrorKind::Mismatch => self.compare_cluster_identity(),
            _ => return None,
        })
    }

    /// Advises on the most specific of the connection errors.
    fn restore_links(&self, links: &[BrokenLinks], lesson: Option<Lesson>) -> Advice {
        let kinds = links.iter().flat_map(|links| links.errors.values().flatten()).map(|error| error.kind);
        let best = kinds.clone().min();
        if let Some(advice) = best.and_then(|kind| self.for_refusal(kind)) {
            return advice;
        }

        let is_refused = best == Some(LinkErrorKind::Refused);
        let text = match best {
            Some(LinkErrorKind::Dns) => self.check_host_names(),
            _ => self.find_broken_link(links, is_refused, is_refused && kinds.max() == best),
        };
        advice(Remedy::Network, text, lesson)
    }

    fn fix_crash(&self, servers: &Servers) -> Advice {
        let text = format!(
            "Fix the {} that stopped {}, and then start{} {} again.",
            singular_or_plural(servers, "error", "errors"),
            self.joined_with_and(servers),
            self.and_unseal(),
            singular_or_plural(servers, "it", "them")
        );
        advice(Remedy::FixCrash, text, QUORUM)
    }

    /// Names a command that also works without a leader, since there may be none.
    fn ask_for_status(&self) -> String {
        let command = match self.logs.program {
            Some(Program::Etcd) => " (`etcdctl endpoint status`)",
            Some(Program::Consul) => " (`consul operator raft list-peers -stale`)",
            Some(Program::Nomad) => " (`nomad operator raft list-peers -stale`)",
            Some(Program::Vault) => " (`vault status`)",
            Some(Program::MongoDb) => " (`rs.status()`)",
            _ => "",
        };
        format!("Ask each server who the leader is{command}, or collect all their logs again.")
    }

    /// Advises on connections that are refused or time out. A peer that reports failures itself is running.
    fn find_broken_link(&self, links: &[BrokenLinks], is_refused: bool, is_only_refused: bool) -> String {
        let reporters: Servers = links
            .iter()
            .filter(|links| links.is_from_running)
            .flat_map(|links| &links.from)
            .copied()
            .collect();
        let (running, silent): (Servers, Servers) =
            links.iter().flat_map(|links| &links.to).partition(|peer| reporters.contains(peer));

        let mut steps = Vec::new();
        if !silent.is_empty() {
            steps.push(self.check_running(&silent));
            if is_refused {
                steps.push(format!("If so, check {}.", self.peer_addresses()));
            } else if running.is_empty() {
                let step = "If so, look for a stall, a firewall or a network partition.";
                steps.push(self.trace_stop().unwrap_or(step.to_owned()));
            }
        } else if is_refused {
            steps.push(self.check_addresses());
        }
        if !running.is_empty() && !is_only_refused {
            steps.push(self.look_for_partition(&reporters));
        }
        steps.join(" ")
    }

    fn look_for_partition(&self, servers: &Servers) -> String {
        let step =
            format!("Look for a firewall or a network partition between {}.", self.joined_with_and(servers));
        self.trace_stop().unwrap_or(step)
    }

    /// Advises on a stop since the last election whose server isn't known. It explains failed connections better
    /// than the network does.
    fn trace_stop(&self) -> Option<String> {
        let elected_at =
            self.logs.diagnosis.leaderships.last().and_then(|last| self.logs.lines[last.from].at);
        let may_be_since = |line: &Line| line.at.is_none() || line.at >= elected_at;
        let stop =
            self.logs.unattributed.as_ref().filter(|line| line.stops_server() && may_be_since(line))?;
        Some(format!(
            "Find out which server logged the shutdown or crash in {}.",
            self.logs.location(stop.location)
        ))
    }

    fn check_running(&self, servers: &Servers) -> String {
        format!("Check whether {}.", self.are(servers, self.running(), Tense::Present))
    }

    /// A sealed Vault refuses its peers' connections, just as a stopped one does.
    fn running(&self) -> &'static str {
        if self.logs.program == Some(Program::Vault) { "running and unsealed" } else { "running" }
    }

    fn check_host_names(&self) -> String {
        format!("Check that the host names resolve. {}", self.check_addresses())
    }

    fn check_addresses(&self) -> String {
        format!("Check {}.", self.peer_addresses())
    }

    fn check_addresses_on(&self, servers: &Servers) -> Advice {
        advice(
            Remedy::Network,
            format!("On {}, check {}.", self.joined_with_and(servers), self.peer_addresses()),
            None,
        )
    }

    fn peer_addresses(&self) -> String {
        let setting = match self.logs.program {
            Some(Program::Etcd) => " (`--listen-peer-urls` and the URLs that the members joined with)",
            Some(Program::Consul | Program::Vault) => " (`retry_join` and the advertised address)",
            Some(Program::Nomad) => " (`server_join` and `advertise`)",
            Some(Program::ZooKeeper) => " (the `server.N` lines in zoo.cfg)",
            Some(Program::MongoDb) => " (`rs.conf()` and `net.bindIp`)",
            Some(Program::Nats) => " (`routes` and `listen` in the `cluster` block)",
            Some(Program::Kafka) => " (`controller.quorum.voters` or `controller.quorum.bootstrap.servers`)",
            _ => "",
        };
        format!("the peer addresses and ports{setting}")
    }

    fn compare_cluster_identity(&self) -> Advice {
        let text = match self.logs.program {
            Some(Program::Etcd) => {
                "Compare `--initial-cluster` and `--initial-cluster-token` on all servers, and check for a data \
                 directory left over from another cluster."
            }
            _ => "Compare the member list and the cluster's name or ID on all servers.",
        };
        advice(Remedy::ClusterIdentity, text, MEMBERSHIP)
    }

    fn unseal(&self, servers: &Servers) -> Advice {
        let mut text = format!(
            "Run `vault operator unseal` on {}. With auto-unseal, check access to the key service instead.",
            self.joined_with_and(servers)
        );

        // The finding also covers a server that was only demoted, which can still be unsealed.
        let is_removed = |server: &NodeId| {
            self.logs.diagnosis.findings.iter().any(|finding| finding.fact == Fact::Removed(*server))
        };
        for server in servers.iter().copied().filter(is_removed) {
            let name = self.name(server);
            text += &format!(
                " If {name} was removed from the cluster, it has to join again with an empty data directory."
            );
        }
        advice(Remedy::Unseal, text, QUORUM)
    }

    fn for_ineligible(&self, servers: &Servers, reason: Ineligibility) -> Advice {
        let names = self.joined_with_and(servers);
        let text = match (reason, self.logs.program) {
            (Ineligibility::NoCluster, Some(Program::Consul | Program::Nomad)) => format!(
                "Check that as many servers are running as `bootstrap_expect` requires. If so, check {}.",
                self.peer_addresses()
            ),
            (Ineligibility::NoCluster, Some(Program::Vault)) => {
                format!(
                    "Check `retry_join` on {names}, and that the active node is unsealed. Without auto-unseal, unseal \
                 {names} too. Only run `vault operator init` if this is a new cluster."
                )
            }
            (Ineligibility::NoCluster, Some(Program::MongoDb)) => {
                format!(
                    "Add {names} with `rs.add()` on the primary. Only run `rs.initiate()` if this is a new replica set."
                )
            }
            (Ineligibility::NoCluster, _) => {
                format!("Check that the cluster was initialised. {}", self.check_addresses())
            }
            (Ineligibility::NotVoter, _) => {
                format!("Look for {names} in the member list, and check the voters' logs.")
            }
            (Ineligibility::PendingChange, _) => {
                format!("Find out why committed entries aren't being applied on {names}.")
            }
            (Ineligibility::OpeningDatabase, _) => {
                let text = format!(
                    "Wait for {names} to start, or check whether another process has the database locked."
                );
                return advice(Remedy::Start, text, None);
            }
            (Ineligibility::NoQuorum, _) => {
                return advice(
                    Remedy::Network,
                    format!("Check that the other servers are running. {}", self.check_addresses()),
                    QUORUM,
                );
            }
        };
        advice(Remedy::Membership, text, MEMBERSHIP)
    }

    fn for_disk(&self, fault: DiskFault, server: &str) -> Advice {
        let text = match fault {
            DiskFault::Full => {
                format!("Free up disk space on {server}, and check the other servers' disks too.")
            }
            DiskFault::Slow => {
                format!(
                    "Check the disk latency on {server}. The write-ahead log works best on a disk of its own."
                )
            }
            DiskFault::Failed => format!("Check the disk and the data directory on {server}."),
        };
        advice(Remedy::Disk, text, DISK)
    }

    fn for_split_vote(&self) -> Advice {
        let setting = match self.logs.program {
            Some(Program::Etcd) => " (`--election-timeout`)",
            Some(Program::Consul | Program::Nomad) => " (`raft_multiplier`)",
            Some(Program::Vault) => " (`performance_multiplier`)",
            Some(Program::MongoDb) => " (`electionTimeoutMillis`)",
            _ => "",
        };
        let text = format!(
            "Check that the candidates can reach each other. If they can, and the network or the disks are slow, raise \
             the election timeout{setting}."
        );
        advice(Remedy::Elections, text, SPLIT_VOTE)
    }
}

/// Says which of a program's lines show its leader, for logs that contain none of them.
pub(super) fn lines_to_look_for(program: Program) -> Option<String> {
    let from_last = |phrase: &str| {
        format!("Find the last line that contains {phrase}, and include the log from there on.")
    };
    Some(match program {
        Program::Etcd | Program::EtcdRaft => from_last("“elected leader”, “lost leader” or “became”"),
        Program::Consul | Program::Nomad | Program::Vault | Program::Rqlite | Program::HashicorpRaft => {
            "Use the log of a server, not a client, at level INFO. ".to_owned() + &from_last("“entering … state”")
        }
        Program::Kafka => "Use the log of a controller, at level INFO. ".to_owned() + &from_last("“Completed transition to”"),
        Program::MongoDb => from_last("“PRIMARY”"),
        Program::ZooKeeper => from_last("“LOOKING”"),
        Program::Camunda => from_last("“Transitioning to”"),
        Program::Ratis => from_last("“changes role”"),
        Program::Nats => from_last("“metadata leader” or “stream leader”") + " Elections are only logged with `debug: true`.",
        Program::TiKv => "Include the lines that contain “became” and the region's `region_id`.".to_owned(),
        Program::YugabyteDb => "Include the tablet's lines from raft_consensus.cc and leader_election.cc, in the INFO log.".to_owned(),
        Program::Redpanda => "Include the lines that contain “raft - [group_id:”.".to_owned(),
        Program::RabbitMq => {
            "Include the queue's lines that contain “in term”. Failed elections are only logged at debug level.".to_owned()
        }
        Program::CockroachDb => "CockroachDB only logs elections with `--vmodule=raft=2`.".to_owned(),
        Program::Openraft => "openraft logs elections with `RUST_LOG=openraft=info`.".to_owned(),
        Program::Dragonboat | Program::JsonLines | Program::Simulator => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_linked_lesson_exists_under_its_title() {
        let course = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../www/lessons");
        let folders: Vec<_> = std::fs::read_dir(course).expect("the course exists").flatten().collect();
        for (key, title) in
            [EMPTY_DISK, MEMBERSHIP, QUORUM, STALE_LOG, LEASE, SPLIT_VOTE, DISK, PRE_VOTE, CHECK_QUORUM]
        {
            let path = |folder: &std::fs::DirEntry| folder.path().join(format!("{key}.scenario"));
            let text = folders.iter().find_map(|folder| std::fs::read_to_string(path(folder)).ok());
            assert!(text.is_some_and(|text| text.contains(&format!("title \"{title}\""))), "{key}");
        }
    }
}
