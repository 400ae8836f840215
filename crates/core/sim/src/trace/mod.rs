//! The recorded history of a run, from which timelines, captions and fingerprints are built.
//!
//! The trace is stored as tables of small fixed-size rows, and text is only generated on demand. An event
//! takes 40 bytes for its [`Record`], plus 32 per [`Series`] of firings, 48 per message and a little for each visible
//! change. When the user acts in the past, the trace is truncated at that point and recording continues from
//! there.

mod colours;
mod recorder;
mod requests;
mod rows;
mod series;
mod window;

pub use recorder::Trace;
pub use requests::{AnswerRow, Execution, Requests, WaitRow};
pub use rows::{DiskRow, ForRead, LaneRow, Mark, MarkKind, MessageRow, Quorum, Record};
pub use series::Series;
pub use window::{Scale, Window};
