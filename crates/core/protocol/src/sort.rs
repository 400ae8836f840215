//! A stable sort that is compiled only once.
//!
//! The standard library's sorts are compiled again for every call, which adds about 2 kB to the engine's download each
//! time. This one is slower, so use it wherever the list is short or rarely sorted.

use std::cmp::Ordering;

/// Sorts a slice by a key. Items with equal keys keep their order.
pub fn sort_by_key<T, K: Ord>(items: &mut [T], key: impl Fn(&T) -> K) {
    let sources = swaps(items.len(), &|a, b| key(&items[a]).cmp(&key(&items[b])));
    for (target, source) in sources.into_iter().enumerate() {
        items.swap(target, source);
    }
}

/// Returns, for each position in turn, the position to swap it with. `compare` compares two original positions.
#[inline(never)]
fn swaps(count: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut sources: Vec<usize> = (0..count).collect();
    sources.sort_by(|a, b| compare(*a, *b));

    // An item that started before its target has been swapped away by then, so follow it.
    for target in 0..count {
        while sources[target] < target {
            sources[target] = sources[sources[target]];
        }
    }

    sources
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_short_list_is_sorted_as_the_standard_library_would() {
        for number in 0..4_u32.pow(6) {
            let mut items: Vec<(u32, u32)> = (0..6).map(|digit| (number >> (2 * digit) & 3, digit)).collect();
            let mut expected = items.clone();

            expected.sort_by_key(|(key, _)| *key);
            sort_by_key(&mut items, |(key, _)| *key);
            assert_eq!(items, expected);
        }
    }
}
