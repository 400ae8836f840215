import type { Memory } from "../../views/player/types";
import type { GameMemory } from "../games/play.js";
import type { ComparisonMode } from "../modes/comparison/mode.js";
import type { QuizQuestion } from "../modes/quiz/mode.js";
import type { Request } from "../modes/rules/mode.js";
import type { Sandbox } from "../sandbox/sandbox.js";
import type { Stepper } from "../sandbox/stepper.js";
import type { Edits } from "../share/sharing.js";

declare module "../../views/player/types" {
  interface Memory {
    /** The user's run, if this screen leads back to it. */
    returnTo?: Memory;
    /** The step that a link opened a lesson at, which doesn't count as progress. */
    jumpedTo?: string;
    /** Set once the run has been the last one of the sandbox or the front page. `id` tells it from the next. */
    kept?: { id: number; protocol: string; isChanged: boolean };

    // The sandbox
    isInSandbox?: boolean;
    tab?: string;
    selection?: Pick<Sandbox, "server" | "selectedLink" | "rule" | "showsProgress">;
    isStepping?: boolean;
    stepStart?: Stepper["start"];

    // The author's words
    /** The text that the run was played from. `isHeld` is true until they ask for the run's own text instead. */
    ownText?: { text: string; isHeld: boolean };
    /** True if the browser refused to store that text. */
    isOnlyCopy?: boolean;
    edits?: Edits;
    /** Share's steps for the run that this one was edited from. */
    earlierDraft?: Edits["draft"];

    // The rules
    isOnRulesPage?: boolean;
    from?: Request["from"];
    showsAnswer?: boolean;

    // The quiz
    question?: QuizQuestion;
    picked?: string | null;

    // The built-in example of a cluster's logs or of a history
    isExample?: boolean;
    position?: number;
    showsAll?: boolean;
    seenAs?: string;
    step?: number | null;

    comparison?: Partial<Pick<ComparisonMode, "own" | "branches" | "showsTables">>;
    game?: GameMemory;
  }
}

export type { Memory };
