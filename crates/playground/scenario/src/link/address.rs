//! Works out what a pasted link is for: a run, a lesson, a rule, a game or a plan.
//!
//! The page, the CLI and the libraries all read links through [`Address::parse`], so a link that opens in one
//! of them means the same in the others. Printing an address gives the fragment as the page would write it.

use super::envelope::Envelope;
use super::{LinkError, PROTOCOLS, pasted, story_page};
use crate::limits;
use std::fmt;

/// The newest edition of the games. The page imports the same file.
const GAME_EDITION: u32 = include!("game-edition.json");
/// The maximum number of positions at which a run's link is assumed to end.
const MAX_ENDS: usize = 200;
/// The maximum length of a lesson's name or a rule's address.
const MAX_NAME: usize = 120;

/// The destination of a link.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Address {
    /// A run or a comparison, either encoded with a valid checksum or as scenario text.
    Run(String),
    /// A lesson: `a-split-vote-elects-nobody/4`. Only the page knows which lessons exist.
    Lesson {
        /// The lesson's name.
        name: String,
        /// The step, or an empty string for the first one.
        step: String,
    },
    /// A game: `build-paxos-3=2.13.`.
    Game {
        /// The key of the protocol that the player builds.
        protocol: String,
        /// Where the game opens.
        start: GameStart,
    },
    /// A plan, in the planner's own syntax: `etcd/virginia=3`. It's empty for the default plan.
    Plan(String),
    /// A user's program and its run: `program1=…`. Only the page and the npm package can decode it.
    Program(String),
    /// Anything else, which is usually a run's link that was truncated or edited.
    Unknown(String),
    /// A protocol's sheet or a rule's story: `rules/raft/up-to-date-log/3`. Only the page has the stories.
    Rule(String),
}

/// Where a link opens a game.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum GameStart {
    /// At the progress that the browser has stored.
    Saved,
    /// At the first failure, as a challenge from a friend.
    Dare,
    /// After the cards that a player has tried.
    After {
        /// The edition of the rounds.
        edition: u32,
        /// A digit for each card, with a dot between rounds. A final dot has no meaning, because it's easily
        /// lost or added. The last card of a round shows whether the round was solved.
        cards: String,
    },
}

impl Address {
    /// Parses a URL or its fragment, ignoring the punctuation, escapes, line breaks and redirects that other
    /// programs add to links. The URL of a lesson's or a rule's own page means the same as its short link.
    ///
    /// # Errors
    /// Returns [`LinkError::Newer`] for a later edition of a game. A run's version is checked when it opens.
    pub fn parse(link: &str) -> Result<Address, LinkError> {
        let fragment = pasted::fragment(link);
        if let Some(text) = pasted::text_fragment(fragment) {
            return Ok(Address::Run(text));
        }

        let restored = pasted::restored(fragment);
        if is_program(&restored) {
            return Ok(Address::Program(restored));
        }
        // A slug can look like any other kind of link, so look for a valid checksum first.
        if let Some(code) = intact_code(&restored) {
            return Ok(Address::Run(code));
        }

        let text = pasted::unwrapped(&restored).to_ascii_lowercase();
        let address = game(&text)?.or_else(|| plan(&text)).or_else(|| rule(&text)).or_else(|| lesson(&text));
        Ok(address.or_else(|| page(link)).unwrap_or_else(|| Address::Unknown(code(&restored))))
    }
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Address::Run(fragment)
            | Address::Program(fragment)
            | Address::Rule(fragment)
            | Address::Unknown(fragment) => f.write_str(fragment),
            Address::Lesson { name, step } if step.is_empty() => f.write_str(name),
            Address::Lesson { name, step } => write!(f, "{name}/{step}"),
            Address::Game { protocol, start } => match start {
                GameStart::Saved => write!(f, "build-{protocol}"),
                GameStart::Dare => write!(f, "build-{protocol}-{GAME_EDITION}=dare"),
                GameStart::After { edition, cards } => write!(f, "build-{protocol}-{edition}={cards}"),
            },
            Address::Plan(text) if text.is_empty() => f.write_str("plan"),
            Address::Plan(text) => write!(f, "plan/{text}"),
        }
    }
}

/// Removes what can't be part of a run's link: parameters after `&`, line breaks and the markers that email
/// adds to them, and trailing punctuation.
fn code(text: &str) -> String {
    let own = text.split('&').next().unwrap_or_default();
    let own: String = own.chars().filter(|c| !c.is_whitespace() && !matches!(c, '>' | '=')).collect();
    own.trim_end_matches(|c: char| !c.is_ascii_alphanumeric()).to_owned()
}

/// Returns the run's link that the text starts with. A space may be a line break or the end of the link, so
/// this tries each possible end until the checksum matches.
fn intact_code(text: &str) -> Option<String> {
    let text = &text[..text.floor_char_boundary(2 * limits::LINK)];
    let is_end = |c: char| !c.is_ascii_alphanumeric() && !matches!(c, '-' | '_' | '.');
    let ends = text.match_indices(is_end).take(MAX_ENDS).chain([(text.len(), "")]);
    // Dots come last, so that a slug which happens to end in a checksum doesn't hide the code after it.
    let ends = ends.chain(text.match_indices('.').take(MAX_ENDS));
    ends.map(|(end, _)| code(&text[..end])).find(|code| {
        let payload = code.rsplit('.').next().unwrap_or_default();
        matches!(Envelope::open(payload), Ok(_) | Err(LinkError::Newer))
    })
}

/// Splits the text after the leading characters that satisfy `is_part`.
fn split_while(text: &str, is_part: impl Fn(char) -> bool) -> (&str, &str) {
    text.split_at(text.find(|c| !is_part(c)).unwrap_or(text.len()))
}

/// Returns true if a name ends before this text. After a hyphen or a dot, more letters would continue a slug
/// or start a run's code.
fn is_after_name(rest: &str) -> bool {
    !rest.trim_start_matches(['-', '.']).starts_with(char::is_alphanumeric)
}

fn is_program(text: &str) -> bool {
    let (version, rest) =
        split_while(text.strip_prefix("program").unwrap_or_default(), |c| c.is_ascii_digit());
    !version.is_empty() && rest.starts_with('=')
}

fn game(text: &str) -> Result<Option<Address>, LinkError> {
    let Some(named) = text.strip_prefix("build-") else { return Ok(None) };
    let (protocol, rest) = split_while(named, |c| c.is_ascii_lowercase());
    let (edition, value) = split_while(rest.trim_prefix('-'), |c| c.is_ascii_digit());
    if !PROTOCOLS.contains(&protocol) || !is_after_name(value) {
        return Ok(None);
    }

    // A new game's link ends with `=`, which may have been lost.
    let value = value.strip_prefix('=').unwrap_or_default();
    let start = match edition.parse() {
        _ if edition.is_empty() => GameStart::Saved,
        Ok(0) => GameStart::Saved,
        Ok(1..=GAME_EDITION) if value.starts_with("dare") => GameStart::Dare,
        Ok(edition @ 1..=GAME_EDITION) => GameStart::After { edition, cards: cards(value) },
        _ => return Err(LinkError::Newer),
    };

    Ok(Some(Address::Game { protocol: protocol.to_owned(), start }))
}

/// Returns the cards that the text starts with.
fn cards(text: &str) -> String {
    let is_card = |c: char| matches!(c, '0'..='4' | '.');
    let (first, rest) = split_while(text, is_card);
    // Address bars turn a line break into a space. More rounds after a space are the rest of the link.
    let (more, _) = split_while(rest.strip_prefix(' ').unwrap_or_default(), is_card);

    let mut cards = if more.contains('.') { format!("{first}{more}") } else { first.to_owned() };
    while cards.ends_with("..") || cards == "." {
        cards.pop();
    }
    cards
}

fn plan(text: &str) -> Option<Address> {
    let rest = text.strip_prefix("plan").filter(|rest| is_after_name(rest))?;
    let (own, _) = split_while(rest.strip_prefix('/').unwrap_or_default(), |c| !"&?|\"<>)]~".contains(c));
    Some(Address::Plan(own.trim_end_matches(|c: char| !c.is_alphanumeric()).to_owned()))
}

fn page(link: &str) -> Option<Address> {
    let short = story_page::short_link(link)?.to_ascii_lowercase();
    rule(&short).or_else(|| lesson(&short))
}

fn rule(text: &str) -> Option<Address> {
    let (path, rest) = split_while(text, |c| c.is_ascii_alphanumeric() || matches!(c, '-' | '/'));
    let path = path.trim_end_matches(['-', '/']);
    (path.starts_with("rules/") && path.len() <= MAX_NAME && is_after_name(rest))
        .then(|| Address::Rule(path.to_owned()))
}

/// Parses a lesson's address. Its name starts with a word and a hyphen, whereas a run's code starts with a
/// digit.
fn lesson(text: &str) -> Option<Address> {
    let (name, rest) = split_while(text, |c| c.is_ascii_alphanumeric() || c == '-');
    let name = name.trim_end_matches('-');

    let is_name = name.starts_with(|c: char| c.is_ascii_lowercase()) && name.contains('-');
    let (step, _) = split_while(rest.strip_prefix('/').unwrap_or_default(), |c| c.is_ascii_alphanumeric());
    (is_name && name.len() <= MAX_NAME && is_after_name(rest) && !rest.starts_with('='))
        .then(|| Address::Lesson { name: name.to_owned(), step: step.to_owned() })
}
