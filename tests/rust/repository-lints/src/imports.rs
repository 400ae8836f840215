//! Finds the files that the modules in `www` refer to.

use std::sync::LazyLock;

use regex::Regex;

use crate::sources::{Source, is_in, pattern};

/// Returns true for the modules, type declarations and style sheets in `www`. Tests and their support may import
/// anything.
pub(crate) fn is_shipped(path: &str) -> bool {
    let is_test = path.ends_with(".test.js") || path.contains("/testing/");
    is_in(path, "www/", &[".js", ".d.ts", ".css"]) && !is_test
}

/// Returns the paths that a module refers to, from the repository's root and with line numbers. Any quoted
/// relative path counts, which covers imports, type imports, worker URLs and globs.
pub(crate) fn imported_paths(source: &Source) -> Vec<(usize, String)> {
    static RELATIVE: LazyLock<Regex> = LazyLock::new(|| pattern(r#"["'`](\.{1,2}/[^"'`?]*)"#));

    let mut found = Vec::new();
    for (n, line) in source.lines() {
        found.extend(RELATIVE.captures_iter(line).map(|import| (n, source.resolve(&import[1]))));
    }
    found
}

#[test]
fn every_form_of_import_is_detected() {
    let text = r#"import { a } from "../../engine/a.js";
/** @import { B } from "../../workshop/editor/b" */
/** @type {import("../stage/c.js").C} */
new URL("./worker.js?url", import.meta.url);
import { html } from "lit/html.js";"#;
    let source = Source { path: "www/views/draw/x.js".to_owned(), text: text.to_owned() };

    let paths: Vec<String> = imported_paths(&source).into_iter().map(|(_, path)| path).collect();
    assert_eq!(
        paths,
        ["www/engine/a.js", "www/workshop/editor/b", "www/views/stage/c.js", "www/views/draw/worker.js"]
    );
}
