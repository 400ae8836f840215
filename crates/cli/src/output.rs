//! Writes the CLI's output. On a terminal, prose is wrapped and coloured (`NO_COLOR` turns the colours off).
//! Control characters from the input are always escaped.

use clap::builder::styling::{AnsiColor, Style};
use std::borrow::Cow;
use std::io::{self, ErrorKind, IsTerminal as _, Write};
use textwrap::{Options, WordSeparator, WordSplitter, WrapAlgorithm, fill, termwidth};

pub(crate) const PLAIN: Style = Style::new();
pub(crate) const NAME: Style = Style::new().bold();
pub(crate) const GOOD: Style = AnsiColor::Green.on_default();
pub(crate) const BAD: Style = AnsiColor::Red.on_default();
pub(crate) const WARNING: Style = AnsiColor::Yellow.on_default();

/// Prints text without wrapping, for output that may be parsed or copied.
pub(crate) fn print(text: &str) {
    exit_on_error(writeln!(io::stdout(), "{}", escape_controls(text)));
}

/// Prints serialized JSON, or reports the serialization error.
pub(crate) fn print_json(written: serde_json::Result<String>) {
    match written {
        Ok(text) => print(&text),
        Err(error) => print_stderr(&error.to_string()),
    }
}

/// Prints prose, wrapped to the terminal's width.
pub(crate) fn print_prose(text: &str) {
    print_styled(&[(PLAIN, text)]);
}

/// Prints prose with a separate style for each part.
pub(crate) fn print_styled(parts: &[(Style, &str)]) {
    let styled = |(style, text): &(Style, &str)| format!("{style}{}{style:#}", escape_controls(text));
    let text: String = parts.iter().map(styled).collect();
    exit_on_error(writeln!(anstream::stdout(), "{}", wrapped(&text, io::stdout().is_terminal())));
}

/// Wraps text to the terminal's width. Continuation lines keep their indentation, and words and URLs are
/// never split.
fn wrapped(text: &str, is_terminal: bool) -> Cow<'_, str> {
    if !is_terminal {
        return text.into();
    }

    let width = termwidth();
    let fit = |line: &str| {
        let indent = &line[..line.len() - line.trim_start_matches(' ').len()];
        let options = Options::new(width)
            .subsequent_indent(indent)
            .break_words(false)
            .word_separator(WordSeparator::AsciiSpace)
            .word_splitter(WordSplitter::NoHyphenation)
            .wrap_algorithm(WrapAlgorithm::FirstFit);
        fill(line, options)
    };
    text.split('\n').map(fit).collect::<Vec<_>>().join("\n").into()
}

/// Exits on a write error such as a full disk. A closed pipe is ignored.
fn exit_on_error(printed: io::Result<()>) {
    match printed {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => {
            eprintln!("standard output: {error}");
            std::process::exit(2);
        }
        _ => {}
    }
}

/// Prints an error or a status message to standard error.
pub(crate) fn print_stderr(text: &str) {
    eprintln!("{}", wrapped(&escape_controls(text), io::stderr().is_terminal()));
}

/// Escapes control characters, which an untrusted file could use to clear the screen or hide a verdict.
pub(crate) fn escape_controls(text: &str) -> String {
    let is_unsafe = |c: char| playground::is_refused(c) && !matches!(c, '\n' | '\t');
    if !text.contains(is_unsafe) {
        return text.to_owned();
    }
    text.chars().map(|c| if is_unsafe(c) { c.escape_unicode().to_string() } else { c.into() }).collect()
}
