// The public interface of <consensus-playground>. The element offers asynchronous versions of the engine's
// methods.

import type { Caption, Info, Pause, Run, Violation } from "../../engine/types.js";

type Internal = "free" | "frameDelta" | "resized" | "checkCommand" | "seekBookmark" | "toOpeningLink" | "checkOption" | "saveBranches" | "restoreBranches" | "diagramEvents" | "skipRepeats" | "skipBroadcast" | "broadcastCard";

export type Asked = {
  /** Sends a command from c1 to the server that it believes is the leader. */
  submit(command: string): Promise<void>;
  /** Sends a command from c1 to a server. */
  submit(target: string, command: string): Promise<void>;
  /** Stops playback, like `halt`. */
  pause(): Promise<void>;
} & {
  [Method in Exclude<keyof Run, Internal>]: (
    ...args: Parameters<Run[Method]>
  ) => Promise<ReturnType<Run[Method]>>;
} & {
  /** Starts and stops playback. */
  play(): Promise<void>;
  halt(): Promise<void>;
  /** Plays to the result of the actions so far, as the figure's buttons do. Resolves to false if it's interrupted. */
  playToResult(): Promise<boolean>;
  /** Plays to the next step and resolves there. Resolves to false if there is none. */
  next(): Promise<boolean>;
  /** Jumps to the previous step. Resolves to false if there is none. */
  back(): Promise<boolean>;
  /** Jumps to a step. The first is 1. */
  goToStep(step: number): Promise<void>;
  /** Outlines a target such as `"n5"` or `"n5.log[2]"`, and dims the rest. Null clears the highlight. */
  highlight(target: string | null): Promise<void>;
  /** Loads the figure, even if it's out of view, and resolves once its scenario is open. */
  ready(): Promise<void>;
  /** Opens a scenario. */
  fromText(text: string): Promise<void>;
  /** Opens a link, or the lesson with this name. A program link only opens when the visitor presses Run. */
  fromLink(link: string): Promise<void>;
};

/** The attributes as properties. Assigning one sets the attribute; `null` removes it. */
export interface FigureAttributes {
  get text(): string;
  set text(scenario: string | null);
  get link(): string;
  set link(link: string | null);
  get src(): string;
  set src(address: string | null);
  get theme(): string;
  set theme(theme: "light" | "dark" | "auto" | null);
  get show(): string;
  set show(parts: string | null);
  get labels(): string;
  set labels(labels: "plain" | "protocol" | null);
  get autoplay(): boolean;
  set autoplay(plays: boolean | null);
  get sandbox(): boolean;
  set sandbox(isSandbox: boolean | null);
  get width(): number;
  set width(pixels: number | null);
  get height(): number;
  set height(pixels: number | null);
}

export interface FigureEvents {
  /** A scenario was opened. */
  open: CustomEvent<Info>;
  /** The cursor moved to another moment. */
  moment: CustomEvent<Caption>;
  /** The scenario paused to wait for the user. */
  pause: CustomEvent<Pause>;
  /** An invariant was violated. */
  violation: CustomEvent<Violation>;
  /** An operation failed. The figure also displays the error. */
  failure: CustomEvent<{ message: string }>;
}

/** Typed listeners for the figure's events. These overloads take precedence over those of `HTMLElement`. */
export interface FigureListeners {
  addEventListener<Type extends keyof FigureEvents>(
    type: Type,
    listener: (event: FigureEvents[Type]) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
  removeEventListener<Type extends keyof FigureEvents>(
    type: Type,
    listener: (event: FigureEvents[Type]) => unknown,
    options?: boolean | EventListenerOptions,
  ): void;
}

/** The element as the host page sees it. */
export type ConsensusPlaygroundElement = FigureListeners & Asked & FigureAttributes & HTMLElement;

declare global {
  interface HTMLElementTagNameMap {
    "consensus-playground": ConsensusPlaygroundElement;
  }
}
