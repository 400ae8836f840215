//! Checks that the introductory docs stay in sync with the repository.

use std::collections::{BTreeMap, BTreeSet};

use crate::crates::FOLDERS;
use crate::sources::{Source, assert_no_findings, is_in, paths, pattern, read, sources};

#[test]
fn the_readme_maps_every_folder() {
    let readme = read("README.md").expect("README.md exists");
    let folders: BTreeSet<String> =
        paths().iter().filter_map(|path| path.split_once('/')).map(|(folder, _)| folder.to_owned()).collect();
    let unnamed = folders.iter().filter(|folder| !readme.contains(&format!("`{folder}/`")));
    let findings: Vec<String> = unnamed.map(|folder| format!("README.md:1: no `{folder}/`")).collect();
    assert_no_findings(&findings, "describe the folder in the repository layout in README.md");
}

#[test]
fn the_architecture_names_every_crate() {
    let text = read("ARCHITECTURE.md").expect("ARCHITECTURE.md exists");
    let unnamed = FOLDERS.values().filter(|folder| !text.contains(&format!("`{folder}`")));
    let findings: Vec<String> = unnamed.map(|folder| format!("ARCHITECTURE.md:1: no `{folder}`")).collect();
    assert_no_findings(&findings, "add the crate to the code map in ARCHITECTURE.md");
}

#[test]
fn every_npm_command_in_the_documents_exists() {
    let package = read("package.json").expect("package.json exists");
    let command = pattern(r"npm run ([a-z][a-z:]*)");
    let mut findings = Vec::new();
    for source in sources(|path| is_in(path, "", &[".md"])) {
        let asked =
            source.lines().flat_map(|(n, line)| command.captures_iter(line).map(move |found| (n, found)));
        let missing = asked.filter(|(_, found)| !package.contains(&format!("\"{}\": \"", &found[1])));
        findings.extend(missing.map(|(n, found)| source.at(n, format!("`{}`", &found[0]))));
    }
    assert_no_findings(&findings, "correct the name, or add the script to package.json");
}

/// The package isn't published, so anyone could register its name.
#[test]
fn no_command_fetches_this_project_from_a_registry() {
    let fetches = pattern(r"(npx( -y| --yes)?|npm (i|install|exec)( -g| --global)?|cargo install) consensus");
    let mut findings = Vec::new();
    for source in sources(|path| is_in(path, "", &[".md", ".html", ".js", ".mjs", ".rs", ".yml"])) {
        let lines = source.lines().filter(|(_, line)| fetches.is_match(line));
        findings.extend(lines.map(|(n, line)| source.at(n, format!("`{}`", line.trim()))));
    }
    assert_no_findings(&findings, "name the tarball or the clone, as docs/install.md does");
}

/// Returns a test for whether a path is a file or a folder of the repository.
fn exists() -> impl Fn(&str) -> bool {
    let files = paths();
    let folders = files.iter().flat_map(|path| path.match_indices('/').map(|(at, _)| path[..at].to_owned()));
    let known: BTreeSet<String> = folders.chain(files.iter().cloned()).collect();
    move |path| known.contains(path)
}

/// Returns the anchors that GitHub gives to a document's headings.
fn anchors(document: &Source) -> BTreeSet<String> {
    let headings = document.prose().filter(|(_, line)| line.starts_with('#'));
    let anchor = |heading: &str| {
        let title = heading.trim_start_matches('#').trim().to_lowercase().replace(' ', "-");
        title.replace(|c: char| !c.is_alphanumeric() && !"-_".contains(c), "")
    };
    headings.map(|(_, heading)| anchor(heading)).collect()
}

#[test]
fn every_local_link_in_the_documents_resolves() {
    // The first alternative skips inline code, and captures nothing.
    let link = pattern(r"`[^`]*`|\]\(([^)#:\s]*)(?:#([^)]*))?\)");
    let documents = sources(|path| path.ends_with(".md"));
    let anchors: BTreeMap<&str, _> = documents.iter().map(|doc| (doc.path.as_str(), anchors(doc))).collect();
    let exists = exists();

    let mut findings = Vec::new();
    for source in &documents {
        for (n, found) in source.prose().flat_map(|(n, line)| link.captures_iter(line).map(move |c| (n, c))) {
            let Some(file) = found.get(1).map(|file| file.as_str()) else { continue };
            let path = if file.is_empty() { source.path.clone() } else { source.resolve(file) };

            let anchor = anchors.get(path.as_str()).zip(found.get(2));
            if !exists(&path) || anchor.is_some_and(|(known, anchor)| !known.contains(anchor.as_str())) {
                findings.push(source.at(n, &found[0]));
            }
        }
    }
    assert_no_findings(&findings, "fix the link, or add the missing file or heading");
}

/// The pages in `docs` are exempt, because they also name files that the user creates.
#[test]
fn every_path_in_the_guides_to_the_code_exists() {
    let code = pattern(r"`((crates|www|tests|scripts)/[\w./-]*[\w-])/?`");
    let is_built = |path: &str| ["www/dist", "www/wasm"].contains(&path);
    let exists = exists();

    let mut findings = Vec::new();
    for source in sources(|path| path.ends_with(".md") && !path.starts_with("docs/")) {
        let named =
            source.prose().flat_map(|(n, line)| code.captures_iter(line).map(move |found| (n, found)));
        let missing = named.filter(|(_, found)| !exists(&found[1]) && !is_built(&found[1]));
        findings.extend(missing.map(|(n, found)| source.at(n, &found[0])));
    }
    assert_no_findings(&findings, "correct the path");
}
