//! The sheet of a protocol's rules, and the lines of it that an event lights up.

use crate::explain::rules::verdict_name;
use crate::play::cluster::Cluster;
use crate::play::recorder::{RecordTo, Recorder};
use crate::play::session::RunSession;
use protocol::{Firing, NodeId, ProtocolSpec, RuleId, SheetBox, Time, Verdict};
use serde::Serialize;

/// A protocol on one sheet. Every rule has exactly one line.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct SheetView {
    /// Where the arrangement comes from, as a citation.
    pub source: &'static str,
    /// The boxes of the basic algorithm, in columns.
    pub columns: Vec<Vec<SheetBoxView>>,
    /// The boxes of extensions.
    pub folded: Vec<SheetBoxView>,
}

/// The lines about one role, message or extension.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct SheetBoxView {
    /// The heading.
    pub title: &'static str,
    /// A few words after the heading, or an empty string.
    pub note: &'static str,
    /// The lines, in order.
    pub lines: Vec<SheetLineView>,
}

/// A line of a sheet.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct SheetLineView {
    /// The words, with the paper's variables between backticks.
    pub text: &'static str,
    /// The key of the line's rule, unless the line can't be switched off.
    pub rule: Option<&'static str>,
    /// The number or letter of the paper's step that begins here, or an empty string.
    pub number: &'static str,
    /// The words of the line that this one qualifies, or an empty string.
    pub qualifies: &'static str,
    /// True if a newcomer can follow the story of this line's rule.
    pub is_good_start: bool,
    /// What an implementation has to test or do, with variables between backticks, or an empty string.
    pub condition: &'static str,
}

/// A rule that a server applied in an event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct AppliedRule {
    /// The rule's key.
    pub key: &'static str,
    /// The server that applied it.
    pub server: String,
    /// The last result on that server.
    #[cfg_attr(feature = "types", ts(type = "Sentence[\"verdict\"]"))]
    pub verdict: &'static str,
}

pub(crate) fn sheet(cluster: &dyn Cluster) -> SheetView {
    let sheet = cluster.sheet();
    let views = |boxes: &[SheetBox]| boxes.iter().map(|one| box_view(cluster.spec(), one)).collect();
    SheetView { source: sheet.source, columns: sheet.columns.map(views).into(), folded: views(sheet.folded) }
}

fn box_view(spec: &ProtocolSpec, sheet_box: &SheetBox) -> SheetBoxView {
    let mut lines = Vec::new();
    let mut parent = "";
    for line in sheet_box.lines {
        lines.push(SheetLineView {
            text: line.text,
            rule: line.rule.map(|rule| spec.rule(rule).key),
            number: line.number,
            qualifies: if line.is_indented { parent } else { "" },
            is_good_start: line.is_good_start,
            condition: line.condition,
        });
        if !line.is_indented {
            parent = line.text;
        }
    }
    SheetBoxView { title: sheet_box.title, note: sheet_box.note, lines }
}

/// Returns the rules that applied in the event that leads to `position`, in the order in which they first did.
pub(crate) fn applied_rules(session: &mut RunSession, position: u32) -> Vec<AppliedRule> {
    // Every server starts in the first event, so no line would be about any one of them.
    if position <= 1 || session.ahead_to(position) < position {
        return Vec::new();
    }

    // The trace leaves out the checks that pass without being worth a sentence, so the event is played again.
    let mut verdicts = Verdicts::default();
    let mut replay = session.replay_to(position - 1);
    replay.advance(&session.scenario, Time(u64::MAX), usize::MAX, RecordTo::Custom(&mut verdicts));

    let spec = session.spec();
    let switched = session.scenario.config.switched();
    let mut applied = Vec::new();
    for (node, rule, verdict) in verdicts.0 {
        // A rule that is off is still evaluated, but its line only lights up if it would have changed the outcome.
        let is_on = switched.has(rule) == spec.rule(rule).is_extra();
        if is_on || verdict == Verdict::Overridden {
            let key = spec.rule(rule).key;
            applied.push(AppliedRule { key, server: node.to_string(), verdict: verdict_name(verdict) });
        }
    }
    applied
}

/// The last verdict of each rule on each server.
#[derive(Default)]
struct Verdicts(Vec<(NodeId, RuleId, Verdict)>);

impl Verdicts {
    fn find(&mut self, node: NodeId, rule: RuleId) -> Option<&mut Verdict> {
        self.0.iter_mut().find(|known| (known.0, known.1) == (node, rule)).map(|known| &mut known.2)
    }
}

impl Recorder for Verdicts {
    fn wants_checks(&self) -> bool {
        true
    }

    fn passed(&mut self, node: NodeId, rule: RuleId) {
        if self.find(node, rule).is_none() {
            self.0.push((node, rule, Verdict::Held));
        }
    }

    fn rule(&mut self, node: NodeId, firing: Firing) {
        match self.find(node, firing.rule) {
            Some(verdict) => *verdict = firing.verdict,
            None => self.0.push((node, firing.rule, firing.verdict)),
        }
    }
}
