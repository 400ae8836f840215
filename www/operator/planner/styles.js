// Styles for the planner.

import { css, media } from "../../ui/element.js";
import { PORTRAIT } from "../../ui/media-queries.js";
import { scrolling } from "../../ui/styles.js";

/** Styles for what the planner adds to the story bar. */
export const barStyles = css`
  select.system {
    appearance: auto;
    max-width: 100%;
    color: var(--ink);
    font-weight: 650;
  }
  .recommendation {
    color: var(--ink);
  }
  .recommendation .plain {
    display: inline;
    min-height: 0;
    padding: 0;
    font-weight: 650;
  }
  .configuration pre {
    margin: 4px 0 0;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
    color: var(--ink);
    font:
      var(--s1) / 1.5 ui-monospace,
      monospace;
  }
  .configuration pre span {
    display: inline-block;
  }
  .configuration summary {
    cursor: pointer;
    width: fit-content;
    min-height: 24px;
  }
  .caution {
    color: var(--red);
  }
`;

/** Lays the map out as a list of regions followed by the round trips, where there's no room to draw it. */
const mapAsList = css`
  & {
    position: static;
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 17em), 1fr));
    gap: 4px 8px;
    height: auto;
    padding-top: 34px;
  }
  & svg,
  & .server small {
    display: none;
  }
  & .place {
    position: static;
    translate: none;
    grid-column: 1 / -1;
    display: flex;
    flex-wrap: wrap;
    gap: 0 12px;
    align-items: center;
    text-align: left;
  }
  & .count {
    order: -1;
    justify-content: space-between;
    min-width: 15em;
  }
  & .patch {
    flex-wrap: wrap;
    gap: 4px 0;
    padding: 3px 1px;
    border-radius: 24px;
  }
  & .server {
    width: 38px;
    height: 38px;
    font-size: var(--s1);
  }
  & .write {
    margin-left: auto;
  }
  & .fate {
    min-width: 12.5em;
    max-width: none;
    text-align: inherit;
  }
  & .trip {
    position: static;
    translate: none;
  }
  & .trip::before {
    content: attr(data-ends) / "";
    flex: 1;
    font-weight: 400;
    white-space: normal;
  }
`;

const anySize = css`
  :host {
    display: grid;
    grid-template: "problems" auto "ground" minmax(min-content, 1fr) "rows" auto "notes" auto / minmax(0, 1fr);
    padding: 0 34px 18px 8px;
    min-width: 0;
    min-height: 0;
    ${scrolling}
  }
  select {
    border: 0;
    border-bottom: 1px solid var(--edge);
    border-radius: 0;
    background: none;
    padding: 2px 4px;
    min-height: 0;
    font-weight: 600;
  }
  .problems {
    grid-area: problems;
    display: grid;
    gap: 6px;
    font-size: var(--s1);
    overflow-wrap: anywhere;
  }
  .problems > * {
    padding: 6px 12px;
    border-left: 3px solid var(--edge);
    background: var(--raised);
  }
  .problems > :last-child {
    margin-bottom: 8px;
  }
  .problems .error {
    border-color: var(--red);
  }
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 6px;
  }
  form p {
    grid-column: 1 / -1;
  }
  form input {
    padding: 0 8px;
    border: 1px solid var(--edge);
    border-radius: 8px;
    background: var(--ground);
    font-family: ui-monospace, monospace;
  }
  .ground {
    grid-area: ground;
    position: relative;
    min-width: 0;
    min-height: 330px;
  }
  .more {
    position: absolute;
    top: 4px;
    right: 0;
    width: 9em;
    font-size: var(--s1);
  }
  .map {
    position: absolute;
    inset: 46px 0 0;
  }
  .map svg {
    position: absolute;
    width: 100%;
    height: 100%;
    overflow: visible;
  }
  line {
    stroke: var(--edge);
    stroke-width: 1.5;
    vector-effect: non-scaling-stroke;
  }
  .trip {
    position: absolute;
    translate: -50% -50%;
    display: flex;
    align-items: center;
    padding: 1px 9px;
    border: 1px solid var(--line);
    border-radius: 999px;
    background: var(--raised);
    font-size: var(--s1);
    font-weight: 600;
    white-space: nowrap;
  }
  .trip.missing {
    border-color: var(--red);
    box-shadow: 0 0 0 1px var(--red);
  }
  .trip input {
    width: auto;
    min-width: 2ch;
    max-width: 8ch;
    min-height: 0;
    margin-right: 3px;
    padding: 1px 0;
    border: 0;
    background: none;
    text-align: right;
    font-weight: 600;
    field-sizing: content;
  }
  .place {
    position: absolute;
    translate: -50% -38px;
    display: grid;
    justify-items: center;
    text-align: center;
    font-size: var(--s1);
    line-height: 1.4;
    white-space: nowrap;
  }
  .patch {
    position: relative;
    display: flex;
    padding: 7px;
    border-radius: 999px;
    background: var(--press);
  }
  .server {
    display: grid;
    place-content: center;
    width: 62px;
    height: 62px;
    margin: 0 2px;
    padding: 0;
    border: 3px solid var(--t1);
    border-radius: 50%;
    background: var(--raised);
    font-size: var(--s2);
    font-weight: 600;
    line-height: 1;
  }
  .server small {
    font-size: var(--s1);
    font-weight: 400;
  }
  .server.leads {
    background: var(--t1);
    color: var(--ground);
  }
  .place h3 {
    font-size: var(--s2);
  }
  .count {
    display: flex;
    gap: 6px;
    align-items: center;
    margin-top: 2px;
  }
  .count button {
    width: 28px;
    min-height: 28px;
    padding: 0;
    border-radius: 50%;
    background: var(--ground);
    line-height: 1;
  }

  .rows {
    grid-area: rows;
    margin: 10px 0 0;
    padding: 0;
    border: 0;
    min-width: 0;
  }
  /* Keeps the map in place while there are no results. */
  .rows:empty {
    height: 294px;
  }
  .row,
  .heads {
    display: grid;
    grid-template-columns: 104px 76px minmax(0, 1fr) 15.5em;
    align-items: center;
    gap: 14px;
    padding: 0 12px;
  }
  .heads {
    grid-template-columns: minmax(104px, max-content) 1fr;
    font-size: var(--s1);
    margin-bottom: 2px;
  }
  .heads span:first-child,
  .label,
  .row b {
    text-align: right;
    white-space: nowrap;
  }
  .row {
    height: 30px;
    border: 2px solid transparent;
    border-radius: 8px;
    cursor: pointer;
  }
  .row:hover {
    background: var(--press);
  }
  .row.chosen {
    border-color: var(--ink);
    background: var(--raised);
    font-weight: 600;
  }
  .row:has(:focus-visible) {
    outline: 2.5px solid var(--ink);
    outline-offset: 2px;
  }
  .bar {
    position: relative;
    height: 15px;
  }
  .bar i {
    position: absolute;
    inset: 0 auto 0 0;
    background: var(--dim);
  }
  .bar i:first-child {
    opacity: 0.32;
  }
  .bar em {
    position: absolute;
    margin-left: 12px;
    font-size: var(--s1);
    font-style: normal;
    font-weight: 400;
    line-height: 15px;
    white-space: nowrap;
  }
  .chosen .bar i {
    background: var(--ink);
  }
  .bad .bar i {
    background: var(--red);
  }
  .note {
    font-size: var(--s1);
    color: var(--dim);
    text-align: right;
  }
  .recommended .note {
    color: var(--ink);
    font-weight: 600;
  }
  .bad .note {
    color: var(--red);
    font-weight: 600;
  }

  .notes {
    grid-area: notes;
    display: grid;
    gap: 4px;
    padding: 10px 12px 0;
    font-size: var(--s1);
    line-height: 1.5;
  }
  .notes select {
    font-size: inherit;
    padding: 0;
  }
  summary {
    cursor: pointer;
    width: fit-content;
    text-decoration-line: underline;
    text-decoration-thickness: 1px;
    text-decoration-color: var(--edge);
    text-underline-offset: 0.28em;
  }
  /* The padding keeps the summary's focus outline from being clipped. */
  details {
    margin: -5px;
    padding: 5px;
    overflow-x: auto;
  }
  table {
    margin: 10px 0;
    border-collapse: collapse;
  }
  caption {
    text-align: left;
    font-weight: 600;
  }
  th,
  td {
    padding: 3px 14px 3px 0;
    font-weight: 400;
    text-align: left;
    white-space: nowrap;
  }
  td {
    font-variant-numeric: tabular-nums;
  }
  details li {
    padding: 2px 0;
  }
`;

const portrait = css`
  :host {
    grid-template-rows: repeat(4, max-content);
    padding: 0 16px;
  }
  .ground {
    min-height: 0;
  }
  .rows:empty {
    height: 0;
  }
  .map {
    position: relative;
    top: 0;
    height: 240px;
    margin-top: 8px;
  }
  .more {
    right: auto;
    left: 0;
    z-index: 1;
  }
  .row {
    height: auto;
    min-height: 24px;
  }
  .server {
    width: 40px;
    height: 40px;
    font-size: var(--s1);
    border-width: 2.5px;
  }
  .server small {
    display: none;
  }
  .place h3 {
    font-size: inherit;
  }
  .place {
    translate: -50% -26px;
  }
  .count {
    gap: 3px;
  }
  .count button {
    width: 26px;
    min-height: 26px;
  }
  .fate {
    max-width: 9em;
    white-space: normal;
  }
  .fate.dim,
  .write span {
    display: none;
  }
  .bar em {
    display: none;
  }
  .row,
  .heads {
    grid-template-columns: 50px 50px minmax(0, 1fr) 8.5em;
    gap: 6px;
    padding: 0 6px;
    font-size: var(--s1);
  }
  .heads {
    grid-template-columns: auto 1fr;
    gap: 16px;
  }
  .note {
    line-height: 1.1;
  }
`;

export const viewStyles = [
  anySize,
  media(PORTRAIT, portrait),
  css`
    .map.listed {
      ${mapAsList}
    }
  `,
  media(
    "(width < 1100px)",
    css`
      .map.crowded {
        ${mapAsList}
      }
    `,
  ),
  media(
    "(width < 390px), (520px <= width < 900px) and (orientation: landscape)",
    css`
      .ground .map {
        ${mapAsList}
      }
    `,
  ),
];
