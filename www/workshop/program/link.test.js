import { deflateSync } from "fflate";
import { describe, expect, test } from "vitest";
import { isProgramLink } from "./address.js";
import { decodeProgramLink, encodeProgramLink } from "./link.js";

const source = Array.from({ length: 200 }, (_, n) => `const é${n} = "${(n * 7919) ** 2} 🗳";`).join("\n");
const LINK = { source, stage: "crashes", run: "a-slug.15x-_y", passed: { seed: 7, schedules: 20_000 } };
const fragment = encodeProgramLink(LINK);
const url = `https://playground.example/write.html#${fragment}`;
const wrapped = (text, separator, width = 70) => text.match(new RegExp(`.{1,${width}}`, "g")).join(separator);

/** Builds a link with a valid checksum around any JSON text. */
function forged(json) {
  const data = Buffer.from(deflateSync(Buffer.from(json))).toString("base64url");
  const hash = [...data].reduce((sum, c) => Math.imul(sum ^ c.charCodeAt(0), 0x01000193), 0x811c9dc5) >>> 0;
  return `program1=${data.length.toString(36).padStart(4, "0")}${data}${hash.toString(36).padStart(7, "0")}`;
}
const withFields = (fields) => forged(JSON.stringify({ api: 1, ...LINK, ...fields }));

test("a link round-trips, only uses URL-safe characters and ends in a letter or digit", () => {
  for (const link of [
    LINK,
    { source: "", stage: "elect", run: "", passed: null },
    { ...LINK, source: "\ud800\0" },
  ]) {
    expect(encodeProgramLink(link)).toMatch(/^program1=[\w-]+[a-z\d]$/);
    expect(decodeProgramLink(encodeProgramLink(link))).toEqual(link);
  }
});

describe("a link survives", () => {
  test.each([
    ["a leading #", `#${fragment}`],
    ["brackets and punctuation", `(<${url}>).`],
    ["a sentence around it", `See ${url} and tell me - why?`],
    ["Markdown", `[my Raft](${url.replaceAll("_", "\\_")})`],
    ["tracking parameters", `${url}&utm_source=chat`],
    ["wrapping", wrapped(url, "\r\n")],
    ["wrapping in a reply", `> ${wrapped(url, "\n> ")}`],
    ["wrapping that an address bar has escaped", wrapped(url, "%20")],
    ["quoted-printable email", wrapped(url.replace("=", "=3D"), "=\r\n")],
    ["invisible characters", wrapped(url, "\u200b")],
    ["typographic dashes", url.replaceAll("--", "—").replaceAll("-", "–")],
    ["escaped typographic dashes", encodeURI(url.replaceAll("-", "‑"))],
    ["a redirect", `https://safe.example/?url=${encodeURIComponent(url)}&data=05`],
    ["two redirects", `https://safe.example/?url=${encodeURIComponent(encodeURIComponent(url))}`],
    ["Proofpoint", `https://urldefense.com/v3/__${url.replace("#", "*")}__;Iw!!abc$`],
  ])("%s", (_, pasted) => {
    expect(isProgramLink(pasted)).toBe(true);
    expect(decodeProgramLink(pasted)).toEqual(LINK);
  });

  test("a line break anywhere in its prefix", () => {
    for (let width = 36; width < 52; width += 1) {
      expect(decodeProgramLink(wrapped(url, "\n", width))).toEqual(LINK);
      expect(decodeProgramLink(wrapped(url.replace("=", "=3D"), "=\n", width))).toEqual(LINK);
    }
  });
});

test("other links aren't mistaken for programs", () => {
  const others = [
    "",
    "#program",
    "#example/raft",
    "#program1.15abc",
    "#text5=%23program1%3D",
    "/?program1=x#a",
  ];
  expect(others.filter(isProgramLink)).toEqual([]);
  expect(() => decodeProgramLink("#plan")).toThrow("doesn't contain a program");
});

test("a truncated or edited link says so", () => {
  for (let end = "program1=".length; end < fragment.length; end += 13) {
    const edited = fragment.slice(0, end) + (fragment[end] === "1" ? "2" : "1") + fragment.slice(end + 1);
    for (const damaged of [fragment.slice(0, end), edited])
      expect(() => decodeProgramLink(damaged)).toThrow("truncated or edited");
  }
});

test("a link from a newer version says so", () => {
  for (const newer of ["program2=anything", withFields({ api: 2 }), withFields({ stage: "snapshots" })])
    expect(() => decodeProgramLink(newer)).toThrow("newer version");
});

test("forged contents are rejected, including data that inflates past the limit", () => {
  expect(decodeProgramLink(withFields({}))).toEqual(LINK);
  const fields = [
    { source: 1 },
    { run: null },
    { api: "1" },
    { passed: { seed: -1, schedules: 1 } },
    { passed: 3 },
  ];
  const bomb = withFields({ source: " ".repeat(2_000_000) });
  for (const link of [forged("null"), forged("{"), bomb, ...fields.map(withFields)])
    expect(() => decodeProgramLink(link)).toThrow("doesn't contain a valid program");
});
