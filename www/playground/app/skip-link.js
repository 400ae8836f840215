// The header's skip link. It is a button underneath, because the address's fragment holds the run.

/** @param {ParentNode} root the document or shadow root that has the header */
export function skipToMain(root) {
  const main = root.querySelector("main");
  // If it stayed focusable, every click on the background would move the focus there.
  main?.setAttribute("tabindex", "-1");
  main?.addEventListener("blur", () => main.removeAttribute("tabindex"), { once: true });
  main?.focus({ preventScroll: true });
}
