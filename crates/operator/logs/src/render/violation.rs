//! Clauses that describe a violation of one of Raft's invariants.

use super::Writer;
use crate::check::{Detail, ElectionDetail, LogDetail, Minority};
use crate::{Observed, Violation};

impl Observed {
    /// Describes a violation in one sentence.
    pub fn describe(&self, violation: &Violation) -> String {
        self.names.sentence(&Writer { logs: self }.violation(&violation.detail))
    }
}

impl Writer<'_> {
    pub(super) fn violation(&self, detail: &Detail) -> String {
        match detail {
            Detail::Election(detail) => self.election_violation(detail),
            Detail::Log(detail) => self.log_violation(detail),
        }
    }

    fn election_violation(&self, detail: &ElectionDetail) -> String {
        let name = |server| self.name(server);
        match *detail {
            ElectionDetail::TermDecreased { server, from, to } => {
                format!("{} went back from term {from} to term {to}", name(server))
            }
            ElectionDetail::KeptLeading { server, term, sender } => {
                format!(
                    "{} remained leader after learning of term {term} from {}",
                    name(server),
                    name(sender)
                )
            }
            ElectionDetail::IgnoredTerm { server, own, term, sender } => {
                format!(
                    "{} stayed in term {own} after learning of term {term} from {}",
                    name(server),
                    name(sender)
                )
            }
            ElectionDetail::AcceptedOldEntries { server, own, term, sender } => {
                format!(
                    "{} accepted entries from {} for term {term} while in term {own}",
                    name(server),
                    name(sender)
                )
            }
            ElectionDetail::VotedInOldTerm { voter, own, term, candidate } => {
                format!("{} voted for {} for term {term} while in term {own}", name(voter), name(candidate))
            }
            ElectionDetail::VotedTwice { voter, term, candidates } => {
                let [first, second] =
                    candidates.map(|candidate| if candidate == voter { "itself" } else { name(candidate) });
                format!("{} voted for both {first} and {second} in term {term}", name(voter))
            }
            ElectionDetail::VotedForStaleLog { voter, candidate, own, theirs } => format!(
                "{} voted for {}, whose last entry ({theirs}) is older than its own ({own})",
                name(voter),
                name(candidate)
            ),
            ElectionDetail::TwoLeaders { term, leaders: [first, second] } => {
                format!("{} and {} were both leader in term {term}", name(first), name(second))
            }
            ElectionDetail::ElectedByMinority { leader, term, ref voters } => {
                format!(
                    "{} became leader in term {term} with votes from only {}",
                    name(leader),
                    self.minority(voters)
                )
            }
            ElectionDetail::LeaderLacksEntry { leader, term, entry } => {
                format!("{} became leader in term {term} without a committed entry ({entry})", name(leader))
            }
        }
    }

    fn log_violation(&self, detail: &LogDetail) -> String {
        let name = |server| self.name(server);
        match *detail {
            LogDetail::CommittedByMinority { leader, index, ref replicas } => {
                format!(
                    "{} committed entry {index}, which was acknowledged by only {}",
                    name(leader),
                    self.minority(replicas)
                )
            }
            LogDetail::LeaderDeletedEntry { leader, entry } => {
                format!("{} deleted an entry ({entry}) from its own log while it was leader", name(leader))
            }
            LogDetail::DeletedMatchingEntry { server, entry, sender } => {
                format!(
                    "{} deleted an entry ({entry}) that didn't conflict with the request from {}",
                    name(server),
                    name(sender)
                )
            }
            LogDetail::DeletedCommittedEntry { server, entry } => {
                format!("{} deleted a committed entry ({entry})", name(server))
            }
            LogDetail::AppendedWithoutMatch { server, previous } => {
                format!(
                    "{} appended entries although its log lacks the preceding one ({previous})",
                    name(server)
                )
            }
            LogDetail::DifferentPredecessors { entry, logs: [(first, one), (second, other)] } => format!(
                "the same entry ({entry}) follows term {one} in the log of {}, but term {other} in the log of {}",
                name(first),
                name(second)
            ),
            LogDetail::DifferentCommands { entry, commands: [ref first, ref second] } => {
                format!("the same entry ({entry}) holds two different commands, “{first}” and “{second}”")
            }
            LogDetail::CommitDecreased { server, from, to } => {
                format!("the commit index of {} went back from {from} to {to}", name(server))
            }
            LogDetail::CommittedUnverified { server, index, verified, sender } => format!(
                "{} committed entry {index}, but the request from {} only verified its log up to entry {verified}",
                name(server),
                name(sender)
            ),
            LogDetail::CommittedOldTerm { leader, term, entry } => {
                format!(
                    "{}, the leader in term {term}, directly committed an entry from an earlier term ({entry})",
                    name(leader)
                )
            }
            LogDetail::ConflictingCommits { index, commits: [(first, one), (second, other)] } => format!(
                "{} committed entry {index} with term {one}, but {} committed it with term {other}",
                name(first),
                name(second)
            ),
        }
    }

    fn minority(&self, Minority { servers, count, of }: &Minority) -> String {
        format!("{count} of {of} voters ({})", self.joined_with_and(servers))
    }
}
