// The drop zone that replaces the stage in modes that read the user's files. Files can be dropped anywhere on
// the page or chosen with a file picker.

import { css, html, media, nothing } from "../ui/element.js";
import { PORTRAIT } from "../ui/media-queries.js";

const anySize = css`
  .drop {
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr) auto;
    gap: 12px;
    align-items: end;
    margin: 8px 34px 34px 8px;
  }
  .drop p {
    grid-column: 1 / -1;
    position: relative;
    display: grid;
    place-items: center;
    height: 100%;
    font-size: var(--s3);
    font-weight: 650;
  }
  .drop p:only-child {
    border: 2px dotted var(--edge);
    border-radius: 16px;
  }
  .drop textarea {
    height: 76px;
    padding: 12px;
    border: 1px solid var(--line);
    border-radius: 8px;
    background: var(--raised);
    color: inherit;
    font:
      var(--s1) / 1.45 ui-monospace,
      monospace;
  }
  .waiting {
    position: absolute;
    inset: 0;
  }
  .waiting i {
    position: absolute;
    left: 6%;
    bottom: 24px;
    display: grid;
    place-items: center;
    width: 17cqh;
    height: 17cqh;
    border: 2px dotted var(--edge);
    border-radius: 50%;
    color: var(--dim);
    font-size: var(--s4);
    font-style: normal;
  }
  .waiting i:nth-child(1) {
    inset: 12px auto auto 50%;
    translate: -50%;
  }
  .waiting i:nth-child(2) {
    left: auto;
    right: 6%;
  }
`;

const portrait = css`
  .drop {
    margin: 8px 16px;
    grid-template-columns: minmax(0, 1fr);
  }
  .waiting i {
    width: 11cqh;
    height: 11cqh;
    bottom: 0;
  }
`;

export const dropStyles = css`
  ${anySize} ${media(PORTRAIT, portrait)}
`;

/**
 * @param {unknown} prompt
 * @param {unknown} [controls] shown below the zone
 */
export function renderDrop(prompt, controls = nothing) {
  return html`<div class="drop"><p>${prompt}</p>${controls}</div>`;
}

/**
 * Opens a file picker.
 * @param {(files: File[]) => unknown} read
 * @param {boolean} [multiple]
 */
export function chooseFiles(read, multiple = false) {
  const input = Object.assign(document.createElement("input"), { type: "file", multiple });
  input.addEventListener("change", () => input.files?.length && read([...input.files]));
  input.click();
}
