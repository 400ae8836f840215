//! The headline and the sentences below it.

use super::cause::Tense;
use super::{Writer, duration, in_term, singular_or_plural};
use crate::diagnosis::{
    Citation, Departure, Diagnosis, Doubt, Fact, LeaderLoss, LossReason, MissingLogs, Onset, PastOutage,
    Position, Quote, Servers, Span, State,
};
use crate::groups::Group;
use crate::line::LinkError;
use crate::program::Program;
use protocol::NodeId;
use protocol::phrase::counted;

impl Writer<'_> {
    /// Returns the headline and the details.
    pub(super) fn answer(&self) -> (String, Vec<String>) {
        let Diagnosis { state, cause, past_outages, findings, .. } = &self.logs.diagnosis;
        let mut clauses = Vec::new();
        if let Some(violation) = self.logs.verdict.violations.first() {
            clauses.push(format!("safety violation: {}", self.violation(&violation.detail)));
        }
        clauses.extend(self.unchecked());

        clauses.push(match &self.logs.group {
            Some(group) => format!("{}: {}", self.group_name(group), self.state(state)),
            None => self.state(state),
        });
        if let State::LastSeen { leader, doubt, .. } = state {
            clauses.push(self.doubt(*leader, doubt));
        }

        // Failing writes matter most. Without a cause, the finding behind the next step takes its place.
        let lacks_cause = state.is_outage() && cause.is_none();
        let decisive = self.decisive_finding().filter(|_| lacks_cause);
        let (urgent, findings): (Vec<_>, Vec<_>) = findings
            .iter()
            .partition(|finding| matches!(finding.fact, Fact::SpaceAlarm(_)) || Some(*finding) == decisive);
        clauses.extend(urgent.iter().map(|finding| self.finding(finding)));

        // The crashes share the cause's sentence, which the page shows next to the next step.
        let (crashes, findings): (Vec<_>, Vec<_>) =
            findings.into_iter().partition(|finding| cause.is_some() && finding.fact.is_crash());
        let crashes: String = crashes.iter().map(|crash| format!("; {}", self.finding(crash))).collect();
        clauses.extend(cause.iter().map(|cause| self.cause(cause) + &crashes));
        clauses.extend(self.logs.diagnosis.explained_loss().and_then(|loss| self.leader_loss(loss)));
        clauses.extend(past_outages.iter().map(|outage| self.past_outage(outage)));

        // Any finding may turn out to be the cause, so the caveats come last.
        let (caveats, findings): (Vec<_>, Vec<_>) =
            findings.into_iter().partition(|finding| finding.fact == Fact::LogsEndEarly);
        clauses.extend(findings.iter().map(|finding| self.finding(finding)));
        if lacks_cause && decisive.is_none() {
            clauses.push("no cause was recognised".to_owned());
        }
        clauses.extend(caveats.iter().map(|caveat| self.finding(caveat)));

        let mut sentences = clauses.iter().map(|clause| self.sentence(clause));
        (sentences.next().unwrap_or_default(), sentences.collect())
    }

    fn group_name(&self, group: &Group) -> String {
        match (self.logs.program, group.name.as_str()) {
            (Some(Program::Redpanda), "0") => "Raft group 0 (the controller)".to_owned(),
            (_, name) => format!("Raft group {name}"),
        }
    }

    pub(super) fn state(&self, state: &State) -> String {
        match state {
            State::Leader { leader, term, since, sole_witness } => {
                let claim = format!(
                    "{} has been the leader{} {}",
                    self.name(*leader),
                    in_term(*term),
                    self.since(*since)
                );
                match *sole_witness {
                    None => claim,
                    Some(witness) if witness == *leader => format!("{claim}, according to its own log"),
                    Some(witness) => format!("{claim}, according to the log of {}", self.name(witness)),
                }
            }
            State::LastSeen { leader, term, at, doubt } => self.last_seen(*leader, *term, *at, doubt),
            State::LeaderWithoutQuorum { leader, .. } => {
                format!(
                    "the cluster has no working leader: {} was the last one, and has lost its quorum",
                    self.name(*leader)
                )
            }
            State::UnidentifiedLeader { witness, at, name: Some(name) } => {
                format!(
                    "the leader at {} was {name}, according to the log of {}",
                    self.when(*at),
                    self.name(*witness)
                )
            }
            State::UnidentifiedLeader { witness, at, name: None } => {
                self.did(*witness, "had a leader", *at) + ", but its log doesn't say which server"
            }
            State::NoLeader { since } => format!("the cluster has had no leader {}", self.since(*since)),
            State::NoLeaderOn { servers, since } => {
                format!(
                    "{} {} had no leader {}",
                    self.joined_with_and(servers),
                    singular_or_plural(servers, "has", "have"),
                    self.since(*since)
                )
            }
            State::NoLeaderEarlier { servers, span: Span { from, to } } => {
                let from = self.when(*from);
                let to = self.when(*to);
                let times = if from == to { from } else { format!("{from}, and again at {to}") };
                format!("{} reported having no leader at {times}", self.joined_with_and(servers))
            }
            State::SuccessorUnknown { leader, at } => {
                format!(
                    "{} was the leader until {}, and these logs show no successor",
                    self.name(*leader),
                    self.when(*at)
                )
            }
            State::WinnerUnknown { candidates, at } => self.winner_unknown(candidates, *at),
            State::Unknown => "these logs don't show whether there is a leader".to_owned(),
        }
    }

    fn last_seen(&self, leader: NodeId, term: Option<u64>, at: Position, doubt: &Doubt) -> String {
        let name = self.name(leader);
        let time = self.when(at);
        match doubt {
            Doubt::NotJoined => {
                format!("{name} had won an election by {time}, but may not have taken office")
            }
            _ => format!(
                "{name} was last seen leading{} at {time}, but may not be the leader now",
                in_term(term)
            ),
        }
    }

    fn winner_unknown(&self, candidates: &Servers, at: Position) -> String {
        let names = self.joined_with_and(candidates);
        let time = self.when(at);
        let line = &self.logs.lines[at];
        if line.join.is_none() {
            return format!(
                "{names} started an election at {time} and went back to following, but these logs don't show who won"
            );
        }

        let address = line.unresolved_leader.as_deref().filter(|address| !address.is_empty());
        let winner = address.unwrap_or("the winner of an election");
        format!("{names} began to follow {winner} at {time}, but these logs don't show that it took office")
    }

    pub(super) fn doubt(&self, leader: NodeId, doubt: &Doubt) -> String {
        let name = self.name(leader);
        match doubt {
            Doubt::Clocks { at } => format!(
                "it's unclear whether {name} was elected before or after what {} logged at {}, because their clocks may differ",
                self.name(self.logs.lines[*at].server),
                self.when(*at)
            ),
            Doubt::OlderTerm { leader, at } => {
                self.did(*leader, "appears as the leader of an older term", *at)
                    + ", so the clocks may disagree"
            }
            Doubt::NotJoined => format!(
                "these logs don't show that a quorum joined {name}, and it isn't the leader until one has"
            ),
            Doubt::NoQuorum(servers) => format!(
                "{name} has no quorum without {}, whose {}; the logs may end at different times, or the clocks may disagree",
                self.joined_with_and(servers),
                singular_or_plural(
                    servers,
                    "log doesn't end with that leader",
                    "logs don't end with that leader"
                )
            ),
            Doubt::Disputed(servers) => format!(
                "no other log confirms that, and it's unclear whether it came after the last lines from {}, because the clocks may differ",
                self.joined_with_and(servers)
            ),
            Doubt::UnclearStop => {
                format!("a server has stopped or failed to start, and it may have been {name}")
            }
            Doubt::FailedStart(Quote { server, .. }) if self.logs.diagnosis.down.contains(server) => {
                format!(
                    "{name} didn't log that {} was gone, so {name} may have stopped too",
                    self.name(*server)
                )
            }
            Doubt::FailedStart(error) => format!(
                "{}: either it was already running and the error is harmless, or it had been killed and the cluster may be down",
                self.failed_start(error)
            ),
            Doubt::Lost { server, at } => {
                let loss = self.did(*server, &format!("lost contact with {name}"), *at);
                format!("{loss}, and nothing shows that {name} has been running since")
            }
        }
    }

    fn since(&self, onset: Onset) -> String {
        let may_be_earlier = onset.may_be_earlier && !self.logs.lines[onset.at].is_time_borrowed;
        format!("since {}{}", self.when(onset.at), if may_be_earlier { " or earlier" } else { "" })
    }

    pub(super) fn leader_loss(
        &self,
        &LeaderLoss { leader, ref reason, may_be_earlier }: &LeaderLoss,
    ) -> Option<String> {
        let state = &self.logs.diagnosis.state;
        let name = self.name(leader);
        let role = match state.has_leader() {
            true if may_be_earlier => "an earlier leader",
            true => "the previous leader",
            false => "the last known leader",
        };

        Some(match reason {
            LossReason::Departed { how, at, error } => {
                let action = self.departure(*how, Tense::Past) + &parenthesised(error.as_ref());
                match state {
                    State::SuccessorUnknown { .. } if *how == Departure::SteppedDown && error.is_none() => {
                        return None;
                    }
                    State::SuccessorUnknown { .. } => format!("{name} {action}"),
                    State::Leader { leader: current, .. } if *current == leader => {
                        format!("it was re-elected after it {action} at {}", self.when(*at))
                    }
                    _ => format!("{role}, {name}, {action} at {}", self.when(*at)),
                }
            }
            LossReason::LostContact { follower, at } => {
                format!("{} lost contact with {role}, {name}, at {}", self.name(*follower), self.when(*at))
            }
            LossReason::Challenged { candidate, at } => {
                format!("{role} was {name}, and {}", self.did(*candidate, "started an election", *at))
            }
            LossReason::Unknown { at } => {
                let witness = self.name(self.logs.lines[*at].server);
                format!(
                    "{name} had become the leader by {}, according to the log of {witness}",
                    self.when(*at)
                )
            }
        })
    }

    /// Returns a verb phrase.
    pub(super) fn departure(&self, how: Departure, tense: Tense) -> String {
        let step_down = tense.pick("steps down", "stepped down");
        match how {
            Departure::LostQuorum => format!("{} its quorum and {step_down}", tense.pick("loses", "lost")),
            Departure::HigherTerm { from } => {
                let from = from.map_or_default(|peer| format!(" from {}", self.name(peer)));
                format!("{} a higher term{from} and {step_down}", tense.pick("sees", "saw"))
            }
            Departure::Transferred(to) => format!(
                "{} a leadership transfer to {}",
                tense.pick("steps down after", "began"),
                self.name(to)
            ),
            Departure::ShutDown => format!("{} {}", tense.pick("is", "was"), self.shut_down()),
            Departure::Stopped => tense.pick("stops", "stopped").to_owned(),
            Departure::Crashed => tense.pick("crashes", "crashed").to_owned(),
            Departure::LostData => format!("{} its Raft data missing", tense.pick("finds", "found")),
            Departure::Restarted => tense.pick("restarts", "restarted").to_owned(),
            Departure::SteppedDown => step_down.to_owned(),
        }
    }

    /// Vault logs the same lines when it's sealed as when it shuts down.
    pub(super) fn shut_down(&self) -> &'static str {
        if self.logs.program == Some(Program::Vault) { "sealed or shut down" } else { "shut down" }
    }

    fn past_outage(&self, PastOutage { server, length, until, cause }: &PastOutage) -> String {
        let length = duration(*length);
        let subject = server.map_or("the cluster", |server| self.name(server));
        let outage = format!("{subject} had no leader for at least {length}, until {}", self.when(*until));
        match cause {
            Some(cause) => format!("{outage}; during that time, {}", self.cause(cause)),
            None => outage,
        }
    }

    /// Returns ", most recently at 12:00:01.250", or an empty string if the line has no timestamp.
    pub(super) fn most_recently(&self, line: Citation) -> String {
        self.logs.cited(line).at.map_or_default(|_| format!(", most recently at {}", self.when(line)))
    }

    pub(super) fn open_questions(&self) -> Vec<String> {
        let missing = self.logs.diagnosis.missing_logs.iter().map(|missing| match missing {
            MissingLogs::Of(servers) => format!(
                "No lines from {} were recognised. Add {} for a fuller answer.",
                self.joined_with_or(servers),
                singular_or_plural(servers, "its log", "their logs")
            ),
            MissingLogs::OfUnknownServers => {
                "If the cluster has other servers, add their logs for a fuller answer.".to_owned()
            }
        });

        // In the JSON lines format, the headline already says so.
        let skipped = self.logs.skipped.first().filter(|_| !self.logs.own_format.is_used).map(|first| {
            let count = counted(self.logs.skipped_count, "invalid line");
            format!("This answer leaves out {count}, starting with {}.", self.logs.location(first.location))
        });
        let unattributed = self.logs.unattributed.as_ref().map(|line| {
            format!(
                "It's unclear which server wrote some lines, such as {}{}. If that file has the logs of several servers, pass each one separately.",
                if line.stops_server() { "the shutdown or crash in " } else { "" },
                self.logs.location(line.location)
            )
        });
        skipped.into_iter().chain(unattributed).chain(missing).collect()
    }

    pub(super) fn program(&self) -> Option<String> {
        let program = self.logs.program?;
        let caveat = " (experimental: not validated against a running cluster)";
        Some(format!("{}{}", program.name(), if program.is_experimental() { caveat } else { "" }))
    }
}

/// Returns ` (“message”)`, or an empty string.
pub(super) fn parenthesised(quote: Option<&Quote>) -> String {
    quote.map_or_default(|quote| format!(" (“{}”)", quote.message))
}

/// Returns " (connection refused)", or an empty string.
pub(super) fn link_error(error: Option<&LinkError>) -> String {
    error.map_or_default(|error| format!(" ({})", error.description))
}
