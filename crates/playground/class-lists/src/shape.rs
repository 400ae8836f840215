//! Tells an unfamiliar header row from a student by comparing its cells with those below it.

use crate::headings::key;
use crate::links::find_link;
use crate::table::{Record, Table};

/// The number of rows that are compared with the first.
const SAMPLE_ROWS: usize = 50;
/// The first words of what teachers write in place of a missing link.
const NO_LINK: &[&str] = &["", "no", "not", "none", "na", "missing", "absent", "late", "excused", "pending"];

/// The kind of value in a cell.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Shape {
    Empty,
    Link,
    Email,
    /// A number, date or time.
    Number,
    /// A single letter, or a word with digits, such as a section or a username.
    Code,
    /// Words, which could be a name or a heading.
    Text,
}

impl Shape {
    fn of(cell: &str) -> Shape {
        let cell = cell.trim();
        if key(cell).is_empty() {
            Shape::Empty
        } else if find_link(cell).is_some_and(|(before, _)| key(before).is_empty()) {
            Shape::Link
        } else if cell.contains('@') {
            Shape::Email
        } else if !cell.contains(char::is_alphabetic) {
            Shape::Number
        } else if cell.chars().count() == 1 || (cell.contains(char::is_numeric) && !cell.contains(' ')) {
            Shape::Code
        } else {
            Shape::Text
        }
    }

    /// Returns the shape of most of a column's filled cells, or `Text` if they are mixed.
    fn of_column(rows: &[Record], column: usize) -> Shape {
        let shapes = rows.iter().map(|row| Shape::of(row.cell(column)));
        let shapes: Vec<Shape> = shapes.filter(|shape| *shape != Shape::Empty).collect();
        let is_usual =
            |shape: &&Shape| 2 * shapes.iter().filter(|other| other == shape).count() > shapes.len();
        shapes.iter().find(is_usual).copied().unwrap_or(Shape::Text)
    }
}

fn sample(table: &Table) -> Vec<Record> {
    table.records().take(SAMPLE_ROWS).collect()
}

/// Returns true if the first row has several cells, and so do most of the rows below it.
pub(crate) fn is_table(table: &Table) -> bool {
    let rows = sample(table);
    let fits = |row: &&Record| (2..=table.header.cells.len()).contains(&row.cells.len());
    table.header.filled().count() > 1 && 2 * rows.iter().filter(fits).count() > rows.len()
}

/// Returns true unless something shows that a table's first row is a student.
pub(crate) fn has_header(table: &Table) -> bool {
    let first = &table.header;
    let rows = sample(table);
    let shapes = |column| (Shape::of(first.cell(column)), Shape::of_column(&rows, column));
    let columns = Vec::from_fn(first.cells.len(), shapes);

    let lacks_link = columns.iter().zip(&first.cells).any(|((_, below), cell)| {
        let word = cell.split_whitespace().next().unwrap_or_default();
        // Headings are capitalised alike, so lowercase words next to a capitalised name are a remark.
        let is_remark = word.starts_with(char::is_lowercase) && first.label().starts_with(char::is_uppercase);
        *below == Shape::Link && (is_remark || NO_LINK.contains(&key(word).as_str()))
    });
    if lacks_link {
        return false;
    }

    if columns.iter().any(|(own, below)| *own == Shape::Text && *below != Shape::Text) {
        return true;
    }

    let has_value = columns.iter().any(|(own, below)| own == below && *own != Shape::Text);
    let is_repeated = |(column, cell): (usize, &String)| {
        !cell.trim().is_empty() && rows.iter().any(|row| row.cell(column) == cell)
    };

    // `Lee, Ann` is one name, and so is `Lee, Ann, Jr.` among such names.
    let is_name = table.delimiter == b','
        && first.cell(1).starts_with(' ')
        && rows.iter().any(|row| row.cells.len() == 2);
    !(has_value || is_name || first.cells.iter().enumerate().any(is_repeated))
}

/// Returns true for a word above a single column of student numbers, usernames or email addresses.
pub(crate) fn is_heading_of_numbers(table: &Table) -> bool {
    let rows = sample(table);
    let is_identifier = |row: &Record| match &row.cells[..] {
        [cell] => matches!(Shape::of(cell), Shape::Number | Shape::Code | Shape::Email),
        _ => false,
    };
    matches!(&table.header.cells[..], [cell] if Shape::of(cell) == Shape::Text)
        && rows.len() > 1
        && rows.iter().all(is_identifier)
}
