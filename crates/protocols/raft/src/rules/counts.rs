//! Explains what a server has counted: votes, pre-votes or copies of an entry.
//!
//! A server only knows what the others have told it, and other rules ensure that they have really done what
//! they say. When one of those rules is switched off, the sentence makes a weaker claim.

use super::DISK_BEFORE_SEND;
use super::sentences::number;
use crate::node::Fx;
use protocol::{
    Claim, Index, Members, NodeId, NodeSet, PastAction, Term, Trust, Value, Verdict, majority, values,
};

/// The servers that have been counted towards a majority.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Count {
    what: Counted,
    servers: NodeSet,
    members: Members,
    trust: Trust,
    /// The sender of the latest vote or acknowledgement.
    last: Option<NodeId>,
    /// The number of duplicate votes that were counted.
    repeated: usize,
}

/// What is being counted.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Counted {
    /// Votes for this server in a term.
    Votes(Term),
    /// Pre-votes for this server in a term.
    PreVotes(Term),
    /// Stored copies of the entry at an index.
    Copies(Index),
}

impl Count {
    /// The number of bits that one group of members occupies in a packed value.
    const GROUP: u32 = 15;

    pub(crate) fn of(what: Counted, servers: NodeSet, members: Members, fx: &Fx) -> Count {
        Count { what, servers, members, trust: fx.trust(&[DISK_BEFORE_SEND]), last: None, repeated: 0 }
    }

    /// Records whose vote or acknowledgement has just arrived.
    pub(crate) fn after(self, last: NodeId) -> Count {
        Count { last: Some(last), ..self }
    }

    /// Records how many duplicate votes were counted.
    pub(crate) fn with_repeated(self, repeated: usize) -> Count {
        Count { repeated, ..self }
    }

    pub(crate) fn values(self) -> [i32; 4] {
        let (kind, number) = match self.what {
            Counted::Votes(term) => (0, term.value()),
            Counted::PreVotes(term) => (1, term.value()),
            Counted::Copies(index) => (2, index.value()),
        };
        let last = self.last.map_or(0, NodeId::value);
        let rest = kind | (self.trust as i32) << 2 | last << 4 | self.repeated.value() << 12;
        let groups = self.members.voters.bits() | self.members.old_voters.bits() << Self::GROUP;
        values![number, self.servers.bits(), groups, rest]
    }

    pub(crate) fn from_values([value, servers, groups, rest]: [i32; 4]) -> Count {
        let what = match rest & 3 {
            0 => Counted::Votes(Term::new(number(value))),
            1 => Counted::PreVotes(Term::new(number(value))),
            _ => Counted::Copies(number(value)),
        };
        let last = Some(rest >> 4 & 0xff).filter(|node| *node > 0).map(|node| NodeId(number(node)));
        let group = |shift| NodeSet::from_bits(number::<u64>(groups) >> shift & ((1 << Self::GROUP) - 1));
        let members = Members { old_voters: group(Self::GROUP), ..Members::of(group(0)) };
        let servers = NodeSet::from_bits(number(servers));
        Count {
            what,
            servers,
            members,
            trust: Trust::from_bits(rest >> 2),
            last,
            repeated: number(rest >> 12),
        }
    }

    /// Formats the servers as `2 of 3 servers`, or lists their names if any of them isn't a voting member.
    fn who(self) -> String {
        if self.servers.less(self.members.counted()).is_empty() {
            self.members.share(self.servers)
        } else {
            self.servers.listed()
        }
    }

    /// Formats the count as `2 of 3 votes`.
    fn votes(self, what: &str) -> String {
        if self.members.is_joint() {
            return format!("{what} from {}", self.who());
        }
        let (have, of) = self.members.count(self.servers);
        format!("{} of {of} {what}", have + self.repeated)
    }

    /// Describes the count as a clause that a longer sentence can continue.
    fn confirmation(self, me: NodeId) -> String {
        let is_one = !self.members.is_joint() && self.servers.len() == 1;
        let (has, says) = if is_one { ("has", "says it has") } else { ("have", "say they have") };
        match (self.what, self.trust) {
            (Counted::Votes(_), _) => format!("{me} has {}", self.votes("votes")),
            (Counted::PreVotes(term), Trust::Done | Trust::Said) if !self.members.is_joint() => {
                format!("{} {has} said they would vote for {me} in term {term}", self.who())
            }
            (Counted::PreVotes(term), _) => format!("{me} has {} for term {term}", self.votes("pre-votes")),
            (Counted::Copies(index), Trust::Done) => format!("{} {has} stored entry {index}", self.who()),
            (Counted::Copies(index), Trust::Said) => format!("{} {says} stored entry {index}", self.who()),
            (Counted::Copies(index), Trust::Counted) => {
                format!("{me} counts {} for entry {index}", self.who())
            }
        }
    }

    /// Returns the sentence for [`super::MORE_THAN_HALF`].
    pub(crate) fn majority_sentence(self, me: NodeId, verdict: Verdict) -> String {
        let confirmation = self.confirmation(me);
        match (verdict, self.what) {
            (Verdict::Held, Counted::Votes(term)) if self.trust != Trust::Counted => {
                format!("{me} becomes the leader for term {term} because {} voted for it.", self.who())
            }
            (Verdict::Held, Counted::Votes(term)) => {
                format!("{me} becomes the leader for term {term} because it counts {}.", self.votes("votes"))
            }
            (Verdict::Held, _) => format!("{confirmation}, which is a majority."),
            (Verdict::Refused, _) => format!("{confirmation}, but half isn't a majority."),
            (Verdict::Overridden, _) => {
                format!("{confirmation}. That's only half, but {me} treats it as a majority.")
            }
        }
    }

    /// Returns the sentence for [`super::COMMIT_OWN_TERM_ONLY`] when the rule holds.
    pub(crate) fn commit_sentence(self, me: NodeId) -> String {
        let Counted::Copies(index) = self.what else { return String::new() };
        let why = match self.trust {
            Trust::Done => format!("{} have stored it", self.who()),
            Trust::Said => format!("{} say they have stored it", self.who()),
            Trust::Counted => format!("it counts {}", self.who()),
        };
        format!("{me} commits entry {index} because {why}.")
    }

    /// Returns the sentence for a vote ([`super::VOTES_ARE_A_SET`]) or an acknowledgement
    /// ([`super::COUNT_AFTER_CONFIRMATION`]) that has just been counted.
    pub(crate) fn last_sentence(self, me: NodeId) -> Option<String> {
        let last = self.last?;
        let confirmation = self.confirmation(me);
        let vote = if matches!(self.what, Counted::PreVotes(_)) { "pre-vote" } else { "vote" };
        let votes = self.votes(&format!("{vote}s"));
        Some(match self.what {
            Counted::Copies(_) if self.servers.len() == 1 => format!("{confirmation}: {last}."),
            Counted::Copies(_) => format!("{confirmation}, including {last}."),
            _ if self.members.is_joint() => format!("{me} counts {last}'s {vote}. It now has {votes}."),
            _ => {
                let need = majority(self.members.voters.len());
                format!("{me} counts {last}'s {vote}. It now has {votes} and needs {need}.")
            }
        })
    }

    /// Returns the claims made by any of these sentences.
    pub(crate) fn claims(self) -> Vec<Claim> {
        let action = match (self.what, self.trust) {
            (_, Trust::Counted) | (Counted::PreVotes(_), _) => return Vec::new(),
            (Counted::Votes(term), _) => PastAction::Supported(term),
            (Counted::Copies(index), Trust::Done) => PastAction::Stored(index),
            (Counted::Copies(index), Trust::Said) => PastAction::Held(index),
        };
        vec![Claim::all(self.servers, action)]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ME: NodeId = NodeId(2);

    fn set(nodes: &[u8]) -> NodeSet {
        NodeSet::of(nodes.iter().copied().map(NodeId))
    }

    /// Builds a count in a cluster of n1 to n5, and checks that it survives packing into a firing's values.
    fn count(what: Counted, servers: &[u8], trust: Trust) -> Count {
        let members = Members::of(set(&[1, 2, 3, 4, 5]));
        sent(Count { what, servers: set(servers), members, trust, last: None, repeated: 0 })
    }

    fn sent(count: Count) -> Count {
        assert_eq!(Count::from_values(count.values()), count);
        count
    }

    /// Builds a count during joint consensus between {n1, n2, n3} and {n1, n4, n5, n6}.
    fn joint(what: Counted, servers: &[u8]) -> Count {
        let members = Members { old_voters: set(&[1, 2, 3]), ..Members::of(set(&[1, 4, 5, 6])) };
        sent(Count { members, ..count(what, servers, Trust::Done) })
    }

    #[test]
    fn a_majority_sentence_says_what_was_counted() {
        let term = Term::new(2);
        let held = |count: Count| count.majority_sentence(ME, Verdict::Held);
        let votes = count(Counted::Votes(term), &[1, 2, 4], Trust::Done);
        assert_eq!(held(votes), "n2 becomes the leader for term 2 because 3 of 5 servers voted for it.");
        let again = Count { trust: Trust::Counted, ..votes.with_repeated(1) };
        assert_eq!(held(sent(again)), "n2 becomes the leader for term 2 because it counts 4 of 5 votes.");
        assert_eq!(
            held(count(Counted::PreVotes(term), &[1, 2, 4], Trust::Done)),
            "3 of 5 servers have said they would vote for n2 in term 2, which is a majority."
        );
        assert_eq!(
            count(Counted::Copies(7), &[1, 2], Trust::Done).majority_sentence(ME, Verdict::Overridden),
            "2 of 5 servers have stored entry 7. That's only half, but n2 treats it as a majority."
        );
    }

    #[test]
    fn joint_consensus_reports_both_counts() {
        let votes = joint(Counted::Votes(Term::new(2)), &[1, 2, 4, 5]);
        assert_eq!(
            votes.majority_sentence(ME, Verdict::Held),
            "n2 becomes the leader for term 2 because 2 of 3 old and 3 of 4 new members voted for it."
        );
        assert_eq!(
            joint(Counted::Copies(4), &[1, 2, 4, 5]).commit_sentence(ME),
            "n2 commits entry 4 because 2 of 3 old and 3 of 4 new members have stored it."
        );
        assert_eq!(
            joint(Counted::PreVotes(Term::new(2)), &[2, 4]).after(NodeId(4)).last_sentence(ME).as_deref(),
            Some("n2 counts n4's pre-vote. It now has pre-votes from 1 of 3 old and 1 of 4 new members.")
        );
    }

    #[test]
    fn a_count_claims_less_when_rules_are_off() {
        let confirmation = |servers, trust| count(Counted::Copies(7), servers, trust).commit_sentence(ME);
        assert_eq!(
            confirmation(&[1, 2, 4], Trust::Done),
            "n2 commits entry 7 because 3 of 5 servers have stored it."
        );
        assert_eq!(
            confirmation(&[1, 2, 4], Trust::Said),
            "n2 commits entry 7 because 3 of 5 servers say they have stored it."
        );
        assert_eq!(
            confirmation(&[1, 2, 4], Trust::Counted),
            "n2 commits entry 7 because it counts 3 of 5 servers."
        );
        // n6 isn't a member, so it can only have been counted with a rule off.
        assert_eq!(confirmation(&[2, 6], Trust::Counted), "n2 commits entry 7 because it counts n2 and n6.");
    }

    #[test]
    fn an_acknowledgement_names_its_sender() {
        let confirmation = |servers: &[u8]| {
            count(Counted::Copies(7), servers, Trust::Done)
                .after(NodeId(1))
                .last_sentence(ME)
                .unwrap_or_default()
        };
        assert_eq!(confirmation(&[1, 2]), "2 of 5 servers have stored entry 7, including n1.");
        assert_eq!(confirmation(&[1]), "1 of 5 servers has stored entry 7: n1.");
    }
}
