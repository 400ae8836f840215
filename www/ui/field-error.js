// Shows why a field's value was refused, at the field itself.

/**
 * Marks a field as invalid, focuses it and has the browser show the message. The mark goes with the user's next edit,
 * or when they leave the field or its form. Leaving also resets a field with `data-setting`, or its form, so their
 * `value` attributes must hold the values that are in force.
 * @param {HTMLInputElement} field
 * @param {string} message may have code between backticks
 */
export function showFieldError(field, message) {
  field.setCustomValidity(message.replace(/`([^`]*)`/g, "“$1”"));
  field.ariaInvalid = "true";
  field.reportValidity();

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
  field.setCustomValidity("");
  field.ariaInvalid = null;
}
