//! Chooses what to call each server. An operator may restart a machine because of the answer, so a server is
//! only ever called by something that identifies it in the operator's own setup.

use crate::names::Identity;
use protocol::NodeId;
use std::collections::BTreeSet;

/// How many characters fit inside a server in the picture.
const MAX_LABEL: usize = 8;

/// The ways to shorten a name, best first.
const SHORTENINGS: [fn(&str) -> String; 4] =
    [|name| host(name).to_owned(), |name| start(host(name)), |name| end(host(name)), end];

fn fits(name: &str) -> bool {
    name.chars().count() <= MAX_LABEL
}

/// Returns a name without its port, and without its domain unless it's an IP address.
fn host(name: &str) -> &str {
    let host = name.rsplit_once(':').map_or(name, |(host, _)| host);
    host.split_once('.')
        .map(|(first, _)| first)
        .filter(|first| first.contains(char::is_alphabetic))
        .unwrap_or(host)
}

fn start(name: &str) -> String {
    if fits(name) { name.to_owned() } else { name.chars().take(MAX_LABEL - 1).chain(['…']).collect() }
}

fn end(name: &str) -> String {
    if fits(name) {
        return name.to_owned();
    }

    let tail: String = name.chars().skip(name.chars().count() - (MAX_LABEL - 1)).collect();
    // Half of a number would read like another IP address.
    let is_address = !name.contains(char::is_alphabetic);
    format!("…{}", &tail[tail.find('.').filter(|_| is_address).map_or(0, |dot| dot + 1)..])
}

/// The name by which each server is mentioned.
#[derive(Clone, Debug)]
pub(crate) struct ServerNames {
    names: Vec<Name>,
}

#[derive(Clone, Debug)]
struct Name {
    text: String,
    /// The name without any words around it.
    plain_text: String,
    /// True if it's copied from the logs, and so must not be capitalised.
    is_verbatim: bool,
}

impl ServerNames {
    /// Prefers a server's configured name, then its ID or address, and then the file it wrote.
    pub(crate) fn new(identities: &[Identity], files: usize) -> ServerNames {
        let is_only_file =
            files == 1 && identities.iter().filter(|identity| identity.is_file_name).count() == 1;
        let name = |identity: &Identity| {
            let Identity { id, name, is_file_name } = identity;
            let is_shared = |name: &String| {
                let mut others = identities.iter().filter(|other| other.id != *id);
                others.any(|other| other.name.as_ref().unwrap_or(&other.id) == name)
            };
            let (text, is_verbatim) = match name {
                // A member that was removed and added again has the same name and a new ID.
                Some(name) if is_shared(name) && !is_file_name => (format!("{name} ({id})"), true),
                Some(name) if !is_shared(name) => (name.clone(), true),
                _ if *is_file_name && is_only_file => ("this server".to_owned(), false),
                _ if *is_file_name => (format!("the server in {id}"), false),
                _ if id.len() < 10 && id.parse::<u32>().is_ok() => (format!("server {id}"), false),
                _ => (id.clone(), true),
            };

            let plain_text = if *is_file_name && !is_verbatim {
                id.rsplit(['/', '\\']).next().unwrap_or(id)
            } else {
                &text
            };
            Name {
                plain_text: plain_text.replace(char::is_control, " "),
                text: text.replace(char::is_control, " "),
                is_verbatim,
            }
        };
        ServerNames { names: identities.iter().map(name).collect() }
    }

    pub(crate) fn get(&self, server: NodeId) -> &str {
        &self.names[server.slot()].text
    }

    pub(crate) fn to_vec(&self) -> Vec<String> {
        self.names.iter().map(|name| name.text.clone()).collect()
    }

    /// Returns names that fit in the picture, shortened in the first way that keeps them distinct.
    pub(crate) fn labels(&self) -> Vec<String> {
        let shortened = |shorten: &fn(&str) -> String| {
            let label = |name: &Name| {
                if fits(&name.plain_text) { name.plain_text.clone() } else { shorten(&name.plain_text) }
            };
            self.names.iter().map(label).collect::<Vec<String>>()
        };
        let is_usable = |labels: &Vec<String>| {
            labels.iter().all(|label| fits(label))
                && labels.iter().collect::<BTreeSet<_>>().len() == labels.len()
        };
        let numbers = || (1..=self.names.len()).map(|number| format!("n{number}")).collect();
        SHORTENINGS.iter().map(shortened).find(is_usable).unwrap_or_else(numbers)
    }

    /// Completes a clause with a full stop, and with a capital unless it begins with a server's own name.
    pub(crate) fn sentence(&self, clause: &str) -> String {
        let begins_with = |name: &Name| {
            clause.strip_prefix(&name.text).is_some_and(|rest| !rest.starts_with(char::is_alphanumeric))
        };

        let mut sentence = format!("{clause}.");
        if !self.names.iter().any(|name| name.is_verbatim && begins_with(name))
            && let Some(initial) = sentence.get_mut(..1)
        {
            initial.make_ascii_uppercase();
        }
        sentence
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn labels_keep_the_part_that_tells_servers_apart() {
        for (ids, labels) in [
            (["1", "2"], ["server 1", "server 2"]),
            (["db-0.db.svc:27017", "db-1.db.svc:27017"], ["db-0", "db-1"]),
            (["c95f1d27a08b64e3", "7a31c04be1d5f902"], ["c95f1d2…", "7a31c04…"]),
            (["192.168.0.11:8300", "192.168.0.12:8300"], ["…0.11", "…0.12"]),
            (["127.0.0.1:8301", "127.0.0.1:8302"], ["…1:8301", "…1:8302"]),
        ] {
            let identities = ids.map(|id| Identity { id: id.to_owned(), name: None, is_file_name: false });
            assert_eq!(ServerNames::new(&identities, 2).labels(), labels);
        }
    }
}
