//! Defines the results of a comparison as plain data, including all the text, so that a front end only has to
//! display it.

use super::inequality::Inequality;
use super::repeats::{Repeats, Verdict};
use super::script::Script;
use super::story::StoryView;
use super::verdict::{self, Gap};
use crate::frame::ActionInfo;
use crate::open::Protocols;
use crate::play::tally::Tally;
use crate::run::Run;
use crate::views::DifferenceView;
use protocol::{Family, ProtocolSpec, RoleKind, Time};
use scenario::Scenario;
use serde::Serialize;
use sim::Scale;

/// The conditions of a comparison whose runs all got the same input.
const EQUAL_TERMS: &str =
    "All protocols get the same clients, network and faults, and the same timer settings where they apply.";
/// What it means that the actions carry over by role.
const BY_ROLE: &str = "An action on the first protocol's leader goes to each protocol's own leader.";
/// The disclaimer shown with every comparison.
const DISCLAIMER: &str = "These are models of the protocols, not real implementations.";

/// A period in which no leader could reach a majority. Times are in microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct GapView {
    /// When the leader was lost.
    pub lost: u64,
    /// The fault that cost the cluster its leader, such as `leader crash`. Empty if the leader stepped down.
    pub fault: &'static str,
    /// When there was a leader again.
    pub again: Option<u64>,
    /// When a client first received a result that was sent after the leader was lost.
    pub answer: Option<u64>,
}

/// The results for one protocol.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "BesideSide"))]
pub struct SideView {
    /// The protocol's name in scenarios.
    pub key: &'static str,
    /// The protocol's display name.
    pub name: &'static str,
    /// The periods without a leader.
    pub gaps: Vec<GapView>,
    /// The total length of those periods, in microseconds.
    pub without: u64,
    /// The parts of the scenario that couldn't be translated for this protocol or had no effect.
    pub lacks: Vec<String>,
}

/// A fault, which is applied to all protocols at the same time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct FaultView {
    /// The time of the fault, in microseconds.
    pub at: u64,
    /// The action for display. It names roles, because the affected server differs between protocols.
    pub words: String,
    /// The action as its author wrote it.
    pub text: String,
    /// What kind of action it is.
    pub info: ActionInfo,
}

/// A statistic, with a value for each protocol.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct CounterView {
    /// The counter's name.
    pub name: &'static str,
    /// The counter's exact definition.
    pub words: &'static str,
    /// The values, in protocol order.
    pub values: Vec<String>,
}

/// A concept, and what each protocol calls it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct WordView {
    /// The concept.
    pub idea: &'static str,
    /// The names, in protocol order; empty where a protocol has none.
    pub words: Vec<String>,
}

/// The complete results of a comparison.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Comparison {
    /// The scenario's title.
    pub title: String,
    /// The end time, in microseconds.
    pub until: u64,
    /// The time at which the link opens, in microseconds.
    pub open_at: Option<u64>,
    /// How many of the story's pauses at that time the user had already passed.
    pub passed: u16,
    /// The story that covers all the protocols. It has no steps if there isn't one.
    pub story: StoryView,
    /// The settings, actions and faults that only some of the runs had, as a caveat. Empty if there are none.
    pub inequality: String,
    /// The result, in one sentence.
    pub sentence: String,
    /// A note on the conditions that all the runs share.
    pub terms: String,
    /// The protocols, starting with the scenario's own.
    pub sides: Vec<SideView>,
    /// The faults of the scenario's own run.
    pub faults: Vec<FaultView>,
    /// The difference between the runs that matters most to the clients.
    pub difference: Option<DifferenceView>,
    /// True if that difference hasn't held over other seeds.
    pub is_luck: bool,
    /// True while there are seeds left to try. Until then, the difference's text only says so.
    pub is_repeating: bool,
    /// What to know besides the difference: its reason, what depends on luck, and any inequality that it doesn't name.
    pub note: String,
    /// The counters.
    pub counters: Vec<CounterView>,
    /// Each protocol's names for the shared concepts.
    pub words: Vec<WordView>,
}

impl Comparison {
    /// Updates the headline with what the repeats have shown.
    pub(super) fn conclude(&mut self, protocols: &Protocols, repeats: &Repeats) {
        let Verdict { difference, is_luck, note } = repeats.verdict(protocols);
        (self.difference, self.is_luck, self.note) = (difference, is_luck, note.join(" "));
        self.is_repeating = repeats.has_more();
    }
}

/// Assembles the results from the finished runs, except for the story and the headline.
pub(super) fn comparison(
    scenario: &Scenario,
    repeats: &Repeats,
    runs: &mut [Box<dyn Run>],
    until: Time,
) -> Comparison {
    let scripts = repeats.runs();
    let mut sides = Vec::new();
    let mut faults: Vec<FaultView> = Vec::new();
    for (index, (Script { spec, play, lacks, .. }, run)) in scripts.iter().zip(runs).enumerate() {
        let mut lacks = lacks.clone();
        for done in run.window(0, until.0, 1, Scale::Time).actions {
            if !done.refused.is_empty() {
                lacks.push(format!("{} ({})", done.text, done.refused));
            } else if index == 0 && done.info.kind != "submit" {
                faults.push(FaultView {
                    at: done.at,
                    words: in_words(&done.text),
                    text: done.text,
                    info: done.info,
                });
            }
        }

        let gaps = verdict::gaps(&play.tally);
        let without = verdict::leaderless_micros(&gaps, until);
        let gaps = gaps.iter().map(gap).collect();
        sides.push(SideView { key: spec.key, name: spec.name, gaps, without, lacks });
    }

    let inequality: Vec<String> = repeats.inequalities(|_| true).iter().map(Inequality::sentence).collect();
    let is_equal = inequality.is_empty();
    let terms = [(is_equal, EQUAL_TERMS), (scenario.is_by_role, BY_ROLE), (true, DISCLAIMER)];
    let terms: Vec<&str> = terms.into_iter().filter_map(|(applies, term)| applies.then_some(term)).collect();

    Comparison {
        title: scenario.title.clone(),
        until: until.0,
        open_at: scenario.open_at.map(|opening| opening.moment.at.0),
        passed: scenario.open_at.map_or(0, |opening| opening.passed),
        story: StoryView::default(),
        inequality: inequality.join(" "),
        sentence: verdict::sentence(scripts, &faults, until, is_equal),
        terms: terms.join(" "),
        sides,
        faults,
        difference: None,
        is_luck: false,
        is_repeating: true,
        note: String::new(),
        counters: counters(scripts, until),
        words: words(&scripts.iter().map(|script| script.spec).collect::<Vec<_>>()),
    }
}

fn gap(gap: &Gap) -> GapView {
    GapView {
        lost: gap.lost_at.0,
        fault: gap.fault,
        again: gap.recovered_at.map(|at| at.0),
        answer: gap.answered_at.map(|at| at.0),
    }
}

fn counters(scripts: &[Script], until: Time) -> Vec<CounterView> {
    let counter = |name, words, value: &dyn Fn(&Tally) -> String| CounterView {
        name,
        words,
        values: scripts.iter().map(|script| value(&script.play.tally)).collect(),
    };
    let time_without_leader = |Script { spec, play, .. }: &Script| match spec.has_leader {
        true => verdict::format_ms(verdict::leaderless_micros(&verdict::gaps(&play.tally), until)),
        false => "–".to_owned(),
    };

    vec![
        CounterView {
            name: "Without a leader",
            words: "The total time from losing a leader until there is one that can reach a majority.",
            values: scripts.iter().map(time_without_leader).collect(),
        },
        counter(
            "Answered",
            "Client operations that got a result, out of all those submitted.",
            &verdict::answered,
        ),
        counter(
            "Round trips to commit",
            "The median number of round trips between servers from a command’s arrival to its answer. A command that a follower forwards to the leader takes one more.",
            &|tally| verdict::median_round_trips(tally).unwrap_or_else(|| "–".to_owned()),
        ),
        counter("Messages", "Messages sent between servers during the whole comparison.", &|tally| {
            tally.messages.to_string()
        }),
        counter(
            "Disk syncs",
            "Writes that reached a disk, whether or not a message was waiting for them.",
            &|tally| tally.syncs.to_string(),
        ),
        counter(
            "Entries overwritten",
            "Stored entries that were later replaced or deleted, not just moved into a snapshot. Each is counted once.",
            &|tally| tally.entries.overwritten.count().to_string(),
        ),
        counter(
            "Entries renumbered",
            "Stored entries that a later leader proposed again as its own. Each is counted once.",
            &|tally| tally.entries.renumbered.count().to_string(),
        ),
    ]
}

fn words(specs: &[&'static ProtocolSpec]) -> Vec<WordView> {
    let row = |idea, word: &dyn Fn(&ProtocolSpec) -> String| WordView {
        idea,
        words: specs.iter().map(|spec| word(spec)).collect(),
    };
    let roles = |spec: &ProtocolSpec, kind: RoleKind| {
        let roles = spec.roles.iter().filter(|role| role.kind == kind);
        roles.map(|role| role.name).collect::<Vec<_>>().join(", ")
    };
    let kinds = |spec: &ProtocolSpec, family: Family| {
        let kinds = spec.kinds.iter().filter(|kind| kind.family == family);
        kinds.map(|kind| kind.name).collect::<Vec<_>>().join(", ")
    };

    vec![
        row("period of leadership", &|spec| spec.term.to_owned()),
        row("position in the log", &|spec| spec.index.to_owned()),
        row("made permanent", &|spec| spec.committed_word().to_owned()),
        row("support for a leader", &|spec| spec.support.to_owned()),
        row("leading", &|spec| roles(spec, RoleKind::Leading)),
        row("trying to become leader", &|spec| roles(spec, RoleKind::Seeking)),
        row("following", &|spec| roles(spec, RoleKind::Idle)),
        row("asks for support", &|spec| kinds(spec, Family::Solicit)),
        row("gives or refuses support", &|spec| kinds(spec, Family::Support)),
        row("synchronizes logs", &|spec| kinds(spec, Family::Synchronise)),
        row("replicates a command", &|spec| kinds(spec, Family::Propose)),
        row("acknowledges a command", &|spec| kinds(spec, Family::Acknowledge)),
        row("commit notice or heartbeat", &|spec| kinds(spec, Family::Commit)),
    ]
}

/// Rewords an action's line for display.
fn in_words(line: &str) -> String {
    let spaced = line.replace("<->", "↔").replace("->", "→").replace('↔', " ↔ ").replace('→', " → ");
    let words: Vec<&str> = spaced.split(' ').collect();
    let is_endpoint =
        |word: &&str| word.strip_prefix(['n', 'c']).is_some_and(|rest| rest.starts_with(char::is_numeric));

    let reworded = words.iter().enumerate().map(|(n, word)| match *word {
        "leader" if words.get(n + 1).is_some_and(is_endpoint) => "the leader and", // or else it would be one server
        "leader" => "the leader",
        follower if follower.starts_with("follower.") => "a follower",
        other => other,
    });
    reworded.collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_fault_names_roles_and_keeps_the_leader_apart_from_the_next_server() {
        let reworded =
            ["crash follower.4", "partition leader n1 | n2", "cut leader<->n2"].map(super::in_words);
        assert_eq!(reworded, ["crash a follower", "partition the leader and n1 | n2", "cut the leader ↔ n2"]);
    }
}
