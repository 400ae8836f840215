// Styles for the task: the instructions, a lesson or an attack's verdict.

import { css } from "../../ui/element.js";

export const taskStyles = css`
  .task {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 10px;
    font-size: var(--s1);
    line-height: 1.45;
    overflow-wrap: anywhere;
  }
  .task h1 {
    margin: 0;
    font-size: var(--s3);
    line-height: 1.25;
    letter-spacing: -0.02em;
  }
  .task h1:is(.long, .lesson) {
    font-size: var(--s2);
    line-height: 1.35;
    letter-spacing: -0.01em;
  }
  .task p:not(.red, .goal, .notice *) {
    color: var(--dim);
  }
  .task code {
    font-size-adjust: ch-width 0.55;
  }
  .task .note {
    padding-left: 10px;
    border-left: 3px solid var(--line);
  }
  .task :is(.notice, .note) button.plain {
    min-height: 0;
    font-weight: 650;
  }
  .task a {
    justify-self: start;
    padding: 3px 0;
    color: var(--ink);
    text-decoration-color: var(--edge);
    text-decoration-thickness: 1px;
    text-underline-offset: 0.28em;
  }
  .task a:hover {
    text-decoration-color: currentColor;
  }

  .choices {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px;
  }
  .choices:empty {
    display: none;
  }
  .choices button:not(.plain) {
    min-height: 34px;
    padding: 4px 10px;
    border-radius: 10px;
    text-align: left;
  }
  .choices button.plain {
    min-height: 30px;
    margin: 0 6px;
  }
  .choices button.deletion {
    display: flex;
    flex: 1 1 200px;
    align-items: center;
    gap: 8px;
    min-height: 40px;
  }
  .deletion[aria-pressed="true"] {
    text-decoration: line-through;
  }
  .choices [aria-pressed="true"],
  .choices [aria-pressed="true"]:hover:enabled {
    border-color: var(--red);
    background: var(--red-pale);
    color: var(--red);
  }

  .stages {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 0 8px;
  }
  .stages nav {
    display: flex;
    gap: 4px;
  }
  .stages nav button {
    display: grid;
    place-items: center;
    width: 26px;
    min-height: 26px;
    padding: 0;
    border-color: var(--line);
    border-radius: 50%;
    color: var(--dim);
  }
  .stages nav [aria-current],
  .stages nav [aria-current]:hover:enabled {
    border-color: var(--ink);
    background: var(--ink);
    color: var(--ground);
    font-weight: 700;
  }
  .stages button.plain {
    min-height: 26px;
    line-height: 1.2;
  }
  .background {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: 2px 8px;
    color: var(--dim);
    font-variant-numeric: tabular-nums;
  }
  .background button.plain {
    min-height: 26px;
    color: var(--ink);
  }
  .background progress {
    grid-column: span 2;
    height: 4px;
  }
  .instructions {
    display: grid;
    gap: inherit;
  }
  .verdict {
    display: grid;
    gap: inherit;
  }
  .verdict:has(+ .instructions) {
    padding-bottom: 14px;
    border-bottom: 1px solid var(--line);
  }
  .instructions h2 {
    font-size: var(--s2);
  }

  /* On a phone, the task only has a few lines. */
  @media (width < 560px), (height < 480px) {
    .task {
      gap: 6px;
    }
    .task h1 {
      font-size: var(--s2);
    }
    .choices button.deletion {
      flex: 0 1 auto;
      min-height: 32px;
    }
  }
`;
