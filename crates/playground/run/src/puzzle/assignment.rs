//! Derives a variant of a puzzle for each student, so that one solution doesn't serve a whole class.
//!
//! A variant is the same puzzle with other keys and values, the servers in other roles, and another seed. It
//! depends only on the puzzle, the student's name and the teacher's secret, so nothing has to be stored
//! between assigning and grading.
//!
//! Who wins an election depends on the seed, so variants are found by trial. A *candidate* is accepted if the
//! renamed puzzle starts in the renamed state, which keeps its captions true and its difficulty the same, if
//! the renamed solution works, and if the goal isn't reached without it. The seed records both the student
//! and the candidate's number, so grading doesn't repeat the search.
//!
//! **Assigned links must stay gradable**, so the candidates must never change. They are frozen in
//! `tests/data/frozen/links/solutions.txt`.

use super::own_write::{submit, with_own_write};
use super::renaming::{Choices, Renaming, Write, writes};
use super::{Puzzle, Solution};
use crate::frame::NodeFrame;
use crate::run::Run;
use crate::views::Error;
use protocol::{Digest, ENGINE, NodeId, Span};
use scenario::{Line, print_condition};
use sim::{Action, Target};

/// The number of candidates for each student.
const CANDIDATES: u64 = 512;
/// The number of seeds that are tried with each assignment of roles.
const SEEDS_PER_SHUFFLE: u64 = 32;
/// How long a server that is held back stays down at the start.
const LATE_START: Span = Span::ms(1_000);
/// How long a variant must stay unsolved if the student does nothing.
const IDLE: Span = Span::ms(10_000);
/// The maximum length of a student's name, in characters.
const MAX_NAME: usize = 100;
/// Separates the student's name from the rest of a variant's title.
const AFTER_NAME: &str = ": ";

/// A puzzle that is set for a class.
pub struct Assignment {
    /// The original puzzle's run, which provides the protocol.
    original: Box<dyn Run>,
    /// The puzzle that is renamed for each student.
    template: Puzzle,
    /// The writes whose keys and values differ between students.
    writes: Vec<Write>,
    /// True if a write was added to the goal.
    has_own_write: bool,
    /// The hash of the secret and the puzzle.
    digest: Digest,
}

/// One student's variant of a puzzle.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Variant {
    /// The variant, including its solution.
    pub puzzle: Puzzle,
    /// The fragment of the student's link. It opens at the goal and doesn't contain the solution.
    pub link: String,
    /// The fragment of a link to a solution, for the teacher.
    pub solution: String,
}

impl Assignment {
    /// Prepares a run's first puzzle for a class.
    ///
    /// # Errors
    /// Fails if the run has no goal, or if the lines after the goal don't solve it.
    pub fn of(run: &dyn Run, secret: &str) -> Result<Assignment, Error> {
        Assignment::on_engine(run, secret, ENGINE)
    }

    /// Prepares the puzzle as it was assigned when `engine` was the newest version. Use the engine of the
    /// link that you are grading, because the teacher's solution may play differently on a later one.
    ///
    /// # Errors
    /// Same as [`Assignment::of`].
    pub fn on_engine(run: &dyn Run, secret: &str, engine: u16) -> Result<Assignment, Error> {
        let puzzle = Puzzle::of(run.scenario()).ok_or("this isn't a puzzle because it has no goal")?;
        let mut puzzle = puzzle.on_engine(engine);
        if !puzzle.is_solvable(run) {
            return Err("variants need a solution, but the lines after the goal don't reach it".to_owned());
        }

        puzzle.scenario =
            scenario::Scenario { left: None, rival: None, ..puzzle.tried_by(puzzle.solution()) };

        let mut digest = Digest::default();
        digest.text(secret);
        if let Line::Goal { condition, .. } = &puzzle.scenario.lines[puzzle.goal] {
            digest.text(&print_condition(condition, run.spec()));
        }

        // Values can't be renamed if the puzzle computes with them, and renaming them is only enough if the
        // goal depends on them.
        let mut writes = writes(&puzzle.scenario);
        let renamed = Renaming::of_writes(&puzzle.scenario, &writes, Choices::new(0, 0));
        let renamed = renamed.puzzle(&puzzle, run.spec()).filter(|renamed| renamed.is_solvable(run));
        if renamed.is_none() {
            writes.clear();
        }

        let needs_write =
            renamed.is_none_or(|renamed| renamed.is_solved_by(run, &copied_moves(&puzzle, &renamed)));
        let extended = needs_write.then(|| with_own_write(&puzzle, run, &writes)).flatten();
        let has_own_write = extended.is_some();
        if let Some((extended, write)) = extended {
            puzzle = extended;
            writes.extend(Some(write).filter(|write| !writes.contains(write)));
        }

        let original = run.with_scenario(run.scenario().clone());
        Ok(Assignment { original, template: puzzle, writes, has_own_write, digest })
    }

    /// Returns the number of moves in a variant's solution.
    pub fn par(&self) -> usize {
        self.template.par()
    }

    /// Derives a student's variant.
    ///
    /// # Errors
    /// Fails if the name is unusable, or if the puzzle only works with its own seed.
    pub fn variant(&self, student: &str) -> Result<Variant, Error> {
        if student_key(student).is_empty() {
            return Err("a student's name needs at least one letter or digit".to_owned());
        }
        if student.chars().count() > MAX_NAME || student.contains(scenario::is_refused) {
            return Err(format!("a student's name can have up to {MAX_NAME} printable characters"));
        }

        let found = (0..CANDIDATES).find_map(|number| self.candidate(student, number));
        let mut puzzle = found.ok_or(
            "the puzzle's solution only works with its own seed; wait with `until`, not for exact times",
        )?;
        let title = &mut puzzle.scenario.title;
        *title = format!("{student}{AFTER_NAME}{}", if title.is_empty() { "Puzzle" } else { title.as_str() });

        let mut unsolved =
            self.original.with_scenario(scenario::Scenario { left: None, ..puzzle.tried_by([]) });
        unsolved.seek_line(puzzle.goal);
        let (_, mut solved) = puzzle.play(self.original.as_ref(), &puzzle.solution());
        Ok(Variant { link: unsolved.link(true)?, solution: solved.link(true)?, puzzle })
    }

    /// Returns the student whose variant a run belongs to. That is one of `class`, or else the student named
    /// in the run's title. Returns `None` if the run was derived from another puzzle or secret.
    pub fn owner<'a>(&self, run: &'a dyn Run, class: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
        let scenario = run.scenario();
        // Anyone can edit a title, so it only suggests names. The seed decides.
        let named = scenario.title.match_indices(AFTER_NAME).map(|(end, _)| &scenario.title[..end]);
        let is_owner = |name: &&str| self.first_seed(name) / CANDIDATES == scenario.config.seed / CANDIDATES;
        class.into_iter().chain(named).find(is_owner)
    }

    /// Grades a run as an attempt at a student's variant. Any other run gives [`Solution::Another`]. The
    /// assignment must be [on the run's engine](Assignment::on_engine).
    pub fn grade(&self, student: &str, run: &mut dyn Run) -> Solution {
        let variant = self.candidate(student, run.scenario().config.seed % CANDIDATES);
        variant.map_or(Solution::Another, |variant| variant.grade(run))
    }

    /// Returns the hash from which a student's choices are made.
    fn hash(&self, student: &str) -> u64 {
        let mut digest = self.digest;
        digest.text(&student_key(student));
        digest.finish()
    }

    /// Returns the seed of a student's first candidate. It's small enough for a JavaScript number.
    fn first_seed(&self, student: &str) -> u64 {
        (self.hash(student) >> 24) * CANDIDATES
    }

    /// Returns a student's candidate with this number, if it's acceptable.
    fn candidate(&self, student: &str, number: u64) -> Option<Puzzle> {
        let template = &self.template;
        let hash = self.hash(student);
        let servers = template.scenario.config.servers;
        let mut renaming = Renaming::of_writes(&template.scenario, &self.writes, Choices::new(hash, 0));
        // The last candidates keep the roles, in case the puzzle depends on the servers' order.
        if number < CANDIDATES - SEEDS_PER_SHUFFLE {
            renaming.shuffle_servers(servers, Choices::new(hash, 1 + number / SEEDS_PER_SHUFFLE));
        }

        let like = self.original.as_ref();
        let mut puzzle = renaming.puzzle(template, like.spec())?;
        puzzle.scenario.config.seed = self.first_seed(student) + number;
        puzzle.scenario.open_at = None;

        // Some protocols elect the same server with any seed, unless that server starts late.
        if number % SEEDS_PER_SHUFFLE >= SEEDS_PER_SHUFFLE / 2 {
            start_late(&mut puzzle, u8::try_from(number % u64::from(servers) + 1).ok()?);
        }

        let is_acceptable = self.start_of(template, &renaming)
            == self.start_of(&puzzle, &Renaming::default())
            && puzzle.is_solvable(like)
            && !puzzle.is_solved_by(like, &self.idle_moves(&puzzle));
        is_acceptable.then_some(puzzle)
    }

    /// Describes each server's state at the goal, in a form that doesn't depend on the servers' order.
    fn start_of(&self, puzzle: &Puzzle, renaming: &Renaming) -> Vec<String> {
        let mut run = self.original.with_scenario(puzzle.scenario.clone());
        run.seek_line(puzzle.goal);

        let describe = |NodeFrame { name, role, up, paused, term, commit, cells, .. }: &NodeFrame| {
            let term = term.0.map(|term| term.number);
            let log: Vec<(u64, &String)> = cells.iter().map(|cell| (cell.index, &cell.text)).collect();
            renaming.text(&format!("{name} {role} {up} {paused} {term:?} {commit} {log:?}"))
        };
        let mut servers: Vec<String> = run.frame().nodes.iter().map(describe).collect();
        protocol::sort_by_key(&mut servers, String::clone);
        servers
    }

    /// Returns the moves of a student who only submits the write that was added to the goal, and waits.
    fn idle_moves(&self, puzzle: &Puzzle) -> Vec<Line> {
        let write = match &puzzle.scenario.lines[puzzle.goal] {
            Line::Goal { condition, .. } if self.has_own_write => condition.wanted_values().pop(),
            _ => None,
        };
        write.iter().map(submit).chain([Line::Run(IDLE)]).collect()
    }
}

/// Returns the actions of the original solution, with the waits of the renamed one so that the timing is
/// right.
fn copied_moves(original: &Puzzle, renamed: &Puzzle) -> Vec<Line> {
    let pairs = original.solution().into_iter().zip(renamed.solution());
    pairs.map(|(copied, own)| if matches!(copied, Line::Until { .. }) { own } else { copied }).collect()
}

/// Keeps a server down for a moment before the puzzle's opening.
fn start_late(puzzle: &mut Puzzle, server: u8) {
    let server = Target::Node(NodeId(server));
    let act = |action| Line::Act { action, tolerant: false };
    let lines = [act(Action::Crash(server)), Line::Run(LATE_START), act(Action::Restart(server))];
    puzzle.goal += lines.len();
    puzzle.scenario.lines.splice(0..0, lines);
}

/// Returns the part of a name or number that identifies a student. Case, spaces and punctuation don't count,
/// and neither do leading zeros, which spreadsheets drop.
pub fn student_key(name: &str) -> String {
    let letters = name.chars().flat_map(char::to_lowercase).filter(|c| c.is_alphanumeric());
    let key: String = letters.collect();
    match key.trim_start_matches('0') {
        "" => key,
        significant => significant.to_owned(),
    }
}
