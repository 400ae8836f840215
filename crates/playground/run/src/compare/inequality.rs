//! Says how the runs of a comparison were set up or treated differently, which their results may be due to.

use protocol::ProtocolSpec;
use protocol::phrase::listed;

/// How many differences are named. The table lists all of them.
const MAX_NAMED: usize = 3;

/// A part of the scenario that one protocol's run goes without.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Omission {
    /// A setting, worded to follow “has”.
    Setting(String),
    /// An action, as a scenario line.
    Action(String),
}

/// Returns a sentence that names what only some of the runs go without, or an empty string if there is nothing.
pub(super) fn sentence(specs: &[&ProtocolSpec], omissions: &[Vec<Omission>]) -> String {
    let mut unequal: Vec<&Omission> = Vec::new();
    for omission in omissions.iter().flatten() {
        if !unequal.contains(&omission) && omissions.iter().any(|own| !own.contains(omission)) {
            unequal.push(omission);
        }
    }
    if unequal.is_empty() {
        return String::new();
    }

    let mut clauses: Vec<String> =
        unequal.iter().take(MAX_NAMED).map(|omission| clause(specs, omissions, omission)).collect();
    if unequal.len() > MAX_NAMED {
        clauses.push(format!("and {} more", unequal.len() - MAX_NAMED));
    }
    format!("The runs differ in more than their protocol: {}.", clauses.join("; "))
}

fn clause(specs: &[&ProtocolSpec], omissions: &[Vec<Omission>], omission: &Omission) -> String {
    let names = |is_omitted: bool| -> Vec<&str> {
        let sides = specs.iter().zip(omissions).filter(|(_, own)| own.contains(omission) == is_omitted);
        sides.map(|(spec, _)| spec.name).collect()
    };

    match omission {
        Omission::Setting(setting) => {
            let having = names(false);
            format!("only {} {} {setting}", listed(&having), if having.len() == 1 { "has" } else { "have" })
        }
        Omission::Action(line) => format!("{} couldn't perform “{line}”", listed(&names(true))),
    }
}
