//! The largest search, which takes minutes to hours and a lot of memory.

use exhaustive::{Bounds, ExhaustiveSearch, Verdict};
use explore::SearchSpec;
use protocol::RuleSet;
use protocols::AnyNode;
use raft::Raft;

/// Every schedule with three servers, two terms, two commands and one crash.
#[test]
#[ignore = "about ten minutes: npm run verify:full"]
fn correct_raft_is_safe_in_every_schedule_of_two_terms_two_commands_and_a_crash() {
    let spec = SearchSpec { off: RuleSet::default(), config: None, seed: 1, runs: 0..1, promise: None };
    let bounds = Bounds { bytes: 14 << 30, ..Bounds::default() };
    let mut search = ExhaustiveSearch::<Raft, AnyNode>::new(&spec, &bounds).expect("the search is supported");
    while search.advance(1_000_000) {}
    let extent = search.extent();
    assert!(search.found().is_none(), "{:?}", search.found());
    assert_eq!((extent.verdict, extent.states), (Verdict::Complete, 11_972_354));
}
