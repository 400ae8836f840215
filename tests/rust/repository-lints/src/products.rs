//! Checks that the playground never uses the workshop or the operator tools, and that neither of those uses the other.

use crate::crates::{FOLDERS, manifests};
use crate::imports::{imported_paths, is_shipped};
use crate::sources::{assert_no_findings, sources};

/// The names of the side products' folders, in both `crates` and `www`.
const SIDE_PRODUCTS: [&str; 2] = ["workshop", "operator"];

/// The code that puts the products together, and so may use all of them.
const COMPOSITION_POINTS: [&str; 4] =
    ["www/side-products/", "www/workers.js", "www/package/cli.js", "crates/cli/"];

const ADVICE: &str = "register it at a composition point instead (see “Three products” in ARCHITECTURE.md)";

pub(crate) fn is_composition_point(path: &str) -> bool {
    COMPOSITION_POINTS.iter().any(|point| path.starts_with(point))
}

/// Returns the side product that a path belongs to, or `None` for the playground.
fn side_product(path: &str) -> Option<&str> {
    path.split('/').nth(1).filter(|folder| SIDE_PRODUCTS.contains(folder))
}

fn may_use(user: &str, used: &str) -> bool {
    side_product(used).is_none() || side_product(used) == side_product(user) || is_composition_point(user)
}

#[test]
fn only_composition_points_import_a_side_product() {
    let mut findings = Vec::new();
    for source in sources(is_shipped) {
        let forbidden = imported_paths(&source).into_iter().filter(|(_, path)| !may_use(&source.path, path));
        findings.extend(forbidden.map(|(n, path)| source.at(n, format!("`{path}`"))));
    }
    assert_no_findings(&findings, ADVICE);
}

/// Unlike the arrows in `ARCHITECTURE.md`, this rule covers a crate's tests too.
#[test]
fn only_the_cli_depends_on_a_side_product() {
    let mut findings = Vec::new();
    for (name, manifest) in manifests() {
        let path = format!("{}/Cargo.toml", FOLDERS[&name]);
        let sections = manifest.iter().filter(|(section, _)| section.ends_with("dependencies"));
        let dependencies = sections.filter_map(|(_, table)| table.as_table()).flat_map(toml::Table::keys);

        let forbidden =
            dependencies.filter_map(|used| FOLDERS.get(used)).filter(|used| !may_use(&path, used));
        findings.extend(forbidden.map(|used| format!("{path}:1: `{used}`")));
    }
    assert_no_findings(&findings, ADVICE);
}

#[test]
fn a_side_product_may_use_the_playground_but_not_the_reverse() {
    assert!(may_use("www/workshop/editor/page.js", "www/playground/sandbox/sandbox.js"));
    assert!(may_use("www/side-products/links.js", "www/workshop/program/address.js"));

    assert!(!may_use("www/playground/app/app.js", "www/workshop/program/address.js"));
    assert!(!may_use("www/engine/run-table.js", "www/operator/logs/files.js"));
    assert!(!may_use("www/workshop/cli/grade.js", "www/operator/logs/files.js"));
    assert!(!may_use("crates/playground/registry/Cargo.toml", "crates/operator/plan"));
}
