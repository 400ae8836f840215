//! Build steps written in Rust, so that nobody has to install a tool by hand.
//!
//! `xtask bindgen MODULE.wasm FOLDER NAME` generates an engine's JavaScript bindings and type declarations. The
//! wasm-bindgen CLI does the same, but it is a separate download whose version must match the library's exactly. Used as a
//! crate, it is pinned by the same `Cargo.lock`.

use std::path::Path;
use std::process::ExitCode;

use wasm_bindgen_cli_support::Bindgen;

const USAGE: &str = "usage: xtask bindgen MODULE.wasm FOLDER NAME";

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let words: Vec<&str> = arguments.iter().map(String::as_str).collect();
    let done = match words[..] {
        ["bindgen", module, folder, name] => bindgen(Path::new(module), Path::new(folder), name),
        _ => Err(USAGE.to_owned()),
    };

    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("xtask: {why}");
            ExitCode::FAILURE
        }
    }
}

/// Writes `NAME.js`, `NAME.d.ts` and `NAME_bg.wasm`, like `wasm-bindgen --target web`. Function names are kept because
/// wasm-opt sorts by them to improve compression, and strips them afterwards.
fn bindgen(module: &Path, folder: &Path, name: &str) -> Result<(), String> {
    let mut bindgen = Bindgen::new();
    bindgen.input_path(module).out_name(name).typescript(true);
    bindgen.remove_producers_section(true);
    bindgen.web(true).map_err(|why| why.to_string())?;
    bindgen.generate(folder).map_err(|why| format!("cannot write bindings for {}: {why:#}", module.display()))
}
