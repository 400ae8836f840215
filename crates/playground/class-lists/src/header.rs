//! Finds a class list's header row, which may be below a title but comes before the first link.

use crate::headings::Headings;
use crate::links::find_link;
use crate::plain::is_entry;
use crate::shape;
use crate::table::Table;

/// The characters that may separate a table's cells.
pub(crate) const DELIMITERS: [u8; 4] = *b"|,;\t";
/// The maximum number of title lines above a header row.
const MAX_TITLE_LINES: usize = 10;

/// A line near the top of the list, read as the header of a table with each delimiter.
struct Candidate<'a> {
    tables: Vec<Table<'a>>,
    /// True if the line contains a link. That makes it a student, unless it has several known headings.
    has_link: bool,
}

fn candidates(text: &str) -> Vec<Candidate<'_>> {
    let mut candidates = Vec::new();
    let mut rest = text;
    for (number, line) in (1..).zip(text.split_inclusive('\n')).take(MAX_TITLE_LINES + 1) {
        let has_link = find_link(line).is_some();
        if line.contains(char::is_alphanumeric) && !line.starts_with("sep=") {
            let tables = DELIMITERS.map(|delimiter| Table::starting(rest, number, delimiter)).into();
            candidates.push(Candidate { tables, has_link });
        }

        if has_link {
            break;
        }
        rest = &rest[line.len()..];
    }
    candidates
}

/// Returns the table that has the column with this heading, and that column. Several headings may be
/// separated by commas.
pub(crate) fn with_column<'a>(text: &'a str, wanted: &str) -> Option<(Table<'a>, Vec<usize>)> {
    let with_columns = |table: Table<'a>| {
        let several = || wanted.split(',').map(|heading| table.headings.column(heading)).collect();
        let columns = table.headings.column(wanted).map(|column| vec![column]).or_else(several)?;
        Some((table, columns))
    };
    candidates(text).into_iter().find_map(|Candidate { tables, .. }| {
        tables.into_iter().filter_map(with_columns).max_by_key(|(table, _)| table.header.cells.len())
    })
}

/// Returns the table that the list consists of, or `None` if it has no header row.
pub(crate) fn find(text: &str) -> Option<Table<'_>> {
    let mut tables = Vec::new();
    for Candidate { tables: readings, has_link } in candidates(text) {
        let table =
            readings.into_iter().max_by_key(|table| (table.headings.known(), table.header.cells.len()))?;
        if table.headings.known() > 1 || (!has_link && (table.headings.has_standard() || is_aligned(&table)))
        {
            return Some(table);
        }
        if !has_link && is_entry(table.header.label().as_str()) {
            tables.push(table);
        }
    }

    // A single unusual heading could also be a title or somebody's name, so the cells below it come first.
    let by_shape = tables.iter().position(shape::is_table).filter(|index| shape::has_header(&tables[*index]));
    let by_heading = || {
        tables.iter().enumerate().position(|(index, Table { headings, header, .. })| {
            let is_alone = header.cells.len() == 1;
            let names_students = !headings.identities().is_empty();
            (names_students && is_alone) || (index == 0 && (names_students || headings.link().is_some()))
        })
    };
    let by_column = || tables.first().is_some_and(shape::is_heading_of_numbers).then_some(0);

    let index = by_shape.or_else(by_heading).or_else(by_column)?;
    Some(tables.swap_remove(index))
}

/// Returns true for a header whose columns are aligned with spaces, so that they end up in one cell.
pub(crate) fn is_aligned(table: &Table) -> bool {
    let [cell] = &table.header.cells[..] else { return false };
    let words: Vec<&str> = cell.split_whitespace().collect();
    words.len() > 1 && Headings::of(&words).known() == words.len()
}
