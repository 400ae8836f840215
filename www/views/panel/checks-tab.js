// The Checks tab, which lists the protocol's invariants and when each was first exercised. For a violated
// invariant, it shows the event that violated it and the two facts that contradict each other.

import { html, nothing } from "lit/html.js";
import { renderCitation } from "../../content/citations.js";
import { formatMoment } from "../../ui/format.js";
import { meterTemplate } from "./liveness-meter.js";

/** @import { PromiseView, Violation, Witness } from "../../engine/types" */
/** @import { PanelView, Sender } from "./panel.js" */

/**
 * @param {PanelView} view
 * @param {Sender} send
 */
export function checksTab({ frame, info, declines }, send) {
  const { failures } = frame;
  const { broken, promises: invariants } = frame.checks;
  const first = broken.map(({ key }) => key);
  const violated = invariants.filter(({ holds }) => !holds);
  violated.sort((a, b) => first.indexOf(a.key) - first.indexOf(b.key));
  const holding = invariants.filter(({ holds }) => holds);

  return html`
    <p class="hint">
      These invariants are checked after every event, using the servers’ disks and messages and the clients’
      results.
    </p>
    ${meterTemplate(frame, info.byHand, send)}
    ${failures.length ? failuresTemplate(failures) : nothing}
    ${violated.map((invariant) => {
      const [violation, ...more] = broken.filter(({ key }) => key === invariant.key);
      return violatedTemplate(invariant, violation, more.length, info.byHand, send);
    })}
    ${holding.map((invariant) => holdingTemplate(invariant, info.byHand, send))}
    ${declines.length ? notGuaranteedTemplate(info.protocol.name, declines) : nothing}`;
}

/** @param {string[]} failures */
function failuresTemplate(failures) {
  return html`
    <h2>Failed expectations</h2>
    ${failures.map(
      (failure) => html`
        <div class="check broken"><span class="glyph" aria-hidden="true">✕</span><p>${failure}</p></div>`,
    )}
    <h2>Invariants</h2>`;
}

/**
 * @param {PromiseView} invariant
 * @param {Violation} violation
 * @param {number} more
 * @param {boolean} byHand
 * @param {Sender} send
 */
function violatedTemplate({ name, words, source }, violation, more, byHand, send) {
  const { text, position, witnesses } = violation;
  const repeats = more === 1 ? "once more" : `${more} more times`;

  return html`
    <section class="check broken">
      <span class="glyph" aria-hidden="true">✕</span>
      <div>
        <h3 class="name">${name}<span class="sr">, violated</span></h3>
        <p class="hint">${words}${source ? html` · ${renderCitation(source)}` : nothing}</p>
        <p class="summary">${text}.</p>
        <p class="since">
          <button @click=${send("seek", position)}>Violated at ${formatMoment(violation, byHand)}</button>
          ${more ? html`<span class="hint">and ${repeats} by other servers</span>` : nothing}
        </p>
      </div>
      <div class="witnesses" role="group" aria-label="Two facts that contradict each other">
        ${witnesses.map((witness, n) => witnessTemplate(witness, `${name}: go to witness ${n + 1}`, send))}
      </div>
    </section>`;
}

/**
 * @param {Witness} witness
 * @param {string} label
 * @param {Sender} send
 */
function witnessTemplate({ text, place, position, era: term, command }, label, send) {
  const about = [place, term, command].filter(Boolean);
  return html`
    <div class="witness">
      <p class="about">${about.length ? about.join(" · ") : "the clients"}</p>
      <p>${text}.</p>
      ${
        position === null
          ? nothing
          : html`<button @click=${send("seek", position)} aria-label=${label}>Go to the event</button>`
      }
    </div>`;
}

/**
 * @param {PromiseView} invariant
 * @param {boolean} byHand
 * @param {Sender} send
 */
function holdingTemplate({ name, words, source, since, doubt }, byHand, send) {
  const glyph = doubt ? "?" : since ? "✓" : "·";
  const state = doubt ? "unknown" : since ? "holds" : "not tested yet";
  const firstTest =
    since &&
    html`
      <p class="since">
        <button class="plain" @click=${send("seek", since.position)}>
          tested since ${formatMoment(since, byHand)}<span class="sr">: go to the first test of ${name}</span>
        </button>
      </p>`;

  return html`
    <div class="check ${since ? "" : "untried"}">
      <span class="glyph" aria-hidden="true">${glyph}</span>
      <div>
        <span class="name">${name}</span><span class=${since ? "sr" : "hint"}>, ${state}</span>
        <p class="hint">${words}${source ? html` · ${renderCitation(source)}` : nothing}</p>
        ${doubt ? html`<p>Unknown: ${doubt}.</p>` : nothing}
        ${firstTest ?? nothing}
      </div>
    </div>`;
}

/**
 * @param {string} protocol
 * @param {PanelView["declines"]} declines
 */
function notGuaranteedTemplate(protocol, declines) {
  return html`
    <h2>What ${protocol} doesn't guarantee</h2>
    ${declines.map(
      ({ name, why }) => html`
        <div class="check declined">
          <span class="glyph" aria-hidden="true">–</span>
          <div><span class="name">${name}</span><p class="hint">${why}</p></div>
        </div>`,
    )}`;
}
