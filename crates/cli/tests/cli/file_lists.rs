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
fn verify_counts_a_failure_for_more_than_an_inconclusive_file() {
    let scripts = ["", "expect never(leader.term > 1)", "expect leader"];
    let [passes, unchecked, fails] = scripts.map(|script| format!("consensus 1\nprotocol raft\n{script}\n"));
    let folder = Folder::with("worst", &[("passes", &passes), ("unchecked", &unchecked), ("fails", &fails)]);

    let (code, out, _) = folder.run("verify unchecked passes");
    assert!(code == 3 && out.starts_with("unchecked:3:8: inconclusive: "), "{code} {out}");
    assert_eq!(folder.run("verify fails unchecked").0, 1);
}

#[test]
fn an_annotation_escapes_the_name_of_its_file() {
    let folder =
        Folder::with("annotation", &[("a,b 100%.txt", "consensus 1\nprotocol raft\nexpect leader\n")]);
    let mut command = consensus(&["verify", "a,b 100%.txt"]);
    let output = command.current_dir(&folder.0).env("GITHUB_ACTIONS", "true").output();
    let (_, out, _) = captured(&output.expect("the process starts"));
    assert!(out.starts_with("::error file=a%2Cb 100%25.txt,line=3,col=8::leader does not hold"), "{out}");
}

#[test]
fn a_missing_class_list_does_not_become_a_student() {
    let files = [("class.csv", "Ann\n"), ("lists/a.csv", "Ann\n"), ("s1001/link.txt", "")];
    let folder = Folder::with("missing-list", &files);
    let assign = |student: &str| {
        let mut command = consensus(&["assign", "make-n3-lead", student, "--secret", "owl"]);
        captured(&command.current_dir(&folder.0).output().expect("the process starts"))
    };

    for list in
        ["my class.csv", "Lab 2.XLSX", "class", "class.cvs", "lists", "lists/b", "lab*", "s1001/", "."]
    {
        let (code, out, err) = assign(list);
        assert!(code == 2 && out.is_empty() && err.starts_with(&format!("{list}: ")), "{list}: {out}{err}");
    }
    for name in ["ann.lee", "2027/0417", "Ravi s/o Kumar", "'t Hart", "s1001"] {
        assert_eq!(assign(name).0, 0, "{name}");
    }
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
