//! How a protocol's paper writes its variables and message fields.

/// The names under which a step's fields and variables are shown.
#[derive(Clone, Copy, Debug)]
pub struct Notation {
    /// True if the paper writes `prev_log_index` as `prevLogIndex`.
    pub is_camel_case: bool,
    /// The name of the log, or `None` if the node's other variables already show its contents.
    pub log: Option<&'static str>,
    /// The keys of the [`crate::FactView`]s that aren't variables in the paper, or that repeat another one.
    pub omitted: &'static [&'static str],
    /// The keys of the three or four [`crate::FactView`]s that sum up a server's state.
    pub main: &'static [&'static str],
    /// The keys in a [`crate::PeerView`] that are variables in the paper.
    pub per_peer: &'static [&'static str],
    /// The figure that defines the paper's messages, such as `Figure 2`.
    pub figure: &'static str,
    /// The keys of the fields that the figure doesn't have, for each kind of message in it.
    pub additions: &'static [(&'static str, &'static [&'static str])],
}

impl Notation {
    /// Shows every variable under its key.
    pub const PLAIN: Notation = Notation {
        is_camel_case: false,
        log: Some("log"),
        omitted: &[],
        main: &[],
        per_peer: &[],
        figure: "",
        additions: &[],
    };

    /// Returns the paper's figure if it defines this kind of message without this field.
    pub fn figure_without(&self, kind: &str, key: &str) -> Option<&'static str> {
        let is_added = self.additions.iter().any(|(listed, keys)| *listed == kind && keys.contains(&key));
        is_added.then_some(self.figure)
    }

    /// Returns the paper's name for the field or variable with this key.
    pub fn name(&self, key: &str) -> String {
        if !self.is_camel_case {
            return key.to_owned();
        }

        let mut words = key.split('_');
        let mut name = words.next().unwrap_or_default().to_owned();
        for word in words {
            let mut letters = word.chars();
            name.extend(letters.next().map(|first| first.to_ascii_uppercase()));
            name.extend(letters);
        }

        name
    }
}
