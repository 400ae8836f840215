//! Limits on the size of a scenario. They give authors a clear error, and they stop hostile input before it
//! uses much memory or time.

use protocol::{Span, Time};

/// The maximum number of servers.
pub const SERVERS: u8 = 12;
/// The maximum number of clients.
pub const CLIENTS: u8 = 12;
/// The maximum number of actions.
pub const ACTIONS: usize = 10_000;
/// The maximum number of lines after the header. This is twice the action limit because a click is recorded
/// as two lines: the time and the action.
pub const LINES: usize = 20_000;
/// The maximum size of a scenario's text, in bytes.
pub const TEXT: usize = 256 * 1024;
/// The maximum length of a link, in characters after the `#`.
pub const LINK: usize = 32 * 1024;
/// The maximum decoded size of a link, in bytes.
pub const UNPACKED: usize = 1024 * 1024;
/// The maximum length of a title, caption, question, answer, goal or invitation, in characters.
pub const CAPTION: usize = 500;
/// The maximum length of a label in `look group` or of an ending's name, in characters.
pub const GROUP: usize = 40;
/// The maximum length of the name that a server has on screen, in characters. It has to fit in the server's circle.
pub const SERVER_NAME: usize = 12;
/// The maximum size of a command such as `set key=value`, in bytes.
pub const COMMAND: usize = 256;
/// The maximum number of entries in a preset log.
pub const PRESET: usize = 100;
/// The maximum term in a preset.
pub const PRESET_TERM: u32 = 1_000_000;
/// The maximum length of an invariant name, fact name or unquoted word in a condition, in characters.
pub const NAME: usize = 100;
/// The maximum duration.
pub const SPAN: Span = Span::ms(3_600_000);
/// The latest time a scenario can refer to.
pub const MOMENT: Time = Time(24 * SPAN.0);
/// The maximum nesting depth of a condition.
pub const DEPTH: u8 = 32;
/// The maximum number of values in one condition, which may have to be evaluated after every event.
pub const VALUES: usize = 200;
/// The maximum number of values across all `always` and `never` conditions, which are evaluated after every
/// event.
pub const WATCHED: usize = 1_000;
/// The maximum number of expressions across all captions. Their results are cached while the run is shown.
pub const LOOKED_UP: usize = 200;
/// The maximum number of other protocols in a comparison.
pub const COMPARED_PROTOCOLS: usize = 2;
/// The maximum number of answers to a question.
pub const ANSWERS: usize = 8;
/// The maximum number of moves that a goal can allow.
pub const MOVES: u16 = 1_000;
