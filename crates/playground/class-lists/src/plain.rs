//! Reads a list that has one student per line, with the name before the link.

use crate::Row;
use crate::links::{self, Recogniser, find_link};
use crate::spreadsheet::unprotected;
use scenario::link::Address;

/// The maximum number of lines that a link may have been wrapped over. A program's link can take hundreds.
const MAX_WRAPPED_LINES: usize = 1000;

/// Returns false for blank lines, rulers, comments and the delimiter hint that spreadsheets write.
pub(crate) fn is_entry(line: &str) -> bool {
    line.contains(char::is_alphanumeric) && !line.starts_with("# ") && !line.starts_with("sep=")
}

/// Parses the entries from the line with this index onwards.
pub(crate) fn rows(text: &str, mut index: usize, recognise: Recogniser) -> Vec<Row> {
    let lines: Vec<&str> = text.lines().collect();
    let mut rows = Vec::new();
    while let Some(line) = lines.get(index) {
        index += 1;
        if !is_entry(line) {
            continue;
        }

        let mut row = Row { line: index, name: name_in(line), ..Row::default() };
        if let Some((_, start)) = find_link(line) {
            let rest = &lines[index..index + continuation(start, &lines[index..], recognise)];
            index += rest.len();

            let entry = [&[start], rest].concat().join("\n");
            let links = links::in_cell(&entry, 0, recognise);
            row.link = links::choose(&links, None).map(|link| link.text.to_owned());
            row.remark = links::remark(&links, "the first");
        }
        rows.push(row);
    }
    rows
}

/// Returns the name before a line's first link, or else the name in the cell after it.
fn name_in(line: &str) -> String {
    let Some((before, link)) = find_link(line) else { return tidy_name(line) };
    let name = tidy_name(before.split('[').next().unwrap_or_default());
    match link.split_once([',', ';', '\t']) {
        Some((_, after)) if name.is_empty() => tidy_name(after),
        _ => name,
    }
}

/// Returns how many of the following lines are the rest of a line's last link, which may have been wrapped.
fn continuation(line: &str, following: &[&str], recognise: Recogniser) -> usize {
    let Some(link) = links::in_cell(line, 0, &|_| None).last().map(|link| link.text) else { return 0 };

    let is_cards = |line: &&&str| line.contains('.') && line.chars().all(|c| "0123.> ".contains(c));
    if matches!(Address::parse(link), Ok(Address::Game { .. })) {
        return following.iter().take_while(is_cards).count();
    }

    // Whatever follows an intact link is ignored, so more lines never make it incomplete again.
    let is_incomplete =
        |count: &usize| recognise(&[&[link], &following[..*count]].concat().join("\n")).is_none();
    if !is_incomplete(&0) {
        return 0;
    }
    let max_lines = following.iter().take(MAX_WRAPPED_LINES).take_while(|line| !line.contains('#')).count();
    let counts: Vec<usize> = (0..=max_lines).collect();
    counts.get(counts.partition_point(is_incomplete)).copied().unwrap_or(0)
}

/// Removes the quotes, delimiters, bullets and link markup around a name.
fn tidy_name(text: &str) -> String {
    let text = text.replace("=HYPERLINK", "").replace("<a href=", "").replace(['"', ';', '|'], " ");
    let words: Vec<&str> = text.split_whitespace().filter(|word| *word != ",").collect();
    unprotected(words.join(" ").trim_matches(|c: char| " ,:-–—*•>(<“`".contains(c))).to_owned()
}
