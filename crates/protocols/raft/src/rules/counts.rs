//! Explains what a server has counted: votes, pre-votes or copies of an entry.
//!
//! A server only knows what the others have told it, and other rules ensure that they have really done what
//! they say. When one of those rules is switched off, the sentence makes a weaker claim.

use super::DISK_BEFORE_SEND;
use crate::node::Fx;
use crate::request_vote::Poll;
use crate::state::Raft;
use protocol::{Claim, Field, Index, Members, NodeId, NodeSet, PastAction, Term, Trust, majority};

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

impl Counted {
    pub(crate) fn votes(poll: Poll, term: Term) -> Counted {
        match poll {
            Poll::Vote => Counted::Votes(term),
            Poll::PreVote => Counted::PreVotes(term),
        }
    }
}

/// The servers that have been counted towards a majority.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Count {
    servers: NodeSet,
    voters: NodeSet,
    old_voters: NodeSet,
    trust: Trust,
    /// The number of duplicate votes that were counted.
    repeated: usize,
}

impl Count {
    /// Counts `servers` against the members that `server` knows of.
    pub(crate) fn of(server: &Raft, servers: NodeSet, fx: &Fx) -> Count {
        let Members { voters, old_voters, .. } = server.members;
        Count { servers, voters, old_voters, trust: fx.trust(&[DISK_BEFORE_SEND]), repeated: 0 }
    }

    /// Records how many duplicate votes were counted.
    pub(crate) fn with_repeated(self, repeated: usize) -> Count {
        Count { repeated, ..self }
    }

    pub(super) fn is_one(self) -> bool {
        self.servers.len() == 1
    }

    fn members(self) -> Members {
        Members { old_voters: self.old_voters, ..Members::of(self.voters) }
    }

    /// Formats the servers as `2 of 3 servers`, or lists their names if any of them isn't a voting member.
    fn who(self) -> String {
        if self.servers.difference(self.members().counted()).is_empty() {
            self.members().share(self.servers)
        } else {
            self.servers.listed()
        }
    }

    /// Formats the count as `2 of 3 votes`.
    fn votes(self, noun: &str) -> String {
        if self.members().is_joint() {
            return format!("{noun} from {}", self.who());
        }
        let (have, of) = self.members().count(self.servers);
        format!("{} of {of} {noun}", have + self.repeated)
    }

    /// Formats the count as `2 of 5 votes and needs 3`.
    pub(super) fn progress(self, noun: &str) -> String {
        if self.members().is_joint() {
            return self.votes(noun);
        }
        format!("{} and needs {}", self.votes(noun), majority(self.voters.len()))
    }

    /// Describes the count as a clause that a longer sentence can continue.
    pub(super) fn total(self, me: NodeId, what: Counted) -> String {
        let is_joint = self.members().is_joint();
        let (has, says) =
            if self.is_one() && !is_joint { ("has", "says it has") } else { ("have", "say they have") };

        match (what, self.trust) {
            (Counted::Votes(_), _) => format!("{me} has {}", self.votes("votes")),
            (Counted::PreVotes(term), Trust::Done | Trust::Said) if !is_joint => {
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

    pub(super) fn reason_to_lead(self) -> String {
        match self.trust {
            Trust::Done | Trust::Said => format!("{} voted for it", self.who()),
            Trust::Counted => format!("it counts {}", self.votes("votes")),
        }
    }

    pub(super) fn reason_to_commit(self) -> String {
        match self.trust {
            Trust::Done => format!("{} have stored it", self.who()),
            Trust::Said => format!("{} say they have stored it", self.who()),
            Trust::Counted => format!("it counts {}", self.who()),
        }
    }

    /// Returns the claims made by a sentence about this count.
    pub(super) fn claims(self, what: Counted) -> Vec<Claim> {
        let action = match (what, self.trust) {
            (_, Trust::Counted) | (Counted::PreVotes(_), _) => return Vec::new(),
            (Counted::Votes(term), _) => PastAction::Supported(term),
            (Counted::Copies(index), Trust::Done) => PastAction::Stored(index),
            (Counted::Copies(index), Trust::Said) => PastAction::Held(index),
        };
        vec![Claim::all(self.servers, action)]
    }
}

impl Field for Counted {
    const SIZE: usize = 5;
    const SAMPLES: &'static [Counted] =
        &[Counted::Votes(Term::new(4)), Counted::PreVotes(Term::new(4)), Counted::Copies(4)];

    fn pack(self) -> u64 {
        match self {
            Counted::Votes(term) => term.number.pack() << 8,
            Counted::PreVotes(term) => term.number.pack() << 8 | 1,
            Counted::Copies(index) => index.pack() << 8 | 2,
        }
    }

    fn unpack(bits: u64) -> Counted {
        match bits & 0xff {
            0 => Counted::Votes(Term::unpack(bits >> 8)),
            1 => Counted::PreVotes(Term::unpack(bits >> 8)),
            _ => Counted::Copies(bits >> 8),
        }
    }
}

/// Each set of servers takes 16 bits, and the last 16 hold the trust and the repeated votes.
impl Field for Count {
    const SIZE: usize = 8;
    const SAMPLES: &'static [Count] = &[
        sample(0b011, 0b111, 0, Trust::Done),
        sample(0b011, 0b111, 0, Trust::Said),
        sample(0b011, 0b111, 0, Trust::Counted),
        sample(0b001, 0b111, 0, Trust::Done),
        sample(0b1011, 0b111, 0b11_1001, Trust::Done),
    ];

    fn pack(self) -> u64 {
        let rest = self.trust.pack() | self.repeated.pack() << 2;
        self.servers.bits() | self.voters.bits() << 16 | self.old_voters.bits() << 32 | rest << 48
    }

    fn unpack(bits: u64) -> Count {
        let [servers, voters, old_voters] =
            [0, 16, 32].map(|shift| NodeSet::from_bits(bits >> shift & 0xffff));
        Count {
            servers,
            voters,
            old_voters,
            trust: Trust::unpack(bits >> 48 & 3),
            repeated: usize::unpack(bits >> 50),
        }
    }
}

const fn sample(servers: u64, voters: u64, old_voters: u64, trust: Trust) -> Count {
    let servers = NodeSet::from_bits(servers);
    Count {
        servers,
        voters: NodeSet::from_bits(voters),
        old_voters: NodeSet::from_bits(old_voters),
        trust,
        repeated: 0,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rules::{CopyCounted, MoreThanHalf, OwnEntryCommitted, VoteCounted};
    use protocol::{Firing, Rule, RuleId, Verdict};

    const TERM: Term = Term::new(2);

    fn set(nodes: &[u8]) -> NodeSet {
        NodeSet::of(nodes.iter().copied().map(NodeId))
    }

    /// Builds a count in a cluster of n1 to n5.
    fn count(servers: &[u8], trust: Trust) -> Count {
        Count {
            servers: set(servers),
            voters: set(&[1, 2, 3, 4, 5]),
            old_voters: set(&[]),
            trust,
            repeated: 0,
        }
    }

    /// Builds a count during joint consensus between {n1, n2, n3} and {n1, n4, n5, n6}.
    fn joint(servers: &[u8]) -> Count {
        Count { voters: set(&[1, 4, 5, 6]), old_voters: set(&[1, 2, 3]), ..count(servers, Trust::Done) }
    }

    /// Returns n2's sentence, after packing the values into a firing.
    fn sentence(verdict: Verdict, rule: impl Rule) -> String {
        Firing::of(RuleId(0), verdict, rule).sentence(NodeId(2))
    }

    fn held(rule: impl Rule) -> String {
        sentence(Verdict::Held, rule)
    }

    #[test]
    fn a_majority_sentence_says_what_was_counted() {
        let three = count(&[1, 2, 4], Trust::Done);
        let elected = |count| held(MoreThanHalf { what: Counted::Votes(TERM), count });
        assert_eq!(elected(three), "n2 becomes the leader for term 2 because 3 of 5 servers voted for it.");
        assert_eq!(
            elected(count(&[1, 2, 4], Trust::Counted).with_repeated(1)),
            "n2 becomes the leader for term 2 because it counts 4 of 5 votes."
        );
        assert_eq!(
            held(MoreThanHalf { what: Counted::PreVotes(TERM), count: three }),
            "3 of 5 servers have said they would vote for n2 in term 2, which is a majority."
        );
        assert_eq!(
            sentence(
                Verdict::Overridden,
                MoreThanHalf { what: Counted::Copies(7), count: count(&[1, 2], Trust::Done) }
            ),
            "2 of 5 servers have stored entry 7. That's only half, but n2 treats it as a majority."
        );
    }

    #[test]
    fn joint_consensus_reports_both_counts() {
        let count = joint(&[1, 2, 4, 5]);
        assert_eq!(
            held(MoreThanHalf { what: Counted::Votes(TERM), count }),
            "n2 becomes the leader for term 2 because 2 of 3 old and 3 of 4 new members voted for it."
        );
        assert_eq!(
            held(OwnEntryCommitted { index: 4, count }),
            "n2 commits entry 4 because 2 of 3 old and 3 of 4 new members have stored it."
        );
        assert_eq!(
            held(VoteCounted { voter: NodeId(4), poll: Poll::PreVote, term: TERM, count: joint(&[2, 4]) }),
            "n2 counts n4's pre-vote. It now has pre-votes from 1 of 3 old and 1 of 4 new members."
        );
    }

    #[test]
    fn a_count_claims_less_when_rules_are_off() {
        let commit = |servers, trust| held(OwnEntryCommitted { index: 7, count: count(servers, trust) });
        assert_eq!(
            commit(&[1, 2, 4], Trust::Done),
            "n2 commits entry 7 because 3 of 5 servers have stored it."
        );
        assert_eq!(
            commit(&[1, 2, 4], Trust::Said),
            "n2 commits entry 7 because 3 of 5 servers say they have stored it."
        );
        assert_eq!(
            commit(&[1, 2, 4], Trust::Counted),
            "n2 commits entry 7 because it counts 3 of 5 servers."
        );
        // n6 isn't a member, so it can only have been counted with a rule off.
        assert_eq!(commit(&[2, 6], Trust::Counted), "n2 commits entry 7 because it counts n2 and n6.");
    }

    #[test]
    fn an_acknowledgement_names_its_sender() {
        let counted =
            |servers| held(CopyCounted { follower: NodeId(1), index: 7, count: count(servers, Trust::Done) });
        assert_eq!(counted(&[1, 2]), "2 of 5 servers have stored entry 7, including n1.");
        assert_eq!(counted(&[1]), "1 of 5 servers has stored entry 7: n1.");
    }
}
