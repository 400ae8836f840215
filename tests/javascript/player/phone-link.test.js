import { expect, test, vi } from "vitest";
import { phoneLink } from "../../../www/playground/app/phone-link.js";

/** Summarises a run's QR code, given the length of its link and, for a built-in lesson, the lesson's name. */
async function summarise(length, shortAddress, isUnchanged = false, site = "https://playground.example/") {
  vi.stubGlobal("location", new URL(site));
  const links = async () => ["", "x".repeat(length)];
  const address = { withLink: (link) => `${site}#${link}` };
  const page = /** @type {any} */ ({ address, lesson: { shortAddress, isUnchanged, links } });
  const link = await phoneLink(page);
  return [link.code !== null, link.address.includes("a-lesson"), link.message];
}

test("the QR code links to the run, falls back to the original lesson if the link is too long, or is omitted", async () => {
  const same = "Open this run on your phone";
  expect(await summarise(5_000, "a-lesson", true)).toEqual([true, true, same]);
  expect(await summarise(100, "a-lesson")).toEqual([true, false, same]);
  expect(await summarise(5_000, "a-lesson")).toEqual([
    true,
    true,
    expect.stringContaining("without the changes"),
  ]);
  for (const site of ["http://127.0.0.1:8000/", "http://localhost:8000/", "http://[::1]/"])
    expect(await summarise(100, "a-lesson", true, site)).toEqual([
      false,
      true,
      expect.stringContaining("only available on this computer"),
    ]);
  expect(await summarise(5_000, null)).toEqual([
    false,
    false,
    expect.stringContaining("too long for a QR code"),
  ]);
});
