//! Validates presets, the disk contents that a scenario can start from.
//!
//! A preset is rejected if it contradicts what §5.1 to §5.3 guarantee about every correct run. These are
//! static checks, so a preset that passes may still be unreachable.

use protocol::{Misfit, NodeId, Preset, PresetPart, majority};

/// Checks a cluster's presets, and returns the first problem found.
pub(crate) fn validate(servers: u8, presets: &[Preset]) -> Result<(), Misfit> {
    for (position, preset) in presets.iter().enumerate() {
        check_terms(preset)?;
        for earlier in &presets[..position] {
            check_matching(earlier, preset)?;
        }
    }

    let cluster = Cluster { servers, presets };
    for preset in presets {
        cluster.check_vote(preset)?;
        cluster.check_leaders(preset)?;
    }
    Ok(())
}

fn misfit(preset: &Preset, part: PresetPart, message: String) -> Result<(), Misfit> {
    Err(Misfit { node: preset.node, part, words: message })
}

/// Checks that terms never decrease along the log and never exceed the server's current term.
fn check_terms(preset: &Preset) -> Result<(), Misfit> {
    let node = preset.node;
    let mut before = 0;
    for (position, (term, _)) in preset.log.iter().enumerate() {
        let part = PresetPart::Entry(position);
        let index = position + 1;

        if *term < before {
            let message = format!(
                "entry {index} of {node} has term {term} but follows an entry with term {before}: terms in a \
                 log never decrease"
            );
            return misfit(preset, part, message);
        }
        if *term > preset.term {
            let message = format!(
                "{node} is in term {} but its entry {index} has term {term}: it would have moved to that \
                 term",
                preset.term
            );
            return misfit(preset, part, message);
        }
        before = *term;
    }
    Ok(())
}

/// Checks Log Matching: two logs with the same term at an index must be identical up to that index.
fn check_matching(earlier: &Preset, later: &Preset) -> Result<(), Misfit> {
    let pairs = || earlier.log.iter().zip(&later.log);
    let Some(differs) = pairs().position(|(one, other)| one != other) else { return Ok(()) };
    let same_term = pairs().skip(differs).position(|((one, _), (other, _))| one == other);
    let Some(same) = same_term.map(|offset| differs + offset) else { return Ok(()) };

    let index = same + 1;
    let (term, _) = later.log[same];
    let why = if same == differs {
        "the commands differ".to_owned()
    } else {
        format!("entry {} differs", differs + 1)
    };
    let message = format!(
        "{} and {} both have term {term} at entry {index}, but {why}: logs that share an entry must be \
         identical up to it",
        earlier.node, later.node
    );
    misfit(later, PresetPart::Entry(same), message)
}

/// The whole cluster. Servers without a preset start in term 0.
struct Cluster<'a> {
    servers: u8,
    presets: &'a [Preset],
}

impl Cluster<'_> {
    fn of(&self, node: NodeId) -> (u32, Option<NodeId>) {
        let preset = self.presets.iter().find(|preset| preset.node == node);
        preset.map_or((0, None), |preset| (preset.term, preset.vote))
    }

    fn nodes(&self) -> impl Iterator<Item = NodeId> {
        (1..=self.servers).map(NodeId)
    }

    /// Checks that a vote went to a real candidate, which must have reached that term and voted for itself.
    fn check_vote(&self, preset: &Preset) -> Result<(), Misfit> {
        let Some(candidate) = preset.vote else { return Ok(()) };
        let (term, vote) = self.of(candidate);
        let node = preset.node;
        let of = preset.term;

        let why = if term < of {
            format!("{candidate} is only in term {term}")
        } else if term == of && vote != Some(candidate) {
            let instead = vote.map_or("nobody".to_owned(), |vote| vote.to_string());
            format!("{candidate} voted for {instead} in that term")
        } else {
            return Ok(());
        };

        let message =
            format!("{node} voted for {candidate} in term {of}, but {why}, so it was never a candidate");
        misfit(preset, PresetPart::Vote, message)
    }

    /// Checks that every term with an entry could have had a leader, elected by a majority.
    fn check_leaders(&self, preset: &Preset) -> Result<(), Misfit> {
        let quorum = majority(usize::from(self.servers));
        for (position, (term, _)) in preset.log.iter().enumerate() {
            let has_entered = |node: &NodeId| {
                let (current_term, _) = self.of(*node);
                current_term >= *term
            };
            let entered = self.nodes().filter(has_entered).count();

            let votes = |candidate: NodeId| {
                let may_have = |node: &NodeId| {
                    let (now, vote) = self.of(*node);
                    now > *term || (now == *term && vote == Some(candidate))
                };
                if may_have(&candidate) { self.nodes().filter(may_have).count() } else { 0 }
            };

            let best = self.nodes().map(votes).max().unwrap_or_default();
            if best >= quorum {
                continue;
            }

            let why = if entered < quorum {
                format!("only {entered} of {} servers have reached it", self.servers)
            } else {
                format!(
                    "at most {best} of {} servers could have voted for the same candidate. A server that is \
                     still in term {term} needs a `vote`, as in `term {term} vote {}`",
                    self.servers, preset.node
                )
            };
            let message = format!("term {term} can't have had a leader: {why}");
            return misfit(preset, PresetPart::Entry(position), message);
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::Op;

    /// Builds a preset from a term, a vote (0 for none) and the terms of the log entries.
    fn preset(node: u8, term: u32, vote: u8, log: &[u32]) -> Preset {
        let vote = (vote > 0).then_some(NodeId(vote));
        Preset { node: NodeId(node), term, vote, log: log.iter().map(|term| (*term, None)).collect() }
    }

    fn refused(presets: &[Preset]) -> (u8, PresetPart, String) {
        let misfit = validate(3, presets).expect_err("the presets are unreachable");
        (misfit.node.0, misfit.part, misfit.words)
    }

    #[test]
    fn accepts_reachable_states() {
        assert_eq!(validate(3, &[]), Ok(()));
        let presets = [preset(1, 2, 1, &[1, 2, 2]), preset(2, 2, 1, &[1, 1]), preset(3, 1, 0, &[1])];
        assert_eq!(validate(3, &presets), Ok(()));
    }

    #[test]
    fn rejects_decreasing_and_future_terms() {
        let (node, part, message) = refused(&[preset(2, 3, 0, &[1, 3, 2])]);
        assert_eq!((node, part), (2, PresetPart::Entry(2)));
        assert!(message.contains("entry 3 of n2 has term 2 but follows an entry with term 3"), "{message}");
        let (node, part, message) = refused(&[preset(1, 3, 0, &[1, 4])]);
        assert_eq!((node, part), (1, PresetPart::Entry(1)));
        assert!(message.contains("n1 is in term 3 but its entry 2 has term 4"), "{message}");
    }

    #[test]
    fn rejects_logs_that_violate_log_matching() {
        let (node, part, message) =
            refused(&[preset(1, 3, 0, &[1, 1, 3]), preset(2, 3, 0, &[1, 2, 3]), preset(3, 3, 0, &[])]);
        assert_eq!((node, part), (2, PresetPart::Entry(2)));
        assert!(message.contains("n1 and n2 both have term 3 at entry 3, but entry 2 differs"), "{message}");
        let mut other = preset(2, 1, 0, &[1]);
        other.log[0].1 = Some(Op::Incr { key: "x".into() });
        let (_, part, message) = refused(&[preset(1, 1, 0, &[1]), other]);
        assert_eq!(part, PresetPart::Entry(0));
        assert!(message.contains("the commands differ"), "{message}");
    }

    #[test]
    fn rejects_a_vote_for_a_server_that_was_never_a_candidate() {
        let (node, part, message) = refused(&[preset(1, 2, 2, &[]), preset(2, 1, 0, &[])]);
        assert_eq!((node, part), (1, PresetPart::Vote));
        assert!(message.contains("n1 voted for n2 in term 2, but n2 is only in term 1"), "{message}");
        let (_, _, message) = refused(&[preset(1, 2, 2, &[]), preset(2, 2, 3, &[]), preset(3, 2, 3, &[])]);
        assert!(message.contains("n2 voted for n3 in that term"), "{message}");
    }

    #[test]
    fn rejects_entries_from_a_term_that_cannot_have_had_a_leader() {
        let (node, part, message) = refused(&[preset(1, 2, 1, &[1, 2]), preset(2, 1, 1, &[1])]);
        assert_eq!((node, part), (1, PresetPart::Entry(1)));
        assert!(
            message.contains("term 2 can't have had a leader: only 1 of 3 servers have reached it"),
            "{message}"
        );
        let split = [preset(1, 2, 1, &[1, 2]), preset(2, 2, 2, &[1]), preset(3, 2, 3, &[1])];
        assert!(refused(&split).2.contains("at most 1 of 3 servers could have voted for the same candidate"));
        assert!(refused(&split).2.ends_with("needs a `vote`, as in `term 2 vote n1`"));
    }
}
