//! Checks the dependencies between crates against the arrows listed in `ARCHITECTURE.md`.

use std::collections::{BTreeMap, BTreeSet};

use crate::crates::manifests;
use crate::sources::{assert_no_findings, read};

type Arrows = BTreeMap<String, BTreeSet<String>>;

/// Parses the allowed dependencies from lines such as `check, scenario → sim` in `ARCHITECTURE.md`.
fn documented_dependencies() -> Arrows {
    let text = read("ARCHITECTURE.md").expect("ARCHITECTURE.md exists");
    let mut arrows = Arrows::new();
    // A line with several arrows describes the layers within a crate, so skip it.
    let is_arrow =
        |line: &&str| line.matches('→').count() == 1 && line.starts_with(|c: char| c.is_lowercase());
    for line in text.lines().filter(is_arrow) {
        let (users, used) = line.split_once('→').unwrap_or_default();
        for user in names(users) {
            arrows.entry(user).or_default().extend(names(used));
        }
    }
    arrows
}

fn names(list: &str) -> Vec<String> {
    list.split([',', ' ']).filter(|name| !name.is_empty() && *name != "nothing").map(str::to_owned).collect()
}

/// Returns the workspace crates that each crate's manifest depends on.
fn manifest_dependencies() -> Arrows {
    let manifests = manifests();
    let ours: BTreeSet<&String> = manifests.keys().collect();
    manifests.iter().map(|(name, manifest)| (name.clone(), dependencies(manifest, &ours))).collect()
}

/// Returns a crate's regular and build dependencies. Dev-dependencies aren't restricted.
fn dependencies(manifest: &toml::Table, ours: &BTreeSet<&String>) -> BTreeSet<String> {
    let sections =
        ["dependencies", "build-dependencies"].into_iter().filter_map(|name| manifest.get(name)?.as_table());
    sections.flat_map(toml::Table::keys).filter(|name| ours.contains(name)).cloned().collect()
}

#[test]
fn crates_only_have_the_documented_dependencies() {
    let drawn = documented_dependencies();
    let mut findings = Vec::new();
    for (name, uses) in manifest_dependencies() {
        let allowed = drawn.get(&name).cloned().unwrap_or_default();
        let forbidden = uses
            .difference(&allowed)
            .map(|used| format!("crates/…/{name}/Cargo.toml:1: `{name}` may not use `{used}`"));
        findings.extend(forbidden);
    }
    assert_no_findings(
        &findings,
        "remove the dependency, or move the code to a crate that is allowed to have it (see ARCHITECTURE.md)",
    );
}

#[test]
fn every_crate_has_its_dependencies_documented() {
    let drawn = documented_dependencies();
    let missing = manifest_dependencies().into_iter().filter(|(name, _)| !drawn.contains_key(name));
    let findings: Vec<String> =
        missing.map(|(name, _)| format!("crates/…/{name}/Cargo.toml:1: no arrow from `{name}`")).collect();
    assert_no_findings(
        &findings,
        "list the crate's dependencies in ARCHITECTURE.md, or write `name → nothing`",
    );
}

#[test]
fn the_documented_dependencies_have_no_cycles() {
    let drawn = documented_dependencies();
    let reaches = |from: &str| {
        let mut seen = BTreeSet::new();
        let mut next = vec![from.to_owned()];
        while let Some(name) = next.pop() {
            next.extend(
                drawn.get(&name).into_iter().flatten().filter(|used| seen.insert((*used).clone())).cloned(),
            );
        }
        seen
    };
    let cycles: Vec<String> = drawn.keys().filter(|name| reaches(name).contains(*name)).cloned().collect();
    assert_no_findings(
        &cycles,
        "these crates form a dependency cycle in ARCHITECTURE.md: remove or reverse an arrow",
    );
}
