// Styles for the tabs that are loaded on demand.

import { css } from "../../ui/element.js";
import { scrolling } from "../../ui/styles.js";

export const tabStyles = css`
  h2 {
    margin: 16px 0 6px;
  }
  h2:first-child {
    margin-top: 0;
  }
  .wide {
    overflow-x: auto;
    margin: 4px -4px 12px;
    padding: 0 4px;
  }
  .matrix {
    width: auto;
  }
  .matrix :is(th, td) {
    padding: 1px;
    text-align: center;
    color: var(--dim);
  }
  .matrix tbody th {
    position: sticky;
    left: 0;
    background: var(--raised);
  }
  .matrix button {
    display: block;
    min-width: 28px;
    width: 34px;
    padding: 0;
    text-align: center;
  }
  .matrix th button {
    border-color: transparent;
    background: none;
    color: var(--ink);
    font-weight: 600;
  }
  @media (hover: hover) {
    .matrix th button:hover {
      background: var(--press);
    }
  }
  .matrix:has(th:nth-child(9)) button {
    width: 28px;
    min-height: 28px;
  }
  .matrix .cut {
    color: var(--red);
    font-weight: 700;
  }
  .link {
    display: grid;
    grid-template-columns: 1fr 84px;
    gap: 6px 10px;
    align-items: center;
  }
  .link :is(input, select) {
    min-width: 0;
    min-height: 30px;
    padding: 2px 6px;
    background: var(--raised);
    border: 1px solid var(--line);
    border-radius: 8px;
  }
  .link select {
    grid-column: 1 / -1;
  }
  .link button {
    grid-column: 2;
    text-align: center;
  }
  .presets {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
  }
  section + section h2,
  .hint + section > h2 {
    margin-top: 14px;
  }
  .switch-row {
    display: flex;
    justify-content: space-between;
    margin-bottom: 4px;
  }
  .switch-row label {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  .switch-row input {
    width: 16px;
    height: 16px;
    margin: 0;
    accent-color: var(--ink);
  }
  .held li {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 8px;
  }
  .held .route {
    flex: none;
    width: 4em;
    color: var(--dim);
    white-space: nowrap;
  }
  .held .route + * {
    flex: 1 1 9.6em;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .held .moves {
    display: flex;
    gap: 10px;
    margin-left: auto;
  }
  /* These are tall enough to tap, without making their rows any taller. */
  .switch-row label,
  .held summary {
    margin-block: -3px;
    padding-block: 3px;
  }
  .held summary {
    list-style: none;
    cursor: pointer;
  }
  .held summary::-webkit-details-marker {
    display: none;
  }
  .held summary b {
    font-weight: 600;
    text-decoration-line: underline;
    text-decoration-style: dotted;
    text-decoration-color: var(--dim);
    text-decoration-thickness: 1px;
    text-underline-offset: 4px;
  }
  .body .held button {
    flex: none;
    min-height: 28px;
    padding: 0;
  }
  playground-command {
    margin: 6px 0;
  }
  .ops li {
    padding: 6px 0;
    border-bottom: 1px solid var(--line);
    display: grid;
    overflow-wrap: anywhere;
  }
  .op.pending .what {
    color: var(--dim);
  }
  .op.ok .what {
    font-weight: 600;
  }
  .check {
    display: grid;
    grid-template-columns: 20px 1fr;
    padding: 8px 0;
    border-bottom: 1px solid var(--line);
  }
  .check .glyph {
    font-weight: 700;
  }
  .check.broken .glyph,
  .check.broken .name {
    color: var(--red);
  }
  .check .name {
    font-weight: 600;
  }
  .check .summary {
    margin-top: 4px;
    overflow-wrap: anywhere;
  }
  .check .since {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 10px;
    margin-top: 6px;
  }
  .check .since .plain {
    margin-left: -10px;
    color: var(--dim);
    font-variant-numeric: tabular-nums;
  }
  .check .since:has(.plain) {
    margin-top: 0;
  }
  .check.untried .name,
  .check.declined .name {
    color: var(--dim);
  }
  .witnesses {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(112px, 1fr));
    gap: 8px;
    margin-top: 8px;
    grid-column: 1 / -1;
  }
  .witness {
    display: flex;
    flex-direction: column;
    gap: 4px;
    overflow-wrap: anywhere;
  }
  .witness .about {
    font-weight: 600;
  }
  .witness button {
    align-self: start;
    margin-top: auto;
  }
  .servers {
    display: flex;
    flex-wrap: wrap;
    gap: 4px;
    margin-bottom: 10px;
  }
  .kept,
  .lost {
    display: grid;
    gap: 6px;
    margin-top: 12px;
    padding-top: 12px;
    border-top: 1px solid var(--line);
  }
  .kept h2,
  .lost h2 {
    margin: 0;
  }
  button.value {
    min-width: 24px;
    min-height: 28px;
    padding: 0 6px;
    margin: -3px 0 -3px -6px;
    border: 0;
    background: none;
    text-align: left;
    text-decoration-line: underline;
    text-decoration-style: dotted;
    text-decoration-color: var(--dim);
    text-decoration-thickness: 1px;
    text-underline-offset: 4px;
    overflow-wrap: anywhere;
  }
  @media (hover: hover) {
    button.value:hover {
      background: var(--press);
    }
  }
  .new {
    font-weight: 700;
    box-shadow: inset 0 -0.55em color-mix(in srgb, var(--ink) 26%, transparent);
  }
  .unsynced {
    padding-top: 6px;
    border-top: 1.6px dotted var(--dim);
  }
  .unsynced button {
    margin-left: 6px;
  }
  .clock {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
  }
  .clock span {
    flex-basis: 100%;
  }
  .lost + .hint {
    margin-top: 8px;
  }
  dl {
    display: grid;
    grid-template-columns: minmax(min(120px, 40%), max-content) 1fr;
    gap: 5px 14px;
  }
  dt {
    color: var(--dim);
  }
  dd {
    overflow-wrap: anywhere;
    font-variant-numeric: tabular-nums;
  }
  table {
    border-collapse: collapse;
    width: 100%;
  }
  th,
  td {
    text-align: left;
    padding: 3px 10px 3px 0;
    font-weight: 400;
  }
  thead th {
    color: var(--dim);
  }
  .swatch {
    display: inline-block;
    width: 9px;
    height: 9px;
    border-radius: 50%;
    background: var(--hue);
    margin-right: 7px;
  }

  playground-sheet {
    --ground: var(--raised);
    padding: 0 calc(var(--inset) - 6px);
  }
  .options {
    margin-bottom: 10px;
    padding: 0 9px;
    border: 1px solid var(--line);
    border-radius: 10px;
  }
  .options summary {
    padding: 6px 0;
    font-weight: 700;
    cursor: pointer;
  }
  .options summary .dim {
    float: right;
    font-weight: 400;
  }
  .switched-rules {
    max-height: 50cqh;
    overflow-x: hidden;
    ${scrolling}
    padding: 6px var(--inset);
    border-top: 1px solid var(--line);
  }
  .switched-rules > p {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 14px;
  }
  .body .switched-rules button.plain {
    padding: 0;
  }
  .option {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: baseline;
    gap: 2px 8px;
    padding: 8px 0;
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  .option .words {
    font-weight: 650;
  }
  .option .about {
    grid-column: 1 / -1;
  }
  .option .meta {
    color: var(--dim);
  }
  .option .changed {
    color: var(--ink);
    font-weight: 700;
  }
  .option :is(select, input) {
    min-height: 28px;
    padding: 0 6px;
  }
  .option input {
    width: 96px;
  }
  .option code {
    font: inherit;
    font-style: italic;
  }
  .body .option [role="switch"] {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    align-self: start;
    min-height: 28px;
    padding: 0 2px 0 6px;
    border: 0;
    background: none;
    color: var(--dim);
  }
  .knob {
    width: 26px;
    height: 15px;
    border-radius: 8px;
    border: 1.5px solid currentColor;
    position: relative;
    forced-color-adjust: none;
  }
  .knob::after {
    content: "";
    position: absolute;
    top: 1.5px;
    left: 2px;
    width: 9px;
    height: 9px;
    border-radius: 50%;
    background: currentColor;
  }
  [aria-checked="true"] .knob {
    background: var(--dim);
    border-color: var(--dim);
  }
  [aria-checked="true"] .knob::after {
    left: 12px;
    background: var(--ground);
  }
`;
