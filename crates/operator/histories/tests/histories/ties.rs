//! Tests for what the report says about tied times, and for ties that brute force can't cover.

use crate::picture::{agrees, checked};
use crate::simulated::{Workload, file, joined, simulate};
use crate::verdicts::random;
use histories::{BUDGET, Judgement, check_history};

/// Returns the report on a table whose rows are separated by spaces.
fn report(rows: &str) -> String {
    let table = format!("type,process,f,key,value,time\n{}", rows.replace(' ', "\n"));
    check_history(&table, BUDGET).expect("it has operations").text
}

#[test]
fn a_stale_read_of_the_clients_own_write_is_explained() {
    for [first, second] in [[10, 25], [30, 30]] {
        let text = report(&format!(
            "invoke,ann,set,x,old,{first} ok,ann,set,x,old,{first} invoke,ann,set,x,new,{second} ok,ann,set,x,new,30 \
             invoke,ann,get,x,,30 ok,ann,get,x,old,40 invoke,ben,get,y,,1 ok,ben,get,y,,2"
        ));
        assert!(text.contains("\nann read old after ann had successfully written new;"), "{text}");
    }
}

#[test]
fn the_tie_that_decides_a_sorted_file_is_named() {
    let text = report(
        "invoke,ann,set,x,old,1 ok,ann,set,x,old,2 invoke,ben,get,x,,2 ok,ben,get,x,old,3 \
         invoke,ann,set,x,new,10 ok,ann,set,x,new,11 invoke,cy,get,x,,11 invoke,ben,get,x,,11 \
         ok,ben,get,x,old,12 ok,cy,get,x,new,12",
    );
    assert!(
        text.starts_with("unknown: line 7 couldn't be checked: it has the same time as line 9,"),
        "{text}"
    );
}

#[test]
fn two_reads_that_each_miss_the_other_clients_write_do_not_pass() {
    let text = report(
        "invoke,ann,set,x,1,1 ok,ann,set,x,1,2 invoke,ann,get,y,,2 ok,ann,get,y,,3 \
         invoke,ben,set,y,1,1 ok,ben,set,y,1,2 invoke,ben,get,x,,2 ok,ben,get,x,,3",
    );
    assert!(
        text.starts_with("unknown: line 3 couldn't be checked: it has the same time as line 7,"),
        "{text}"
    );
}

#[test]
fn an_operation_follows_both_a_retry_and_the_operation_that_it_overlapped() {
    for (read, wanted) in [("a", "linearizable"), ("b", "linearizable"), ("", "not linearizable")] {
        let rows = format!(
            "type,process,f,value,time,seq\ninvoke,1,set,a,5,1\ninfo,1,set,a,5,1\ninvoke,1,set,b,5,2\nok,1,set,b,5,2\n\
             invoke,1,set,a,5,1\nok,1,set,a,5,1\ninvoke,1,get,,5,3\nok,1,get,{read},5,3\ninvoke,2,sync,,1,1"
        );
        let text = check_history(&rows, BUDGET).expect("it has operations").text;
        assert!(text.starts_with(wanted), "{text}");
    }
}

#[test]
fn long_joined_files_from_a_correct_store_pass() {
    let mut below = random();
    for (clients, keys, tick) in [(3, 2, 10), (10, 3, 10), (5, 4, 30)] {
        let operations =
            simulate(&Workload { clients, operations: 3_000, keys, values: None, tick }, &mut below);
        let history = checked(&file(&operations, &joined(&operations), false));
        assert_eq!(history.report().judgement, Judgement::Linearizable, "{}", history.report().text);

        // Merging the keys reorders them, and the new orders must be valid too.
        for from in (0..operations.len() / keys).step_by(50) {
            agrees(&history.picture(0, Some(from)).expect("there is a key"));
        }
    }
}
