//! Turns the files of one Raft group into a single sequence of lines, which can be checked and diagnosed.

use crate::groups::Selection;
use crate::line::{Line, Members};
use crate::names::Identity;
use crate::order::{self, Ordered};
use crate::{check, cluster, failed_starts, joins};
use protocol::NodeId;
use std::collections::{BTreeMap, BTreeSet};

/// A group's lines in order, with its servers numbered as they are in the picture.
#[derive(Debug)]
pub(crate) struct Merged {
    pub(crate) ordered: Ordered,
    pub(crate) identities: Vec<Identity>,
    /// The servers that some line mentions.
    pub(crate) mentioned: BTreeSet<NodeId>,
    pub(crate) members: Option<Members>,
    /// The line at which each server failed to start, if nothing shows that it had stopped or that it's still running.
    pub(crate) unnoticed: BTreeMap<NodeId, usize>,
}

impl Merged {
    pub(crate) fn of(Selection { mut files, names, mut members, .. }: Selection) -> Merged {
        let first_line = |server| files.iter().flatten().position(|line| line.server == server);
        let (identities, numbers) = names.into_numbered(first_line);
        let mut mentioned = BTreeSet::new();
        for server in files.iter_mut().flatten().flat_map(Line::servers) {
            *server = numbers[server.slot()];
            mentioned.insert(*server);
        }
        for server in members.iter_mut().flatten().flatten() {
            *server = numbers[server.slot()];
        }

        let mut ordered = order::merge(files, identities.len());
        let unnoticed = failed_starts::settle(&mut ordered.lines, &ordered.times);
        joins::retract_failed(&mut ordered.lines, &ordered.times);
        cluster::infer_candidates_logs(&mut ordered.lines);
        Merged { ordered, identities, mentioned, members, unnoticed }
    }

    pub(crate) fn has_violation(&self) -> bool {
        !check::check(&self.ordered.lines, self.identities.len(), self.members.as_ref()).violations.is_empty()
    }
}
