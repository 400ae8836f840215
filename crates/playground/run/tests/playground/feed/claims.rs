//! Checks every number and server name in a sentence of the feed or of "Why?" against the run's frames.
//!
//! Each kind of sentence has a pattern here, with a test of the values in its gaps. A sentence that names a
//! server or a number and matches no pattern fails, so new wording can't go unchecked. The frames are built
//! without the journal, which makes them an independent record.

use playground::frame::{CellView, Frame, MessageFrame, NodeFrame, OpView};

/// A sentence's values, and the frames that they are checked against.
struct Claim<'a> {
    values: Vec<&'a str>,
    /// The frames up to the moment that the sentence is about, and those up to the key event.
    then: &'a [Frame],
    frames: &'a [Frame],
}

type Check = fn(&Claim<'_>) -> bool;

/// The protocols' own words, and the shared ones that the patterns use instead.
const SYNONYMS: [(&str, &str); 5] =
    [("ballot", "term"), ("epoch", "term"), ("slot", "index"), ("promises", "votes"), ("decide", "commit")];

const ACTIONS: &[(&str, Check)] = &[
    ("{} submitted {} to {}.", |c| c.has_asked(0, 1, 2)),
    ("{} was queued, because {} was still busy.", |c| c.operation(1, 0).is_some_and(|op| op.tries == 0)),
    ("{} asks again to set x to {}.", |c| c.operations(0).iter().any(|op| op.tries > 1)),
    ("{} crashed.", |c| !c.node(0).up),
    ("{} restarted.", |c| c.node(0).up && !c.earlier(0).up),
    ("{} took a snapshot, which replaced its log up to index {}.", |c| snapshot_of(c.node(0)) == c.number(1)),
    ("{} is told to take a snapshot.", |c| snapshot_of(c.node(0)) == snapshot_of(c.earlier(0))),
    ("{} paused for {}.", |c| c.node(0).paused),
    ("{} was isolated.", |c| c.reach(0).len() <= 1),
    ("{} were partitioned from the rest.", |c| c.now().groups.iter().any(|side| is_side(side, &c.names(0)))),
    ("The link from {} to {} was cut.", |c| is_cut(c.now(), c.values[0], c.values[1])),
];

const ELECTIONS: &[(&str, Check)] = &[
    ("{} timed out and started an election for term {}.", |c| c.is_in_term(0, 1)),
    ("{} won the pre-vote and started an election for term {}.", |c| c.is_in_term(0, 1)),
    ("{} timed out and asked for pre-votes.", |c| c.node(0).kind == "seeking"),
    ("{} timed out and asked for votes in term {}.", |c| c.is_in_term(0, 1)),
    ("{} asked for votes in term {}.", |c| c.is_in_term(0, 1)),
    ("{} won the vote and proposed term {}.", |c| c.is_in_term(0, 1)),
    ("{} proposed term {}.", |c| c.is_in_term(0, 1)),
    ("{} stopped following {} and started an election.", |c| {
        c.names(0).iter().all(|name| c.ever(name, |node| node.note == format!("follows {}", c.values[1])))
    }),
    ("{} started an election, but no other server voted for it.", |c| c.voters_of(0).len() == 1),
    ("{} started an election and got {} votes, from itself and from {}.", |c| {
        let voters = c.voters_of(0);
        c.is_count(1, voters.len()) && c.names(2).iter().all(|name| voters.contains(name))
    }),
    ("Split vote in term {}: nobody got {}.", |c| {
        c.is_majority_size(1)
            && c.now().nodes.iter().all(|node| node.kind != "leading" || !c.has_term(node, 0))
    }),
    ("{}'s {} timer expired.", |c| c.earlier(0).timers.iter().any(|timer| timer.due_at <= c.now().at)),
    ("{} last heard from a leader, {}.", |c| {
        c.arrived(1, 0).is_some() && c.ever(c.values[1], leads_or_syncs)
    }),
    ("{} rejected {} as its leader, because it was already past term {}.", |c| {
        c.arrived(1, 0)
            .is_some_and(|one| one.term.to_string() == c.values[2] && c.earlier(0).term.0 > one.term.0)
    }),
    ("{} hasn't heard from a leader since {}.", |c| c.has_heard_nothing(0)),
    ("{} denied {} {} vote{}: {}'s log is behind.", |c| c.were_asked(0, 1) && c.values[1] == c.values[4]),
    ("{} denied {} {}: {} already voted in term {}.", |c| {
        let voted = |node: &NodeFrame| c.has_term(node, 4) && node.voted_for.as_deref() != Some(c.values[1]);
        c.were_asked(0, 1) && c.names(0).iter().all(|name| c.ever(name, voted))
    }),
    ("{} denied {} {}: term {} is over.", |c| c.were_asked(0, 1) && c.has_sent_in_term(1, 3)),
    ("{} denied {} {}: there may still be a leader.", |c| c.were_asked(0, 1)),
    ("{} denied {} {} after comparing logs.", |c| c.were_asked(0, 1)),
    ("{} refused {}'s term {}: {} promised a higher one.", |c| {
        c.were_asked(0, 1) && c.has_sent_in_term(1, 2)
    }),
    ("{} refused {}'s Accept for term {}: it promised a higher one.", |c| {
        c.arrived(1, 0).is_some_and(|one| {
            one.family == "propose" && one.term.to_string() == c.values[2] && c.earlier(0).term.0 > one.term.0
        })
    }),
    ("{} was elected leader of term {} with {} votes.", |c| c.is_in_term(0, 1) && c.is_counted(2)),
    ("{} became the leader of term {} with {} votes.", |c| c.is_in_term(0, 1) && c.is_counted(2)),
    ("{} got {} votes for term {}, and proposed {}.", |c| {
        let carries = |one: &MessageFrame| one.entries.iter().any(|entry| entry.chip == c.values[3]);
        c.is_counted(1)
            && c.has_sent_in_term(0, 2)
            && c.now().messages.iter().any(|one| one.from == c.values[0] && carries(one))
    }),
    ("{} got {} votes for term {}.", |c| c.is_counted(1) && c.has_sent_in_term(0, 2)),
    ("{} became the leader of term {}.", |c| c.is_in_term(0, 1) && c.node(0).kind == "leading"),
    ("{} counted the votes of {}, and {} is a majority.", |c| {
        let voted = |name: &&str| c.ever(name, |node| node.voted_for.as_deref() == Some(c.values[0]));
        let is_exact = if c.node(0).kind == "leading" {
            c.names(1) == c.counted()
        } else {
            c.names(1).iter().all(voted)
        };
        is_exact && c.is_count(2, c.names(1).len()) && c.is_majority(c.names(1).len())
    }),
    ("{} only counted {}, and {} isn't a majority.", |c| {
        c.is_count(2, c.names(1).len()) && !c.is_majority(c.names(1).len())
    }),
    ("{} stepped down after seeing term {} from {}.", |c| {
        c.earlier(0).kind == "leading" && c.saw_term(0, 1, 2)
    }),
    ("{} gave up term {} after seeing term {} from {}.", |c| c.saw_term(0, 2, 3)),
    ("{} learned the chosen value and stopped proposing.", |c| {
        c.earlier(0).commit == 0 && c.node(0).commit == 1 && c.node(0).kind == "idle"
    }),
    ("{} stepped down after losing contact with a majority.", |c| c.has_stepped_down(0)),
    ("{} stepped down as the leader of term {}.", |c| c.has_stepped_down(0) && c.has_term(c.earlier(0), 1)),
];

const MINORITIES: &[(&str, Check)] = &[
    ("{} can't win an election: it {} only {}.", |c| c.is_stranded(0, 1, 2)),
    ("{} can't commit {}: it {} only {}.", |c| c.cell(0, 1).is_some() && c.is_stranded(0, 2, 3)),
    ("{} can't {}. It has reached term {}.", |c| c.is_in_term(0, 2) && !c.is_majority(c.reach(0).len())),
    ("{} can't reach any other member, and it needs {}.", |c| {
        c.recipients(0).len() == 1 && c.is_majority_size(1)
    }),
    ("{} can only reach {}, and it needs {}.", |c| {
        c.is_with_itself(0, 1, &c.recipients(0)) && c.is_majority_size(2)
    }),
    ("{} doesn't hear back from any other member, and it needs {}.", |c| {
        c.reach(0).len() == 1 && c.is_majority_size(1)
    }),
    ("{} only hears back from {}, and it needs {}.", |c| {
        c.is_with_itself(0, 1, &c.reach(0)) && c.is_majority_size(2)
    }),
    ("{} can't reach any other member.", |c| c.recipients(0).len() == 1),
    ("{} can only reach {}.", |c| c.is_with_itself(0, 1, &c.recipients(0))),
    ("{} is trying to win, but it {} only {}.", |c| c.node(0).kind == "seeking" && c.is_stranded(0, 1, 2)),
    ("{} has {}, but it {} only {}.", |c| c.cell(0, 1).is_some() && c.is_stranded(0, 2, 3)),
    ("The cluster has {}: only {} servers {} running.", |c| {
        c.is_count(1, c.now().nodes.iter().filter(|node| is_running(node)).count())
    }),
    ("{} could reach a majority again.", |c| c.is_majority(c.reach(0).len())),
    ("{} restarted with only what was on its disk.", |c| c.node(0).up && !c.earlier(0).up),
    ("{} caught up to index {} after receiving {}'s snapshot.", |c| {
        c.node(0).commit == c.number(1) && snapshot_of(c.node(0)) > 0
    }),
    ("{} installed {}'s snapshot, which goes up to index {}.", |c| {
        c.arrived(1, 0).is_some() && snapshot_of(c.node(0)) == c.number(2)
    }),
    ("{} installed {}'s snapshot.", |c| {
        c.arrived(1, 0).is_some() && snapshot_of(c.node(0)) > snapshot_of(c.earlier(0))
    }),
    ("{} caught up to index {} after its restart.", |c| c.node(0).commit == c.number(1)),
    ("{} caught up to index {}.", |c| c.node(0).commit == c.number(1)),
    ("{} committed its own log up to index {}.", |c| c.node(0).commit == c.number(1)),
    ("{} learned the chosen value.", |c| c.node(0).commit == 1),
];

const ENTRIES: &[(&str, Check)] = &[
    ("{} appended {} at index {}, in term {}.", |c| c.has_entry(0, 1, 2) && c.is_in_term(0, 3)),
    ("{} accepted {} for index {} in term {}, but it only reached {} servers.", |c| {
        c.has_entry(0, 1, 2) && c.is_spread(1, 2, 4)
    }),
    ("{} stored {} at index {}, from term {}, but it only reached {} servers.", |c| {
        c.has_entry(0, 1, 2) && c.is_spread(1, 2, 4)
    }),
    ("{} accepted {} for index {} in term {}.", |c| c.has_entry(0, 1, 2)),
    ("{} stored {} at index {}, from term {}.", |c| c.has_entry(0, 1, 2)),
    ("{} accepted {} for index {}.", |c| c.has_entry(0, 1, 2)),
    ("{} accepted {} in term {}.", |c| c.cell(0, 1).is_some_and(|cell| cell.term.to_string() == c.values[2])),
    ("{} accepted {} first.", |c| c.cell(0, 1).is_some()),
    ("{} committed {} at index {}, acknowledged by {}.", |c| {
        // A ZAB leader also counts for the entries that it inherits, when its followers acknowledge its history.
        let is_countable = c.is_from_own_term(0, 2) || c.earlier(0).kind != "leading";
        c.has_committed(0, 1, 2) && c.is_counted(3) && is_countable
    }),
    ("{} committed {} at index {}, along with an entry from its own term.", |c| {
        let last = c.node(0).cells.iter().find(|cell| cell.index == c.node(0).commit);
        c.has_committed(0, 1, 2)
            && !c.is_from_own_term(0, 2)
            && last.is_some_and(|cell| cell.term == c.node(0).term)
    }),
    ("{} committed {} at index {} after counting {}.", |c| c.has_committed(0, 1, 2) && c.is_counted(3)),
    ("{} committed {}'s retry of {} at index {}.", |c| c.has_committed(0, 2, 3) && c.was_retried(1, 2)),
    ("{} committed a {} (an empty entry) at index {}.", |c| c.has_committed(0, 1, 2)),
    ("{} counted the copies on {}, and {} is a majority. It's also from {}'s current term, {}.", |c| {
        let has_committed = c.node(0).commit > c.earlier(0).commit;
        c.names(1) == c.counted() && c.is_counted(2) && has_committed && c.has_term(c.earlier(3), 4)
    }),
    ("{} counted the copies on {}, and {} is a majority.", |c| {
        c.names(1) == c.counted() && c.is_counted(2) && c.node(0).commit > c.earlier(0).commit
    }),
    ("{} counted the copies of a later term's entry on {}, which {}.", |c| c.names(1) == c.counted()),
    ("{}'s retry of {} was chosen for index {} in term {}.", |c| c.was_retried(0, 1) && c.is_chosen(1, 3)),
    ("A {} was chosen for index {} in term {}.", |c| c.is_chosen(0, 2)),
    ("{} was chosen for index {} in term {}, accepted by {}.", |c| c.is_chosen(0, 2) && c.is_accepted_by(3)),
    ("{} was chosen in term {}, accepted by {}.", |c| c.is_chosen(0, 1) && c.is_accepted_by(2)),
    ("{} had accepted it, and {} is a majority.", |c| c.is_accepted_by(1) && c.is_count(1, c.names(0).len())),
    ("{} can't commit {} yet: it's from an earlier term.", |c| c.cell(0, 1).is_some_and(|cell| !cell.chosen)),
    ("{} truncated its log at index {}, dropping {} and {} more.", |c| c.has_dropped(0, 2)),
    ("{} truncated its log at index {}, dropping {}.", |c| c.has_dropped(0, 2)),
    ("{} replaced {} in index {}.", |c| c.has_dropped(0, 1)),
    ("{} replaced {} with {}.", |c| c.has_dropped(0, 1) && c.cell(0, 2).is_some()),
    (
        "{}'s entry {} is from term {} and the leader's is from term {}, so {} deletes it and everything after it.",
        |c| {
            let is_from = |node: &NodeFrame, term: usize| {
                node.cells
                    .iter()
                    .any(|cell| cell.index == c.number(1) && cell.term.to_string() == c.values[term])
            };
            is_from(c.earlier(0), 2) && is_from(c.node(0), 3)
        },
    ),
    ("{}'s snapshot ends with entry {} from term {}. {} doesn't have that entry, {}.", |c| {
        c.arrived(0, 3).is_some()
    }),
    ("{} sends {} a TRUNC, because {}.", |c| c.ever(c.values[0], leads_or_syncs)),
    ("The replacement, {}, is from term {}, which is higher than term {}.", |c| {
        let ballot =
            |gap: usize| c.values[gap].split('.').map(|part| part.parse::<u64>().ok()).collect::<Vec<_>>();
        ballot(1) > ballot(2)
    }),
    ("{} filled the gap in index {} with a no-op.", |c| c.node(0).kind == "leading"),
    ("The votes to {} reported nothing in index {}, {}.", |c| c.node(0).kind == "leading"),
    ("{} found {} in index {} and proposed it again.", |c| c.is_held_at(1, 2)),
    ("{} adopted {}, which {} had already accepted.", |c| c.names(2).iter().all(|name| c.ever_held(name, 1))),
    ("{} had accepted it, and {} proposed it again in case it was already chosen.", |c| {
        c.names(0).iter().all(|name| c.counted().contains(name))
    }),
];

const CLIENTS: &[(&str, Check)] = &[
    ("{} sent {} to {}.", |c| c.has_asked(0, 1, 2)),
    ("{} received {} from {}, in term {}.", |c| c.arrived(2, 0).is_some_and(|one| c.is_message(one, 1, 3))),
    ("{} received {} from {}.", |c| c.arrived(2, 0).is_some_and(|one| one.kind == c.values[1])),
    ("{} timed out waiting for {} and retried with {} (attempt {}).", |c| {
        c.is_attempt(0, 3) && c.is_asking(0, 2)
    }),
    ("{} timed out waiting for {} and retried with {}.", |c| c.last_asked(0, 1) && c.is_asking(0, 2)),
    ("{} retried with {} after {} replied “outcome unknown”.", |c| {
        c.is_asking(0, 1) && c.arrived(2, 0).is_some()
    }),
    ("{} retried with {} after {} turned it away (attempt {}).", |c| {
        c.last_asked(0, 2) && c.is_attempt(0, 3)
    }),
    ("{} retried with {} after {} turned it away.", |c| c.is_asking(0, 1) && c.last_asked(0, 2)),
    ("{} was redirected from {} to {}.", |c| c.arrived(1, 0).is_some() && c.is_asking(0, 2)),
    ("{} isn't {}, so it turns {} away.", |c| c.arrived(2, 0).is_some()),
    ("{} isn't {}, so it redirects {} to {}.", |c| c.arrived(2, 0).is_some() && c.values[0] != c.values[3]),
    ("{} couldn't tell whether {} would take effect.", |c| c.node(0).up),
    ("{} had no result after 500ms.", |c| {
        c.operations(0).iter().any(|op| op.invoked_at + 500_000 <= c.now().at)
    }),
    ("{} has no retries left.", |c| c.operations(0).iter().any(|op| op.ended_at == Some(c.now().at))),
    ("{} got {}'s answer after retrying: {} is saved{}.", |c| {
        c.arrived(1, 0).is_some() && c.was_retried(0, 2)
    }),
    ("{} read a stale value from {}: {}.", |c| c.arrived(1, 0).is_some()),
    ("{} got {}'s answer: {}.", |c| c.arrived(1, 0).is_some()),
    ("{} answers {} immediately.", |c| c.arrived(1, 0).is_some()),
    ("{} answered after applying entries up to index {}.", |c| c.node(0).applied == c.number(1)),
    ("{} answered before it had applied anything.", |c| c.node(0).applied == 0),
    ("{} answered from its own state, but it hadn't applied {} yet.", |c| {
        c.cell(0, 1).is_none_or(|cell| !cell.applied)
    }),
    ("{} gave up on {} after being turned away.", |c| {
        c.operation(0, 1).is_some_and(|op| op.outcome == "failed")
    }),
    ("{} {} with no answer to {}.", |c| c.operation(0, 2).is_some_and(|op| op.outcome == "unknown")),
    ("{} {}: the outcome of {} is unknown.", |c| c.operation(0, 2).is_some_and(|op| op.outcome == "unknown")),
];

const ACCOUNTS: &[(&str, Check)] = &[
    ("{} needed a majority's acknowledgements{}.", |c| {
        c.ever(c.values[0], leads_or_syncs) && c.was_held_up(0, 1)
    }),
    ("{} needed a majority to confirm its leadership{}.", |c| {
        c.ever(c.values[0], leads_or_syncs) && c.was_held_up(0, 1)
    }),
    ("{}'s lease had run out, so it needed a majority's confirmation{}.", |c| {
        c.ever(c.values[0], |node| node.lease.is_some()) && c.was_held_up(0, 1)
    }),
    ("{} couldn't answer until it committed an entry from its own term{}.", |c| c.was_held_up(0, 1)),
    ("{} needed a majority to choose a value{}.", |c| c.was_held_up(0, 1)),
    ("{} was waiting for its leader, n{}, but {}.", |c| {
        c.ever(&format!("n{}", c.values[1]), leads_or_syncs) && c.are_faults(c.values[0], c.values[2])
    }),
    ("{} was waiting for its leader, {}.", |c| c.ever(c.values[1], leads_or_syncs)),
    ("{} turned {} away, because it had no leader.", |c| c.node(0).kind != "leading" && c.is_refusing(0)),
    ("{} turned {} away, because it was still synchronizing.", |c| {
        c.node(0).kind == "syncing" && c.is_refusing(0)
    }),
    ("{} turned {} away{}.", |c| c.is_refusing(0)),
    ("{} crashed before it replied.", |c| c.all_ever(0, |node| !node.up)),
    ("{} had crashed.", |c| c.are_faults("", &format!("{} had crashed", c.values[0]))),
    ("{} hadn't applied {} yet{}.", |c| {
        c.then.iter().any(|frame| frame.chosen.len() as u64 > node(frame, c.values[0]).applied)
    }),
];

/// The clauses that name a fault. The figures come from the random runs' settings.
const FAULTS: &[(&str, Check)] = &[
    ("{} was lost, because the link to {} was cut", |c| {
        c.then.iter().flat_map(|frame| &frame.cuts).any(|cut| cut.to == c.values[1])
    }),
    ("{} was lost, because {} was down", |c| c.all_ever(1, |node| !node.up)),
    ("{} was lost on a lossy link (10% loss)", |c| c.has_lost_messages()),
    ("{} losing messages (10% loss)", |c| c.has_lost_messages()),
    ("{} had crashed", |c| c.all_ever(0, |node| !node.up)),
    ("{} w{} down", |c| c.all_ever(0, |node| !node.up)),
    ("{} had been paused", |c| c.all_ever(0, |node| node.paused)),
    ("{} w{} paused", |c| c.all_ever(0, |node| node.paused)),
    ("{} had been cut", |c| c.were_cut(0)),
    ("{} w{} cut", |c| c.were_cut(0)),
    ("{}disk{} slow (0ms to 20ms)", |c| {
        c.then.iter().flat_map(|frame| &frame.nodes).any(|node| node.disk.is_some())
    }),
    ("{} slow {}(20ms to 80ms)", |c| {
        c.then.iter().flat_map(|frame| &frame.messages).any(|one| one.due_at - one.sent_at > 40_000)
    }),
];

const READS: &[(&str, Check)] = &[
    ("{} can't answer {} until it commits an entry from its own term.", |c| {
        c.is_reading(1)
            && c.node(0).cells.iter().all(|cell| cell.index > c.node(0).commit || cell.term != c.node(0).term)
    }),
    ("{}'s lease had run out, so it asked whether it's still the leader.", |c| {
        c.node(0).lease.is_none() && c.is_confirming(0)
    }),
    ("{}'s lease had run out, and it {} only {}.", |c| c.node(0).lease.is_none() && c.is_stranded(0, 1, 2)),
    ("{} asked whether it's still the leader before answering {}.", |c| {
        c.is_confirming(0) && c.is_reading(1)
    }),
    ("{} asked whether it's still the leader, but it {} only {}.", |c| {
        c.is_confirming(0) && c.is_stranded(0, 1, 2)
    }),
    ("{} answered {} after {} confirmed that it's still the leader.", |c| {
        let have = (1..=c.now().nodes.len()).find(|have| c.is_count(2, *have));
        c.is_sending(0, 1) && have.is_some_and(|have| c.is_majority(have))
    }),
    ("{} relied on its lease for {}'s read, instead of asking the others.", |c| {
        c.node(0).lease.is_some() && c.arrived(1, 0).is_some()
    }),
    ("{} asked {} for a sync before answering {}.", |c| c.is_sending(0, 1) && c.arrived(2, 0).is_some()),
    ("{} answered {} after syncing with its leader, {}.", |c| {
        c.is_sending(0, 1) && c.arrived(2, 0).is_some()
    }),
    ("{} answered {} without asking the others, because a leader syncs with itself.", |c| {
        c.is_sending(0, 1) && c.node(0).kind == "leading"
    }),
];

/// Checks a sentence about the moment after `position` events. `frames` has a frame for each position from 1
/// up to the key event. Returns `None` if the sentence has no pattern.
pub(super) fn is_true(sentence: &str, position: u32, frames: &[Frame]) -> Option<bool> {
    if !sentence.contains(|letter: char| letter.is_ascii_digit()) {
        return Some(true);
    }
    let sentence =
        SYNONYMS.iter().fold(sentence.to_owned(), |text, (word, shared)| text.replace(word, shared));
    let patterns = [READS, CLIENTS, ACCOUNTS, ACTIONS, ELECTIONS, MINORITIES, ENTRIES];
    let whole = Claim { values: Vec::new(), then: &frames[..position as usize], frames };
    patterns
        .into_iter()
        .find_map(|patterns| whole.check(patterns, &sentence))
        .or_else(|| whole.check_faults("", sentence.strip_suffix('.')?))
}

/// Returns the text in the gaps of a pattern, or `None` if the sentence doesn't match it.
pub(super) fn values<'a>(pattern: &str, sentence: &'a str) -> Option<Vec<&'a str>> {
    let Some((start, rest)) = pattern.split_once("{}") else { return (pattern == sentence).then(Vec::new) };
    let sentence = sentence.strip_prefix(start)?;
    let (end, mut later) =
        sentence.char_indices().find_map(|(end, _)| Some((end, values(rest, &sentence[end..])?)))?;
    later.insert(0, &sentence[..end]);
    Some(later)
}

pub(super) fn is_running(node: &NodeFrame) -> bool {
    node.up && !node.paused
}

fn leads_or_syncs(node: &NodeFrame) -> bool {
    ["leading", "syncing"].contains(&node.kind)
}

/// Returns the last index of a server's snapshot, or 0 if it has none.
fn snapshot_of(node: &NodeFrame) -> u64 {
    node.cells.iter().find(|cell| cell.snapshot_from.is_some()).map_or(0, |cell| cell.index)
}

fn is_cut(frame: &Frame, from: &str, to: &str) -> bool {
    frame.cuts.iter().any(|cut| cut.from == from && cut.to == to)
}

fn is_side(side: &[String], servers: &[&str]) -> bool {
    side.iter().filter(|name| name.starts_with('n')).eq(servers)
}

pub(super) fn node<'a>(frame: &'a Frame, name: &str) -> &'a NodeFrame {
    frame.nodes.iter().find(|node| node.name == name).unwrap_or_else(|| panic!("there is no server “{name}”"))
}

/// The methods take the numbers of the gaps whose values they check.
impl<'a> Claim<'a> {
    /// Checks a sentence or a clause with the first pattern that it matches.
    fn check(&self, patterns: &[(&str, Check)], text: &str) -> Option<bool> {
        let (values, check) =
            patterns.iter().find_map(|(pattern, check)| Some((values(pattern, text)?, check)))?;
        Some(check(&Claim { values, ..*self }))
    }

    /// Checks a list of faults, in which “its” refers to `subject`.
    fn check_faults(&self, subject: &str, clauses: &str) -> Option<bool> {
        let clauses = clauses.replace("its ", &format!("{subject}'s "));
        clauses.split(", and ").try_fold(true, |all, clause| Some(all && self.check(FAULTS, clause)?))
    }

    fn are_faults(&self, subject: &str, clauses: &str) -> bool {
        self.check_faults(subject, clauses) == Some(true)
    }

    fn was_held_up(&self, server: usize, rest: usize) -> bool {
        let rest = self.values[rest];
        rest.is_empty()
            || rest.strip_prefix(", but ").is_some_and(|rest| self.are_faults(self.values[server], rest))
    }

    fn all_ever(&self, servers: usize, is_wanted: fn(&NodeFrame) -> bool) -> bool {
        self.names(servers).iter().all(|name| self.ever(name, is_wanted))
    }

    /// Whether each endpoint that a phrase names has had a cut link with another of them.
    fn were_cut(&self, links: usize) -> bool {
        let mut names = super::mentions(self.values[links]);
        names.retain(|name| name.starts_with(['n', 'c']));
        let cuts = || self.then.iter().flat_map(|frame| &frame.cuts);
        let is_named = |end: &str| names.len() == 1 || names.contains(&end);
        names.iter().all(|name| {
            cuts().any(|cut| cut.from == *name && is_named(&cut.to) || cut.to == *name && is_named(&cut.from))
        })
    }

    fn has_lost_messages(&self) -> bool {
        self.then.iter().flat_map(|frame| &frame.messages).any(|message| message.lost)
    }

    fn is_refusing(&self, server: usize) -> bool {
        self.now().messages.iter().any(|one| one.from == self.values[server] && one.to.starts_with('c'))
    }

    fn now(&self) -> &'a Frame {
        &self.then[self.then.len() - 1]
    }

    fn before(&self) -> &'a Frame {
        &self.then[self.then.len().saturating_sub(2)]
    }

    fn node(&self, server: usize) -> &'a NodeFrame {
        node(self.now(), self.values[server])
    }

    fn earlier(&self, server: usize) -> &'a NodeFrame {
        node(self.before(), self.values[server])
    }

    fn ever(&self, server: &str, is_wanted: impl Fn(&NodeFrame) -> bool) -> bool {
        self.then.iter().rev().any(|frame| is_wanted(node(frame, server)))
    }

    fn number(&self, gap: usize) -> u64 {
        self.values[gap].parse().expect("a number")
    }

    fn names(&self, gap: usize) -> Vec<&'a str> {
        if self.values[gap].ends_with(" servers") {
            return self.now().nodes.iter().map(|node| &*node.name).collect();
        }
        self.values[gap].split([',', ' ']).filter(|word| !["", "and"].contains(word)).collect()
    }

    fn is_count(&self, gap: usize, have: usize) -> bool {
        self.values[gap] == format!("{have} of {}", self.now().nodes.len())
    }

    fn is_majority(&self, have: usize) -> bool {
        2 * have > self.now().nodes.len()
    }

    fn is_majority_size(&self, gap: usize) -> bool {
        self.is_count(gap, self.now().nodes.len() / 2 + 1)
    }

    /// Returns the servers that the picture outlines as the majority that has just been reached.
    fn counted(&self) -> Vec<&'a str> {
        let majority = self.now().majority.iter().filter(|majority| majority.reached);
        majority
            .flat_map(|majority| &majority.nodes)
            .map(|id| &*self.now().nodes[usize::from(id - 1)].name)
            .collect()
    }

    fn is_counted(&self, count: usize) -> bool {
        self.is_count(count, self.counted().len())
    }

    fn has_term(&self, node: &NodeFrame, term: usize) -> bool {
        node.term.to_string() == self.values[term]
    }

    fn is_in_term(&self, server: usize, term: usize) -> bool {
        self.has_term(self.node(server), term) || self.has_sent_in_term(server, term)
    }

    fn has_sent_in_term(&self, server: usize, term: usize) -> bool {
        let mut messages = self.then.iter().rev().flat_map(|frame| &frame.messages);
        messages.any(|one| one.from == self.values[server] && one.term.to_string() == self.values[term])
    }

    fn saw_term(&self, server: usize, term: usize, from: usize) -> bool {
        let is_its = self.has_sent_in_term(from, term) || self.arrived(from, server).is_some();
        self.node(server).kind != "leading" && is_its
    }

    fn has_stepped_down(&self, server: usize) -> bool {
        self.earlier(server).kind == "leading" && self.node(server).kind != "leading"
    }

    /// Returns the servers that had voted for a candidate by the key event, in the term that it starts here.
    fn voters_of(&self, candidate: usize) -> Vec<&'a str> {
        let NodeFrame { name, term, .. } = self.node(candidate);
        let voted = |voter: &&str| {
            let mut states = self.frames.iter().rev().map(|frame| node(frame, voter));
            states.any(|state| state.term == *term && state.voted_for.as_ref() == Some(name))
        };
        self.now().nodes.iter().map(|node| &*node.name).filter(voted).collect()
    }

    fn were_asked(&self, voters: usize, candidate: usize) -> bool {
        self.names(voters).iter().all(|voter| {
            let mut messages = self.then.iter().rev().flat_map(|frame| &frame.messages);
            messages
                .any(|one| one.family == "solicit" && one.from == self.values[candidate] && one.to == *voter)
        })
    }

    /// Whether a server's election timer ran out without its commit index moving since this moment.
    fn has_heard_nothing(&self, server: usize) -> bool {
        let commit = self.node(server).commit;
        let mut since = self.frames[self.then.len()..].iter().map(|frame| node(frame, self.values[server]));
        since
            .all(|state| state.commit <= commit || self.node(server).cells.iter().any(|cell| !cell.committed))
    }

    /// Returns the running servers that get a server's messages, including itself.
    fn recipients(&self, server: usize) -> Vec<&'a str> {
        let running = self.now().nodes.iter().filter(|node| is_running(node)).map(|node| &*node.name);
        running.filter(|to| !is_cut(self.now(), self.values[server], to)).collect()
    }

    fn reach(&self, server: usize) -> Vec<&'a str> {
        let recipients = self.recipients(server).into_iter();
        recipients.filter(|from| !is_cut(self.now(), from, self.values[server])).collect()
    }

    fn is_with_itself(&self, server: usize, others: usize, all: &[&str]) -> bool {
        all.iter().filter(|name| **name != self.values[server]).eq(&self.names(others))
    }

    fn is_stranded(&self, server: usize, verb: usize, count: usize) -> bool {
        let reach = self.reach(server).len();
        let is_one_way = self.recipients(server).len() > reach;
        self.is_count(count, reach)
            && !self.is_majority(reach)
            && (self.values[verb] != "reaches") == is_one_way
    }

    fn cell(&self, server: usize, entry: usize) -> Option<&'a CellView> {
        self.node(server).cells.iter().rfind(|cell| cell.chip == self.values[entry])
    }

    fn holds(&self, node: &NodeFrame, entry: usize, index: usize) -> bool {
        node.cells.iter().any(|cell| cell.chip == self.values[entry] && cell.index == self.number(index))
    }

    fn has_entry(&self, server: usize, entry: usize, index: usize) -> bool {
        self.holds(self.node(server), entry, index)
    }

    fn is_held_at(&self, entry: usize, index: usize) -> bool {
        self.then.iter().rev().flat_map(|frame| &frame.nodes).any(|node| self.holds(node, entry, index))
    }

    fn ever_held(&self, server: &str, entry: usize) -> bool {
        self.ever(server, |node| node.cells.iter().any(|cell| cell.chip == self.values[entry]))
    }

    /// Whether the count is that of the servers that had stored the entry by the key event.
    fn is_spread(&self, entry: usize, index: usize, count: usize) -> bool {
        let term = self.values[3];
        let stored = |server: &&NodeFrame| {
            let mut states = self.frames.iter().rev().map(|frame| node(frame, &server.name));
            states.any(|state| {
                let is_in_term =
                    |cell: &CellView| cell.index == self.number(index) && cell.term.to_string() == term;
                self.holds(state, entry, index) && (term.contains('.') || state.cells.iter().any(is_in_term))
            })
        };
        self.is_count(count, self.now().nodes.iter().filter(stored).count())
    }

    fn has_committed(&self, server: usize, entry: usize, index: usize) -> bool {
        let newly = self.earlier(server).commit + 1..=self.node(server).commit;
        self.has_entry(server, entry, index) && newly.contains(&self.number(index))
    }

    fn is_from_own_term(&self, server: usize, index: usize) -> bool {
        let node = self.node(server);
        node.cells.iter().any(|cell| cell.index == self.number(index) && cell.term == node.term)
    }

    fn is_chosen(&self, entry: usize, term: usize) -> bool {
        let mut cells = self.now().nodes.iter().flat_map(|node| &node.cells);
        cells.any(|cell| {
            cell.chosen && cell.chip == self.values[entry] && cell.term.to_string() == self.values[term]
        })
    }

    fn is_accepted_by(&self, count: usize) -> bool {
        self.now()
            .chosen
            .iter()
            .any(|chosen| chosen.at == self.now().at && self.is_count(count, chosen.by.len()))
    }

    fn has_dropped(&self, server: usize, entry: usize) -> bool {
        let mut held = self.earlier(server).cells.iter().filter(|cell| cell.chip == self.values[entry]);
        held.any(|old| {
            let mut cells = self.node(server).cells.iter();
            !cells.any(|new| new.index == old.index && new.term == old.term && new.chip == old.chip)
        })
    }

    /// Returns the message between two endpoints that ended in this event.
    fn arrived(&self, from: usize, to: usize) -> Option<&'a MessageFrame> {
        let has_ended = |old: &&MessageFrame| self.now().messages.iter().all(|new| new.id != old.id);
        let mut ended = self.before().messages.iter().filter(has_ended);
        ended.find(|one| one.from == self.values[from] && one.to == self.values[to])
    }

    fn is_message(&self, message: &MessageFrame, kind: usize, term: usize) -> bool {
        message.kind == self.values[kind] && message.term.to_string() == self.values[term]
    }

    fn operations(&self, client: usize) -> &'a [OpView] {
        self.now().clients.iter().find(|one| one.name == self.values[client]).map_or(&[], |one| &one.ops)
    }

    fn operation(&self, client: usize, command: usize) -> Option<&'a OpView> {
        self.operations(client).iter().rfind(|op| op.chip == self.values[command])
    }

    fn was_retried(&self, client: usize, command: usize) -> bool {
        self.operation(client, command).is_some_and(|op| op.tries > 1)
    }

    fn is_attempt(&self, client: usize, attempt: usize) -> bool {
        let current = self.operations(client).iter().find(|op| op.outcome == "pending");
        current.is_some_and(|op| u64::from(op.tries) == self.number(attempt))
    }

    /// Returns the server that a client's latest request in these frames was sent to.
    fn asked_in(&self, frames: &'a [Frame], client: usize) -> Option<&'a str> {
        let is_request = |one: &&MessageFrame| one.from == self.values[client];
        let requests = frames.iter().flat_map(|frame| &frame.messages).filter(is_request);
        requests.max_by_key(|one| one.id).map(|one| &*one.to)
    }

    fn is_asking(&self, client: usize, server: usize) -> bool {
        self.asked_in(&self.then[self.then.len() - 1..], client) == Some(self.values[server])
    }

    fn last_asked(&self, client: usize, server: usize) -> bool {
        self.asked_in(&self.then[..self.then.len() - 1], client) == Some(self.values[server])
    }

    fn is_reading(&self, client: usize) -> bool {
        self.operations(client).iter().any(|op| op.outcome == "pending" && op.chip.starts_with("get"))
    }

    /// Whether a message between two endpoints was sent at this moment.
    fn is_sending(&self, from: usize, to: usize) -> bool {
        let mut new = self.now().messages.iter().filter(|one| one.sent_at == self.now().at);
        new.any(|one| one.from == self.values[from] && one.to == self.values[to])
    }

    fn is_confirming(&self, leader: usize) -> bool {
        self.node(leader).kind == "leading" && self.node(leader).note.ends_with(" waiting")
    }

    fn has_asked(&self, client: usize, command: usize, server: usize) -> bool {
        self.operation(client, command).is_some() && self.is_asking(client, server)
    }
}
