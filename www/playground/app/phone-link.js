// Chooses the link for a QR code. It points to the start of the current run, so the code doesn't change from
// step to step.

import { qrCode } from "../share/qr-code.js";
import { isLocal } from "../share/site-address.js";

/** @import { QrCode } from "../share/qr-code.js" */
/** @import { Page } from "../modes/types" */

/** @typedef {{ code: QrCode | null, address: string, message: string }} PhoneLink */

export const SAME = "Open this run on your phone";
const LESSON = "Open this lesson on your phone, without the changes made here";
const LOCAL_ONLY = "This page is only available on this computer, so a phone can't open it from a QR code.";
const TOO_LONG = "This run’s link is too long for a QR code that phones can read from a distance.";

/**
 * Returns the link for phones. Built-in runs have a short URL; any other link contains the whole run.
 * @param {Page} page
 * @returns {Promise<PhoneLink>}
 */
export async function phoneLink(page) {
  const { shortAddress: short, isUnchanged } = page.lesson;
  if (short !== null && isUnchanged) return linkTo(page, short, SAME);

  const [, fromStart] = await page.lesson.links();
  const own = linkTo(page, fromStart, SAME);
  if (own.code || short === null) return own;
  return linkTo(page, short, LESSON);
}

/**
 * @param {Page} page
 * @param {string} fragment
 * @param {string} message
 * @returns {PhoneLink}
 */
export function linkTo(page, fragment, message) {
  const address = page.address.withLink(fragment);
  if (isLocal()) return { code: null, address, message: LOCAL_ONLY };
  const code = qrCode(address);
  return { code, address, message: code ? message : TOO_LONG };
}
