//! Finds the links in a row, and picks the one that the student handed in.
//!
//! Students also cite their sources and write hashtags, so the first thing that looks like a link may not be
//! their solution.

use scenario::link::Address;
use std::collections::BTreeSet;
use std::path::Path;

/// Recognises the kind of link that is being graded. It returns `None` unless the text starts with an intact
/// one, and otherwise a string that is the same for two copies of one solution.
pub type Recogniser<'a> = &'a dyn Fn(&str) -> Option<String>;

/// The length from which an unknown fragment is more likely to be a damaged link than a hashtag or an anchor.
const MIN_DAMAGED: usize = 16;

/// Something in a row that looks like a link.
pub(crate) struct Link<'a> {
    /// The cell that contains it, counting from 0.
    pub(crate) column: usize,
    /// The link and the text after it, because a space doesn't always end a link.
    pub(crate) text: &'a str,
    solution: Option<String>,
    /// True if it's an intact solution, or what is left of one.
    is_attempt: bool,
}

impl Link<'_> {
    /// Returns true for a hashtag, or for the address of another site or of a lesson's own page.
    pub(crate) fn is_unrelated(&self) -> bool {
        !self.is_attempt
            && match Address::parse(self.text) {
                Ok(Address::Unknown(_)) => true,
                Ok(Address::Lesson { .. } | Address::Rule(_)) => !self.text.contains('#'),
                _ => false,
            }
    }
}

/// Returns the links in a cell, or in a line of a list without columns.
pub(crate) fn in_cell<'a>(cell: &'a str, column: usize, recognise: Recogniser) -> Vec<Link<'a>> {
    let starts = starts(cell);
    let ends = starts.iter().copied().skip(1).chain([cell.len()]);

    let link = |(&start, end): (&usize, usize)| {
        let own = &cell[start..end];
        let solution = recognise(own);
        let is_attempt = solution.is_some() || is_damaged(own);
        let text = if solution.is_some() { own } else { &cell[start..] };
        Link { column, text, solution, is_attempt }
    };
    starts.iter().zip(ends).map(link).collect()
}

/// Returns the link to grade. `headed` is the column whose heading says that it holds the links.
pub(crate) fn choose<'a, 'b>(links: &'b [Link<'a>], headed: Option<usize>) -> Option<&'b Link<'a>> {
    // A damaged link in the headed column must be reported, even if the teacher's own link is next to it.
    links.iter().min_by_key(|link| {
        let is_headed = Some(link.column) == headed;
        [is_headed && link.is_attempt, link.solution.is_some(), link.is_attempt, is_headed]
            .map(|holds| !holds)
    })
}

/// Returns a remark for the teacher if the links include several different solutions. `chosen` says which of
/// them is graded.
pub(crate) fn remark(links: &[Link], chosen: &str) -> Option<String> {
    let count = links.iter().filter_map(|link| link.solution.as_ref()).collect::<BTreeSet<_>>().len();
    (count > 1).then(|| format!("this row has {count} possible solutions, and only {chosen} is graded"))
}

/// Splits a line at its first link, and returns the text before the link and the text from there on.
pub(crate) fn find_link(line: &str) -> Option<(&str, &str)> {
    starts(line).first().map(|start| line.split_at(*start))
}

/// Returns the offsets at which links start.
fn starts(text: &str) -> Vec<usize> {
    let is_separator = |c: char| c.is_whitespace() || ",;|\"“(<[".contains(c);
    let mut starts = Vec::new();
    let mut start = 0;
    for piece in text.split_inclusive(is_separator) {
        if is_link(piece.trim_end_matches(is_separator)) {
            starts.push(start);
        }
        start += piece.len();
    }

    // A student may hand in a scenario file instead.
    let text = text.trim_end();
    let file = text.rsplit(|c: char| c.is_whitespace() || c == ',').next().unwrap_or_default();
    let file_start = text.len() - file.len();
    if starts.last().is_none_or(|last| *last < file_start) && Path::new(file).is_file() {
        starts.push(file_start);
    }
    starts
}

fn is_link(word: &str) -> bool {
    // `#12` is more likely to be a student's number.
    let has_fragment = word.split_once('#').is_some_and(|(_, after)| after.contains(char::is_alphabetic));
    word.contains("://")
        || has_fragment
        || matches!(
            Address::parse(word),
            Ok(Address::Run(_) | Address::Game { .. } | Address::Program(_)) | Err(_)
        )
}

/// Returns true if a link that isn't an intact solution looks like a truncated one, or one from a newer version.
fn is_damaged(link: &str) -> bool {
    let word = link.split_whitespace().next().unwrap_or_default();
    match Address::parse(word) {
        Ok(Address::Unknown(code)) => code.len() >= MIN_DAMAGED,
        Ok(Address::Program(_)) | Err(_) => true,
        Ok(_) => false,
    }
}
