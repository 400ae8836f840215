//! Generates `www/engine/answers.d.ts`, the TypeScript types of the engine's results, from the serialized
//! Rust types. The file is committed so that you can work on the page without Rust, and this test fails if
//! it's out of date.
#![cfg(test)]

use histories::{HistoryPicture, HistoryView};
use logs::display::views::ObservedView;
use playground::frame::Frame;
use playground::{
    ActionView, BranchView, Checked, Comparison, Explanation, Info, Inside, LastMessageView, LinkView,
    MomentView, NamedBranchView, OfferView, OptionView, PastActionView, RuleView, SearchView, Shared,
    WhyView,
};
use protocol::Declined;
use std::collections::BTreeMap;
use std::fs;
use ts_rs::{Config, TS, TypeVisitor};

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../www/engine/answers.d.ts");
const COMMAND: &str = "UPDATE_GOLDEN=1 cargo test -p types";

/// The declarations collected so far, with one field per line. They're sorted by name, because the order in
/// which a type's dependencies are visited varies between builds.
struct Declarations {
    config: Config,
    texts: BTreeMap<String, String>,
}

impl TypeVisitor for Declarations {
    fn visit<T: TS + 'static + ?Sized>(&mut self) {
        // Built-in types need no declaration, and a map has no name.
        let name = T::output_path().map(|_| T::ident(&self.config));
        if let Some(name) = name.filter(|name| !self.texts.contains_key(name)) {
            let declaration = T::decl(&self.config).replace("\n */\n", " */ ").replace("\n/**", "\n  /**");
            let text = format!("\n{}export {declaration}\n", T::docs().unwrap_or_default());
            let text = text.replace("/**\n * ", "/** ").replace("\n */", " */").replace("\n * ", " ");
            self.texts.insert(name, text.replace(" \n", "\n").replace(", };", ",\n};"));
            T::visit_dependencies(self);
        }
    }
}

#[test]
fn the_typescript_declarations_are_up_to_date() {
    let mut types = Declarations { config: Config::new().with_large_int("number"), texts: BTreeMap::new() };
    macro_rules! visit { ($($answer:ty),*) => { $(types.visit::<$answer>();)* } }
    visit!(playground::StepCard, playground::ServerLog, playground::RunEventView);
    visit!(playground::frame::DiagramEvents);
    visit!(playground::SheetView, playground::AppliedRule);
    visit!(Frame, Info, Inside, RuleView, OptionView, Declined, LinkView, ActionView, BranchView);
    visit!(MomentView, NamedBranchView, Explanation, WhyView, LastMessageView, Shared, PastActionView);
    visit!(
        playground::Edit,
        playground::Edited,
        playground::Outline,
        playground::Completed,
        playground::Resized
    );
    visit!(playground::FeedView, playground::CausesView);
    visit!(SearchView, Comparison, Checked, OfferView, ObservedView, HistoryView, HistoryPicture);
    let texts: String = types.texts.into_values().collect();
    let text = format!("// Written by `{COMMAND}` from the types in crates/.\n{texts}");
    if std::env::var_os("UPDATE_GOLDEN").is_some() {
        fs::write(FILE, &text).expect("the file can be written");
    }
    let is_current = fs::read_to_string(FILE).is_ok_and(|committed| committed == text);
    assert!(is_current, "www/engine/answers.d.ts is out of date: run `{COMMAND}`");
}
