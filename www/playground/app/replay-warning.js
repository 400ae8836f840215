// The dialog that asks before a replay discards a story's captions.

import { Dialog } from "../../ui/dialog.js";
import { define, html } from "../../ui/element.js";

const REPLAY = "replay";

export class ReplayWarning extends Dialog {
  heading = "Replay without the captions?";

  /** @param {(replays: boolean) => void} decide called when the dialog closes */
  constructor(decide) {
    super();
    this.addEventListener("dismiss", () => decide(this.box.returnValue === REPLAY));
  }

  content() {
    return html`
      <p>
        This change replays the run from the start, so its captions may no longer be true. They stay with the
        current run, which is kept as a branch.
      </p>
      <div class="row end">
        <button @click=${() => this.box.close()}>Cancel</button>
        <button @click=${() => this.box.close(REPLAY)}>Replay</button>
      </div>`;
  }
}

define("playground-replay-warning", ReplayWarning);
