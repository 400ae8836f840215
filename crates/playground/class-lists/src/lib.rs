//! Reads a class list: the students' names and, for grading, their links.
//!
//! Teachers export these lists from spreadsheets, forms and gradebooks, or paste them together from emails.
//! `header` finds the header row, from the `headings` that it knows or from the `shape` of the cells. A list
//! that has one is read as a `table`, and any other list as `plain` lines. In both, `links` picks the
//! solution from each row.
//!
//! `consensus assign`, `consensus grade` and the npm package's `attack` all use this crate, so they agree on
//! who is in a list. `crates/cli/tests/cli/classes.rs` tests it through the first two.

mod header;
mod headings;
mod links;
mod plain;
mod shape;
mod spreadsheet;
mod table;

pub use links::Recogniser;
pub use spreadsheet::to_csv;

use serde::Serialize;
use table::Table;
use unicode_normalization::UnicodeNormalization as _;

/// The maximum number of headings that a message lists.
const MAX_LISTED: usize = 20;

/// One student's entry.
#[derive(Debug, Default, Serialize)]
pub struct Row {
    /// The line on which the entry starts, counting from 1.
    pub line: usize,
    /// The student's name, or an empty string.
    pub name: String,
    /// What else in the row the student's variant may have been assigned to, such as their number.
    pub aliases: Vec<String>,
    /// The link, which may be followed by other text, or the name of a scenario file.
    pub link: Option<String>,
    /// A message for the user if the row has several solutions.
    pub remark: Option<String>,
}

impl Row {
    /// Returns the name, followed by the aliases.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        std::iter::once(&self.name).chain(&self.aliases).map(String::as_str)
    }
}

/// The entries of a class list.
#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct List {
    /// The students, in the order of the list.
    pub rows: Vec<Row>,
    /// A message for the user if no heading shows which column identifies the students. Each name is then
    /// the whole row, apart from its link.
    pub doubt: Option<String>,
    /// True if the list has a header row that shows which column identifies the students.
    pub has_known_header: bool,
    /// A message for each row that was skipped because it isn't a student.
    pub skipped: Vec<String>,
}

/// Parses a class list. `column` is the value of `--column`.
///
/// # Errors
/// Fails if there is no such column, or if a quote isn't closed.
pub fn parse(file: &str, text: &str, column: Option<&str>, recognise: Recogniser) -> Result<List, String> {
    // A lone carriage return ends a line in files from older spreadsheets.
    let text = composed(text).replace("\r\n", "\n").replace('\r', "\n");
    let unpadded = spreadsheet::without_padding(&text);
    let (table, identities) = if let Some(column) = column {
        let (table, columns) = header::with_column(&unpadded, &composed(column))
            .ok_or_else(|| no_column(file, &text, column))?;
        (table, vec![columns])
    } else if let Some(table) = header::find(&unpadded) {
        let identities = table.headings.identities();
        (table, identities)
    } else {
        return Ok(List { rows: plain::rows(&text, 0, recognise), ..List::default() });
    };

    let is_clear = !identities.is_empty() || table.headings.is_name_and_link() || header::is_aligned(&table);
    let doubt = (!is_clear).then(|| unfamiliar(file, &table));
    let mut list = List { doubt, has_known_header: is_clear, ..List::default() };
    if table.header.cells.len() == 1 {
        return Ok(List { rows: plain::rows(&text, table.body_line - 1, recognise), ..list });
    }

    for record in table.records() {
        let line = record.line;
        if record.is_unclosed {
            return Err(format!("{file}:{line}: this row has a quotation mark that is never closed"));
        }

        let row = table.row(&record, &identities, column.is_none(), recognise);
        if let Some(label) = table.bookkeeping(&record).filter(|_| row.link.is_none()) {
            list.skipped.push(format!("{file}:{line}: skipped “{label}”, which isn't a student"));
        } else {
            list.rows.push(row);
        }
    }
    Ok(list)
}

/// Parses the entries in a command-line argument, which has no header.
pub fn of_argument(argument: &str, recognise: Recogniser) -> Vec<Row> {
    plain::rows(&composed(argument), 0, recognise)
}

/// Joins letters with their accents. Programs store `é` as either one character or two, and a student must
/// get the same variant from both.
pub fn composed(text: &str) -> String {
    text.nfc().collect()
}

fn unfamiliar(file: &str, table: &Table) -> String {
    format!(
        "{file}:{}: this looks like a header row, but it isn't clear which column identifies the students. \
         The headings are {}.\nChoose one with --column HEADING, or join several with --column \
         HEADING,HEADING. If this line is a student, add a header row above it.",
        table.header.line,
        listed(table)
    )
}

fn no_column(file: &str, text: &str, column: &str) -> String {
    let found = match header::find(text) {
        Some(table) => format!("its headings are {}", listed(&table)),
        None => "it doesn't seem to have a header row".to_owned(),
    };
    format!("{file}: the list has no column with the heading “{column}”; {found}")
}

fn listed(table: &Table) -> String {
    let headings: Vec<String> = table.header.filled().map(|heading| format!("“{heading}”")).collect();
    match headings.split_at_checked(MAX_LISTED) {
        Some((first, rest)) if !rest.is_empty() => format!("{} and {} more", first.join(", "), rest.len()),
        _ => headings.join(", "),
    }
}
