// Fits the sandbox beside the editor.

import { css } from "../ui/element.js";

export const clusterStyles = css`
  :host {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    height: 100%;
    min-width: 0;
    min-height: 0;
  }
`;
