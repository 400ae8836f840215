// Arranges a run's events in the rows of a sequence diagram.
//
// Each column shows its events in their true order, but height isn't a clock. That freedom keeps most arrows level: a
// message waits in its sender's queue until it arrives, or until something else has to be drawn on that column. An
// arrow that can't be level bends down, and its landing waits in the receiver's queue in the same way.

import { nameOf } from "../../ui/names.js";
import { boxOf, columnsOf } from "./columns.js";
import { happeningsOf, isAlike } from "./happenings.js";
import { isClient, labelOf, spaced } from "./labels.js";

/** @import { Info } from "../../engine/types" */
/** @import { Arrow, Columns, Happening, History, Label, Layout, Note, Row } from "./types" */

/**
 * One end of an arrow that is waiting to be placed. `turn` counts up through the run.
 * @typedef {{ arrow: Arrow, isLanding: boolean, turn: number }} Mark
 */

/** The room that each kind of row needs above and below its line, in pixels. */
const ROOM = {
  arrow: [20, 6],
  chips: [25, 6],
  note: [14, 10],
  band: [17, 12],
  fold: [14, 8],
  landing: [7, 4],
};
/** No row affects one that is this much lower, in pixels. */
const REACH = 40;
/** The least distance between two marks on a column, and between two rows side by side. In pixels. */
const CLEARANCE = 9;
/** The limits on the distance between a label and its column, in pixels. */
const INSET = { min: 12, max: 30 };
/** A bend that is longer than this repeats its label where it lands, in pixels. */
const LONG_BEND = 110;

/**
 * Clients share a lane, because the order of their operations matters.
 * @param {string} place
 */
const laneOf = (place) => (isClient(place) ? "clients" : place);

/**
 * @param {History} history
 * @param {Info} info
 * @param {number} width
 * @param {number} [focus] the position of an event whose messages are shown even if they are heartbeats
 * @returns {Layout}
 */
export function layoutOf(history, info, width, focus) {
  const columns = columnsOf(history, width);
  const happenings = happeningsOf(history, info, focus);
  const arrows = happenings.flatMap(({ sent }) => sent);
  const commands = new Set(arrows.flatMap(({ message }) => message.entries.map(({ chip }) => chip)));
  const arranger = new Arranger(columns, info, [...commands]);
  arranger.arrange(happenings);

  const { rows, lifelines, partitions, bottom } = arranger;
  return { ...columns, rows, arrows, lifelines, partitions, height: bottom + 12 };
}

class Arranger {
  /** @type {Row[]} */
  rows = [];
  /** @type {Layout["lifelines"]} */
  lifelines = {};
  /** @type {Layout["partitions"]} */
  partitions = [];
  /** @type {Record<string, { queue: Mark[], lowest: number, bends: Arrow[] }>} */
  lanes = {};
  turn = 0;
  /** The heights of the lowest edge, the last note and the last fault or band. */
  bottom = 0;
  lastNote = 0;
  lastFault = 0;
  /**
   * The timeouts since the last row whose messages are hidden.
   * @type {Happening["event"][]}
   */
  idle = [];
  /** The first term in the latest note about a candidate. */
  firstTerm = "";
  /** @type {Set<number>} the positions that have a note or a step */
  notable = new Set();

  /**
   * @param {Columns} columns
   * @param {Info} info
   * @param {string[]} commands those on the messages, which must stay distinct if they are shortened
   */
  constructor(columns, info, commands) {
    this.columns = columns;
    this.info = info;
    this.commands = commands;
    for (const place in columns.x) this.lanes[laneOf(place)] = { queue: [], lowest: 0, bends: [] };
  }

  /** @param {string} place */
  lane(place) {
    return this.lanes[laneOf(place)];
  }

  /** @param {Happening[]} happenings */
  arrange([opening, ...happenings]) {
    const { position, network } = opening.event;
    for (const arrow of opening.sent) this.enqueue(arrow, false);
    const rows = opening.notes.map((note) => this.addNote(note, position));

    const y = rows[0]?.y ?? 0;
    for (const server of opening.changes) this.lifelines[server.name] = [{ server, start: { y } }];
    this.partitions.push({ y, groups: network?.[1] ?? [] });

    for (const happening of happenings) this.addHappening(happening);
    this.fold();
    this.flush();
  }

  /** @param {Happening} happening */
  addHappening({ event, notes, changes, sent, ended }) {
    const arrivals = ended.filter(({ isLost }) => !isLost);
    if (notes.length > 0 || event.step) this.notable.add(event.position);
    if (notes.length + sent.length + arrivals.length > 0) this.fold();
    else if (event.isTimeout && event.sent.length > 0) this.idle.push(event);

    for (const arrow of arrivals) this.arrive(arrow);

    // What was sent before a timeout or an action starts above it, but rival candidates are side by side.
    const isNews = notes.length > 0 || sent.some(({ message }) => !message.routine);
    if (isNews && arrivals.length === 0 && (event.isTimeout || event.action))
      this.flush(({ message }) => message.family !== "solicit" || sent[0]?.message.family !== "solicit");

    const rows = notes.map((note) => this.addNote(note, event.position));
    if (event.network) this.partitions.push({ y: rows[0].y, groups: event.network[1] });
    for (const server of changes) {
      const cause =
        rows.find(({ note }) => note?.server === server) ??
        arrivals.find(({ message }) => message.to === server.name);
      if (!cause) this.drain(server.name);
      this.lifelines[server.name].push({ server, start: cause ?? { y: this.bottom } });
    }

    for (const arrow of ended) if (arrow.isLost) this.lose(arrow);
    for (const arrow of sent) this.enqueue(arrow, false);
    if (event.step) this.flush(({ message }) => event.step?.includes(message.id));
  }

  /**
   * @param {Arrow} arrow
   * @param {boolean} isLanding
   */
  enqueue(arrow, isLanding) {
    const { from, to } = arrow.message;
    this.turn += 1;
    this.lane(isLanding ? to : from).queue.push({ arrow, isLanding, turn: this.turn });
  }

  /**
   * Places the marks that are waiting on one column, up to a turn.
   * @param {string} place
   */
  drain(place, turn = this.turn) {
    const lane = this.lane(place);
    while (lane.queue[0]?.turn <= turn) {
      // The mark stays in the queue meanwhile, so that nothing behind it can be placed first.
      const [mark] = lane.queue;
      if (mark.isLanding) this.land(mark.arrow);
      else if (mark.arrow.message.reply) this.sendReply(mark);
      else this.broadcast(mark);
      lane.queue.shift();
    }
  }

  /**
   * Places the waiting marks of some arrows, or of all, with whatever comes before them on their columns.
   * @param {(arrow: Arrow) => unknown} [isDue]
   */
  flush(isDue = () => true) {
    const marks = Object.values(this.lanes).flatMap(({ queue }) => queue.filter(({ arrow }) => isDue(arrow)));
    for (const { arrow, isLanding, turn } of marks.sort((a, b) => a.turn - b.turn))
      this.drain(isLanding ? arrow.message.to : arrow.message.from, turn);
  }

  /**
   * Returns an arrow's row, which it gets now if it was still waiting.
   * @param {Arrow} arrow
   */
  rowOf(arrow) {
    const { from } = arrow.message;
    if (!arrow.row) this.drain(from, this.lane(from).queue.find((mark) => mark.arrow === arrow)?.turn);
    return /** @type {Row} */ (arrow.row);
  }

  /** @param {Arrow} arrow */
  arrive(arrow) {
    const { to } = arrow.message;
    if (!arrow.row) this.drain(to);
    this.rowOf(arrow);

    if (this.lane(to).queue.length === 0 && this.isLevel(arrow)) this.land(arrow);
    else this.enqueue(arrow, true);
  }

  /**
   * Whether nothing has been drawn that an arrow's head must be below.
   * @param {Arrow} arrow
   */
  isLevel(arrow) {
    const { to } = arrow.message;
    const floor = Math.max(this.lane(to).lowest, isClient(to) ? this.lastNote : this.lastFault);
    return this.rowOf(arrow).y > floor;
  }

  /** @param {Arrow} arrow */
  land(arrow) {
    const row = this.rowOf(arrow);
    const lane = this.lane(arrow.message.to);
    const twin = arrow.batch?.find((other) => other.row === row && other.y === lane.lowest);

    lane.lowest = twin?.y ?? (this.isLevel(arrow) ? row.y : this.addLanding(arrow).y);
    this.endAt(arrow, lane.lowest);
  }

  /** @param {Arrow} arrow */
  lose(arrow) {
    const row = this.rowOf(arrow);
    const twin = arrow.batch?.find((other) => other.row === row && other.y);
    this.endAt(arrow, twin?.y ?? (row.y > this.lastFault ? row.y : this.addLanding(arrow).y));
  }

  /**
   * Ends an arrow. If it bends, it takes the nearest track beside its receiver that is free all the way down.
   * @param {Arrow} arrow
   * @param {number} y
   */
  endAt(arrow, y) {
    const top = this.rowOf(arrow).y;
    arrow.y = y;
    if (y === top) return;

    const { x } = this.columns;
    const { bends } = this.lane(arrow.message.to);
    /** @param {Arrow} one */
    const side = ({ message }) => x[message.to] > x[message.from];
    const others = bends.filter(
      (other) => Number(other.y) > top && other.y !== y && side(other) === side(arrow),
    );

    arrow.track = 0;
    while (others.some(({ track }) => track === arrow.track)) arrow.track += 1;
    bends.push(arrow);
  }

  /** @param {Arrow} arrow */
  addLanding(arrow) {
    const { id, from, to } = arrow.message;
    const row = this.rowOf(arrow);
    const landing = { key: `landing ${id}`, position: arrow.end };
    const isNamed = !arrow.isLost && this.bottom - row.y > LONG_BEND && this.notable.has(arrow.end);
    if (!isNamed) return this.addRow(landing, [to], ROOM.landing);

    const label = labelOf([arrow], this.info);
    const again = { ...label, aside: spaced(label.aside, `from ${nameOf(from, this.info)}`) };
    return this.addRow(
      { ...landing, box: this.labelBesideColumn(again, to, from, INSET.max) },
      [from, to],
      ROOM.note,
    );
  }

  /**
   * Gives a message a row, together with the identical ones that its sender sent to others.
   * @param {Mark} mark
   */
  broadcast({ arrow, turn }) {
    const { from, to } = arrow.message;
    const lane = this.lane(from);
    const arrows = [arrow];
    const reached = [to];
    for (const { arrow: next, isLanding } of lane.queue.slice(1)) {
      if (next.isCopy && !arrow.isCopy && next.start === arrow.start && !isLanding) continue;

      // A later event's message can only join if it overtakes nothing.
      const overtakes = next.start !== arrow.start && reached.length > arrows.length;
      if (isLanding || overtakes || next.message.from !== from || next.isCopy !== arrow.isCopy) break;
      if (isAlike(next.message, arrow.message) && !reached.includes(next.message.to)) arrows.push(next);
      reached.push(next.message.to);
    }
    lane.queue = lane.queue.filter((mark, n) => n === 0 || !arrows.includes(mark.arrow));

    const receivers = arrows.map(({ message }) => message.to);
    for (const receiver of receivers) this.drain(receiver, turn - 1);
    this.attach(arrows, this.addArrowRow(arrows, from, receivers));
  }

  /**
   * Adds a reply to the row of its batch if the order allows that, and otherwise starts one.
   * @param {Mark} mark
   */
  sendReply({ arrow, turn }) {
    const { message, batch = [arrow] } = arrow;
    this.drain(message.to, turn - 1);

    const floor = Math.max(this.lastNote, this.lane(message.from).lowest);
    // A reply never passes another row to join its batch, or finished rows would change places as the run goes on.
    const latest = this.rows.findLast(({ arrows }) => arrows.length > 0);
    if (latest && latest.y > floor && latest.arrows[0].batch === batch) return this.attach([arrow], latest);

    // The other senders can only join this row if their requests have landed above it.
    const senders = batch.filter(({ row }) => !row).map((other) => other.message.from);
    for (const sender of senders) {
      const { queue } = this.lane(sender);
      while (queue[0]?.isLanding) this.drain(sender, queue[0].turn);
    }
    this.attach([arrow], this.addArrowRow([arrow], message.to, [message.from], senders));
  }

  /**
   * @param {Arrow[]} arrows from one sender
   * @param {Row} row
   */
  attach(arrows, row) {
    for (const arrow of arrows) arrow.row = row;
    row.arrows.push(...arrows);
    this.lane(arrows[0].message.from).lowest = row.y;
  }

  /**
   * @param {Arrow[]} arrows
   * @param {string} hub the end that they share
   * @param {string[]} ends their other ends
   * @param {string[]} [reserved] the columns from which more arrows may join
   */
  addArrowRow(arrows, hub, ends, reserved = []) {
    const { x } = this.columns;
    const [{ message, start }] = arrows;
    const farthest = ends.reduce((a, b) => (Math.abs(x[b] - x[hub]) > Math.abs(x[a] - x[hub]) ? b : a));
    const box = this.labelBesideColumn(labelOf(arrows, this.info), hub, farthest, INSET.min);
    const room = box.chips.length > 0 ? ROOM.chips : ROOM.arrow;
    return this.addRow(
      { key: `message ${message.id}`, position: start, box },
      [hub, ...ends, ...reserved],
      room,
    );
  }

  /**
   * Puts a label next to a column, on the side of another.
   * @param {Label} label
   * @param {string} place
   * @param {string} towards
   * @param {number} minInset
   */
  labelBesideColumn(label, place, towards, minInset) {
    const { x } = this.columns;
    const distance = x[towards] - x[place];
    return boxOf(label, this, (width) => {
      const inset = Math.max(minInset, Math.min(INSET.max, (Math.abs(distance) - width) / 2));
      return distance >= 0 ? x[place] + inset : x[place] - inset - width;
    });
  }

  /** Sums up the hidden timeouts in one row. */
  fold() {
    const idle = this.idle.splice(0);
    if (idle.length < 2) return;

    const heartbeats = idle.filter(({ sent }) => sent.some(({ routine }) => routine)).length;
    const kinds = [heartbeats > 0 && "heartbeats", heartbeats < idle.length && "retries"].filter(Boolean);
    this.addNote({ text: `${idle.length} ${kinds.join(" and ")}`, style: "fold" }, idle[0].position);
  }

  /**
   * @param {Note} note
   * @param {number} at the position of its event
   */
  addNote(note, at) {
    const { place, style } = note;
    const isBarrier = !place || style === "fault";
    if (isBarrier) this.flush();
    else this.drain(place);
    if (this.lanes.clients) this.drain("clients");

    const { x, width } = this.columns;
    const { text, position } = this.mergeCandidacies(note, at);
    const box = boxOf({ ...note, text }, this, (own) => (place ? x[place] : width / 2) - own / 2);
    const room = place ? ROOM.note : style === "fold" ? ROOM.fold : ROOM.band;
    const key = `${position} ${place} ${style === "fold" ? style : note.text}`;
    const row = this.addRow({ key, position, note, box }, place ? [place] : [], room);

    this.lastNote = row.y;
    if (place) this.lane(place).lowest = row.y;
    if (isBarrier && style !== "fold") this.lastFault = row.y;
    return row;
  }

  /**
   * Returns a note's text and position. If it only repeats the candidacy in the last row, it replaces that row.
   * @param {Note} note
   * @param {number} position
   */
  mergeCandidacies({ text, style, server }, position) {
    const { note: last, position: first = position } = this.rows.at(-1) ?? {};
    const isRepeat = style === "seeking" && last?.style === style && last.place === server?.name;
    if (!isRepeat || !server?.term || !this.firstTerm || server.role !== last.server?.role) {
      this.firstTerm = server?.term ?? "";
      return { text, position };
    }

    this.rows.pop();
    this.lane(server.name).lowest -= CLEARANCE;
    const terms = `${this.info.protocol.term}s ${this.firstTerm}–${server.term}`;
    return { text: `${server.role.toLowerCase()}, ${terms}`, position: first };
  }

  /**
   * Puts a row below whatever it would touch, and never above the previous one.
   * @param {Pick<Row, "key" | "position" | "note" | "box">} content
   * @param {string[]} places the columns that it touches, or none if it spans the diagram
   * @param {number[]} room
   */
  addRow({ key, position, note, box }, places, [above, below]) {
    const { rows, columns } = this;
    const edges = places.length > 0 ? places.map((place) => columns.x[place]) : [0, columns.width];
    if (box) edges.push(box.left, box.left + box.width);
    const [left, right] = [Math.min(...edges) - CLEARANCE, Math.max(...edges) + CLEARANCE];

    const previous = rows.at(-1);
    const drop = note?.text !== previous?.note?.text ? CLEARANCE : 0;
    const marks = places.map((place) => this.lane(place).lowest + CLEARANCE);
    let y = Math.max(above + 2, (previous?.y ?? 0) + drop, ...marks);
    for (let n = rows.length - 1; n >= 0 && rows[n].y > y - REACH; n -= 1)
      if (rows[n].left < right && left < rows[n].right) y = Math.max(y, rows[n].bottom + above);

    /** @type {Row} */
    const row = { key, position, note, box, arrows: [], y, left, right, top: y - above, bottom: y + below };
    rows.push(row);
    this.bottom = Math.max(this.bottom, row.bottom);
    return row;
  }
}
