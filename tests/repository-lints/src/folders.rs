//! Checks imports between the folders in `www` against the layers listed in `ARCHITECTURE.md`.

use std::collections::{BTreeMap, BTreeSet};

use crate::sources::{Source, is_in, none, paths, pattern, read, sources};

/// The only modules allowed at the top of `www`: the one that other sites load by URL, and the one that names
/// the workers' files.
const ENTRIES: [&str; 2] = ["www/embed.js", "www/workers.js"];

/// Folders outside the layers: content, packaging, test support and build output.
const NO_LAYER: [&str; 6] = ["lessons", "package", "public", "starts", "testing", "wasm"];

/// Returns each folder's layer number, counting from the top.
fn layers() -> BTreeMap<String, usize> {
    let text = read("ARCHITECTURE.md").expect("ARCHITECTURE.md exists");
    let block = text.split_once("## Layers of the page").and_then(|(_, rest)| rest.split("```").nth(1));
    let lines = block.expect("the section on the page's layers has a code block").lines().skip(1);
    lines
        .enumerate()
        .flat_map(|(layer, line)| line.split(", ").map(move |name| (name.to_owned(), layer)))
        .filter(|(name, _)| !name.is_empty())
        .collect()
}

/// Returns the top-level folder in `www` that contains a path, if any.
fn folder(path: &str) -> Option<&str> {
    path.strip_prefix("www/")?.split_once('/').map(|(folder, _)| folder)
}

/// Returns true for modules and type declarations. Tests are exempt and may import anything.
fn is_module(path: &str) -> bool {
    let is_code = path.ends_with(".js") || path.ends_with(".d.ts");
    is_code && !path.ends_with(".test.js") && folder(path).is_some_and(|name| !NO_LAYER.contains(&name))
}

/// Returns the paths that a module refers to, from the repository's root and with line numbers. Any quoted
/// relative path counts, which covers imports, type imports, worker URLs and globs.
fn imported_paths(source: &Source) -> Vec<(usize, String)> {
    let relative = pattern(r#"["'`](\.{1,2}/[^"'`?]*)"#);
    let own: Vec<&str> = source.path.split('/').rev().skip(1).collect();
    let mut found = Vec::new();
    for (n, line) in source.lines() {
        for import in relative.captures_iter(line) {
            let mut resolved: Vec<&str> = own.iter().rev().copied().collect();
            for part in import[1].split('/') {
                match part {
                    "." => {}
                    ".." => drop(resolved.pop()),
                    name => resolved.push(name),
                }
            }
            found.push((n, resolved.join("/")));
        }
    }
    found
}

/// Returns the folders in `www` that a module refers to, with line numbers.
fn imports(source: &Source) -> Vec<(usize, String)> {
    let paths = imported_paths(source).into_iter();
    paths.filter_map(|(n, path)| Some((n, folder(&path)?.to_owned()))).collect()
}

#[test]
fn modules_of_the_page_import_from_lower_layers_only() {
    let layers = layers();
    let mut findings = Vec::new();
    for source in sources(is_module) {
        let own = folder(&source.path).unwrap_or_default().to_owned();
        let allowed = |other: &str| {
            let is_lower = layers.get(other) > layers.get(&own);
            other == own || is_lower || (NO_LAYER.contains(&other) && other != "testing")
        };
        let upward = imports(&source).into_iter().filter(|(_, other)| !allowed(other));
        findings.extend(upward.map(|(n, other)| source.at(n, format!("`{own}` may not use `{other}`"))));
    }
    none(
        &findings,
        "pass it in as an argument, use an event, or move the code to a lower layer (see ARCHITECTURE.md)",
    );
}

#[test]
fn shipped_code_does_not_import_the_build_scripts() {
    let is_shipped = |path: &str| is_in(path, "www/", &[".js", ".d.ts"]) && !path.ends_with(".test.js");
    let mut findings = Vec::new();
    for source in sources(is_shipped) {
        let scripts = imported_paths(&source).into_iter().filter(|(_, path)| path.starts_with("scripts/"));
        findings.extend(scripts.map(|(n, path)| source.at(n, format!("`{path}`"))));
    }
    none(&findings, "move the shared code into `www`, and import it from the script");
}

#[test]
fn the_documented_layers_match_the_folders() {
    let drawn: BTreeSet<String> = layers().into_keys().collect();
    let there: BTreeSet<String> =
        sources(is_module).iter().filter_map(|source| folder(&source.path)).map(str::to_owned).collect();
    assert_eq!(drawn, there, "the layers in ARCHITECTURE.md (left) must match the folders in www (right)");
}

#[test]
fn only_entry_modules_are_at_the_top_of_www() {
    let at_top = |path: &String| path.starts_with("www/") && folder(path).is_none();
    let modules =
        paths().into_iter().filter(|path| at_top(path) && (path.ends_with(".js") || path.ends_with(".ts")));
    let findings: Vec<String> = modules
        .filter(|path| !ENTRIES.contains(&path.as_str()))
        .map(|path| format!("{path}:1: this module isn't in a folder"))
        .collect();
    none(&findings, "move it into the folder of its layer");
}

#[test]
fn every_form_of_import_is_detected() {
    let text = "import { a } from \"../engine/a.js\";\n/** @import { B } from \"../app/b\" */\n\
                /** @type {import(\"../../www/views/stage/c.js\").C} */\nnew URL(\"./worker.js\", import.meta.url);\n\
                import { html } from \"lit/html.js\";\n";
    let source = Source { path: "www/views/draw/x.js".to_owned(), text: text.to_owned() };
    let found = imports(&source);
    let names: Vec<&str> = found.iter().map(|(_, name)| name.as_str()).collect();
    assert_eq!(names, ["engine", "app", "stage", "draw"]);
}
