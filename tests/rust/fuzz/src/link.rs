//! Feeds arbitrary input to the link parser.

#![no_main]

libfuzzer_sys::fuzz_target!(|input: &[u8]| tests::parsers::try_link(input));
