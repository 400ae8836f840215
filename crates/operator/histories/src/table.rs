//! Parses histories exported from spreadsheets, with one row for each invocation or completion.

use crate::datum::Datum;

/// A table's column names and delimiter.
#[derive(Clone, Debug)]
pub(crate) struct Header {
    pub(crate) line: String,
    names: Vec<String>,
    delimiter: u8,
}

impl Header {
    /// Parses a line as a header. It must have `type` and `process` columns.
    pub(crate) fn of(line: &str) -> Option<Header> {
        // Creating a CSV reader is slow, and every line of a server's log gets here when the file is classified.
        if !line.to_lowercase().contains("process") {
            return None;
        }

        b",;\t".iter().find_map(|&delimiter| {
            let names: Vec<String> =
                cells(line, delimiter)?.iter().map(|name| name.trim().to_lowercase()).collect();
            let has = |wanted: &str| names.iter().any(|name| name == wanted);
            (has("type") && has("process")).then_some(Header { line: line.to_owned(), names, delimiter })
        })
    }

    pub(crate) fn row(&self, line: &str) -> Result<Datum, String> {
        let cells = cells(line, self.delimiter).ok_or("expected a table row")?;
        let expected = self.names.len();
        let found = cells.len();
        if found != expected {
            return Err(format!("expected {expected} cells, as in the header; found {found}"));
        }

        // An empty cell is a missing field, which doesn't always mean the same as null.
        let fields = self.names.iter().zip(cells.iter().map(|cell| cell.trim()));
        let fields = fields.filter(|(name, cell)| !name.is_empty() && !cell.is_empty());
        Ok(Datum::Map(fields.map(|(name, cell)| (name.clone(), datum(name, cell))).collect()))
    }
}

fn cells(line: &str, delimiter: u8) -> Option<Vec<String>> {
    let mut reader = csv::ReaderBuilder::new()
        .delimiter(delimiter)
        .has_headers(false)
        .buffer_capacity(line.len().clamp(64, 8192))
        .from_reader(line.as_bytes());
    let row = reader.records().next()?.ok()?;
    Some(row.iter().map(ToOwned::to_owned).collect())
}

/// Parses a cell as JSON if possible, and as a string otherwise.
fn datum(name: &str, cell: &str) -> Datum {
    // As JSON, `1.250` would lose what shows that the point may separate thousands.
    if name == "time" && cell.starts_with(|c: char| c.is_ascii_digit()) {
        return Datum::Text(cell.to_owned());
    }
    serde_json::from_str(cell).map_or_else(|_| Datum::Text(cell.to_owned()), |json| Datum::of_json(json, 0))
}
