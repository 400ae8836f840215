//! Phrases that any program, its runtime or the operating system may log.
//!
//! In a [pattern](crate::parse::pattern), `$` is a server, `#` a term, `%` a list of servers, `*` anything and `&` "and".

use crate::parse::phrases::{Meaning, Rows};
use Meaning::{Crashed, DiskProblem, Error, FailedToStart, Ignored, Stalled};

/// The levels at which a program logs an error just before it exits.
pub(in crate::parse) const FATAL_LEVELS: [&str; 4] =
    ["[FATAL] ", " C | ", "\tfatal\t", r#"\"level\":\"fatal\""#];

/// Phrases that mark a serious problem, whatever level they are logged at.
pub(in crate::parse) const CRITICAL_PHRASES: [&str; 12] = [
    "Exception: ",
    "Failed to start broker",
    "sending buffer is full",
    "sender buffer entries",
    "Falling behind in health check",
    "near election timeout",
    "msgApp rejection(",
    "ailed to send snapshot to",
    "InstallSnapshot to ",
    "since it was removed",
    "leadership lost while committing log",
    "Entering lame duck mode",
];

/// The errors of Go's flag parser, which runs before a program logs anything.
pub(super) const FIRST_LINES: [&str; 5] = [
    "flag provided but not defined: -",
    "flag needs an argument: -",
    "bad flag syntax: -",
    "\" for flag -",
    "invalid boolean value \"",
];

pub(super) const UNMARKED: Rows = &[
    ("Detected pause in JVM", Stalled),
    // Go's flag parser
    ("flag provided but not defined: -", FailedToStart),
    ("flag needs an argument: -", FailedToStart),
    ("bad flag syntax: -", FailedToStart),
    ("invalid value \"*\" for flag -", FailedToStart),
    ("invalid boolean value \"*\" for -", FailedToStart),
    // Go's HTTP and gRPC servers recover from a panic in a handler.
    ("panic serving", Ignored),
    ("panic: &ecover", Ignored),
    ("panic: ", Crashed(false)),
    ("[signal SIG", Crashed(false)),
    ("fatal error: runtime: ", Crashed(false)),
    ("fatal error: concurrent map", Crashed(false)),
    ("[FATAL] ", Crashed(false)),
    (" C | *: ", Crashed(false)),
    ("[fatal] ", Crashed(false)),
    ("[FTL] ", Crashed(false)),
    ("panicked at ", Crashed(false)),
    ("A fatal error has been detected by the Java Runtime", Crashed(false)),
    ("Terminating due to java.lang.OutOfMemoryError", Crashed(false)),
    ("java.lang.OutOfMemoryError", Error),
    ("SSLHandshakeException", Error),
    ("oo many open files", Error),
    ("ead-only file system", DiskProblem),
    ("nput/output error", DiskProblem),
    ("o space left on device", DiskProblem),
    // systemd
    ("etcd.service: Main process exited", Crashed(false)),
    ("etcd.service: main process exited", Crashed(false)),
    ("consul.service: Main process exited", Crashed(false)),
    ("nomad.service: Main process exited", Crashed(false)),
    ("vault.service: Main process exited", Crashed(false)),
    ("k3s.service: Main process exited", Crashed(false)),
    ("kafka.service: Main process exited", Crashed(false)),
    ("mongod.service: Main process exited", Crashed(false)),
];
