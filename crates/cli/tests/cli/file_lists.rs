//! The commands that take a list of files: they expand its wildcards, and none succeeds if it holds nothing.

use crate::consensus::{captured, consensus, run};
use std::path::PathBuf;

/// Each command, without its files.
const COMMANDS: [&str; 5] =
    ["verify", "trace", "explore --merge", "grade make-n3-lead", "assign make-n3-lead --secret owl"];

/// A temporary folder to run commands in.
struct Folder(PathBuf);

impl Folder {
    fn with(name: &str, files: &[(&str, &str)]) -> Folder {
        let folder = std::env::temp_dir().join(format!("consensus-{name}-{}", std::process::id()));
        for (file, text) in files {
            let path = folder.join(file);
            std::fs::create_dir_all(path.with_file_name("")).expect("the folder can be created");
            std::fs::write(path, text).expect("the file can be written");
        }
        Folder(folder)
    }

    fn run(&self, line: &str) -> (i32, String, String) {
        let arguments: Vec<&str> = line.split(' ').collect();
        captured(&consensus(&arguments).current_dir(&self.0).output().expect("the process starts"))
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        let _ = std::fs::remove_dir_all(&self.0);
    }
}

#[test]
fn a_wildcard_gives_the_same_result_as_the_files_that_it_matches() {
    let scenario = "consensus 1\nprotocol raft\n";
    let log = |server: &str| format!("{{\"server\":\"{server}\",\"at\":1,\"currentTerm\":1}}\n");
    let shard = |shard: &str| run(&["explore", "paxos", "--runs", "2", "--shard", shard]).1;
    let inputs: [[&str; 2]; 5] = [
        [scenario, scenario],
        [&log("a"), &log("b")],
        [&shard("1/2"), &shard("2/2")],
        ["Ann #1727Zx\n", "Bob #1727Zy\n"],
        ["Ann\n", "Bob\n"],
    ];

    for (command, [first, second]) in COMMANDS.into_iter().zip(inputs) {
        let folder = Folder::with("wildcard", &[("a.txt", first), ("b.txt", second)]);
        let named = folder.run(&format!("{command} a.txt b.txt"));
        assert_ne!(named.0, 2, "{command}: {named:?}");
        assert_eq!(folder.run(&format!("{command} *.txt")), named, "{command}");
    }
}

#[test]
fn a_wildcard_skips_hidden_files_and_folders_unless_it_spells_out_their_dot() {
    let files = ["a/1.txt", "a/.2.txt", "a/b/3.txt", "a/.c/4.txt", ".d/5.txt", ".d/.6.txt"];
    let folder = Folder::with("hidden", &files.map(|file| (file, "consensus 1\nprotocol raft\n")));
    let verified = |pattern: &str| -> String {
        folder.run(&format!("verify {pattern}")).1.matches(|c: char| c.is_ascii_digit()).collect()
    };

    assert_eq!(["*/*.txt", "**/*.txt", "a/.*.txt", "./.d/*.txt"].map(verified), ["1", "13", "2", "5"]);
}

#[test]
fn no_command_succeeds_on_nothing() {
    let folder = Folder::with("nothing", &[("empty.txt", ""), ("blank.txt", "\r\n \n")]);
    for command in COMMANDS {
        for files in ["empty.txt", "empty.txt blank.txt", "-", "absent-*.txt"] {
            let (code, out, err) = folder.run(&format!("{command} {files}"));
            assert!(code == 2 && out.is_empty() && !err.is_empty(), "{command} {files}: {code} {out}{err}");
        }
    }
}
