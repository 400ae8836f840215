// The sandbox as it appears in Write your own, where it shares the page with the code and opens on the Task tab.

import { Sandbox } from "../../playground/sandbox/sandbox.js";
import { isCompact } from "../../playground/sandbox/size.js";

/** Matches a window that is wide enough for the code and the cluster side by side. styles.js uses the same width. */
export const sideBySide = matchMedia("(width >= 1240px)");

/** An attack tries clusters of up to this many servers. */
const ATTACKED_SERVERS = 5;

export class EditorSandbox extends Sandbox {
  /** @returns {import("../../playground/sandbox/size.js").Size} */
  get size() {
    return sideBySide.matches ? "beside" : super.size;
  }

  get hasSmallLogs() {
    return sideBySide.matches || super.hasSmallLogs;
  }

  /** A failing run may have more servers than the run that it replaces, and their logs mustn't push anything aside. */
  get logRows() {
    return Math.max(ATTACKED_SERVERS, super.logRows);
  }

  /** A phone's Task tab only has room for a lesson's buttons, so the caption is the headline there. */
  get caption() {
    const { story, hasStoryBar } = this.owner;
    return hasStoryBar && story.onStory && isCompact(this.size) ? story.words : super.caption;
  }

  /**
   * A failing run is in manual mode, but its verdict matters more than its messages.
   * @type {Sandbox["onRunOpened"]}
   */
  async onRunOpened(cursor) {
    await super.onRunOpened(cursor);
    this.select({ tab: "task" });
  }
}
