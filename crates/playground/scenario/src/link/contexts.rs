//! The coding contexts. A context is one kind of value, for which the coder keeps separate statistics.
//!
//! A gap after a number leaves room for a row of contexts, from which [`Context::after`] selects one. The numbers are
//! frozen as part of format version 1, so new contexts must be added at the end.

use super::coder::Context;

// Rows with one context for each possible preceding value.
pub(super) const LINE_AFTER: Context = Context(0); // a line's kind, by the previous line's
pub(super) const ACTION_AFTER: Context = Context(16); // an action's kind, by the previous action's
pub(super) const KIND_AFTER: Context = Context(48); // a message's kind, by the previous message's
pub(super) const FROM_AFTER: Context = Context(112); // a message's sender, by the previous message's receiver
pub(super) const TO_AFTER: Context = Context(128); // a message's receiver, by its sender

// Settings.
pub(super) const PROTOCOL: Context = Context(144); // which protocol
pub(super) const SERVERS: Context = Context(145); // the number of servers
pub(super) const CLIENTS: Context = Context(146); // the number of clients
pub(super) const SEED: Context = Context(147); // the seed's low and high halves
pub(super) const OPTIONS: Context = Context(149); // the number of changed options
pub(super) const OPTION: Context = Context(150); // which option
pub(super) const OPTION_VALUE: Context = Context(151); // its value
pub(super) const RULES: Context = Context(152); // the number of switched rules
pub(super) const RULE: Context = Context(153); // which rule
pub(super) const NETWORK: Context = Context(154); // whether the network is the default one
pub(super) const LINKS: Context = Context(155); // the number of links with their own settings
pub(super) const DISK: Context = Context(156); // the kind of disk
pub(super) const TIMEOUT: Context = Context(157); // whether the clients' timeout is the default one
pub(super) const RETRIES: Context = Context(158); // the clients' retries
pub(super) const TITLE: Context = Context(159); // whether there is a title
pub(super) const OPEN: Context = Context(160); // whether the link opens at a given moment
pub(super) const LATENCY: Context = Context(161); // whether a latency is the default or a constant
pub(super) const JITTER: Context = Context(163); // whether the jitter is the default one
pub(super) const LOSS: Context = Context(165); // whether the chance of loss is zero, or a whole percentage
pub(super) const DUPLICATE: Context = Context(167); // the same for duplication
pub(super) const REORDER: Context = Context(169); // the same for reordering
pub(super) const SPAN_UNIT: Context = Context(171); // a duration's unit
pub(super) const SPAN: Context = Context(172); // a duration, by its unit
pub(super) const CHANCE: Context = Context(175); // a chance, in millionths or as a percentage

// Lines.
pub(super) const LINES: Context = Context(177); // the number of lines
pub(super) const TOLERANT: Context = Context(178); // whether an action starts with `try`
pub(super) const CLOCK_UNIT: Context = Context(179); // the unit of the time since the previous moment
pub(super) const CLOCK: Context = Context(180); // that time, by its unit
pub(super) const EVENT: Context = Context(183); // which of the events at that time
pub(super) const ANSWERS: Context = Context(184); // the number of a question's answers
pub(super) const MOVES: Context = Context(185); // a goal's number of moves
pub(super) const LOOK: Context = Context(186); // what a `look` line points at
pub(super) const INDEX: Context = Context(187); // a log index or a step's number
pub(super) const PANEL: Context = Context(188); // which panel
pub(super) const INVARIANT: Context = Context(189); // which invariant

// Actions.
pub(super) const ACTION: Context = Context(190); // an action's kind
pub(super) const TARGET: Context = Context(191); // whether a server is given by name or by role
pub(super) const FOLLOWER: Context = Context(192); // which follower
pub(super) const NODE: Context = Context(193); // which server
pub(super) const CLIENT: Context = Context(194); // which client
pub(super) const SUBMIT_TO: Context = Context(195); // whether a command goes to a given server
pub(super) const OP: Context = Context(196); // a command's operation
pub(super) const BOTH: Context = Context(197); // whether a cut goes both ways
pub(super) const RATE: Context = Context(198); // whether a clock's rate is a whole percentage
pub(super) const TIMER: Context = Context(200); // which timer
pub(super) const GROUPS: Context = Context(201); // the number of a partition's groups
pub(super) const GROUP_FORM: Context = Context(202); // whether those are coded as a group for each server
pub(super) const GROUP: Context = Context(203); // a server's group
pub(super) const GROUP_SIZE: Context = Context(204); // the number of a group's members
pub(super) const ENDS: Context = Context(205); // whether an endpoint needs its longer form
pub(super) const END: Context = Context(206); // which server is a link's endpoint
pub(super) const FILTER: Context = Context(207); // whether a filter has a kind, a sender and a receiver
pub(super) const WHOSE_TIMERS: Context = Context(210); // whether only one server's timers are meant
pub(super) const PLACE: Context = Context(211); // whether an endpoint is a client
pub(super) const FROM: Context = Context(212); // a message's sender
pub(super) const TO: Context = Context(213); // a message's receiver
pub(super) const KIND: Context = Context(214); // a message's kind
pub(super) const NTH: Context = Context(215); // which of several such messages

// Conditions.
pub(super) const EXPR: Context = Context(216); // an expression's kind
pub(super) const LITERAL: Context = Context(217); // a literal's kind
pub(super) const LITERAL_NUMBER: Context = Context(218); // a number's low and high halves
pub(super) const FIELD: Context = Context(220); // which field of a server
pub(super) const PART: Context = Context(221); // whether an entry's term or its content is meant
pub(super) const CLIENT_FIELD: Context = Context(222); // which field of a client
pub(super) const OPERATION: Context = Context(223); // which of a client's operations
pub(super) const FATE: Context = Context(224); // the fate by which messages are counted
pub(super) const COUNTER: Context = Context(225); // which counter
pub(super) const COMPARISON: Context = Context(226); // which comparison operator
pub(super) const PARTS: Context = Context(227); // the number of operands of `and` or `or`
pub(super) const WORD: Context = Context(228); // which role, or which outcome

// Extensions of the format.
pub(super) const INVITATION: Context = Context(230); // an invitation's kind
pub(super) const PASSED: Context = Context(231); // how many pauses the user had passed
pub(super) const COMPARED: Context = Context(232); // the number of compared protocols
pub(super) const PRESET_TERM: Context = Context(233); // a preset's term, and the increase at each of its entries
pub(super) const PRESET_VOTE: Context = Context(235); // whether a preset has a vote
pub(super) const PRESET_LOG: Context = Context(236); // the length of its log
pub(super) const PRESET_OP: Context = Context(237); // whether an entry has a command
pub(super) const MEMBERS: Context = Context(238); // a set of members
pub(super) const ASKED: Context = Context(239); // whether a membership change goes to a given server
pub(super) const BACK: Context = Context(240); // whether a clock is set back

/// The total number of contexts.
pub(super) const COUNT: u16 = 241;
