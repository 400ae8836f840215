//! Lints for the page. The most important one ensures that untrusted text from links and files can never be
//! parsed as HTML or executed.

use regex::Regex;

use crate::sources::{assert_no_findings, is_comment, is_page, pattern, sources};

fn forbidden() -> Regex {
    pattern(
        r"(?x) \b(innerHTML|outerHTML|insertAdjacentHTML|setHTMLUnsafe|parseHTMLUnsafe|unsafeHTML|unsafeSVG|unsafeStatic)\b |
               \bdocument\.write(ln)?\b | \beval\( | \bnew\ Function\( | \bcreateContextualFragment\b | \bsrcdoc\b | javascript:",
    )
}

#[test]
fn the_page_never_parses_text_as_html_and_never_runs_it() {
    let forbidden = forbidden();
    let mut findings = Vec::new();
    for source in sources(is_page) {
        let hits = source.lines().filter_map(|(n, line)| Some((n, forbidden.find(line)?)));
        findings.extend(hits.map(|(n, hit)| source.at(n, format!("`{}`", hit.as_str()))));
    }
    assert_no_findings(&findings, "set textContent, or write a Lit template with the text as a value");
}

#[test]
fn the_page_has_no_unseeded_randomness() {
    let random = pattern(r"\bMath\.random\b|\bgetRandomValues\b|\brandomUUID\b");
    let mut findings = Vec::new();
    for source in sources(is_page) {
        let hits = source.lines().filter(|(_, line)| !is_comment(line) && random.is_match(line));
        findings.extend(hits.map(|(n, _)| source.at(n, "unseeded randomness")));
    }
    assert_no_findings(
        &findings,
        "all randomness must come from the seed: derive the value from the run, or use a counter",
    );
}

/// These modules run in Node, or inside a request that is already tracked, or don't use the page's modules.
const UNTRACKED: [&str; 4] = ["www/engine/", "www/package/", "www/workshop/cli/", "www/workshop/program/"];

#[test]
fn the_page_is_unsettled_while_a_module_loads() {
    let import = pattern(r#"(track\(\s*|typeof )?\bimport\("[^"]+"\)(\.[A-Z])?"#);
    let mut findings = Vec::new();
    for source in sources(|path| is_page(path) && !UNTRACKED.iter().any(|folder| path.starts_with(folder))) {
        let code = source.lines().filter(|(_, line)| !is_comment(line));
        // The groups match a tracked import and the two forms that only name a type.
        let is_bare = |found: regex::Captures| found.get(1).is_none() && found.get(2).is_none();
        let hits = code.filter(|(_, line)| import.captures_iter(line).any(is_bare));
        findings.extend(hits.map(|(n, _)| source.at(n, "`settled` wouldn't wait for this import")));
    }
    assert_no_findings(&findings, "write `track(import(…))`, with `track` from www/ui/pending.js");
}

/// The files that may start or stop the playback clock: those that perform actions, and the elements that
/// display a run.
const CLOCK_OWNERS: [&str; 6] = [
    "www/views/player/",
    "www/views/run/run-element.js",
    "www/playground/app/opener.js",
    "www/playground/modes/modes.js",
    "www/playground/sandbox/",
    "www/playground/embed/",
];

#[test]
fn only_the_clock_owners_control_playback() {
    let controls_clock =
        pattern(r"\bplayer\??\.(play|playUnlessPaused|pause|stopUntilAction|resetPlayback)\(");
    let mut findings = Vec::new();
    for source in sources(|path| is_page(path) && !CLOCK_OWNERS.iter().any(|owner| path.starts_with(owner))) {
        let hits = source.lines().filter(|(_, line)| controls_clock.is_match(line));
        findings.extend(hits.map(|(n, _)| source.at(n, "this file may not start or stop the clock")));
    }
    assert_no_findings(
        &findings,
        "use `presenter.actAndPlay` to act, `player.playTo` to play up to a position, or `player.hold` to pause",
    );
}

/// A self-contained example front end, which doesn't use the shared styles.
const SMALLEST: &str = "www/smallest.html";
/// The example article's styles, which stand for those of somebody else's site.
const ARTICLE: &str = "www/article.css";

#[test]
fn text_has_one_of_four_sizes() {
    let size = pattern(r"font(-size)?\s*:[^;:]*\d(px|r?em|pt|%|vw)");
    let known = pattern(r"var\(--s[1-4][^)]*\)"); // includes the fallback value used before scripts run
    let mut findings = Vec::new();
    for source in sources(|path| is_page(path) && path != SMALLEST && path != ARTICLE) {
        let hits = source.lines().filter(|(_, line)| size.is_match(&known.replace_all(line, "")));
        findings.extend(hits.map(|(n, line)| source.at(n, format!("`{}`", line.trim()))));
    }
    assert_no_findings(
        &findings,
        "use var(--s1) to var(--s4), for notes, body text, buttons and the headline (see www/ui/colour.js)",
    );
}
