//! Checks that every student's variant of every puzzle can be solved, but not with someone else's solution.

use super::puzzles;
use playground::{Assignment, Puzzle, Run, Solution, Variant};
use protocols::PROTOCOLS;
use scenario::Line;
use std::collections::BTreeSet;
use tests::{is_campaign, root};

const SECRET: &str = "amber owl 41";

fn open(link: &str) -> Box<dyn Run> {
    PROTOCOLS.open_link(link).unwrap_or_else(|error| panic!("{link}: {error}")).run
}

fn assignment_of(text: &str, secret: &str) -> Result<Assignment, String> {
    Assignment::of(PROTOCOLS.open_text(text)?.run.as_ref(), secret)
}

/// Returns true if the moves solve a variant.
fn solves(variant: &Variant, moves: Vec<Line>) -> bool {
    let mut run = PROTOCOLS.open(variant.puzzle.tried_by(moves)).expect("the protocol exists").run;
    matches!(variant.puzzle.grade(run.as_mut()), Solution::Reached(_))
}

#[test]
#[ignore = "slow"]
fn each_variant_is_solved_by_its_own_solution_only() {
    let class: Vec<String> =
        (1..=if is_campaign() { 200 } else { 8 }).map(|n| format!("Student {n}")).collect();
    for (case, original) in puzzles() {
        let assignment = assignment_of(&case.text, SECRET).expect("the puzzle has variants");
        let derive =
            |name: &String| assignment.variant(name).unwrap_or_else(|error| panic!("{}: {error}", case.name));
        let variants: Vec<Variant> = class.iter().map(derive).collect();
        let par = u32::try_from(assignment.par()).expect("the number of moves is small");
        for (n, (student, variant)) in class.iter().zip(&variants).enumerate() {
            let context = format!("{}, {student}", case.name);
            let mut solved = open(&variant.solution);
            assert_eq!(assignment.grade(student, solved.as_mut()), Solution::Reached(par), "{context}");
            assert_eq!(assignment.owner(solved.as_ref(), []), Some(student.as_str()), "{context}");

            let next = (n + 1) % class.len();
            assert_eq!(assignment.grade(&class[next], solved.as_mut()), Solution::Another, "{context}");
            assert!(!solves(variant, variants[next].puzzle.solution()), "{context}: a classmate's moves");
            assert!(!solves(variant, original.solution()), "{context}: the published moves");

            let assigned = open(&variant.link);
            assert!(matches!(assigned.scenario().lines.last(), Some(Line::Goal { .. })), "{context}");
            assert!(assigned.frame().pause.is_some_and(|pause| pause.kind == "goal"), "{context}");
        }
    }
}

const PUZZLE: &str = r#"consensus 1
title "Replace n1"
protocol raft

fire n1 election
until leader within 2s
submit c1 set x=1
run 500ms
caption "n1's log has x=1 at index 2, in term 1."
goal "Make n3 the leader." until n3.role == Leader within 1 moves

fire n3 election
until n3.role == Leader within 1s
"#;

fn variant_of(text: &str, secret: &str, student: &str) -> Variant {
    assignment_of(text, secret)
        .and_then(|assignment| assignment.variant(student))
        .expect("there is a variant")
}

#[test]
fn the_captions_describe_the_variant() {
    let mut roles = BTreeSet::new();
    for student in 1..=24 {
        let run = open(&variant_of(PUZZLE, SECRET, &student.to_string()).link);
        let frame = run.frame();
        let leader = frame.nodes.iter().find(|node| node.role == "Leader").expect("there is a leader");
        let write = leader.cells[1].text.trim_start_matches("set ");
        let caption = format!("\"{}'s log has {write} at index 2, in term 1.\"", leader.name);
        assert!(run.text().contains(&caption) && write != "x=1", "{}", run.text());
        assert_eq!(run.scenario().title, format!("{student}: Replace {}", leader.name));
        let goal = frame.pause.as_ref().expect("the goal is waiting").text.clone();
        roles.insert((leader.name.clone(), goal.split('.').next().map(str::to_owned)));
    }
    assert_eq!(roles.len(), 6, "every choice of leader and successor occurs: {roles:?}");
}

#[test]
fn a_variant_depends_on_the_secret_and_the_student_but_not_on_spelling_or_wording() {
    let solution = variant_of(PUZZLE, SECRET, "Ann Lee").solution;
    assert_eq!(solution, variant_of(PUZZLE, SECRET, "Ann Lee").solution);
    let grade = |text: &str, secret: &str, student: &str| {
        assignment_of(text, secret).expect("the puzzle is valid").grade(student, open(&solution).as_mut())
    };
    let reworded =
        PUZZLE.replace("Make", "Elect").replace("run 500ms", "run 500ms\nexpect leader == n1\nstop");
    assert_eq!(grade(&reworded, SECRET, " ANN  lee."), Solution::Reached(2));
    assert_eq!(grade(PUZZLE, "amber owl 42", "Ann Lee"), Solution::Another);
    assert_eq!(grade(PUZZLE, SECRET, "Ann Le"), Solution::Another);
}

#[test]
fn renaming_a_run_does_not_change_its_owner() {
    let assignment = assignment_of(PUZZLE, SECRET).expect("the puzzle is valid");
    let solved = open(&variant_of(PUZZLE, SECRET, "Ann").solution);
    let mut renamed = open(&solved.shared("Bob: Replace n1", "").expect("the run can be shared").here);
    assert_eq!(assignment.owner(renamed.as_ref(), ["Bob"]), None);
    assert_eq!(assignment.owner(renamed.as_ref(), ["Bob", "Ann"]), Some("Ann"));
    assert_eq!(assignment.grade("Bob", renamed.as_mut()), Solution::Another);
}

#[test]
fn values_are_not_renamed_if_the_puzzle_computes_with_them() {
    let text = "consensus 1\nprotocol raft\nuntil leader within 2s\nsubmit c1 set n=1\nrun 500ms\n\
                goal \"Count to 2.\" until leader.kv[n] == 2 within 1 moves\nsubmit c1 incr n\nrun 500ms\n";
    let variant = variant_of(text, SECRET, "Ann");
    assert!(open(&variant.link).text().contains("set n=1\n"));
    assert!(solves(&variant, variant.puzzle.solution()));
    assert!(!solves(&variant, variant_of(text, SECRET, "Bob").puzzle.solution()));
}

#[test]
fn a_puzzle_without_a_solution_has_no_variants() {
    let (unsolved, _) = PUZZLE.split_once("fire n3").expect("the solution starts here");
    assert!(assignment_of(unsolved, SECRET).is_err_and(|error| error.contains("need a solution")));
}

#[test]
fn every_frozen_solution_is_still_accepted() {
    let frozen = std::fs::read_to_string(root().join("tests/data/frozen/links/solutions.txt"))
        .expect("the file exists");
    let tasks: Vec<(Puzzle, Box<dyn Run>)> =
        puzzles().into_iter().map(|(case, puzzle)| (puzzle, case.open().run)).collect();
    let entries: Vec<(&str, &str)> = frozen.lines().filter_map(|line| line.split_once(",#")).collect();
    assert!(entries.len() >= 24, "only {} entries", entries.len());
    for (student, link) in entries {
        let mut run = open(link);
        let is_accepted = tasks.iter().any(|(puzzle, original)| {
            let solution = if student.is_empty() {
                puzzle.grade(run.as_mut())
            } else {
                let assignment =
                    Assignment::on_engine(original.as_ref(), SECRET, run.scenario().config.engine);
                assignment.map_or(Solution::Another, |assignment| assignment.grade(student, run.as_mut()))
            };
            matches!(solution, Solution::Reached(_))
        });
        assert!(is_accepted, "{student}: {link}");
    }
}
