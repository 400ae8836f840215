//! Embeds the course's puzzles and games in the binary, so that `consensus grade` works without a clone of
//! the repository.

use std::path::Path;
use std::{env, fs, io};

fn main() -> io::Result<()> {
    let www = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../www");
    let mut entries = String::new();

    for (folder, name) in [
        ("lessons/puzzles", ""),
        ("playground/games/paxos", "build-paxos"),
        ("playground/games/raft", "build-raft"),
    ] {
        let folder = www.join(folder).canonicalize()?;
        println!("cargo:rerun-if-changed={}", folder.display());
        let mut files =
            fs::read_dir(&folder)?.map(|file| Ok(file?.path())).collect::<io::Result<Vec<_>>>()?;
        files.sort();

        for file in files {
            let stem = file.file_stem().unwrap_or_default().to_string_lossy();
            let key = match file.extension().and_then(|ending| ending.to_str()) {
                // macOS and some editors leave hidden files with the same extension.
                _ if stem.starts_with('.') => continue,
                Some("scenario") if name.is_empty() => stem.into_owned(),
                Some("scenario") => format!("{name}/{stem}"),
                Some("json") if stem == "rounds" => name.to_owned(),
                _ => continue,
            };
            entries += &format!("({key:?}, include_str!({:?})),\n", file.display().to_string());
        }
    }

    let moved = www.join("lessons/moved.txt").canonicalize()?.display().to_string();
    let table = format!(
        "static COURSE: &[(&str, &str)] = &[\n{entries}];\nstatic MOVED: &str = include_str!({moved:?});\n"
    );
    fs::write(Path::new(&env::var("OUT_DIR").map_err(io::Error::other)?).join("course.rs"), table)
}
