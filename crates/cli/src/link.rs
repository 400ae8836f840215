//! `consensus link` and `consensus text`: convert between scenario text and links.

use crate::examples;
use crate::input::open;
use crate::output::print;

/// Convert a scenario to a link
#[derive(clap::Args)]
#[command(after_help = examples!(
    "consensus link crash.scenario"
    "consensus link crash.scenario --page https://playground.example/"
))]
pub(crate) struct LinkArguments {
    /// A file, or `-` for standard input
    #[arg(value_hint = clap::ValueHint::FilePath)]
    file: String,
    /// The URL of the page, to print a complete link
    #[arg(long, value_name = "URL", default_value = "", hide_default_value = true)]
    page: String,
}

/// Convert a link to scenario text
#[derive(clap::Args)]
#[command(after_help = examples!("consensus text \"https://example.org/play/#134…\" > crash.scenario"))]
pub(crate) struct TextArguments {
    /// A full URL, or the part after the #
    link: String,
}

/// Prints a link.
///
/// # Errors
/// Fails if the scenario can't be opened or is too long for a link.
pub(crate) fn link(arguments: &LinkArguments) -> Result<bool, String> {
    let mut opened = open(&arguments.file)?;
    // The link opens at the scenario's own `open at` position.
    let opens = opened.run.scenario().open_at;
    print(&on_page(&arguments.page, &opened.run.link_to(opens)?));
    Ok(true)
}

/// Returns the URL of a page with this fragment, in place of any that it already has.
pub(crate) fn on_page(page: &str, fragment: &str) -> String {
    format!("{}#{fragment}", page.split('#').next().unwrap_or_default())
}

/// Prints a scenario.
///
/// # Errors
/// Fails if the link is invalid.
pub(crate) fn text(arguments: &TextArguments) -> Result<bool, String> {
    print(open(&arguments.link)?.run.text().trim_end());
    Ok(true)
}
