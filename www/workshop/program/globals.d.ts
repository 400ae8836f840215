// The globals of a Consensus Playground program. To check a program in an editor, start it with
// `// @ts-check` and refer to this file with `/// <reference path="…" />`, or list both in a jsconfig.json.

/** A server's name, such as "n1". */
type Server = string;

/** A client's request. A retry has the same `client` and `seq`, and `seq` grows with each new command. */
type Command = { client: string; seq: number; key: string } & (
  | { op: "get" | "incr" }
  | { op: "set" | "append"; value: string }
  | { op: "cas"; old: string; value: string }
);

/**
 * The result of a command: "ok" for a write, the value or null for `get`, the new number for `incr` (a BigInt
 * beyond 2^53), `{ found }` for a `cas` that found another value, or `{ error }` for a refused command.
 */
type Result = string | null | number | bigint | { found: string | null } | { error: string };

/** This server's name. */
declare const me: Server;

/** The names of all servers, including this one. */
declare const servers: readonly Server[];

/** The names of the other servers. */
declare const others: readonly Server[];

/** The smallest number of servers that is more than half of the cluster. */
declare const majority: number;

/**
 * Returns the disk: an object that survives a crash. It starts as `initial`. Call this once, at the top
 * level.
 */
declare function persistent<Disk extends object>(initial: Disk): Disk;

/** Handles messages of this kind. Call this at the top level. */
declare function on<Message = any>(kind: string, handler: (message: Message, from: Server) => void): void;

/** Runs the handler when the timer with this name fires. Call this at the top level. */
declare function onTimer(name: string, handler: () => void): void;

/** Handles clients' commands. Call this at the top level. */
declare function onRequest(handler: (command: Command) => void): void;

/** Sends a copy of the message to one server. It may be delayed, lost or duplicated. */
declare function send(to: Server, kind: string, message?: unknown): void;

/** Sends a copy of the message to all other servers. */
declare function broadcast(kind: string, message?: unknown): void;

/** Starts or restarts a timer. It fires once, after `min` to `max` ms. Both must be from 1 to 5,000. */
declare function setTimer(name: string, min: number, max?: number): void;

/** Stops a timer if it is running. */
declare function cancelTimer(name: string): void;

/**
 * Executes a command on this server's key-value store and returns the result. Indexes count from 1 and must
 * increase. Pass null for an entry without a command.
 */
declare function apply(index: number, command: Command | null): Result;

/** Returns the value of the command's key in this server's store, or null. */
declare function read(command: Command): string | null;

/** Sends the result to the command's client. */
declare function reply(command: Command, result: Result): void;

/** Tells the command's client to try another server. Pass null if you don't know which. */
declare function redirect(command: Command, server?: Server | null): void;

interface Console {
  /** Prints values to the editor's console, and beside the line as you step. */
  log(...values: any[]): void;
  /** Fails the attack if the condition is false. The handler still runs to its end. */
  assert(condition?: unknown, ...values: any[]): void;
}

declare var console: Console;
