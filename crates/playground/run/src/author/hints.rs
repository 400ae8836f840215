//! Warns about scenario text that parses and runs, but almost certainly isn't what the author meant.

use crate::author::Remark;
use scenario::{Line, Scenario, Source, TextPlace, has_values};
use sim::{Action, Place};

/// Returns a hint for each likely mistake in a scenario.
pub(super) fn hints(text: &str, source: &Source) -> Vec<Remark> {
    let Scenario { lines, config, .. } = &source.scenario;
    let text = scenario::with_line_feeds(text);
    let written: Vec<&str> = text.lines().collect();
    let line_of = |line: u32| written.get(line as usize - 1).copied().unwrap_or_default();

    let is_caption = |line: &str| line.trim_start().starts_with("caption");
    let named: Vec<&str> =
        written.iter().filter(|line| !is_caption(line)).flat_map(|line| servers(line, false)).collect();

    let mut remarks = Vec::new();
    for (number, (line, place)) in lines.iter().zip(&source.places).enumerate() {
        // Consecutive captions share the `expect` that follows the last one.
        let is_check = |line: Option<&Line>| matches!(line, Some(Line::Expect(_) | Line::ExpectViolation(_)));
        let after = lines[number + 1..].iter().find(|line| !matches!(line, Line::Caption(_)));
        let before = number.checked_sub(1).and_then(|before| lines.get(before));

        let hint = match line {
            Line::Act { action: Action::Partition(groups), .. } if is_whole(groups, config.servers) => {
                "this puts all servers in one group; separate the groups with `|`, as in `n1 | n2 n3`"
                    .to_owned()
            }
            Line::Caption(_) if !is_check(after) && !is_check(before) => {
                let unchecked =
                    servers(line_of(place.line), true).into_iter().find(|name| !named.contains(name));
                let Some(name) = unchecked else { continue };
                format!(
                    "nothing checks what this caption says about {name}; add an `expect`, or use a placeholder such as `{{leader}}`"
                )
            }
            _ if visible_text(line).into_iter().any(has_values) => {
                "placeholders only work in captions; here the braces will be shown literally".to_owned()
            }
            _ => continue,
        };

        remarks.push(Remark::at(Some(place), "hint", hint));
    }

    remarks
}

/// Returns a failure if the `names` line doesn't have one name for each server.
pub(super) fn wrong_names(text: &str, Scenario { names, config, .. }: &Scenario) -> Option<Remark> {
    let text = scenario::with_line_feeds(text);
    let (line, _) = (1..).zip(text.lines()).find(|(_, line)| line.trim_start().starts_with("names"))?;
    let servers = usize::from(config.servers);
    // A liar's second copy needs no name of its own.
    let needed = servers - usize::from(config.liar.is_some());

    let message = match &names[..] {
        [_, to, _] if to == "to" => {
            "this isn't a range like `S1 to S3` or `A to C`, so a server is called `to`".to_owned()
        }
        _ if names.len() > servers => {
            format!(
                "there are more names than servers, so no server is called `{}`",
                names[servers..].join("` or `")
            )
        }
        _ if names.len() < needed => format!(
            "this only names {} of the {needed} servers; list them all, or write a range such as `S1 to S{needed}`",
            names.len()
        ),
        _ => return None,
    };
    Some(Remark::at(Some(&TextPlace { line, column: 1 }), "failure", message))
}

/// Returns the user-visible text of any line other than a caption.
fn visible_text(line: &Line) -> Vec<&str> {
    match line {
        Line::Ask { question, answers } => [question]
            .into_iter()
            .chain(answers.iter().map(|answer| &answer.words))
            .map(String::as_str)
            .collect(),
        Line::Goal { words, .. } | Line::Invite { words, .. } => vec![words],
        _ => Vec::new(),
    }
}

/// Returns true if there is a single group, containing every server and no clients.
fn is_whole(groups: &[Vec<Place>], servers: u8) -> bool {
    let [group] = groups else { return false };
    let is_server = |place: &Place| matches!(place, Place::Server(_));
    servers > 1 && group.len() == usize::from(servers) && group.iter().all(is_server)
}

/// Returns the server names in a line, either inside or outside quotes. Placeholders are skipped.
fn servers(line: &str, quoted: bool) -> Vec<&str> {
    let parts = line.split('"').enumerate().filter(|(index, _)| (index % 2 == 1) == quoted);
    let plain = parts.flat_map(|(_, part)| {
        part.split('{').enumerate().map(|(index, piece)| match index {
            0 => piece,
            _ => piece.split_once('}').map_or_default(|(_, after)| after),
        })
    });

    let words = plain.flat_map(|part| part.split(|c: char| !c.is_ascii_alphanumeric()));
    words.filter(|word| is_server(word)).collect()
}

fn is_server(word: &str) -> bool {
    word.strip_prefix('n')
        .is_some_and(|digits| !digits.is_empty() && digits.bytes().all(|digit| digit.is_ascii_digit()))
}
