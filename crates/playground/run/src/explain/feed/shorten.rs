//! Shortens a command for a sentence. The label never exceeds [`MAX_WIDTH`], and keeps what sets the command apart.

use std::ops::Range;
use unicode_segmentation::UnicodeSegmentation;

/// The widest label that fits in a title on a phone, in tenths of an em. That's 25 ordinary letters.
const MAX_WIDTH: usize = 150;
/// How many letters a long command keeps at its start and at its end, where its value is. Wide letters get half of that.
const KEPT_AT_START: usize = 8;
const KEPT_AT_END: usize = 12;

/// Keeps both ends of a label. If any of the others has the same ends, it also keeps the word in which they differ.
pub(super) fn shortened(text: &str, others: impl Iterator<Item = String>) -> String {
    let letters = Letters::of(text);
    let count = letters.count();
    let ends = |scale: usize| (count.min(KEPT_AT_START / scale), count.saturating_sub(KEPT_AT_END / scale));
    let keeping = |(head, tail): (usize, usize)| letters.keep(&[0..head, tail..count]);

    let (head, tail) = if fits(&keeping(ends(1))) { ends(1) } else { ends(2) };
    let usual = keeping((head, tail));
    if usual == text {
        return usual;
    }

    let (start, end) = (letters.slice(0..head), letters.slice(tail..count));
    let alike = others.filter(|other| other != text && other.starts_with(start) && other.ends_with(end));
    let differences: Vec<usize> = alike.map(|other| letters.first_difference(&other)).collect();
    let (Some(&first), Some(&last)) = (differences.iter().min(), differences.iter().max()) else {
        return usual;
    };

    let longer = keeping((letters.end_of_word(last), tail));
    if fits(&longer) { longer } else { around(&letters, first, head, tail) }
}

/// Keeps the word around a letter, along with the command's value. If the letter is in the value, it keeps the key.
fn around(letters: &Letters<'_>, letter: usize, head: usize, tail: usize) -> String {
    let count = letters.count();
    let (key, value) = match (0..count).find(|n| letters.at(*n) == "=") {
        Some(equals) if equals < letter => (0..head.min(equals + 1), count..count),
        equals => (0..0, tail.max(equals.unwrap_or(tail))..count),
    };

    // What precedes the word often says what it means, as in `replica-2` or `port:80`.
    let word_end = letters.end_of_word(letter);
    let label = |length: usize| {
        let end = word_end.min(letter + length);
        let earliest = end.saturating_sub(length);
        let start = (earliest..letter).find(|n| letters.starts_word(*n)).unwrap_or(earliest);
        letters.keep(&[key.clone(), start..end, value.clone()])
    };
    (2..=KEPT_AT_START + KEPT_AT_END).rev().map(label).find(|label| fits(label)).unwrap_or_else(|| label(1))
}

/// Estimates whether a label is narrow enough, since the engine can't measure a font.
fn fits(label: &str) -> bool {
    let width = |letter: &str| match letter.chars().next().unwrap_or_default() {
        '…' => 8,
        // Chinese, the scripts of India and emoji all come after the alphabets.
        '\u{800}'.. => 12,
        'M' | 'W' | '@' | '%' => 10,
        first if first.is_uppercase() || "mwжмфшщыю".contains(first) => 8,
        first if first.is_ascii_punctuation() || "ijlt ".contains(first) => 5,
        _ => 6,
    };
    label.graphemes(true).map(width).sum::<usize>() <= MAX_WIDTH
}

/// A string as the letters that a user sees, so that an emoji or a syllable stays in one piece.
struct Letters<'a> {
    text: &'a str,
    /// The byte offset of each letter, followed by that of the text's end.
    offsets: Vec<usize>,
}

impl<'a> Letters<'a> {
    fn of(text: &'a str) -> Letters<'a> {
        let offsets = text.grapheme_indices(true).map(|(offset, _)| offset).chain([text.len()]).collect();
        Letters { text, offsets }
    }

    fn count(&self) -> usize {
        self.offsets.len() - 1
    }

    fn slice(&self, letters: Range<usize>) -> &'a str {
        &self.text[self.offsets[letters.start]..self.offsets[letters.end]]
    }

    fn at(&self, letter: usize) -> &'a str {
        self.slice(letter..letter + 1)
    }

    /// Returns the first letter that another text doesn't share, or the last one if it shares them all.
    fn first_difference(&self, other: &str) -> usize {
        let shared = self.text.bytes().zip(other.bytes()).take_while(|(own, theirs)| own == theirs).count();
        self.offsets.partition_point(|offset| *offset <= shared).min(self.count()) - 1
    }

    fn is_in_word(&self, letter: usize) -> bool {
        self.at(letter).starts_with(char::is_alphanumeric)
    }

    fn starts_word(&self, letter: usize) -> bool {
        self.is_in_word(letter) && (letter == 0 || !self.is_in_word(letter - 1))
    }

    fn end_of_word(&self, letter: usize) -> usize {
        (letter + 1..self.count()).find(|n| !self.is_in_word(*n)).unwrap_or(self.count())
    }

    /// Joins some ranges of letters, with an ellipsis for each gap of more than one letter. They may overlap.
    fn keep(&self, ranges: &[Range<usize>]) -> String {
        let mut label = String::new();
        let mut done = 0;
        for range in ranges.iter().chain([&(self.count()..self.count())]) {
            if range.start > done + 1 {
                label.push('…');
                done = range.start;
            }

            label.push_str(self.slice(done..range.end.max(done)));
            done = range.end.max(done);
        }
        label
    }
}

#[cfg(test)]
mod tests {
    use super::{fits, shortened};

    fn labels<T: AsRef<str>>(texts: &[T]) -> Vec<String> {
        let all = || texts.iter().map(|text| text.as_ref().to_owned());
        all().map(|text| shortened(&text, all())).collect()
    }

    #[test]
    fn a_long_command_keeps_its_ends() {
        assert_eq!(
            labels(&[
                "config/cluster/leader=node-b",
                "config/cluster/leader=node-c",
                "twenty-one=characters",
                ""
            ]),
            ["config/c…eader=node-b", "config/c…eader=node-c", "twenty-one=characters", ""]
        );
    }

    #[test]
    fn commands_with_the_same_ends_keep_what_differs() {
        let accounts = ["account:1001:balance=100", "account:2002:balance=100"];
        assert_eq!(labels(&accounts), accounts);

        let keys = [1, 2].map(|n| format!("/services/payments/replica-{n}/status=healthy"));
        assert_eq!(labels(&keys), ["…replica-1…=healthy", "…replica-2…=healthy"]);

        let orders = [1041, 1042].map(|n| format!("заказы/север/{n}/склад/статус=отправлен"));
        assert_eq!(labels(&orders), ["…север/1041…=отправлен", "…север/1042…=отправлен"]);

        let values =
            [3, 5].map(|n| format!(r#"cfg={{"name":"checkout","replicas":{n},"zone":"europe-west"}}"#));
        assert_eq!(labels(&values), [r#"cfg=…replicas":3…"#, r#"cfg=…replicas":5…"#]);
    }

    #[test]
    fn a_label_fits_and_keeps_its_letters_whole_wherever_the_commands_differ() {
        for letter in ["a", "W", "ж", "名", "स्थि", "👩‍👩‍👧", "🇬🇧", "e\u{301}"] {
            for (before, after) in (0..30).flat_map(|before| [0, 7, 30].map(|after| (before, after))) {
                for shape in ["k=_", "_=1", "_"] {
                    let text = |n| {
                        shape.replace('_', &format!("{}{n}{}", letter.repeat(before), letter.repeat(after)))
                    };
                    let pair = labels(&[text(8), text(9)]);

                    assert_ne!(pair[0], pair[1]);
                    assert!(fits(&pair[0]), "{}", pair[0]);
                    assert!(pair[0].replace(letter, "").chars().all(|c| "k=18…".contains(c)), "{}", pair[0]);
                }
            }
        }
    }
}
