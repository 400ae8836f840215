//! Parses the `names` line, which says what to call the servers.

use super::characters::is_in_word;
use super::cursor::{Cursor, excerpt};
use super::error::ParseResult;
use crate::limits;

/// What can stand between the two ends of a range. The hyphen comes last, because a name may contain one.
const RANGE_MARKS: [&str; 7] = [" to ", "–", "—", "…", "...", "..", "-"];

/// Parses the names after the keyword: a list such as `A, B and C`, or a range such as `S1 to S3`. The first is n1's.
pub(super) fn read(line: &mut Cursor<'_>) -> ParseResult<Vec<String>> {
    let mut words = Vec::new();
    let mut offsets = Vec::new();
    let mut first_comma = None;
    while words.is_empty() || !line.at_end() {
        offsets.push(line.here());
        let word = take_word(line);
        if word.is_empty() {
            return Err(line.unexpected("a name made of letters and digits, such as `S1`"));
        }

        words.push(word);
        for comma in [",", "，", "、"] {
            if line.eat(comma) {
                first_comma.get_or_insert(words.len());
            }
        }
    }

    let is_name = |n: &usize| words[*n] != "and" || *n == 0 || n + 1 == words.len();
    let listed: Vec<String> = (0..words.len()).filter(is_name).map(|n| words[n].clone()).collect();
    let names = range(&listed.join(" ")).unwrap_or(listed);
    if first_problem(&names).is_none() {
        return Ok(names);
    }

    // Stored scenarios may have a name such as `c1-c3`, which is only valid if it's taken literally.
    match first_problem(&words) {
        None => Ok(words),
        Some(_) if first_comma == Some(2) => {
            let message = format!("a name can't contain a space; write `{}`", excerpt(&words[..2].concat()));
            Err(line.error(offsets[0], message, ""))
        }
        Some((n, problem)) => Err(line.error(offsets[n], problem, "")),
    }
}

pub(super) fn is_in_name(c: char) -> bool {
    is_in_word(c) || c == '-'
}

fn take_word(line: &mut Cursor<'_>) -> String {
    let mut word = String::new();
    while line.peek_char().is_some_and(|c| is_in_name(c) || "–—….".contains(c)) {
        word.extend(line.next_char());
    }
    word
}

/// Returns the names in a range, whose end may be just a number, as in `S1–3`.
fn range(text: &str) -> Option<Vec<String>> {
    let (first, last) = RANGE_MARKS.iter().find_map(|mark| text.split_once(mark))?;
    let (first, last) = (first.trim(), last.trim());
    let stem = first.trim_end_matches(|c: char| c.is_ascii_digit());
    let digits = &first[stem.len()..];

    let nth = |n: u8| match first {
        "A" | "a" => Some(char::from(first.as_bytes()[0] + n).to_string()),
        _ => Some(format!("{stem}{:01$}", digits.parse::<u32>().ok()?.checked_add(n.into())?, digits.len())),
    };
    let mut names: Vec<String> = (0..limits::SERVERS).map_while(nth).collect();
    let end = names.iter().position(|name| name == last || name.strip_prefix(stem) == Some(last))?;
    names.truncate(end + 1);
    (end > 0).then_some(names)
}

/// Returns the index of the first invalid name, and what is wrong with it.
fn first_problem(names: &[String]) -> Option<(usize, String)> {
    names.iter().enumerate().find_map(|(n, name)| Some((n, problem_with(name, &names[..n])?)))
}

/// Returns the reason why a name can't follow the earlier ones, if there is one.
fn problem_with(name: &str, earlier: &[String]) -> Option<String> {
    let is_client = name.strip_prefix('c').is_some_and(|number| number.parse::<u8>().is_ok());
    // Captions keep saying `n1`, so it would be unclear which server they meant.
    let number = name.strip_prefix('n').and_then(|number| number.parse::<usize>().ok());
    let is_other_server = number.is_some_and(|number| number != earlier.len() + 1);

    if !name.chars().all(is_in_name) {
        Some("this isn't a valid name or range; write `S1 S2 S3` or `S1 to S3`".to_owned())
    } else if name.chars().count() > limits::SERVER_NAME {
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
