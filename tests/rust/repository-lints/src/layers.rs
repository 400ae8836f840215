//! Checks the dependencies between the `playground` crate's modules against the layers in `ARCHITECTURE.md`.

use std::collections::BTreeMap;

use crate::crates::{FOLDERS, is_source_of};
use crate::sources::{Source, assert_no_findings, pattern, read, sources};

const CRATE: &str = "playground";

/// Returns the line of `ARCHITECTURE.md` that lists the crate's modules, from the top layer down.
fn documented_layers() -> String {
    let text = read("ARCHITECTURE.md").expect("ARCHITECTURE.md exists");
    let folder = format!("{}/src", FOLDERS[CRATE]);
    let mut lines = text.lines().skip_while(|line| *line != folder);
    lines.nth(1).unwrap_or_else(|| panic!("ARCHITECTURE.md doesn't list the layers of {folder}")).to_owned()
}

/// Returns each module's layer number, counting from the top.
fn layers() -> BTreeMap<String, usize> {
    let drawn = documented_layers();
    let layer = |(depth, names): (usize, &str)| {
        names.split(',').map(|name| (name.trim().to_owned(), depth)).collect::<Vec<_>>()
    };
    drawn.split('→').enumerate().flat_map(layer).collect()
}

/// Returns the top-level module that a file belongs to.
fn module(path: &str) -> &str {
    let inside = path.split_once("/src/").map_or(path, |(_, inside)| inside);
    inside.split(['/', '.']).next().unwrap_or(inside)
}

/// Finds a file's references to other modules that aren't in a lower layer.
fn upward(source: &Source, layers: &BTreeMap<String, usize>) -> Vec<String> {
    let used = pattern(r"\bcrate::(\w+|\{)");
    let own = module(&source.path);
    let below = |name: &str| name == own || layers.get(name) > layers.get(own);
    let mut findings = Vec::new();
    for (n, line) in source.shipped_lines() {
        let names = used.captures_iter(line).map(|found| found[1].to_owned());
        findings
            .extend(names.filter(|name| !below(name)).map(|name| source.at(n, format!("`crate::{name}`"))));
    }
    findings
}

#[test]
fn playground_modules_only_use_lower_layers() {
    let layers = layers();
    let files = sources(|path| is_source_of(path, CRATE) && module(path) != "lib");
    let unplaced = files.iter().filter(|source| !layers.contains_key(module(&source.path)));
    let mut findings: Vec<String> =
        unplaced.map(|source| source.at(1, "isn't assigned to a layer")).collect();
    findings.extend(files.iter().flat_map(|source| upward(source, &layers)));
    assert_no_findings(
        &findings,
        "import the item from its own module, and move it to a layer below its users (see ARCHITECTURE.md)",
    );
}

#[test]
fn the_playground_docs_list_the_same_layers() {
    let docs = read(&format!("{}/src/lib.rs", FOLDERS[CRATE])).expect("the crate has a root");
    assert!(docs.contains(&format!("//! {}\n", documented_layers())), "copy the layers from ARCHITECTURE.md");
}
