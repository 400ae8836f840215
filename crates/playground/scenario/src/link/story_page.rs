//! Recognises the URL of a lesson's or a rule's own page, which is what Share gives on a published site.
//!
//! Figures do the same in `www/content/story-address.js`. Both are tested with `tests/data/addresses.txt`.

use super::pasted;

/// Returns the short link of the story whose page this is, with the step that the fragment names.
pub(super) fn short_link(link: &str) -> Option<String> {
    let url = pasted::restored_url(&link[link.find("://")?..]);
    let (address, fragment) = url.split_once('#').unwrap_or((&url, ""));

    // The playground itself may be in a folder called `lessons`, and so may an author's own files.
    let after_step = fragment.trim_start_matches(|c: char| c.is_ascii_digit());
    if is_own_link(fragment) || address.contains(".scenario") {
        return None;
    }

    // Some hosts drop `.html`, and a query or punctuation may follow.
    let mut paths = address.rsplit(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, '-' | '/'));
    let story = paths.find_map(story_at)?;
    let step = &fragment[..fragment.len() - after_step.len()];
    Some(if step.is_empty() { story } else { format!("{story}/{step}") })
}

/// Whether a fragment is more than a step. A run's code has letters, and its slug may be just a number.
fn is_own_link(fragment: &str) -> bool {
    let is_numeric = |c: char| "#_-0123456789".contains(c);
    let rest = fragment.trim_start_matches(is_numeric);
    let code = rest.strip_prefix('.').filter(|code| code.starts_with(|c: char| c.is_ascii_digit()));
    code.unwrap_or(rest).trim_start_matches(is_numeric).starts_with(|c: char| c.is_ascii_alphabetic())
}

/// Returns the story whose page a path ends with.
fn story_at(path: &str) -> Option<String> {
    let backwards: Vec<&str> = path.trim_end_matches('/').rsplitn(4, '/').collect();
    match backwards[..] {
        [lesson, "lessons", _, ..] => Some(lesson.to_owned()),
        [rule, protocol, "rules", _] => Some(format!("rules/{protocol}/{rule}")),
        _ => None,
    }
}
