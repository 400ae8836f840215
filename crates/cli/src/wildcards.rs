//! Expands the wildcards in a list of files, because the shells of Windows don't.

use std::path::{Component, Path};

/// Expands each `*` in the arguments. An argument that names a file, or that matches nothing, is returned as it
/// is, so the list never gets shorter.
pub(crate) fn expand_wildcards(arguments: &[String]) -> Vec<String> {
    let expand = |argument: &String| {
        let is_pattern = argument.contains('*') && !Path::new(argument).exists();
        let matches = if is_pattern { matches_of(argument) } else { Vec::new() };
        if matches.is_empty() { vec![argument.clone()] } else { matches }
    };
    arguments.iter().flat_map(expand).collect()
}

/// Returns the paths that match, in order. `*` stands for part of a name, and `**` for any number of folders.
/// As in a shell, both skip hidden files and folders.
fn matches_of(pattern: &str) -> Vec<String> {
    let literals: Vec<String> = pattern.split('*').map(glob::Pattern::escape).collect();
    let found = glob::glob(&literals.join("*")).into_iter().flatten();
    // An unreadable folder stays in the list, so that the command refuses it instead of skipping its files.
    let paths = found.map(|path| path.unwrap_or_else(|error| error.path().to_owned()));

    // The library's own option for hidden files panics if a folder has a name in it that isn't UTF-8.
    let spelt_out = hidden_names(Path::new(pattern));
    paths.filter(|path| hidden_names(path) <= spelt_out).map(|path| path.display().to_string()).collect()
}

/// Counts the names in a path that start with a dot.
fn hidden_names(path: &Path) -> usize {
    let is_hidden = |part: &Component| matches!(part, Component::Normal(name) if name.as_encoded_bytes().starts_with(b"."));
    path.components().filter(is_hidden).count()
}
