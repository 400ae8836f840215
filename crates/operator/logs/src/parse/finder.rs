//! Searches a line for many keywords in a single pass. It's optimised for lines that contain none.

/// Keywords, indexed by their first three bytes. Two bytes wouldn't tell thousands of phrases apart.
pub(crate) struct Finder<T> {
    /// For each hash of three bytes, an index into `words`, or 0 if no keyword starts that way.
    buckets: Vec<u16>,
    words: Vec<Vec<(&'static str, T)>>,
}

impl<T: Copy> Finder<T> {
    /// Builds a finder. Each keyword must be at least three bytes long.
    pub(crate) fn new(all: impl Iterator<Item = (&'static str, T)>) -> Finder<T> {
        let mut finder = Finder { buckets: vec![0; 1 << 17], words: vec![Vec::new()] };
        for (word, value) in all {
            let bucket = &mut finder.buckets[hash(word.as_bytes())];
            if *bucket == 0 {
                finder.words.push(Vec::new());
                *bucket = u16::try_from(finder.words.len() - 1).unwrap_or(u16::MAX);
            }
            finder.words[usize::from(*bucket)].push((word, value));
        }
        finder
    }

    /// Returns the value of the first keyword in the text.
    pub(crate) fn find(&self, text: &str) -> Option<T> {
        self.all(text).next().map(|(_, value)| value)
    }

    /// Returns the end offset and the value of each keyword in the text, in order.
    pub(crate) fn all(&self, text: &str) -> impl Iterator<Item = (usize, T)> {
        let bytes = text.as_bytes();
        // Few positions start a keyword. Skipping the others is the parser's hottest loop.
        let slots =
            bytes.array_windows::<3>().map(|three| usize::from(self.buckets[hash(three)])).enumerate();
        slots.filter(|(_, slot)| *slot != 0).flat_map(move |(at, slot)| {
            let is_match = move |word: &[u8]| {
                bytes.get(at + word.len() - 1) == word.last() && bytes[at..].starts_with(word)
            };
            let found = self.words[slot].iter().filter(move |(word, _)| is_match(word.as_bytes()));
            found.map(move |(word, value)| (at + word.len(), *value))
        })
    }
}

fn hash(bytes: &[u8]) -> usize {
    (usize::from(bytes[0]) << 9) ^ (usize::from(bytes[1]) << 5) ^ usize::from(bytes[2])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_earliest_match_wins() {
        let finder = Finder::new([("vote", 1), ("voter", 2), ("term", 3)].into_iter());
        let texts = ["a vote in term 3", "term: a vote", "vo", "", "terminal"];
        assert_eq!(texts.map(|text| finder.find(text)), [Some(1), Some(3), None, None, Some(3)]);
    }
}
