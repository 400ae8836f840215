// The liveness meter, which shows whether a majority is connected and how long the cluster has gone without
// progress.

import { html, nothing } from "lit/html.js";
import { css } from "../../ui/element.js";
import { counted, formatTime } from "../../ui/format.js";

/** @import { Frame } from "../../engine/types" */
/** @import { Sender } from "./panel.js" */

/** The minimum full scale of the gauge: in microseconds, or in events in manual mode. */
const MIN_SCALE = { time: 10_000_000, events: 100 };

export const meterStyles = css`
  .progress {
    display: grid;
    gap: 3px;
    margin: 4px 0 10px;
  }
  section.progress > h2 {
    margin: 0;
  }
  .progress .gauge {
    height: 8px;
    border-radius: 4px;
    background: var(--press);
    border: 1px solid var(--dim);
    overflow: hidden;
  }
  .progress .gauge span {
    display: block;
    height: 100%;
    background: var(--ink);
  }
  .progress .stands {
    font-weight: 600;
    font-variant-numeric: tabular-nums;
  }
  .progress .longest {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 8px;
    color: var(--dim);
    font-variant-numeric: tabular-nums;
  }
  .progress button {
    min-height: 28px;
    padding: 0 6px;
    border: 0;
    background: none;
    color: var(--ink);
    text-decoration: underline;
    text-underline-offset: 2px;
  }
`;

/**
 * @param {Frame | null} frame
 * @param {boolean} byHand true in manual mode, where the meter counts events because almost no time passes
 * @param {Sender} send
 */
export function meterTemplate(frame, byHand, send) {
  if (!frame?.meter) return nothing;

  const { connected, who, wanted, since, longest } = frame.meter;
  const measure = byHand ? "events" : "time";
  const stall = since && {
    ...since,
    time: frame.at - since.at,
    events: frame.position - since.position,
  };
  const now = stall?.[measure] ?? 0;
  const scale = Math.max(MIN_SCALE[measure], longest?.[measure] ?? 0, now);
  const status = stall ? `No progress for ${size(stall, byHand)}` : connected ? "Nothing is stalled" : "";

  const gauge = html`
    <div class="gauge" role="meter" aria-label="Time without progress"
      aria-valuemin="0" aria-valuemax=${scale} aria-valuenow=${now} aria-valuetext=${status}>
      <span .style=${`width: ${Math.round((100 * now) / scale)}%`}></span>
    </div>
    <p><span class="stands">${status}.</span> ${wanted} ${since ? startButton(since, send) : nothing}</p>`;
  const record =
    longest && longest[measure] > now
      ? html`
          <p class="longest">
            Longest stall so far: ${size(longest, byHand)}. ${startButton(longest, send)}
          </p>`
      : nothing;

  return html`
    <section class="progress" aria-label="Progress">
      <h2>Progress</h2>
      <p>${who}</p>
      ${connected ? gauge : nothing}
      ${record}
    </section>`;
}

/**
 * Renders the button that jumps to the start of a stall.
 * @param {{ position: number }} stretch
 * @param {Sender} send
 */
function startButton({ position }, send) {
  return html`<button class="plain" @click=${send("seek", position)}>Go to the start of the stall</button>`;
}

/**
 * @param {{ time: number, events: number }} stretch
 * @param {boolean} byHand
 */
function size({ time, events }, byHand) {
  return byHand ? counted(events, "event") : formatTime(time);
}
