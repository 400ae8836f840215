// Runs before the front page's first paint, so it is a tiny classic script and not part of the bundle. It
// adapts the poster to the visitor, and marks what they click so that playground/app/poster.js can carry it
// out once the engine is ready.

{
  const { classList, dataset } = document.documentElement;

  // The poster shows the first story, so it would be misleading at an address that opens something else.
  classList.toggle(
    "without-poster",
    location.hash.length > 1 || /[?&](play|present)\b/.test(location.search),
  );

  try {
    dataset.theme = localStorage.getItem("consensus-playground.theme") ?? "";
  } catch {
    // Storage is blocked, so the system's theme applies.
  }

  addEventListener("click", ({ target }) => {
    const pressed = target instanceof Element && target.closest(".poster [data-press]");
    if (!pressed) return;
    document.querySelector(".poster [aria-busy]")?.removeAttribute("aria-busy");
    pressed.setAttribute("aria-busy", "true");
  });
}
