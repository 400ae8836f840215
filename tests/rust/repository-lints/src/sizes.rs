//! Limits the size of files, because Git keeps every version forever.

use crate::sources::{assert_no_findings, paths, root};

const FILE_BYTES: u64 = 400_000;

#[test]
fn no_file_is_too_big_for_the_repository() {
    let size = |path: &String| std::fs::metadata(root().join(path)).map_or(0, |data| data.len());
    let big = paths().into_iter().filter(|path| size(path) > FILE_BYTES);
    let findings: Vec<String> = big.map(|path| format!("{path}:1: {} bytes", size(&path))).collect();
    assert_no_findings(&findings, "shrink the file or generate it on demand: the limit is 400 kB");
}
