// Notices the user's first action. Until then the page plays by itself and leaves the address bar alone.

/** A screen reader may send a click without a press. */
const ACTIONS = ["pointerdown", "click", "keydown", "change"];

export class UserActivity {
  /** True once the user has clicked or pressed a key. */
  acted = false;

  /** @param {() => void} onFirstAction */
  constructor(onFirstAction) {
    this.onFirstAction = onFirstAction;
  }

  listen() {
    for (const type of ACTIONS) addEventListener(type, this.record, { capture: true, passive: true });
  }

  /** Records that the user has acted. */
  record = () => {
    for (const type of ACTIONS) removeEventListener(type, this.record, { capture: true });
    this.acted = true;
    this.onFirstAction();
  };
}
