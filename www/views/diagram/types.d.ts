// The stages of a sequence diagram: the engine's events become happenings, and those become rows.

import type { DiagramEvent, DiagramEvents, DiagramServer, MessageFrame } from "../../engine/types";
import type { DrawnEntry } from "../stage/entry-shape.js";

export type History = Pick<DiagramEvents, "events" | "clients" | "storyStart">;

/** A name, then dimmer text, then chips. */
export interface Label {
  text: string;
  /** Replaces `text` if it is too long and would mislead without its middle. */
  brief?: string;
  aside?: string;
  /** A prefix, such as a ballot, goes before its chip's text and is never shortened. */
  chips?: (DrawnEntry & { prefix?: string })[];
}

/** A remark on one column or, without a `place`, a band across all of them. */
export interface Note extends Label {
  style: "leading" | "seeking" | "fault" | "plain" | "bare" | "fold";
  place?: string;
  server?: DiagramServer;
}

/** An event with its notes and the messages that are drawn. */
export interface Happening {
  event: DiagramEvent;
  notes: Note[];
  /** The servers whose lines change. */
  changes: DiagramServer[];
  sent: Arrow[];
  ended: Arrow[];
}

export interface Arrow {
  message: MessageFrame;
  /** The positions at which it was sent and at which it ended. The latter is infinite while it's in flight. */
  start: number;
  end: number;
  isLost?: boolean;
  /** True if the network made it from another message, so that its sender did nothing. */
  isCopy: boolean;
  /** True if its receiver had already left its term. */
  isStale?: boolean;
  /** True if it gave a client a result that can't be right. */
  isWrong?: boolean;
  /** True if its arrival caused something that is drawn. */
  hasEffect?: boolean;
  isShown: boolean;
  /** A number that a broadcast shares with the replies to it. */
  round: number;
  /** The identical replies that may share its row, including itself. */
  batch?: Arrow[];
  row?: Row;
  /** The height at which it ends, once it has. */
  y?: number;
  /** How many other bends lie between its own and its receiver. */
  track?: number;
}

/** A label that has been fitted into the diagram. `textWidth` is the part before the chips. */
export type LabelBox = Required<Omit<Label, "brief">> & { left: number; width: number; textWidth: number };

/** A row has arrows, a note, or the head of a bent arrow. */
export interface Row {
  key: string;
  /** The position at which it first appears. */
  position: number;
  arrows: Arrow[];
  note?: Note;
  box?: LabelBox;
  y: number;
  top: number;
  bottom: number;
  left: number;
  right: number;
}

export interface Columns {
  width: number;
  /** The distance between two servers. */
  gap: number;
  x: Record<string, number>;
}

export interface Layout extends Columns {
  height: number;
  rows: Row[];
  arrows: Arrow[];
  /** The changes to each server's line, from the top. */
  lifelines: Record<string, { server: DiagramServer; start: { y?: number } }[]>;
  /** The changes to the partition, from the top. */
  partitions: { y: number; groups: string[][] }[];
}

/** What to emphasise in a diagram, and which part of it to draw. */
export interface View {
  top: number;
  bottom: number;
  /** The events after `since` are bold, and those after `position` are faint. */
  since: number;
  position: number;
  /** The IDs of other messages that are bold. */
  looked: number[];
  /** The IDs of the messages that are waiting at a cut. */
  stalled: number[];
  /** The terms that are blue. */
  current: Set<string>;
  /** Whatever this server or client can't know is faint. */
  seenAs?: string;
}
