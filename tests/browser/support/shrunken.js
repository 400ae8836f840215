// A figure whose picture is scaled down, for checking the pointer in each browser.

/** Returns the HTML for the figure. */
export const shrunkenFigure = (site) => `<!doctype html>
  <script type="module" src="${site}embed.js"></script>
  <consensus-playground width="375" height="380" style="margin: 90px">
    <script type="text/plain">
      consensus 1
      protocol raft
      servers 5
      until leader within 2s
      caption "The logs start at index 1."
      stop
    </script>
  </consensus-playground>`;

/** Returns the picture's scale, n2's centre, and a short stroke across the link from n1 to n2. Runs in the page. */
export async function pointsInFigure() {
  const element = document.querySelector("consensus-playground");
  await customElements.whenDefined(element.localName);
  await element.frame();
  await element.figure.settled();

  const { stage } = element.figure;
  const [n1, n2] = ["n1", "n2"].map((name) => {
    const box = stage.renderRoot.querySelector(`[data-target="${name}"] .body`).getBoundingClientRect();
    return { x: Math.round(box.x + box.width / 2), y: Math.round(box.y + box.height / 2) };
  });
  const stroke = [-12, 12].map((down) => ({
    x: Math.round((n1.x + n2.x) / 2),
    y: Math.round((n1.y + n2.y) / 2) + down,
  }));
  return { scale: stage.getBoundingClientRect().width / stage.clientWidth, n2, stroke };
}

/** Returns the server under the pointer and the cut links. Runs in the page. */
export function pointerEffects() {
  const { stage, player } = document.querySelector("consensus-playground").figure;
  return {
    pointedAt: stage.pointedAt,
    cuts: player.frame.cuts.map(({ from, to }) => `${from}-${to}`).join(),
  };
}
