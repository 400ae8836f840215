//! Feeds arbitrary input to the scenario text parser.

#![no_main]

libfuzzer_sys::fuzz_target!(|input: &[u8]| tests::parsers::try_text(input));
