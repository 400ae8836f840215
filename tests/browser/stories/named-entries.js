// Compares what a story's text names with what its picture shows. The text is read from the screen and the entries
// from the engine's frame, so nothing here relies on the code that pins them.

/** Returns the commands and indexes that the text on screen names. Runs in the page. */
export function readNames() {
  const app = document.querySelector("consensus-app");
  const words = app.renderRoot.querySelector("playground-headline, playground-story").renderRoot;
  const text = [...words.querySelectorAll(".text, .answer > span")]
    .map((part) => part.textContent)
    .join("\n");
  const commands = [...words.querySelectorAll(".chip")].map((chip) => chip.textContent);
  commands.push(
    ...[...words.querySelectorAll(".answer > span")].flatMap(
      (one) => one.textContent.match(/\w+=\w+/g) ?? [],
    ),
  );
  const lists = text.matchAll(
    /\b(?:ind(?:ex|exes)|entr(?:y|ies)|slots?)\s(\d+(?:[\s,]+(?:and|or|down|to|\d+\b))*)/gi,
  );
  const indexes = [...lists].flatMap(([, list]) => list.match(/\d+/g).map(Number));

  return { commands, indexes };
}

/**
 * Looks for the named entries in the picture. Runs in the page.
 * @param {ReturnType<typeof readNames>} names
 * @returns {{ named: number, hidden: string[], places: Record<string, string> }} how many named entries the logs hold,
 *   the ones that can't be seen, and where each part of the picture is
 */
export function findNamedEntries({ commands, indexes }) {
  const app = document.querySelector("consensus-app");
  const { frame } = app.player;
  const root = app.renderRoot.querySelector("playground-lanes")?.renderRoot ?? app.renderRoot;
  const pictures = frame.sides ? [...root.querySelectorAll(".side")] : [root];

  const found = { named: 0, hidden: [], places: {} };
  for (const [n, picture] of pictures.entries()) {
    const grid = picture.querySelector("playground-log-grid");
    const stage = picture.querySelector("playground-stage");
    const { nodes } = frame.sides?.[stage?.dataset.side ?? n] ?? frame;

    for (const [row, { name, cells }] of nodes.entries())
      for (const cell of cells.filter(isNamed)) {
        found.named += 1;
        const isShown = grid
          ? isInGrid(grid, row, cell)
          : (stage && isOnRing(stage, name, cell)) || isInIntervals(cell);
        if (!isShown) found.hidden.push(`${name}.log[${cell.index}] ${cell.chip}`);
      }

    for (const pinned of grid?.renderRoot.querySelectorAll("[data-pinned]") ?? [])
      if (!isInSight(pinned, grid)) found.hidden.push(`pinned ${pinned.textContent}`);

    // In portrait, a question, the closing small print or a further link borrows room from the picture.
    const { answers = [], detail } = app.bar?.content ?? {};
    const hasLink = frame.pause?.kind === "goal" || frame.looks.some(({ kind }) => kind === "panel");
    if (app.screen.isBarInHeader && (answers.length > 0 || detail || hasLink)) continue;

    const parts = { grid, stage };
    for (const head of grid?.renderRoot.querySelectorAll("tbody th") ?? [])
      parts[`row ${head.parentElement.rowIndex}`] = head;
    for (const [name, part] of Object.entries(parts)) if (part) found.places[`${name} ${n}`] = boundsOf(part);
  }
  return found;

  function isNamed({ chip, index, snapshotFrom }) {
    return !snapshotFrom && (commands.includes(chip) || indexes.includes(index));
  }

  /** Whether a server's entry is drawn under its index, and marked as pinned. */
  function isInGrid(grid, row, { index, chip }) {
    const { renderRoot } = grid;
    const isOneValue = renderRoot.querySelector("table").ariaLabel === "Proposals";
    const head = renderRoot.querySelector(`th[data-index="${index}"]`)?.getBoundingClientRect();
    const isUnderHead = (cell) => Math.abs(cell.getBoundingClientRect().right - head?.right) < 2;

    const cells = [
      ...renderRoot.querySelectorAll("tbody tr")[row].querySelectorAll(".entry.cell[data-pinned]"),
    ];
    const cell = cells.find((one) => (isOneValue ? one.textContent.includes(chip) : isUnderHead(one)));
    if (!cell || !isInSight(cell, grid)) return false;

    const command = cell.querySelector("span");
    return (
      !commands.includes(chip) ||
      (command?.textContent === chip && command.scrollWidth <= command.clientWidth)
    );
  }

  function isOnRing(stage, name, { chip }) {
    const logs = stage.scene.frame.nodes.filter(({ cells, lost }) =>
      [...cells, ...(lost?.cells ?? [])].some(isData),
    );
    const log = stage.renderRoot.querySelectorAll(".log")[logs.findIndex((node) => node.name === name)];
    const entries = [...(log?.querySelectorAll(".entry") ?? [])].filter((one) =>
      one.textContent.endsWith(chip),
    );
    return entries.some((entry) => isInSight(entry, stage));
  }

  /** Whether the clients' operations, which take the grid's place, show an entry's command. */
  function isInIntervals({ chip }) {
    const intervals = root.querySelector("playground-intervals");
    return intervals?.renderRoot.textContent.includes(chip) ?? false;
  }

  function isData({ kind }) {
    return kind !== "get";
  }

  function isInSight(element, container) {
    const { left, right, top, bottom, width } = element.getBoundingClientRect();
    const box = container.getBoundingClientRect();
    const isAcross = left >= Math.max(box.left, 0) - 1 && right <= Math.min(box.right, innerWidth) + 1;
    return (
      width > 0 &&
      isAcross &&
      top >= Math.max(box.top, 0) - 1 &&
      bottom <= Math.min(box.bottom, innerHeight) + 1
    );
  }

  function boundsOf(element) {
    const { x, y, width, height } = element.getBoundingClientRect();
    return [x, y, width, height].map(Math.round).join(" ");
  }
}
