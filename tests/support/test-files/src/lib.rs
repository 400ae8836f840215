//! Lists the files that a test reads. It has no dependencies, so that any crate's tests can use it.

use std::path::{Path, PathBuf};

/// Returns the files with an extension in a folder and its subfolders, in the same order on every system.
///
/// Hidden files are skipped, because macOS and some editors leave ones that have the extension too, such as
/// `._a.scenario`. An empty extension selects the files that don't have one.
///
/// # Panics
/// If a folder can't be read.
pub fn list_files(folder: impl AsRef<Path>, extension: &str) -> Vec<PathBuf> {
    let folder = folder.as_ref();
    let entries = std::fs::read_dir(folder).unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
    let visible = entries.flatten().filter(|entry| !entry.file_name().to_string_lossy().starts_with('.'));

    let mut files = Vec::new();
    for path in visible.map(|entry| entry.path()) {
        if path.is_dir() {
            files.extend(list_files(path, extension));
        } else if path.extension().unwrap_or_default() == extension {
            files.push(path);
        }
    }

    files.sort();
    files
}

#[cfg(test)]
mod tests {
    use super::list_files;
    use std::fs;

    #[test]
    fn files_are_sorted_and_stray_ones_are_skipped() {
        let folder = std::env::temp_dir().join(format!("test-files-{}", std::process::id()));
        fs::create_dir_all(folder.join("a")).unwrap();
        for name in ["b.txt", "a/c.txt", ".DS_Store", "._b.txt", "b.txt~", "#b.txt#", "a/Thumbs.db"] {
            fs::write(folder.join(name), "").unwrap();
        }

        let found = list_files(&folder, "txt");
        fs::remove_dir_all(&folder).unwrap();

        assert_eq!(found, [folder.join("a/c.txt"), folder.join("b.txt")]);
    }
}
