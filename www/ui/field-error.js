// Shows why a field's value was refused, in a note above the field. Its styles are among the controls' (styles.js).

/** The space between the note and its field, and between the note and the window's edges. In pixels. */
const GAP = 8;

/** @type {WeakMap<HTMLInputElement, HTMLElement>} */
const notes = new WeakMap();
let count = 0;

/**
 * Marks a field as invalid, focuses it and shows the message. The mark goes with the user's next edit, or when they
 * leave the field or its form. Leaving also resets a field with `data-setting`, or its form, so their `value`
 * attributes must hold the values that are in force.
 * @param {HTMLInputElement} field
 * @param {string} message may have code between backticks
 */
export function showFieldError(field, message) {
  clearFieldError(field);
  const note = noteWith(message);
  notes.set(field, note);
  field.getRootNode().appendChild(note).showPopover(); // in the top layer, no panel can clip it

  field.ariaInvalid = "true";
  field.setAttribute("aria-describedby", note.id);
  field.focus();
  field.scrollIntoView({ block: "nearest" });
  follow(field, note);

  /** @type {HTMLElement} */
  const scope = field.form ?? field;
  scope.addEventListener("input", () => clearFieldError(field), { once: true });

  /** @param {FocusEvent} event */
  const onLeave = ({ relatedTarget }) => {
    if (scope.contains(/** @type {Node | null} */ (relatedTarget))) return;
    scope.removeEventListener("focusout", onLeave);
    clearFieldError(field);

    if (!field.hasAttribute("data-setting")) return;
    if (field.form) field.form.reset();
    else field.value = field.defaultValue;
  };
  scope.addEventListener("focusout", onLeave);
}

/** @param {HTMLInputElement} field */
export function clearFieldError(field) {
  notes.get(field)?.remove();
  field.ariaInvalid = null;
  field.removeAttribute("aria-describedby");
}

/** @param {string} message */
function noteWith(message) {
  count += 1;
  const attributes = {
    id: `field-error-${count}`,
    className: "field-error",
    role: "alert",
    popover: "manual",
  };
  const note = Object.assign(document.createElement("p"), attributes);

  for (const [n, textContent] of message.split(/`([^`]*)`/).entries())
    note.append(n % 2 ? Object.assign(document.createElement("code"), { textContent }) : textContent);
  return note;
}

/**
 * Keeps a note at its field, which a scroll, a phone's keyboard or a new layout may move or hide. It only goes below
 * a field that is at the top of the window.
 * @param {HTMLInputElement} field
 * @param {HTMLElement} note
 */
function follow(field, note) {
  if (!field.isConnected) note.remove();
  if (!note.isConnected) return;

  const { left, top, bottom } = field.getBoundingClientRect();
  const { width, height } = note.getBoundingClientRect();
  const { currentCSSZoom: zoom = 1 } = note; // optional API: only a presentation zooms the page
  note.style.left = `${Math.max(GAP, Math.min(left, innerWidth - width - GAP)) / zoom}px`;
  note.style.top = `${(top > height + GAP ? top - height - GAP : bottom + GAP) / zoom}px`;

  const root = /** @type {ShadowRoot} */ (field.getRootNode());
  note.style.opacity = root.elementFromPoint(left + GAP, (top + bottom) / 2) === field ? "" : "0";
  requestAnimationFrame(() => follow(field, note));
}
