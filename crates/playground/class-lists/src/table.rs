//! Reads the rows below a header.

use crate::Row;
use crate::headings::{Headings, key};
use crate::links::{self, Link, Recogniser, find_link};
use crate::spreadsheet::{is_error, unprotected};

/// The labels that start the rows below the students in a spreadsheet, in the form of a [`key`].
const SUMMARIES: &[&str] =
    &["total", "totals", "grandtotal", "average", "classaverage", "groupaverage", "overallaverage"];
/// The label of a gradebook's row of maximum scores.
const POINTS: &str = "pointspossible";
/// The names of the account that Canvas adds for a teacher's preview.
const TEST_STUDENT: &[&str] = &["studenttest", "teststudent"];

/// A row's cells.
#[derive(Default)]
pub(crate) struct Record {
    /// The line on which the row starts, counting from 1.
    pub(crate) line: usize,
    pub(crate) cells: Vec<String>,
    /// True if an opening quote has swallowed the rest of the list.
    pub(crate) is_unclosed: bool,
    /// True if the row starts with `# `, outside quotes.
    starts_with_hash: bool,
}

impl Record {
    pub(crate) fn cell(&self, column: usize) -> &str {
        self.cells.get(column).map_or_default(String::as_str)
    }

    /// Returns the text of the cells that aren't blank.
    pub(crate) fn filled(&self) -> impl Iterator<Item = String> {
        (0..self.cells.len()).map(|column| self.joined([column])).filter(|text| !text.is_empty())
    }

    /// Returns the first cell that isn't blank.
    pub(crate) fn label(&self) -> String {
        self.filled().next().unwrap_or_default()
    }

    /// Returns the words in these columns, separated by single spaces.
    fn joined(&self, columns: impl IntoIterator<Item = usize>) -> String {
        let words = columns.into_iter().flat_map(|column| unprotected(self.cell(column)).split_whitespace());
        words.collect::<Vec<_>>().join(" ")
    }
}

/// Splits text into rows, keeping track of lines because a quoted cell may span several.
struct Records<'a> {
    reader: csv::Reader<&'a [u8]>,
    /// The text that hasn't been read, and the number of its first line.
    rest: &'a str,
    line: usize,
}

impl<'a> Records<'a> {
    fn of(text: &'a str, line: usize, delimiter: u8) -> Records<'a> {
        let mut builder = csv::ReaderBuilder::new();
        builder.has_headers(false).flexible(true).delimiter(delimiter);
        Records { reader: builder.from_reader(text.as_bytes()), rest: text, line }
    }
}

impl Iterator for Records<'_> {
    type Item = Record;

    fn next(&mut self) -> Option<Record> {
        let start = self.reader.position().byte();
        let cells = self.reader.records().next()?.ok()?;
        let length = usize::try_from(self.reader.position().byte() - start).ok()?;
        let (read, rest) = self.rest.split_at_checked(length)?;
        let text = read.trim_start_matches('\n');
        let line = self.line + (read.len() - text.len());

        self.line += read.matches('\n').count();
        self.rest = rest;
        Some(Record {
            line,
            cells: cells.iter().map(str::to_owned).collect(),
            is_unclosed: rest.is_empty()
                && text.trim_end().contains('\n')
                && text.matches('"').count() % 2 == 1,
            starts_with_hash: text.starts_with("# "),
        })
    }
}

/// A header row and the text below it.
pub(crate) struct Table<'a> {
    pub(crate) header: Record,
    pub(crate) headings: Headings,
    pub(crate) delimiter: u8,
    body: &'a str,
    /// The line on which the body starts, counting from 1.
    pub(crate) body_line: usize,
}

impl<'a> Table<'a> {
    /// Reads the first row of `text`, which is on this line of the list, as a header.
    pub(crate) fn starting(text: &'a str, line: usize, delimiter: u8) -> Table<'a> {
        let mut records = Records::of(text, line, delimiter);
        let header = records.next().filter(|header| !header.is_unclosed).unwrap_or_default();
        // The last line of a list may not end with a line break.
        let body_line = records.line.max(line + 1);
        Table { headings: Headings::of(&header.cells), header, delimiter, body: records.rest, body_line }
    }

    /// Returns the rows below the header, without blank rows, comments and repeats of the header.
    pub(crate) fn records(&self) -> impl Iterator<Item = Record> {
        Records::of(self.body, self.body_line, self.delimiter).filter(|record| {
            let is_header = record.cells.iter().map(|cell| key(cell)).eq(self.headings.keys.iter().cloned());
            !is_header && !self.is_comment(record) && record.cells.iter().any(|cell| !key(cell).is_empty())
        })
    }

    /// Returns true for a row that has been commented out. In a row with a link, `# ` may just be the start of
    /// an answer, unless it's in front of the student's name.
    fn is_comment(&self, record: &Record) -> bool {
        let is_answer = || {
            let identities = self.headings.identities().concat();
            !identities.is_empty()
                && !identities.contains(&0)
                && record.cells.iter().skip(1).any(|cell| find_link(cell).is_some())
        };
        record.starts_with_hash && !is_answer()
    }

    /// Returns the label of a row that a gradebook or a spreadsheet has added to the students.
    pub(crate) fn bookkeeping(&self, record: &Record) -> Option<String> {
        let label = record.filled().find(|cell| !key(cell).is_empty())?;
        if SUMMARIES.contains(&key(&label).as_str()) {
            return Some(label);
        }
        record.filled().find(|cell| key(cell) == POINTS).or_else(|| self.added_by_canvas(record))
    }

    /// Returns the label of a row that Canvas has added to its gradebook.
    fn added_by_canvas(&self, record: &Record) -> Option<String> {
        self.headings.column("SIS Login ID")?;
        let name = record.cell(self.headings.column("Student")?);
        if TEST_STUDENT.contains(&key(name).as_str()) {
            return Some(name.to_owned());
        }
        // The rows above the students have a translated label that is indented or empty, and no ID.
        let is_indented = name.chars().next().is_none_or(char::is_whitespace);
        (is_indented && record.cell(self.headings.column("ID")?).trim().is_empty()).then(|| record.label())
    }

    /// Reads a student's row. The first of the `identities` gives the name, and the others give aliases.
    pub(crate) fn row(
        &self,
        record: &Record,
        identities: &[Vec<usize>],
        may_be_whole: bool,
        recognise: Recogniser,
    ) -> Row {
        let width = record.cells.len();
        let links = self.links(record, recognise);
        let link = links::choose(&links, self.headings.link());
        let link_column = link.map(|link| link.column).or(self.headings.link()).unwrap_or(width);

        let mut names: Vec<String> =
            identities.iter().map(|columns| record.joined(columns.iter().copied())).collect();
        if may_be_whole {
            // Without a header, `assign` takes a whole line as the name. The answers may have one anyway.
            names.push(record.joined((0..width).filter(|column| *column != link_column)));
            names.push(record.joined(0..link_column));
        }

        let mut names = names.into_iter();
        Row {
            line: record.line,
            name: names.next().unwrap_or_default(),
            aliases: names.filter(|alias| !alias.is_empty()).collect(),
            link: link.map(|link| link.text.to_owned()),
            remark: link.and_then(|link| links::remark(&links, &self.describe(link))),
        }
    }

    /// Returns the links in a row that the student may have meant to hand in.
    fn links<'r>(&self, record: &'r Record, recognise: Recogniser) -> Vec<Link<'r>> {
        // Brightspace writes `#` before each username, which then looks like a link's fragment.
        let identities = self.headings.identities().concat();
        let is_username = |column: usize, cell: &str| {
            identities.contains(&column) && cell.trim_start().starts_with('#') && recognise(cell).is_none()
        };

        let cells = record.cells.iter().enumerate();
        let cells = cells.filter(|(column, cell)| !is_error(cell) && !is_username(*column, cell));
        let links = cells.flat_map(|(column, cell)| links::in_cell(cell, column, recognise));
        links.filter(|link| !link.is_unrelated() || Some(link.column) == self.headings.link()).collect()
    }

    /// Says where in its row a link is.
    fn describe(&self, link: &Link) -> String {
        match self.header.joined([link.column]).as_str() {
            "" => format!("the one in column {}", link.column + 1),
            heading => format!("the one under “{heading}”"),
        }
    }
}
