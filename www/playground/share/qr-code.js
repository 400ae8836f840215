// Draws a link as a QR code. This module includes the QR library, so it's only loaded on demand.

import { toSvgPath } from "lean-qr/extras/svg";
import { generate } from "lean-qr/nano";
import { html } from "../../ui/element.js";

/**
 * The maximum number of modules per side. On a two-metre screen each module is then 2 cm wide, which a phone
 * can resolve from the back of a lecture hall.
 */
const MAX_SQUARES = 77;
/** The quiet zone required by ISO/IEC 18004, section 6.3.8, in modules. */
const EDGE = 4;

/** @typedef {{ size: number, path: string }} QrCode */

/**
 * @param {string} address
 * @returns {QrCode | null} null if the code would be too dense to scan from a distance
 */
export function qrCode(address) {
  try {
    const code = generate(address);
    return code.size > MAX_SQUARES ? null : { size: code.size, path: toSvgPath(code) };
  } catch {
    return null; // too long for any QR code
  }
}

/**
 * Renders a code in black on white even in the dark theme, because some phones can't scan inverted codes.
 * @param {QrCode} code
 */
export function renderCode({ size, path }) {
  const side = size + 2 * EDGE;
  return html`
    <svg class="qr" viewBox="${-EDGE} ${-EDGE} ${side} ${side}" role="img" aria-label="QR code of the link"
      shape-rendering="crispEdges">
      <rect x=${-EDGE} y=${-EDGE} width=${side} height=${side} fill="#fff"></rect>
      <path d=${path} fill="#000"></path>
    </svg>`;
}
