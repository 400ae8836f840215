// Keeps the keyboard focus inside a list whose rows change. When the focused element is removed, the focus
// moves to the first of these that still exists: its row, a later row, an earlier row or the list itself.

/** The focusable elements in a row. */
const FOCUSABLE = "button:not(:disabled)";

export class FocusKeeper {
  /** @type {{ element: HTMLElement, body: HTMLElement, rows: HTMLElement[] } | null} */
  remembered = null;

  /**
   * Must be called before the list is rendered.
   * @param {ShadowRoot} root a root that contains a `.body` list
   */
  remember(root) {
    const element = root.activeElement;
    const body = /** @type {HTMLElement | null} */ (root.querySelector(".body"));
    this.remembered = null;
    if (!(element instanceof HTMLElement) || !body?.contains(element) || element === body) return;

    const rows = [...body.querySelectorAll("li")];
    const at = rows.findIndex((row) => row.contains(element));
    this.remembered = {
      element,
      body,
      rows: [...rows.slice(Math.max(0, at)), ...rows.slice(0, Math.max(0, at)).reverse()],
    };
  }

  /** Must be called after the list is rendered. */
  restore() {
    const { remembered } = this;
    this.remembered = null;
    if (!remembered || remembered.element.isConnected) return;

    const row = remembered.rows.find(({ isConnected }) => isConnected);
    const buttons = /** @type {HTMLElement[]} */ ([...(row?.querySelectorAll(FOCUSABLE) ?? [])]);
    const label = remembered.element.textContent;
    (buttons.find(({ textContent }) => textContent === label) ?? buttons[0] ?? remembered.body).focus();
  }
}
