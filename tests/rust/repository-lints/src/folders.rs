//! Checks imports between the folders in `www` against the layers listed in `ARCHITECTURE.md`.

use std::collections::{BTreeMap, BTreeSet};

use crate::imports::{imported_paths, is_shipped};
use crate::products::is_composition_point;
use crate::sources::{assert_no_findings, paths, read, sources};

/// The only modules allowed at the top of `www`: the one that other sites load by URL, and the one that names
/// the workers' files.
const ENTRIES: [&str; 2] = ["www/embed.js", "www/workers.js"];

/// The folders whose subfolders are listed separately in the layers.
const GROUPS: [&str; 4] = ["operator", "playground", "views", "workshop"];

/// Folders outside the layers: content and build output.
const NO_LAYER: [&str; 6] =
    ["lessons", "public", "wasm", "workshop/examples", "workshop/lessons", "workshop/stages"];

/// Where a folder is in the layers.
#[derive(Clone, Copy, PartialEq)]
struct Position {
    /// The line, counting from the top.
    layer: usize,
    /// The item within the line. Folders that are joined by `+` share one.
    item: usize,
}

impl Position {
    fn may_import(self, other: Position) -> bool {
        other == self || other.layer > self.layer
    }
}

/// Parses lines such as `a + b, c`.
fn parse_layers(block: &str) -> BTreeMap<String, Position> {
    let mut positions = BTreeMap::new();
    for (layer, line) in block.lines().enumerate() {
        for (item, folders) in line.split(", ").enumerate() {
            positions.extend(folders.split(" + ").map(|name| (name.to_owned(), Position { layer, item })));
        }
    }
    positions
}

fn documented_layers() -> BTreeMap<String, Position> {
    let text = read("ARCHITECTURE.md").expect("ARCHITECTURE.md exists");
    let block = text.split_once("## Layers of the page").and_then(|(_, rest)| rest.split("```").nth(1));
    let block = block.expect("the section on the page's layers has a code block");
    parse_layers(block.trim_start_matches("text").trim())
}

/// Returns the folder by which the layers know a file, such as `engine` or `views/stage`, or `None` if the layers
/// don't apply to it.
fn folder(path: &str) -> Option<String> {
    let parts: Vec<&str> = path.strip_prefix("www/")?.split('/').collect();
    let folder = match parts[..] {
        [group, inner, _, ..] if GROUPS.contains(&group) => format!("{group}/{inner}"),
        [top, _, ..] => top.to_owned(),
        _ => return None,
    };
    (!NO_LAYER.contains(&folder.as_str()) && !is_composition_point(path)).then_some(folder)
}

#[test]
fn modules_of_the_page_import_from_lower_layers_only() {
    let layers = documented_layers();
    let position = |path: &str| layers.get(&folder(path)?).copied();

    let mut findings = Vec::new();
    for source in sources(is_shipped) {
        let Some(own) = position(&source.path) else { continue };
        let is_forbidden = |path: &str| position(path).is_some_and(|other| !own.may_import(other));
        let upward = imported_paths(&source).into_iter().filter(|(_, path)| is_forbidden(path));
        findings.extend(upward.map(|(n, path)| source.at(n, format!("`{path}` isn't in a lower layer"))));
    }
    assert_no_findings(
        &findings,
        "pass it in as an argument, use an event, or move the code to a lower layer (see ARCHITECTURE.md)",
    );
}

#[test]
fn shipped_code_does_not_import_build_scripts_or_test_support() {
    let is_unshipped =
        |path: &str| path.starts_with("scripts/") || path.starts_with("tests/") || path.contains("/testing/");

    let mut findings = Vec::new();
    for source in sources(is_shipped) {
        let unshipped = imported_paths(&source).into_iter().filter(|(_, path)| is_unshipped(path));
        findings.extend(unshipped.map(|(n, path)| source.at(n, format!("`{path}`"))));
    }
    assert_no_findings(
        &findings,
        "move the shared code into one of the page's layers, and import it from there",
    );
}

#[test]
fn the_documented_layers_match_the_folders() {
    let drawn: BTreeSet<String> = documented_layers().into_keys().collect();
    let there: BTreeSet<String> =
        paths().iter().filter(|path| is_shipped(path)).filter_map(|path| folder(path)).collect();
    assert_eq!(drawn, there, "the layers in ARCHITECTURE.md (left) must match the folders in www (right)");
}

#[test]
fn only_entry_modules_are_at_the_top_of_www() {
    let at_top = |path: &String| path.strip_prefix("www/").is_some_and(|name| !name.contains('/'));
    let modules =
        paths().into_iter().filter(|path| at_top(path) && (path.ends_with(".js") || path.ends_with(".ts")));
    let findings: Vec<String> = modules
        .filter(|path| !ENTRIES.contains(&path.as_str()))
        .map(|path| format!("{path}:1: this module isn't in a folder"))
        .collect();
    assert_no_findings(&findings, "move it into the folder of its layer");
}

#[test]
fn folders_on_one_line_only_import_each_other_if_they_are_joined() {
    let layers = parse_layers("a + b, c\nd");
    let imported_by = |from: &str| -> Vec<&str> {
        ["a", "b", "c", "d"].into_iter().filter(|to| layers[from].may_import(layers[*to])).collect()
    };
    assert_eq!(imported_by("b"), ["a", "b", "d"]);
    assert_eq!(imported_by("c"), ["c", "d"]);
    assert_eq!(imported_by("d"), ["d"]);
}
