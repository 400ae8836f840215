//! The slug: an optional, human-readable prefix that shows what a link is about.

/// The maximum length of a slug.
pub(super) const MAX_LENGTH: usize = 60;

/// Converts a title to a slug of lowercase letters, digits and hyphens, truncated at a word boundary.
/// Non-ASCII letters are dropped, so the slug may be empty.
pub fn slug(title: &str) -> String {
    let mut slug = String::new();
    for word in title.split(is_separator) {
        let plain: String = word.chars().filter(char::is_ascii_alphanumeric).collect();
        if plain.is_empty() {
            continue;
        }
        if plain.len() + slug.len() >= MAX_LENGTH {
            break;
        }

        if !slug.is_empty() {
            slug.push('-');
        }
        slug.push_str(&plain.to_ascii_lowercase());
    }

    slug
}

/// Returns true for whitespace and for punctuation other than `'`. This is approximate, as slugs are
/// cosmetic.
fn is_separator(c: char) -> bool {
    let punctuation = c.is_ascii() && !c.is_ascii_alphanumeric() && c != '\'';
    punctuation || matches!(c, '\u{80}'..='\u{bf}' | '\u{2000}'..='\u{206f}' | '\u{3000}'..='\u{303f}')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slugs_are_lowercase_and_hyphenated() {
        assert_eq!(slug("A follower is cut off"), "a-follower-is-cut-off");
        assert_eq!(slug("What's \"n1\" <b>doing</b>?"), "whats-n1-b-doing-b");
        assert_eq!(slug("日本語"), "");
        assert!(slug(&"word ".repeat(100)).len() <= MAX_LENGTH);
    }
}
