//! Discovers and classifies the crates from their folders, so that the lints cover new crates automatically.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use crate::sources::{is_in, paths, pattern, read, sources};

/// Each crate's folder, by the name in its manifest.
pub(crate) static FOLDERS: LazyLock<BTreeMap<String, String>> = LazyLock::new(|| {
    let folder = |path: String| {
        let folder = path.strip_suffix("/Cargo.toml").filter(|folder| folder.starts_with("crates/"))?;
        Some((manifest(folder)["package"]["name"].as_str()?.to_owned(), folder.to_owned()))
    };
    paths().into_iter().filter_map(folder).collect()
});

/// Returns true for Rust files under the named crate's `src/`, excluding test files.
pub(crate) fn is_source_of(path: &str, name: &str) -> bool {
    let is_test = path.ends_with("/tests.rs") || path.ends_with("_tests.rs") || path.contains("/tests/");
    is_in(path, &format!("{}/src/", FOLDERS[name]), &[".rs"]) && !is_test
}

pub(crate) fn manifest(folder: &str) -> toml::Table {
    let text = read(&format!("{folder}/Cargo.toml")).expect("a crate has a manifest");
    text.parse().expect("a manifest is TOML")
}

/// Returns each crate's manifest, by crate name.
pub(crate) fn manifests() -> BTreeMap<String, toml::Table> {
    FOLDERS.iter().map(|(name, folder)| (name.clone(), manifest(folder))).collect()
}

/// Returns the engine crates, which must be deterministic. A crate opts out with `engine = false` in its
/// package metadata.
pub(crate) fn engine() -> Vec<String> {
    let opts_out = |manifest: &toml::Table| {
        let metadata = manifest.get("package")?.get("metadata")?;
        Some(metadata.get("engine")?.as_bool() == Some(false))
    };
    let crates = manifests().into_iter().filter(|(_, manifest)| opts_out(manifest) != Some(true));
    crates.map(|(name, _)| name).collect()
}

/// Returns the crates that implement the `Protocol` trait.
pub(crate) fn protocols() -> Vec<String> {
    let implements = pattern(r"^impl\b.*\bProtocol for ");
    let is_protocol = |name: &String| {
        let files = sources(|path| is_source_of(path, name));
        files.iter().any(|source| source.lines().any(|(_, line)| implements.is_match(line)))
    };
    engine().into_iter().filter(is_protocol).collect()
}

/// Returns the protocol-independent crates: the simulator and the engine crates that depend on it.
pub(crate) fn neutral() -> Vec<String> {
    let uses_sim = |manifest: &toml::Table| manifest.get("dependencies")?.get("sim").map(|_| ());
    let manifests = manifests();
    let is_neutral = |name: &String| name == "sim" || uses_sim(&manifests[name]).is_some();
    engine().into_iter().filter(is_neutral).collect()
}

#[test]
fn the_engine_and_its_protocols_are_found() {
    let engine = engine();
    let protocols = protocols();
    assert!(
        ["sim", "check", "raft"].iter().all(|name| engine.iter().any(|found| found == name)),
        "{engine:?}"
    );
    assert!(!engine.iter().any(|name| name == "bridge"), "{engine:?}");
    assert!(
        ["raft", "paxos", "zab"].iter().all(|name| protocols.iter().any(|found| found == name)),
        "{protocols:?}"
    );
    assert!(!protocols.iter().any(|name| name == "sim"), "{protocols:?}");
}
