//! Parses the `names` line, which says what to call the servers on screen.

use super::cursor::Cursor;
use super::error::ParseResult;
use crate::limits;

/// Parses the names after the keyword, which may be separated by commas. The first is n1's.
pub(super) fn read(line: &mut Cursor<'_>) -> ParseResult<Vec<String>> {
    let mut names = Vec::new();
    while names.is_empty() || !line.at_end() {
        let at = line.here();
        let name = take_name(line);
        if name.is_empty() {
            return Err(line.unexpected("a name made of letters and digits, such as `S1`"));
        }
        if let Some(problem) = problem_with(&name, &names) {
            return Err(line.error(at, problem, ""));
        }

        names.push(name);
        line.eat(",");
    }
    Ok(names)
}

fn take_name(line: &mut Cursor<'_>) -> String {
    let mut name = String::new();
    while line.peek_char().is_some_and(|c| c.is_alphanumeric() || matches!(c, '-' | '_')) {
        name.extend(line.next_char());
    }
    name
}

/// Returns the reason why a name can't follow the earlier ones, if there is one.
fn problem_with(name: &str, earlier: &[String]) -> Option<String> {
    let is_client = name.strip_prefix('c').is_some_and(|number| number.parse::<u8>().is_ok());
    // Captions keep saying `n1`, so it would be unclear which server they meant.
    let number = name.strip_prefix('n').and_then(|number| number.parse::<usize>().ok());
    let is_other_server = number.is_some_and(|number| number != earlier.len() + 1);

    if name.chars().count() > limits::SERVER_NAME {
        Some(format!("this name is too long; the limit is {} characters", limits::SERVER_NAME))
    } else if is_client {
        Some(format!("`{name}` is the name of a client"))
    } else if is_other_server {
        Some(format!("`{name}` would be mistaken for another server"))
    } else if earlier.iter().any(|other| other == name) {
        Some(format!("two servers are called `{name}`"))
    } else if earlier.len() == usize::from(limits::SERVERS) {
        Some(format!("too many names; the limit is {} servers", limits::SERVERS))
    } else {
        None
    }
}
