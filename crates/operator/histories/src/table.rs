//! Parses histories exported from spreadsheets, with one row for each invocation or completion.

use crate::datum::Datum;

/// A table's column names and delimiter.
#[derive(Clone, Debug)]
pub(crate) struct Header {
    names: Vec<String>,
    delimiter: u8,
}

impl Header {
    /// Parses a line as a header. It must have `type` and `process` columns.
    pub(crate) fn of(line: &str) -> Option<Header> {
        b",;\t".iter().find_map(|delimiter| {
            let names: Vec<String> =
                cells(line, *delimiter)?.iter().map(|name| name.trim().to_lowercase()).collect();
            let has = |wanted: &str| names.iter().any(|name| name == wanted);
            (has("type") && has("process")).then_some(Header { names, delimiter: *delimiter })
        })
    }

    pub(crate) fn row(&self, line: &str) -> Result<Datum, String> {
        let cells = cells(line, self.delimiter).ok_or("expected a table row")?;
        let expected = self.names.len();
        let found = cells.len();
        if found != expected {
            return Err(format!("expected {expected} cells, as in the header; found {found}"));
        }

        let fields = self.names.iter().cloned().zip(cells.iter().map(|cell| datum(cell)));
        Ok(Datum::Map(fields.filter(|(name, _)| !name.is_empty()).collect()))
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

/// Parses a cell as JSON if possible, and as a string otherwise. An empty cell is null.
fn datum(cell: &str) -> Datum {
    match cell.trim() {
        "" => Datum::Nothing,
        text => match serde_json::from_str(text) {
            Ok(json) => Datum::of_json(json, 0),
            Err(_) => Datum::Text(text.to_owned()),
        },
    }
}
