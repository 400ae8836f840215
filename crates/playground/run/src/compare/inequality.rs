//! Says how the runs of a comparison were set up or treated differently, which their results may be due to.

use protocol::phrase::{capitalised, listed};
use protocol::{ProtocolSpec, Time};

/// How many settings or actions one clause names. The table lists all of them.
const MAX_NAMED: usize = 3;

/// What a run goes without, starting with what is most likely to change its result.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Lack {
    /// A setting that the protocol doesn't have.
    Setting,
    /// An action that the run couldn't perform.
    Action,
    /// A leader for an action that hit the leader of another run.
    Leader,
}

/// A part of the scenario that one protocol's run goes without.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Omission {
    pub(super) lack: Lack,
    /// The setting or the action, as a noun phrase.
    pub(super) item: String,
    pub(super) at: Time,
    /// The action's position among the scenario's requests, if it is one.
    pub(super) request: Option<usize>,
}

/// The omissions of one kind that the same protocols have in common.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Inequality {
    pub(super) lack: Lack,
    items: Vec<String>,
    with: Vec<&'static str>,
    without: Vec<&'static str>,
}

/// Groups what only some of the runs go without, among the omissions that pass the filter.
pub(super) fn inequalities(
    runs: &[(&'static ProtocolSpec, &[Omission])],
    is_wanted: impl Fn(&Omission) -> bool,
) -> Vec<Inequality> {
    let mut omissions: Vec<&Omission> =
        runs.iter().flat_map(|(_, omissions)| *omissions).filter(|omission| is_wanted(omission)).collect();
    protocol::sort_by_key(&mut omissions, |omission| (omission.lack, omission.at));

    let mut groups: Vec<Inequality> = Vec::new();
    for omission @ Omission { lack, item, .. } in omissions {
        let names = |is_omitted: bool| -> Vec<&str> {
            let runs = runs.iter().filter(|(_, own)| own.contains(omission) == is_omitted);
            runs.map(|(spec, _)| spec.name).collect()
        };
        let (with, without) = (names(false), names(true));

        // Once the runs can't be matched, later actions are bound to miss too, so that is only said once.
        if with.is_empty() || (*lack == Lack::Leader && groups.iter().any(|group| group.lack == *lack)) {
            continue;
        }
        match groups.iter_mut().find(|group| group.lack == *lack && group.without == without) {
            Some(group) if group.items.contains(item) => {}
            Some(group) => group.items.push(item.clone()),
            None => groups.push(Inequality { lack: *lack, items: vec![item.clone()], with, without }),
        }
    }
    groups
}

impl Inequality {
    /// Returns the inequality as a sentence of its own.
    pub(super) fn sentence(&self) -> String {
        let (items, with, without) = (self.items(), listed(&self.with), listed(&self.without));
        match self.lack {
            Lack::Setting if self.with.len() == 1 => format!("Only {with} has {items}."),
            Lack::Setting => format!("Only {with} have {items}."),
            Lack::Action => format!("{without} couldn't perform {items}."),
            Lack::Leader => format!("{} missed the leader in {without}.", capitalised(&items)),
        }
    }

    /// Returns the inequality as a condition of a result, worded to follow “with”.
    pub(super) fn premise(&self) -> String {
        let (items, with, without) = (self.items(), listed(&self.with), listed(&self.without));
        match self.lack {
            Lack::Setting => format!("{items} only in {with}"),
            Lack::Action if self.is_abridged() => {
                format!("{} actions skipped in {without}", self.items.len())
            }
            Lack::Action => format!("{items} skipped in {without}"),
            Lack::Leader => format!("{items} missing the leader in {without}"),
        }
    }

    /// Returns true if the premise only counts its actions, so that a headline stays short.
    pub(super) fn is_abridged(&self) -> bool {
        self.lack == Lack::Action && self.items.len() > 1
    }

    fn items(&self) -> String {
        let mut named: Vec<String> = self.items.iter().take(MAX_NAMED).cloned().collect();
        if self.items.len() > MAX_NAMED {
            named.push(format!("{} more", self.items.len() - MAX_NAMED));
        }
        listed(&named)
    }
}
