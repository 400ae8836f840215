//! Decides whether two names could be spellings of the same student's name.

use unicode_normalization::UnicodeNormalization as _;
use unicode_normalization::char::is_combining_mark;

/// The length from which a word may have a typing mistake. Shorter words that differ are different names.
const MIN_MISTYPED: usize = 3;

/// Returns true if the names only differ in word order, accents, extra or shortened words, or a typing
/// mistake in a word. Similar numbers and email addresses belong to different students.
pub(crate) fn is_similar(one: &str, other: &str) -> bool {
    if one.contains('@') || other.contains('@') {
        return false;
    }

    let mut names = [words(one), words(other)];
    names.sort_by_key(Vec::len);
    let [fewer, mut unmatched] = names;
    !fewer.is_empty()
        && fewer.iter().all(|word| {
            let equal = unmatched.iter().position(|other| other == word);
            let found = equal.or_else(|| unmatched.iter().position(|other| is_similar_word(word, other)));
            found.map(|index| unmatched.swap_remove(index)).is_some()
        })
}

/// Turns “Lee, Ann” into “Ann Lee”. A name without exactly one comma stays as it is.
pub(crate) fn first_name_first(name: &str) -> String {
    match name.split(',').collect::<Vec<_>>()[..] {
        [last, first] if !name.contains(char::is_numeric) => format!("{} {last}", first.trim()),
        _ => name.to_owned(),
    }
}

/// Returns a name's words in lowercase and without accents.
fn words(name: &str) -> Vec<String> {
    let unaccented: String = name.to_lowercase().nfkd().filter(|c| !is_combining_mark(*c)).collect();
    unaccented
        .split(|c: char| !c.is_alphanumeric())
        .filter(|word| !word.is_empty())
        .map(str::to_owned)
        .collect()
}

fn is_similar_word(one: &str, other: &str) -> bool {
    if one.contains(char::is_numeric) || other.contains(char::is_numeric) {
        return false;
    }
    let length = one.chars().count().min(other.chars().count());
    one.starts_with(other)
        || other.starts_with(one)
        || (length >= MIN_MISTYPED && strsim::osa_distance(one, other) == 1)
}
