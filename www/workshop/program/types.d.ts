// The types that connect a user's program to the interpreter, the engine, the page and the CLI.

import type { Remark, Violation } from "../../engine/answers";
import type { AuthorConstructor, Run } from "../../engine/types";

/** A user's program, and the stage that decides how it is attacked and checked. */
export interface Program {
  source: string;
  stage: StageKey;
}

/** The workshop's five stages in order, followed by two that don't require progress. */
export type StageKey = "elect" | "replicate" | "crashes" | "partitions" | "retries" | "safety" | "byzantine";

export interface Stage {
  key: StageKey;
  /** The invariants that a program can fail on. */
  invariants: { key: string; name: string; words: string }[];
  /** The cluster sizes that the attack tries. */
  servers: number[];
  hasClients: boolean;
  hasCrashes: boolean;
  hasPartitions: boolean;
  /** True if one server lies. The engine always sets this. */
  hasLiar?: boolean;
}

/** A mistake in a program. Lines and columns count from 1, and 0 means unknown. */
export interface Mistake {
  line: number;
  column: number;
  message: string;
}

/**
 * A loaded program, as a pure function from a server's state and one event to its next state and effects.
 * `crates/workshop/program/src/wire.rs` describes the format of requests and responses.
 */
export interface Interpreter {
  /** The names of the message kinds and timers that have handlers. Requests refer to them by index. */
  kinds: string[];
  timers: string[];
  /** A warning for each handler that replaces an earlier one for the same event. */
  duplicates: Mistake[];
  /** Finds the role, the term and the log. The first call plays a short run. */
  variables(): Variables;
  /** Handles one event. An exception in the program becomes an `error` effect, so this doesn't throw. */
  step(request: string): string;
  /** Handles an event again, and reports what the program did. This is much slower than `step`. */
  explain(request: string): StepNotes;
  close(): void;
}

/** Where a program keeps the variables that the engine reads. */
export interface Variables {
  /** Their names, such as `disk.term`, or null if they can't be identified. */
  role: string | null;
  term: string | null;
  vote: string | null;
  log: string | null;
  commit: string | null;
  /** Why the role or the term can't be identified. */
  problems: Mistake[];
  /** A warning for each other variable that the program seems to have, but that wasn't found. */
  missing: Mistake[];
  /** Where the engine finds these variables, in the format of `crates/workshop/program/src/layout.rs`. */
  layout: string;
}

/** What is known about a program before it is attacked. */
export interface Inspection extends Pick<Variables, "role" | "term" | "vote" | "log" | "commit"> {
  /** The message kinds and timers that have handlers. */
  handled: string[];
  /** Likely mistakes that don't stop the program from running. */
  warnings: Mistake[];
  /** The warning that makes an attack at this stage impossible, if there is one. */
  obstacle: Mistake | null;
}

/** What a program did during one event on one server. */
export interface StepNotes {
  server: string;
  event:
    | { type: "start" }
    | { type: "message"; kind: string; from: string; fields: string }
    | { type: "timer"; name: string }
    | { type: "request"; command: string };
  /** The lines that ran, in order of first execution. */
  lines: number[];
  /** The variables that changed, such as `disk.log`, each with the last line that changed it. */
  changes: { name: string; before: string; after: string; line: number }[];
  /** The output of `console.log`. */
  output: { line: number; text: string }[];
  /** Likely mistakes, such as reading a field that the message doesn't have. */
  warnings: Mistake[];
  /** The exception that ended the event, or else its first failed assertion. */
  error: Mistake | null;
}

/** A line of console output, with the event, the server and the line of the program that printed it. */
export interface ConsoleLine {
  position: number;
  at: number;
  server: string;
  line: number;
  text: string;
}

/** A part of a run's console output. */
export interface OutputSlice {
  /** The lines replace everything that was printed after this position, which goes back if the run has changed. */
  after: number;
  lines: ConsoleLine[];
  /** False if there is more to read before the requested position. */
  isDone: boolean;
}

/** A run that breaks a program. */
export interface Failure {
  /** The violated invariant's key and name. */
  invariant: string;
  name: string;
  /** What went wrong, as a sentence without a full stop. */
  words: string;
  /** Says which two servers led the same term on the way to the violation, if any did. It has no full stop either. */
  twoLeaders?: string;
  /** The program's line if it threw an exception or failed an assertion, and otherwise 0. */
  line: number;
  /** The run as scenario text, and its length in steps. */
  text: string;
  steps: number;
}

/** The state of one batch of an attack. */
export interface BatchView {
  phase: "searching" | "shrinking" | "done";
  /** The number of schedules played. It stops growing at the first failure. */
  schedules: number;
  events: number;
  /** The shrunk failure, once the phase is `done`. */
  failure: Failure | null;
}

/** A batch of schedules. Its result only depends on the program, the stage and the arguments of `Attack.batch`. */
export interface Batch {
  /** Plays one schedule, or tries one simplification of a failure. Returns false once the batch is done. */
  advance(): boolean;
  view(): BatchView;
  free(): void;
}

/** A run of a program. */
export interface ProgramRun extends Run {
  /** The interpreter requests made by the event before the cursor: one for each server that ran the program. */
  calls(): string[];
  /** The requests made by the computed events between two positions. A position is the one after the event. */
  callsBetween(from: number, to: number): { position: number; at: number; server: string; request: string }[];
  /**
   * The violations of Raft's internal invariants in the part of the run computed so far, earliest first. They
   * never fail a program, because a correct protocol of another design may violate them.
   */
  hints(): Violation[];
}

/** The WebAssembly engine for programs. It holds one program at a time, which scenarios call `protocol program`. */
export interface ProgramEngine {
  Program: {
    stages(): Stage[];
    /** The number of schedules in a full batch. */
    batchSize(): number;
    /** Replaces the program. A run or batch may only be used while the program that it began with is loaded. */
    load(kinds: string[], timers: string[], stage: string, step: Interpreter["step"], layout: string): void;
    /** Runs a scenario and checks its expectations, like `Author.verify`. */
    verify: AuthorConstructor["verify"];
    /** The number of events since the program was loaded, and how many of those weren't found in the cache. */
    statistics(): { events: number; interpreted: number };
  };
  Run: Pick<import("../../engine/types").RunConstructor, "outline" | "edited"> & {
    fromText(text: string): ProgramRun;
    fromLink(fragment: string): ProgramRun;
  };
  Attack: {
    /** Starts batch `number`, counting from 0. With `servers` set to 0, the stage decides the cluster size. */
    batch(seed: number, number: number, schedules: number, servers: number): Batch;
  };
}

export interface AttackOptions {
  /** Defaults to 1. */
  seed?: number;
  /** The budget. Defaults to 20,000. */
  schedules?: number;
  /** A fixed cluster size, instead of those of the stage. */
  servers?: number;
  /** Scenarios of earlier failures, which are replayed before the search begins. */
  earlier?: string[];
  signal?: AbortSignal;
  onProgress?: (progress: { phase: "searching" | "shrinking"; schedules: number; of: number }) => void;
  /** Called if the first schedules show no failure. The search then continues. */
  onFirstResult?: (schedules: number) => void;
}

/** The result of an attack. It doesn't depend on the number of workers or their speed. */
export type AttackResult =
  | { verdict: "passed"; seed: number; schedules: number; warnings: Mistake[] }
  /** `run` is the failing run's link, which opens where the trouble starts. */
  | { verdict: "broken"; seed: number; schedules: number; failure: Failure; run: string; warnings: Mistake[] }
  | { verdict: "invalid"; mistake: Mistake };

/** The contents of a link to a program. */
export interface ProgramLink extends Program {
  /** The run's own link, or an empty string for a fresh cluster. */
  run: string;
  /** The attack that the sender says the program passed. Anyone can forge this, so it must be checked again. */
  passed: { seed: number; schedules: number } | null;
}
