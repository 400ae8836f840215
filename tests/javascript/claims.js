// Checks a written step of a game against its part of the run. The step is read as a series of claims. Each one
// must be true, and every server, client, value, number or message that the step names must belong to one.

import { valuesCarriedBy, writtenBy } from "../../www/playground/games/picture.js";
import { arrivedIn, messagesOnlyIn } from "../../www/playground/games/steps.js";

/** Matches what a step may only name as part of a claim. */
export const NAMES = /\b[nc]\d\b|\b[xy]=[AB]\b|\b\d(?:\.\d)?\b|\b(?<=x is |x to )[AB]\b/g;
const MESSAGES = /\b(?:question|proposal|request|vote|answer|message|heartbeat|promise)s?\b/i;

/** What the placeholders in a claim match. `who` is the subject, which a later claim may leave out. */
const PLACEHOLDERS = {
  "{who} ": "(?:([nc]\\d),? )?",
  "{n}": "(n\\d)",
  "{c}": "(c\\d)",
  "{v}": "([xy]=[AB])",
  "{#}": "(\\d(?:\\.\\d)?)",
};

/** The part of a run that a step covers: the moves after `from`, up to `to`. */
class Moment {
  constructor({ moves, frames }, from, to, picture) {
    const last = Math.min(to, moves.length);
    const between = (a, b) => frames.slice(a, b).map((before, n) => [before, frames[a + n + 1]]);

    this.frames = frames.slice(from, last + 1);
    this.history = frames.slice(0, last + 1);
    this.before = frames[from];
    this.after = frames[last];
    this.picture = picture;
    this.sent = between(from, last).flatMap(([before, after]) => messagesOnlyIn(after, before));
    this.arrived = between(from, last).flatMap((pair) => arrivedIn(...pair) ?? []);
    this.arrivedLater = between(last, moves.length).flatMap((pair) => arrivedIn(...pair) ?? []);
  }

  server(name, frame = this.after) {
    return frame.nodes.find((node) => node.name === name);
  }

  /** True if a server meets a condition at any time during the step. */
  ever(name, condition) {
    return this.frames.some((frame) => condition(this.server(name, frame)));
  }

  /** True if a server meets a condition at the end of the step, but didn't at some time during it. */
  becomes(name, condition) {
    return condition(this.server(name)) && this.ever(name, (server) => !condition(server));
  }

  sends(fields) {
    return this.sent.some(matching(fields));
  }

  delivers(fields) {
    return this.arrived.some(matching(fields));
  }

  /** True if a message from an earlier step arrives. */
  deliversOld(fields) {
    return this.arrived.some((one) => matching(fields)(one) && this.before.messages.some(is(one)));
  }

  /** True if a message is sent and drawn on its way, and only arrives in a later step. */
  delays(fields) {
    const isDrawn = (one) => this.picture.frame.messages.some(is(one));
    return this.sent.some((one) => matching(fields)(one) && isDrawn(one) && this.arrivedLater.some(is(one)));
  }

  /** True if a message is sent, and no message like it arrives in this step or a later one. */
  loses(fields) {
    const all = [...this.arrived, ...this.arrivedLater];
    const like = ({ family, from, term }) => all.some(matching({ family, from, term }));
    return this.sent.some((one) => matching(fields)(one) && !like(one));
  }

  /** Returns the operation for which a client gets its answer. */
  answerTo(client) {
    const op = this.after.clients.find(({ name }) => name === client)?.ops.at(-1);
    return this.delivers({ family: "client", to: client }) && op.outcome === "ok" ? op : {};
  }
}

const is = (message) => (other) => other.id === message.id;

/** Matches messages by the fields that are defined. `value` is one that the message carries. */
const matching =
  ({ value, ...fields }) =>
  (message) =>
    !message.refusal &&
    Object.entries(fields).every(([key, wanted]) => wanted === undefined || message[key] === wanted) &&
    (value === undefined || valuesCarriedBy(message).includes(value));

const has = (value) => (server) => server.cells.some((cell) => writtenBy(cell) === value);
const lacks = (value) => (server) => !has(value)(server);
const commits = (value) => (server) => server.cells.some((cell) => cell.committed && cell.chip === value);
const leads = (term) => (server) => server.kind === "leading" && [undefined, server.term].includes(term);
const isUp = (server) => server.up;

/** Returns the command that the step's request, or else the latest one, asks for. */
const latestValue = (m) =>
  m.history.flatMap(({ messages }) => messages).findLast(matching({ family: "client", reply: false }))
    .entries[0].chip;

function asks(m, from, to, chip) {
  return m.arrived.some(
    (one) => matching({ family: "client", from, to })(one) && one.entries[0].chip === chip,
  );
}

function isChosen(m, value) {
  const holders = m.after.nodes.filter(has(value));
  return holders.length >= 2 && m.before.nodes.filter(has(value)).length < 2;
}

/** Checks a read's result, such as `x is A`. */
function reads(m, client, value) {
  const { chip, reply } = m.answerTo(client);
  return chip === "get x" && (value ? reply.endsWith(value) : /no|missing/.test(reply));
}

/** The claims that the stories make, each with its check. An earlier one is preferred. */
const CLAIMS = {
  // Clients
  "{who} asks (?:the leader, )?{n},? (?:for|to save) {v}": asks,
  "{who} asks (?:{n} )?for x and is told: (?:there is no x|x is (\\w))": (m, who, to, value) =>
    asks(m, who, to, "get x") && reads(m, who, value),
  "{who} asks {n} to add 1 to x": (m, who, to) => asks(m, who, to, "incr x"),
  "{who} is told(?::| that) {v} is (?:chosen|saved)": (m, who, value) => m.answerTo(who).chip === value,
  "{who} is told that it's saved": (m, who) => m.answerTo(who).chip === latestValue(m),
  "{who} is told: 1 is added": (m, who) => m.answerTo(who).chip === "incr x",
  "{who} answers at once": (m, from) => m.sends({ family: "client", reply: true, from }),
  "network has duplicated the request": (m) => m.sent.filter(matching({ family: "client" })).length === 2,
  "The same request arrives again": (m) => m.deliversOld({ family: "client", reply: false }),

  // Crashes
  "{who} crashes": (m, who) => m.becomes(who, (server) => !server.up),
  "{who} restarts": (m, who) => m.becomes(who, isUp),

  // What a server has
  "{who} (?:hasn't heard about|which never got) {v}": (m, who, value) =>
    m.history.every((frame) => lacks(value)(m.server(who, frame))) && m.after.nodes.some(has(value)),
  "{who} has {v} from term {#}": (m, who, value, term) =>
    m.server(who).cells.some((cell) => cell.chip === value && cell.term === term),
  "{who} has {v} with number {#}": (m, who, value, number) =>
    m.server(who, m.before).cells.some((cell) => cell.chip === value && cell.mark === number),
  "{who} has (?:an old entry, |accepted )?{v}": (m, who, value) => has(value)(m.server(who, m.before)),
  "Two out of three have {v}": (m, _, value) => m.after.nodes.filter(has(value)).length === 2,
  "{who} (?:deletes|has deleted) {v}": (m, who, value) => m.becomes(who, lacks(value)),
  "{who} replaces {v} with {v}": (m, who, old, value) =>
    m.becomes(who, lacks(old)) && m.becomes(who, has(value)),

  // Paxos
  "{who} declares {v} chosen": (m, who, value) => m.becomes(who, commits(value)),
  "{who} first asks the others": (m, from) => m.sends({ family: "solicit", from }),
  "{who} (?:sends|tries again with) question {#}": (m, from, term) =>
    m.sends({ family: "solicit", from, term }),
  "{who} gets no answer": (m, who) => m.server(who, m.before).kind === "seeking",
  "{who} promises {#}": (m, from, term) => m.sends({ family: "support", from, term }),
  "{who} (?:says it )?has nothing": (m, from) =>
    [...m.sent, ...m.arrived].some((one) => matching({ family: "support", from })(one) && !one.entries[0]),
  "{who} says it has {v}": (m, from, value) =>
    [...m.sent, ...m.arrived].some(matching({ family: "support", from, value })),
  "{who} hears about {v} with number {#}": (m, to, value, number) =>
    m.arrived.some(
      (one) => matching({ family: "support", to, value })(one) && one.entries[0].term === number,
    ),
  "{who} hears about {v}": (m, to, value) => m.delivers({ family: "support", to, value }),
  "{who} counts itself": (m, who) => m.becomes(who, leads()),
  "{who} counts it for {#}": (m, from, term) => m.sends({ family: "propose", from, term }),
  "{who} proposes (?:{v}|it|that)": (m, from, value = latestValue(m)) =>
    [...m.sent, ...m.arrived].some(matching({ family: "propose", from, value })),
  "{who} accepts {v} instead of {v}": (m, who, value, old) =>
    m.delivers({ family: "propose", to: who, value }) && has(old)(m.server(who, m.before)) && old !== value,
  "{who} accepts(?: {v})?": (m, to, value) =>
    m.delivers({ family: "propose", to, value }) && m.sends({ family: "acknowledge", from: to }),
  "{v} is chosen": (m, _, value) => isChosen(m, value),
  "two values are chosen": (m) => m.picture.groups.length === 2,
  "proposal is delayed": (m) => m.delays({ family: "propose" }),
  "answer is delayed": (m) => m.delays({ family: "support" }),
  "proposal never arrives": (m) => m.loses({ family: "propose" }),
  "(?:delayed proposal|Proposal {#}) arrives": (m, _, term) => m.deliversOld({ family: "propose", term }),
  "old answer to {#} arrives": (m, _, term) => m.deliversOld({ family: "support", term }),

  // Raft's elections
  "{who} and {n} both ask for votes in term {#}": (m, one, other, term) =>
    one !== other && [one, other].every((from) => m.sends({ family: "solicit", from, term })),
  "{who} asks for votes(?: in term {#})?": (m, from, term) => m.sends({ family: "solicit", from, term }),
  "{who} doesn't hear from (?:{n}|it)": (m, who, leader) =>
    m.sends({ family: "solicit", from: who }) && (!leader || leads()(m.server(leader, m.before))),
  "{who} votes for (?:{n}|it)": (m, from, to) => m.sends({ family: "support", from, to }),
  "With (?:its own vote and {n}'s|{n}'s vote)": (m, to, ...voter) =>
    m.delivers({ family: "support", from: voter[0] ?? voter[1], to }),
  "{who} (?:also )?(?:becomes|has just become|takes over as|is a) leader(?: in term {#})?": (m, who, term) =>
    m.becomes(who, leads(term)) && m.after.nodes.every((other) => other.term <= m.server(who).term),
  "{who} (?:is )?the leader for term {#}": (m, who, term) => leads(term)(m.server(who)),
  "{who} carries on as leader": (m, who) => !m.ever(who, (server) => !leads()(server)),
  "{n}'s vote never arrives": (m, _, from) => m.loses({ family: "support", from }),
  "vote is delayed": (m) => m.delays({ family: "support" }),
  "request to {n} is delayed": (m, _, to) => m.delays({ family: "solicit", to }),
  "{n}'s old request reaches {n}": (m, _, from, to) => m.deliversOld({ family: "solicit", from, to }),
  "{n}'s old vote reaches {n}": (m, _, from, to) => m.deliversOld({ family: "support", from, to }),

  // Raft's logs
  "{who} (?:writes it to its log|logs it)": (m, who) =>
    m.server(who).cells.length > m.server(who, m.before).cells.length && leads()(m.server(who)),
  "{who} sends both entries": (m, from) =>
    m.sent.some((one) => one.from === from && one.entries.length === 2),
  "{who} copies its old entry {v} to {n}": (m, from, value, to) =>
    m.delivers({ family: "propose", from, to, value }),
  "{who} copies": (m, to) => m.delivers({ family: "propose", to, value: latestValue(m) }),
  "puts it where {v} belongs": (m, who, value) =>
    m.after.nodes.some(({ cells }) => cells[m.server(who).cells.length - 1]?.chip === value) &&
    lacks(value)(m.server(who)),
  "{who} acknowledges it": (m, from) => m.delivers({ family: "acknowledge", from }),
  "{who} declares it saved": (m, who) =>
    m.server(who).commit > m.server(who, m.before).commit && leads()(m.server(who)),
  "{who} and {n} have saved {v}, but {n} missed it": (m, one, other, value, third) =>
    one !== other &&
    [one, other].every((name) => has(value)(m.server(name))) &&
    lacks(value)(m.server(third)),
  "{n}'s message to {n} is delayed": (m, _, from, to) => m.delays({ family: "propose", from, to }),
  "{n}'s delayed message arrives": (m, _, from) => m.deliversOld({ family: "propose", from }),
  "delayed message brings only {v}": (m, _, value) =>
    m.deliversOld({ family: "propose", value }) && m.arrived[0].entries.length === 1,
  "{n}'s heartbeat says that entry {#} is saved": (m, _, from, index) =>
    m.arrived.some(
      (one) => one.from === from && !one.entries[0] && m.server(one.to).commit === Number(index),
    ),
  "{who} (?:sets|has already set) x to ([AB])": (m, who, value) => m.server(who).store.x === value,
};

const PATTERNS = Object.entries(CLAIMS).map(([claim, check]) => {
  const source = claim.replace(/\{who\} |\{[ncv#]\}/g, (placeholder) => PLACEHOLDERS[placeholder]);
  // A claim that can't name its subject gets an empty group, so that every check has the same first parameters.
  return [new RegExp(`${claim.startsWith("{who}") ? "" : "()"}${source}`, "y"), check];
});

/**
 * Returns the parts of a step's text that are false, or that name something without making a known claim.
 * The step covers the moves after `from`, up to `to`.
 */
export function falseClaimsIn({ text, picture }, played, from, to = Number.POSITIVE_INFINITY) {
  const moment = new Moment(played, from, to, picture);
  const faults = [];
  let subject;
  let unclaimed = "";

  for (let at = 0; at < text.length;) {
    const [match, check] = claimAt(text, at) ?? [];
    if (!match) {
      unclaimed += text[at];
      at += 1;
      continue;
    }

    const [words, who, ...parts] = match;
    // “Which” refers to the server just before it.
    const antecedent = /(n\d), which $/.exec(text.slice(0, at))?.[1];
    subject = who || antecedent || subject;
    if (!holds(check, moment, subject, parts)) faults.push(words);
    at += words.length;
  }

  return [...faults, ...(unclaimed.match(NAMES) ?? []), ...(unclaimed.match(MESSAGES) ?? [])];
}

function claimAt(text, at) {
  for (const [pattern, check] of PATTERNS) {
    pattern.lastIndex = at;
    const match = pattern.exec(text);
    if (match) return [match, check];
  }
  return null;
}

/** A claim about a server is false if its subject is a client. */
function holds(check, moment, subject, parts) {
  try {
    return check(moment, subject, ...parts);
  } catch {
    return false;
  }
}
