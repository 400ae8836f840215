//! Interns a program's names, because specs and views only hold `&'static str`.

use std::cell::RefCell;
use std::collections::BTreeSet;

/// Interned names are never freed, so their number and length are limited.
const MAX_NAMES: usize = 50_000;
const MAX_BYTES: usize = 100;

thread_local! {
    static NAMES: RefCell<BTreeSet<&'static str>> = const { RefCell::new(BTreeSet::new()) };
}

/// Returns a copy of a name that lives as long as the engine, truncated if it is very long.
pub(crate) fn intern(name: &str) -> &'static str {
    let name = &name[..name.floor_char_boundary(MAX_BYTES)];
    NAMES.with_borrow_mut(|names| match names.get(name) {
        Some(known) => *known,
        None if names.len() >= MAX_NAMES => "…",
        None => {
            let name: &'static str = name.to_owned().leak();
            names.insert(name);
            name
        }
    })
}
