// Types for calling a method by its name, so that a misspelt name or a wrong argument fails the type checker.

import type { Comparison, NamedBranch, Run, RunConstructor } from "./types";

/** The methods that `RemoteRun.do` accepts. A host with further methods adds them to this interface. */
export interface Calls extends Run {
  /** Only a comparison has this. See `ComparisonRun`. */
  repeat(): Comparison | null;
}

/** The methods that a host handles itself, without an open run. */
interface HostMethods extends Omit<RunConstructor, "fromText" | "fromLink"> {
  fromText(text: string, beside?: string[]): null;
  fromLink(link: string): null;
  fromFiles(files: File[]): null;
  fromBranches(branches: NamedBranch[], seen: { time: number; steps: number }): null;
}

/** A method's arguments. `Parameters` would only see the last of `submit`'s three overloads. */
type Arguments<Method> = Method extends {
  (...args: infer First): unknown;
  (...args: infer Second): unknown;
  (...args: infer Third): unknown;
}
  ? First | Second | Third
  : never;

/** The name of one of an object's methods and its arguments, which may be left out if it needs none. */
type CallOf<T> = {
  [M in keyof T]: [] extends Arguments<T[M]> ? [M, Arguments<T[M]>?] : [M, Arguments<T[M]>];
}[keyof T];

/** A call to the engine. */
export type Call =
  | CallOf<Calls>
  | CallOf<HostMethods>
  // A comparison takes the number of a side first.
  | ["diagramEvents", [side: number, to: number, limit: number]]
  // The host for programs loads a user's program before it opens the run.
  | ["withProgram", [program: { source: string; stage: string }, opening: Call]];

/** What `Remote.call` takes after a method's name, or after a run's number. */
export type RemoteArguments<Service, Target> = Target extends keyof Service
  ? Arguments<Service[Target]>
  : [calls: Call[]];
