//! Writes CSV for spreadsheets, and recognises their special cells. Students often type their own names, so a
//! cell must never be evaluated as a formula.

use crate::header::DELIMITERS;

/// The characters that start a formula, including the full-width forms of East Asian keyboards.
const FORMULA_STARTS: [char; 8] = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];
/// The prefix that makes a spreadsheet treat a cell as text.
const TEXT_MARK: char = '\'';
/// A cell with one of these is quoted. Depending on its language, a spreadsheet also splits at `;` or a tab.
const SPECIAL: [char; 6] = [',', ';', '\t', '"', '\n', '\r'];

/// Formats a table as CSV, without a final line break.
pub fn to_csv(records: &[Vec<String>]) -> String {
    let line = |record: &Vec<String>| record.iter().map(|text| cell(text)).collect::<Vec<_>>().join(",");
    records.iter().map(line).collect::<Vec<_>>().join("\n")
}

fn cell(text: &str) -> String {
    let text = if is_formula(text) { format!("{TEXT_MARK}{text}") } else { text.to_owned() };
    // In a class list, an unquoted `# ` starts a comment.
    if text.contains(SPECIAL) || text.starts_with("# ") {
        format!("\"{}\"", text.replace('"', "\"\""))
    } else {
        text
    }
}

fn is_formula(text: &str) -> bool {
    text.trim_start().starts_with(FORMULA_STARTS)
}

/// Returns a cell's text without the prefix that [`to_csv`] may have added.
pub(crate) fn unprotected(cell: &str) -> &str {
    cell.strip_prefix(TEXT_MARK).filter(|text| is_formula(text)).unwrap_or(cell)
}

/// Returns true for the result of a failed formula, such as `#REF!`, which could pass for a link's fragment.
pub(crate) fn is_error(cell: &str) -> bool {
    cell == "#N/A"
        || (cell.starts_with('#') && cell.ends_with(['!', '?']) && !cell.contains(char::is_lowercase))
}

/// Removes the spaces between a delimiter and a quoted cell, as in `17, "Lee, Ann"`. A CSV parser only
/// recognises a quote that comes first in its cell.
pub(crate) fn without_padding(text: &str) -> String {
    let is_delimiter = |c: char| u8::try_from(c).is_ok_and(|byte| DELIMITERS.contains(&byte));
    let pieces: Vec<&str> = text.split('"').collect();

    // The pieces with an even index are outside quotes.
    let unpadded = pieces.iter().enumerate().map(|(index, piece)| {
        let trimmed = piece.trim_end_matches(' ');
        let is_closed = index + 2 < pieces.len();
        if index % 2 == 0 && is_closed && trimmed.ends_with(is_delimiter) { trimmed } else { piece }
    });
    unpadded.collect::<Vec<_>>().join("\"")
}
